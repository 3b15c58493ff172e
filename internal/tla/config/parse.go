package config

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// maxNesting limits the depth of sets in a value.
const maxNesting = 100

const (
	keywords = "SPECIFICATION INIT NEXT CONSTANT CONSTANTS INVARIANT INVARIANTS PROPERTY PROPERTIES CONSTRAINT " +
		"CONSTRAINTS ACTION_CONSTRAINT ACTION_CONSTRAINTS SYMMETRY VIEW ALIAS CHECK_DEADLOCK " +
		"POSTCONDITION POSTCONDITIONS _POSSIBLE"
	unsupported = "_PERIODIC _RL_REWARD"
)

// SuggestKeyword returns "; did you mean K?" if a word resembles a keyword, and otherwise "".
func SuggestKeyword(word string) string { return source.Suggest(word, strings.Fields(keywords)) }

type parser struct {
	*Config
	rest     []Name
	last     Name
	keywords []string
	seen     map[string]bool // statements that may occur only once
}

// Parse reads a configuration. Its errors are of type *source.Error.
func Parse(file *source.File) (*Config, error) {
	all, err := tokens(file)
	if err != nil {
		return nil, err
	}
	p := &parser{
		Config: &Config{File: file, CheckDeadlock: true, statements: map[string]source.Pos{}},
		rest:   all, seen: map[string]bool{},
		keywords: strings.Fields(keywords + " " + unsupported),
	}
	for p.rest[0].Text != "" {
		first := p.rest[0]
		if err := p.statement(); err != nil {
			return nil, err
		}
		first.At.End = p.last.At.End
		p.statements[first.Text] = first.At
	}
	return p.Config, nil
}

func (p *parser) take() Name {
	if p.last = p.rest[0]; len(p.rest) > 1 {
		p.rest = p.rest[1:]
	}
	return p.last
}

func (p *parser) accept(text string) bool {
	found := p.rest[0].Text == text
	if found {
		p.take()
	}
	return found
}

// more reports whether the current statement continues.
func (p *parser) more() bool {
	return p.rest[0].Text != "" && !slices.Contains(p.keywords, p.rest[0].Text)
}

func (p *parser) expected(what string) *source.Error {
	t, found := p.rest[0], "the end of the file"
	if t.Text != "" {
		found = strconv.Quote(t.Text)
	}
	return source.Errorf(t.At, "expected %s, found %s", what, found)
}

func (p *parser) statement() (err error) {
	single := map[string]*Name{
		"SPECIFICATION": &p.Specification, "INIT": &p.Init, "NEXT": &p.Next,
		"SYMMETRY": &p.Symmetry, "VIEW": &p.View, "ALIAS": &p.Alias,
	}
	lists := map[string]*[]Name{
		"INVARIANT": &p.Invariants, "PROPERTY": &p.Properties, "PROPERTIE": &p.Properties,
		"CONSTRAINT": &p.Constraints, "ACTION_CONSTRAINT": &p.ActionConstraints,
		"POSTCONDITION": &p.Postconditions, "_POSSIBLE": &p.Possible,
	}
	if p.more() {
		e := p.expected("a keyword such as SPECIFICATION, CONSTANT or INVARIANT")
		if e.Message += SuggestKeyword(p.rest[0].Text); p.rest[0].Text == "#" || p.rest[0].Text == "/" {
			e.Message += `; a comment starts with \*`
		}
		return e
	}
	keyword := p.take()
	singular := strings.TrimSuffix(keyword.Text, "S")
	switch {
	case p.seen[keyword.Text]:
		return source.Errorf(keyword.At, "%s occurs twice", keyword.Text)
	case single[keyword.Text] != nil:
		p.seen[keyword.Text] = true
		*single[keyword.Text], err = p.name("a name after " + keyword.Text)
	case keyword.Text == "CHECK_DEADLOCK":
		p.seen[keyword.Text] = true
		if p.CheckDeadlock = p.accept("TRUE"); !p.CheckDeadlock && !p.accept("FALSE") {
			return p.expected("TRUE or FALSE")
		}
	case lists[singular] != nil:
		return p.names(lists[singular], keyword.Text)
	case singular == "CONSTANT":
		for err == nil && p.more() {
			err = p.binding()
		}
	case p.more(): // the Toolbox also writes keywords with nothing after them
		return source.Unsupported(keyword.At, keyword.Text)
	}
	return err
}

// name reads an identifier, which may have the prefix of an instance.
func (p *parser) name(what string) (n Name, err error) {
	for n.At = p.rest[0].At; ; n.Text += "!" {
		if !p.more() || !isWord(p.rest[0].Text) {
			return n, p.expected(what)
		}
		t := p.take()
		if n.Text, n.At.End = n.Text+t.Text, t.At.End; !p.accept("!") {
			return n, nil
		}
	}
}

// operator is like name, but also reads a symbol such as ++.
func (p *parser) operator(what string) (Name, error) {
	if t := p.rest[0]; isSymbol(t.Text) && t.Text != "=" {
		return Name{syntax.Canonical(p.take().Text), t.At}, nil
	}
	return p.name(what)
}

func (p *parser) names(list *[]Name, keyword string) error {
	for p.more() {
		n, err := p.name("the name of a definition after " + keyword)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(*list, func(o Name) bool { return o.Text == n.Text }) {
			*list = append(*list, n)
		}
	}
	return nil
}

func (p *parser) binding() (err error) {
	var b Binding
	if b.Name, err = p.operator("the name of a constant"); err != nil {
		return err
	}
	if p.accept("(") {
		if b.Args, err = p.values(")", 0); err != nil {
			return err
		}
	}
	override := b.Args == nil && (p.accept("<-") || p.accept("←"))
	if !override && !p.accept("=") {
		if hint := SuggestKeyword(b.Name.Text); hint != "" {
			return source.Errorf(b.Name.At, "%s is neither a keyword nor followed by = or <-%s", b.Name.Text, hint)
		}
		return p.expected("= or <- after " + b.Name.Text)
	}
	text := p.rest[0].At
	if p.accept("[") {
		if b.Module, err = p.name("the name of a module"); err != nil {
			return err
		}
		if !p.accept("]") {
			return p.notValue("] after the name of a module")
		}
	}
	if override {
		b.By, err = p.operator("the name of a definition after <-")
	} else {
		b.Value, err = p.value(0)
	}
	if err == nil && p.more() && !isWord(p.rest[0].Text) && p.rest[1].Text != "<-" {
		err = p.notValue("the next constant or a keyword")
	}
	if text.End = p.last.At.End; err == nil {
		b.Text = strings.Join(strings.Fields(text.Text()), " ")
		b.At = source.Pos{File: p.File, Start: b.Name.At.Start, End: text.End}
		p.Constants = append(p.Constants, b)
	}
	return err
}

// notValue is expected for what may be an expression, which a configuration cannot have.
func (p *parser) notValue(what string) error {
	e := p.expected(what)
	e.Message += "; a configuration has only numbers, strings, Booleans, model values and sets: " +
		"define any other value in the module and bind it with <-"
	return e
}

// values reads a list of values and the symbol that ends it.
func (p *parser) values(end string, depth int) (all []ir.Expr, err error) {
	for {
		v, err := p.value(depth)
		if err != nil {
			return nil, err
		}
		if all = append(all, v); p.accept(end) {
			return all, nil
		}
		if !p.accept(",") {
			return nil, p.notValue("a comma or " + end)
		}
	}
}

func (p *parser) value(depth int) (ir.Expr, error) {
	t := p.rest[0]
	literal := &ir.Literal{Node: ir.Node{At: t.At}}
	switch {
	case depth > maxNesting:
		return nil, source.Errorf(t.At, "sets are nested more than %d deep", maxNesting)
	case p.accept("{"):
		set := &ir.Builtin{Node: literal.Node, Op: ir.Set}
		var err error
		if !p.accept("}") {
			set.Args, err = p.values("}", depth+1)
		}
		set.At.End = p.last.At.End
		return set, err
	case t.Text == "TRUE" || t.Text == "FALSE":
		literal.Value = t.Text == "TRUE"
	case strings.HasPrefix(t.Text, `"`):
		text := t.Text[1 : len(t.Text)-1] // TLC does not interpret escapes here
		literal.Value, p.Strings = text, append(p.Strings, text)
	case t.Text != "" && t.Text != "-" && strings.Trim(t.Text, "-0123456789") == "":
		n, err := strconv.ParseInt(t.Text, 10, 64)
		if err != nil {
			return nil, source.Errorf(t.At, "the number %s is too large", t.Text)
		}
		literal.Value = n
	case p.more() && isWord(t.Text):
		literal.Value, p.Strings = ir.ModelValue(t.Text), append(p.Strings, t.Text)
	default:
		return nil, p.notValue("a value")
	}
	p.take()
	return literal, nil
}
