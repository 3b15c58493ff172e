package question

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/resolve"
	"github.com/mcheck/mcheck/internal/tla/syntax"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// expression is the value of a flag, resolved in a module that declares a model's names.
type expression struct {
	flag       string
	start, end int // of the user's text in the module
	body       ir.Expr
	spec       *ir.Spec
	vocabulary *vocabulary
	state      *govalue.Type // its own, which records what it reads
	undeclared []string      // the other names in its text
	variables  []govalue.Field
	sets       map[*ir.Def]*govalue.Type // the domains, with the types of their elements

	// Set by checkTypes.
	mentioned map[uint64]bool // the hashes of the atoms that it names
	chooses   bool            // it uses CHOOSE, which depends on the order of the nodes
	numbers   *mentions
}

// prelude defines the Booleans as traces print them, Refuse for catalog.Questions, and the operators that
// checkTypes inserts.
const prelude = `---- MODULE Question ----
EXTENDS Integers, Sequences, FiniteSets
true == TRUE
false == FALSE
Refuse(_why) == FALSE
_Sequence(_f) == [_k \in 1..Cardinality(DOMAIN _f) |-> _f[_k - 1]]
_Has(_f, _k, _first) == CASE _k >= _first -> _k \in DOMAIN _f
_Values(_f) == {_f[_k] : _k \in DOMAIN _f}
`

// taken are names that the module cannot declare again. Such a value must be written in quotes.
var taken = strings.Fields(`true false TRUE FALSE BOOLEAN Nat Int Seq Len Append Head Tail SubSeq SelectSeq Cardinality
	IF THEN ELSE LET IN CASE OTHER CHOOSE DOMAIN SUBSET UNION EXCEPT UNCHANGED`)

var (
	// goOperator also matches strings, fields, operators with a backslash and the paths of EXCEPT, to skip them.
	goOperator = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\.\w+|\\\w+|![.\[]|` +
		`==?<<|==|!=|&&|\|\||!|\blen\(|\b(?:and|or|not in|not|in)\b`)
	inTLA = map[string]string{
		"==": "=", "!=": "#", "&&": `/\`, "||": `\/`, "!": "~", "len(": "Len(",
		"and": `/\`, "or": `\/`, "not": "~", "in": `\in`, "not in": `\notin`,
		"=<<": "= <<", "==<<": "= <<", // TLA+ would read the operator =<
	}
	boundNames  = regexp.MustCompile(`(?:\\[AE]|CHOOSE)\s+(\w+(?:\s*,\s*\w+)*)|[[{]\s*(\w+)\s*\\in\b`)
	position    = regexp.MustCompile(` at \d+:\d+`)
	definitions = regexp.MustCompile(`\bLET\b`)
)

func translate(text string) string {
	defines := definitions.MatchString(text)
	return goOperator.ReplaceAllStringFunc(text, func(op string) string {
		if strings.HasPrefix(op, "==") && defines {
			return op
		}
		return cmp.Or(inTLA[op], op)
	})
}

func findLibrary(module string) (*source.File, bool, error) {
	// Other modules can read files and the environment, and evidence is not trusted.
	if !slices.Contains([]string{"Naturals", "Integers", "Sequences", "FiniteSets"}, module) {
		return nil, false, fmt.Errorf("a question cannot use the module %s", module)
	}
	text, _, _ := library.Module(module)
	return &source.File{Name: module + ".tla", Text: text}, true, nil
}

// parse resolves an expression. Only the names that it mentions are declared, so that no other one can be in its way.
func (v *vocabulary) parse(flag, text string) (*expression, error) {
	if strings.TrimSpace(text) == "" {
		return nil, fmt.Errorf("%s: expected an expression", flag)
	}
	x := &expression{
		flag: flag, vocabulary: v, state: govalue.StateOf(v.model, v.names),
		sets: map[*ir.Def]*govalue.Type{}, mentioned: map[uint64]bool{}, numbers: newMentions(),
	}
	text = translate(text)
	operators := v.definitionsFor(text)
	declarations := x.declare(operators + text)
	head := prelude + declarations + operators + "_Question == (\n"
	x.start, x.end = len(head), len(head)+len(text)
	file := &source.File{Name: "Question.tla", Text: head + text + "\n)\n====\n"}
	_, err := syntax.Parse(file)
	if err != nil {
		return nil, cmp.Or(x.mistyped(text, err), x.failed(err))
	}
	x.spec, err = resolve.Load(file, findLibrary)
	if err != nil {
		return nil, cmp.Or(x.mistyped(text, err), x.unresolved(err))
	}
	for _, c := range x.spec.Constants {
		literal := &ir.Literal{Node: ir.Node{At: c.At}, Value: govalue.Word(c.Name, v.names)}
		if t := v.domain(c.Name); t != nil {
			literal.Value = value.Set(t.Elements()...)
			x.sets[c] = t
		}
		c.Body = literal
	}
	x.body = x.spec.Names["_Question"].Body
	return x, nil
}

// domain returns the index type with the given name, or nil.
func (v *vocabulary) domain(name string) *govalue.Type {
	for _, d := range v.model.Domains {
		if d.Type.Name() == name {
			return v.state.Beside(d.Type)
		}
	}
	return nil
}

// definitionsFor returns those of the model's definitions that a text needs.
func (v *vocabulary) definitionsFor(text string) (needed string) {
	for _, d := range slices.Backward(v.help.Definitions) {
		if d.Body != "" && slices.Contains(identifier.FindAllString(needed+text, -1), identifier.FindString(d.Head)) {
			needed = d.Head + " == " + d.Body + "\n" + needed
		}
	}
	return needed
}

// declare declares the variables, domains and values that a text mentions.
func (x *expression) declare(text string) string {
	var b strings.Builder
	declared := slices.Clone(taken)
	for _, m := range boundNames.FindAllStringSubmatch(text, -1) {
		declared = append(declared, identifier.FindAllString(m[1]+m[2], -1)...)
	}
	for _, d := range x.vocabulary.help.Definitions {
		if d.Body != "" {
			declared = append(declared, identifier.FindString(d.Head))
		}
	}
	for _, name := range identifier.FindAllString(text, -1) {
		switch k := slices.Index(x.state.FieldNames(), name); {
		case slices.Contains(declared, name):
		case k >= 0:
			b.WriteString("VARIABLE " + name + "\n")
			x.variables = append(x.variables, x.state.Fields[k])
		case x.vocabulary.words[name] || x.vocabulary.domain(name) != nil:
			b.WriteString("CONSTANT " + name + "\n")
		default:
			x.undeclared = append(x.undeclared, name)
		}
		declared = append(declared, name)
	}
	return b.String()
}

// mistyped returns an error that names the cause of one of the parser, or nil if that is unknown.
func (x *expression) mistyped(text string, err error) error {
	if e, ok := errors.AsType[*source.Error](err); ok {
		if hint := syntaxHint(text, e.Pos.Text()); hint != "" {
			return fmt.Errorf("%s: %s", x.flag, hint)
		}
		// The parser would blame the brackets that the module puts around the text.
		if lacksOperator(text, e.Pos.Start-x.start) {
			return fmt.Errorf("%s: at %.80s: expected %s", x.flag, e.Pos.Text(), x.vocabulary.conditionHint(text))
		}
	}
	return nil
}

// unresolved rewords an error of the parser, which knows neither the flag nor the names that were not declared.
func (x *expression) unresolved(err error) error {
	e, ok := errors.AsType[*source.Error](err)
	if !ok || !slices.Contains(x.undeclared, e.Pos.Text()) {
		return x.failed(err)
	}
	v, name := x.vocabulary, e.Pos.Text()
	known := slices.Concat(v.state.FieldNames(), slices.Collect(maps.Keys(v.words)), taken)
	for _, d := range v.help.Definitions {
		known = append(known, identifier.FindString(d.Head))
	}
	for _, n := range Variables(untyped{v.model}) {
		if parts := identifier.FindAllString(n.Name, -1); slices.Contains(parts, name) {
			return fmt.Errorf("%s: unknown name %s; did you mean %s?", x.flag, name, n.Name)
		}
		known = append(known, identifier.FindString(n.Name))
	}
	for _, d := range v.help.Definitions {
		if d.Head == name {
			return fmt.Errorf("%s: there is no %s at these constants (%s)", x.flag, name, d.Doc)
		}
	}
	for _, d := range v.model.Domains {
		elements := v.state.Beside(d.Type).Elements()
		if strings.TrimRight(name, digits) == strings.TrimRight(elements[0].String(), digits) {
			return fmt.Errorf("%s: unknown name %s; at these constants, %s is %s",
				x.flag, name, d.Type.Name(), value.Set(elements...))
		}
	}
	for _, p := range v.model.Properties {
		if p.Name == name && p.Kind == machine.KindReachable {
			return fmt.Errorf("%s: %s is a witness of the model; use --show %[2]s", x.flag, name)
		} else if p.Name == name {
			return fmt.Errorf("%s: %s is a property of the model; use --property %[2]s", x.flag, name)
		}
	}
	slices.Sort(known)
	longer := slices.IndexFunc(known, func(word string) bool { return len(name) > 2 && strings.HasPrefix(word, name) })
	if longer >= 0 {
		return fmt.Errorf("%s: unknown name %s; did you mean %s?", x.flag, name, known[longer])
	}
	hint := cmp.Or(source.Suggest(name, known), "; the variables are "+strings.Join(v.state.FieldNames(), ", "))
	return fmt.Errorf("%s: unknown name %s%s", x.flag, name, hint)
}

const digits = "0123456789"

// failed replaces the position of an error, which is in a module that the user has not seen, by the text there.
func (x *expression) failed(err error) error {
	e, ok := errors.AsType[*source.Error](err)
	if failure, evaluated := errors.AsType[*eval.Error](err); evaluated {
		e, ok = &source.Error{Pos: failure.Pos, Message: failure.Message}, true
	}
	switch {
	case !ok:
		return fmt.Errorf("%s: %w", x.flag, err)
	case x.spec == nil && e.Pos.Start >= x.end:
		return fmt.Errorf("%s: the expression is incomplete, or its brackets do not match", x.flag)
	case x.spec != nil && e.Pos == x.spec.Names["_Has"].Body.Pos():
		return fmt.Errorf("%s: an index is too low in some state: sequences begin at 1, and Go's slices at 0", x.flag)
	case e.Pos.Start < x.start: // in one of the model's definitions
		return fmt.Errorf("%s: %.240s", x.flag, e.Message)
	}
	at := strings.Join(strings.Fields(e.Pos.Text()), " ")
	return fmt.Errorf("%s: at %.80s: %.240s", x.flag, at, position.ReplaceAllString(e.Message, ""))
}

// distinguishes reports whether renaming the elements of a domain may change the expression's value.
func (x *expression) distinguishes(d codec.Domain) bool {
	return x.hidesNames() || x.chooses || slices.ContainsFunc(x.state.Beside(d.Type).Elements(), x.singlesOut)
}

// singlesOut reports whether the expression may refer to an element by its name or number.
func (x *expression) singlesOut(element value.Value) bool {
	return element.IsInt() || x.mentioned[element.Hash()]
}

// hidesNames reports whether the expression reads a word of which a name may be a part.
func (x *expression) hidesNames() (hidden bool) {
	x.state.Walk(func(t *govalue.Type) { hidden = hidden || t.Used() && t.Opaque })
	return hidden
}

func (x *expression) program() *eval.Program {
	return eval.New(x.spec, eval.Options{Names: x.vocabulary.names, Lenient: true, NoCache: true})
}
