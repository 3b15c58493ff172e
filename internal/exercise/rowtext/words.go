package rowtext

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Word is text between spaces, commas, semicolons and arrows. Those within brackets do not count, and neither do
// spaces before "(". An arrow of any style is the word "->".
type Word struct {
	Text   string
	Column int  // in characters from 0
	paused bool // it follows a comma or a semicolon
}

// IsArrow reports whether the word is an arrow.
func (w Word) IsArrow() bool { return w.Text == "->" }

// Find returns the index of a name. Letter case matters only where it tells names apart. It returns -1 if no name
// matches, or several do.
func Find(names []string, name string) int {
	if k := slices.Index(names, name); k >= 0 {
		return k
	}
	same := func(other string) bool { return strings.EqualFold(other, name) }
	k := slices.IndexFunc(names, same)
	if slices.ContainsFunc(names[k+1:], same) {
		return -1
	}
	return k
}

// Plain returns a text with ASCII spaces, dashes, bars and quotes.
func Plain(text string) string { return strings.Map(plain, text) }

// plain replaces a typographic character by one ASCII character, so that columns stay, and drops invisible ones.
func plain(r rune) rune {
	switch {
	case unicode.Is(unicode.Cf, r), unicode.Is(unicode.Variation_Selector, r):
		return -1
	case unicode.Is(unicode.Zs, r):
		return ' '
	case unicode.Is(unicode.Pd, r), strings.ContainsRune("−─━═", r):
		return '-'
	case strings.ContainsRune("│┃├┤∣⊢⊣", r):
		return '|'
	case strings.ContainsRune("┌┬┐┼└┴┘", r):
		return '+'
	case strings.ContainsRune("▶►▸", r):
		return '>'
	case strings.ContainsRune("‘’′", r):
		return '\''
	case strings.ContainsRune("“”", r):
		return '"'
	case '₀' <= r && r <= '₉':
		return r - '₀' + '0'
	case '！' <= r && r <= '～':
		return r - '！' + '!'
	}
	return r
}

const arrowStyles = `(-{1,8}>|={1,2}>|[→⟶⇒⟹➔➜➝➞➡↦⇝])`

var (
	arrow        = regexp.MustCompile(arrowStyles)
	leadingArrow = regexp.MustCompile("^" + arrowStyles)
)

// HasArrow reports whether a text has an arrow of any style.
func HasArrow(text string) bool { return arrow.MatchString(text) }

// Split returns the words of a text that begins in the given column.
func Split(text string, column int) (words []Word, err error) {
	paused := false
	for text != "" {
		length := 1
		switch found := leadingArrow.FindString(text); {
		case text[0] == ' ', text[0] == '\t':
		case text[0] == ',', text[0] == ';':
			paused = true
		case found != "":
			length = len(found)
			words = append(words, Word{Text: "->", Column: column})
		default:
			if length, err = wordLength(text); err != nil {
				return nil, err
			}
			last := len(words) - 1
			if isArgument := text[0] == '(' && last >= 0 && !paused && !words[last].IsArrow(); isArgument {
				words[last].Text += text[:length]
			} else {
				words = append(words, Word{Text: text[:length], Column: column, paused: paused})
			}
			paused = false
		}
		column += utf8.RuneCountInString(text[:length])
		text = text[length:]
	}
	return words, nil
}

func wordLength(text string) (int, error) {
	depth := 0
	for k, r := range text {
		switch {
		case strings.ContainsRune("([{", r):
			depth++
		case strings.ContainsRune(")]}", r):
			depth = max(0, depth-1)
		case depth > 0:
		case strings.ContainsRune(" \t,;", r), leadingArrow.MatchString(text[k:]):
			return k, nil
		}
	}
	if depth > 0 {
		return 0, errors.New("a bracket is not closed")
	}
	return len(text), nil
}

// Arrows returns a line for each arrow among the words. Read has already done so, except within rows and where
// it fails.
func (l Line) Arrows() (lines []Line, err error) {
	groups := [][]Word{nil}
	for _, w := range l.Words {
		if last := len(groups) - 1; w.IsArrow() {
			groups = append(groups, nil)
		} else {
			groups[last] = append(groups[last], w)
		}
	}
	l.Kind = Arrow
	l.From = groups[0]
	for k, group := range groups[1:] {
		l.To = group
		next := group
		if betweenArrows := k+2 < len(groups); betweenArrows && len(group) > 1 {
			paused := func(w Word) bool { return w.paused }
			cut := 1 + slices.IndexFunc(group[1:], paused)
			if cut == 0 || slices.ContainsFunc(group[cut+1:], paused) {
				return nil, l.Errorf("it is ambiguous where one arrow ends and the next begins: give each a line")
			}
			l.To, next = group[:cut], group[cut:]
		}
		if len(l.From) == 0 || len(l.To) == 0 {
			return nil, l.Errorf(`expected a name on each side of the arrow, as in "a -> b"`)
		}
		lines = append(lines, l)
		l.From = next
	}
	return lines, nil
}
