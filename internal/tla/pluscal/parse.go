package pluscal

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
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
	pos, labelAt span   // of its first word, and of its label
}

// binding is the declaration of a variable, or a part of an assignment.
type binding struct {
	name     string
	pos      span
	in       bool
	sub, val expr
	ofStack  bool // a call or a return has made val, in which stack is that of the current process
}

// unit is a process, a procedure, a macro, or the body of an algorithm without processes.
type unit struct {
	name, fairness     string
	pos                span
	id                 binding
	params, vars       []binding
	plus, minus, calls []string
	body               []*stmt
	steps              []*step
}

// step is the code from a label to the next, in which the control flow has become assignments.
type step struct {
	label string
	pos   span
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

	// A fault does not stop the parser, since the file may have a translation that was made with other options.
	fault, unlabelled *fault
}

// fault is an error in an algorithm.
type fault struct {
	pos     span
	message string
}

func (f *fault) Error() string { return f.message }

func faultAt(pos span, format string, args ...any) *fault {
	return &fault{pos, fmt.Sprintf(format, args...)}
}

// rule records a fault unless the rule is kept, or there is an earlier fault.
func (a *algorithm) rule(kept bool, pos span, format string, args ...any) {
	if !kept && a.fault == nil {
		a.fault = faultAt(pos, format, args...)
	}
}

// require is like rule, but stops the parser.
func require(kept bool, pos span, format string, args ...any) {
	if !kept {
		panic(faultAt(pos, format, args...))
	}
}

var (
	errTooLarge = errors.New("the algorithm is too large")
	identifier  = regexp.MustCompile(`^\w*[A-Za-z]\w*$`)
)

// maxSize limits the statements and tokens that macros expand to, and maxNesting the depth of statements.
const maxSize, maxNesting = 2_000_000, 1_000

type parser struct {
	*algorithm
	tokens  []token
	last    token // the one before them
	braces  bool  // the C syntax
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
		cause := recover()
		if f, ok := cause.(*fault); ok {
			err = cmp.Or(a.fault, f)
		} else if cause == errTooLarge {
			err = errTooLarge
		} else if cause != nil {
			panic(cause)
		}
	}()
	a = &algorithm{options: o, labels: map[string]bool{}}
	p := &parser{algorithm: a, tokens: tokens, macros: map[string]*unit{}}
	for _, t := range tokens {
		require(!strings.ContainsAny(t.text, indent+opened+outdent+newline+aligned+located), t.pos,
			"a string cannot contain control characters")
	}
	a.name = p.next()
	a.pos = p.last.pos
	p.braces = p.accept("{")
	a.vars = p.variables()
	if p.accept("define") {
		p.inC("{")
		a.defs = p.optionalExpr()
		p.end("define")
	}
	p.inMacro = true
	for p.accept("macro") {
		m := p.routine("macro")
		p.rule(p.macros[m.name] == nil, m.pos, "there is already a macro %s", m.name)
		p.macros[m.name] = m
	}
	p.inMacro = false
	for p.accept("procedure") {
		a.procedures = append(a.procedures, p.routine("procedure"))
	}
	for p.peek(0) == "process" || p.peek(0) == "fair" && (p.peek(1) == "process" || p.peek(2) == "process") {
		a.processes = append(a.processes, p.process())
	}
	if a.processes == nil {
		if p.accept("fair") { // the syntax of version 1.5
			a.fair = true
			p.accept("+")
		}
		p.body(&a.unit, "algorithm")
		p.inC("}")
	} else {
		p.end("algorithm")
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
	p.expected(p.peek(0) != "", "more of the algorithm")
	p.last, p.tokens = p.tokens[0], p.tokens[1:]
	return p.last.text
}

// expected stops the parser at the next token unless what it needs is there.
func (p *parser) expected(there bool, what string) {
	if !there {
		require(len(p.tokens) > 0, p.last.pos, "expected %s, but the comment with the algorithm ends here", what)
		panic(faultAt(p.tokens[0].pos, "expected %s, but found %s", what, p.peek(0)))
	}
}

func (p *parser) expect(word string) { p.expected(p.accept(word), word) }

func (p *parser) name(what string) string {
	p.expected(identifier.MatchString(p.peek(0)), what)
	return p.next()
}

// either returns the word of the algorithm's syntax.
func (p *parser) either(inC, inP string) string {
	if p.braces {
		return inC
	}
	return inP
}

// accept skips the next token if it is one of the words.
func (p *parser) accept(words string) bool { return among(p.peek(0), words) && p.next() != "" }

// inC skips a token that only the C syntax has.
func (p *parser) inC(word string) { p.expected(!p.braces || p.accept(word), word) }

// end skips a closing brace, or "end" with its keyword.
func (p *parser) end(keyword string) {
	p.expected(p.accept(p.either("}", "end")), p.either("}", "end "+keyword))
	p.expected(p.braces || p.accept(keyword), "end "+keyword)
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
	e := p.optionalExpr()
	p.expected(e != nil, "an expression")
	return e
}

func (p *parser) optionalExpr() expr {
	var open []token
	n, depth, quantifier := 0, 0, false
	for previous := ""; ; n++ {
		text := p.peek(n)
		if text == "" {
			break
		}
		field := text[0] >= 'a' && text[0] <= 'z' && among(previous, ". [ ,")
		if !field && slices.Contains(delimiters, text) || depth == 0 && (among(text, ") }") || text == "," && !quantifier) {
			break
		}
		depth += nesting(text)
		if nesting(text) > 0 {
			open = append(open, p.tokens[n])
		} else if nesting(text) < 0 {
			require(depth >= 0, p.tokens[n].pos, "this %s closes nothing", text)
			open = open[:depth]
		}
		switch previous = text; text {
		case `\A`, `\E`, "∀", "∃":
			quantifier = quantifier || depth == 0
		case ":":
			quantifier = quantifier && depth != 0
		}
	}
	if depth > 0 {
		panic(faultAt(open[depth-1].pos, "this %s is not closed", open[depth-1].text))
	}
	e := newExpr(p.tokens[:n])
	if n > 0 {
		p.last = p.tokens[n-1]
	}
	p.tokens = p.tokens[n:]
	return e
}

func (p *parser) binding() binding {
	b := binding{name: p.name("a name"), val: written(DefaultValue)}
	b.pos = p.last.pos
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

func (p *parser) routine(keyword string) *unit {
	u := &unit{name: p.name("the name of the " + keyword)}
	u.pos = p.last.pos
	p.expect("(")
	for !p.accept(")") {
		u.params = append(u.params, p.binding())
		p.accept(",")
	}
	u.vars = p.variables()
	for _, b := range slices.Concat(u.params, u.vars) {
		p.rule(!b.in, b.pos, `a variable of a %s cannot be initialized with \in; use =`, keyword)
	}
	p.body(u, keyword)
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
	p.expect("process")
	p.inC("(")
	p.expected(p.peek(0) != "(", "the name of the process")
	u.id = p.binding()
	u.pos = u.id.pos
	p.expected(p.last.pos != u.pos, `= or \in, and the identifier of the process`)
	p.inC(")")
	u.name, u.vars = u.id.name, p.variables()
	p.body(u, "process")
	return u
}

func (p *parser) body(u *unit, keyword string) {
	p.expect(p.either("{", "begin"))
	if u != &p.unit || p.procedures == nil { // the last procedure also gets the calls and labels of the main body
		p.current = u
	}
	u.body = p.sequence()
	p.expected(u.body != nil || p.inMacro, "a statement")
	p.end(keyword)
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
	label, labelAt := "", span{}
	if p.peek(1) == ":" {
		label = p.name("a label")
		labelAt = p.last.pos
		p.rule(!p.inMacro, labelAt, "a macro cannot contain a label; use a procedure")
		p.rule(!among(label, "Done Error"), labelAt, "%s is reserved, and cannot be a label", label)
		p.next()
		p.labels[label] = true
		if p.accept("+") {
			p.current.plus = append(p.current.plus, label)
		} else if p.accept("-") {
			p.current.minus = append(p.current.minus, label)
		}
	}
	p.expected(p.peek(0) != "", "a statement")
	at := p.tokens[0].position()
	if p.accept("{") {
		p.enter()
		all = p.sequence()
		p.nesting--
		p.expect("}")
		p.accept(";")
	} else if m := p.macros[p.peek(0)]; m != nil && p.peek(1) == "(" {
		p.next()
		pos := p.last.pos
		args, by := p.arguments(), map[string]expr{}
		require(len(args) == len(m.params), pos, wrongArguments, m.name, len(m.params), len(args))
		for k, param := range m.params {
			by[param.name] = args[k]
		}
		all = p.expand(m.body, by)
		walk(all, func(s *stmt) { s.calledAt, s.labelAt = " of macro called at "+at, pos })
	} else {
		all = []*stmt{p.statement(p.next())}
		all[0].at = at
	}
	if label != "" && all != nil {
		p.rule(all[0].label == "", labelAt, "this statement has two labels")
		all[0].label, all[0].labelAt = label, labelAt
	}
	p.rule(label == "" || all != nil, labelAt, "label %s has no statement", label)
	return all
}

func (p *parser) enter() {
	p.nesting++
	if p.nesting > maxNesting {
		panic(errTooLarge)
	}
}

const wrongArguments = "wrong number of arguments for %s: expected %d, found %d"

func (p *parser) arguments() (args []expr) {
	p.expect("(")
	for !p.accept(")") {
		args = append(args, p.expr())
		p.expected(among(p.peek(0), ", )"), ", or )")
		p.accept(",")
	}
	p.accept(";")
	return args
}

// statement parses what follows the first word of a statement.
func (p *parser) statement(word string) *stmt {
	p.enter()
	defer func() { p.nesting-- }()
	s := &stmt{kind: word, pos: p.last.pos, labelAt: p.last.pos}
	switch word {
	case "if", "while":
		p.inC("(")
		s.exprs = []expr{p.expr()}
		if word == "if" {
			p.expect(p.either(")", "then"))
		} else {
			p.expect(p.either(")", "do"))
		}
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
			p.rule(s.blocks[len(s.blocks)-1] != nil, s.pos, "a branch of this either is empty; write skip")
		}
		p.rule(len(s.blocks) > 1, s.pos, "this either has no or")
	case "with":
		p.accept("(")
		b := p.binding()
		p.expected(p.last.pos != b.pos, `= or \in`)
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
		s.name = p.name("the name of a procedure")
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
		require(!among(word, ":= ≔"), s.pos, "expected ; before this assignment")
		require(identifier.MatchString(word) && !slices.Contains(delimiters, word), s.pos,
			"expected a statement, but found %s", word)
		require(p.peek(0) != "(", s.pos, "there is no macro %s before this point; a procedure needs call", word)
		for s.kind = ":="; ; word = p.name("a variable") {
			pos := p.last.pos
			p.expected(among(p.peek(0), "[ . := ≔"), ":=")
			sub := p.optionalExpr()
			p.expected(p.accept(":= ≔"), ":=")
			s.targets = append(s.targets, binding{name: word, pos: pos, sub: sub, val: p.expr()})
			if !p.accept("|| ‖") {
				break
			}
		}
	}
	if s.blocks == nil {
		ended := p.accept(";") || p.last.text == ";" || among(p.peek(0), "end else elsif or } := ≔")
		p.rule(ended, p.last.pos, "expected ; after this statement")
	} else if !p.braces {
		p.end(word)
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
		c := &stmt{kind: s.kind, name: s.name, after: s.after, in: s.in, at: s.at, pos: s.pos}
		for _, e := range s.exprs {
			c.exprs = append(c.exprs, substitute(e))
		}
		for _, t := range s.targets {
			t.sub, t.val = substitute(t.sub), substitute(t.val)
			if arg := by[t.name].flat(); arg != nil {
				t.pos = arg[0].pos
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
