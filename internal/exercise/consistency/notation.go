package consistency

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// pattern returns an expression that ignores letter case.
func pattern(expression string) func() *regexp.Regexp { return rowtext.Pattern("(?i)" + expression) }

const (
	word    = `[\pL\pN_]+`
	literal = `"[^"]*"|'[^']*'|\?+|[⊥∅ε]|-?\d+\.\d+|-\d+|` + word
	yields  = `->|=>|[→⇒←]|<-|:=|==?|:|returns\b`
)

var (
	// called matches W(x), W1(x) and Put("x", 1), and compact matches Wx1 and the Rx of Rx=1.
	called  = pattern(`^([a-z]+)_?\d*(?: *\(([^()]*)\)|\[([^\[\]]*)\])`)
	compact = pattern(`^([wra])(?:([a-z])(-?\d+\b|\?+|⊥|nil\b|null\b|[a-z]\b|\b)|(\?+))`)
	listed  = pattern(`^\s*(` + literal + `)\s*(?:,|;|` + yields + `|$)`)
	result  = pattern(`^\s*(` + yields + `)?\s*(` + literal + `)`)
	// receiver matches the key in x.write(1).
	receiver = pattern(`^(\pL\w?)\.\b`)
	// keylessRead matches R() and R?, which show that a history has one register.
	keylessRead = pattern(`(^|[^.\w])((r|rd|read|get)_?\d* *\( *\)|r\?)`)
	// following matches text that is the next operation, and so not the value of the previous one.
	following    = pattern(`^\s*([a-z]+_?\d*( *\(|\[\pL)|[wr][a-z][\d?])`)
	acknowledged = pattern(`^\s*(` + yields + `)?\s*ok\b`)
)

var kinds = map[string]kind{
	"r": reads, "rd": reads, "read": reads, "get": reads,
	"w": writes, "wr": writes, "write": writes, "put": writes, "set": writes,
	"a": appends, "app": appends, "append": appends,
	"cas": swaps,
}

// forms has the number of arguments of each kind, with its key and its response, and an example.
var forms = [...]struct {
	arguments int
	example   string
}{reads: {2, "R(x)1 or R(x)?"}, writes: {2, "W(x)1"}, appends: {2, "A(x)s"}, swaps: {4, "CAS(x,1,2)true"}}

// unnamed is the key of operations such as W(1).
const unnamed = "the register"

// scanner consumes a text.
type scanner struct{ rest string }

// take consumes a match at the start, and returns its groups or nil.
func (s *scanner) take(p func() *regexp.Regexp) []string {
	m := p().FindStringSubmatch(s.rest)
	if m != nil {
		s.rest = s.rest[len(m[0]):]
	}
	return m
}

// more skips separators, and reports whether text is left.
func (s *scanner) more() bool {
	s.take(separators)
	return s.rest != ""
}

var separators = pattern(`^[-\s,;.…→>]+`)

// next returns the start of what is left, for an error.
func (s *scanner) next() string {
	text, _, _ := strings.Cut(s.rest, " ")
	return fmt.Sprintf("%.30q", text)
}

// invocation consumes the name of an operation and the arguments that are attached to it.
func (s *scanner) invocation() (k kind, arguments []string, err error) {
	m := s.take(called)
	if m == nil {
		if m = s.take(compact); m == nil {
			return 0, nil, fmt.Errorf("cannot read %s; expected an operation such as W(x)1 or R(x)1", s.next())
		}
		return kinds[strings.ToLower(m[1])], strings.Fields(m[2] + " " + m[3] + m[4]), nil
	}
	k, known := kinds[strings.ToLower(m[1])]
	if !known {
		return 0, nil, fmt.Errorf("unknown operation %.30q; expected W or Put, R or Get, A or Append, or CAS", m[1])
	}
	for list := (scanner{strings.TrimSpace(m[2] + m[3])}); list.rest != ""; {
		one := list.take(listed)
		if one == nil {
			return 0, nil, fmt.Errorf("cannot read %.40q; expected a form such as %s", m[0], forms[k].example)
		}
		arguments = append(arguments, one[1])
	}
	return k, arguments, nil
}

// operation consumes an operation, and returns it with the name of its key. With oneRegister, the x of W(x) is a value.
func (s *scanner) operation(oneRegister bool) (o operation, key string, err error) {
	start := s.rest
	object := s.take(receiver)
	k, arguments, err := s.invocation()
	if err != nil {
		return o, "", err
	}
	if object != nil {
		arguments = slices.Insert(arguments, 0, object[1])
	}
	form := forms[k]
	// In W(1) and read() there is no key. W(x) lacks its value instead.
	keyless := len(arguments) == 0 || strings.Trim(arguments[0], "-.0123456789?") == ""
	stores := k == writes || k == appends
	if oneRegister && stores && object == nil {
		keyless = true
	}
	if stores && (keyless || len(arguments) == form.arguments) {
		s.take(acknowledged)
	}
	if len(arguments) < form.arguments && !following().MatchString(s.rest) {
		if m := s.take(result); m != nil {
			arguments = append(arguments, m[2])
		}
	}
	if keyless && len(arguments) == form.arguments-1 {
		arguments = slices.Insert(arguments, 0, unnamed)
	}
	o = operation{kind: k, text: strings.Join(strings.Fields(strings.TrimSuffix(start, s.rest)), " ")}
	if len(arguments) != form.arguments {
		return o, "", fmt.Errorf("%.40q has too few or too many values; expected a form such as %s", o.text, form.example)
	}
	if err := o.setArguments(arguments); err != nil {
		return o, "", fmt.Errorf("%.40q: %w", o.text, err)
	}
	return o, unquoted(arguments[0]), nil
}

var outcomes = map[string]string{
	"true": "true", "t": "true", "ok": "true", "success": "true",
	"false": "false", "f": "false", "fail": "false", "failed": "false",
}

func (o *operation) setArguments(arguments []string) error {
	last := len(arguments) - 1
	for k, a := range arguments {
		isResponse := k == last && (o.kind == reads || o.kind == swaps)
		o.blank = strings.Trim(a, "?_") == ""
		if o.blank && !isResponse {
			return errors.New("only a response can be unknown")
		}
		if len(a) > maxText {
			return fmt.Errorf("a key or value is too long; expected at most %d bytes", maxText)
		}
	}
	switch o.kind {
	case reads:
		o.response = valueOf(arguments[1])
	case swaps:
		o.expected, o.value = valueOf(arguments[1]), valueOf(arguments[2])
		o.response = outcomes[strings.ToLower(arguments[3])]
		if o.response == "" && !o.blank {
			return errors.New("expected the response true, false or ?")
		}
	default:
		o.value = valueOf(arguments[1])
	}
	return nil
}

func isNil(text string) bool {
	return slices.Contains([]string{"nil", "null", "none", "empty", "⊥", "∅", "ε"}, strings.ToLower(text))
}

func unquoted(text string) string { return strings.Trim(text, `"'`) }

func valueOf(text string) string {
	if isNil(text) {
		return ""
	}
	return unquoted(text)
}

// intern returns the index of a name in any letter case, and adds the name if it is new.
func intern(names *[]string, name string) int {
	k := slices.IndexFunc(*names, func(other string) bool { return strings.EqualFold(other, name) })
	if k < 0 {
		k = len(*names)
		*names = append(*names, name)
	}
	return k
}

var (
	// operationForm matches an operation or a step of any kind, even one that cannot be read, and one in words.
	operationForm = pattern(`\pL[\w.]*(\[|\(([^s]|s[^)]|$))|\b[rw]\d*\(s\)|\|<?-|` +
		`\b(r|w|read|write|get|put|append|cas)_?\d* +\( *("|\w{0,3} *[,=)])|` +
		`\b[wra][a-z]=?-?\d+\b|\b[wr][x-z]([?=⊥]|nil\b|[a-z]?\b)|(?-i:\bR[a-z]?\?)|` +
		`\b(reads?|writes?|wrote) +((?-i:[A-Zb-z])|\d+)\b|\bT\d+ +(commit|abort)|` +
		`(^|  )\s*((commit|abort|rollback|begin|[ca]_?\d+)[\s,;.]*)+$`)
	// marks matches the brackets of "Q3(a)" and "Serializability[20 points]".
	marks    = pattern(`\bQ\d+[(\[]|[(\[]\d+ ?(points?|pts|marks?)\b`)
	stepList = pattern(`\b(([rw]_?\d+ ?[(\[][^()\[\]]*[)\]]|[ca]_?\d+\b)[\s,;.]*){2,}`)
	filler   = pattern(`^[-\s.,;>]*[|\[]?`)
	// compactRow matches operations such as "Aka Akb", which only their position tells from words.
	compactRow = pattern(`^\s*((?-i:[WRA])[a-z][a-z\d?]?[\s,;]*)+$`)
	recorded   = pattern(`\{|:invoke\b|:ok\b`)
	// setValue matches a response such as {x, y}, which is no map of a recorded history.
	setValue = pattern(`\{[^{}:\n]*\}`)
	letter   = pattern(`\pL`)
)

func hasOperation(text string) bool {
	return operationForm().MatchString(marks().ReplaceAllString(text, " "))
}

// scheduleIn returns the place of adjacent steps of several transactions, or nil.
func scheduleIn(text string) []int {
	at := stepList().FindStringIndex(text)
	if at == nil {
		return nil
	}
	steps, _, _ := scanLine(rowtext.Line{Text: text[at[0]:at[1]]}, false) // an error ends the list
	if !slices.ContainsFunc(steps, func(p placedStep) bool { return p.number != steps[0].number }) {
		return nil
	}
	return at
}

func beginsWithOperation(text string) bool {
	before := filler().FindString(text)
	at := operationForm().FindStringIndex(text[len(before):])
	return at != nil && at[0] == 0 || strings.HasSuffix(before, "|") || compactRow().MatchString(text)
}

func notation(tabWidth int) rowtext.Notation {
	return rowtext.Notation{
		Example: "P1: W(x)1 R(x)1", Columns: true, TabWidth: tabWidth,
		Begins: beginsWithOperation, Within: scheduleIn,
		Holds: func(text string) bool { return hasOperation(text) || hasValue(text) },
	}
}

// Resembles reports whether a text is meant as rows of operations or as a schedule, even if it has errors: it has
// operations, or is short, and is not a recorded history.
func Resembles(text string) bool {
	isShortText := len(text) <= rowtext.MaxBytes && !strings.Contains(text, "\x00") && letter().MatchString(text)
	return (isShortText || hasOperation(text)) && !recorded().MatchString(setValue().ReplaceAllString(text, ""))
}
