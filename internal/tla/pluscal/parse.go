package pluscal

import (
	"errors"
	"slices"
	"strings"
)

// stmt is a statement. Its kind is its keyword, ":=" for an assignment, or callReturn or callGoto.
type stmt struct {
	kind, label string
	name        string    // the variable of with, the procedure of a call, or the label of goto
	after       string    // the label of callGoto
	in          bool      // with has \in, not =
	exprs       []expr    // the test, operand or arguments
	targets     []binding // of an assignment
	blocks      [][]*stmt // the body, or the branches
	split       []int     // for each block, where its labelled statements begin; nil if no label is inside

	at, calledAt string // the position of an assertion, and that of the call of its macro
}

// binding is the declaration of a variable, or a part of an assignment.
type binding struct {
	name     string
	in       bool
	sub, val expr
	ofStack  bool // a call or a return has made val, in which stack is that of the current process
}

// unit is a process, a procedure, a macro, or the body of an algorithm without processes.
type unit struct {
	name, fairness     string
	id                 binding
	params, vars       []binding
	plus, minus, calls []string
	body               []*stmt
	steps              []*step
}

// step is the code from a label to the next, in which the control flow has become assignments.
type step struct {
	label string
	body  []*stmt
}

type algorithm struct {
	unit
	options
	defs                  expr
	procedures, processes []*unit

	needsDefault bool // some variable has no initial value
	gotos        []string
	labels       map[string]bool // that are written
	added        int
}

var (
	errSyntax   = errors.New("not a PlusCal algorithm")
	errTooLarge = errors.New("the algorithm is too large")
)

// maxSize limits the statements and tokens that macros expand to, and maxNesting the depth of statements.
const maxSize, maxNesting = 2_000_000, 1_000

type parser struct {
	*algorithm
	tokens  []token
	braces  bool // the C syntax
	inMacro bool
	macros  map[string]*unit
	current *unit
	size    int
	nesting int
}

func among(word, words string) bool { return slices.Contains(strings.Fields(words), word) }

// parse returns the algorithm whose name is the first token, as the translator leaves it.
func parse(tokens []token, o options) (a *algorithm, err error) {
	defer func() {
		if cause := recover(); cause == errSyntax || cause == errTooLarge {
			err = cause.(error)
		} else if cause != nil {
			panic(cause)
		}
	}()
	a = &algorithm{options: o, labels: map[string]bool{}}
	p := &parser{algorithm: a, tokens: tokens, macros: map[string]*unit{}}
	a.name = p.next()
	p.braces = p.accept("{")
	a.vars = p.variables()
	if p.accept("define") {
		p.inC("{")
		a.defs = p.expr()
		p.end()
	}
	p.inMacro = true
	for p.accept("macro") {
		m := p.routine()
		p.macros[m.name] = m
	}
	p.inMacro = false
	for p.accept("procedure") {
		a.procedures = append(a.procedures, p.routine())
	}
	for p.peek(0) == "process" || p.peek(0) == "fair" && (p.peek(1) == "process" || p.peek(2) == "process") {
		a.processes = append(a.processes, p.process())
	}
	if a.processes == nil {
		if p.accept("fair") { // the syntax of version 1.5
			a.fair = true
			p.accept("+")
		}
		p.body(&a.unit)
	} else {
		p.end()
	}
	a.rewrite()
	return a, nil
}

func (p *parser) peek(k int) string {
	if k >= len(p.tokens) {
		return ""
	}
	return p.tokens[k].text
}

func (p *parser) next() string {
	text := p.peek(0)
	require(text != "")
	p.tokens = p.tokens[1:]
	return text
}

func require(ok bool) {
	if !ok {
		panic(errSyntax)
	}
}

// accept skips the next token if it is one of the words.
func (p *parser) accept(words string) bool { return among(p.peek(0), words) && p.next() != "" }

// inC skips a token that only the C syntax has.
func (p *parser) inC(word string) { require(!p.braces || p.accept(word)) }

// end skips a closing brace, or "end" with its keyword.
func (p *parser) end() {
	require(p.accept("} end"))
	if !p.braces {
		p.next()
	}
	p.accept(";")
}

var delimiters = strings.Fields("; do then := ≔ begin variable variables || ‖ end else elsif if either or while " +
	"with call return goto print assert skip procedure define process fair")

// nesting returns 1 for an opening bracket, and -1 for a closing one.
func nesting(text string) int {
	switch text {
	case "(", "[", "{", "<<", "⟨":
		return 1
	case ")", "]", "}", ">>", "⟩", "]_", ">>_", "⟩_":
		return -1
	}
	return 0
}

func (p *parser) expr() expr {
	n, depth, quantifier := 0, 0, false
	for previous := ""; ; n++ {
		text := p.peek(n)
		require(text != "")
		field := text[0] >= 'a' && text[0] <= 'z' && among(previous, ". [ ,")
		if !field && slices.Contains(delimiters, text) || depth == 0 && (among(text, ") }") || text == "," && !quantifier) {
			break
		}
		depth += nesting(text)
		switch previous = text; text {
		case `\A`, `\E`, "∀", "∃":
			quantifier = quantifier || depth == 0
		case ":":
			quantifier = quantifier && depth != 0
		}
	}
	e := newExpr(p.tokens[:n])
	p.tokens = p.tokens[n:]
	return e
}

func (p *parser) binding() binding {
	b := binding{name: p.next(), val: written("defaultInitValue")}
	if b.in = p.accept(`\in ∈`); b.in || p.accept("=") {
		b.val = p.expr()
	} else if !p.inMacro {
		p.needsDefault = true
	}
	return b
}

func (p *parser) variables() (all []binding) {
	if p.accept("variable variables") {
		for !among(p.peek(0), "begin { procedure process fair define macro") {
			all = append(all, p.binding())
			p.accept(", ;")
		}
	}
	return all
}

func (p *parser) routine() *unit {
	u := &unit{name: p.next()}
	require(p.accept("("))
	for !p.accept(")") {
		u.params = append(u.params, p.binding())
		p.accept(",")
	}
	u.vars = p.variables()
	p.body(u)
	return u
}

func (p *parser) process() *unit {
	u := new(unit)
	if p.accept("fair") {
		u.fairness = "wf"
		if p.accept("+") {
			u.fairness = "sf"
		}
	}
	require(p.accept("process"))
	p.inC("(")
	u.id = p.binding()
	p.inC(")")
	u.name, u.vars = u.id.name, p.variables()
	p.body(u)
	return u
}

func (p *parser) body(u *unit) {
	require(p.accept("begin {"))
	if u != &p.unit || p.procedures == nil { // the last procedure also gets the calls and labels of the main body
		p.current = u
	}
	u.body = p.sequence()
	require(u.body != nil || p.inMacro)
	p.end()
}

func (p *parser) sequence() (all []*stmt) {
	for !among(p.peek(0), "end else elsif or }") {
		all = append(all, p.labelled()...)
	}
	return all
}

// block parses the body of a compound statement.
func (p *parser) block() []*stmt {
	if p.braces {
		return p.labelled()
	}
	return p.sequence()
}

// labelled parses a statement, a block or the call of a macro, with its label if it has one.
func (p *parser) labelled() (all []*stmt) {
	label := ""
	if p.peek(1) == ":" {
		label = p.next()
		p.next()
		p.labels[label] = true
		if p.accept("+") {
			p.current.plus = append(p.current.plus, label)
		} else if p.accept("-") {
			p.current.minus = append(p.current.minus, label)
		}
	}
	require(p.peek(0) != "")
	at := p.tokens[0].position()
	if p.accept("{") {
		p.enter()
		all = p.sequence()
		p.nesting--
		p.end()
	} else if m := p.macros[p.peek(0)]; m != nil && p.peek(1) == "(" {
		p.next()
		args, by := p.arguments(), map[string]expr{}
		require(len(args) == len(m.params))
		for k, param := range m.params {
			by[param.name] = args[k]
		}
		all = p.expand(m.body, by)
		walk(all, func(s *stmt) { s.calledAt = " of macro called at " + at })
	} else {
		all = []*stmt{p.statement(p.next())}
		all[0].at = at
	}
	if label != "" && all != nil {
		all[0].label = label
	}
	return all
}

func (p *parser) enter() {
	p.nesting++
	if p.nesting > maxNesting {
		panic(errTooLarge)
	}
}

func (p *parser) arguments() (args []expr) {
	require(p.accept("("))
	for !p.accept(")") {
		args = append(args, p.expr())
		require(args[len(args)-1] != nil)
		p.accept(",")
	}
	p.accept(";")
	return args
}

// statement parses what follows the first word of a statement.
func (p *parser) statement(word string) *stmt {
	p.enter()
	defer func() { p.nesting-- }()
	s := &stmt{kind: word}
	switch word {
	case "if", "while":
		p.inC("(")
		s.exprs = []expr{p.expr()}
		require(p.accept(") then do"))
		s.blocks = [][]*stmt{p.block()}
		switch {
		case word == "while":
		case p.accept("elsif"):
			s.blocks = append(s.blocks, []*stmt{p.statement("if")})
			return s
		case p.accept("else"):
			s.blocks = append(s.blocks, p.block())
		default:
			s.blocks = append(s.blocks, nil)
		}
	case "either":
		for s.blocks == nil || p.accept("or") {
			s.blocks = append(s.blocks, p.block())
		}
	case "with":
		p.accept("(")
		b := p.binding()
		s.name, s.in, s.exprs = b.name, b.in, []expr{b.val}
		p.accept(", ;")
		if !p.accept(") do") {
			s.blocks = [][]*stmt{{p.statement("with")}}
			return s
		}
		s.blocks = [][]*stmt{p.block()}
	case "await":
		return p.statement("when")
	case "when", "print", "assert":
		s.exprs = []expr{p.expr()}
	case "skip", "return":
	case "goto":
		s.name = strings.Trim(p.next(), `"`)
		p.gotos = append(p.gotos, s.name)
	case "call":
		s.name = p.next()
		s.exprs = p.arguments()
		if !slices.Contains(p.current.calls, s.name) {
			p.current.calls = append(p.current.calls, s.name)
		}
		if p.accept("return") {
			s.kind = "callReturn"
		} else if p.accept("goto") {
			s.kind, s.after = "callGoto", strings.Trim(p.next(), `"`)
			p.gotos = append(p.gotos, s.after)
		}
	default:
		for s.kind = ":="; ; word = p.next() {
			sub := p.expr()
			require(p.accept(":= ≔"))
			s.targets = append(s.targets, binding{name: word, sub: sub, val: p.expr()})
			if !p.accept("|| ‖") {
				break
			}
		}
	}
	if s.blocks == nil {
		p.accept(";")
	} else if !p.braces {
		p.end()
	}
	return s
}

// expand returns a copy of the body of a macro with its arguments.
func (p *parser) expand(body []*stmt, by map[string]expr) (all []*stmt) {
	substitute := func(e expr) expr {
		e = newExpr(e.flat()).substitute(by)
		p.size += len(e.flat())
		return e
	}
	for _, s := range body {
		p.size++
		if p.size > maxSize {
			panic(errTooLarge)
		}
		c := &stmt{kind: s.kind, name: s.name, after: s.after, in: s.in, at: s.at}
		for _, e := range s.exprs {
			c.exprs = append(c.exprs, substitute(e))
		}
		for _, t := range s.targets {
			t.sub, t.val = substitute(t.sub), substitute(t.val)
			if arg := by[t.name].flat(); arg != nil {
				t.name, t.sub = arg[0].text, newExpr(arg[1:]).followedBy(t.sub)
			}
			c.targets = append(c.targets, t)
		}
		for _, b := range s.blocks {
			c.blocks = append(c.blocks, p.expand(b, by))
		}
		all = append(all, c)
	}
	return all
}
