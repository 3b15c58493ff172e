package pluscal

// This file parses the declarations of an algorithm, and finds the ends of its expressions.

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"
)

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
