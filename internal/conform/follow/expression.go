package follow

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// expression is a regular expression with a filter that rejects most lines by substring searches alone.
type expression struct {
	*regexp.Regexp
	filter filter
}

// A filter reports whether a line in lower case may match. A nil filter accepts every line.
type filter func(lower string) bool

// newFilter derives a filter from the literals that every match of an expression contains.
func newFilter(re *syntax.Regexp) filter {
	var subs []filter
	for _, sub := range re.Sub {
		if f := newFilter(sub); f != nil {
			subs = append(subs, f)
		}
	}
	switch {
	case re.Op == syntax.OpLiteral:
		literal := strings.ToLower(string(re.Rune))
		return func(lower string) bool { return strings.Contains(lower, literal) }
	case len(subs) == 0:
		return nil
	case re.Op == syntax.OpCapture, re.Op == syntax.OpPlus:
		return subs[0]
	case re.Op == syntax.OpConcat:
		return func(lower string) bool { return !slices.ContainsFunc(subs, func(f filter) bool { return !f(lower) }) }
	case re.Op == syntax.OpAlternate && len(subs) == len(re.Sub):
		return func(lower string) bool { return slices.ContainsFunc(subs, func(f filter) bool { return f(lower) }) }
	}
	return nil
}

// subject is text to be matched against expressions.
type subject struct{ text, lower string }

func newSubject(text string) subject { return subject{text, strings.ToLower(text)} }

// capture is the value of a named group, and its position in the line.
type capture struct {
	Fact
	from, to int
}

// find reports whether the expression matches, and returns its named groups that are not empty.
func (e expression) find(s subject) (captures []capture, ok bool) {
	if e.filter != nil && !e.filter(s.lower) {
		return nil, false
	}
	at := e.FindStringSubmatchIndex(s.text)
	for k := 0; k < len(at); k += 2 {
		if name := e.SubexpNames()[k/2]; name != "" && at[k] < at[k+1] {
			captures = append(captures, capture{Fact{name, s.text[at[k]:at[k+1]]}, at[k], at[k+1]})
		}
	}
	return captures, at != nil
}

func (e expression) matches(s subject) bool {
	return e.Regexp != nil && (e.filter == nil || e.filter(s.lower)) && e.MatchString(s.text)
}

// captured returns the first value with one of the names, which are tried in order, or "".
func captured(captures []capture, names ...string) string {
	for _, name := range names {
		if k := slices.IndexFunc(captures, func(c capture) bool { return c.Name == name }); k >= 0 {
			return captures[k].Value
		}
	}
	return ""
}

// maxShape is the number of bytes of a line that its shape describes, unless a capture lies beyond them.
const maxShape = 100

var (
	varying   = regexp.MustCompile(`\b[0-9a-f]{8,}\b|-?\d+|[\s\p{Zs}]+|=>`)
	timestamp = regexp.MustCompile(`^(?:\W*\d[\d/:.,TZ+-]{4,})*\W*`)
)

// shape returns a regular expression for the lines that differ from text only in numbers and spacing. Each capture
// becomes a named group.
func shape(text string, captures []capture) string {
	captures = slices.Clone(captures)
	sorting.StableFunc(captures, func(a, b capture) int { return a.from - b.from })
	at := len(timestamp.FindString(text))
	if len(captures) > 0 {
		at = min(at, captures[0].from)
	}
	end := min(len(text), at+maxShape)
	var b strings.Builder
	for _, c := range captures {
		if c.from < at {
			continue
		}
		value := generalise(c.Value)
		if c.Name == "value" {
			value = `\S+`
		}
		b.WriteString(generalise(text[at:c.from]) + "(?<" + c.Name + ">" + value + ")")
		at = c.to
	}
	return b.String() + generalise(strings.TrimRight(strings.ToValidUTF8(text[at:max(at, end)], ""), " \t"))
}

// generalise quotes text for a map file, with classes in place of numbers and spaces.
func generalise(text string) string {
	var b strings.Builder
	at := 0
	for _, found := range varying.FindAllStringIndex(text, -1) {
		b.WriteString(regexp.QuoteMeta(text[at:found[0]]))
		switch part := text[found[0]:found[1]]; {
		case part == "=>":
			b.WriteString("=[>]")
		case strings.TrimSpace(part) == "":
			b.WriteString(`\s+`)
		case part[0] == '-':
			b.WriteString(`-?\d+`)
		case number.MatchString(part):
			b.WriteString(`\d+`)
		default:
			b.WriteString(`[0-9a-f]+`)
		}
		at = found[1]
	}
	return b.String() + regexp.QuoteMeta(text[at:])
}
