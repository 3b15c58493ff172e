package syntax

import "slices"

// primary parses a literal or an expression in brackets of some kind.
func (p *parser) primary() *Expr {
	t := p.peek()
	switch {
	case t.kind == number:
		return &Expr{Kind: Number, At: p.pos(p.take()), Text: t.text}
	case t.is(".") && p.ahead(1).kind == number && p.ahead(1).start == t.end:
		p.next += 2
		return &Expr{Kind: Number, At: p.since(t.start), Text: p.since(t.start).Text()}
	case t.kind == quoted:
		p.strings = append(p.strings, t.text)
		return &Expr{Kind: String, At: p.pos(p.take()), Text: t.text}
	case p.accept("("):
		e := p.expr()
		p.match(")", t)
		return p.node(Paren, t, e)
	case p.accept("<<"):
		return p.tuple(t)
	case p.accept("{"):
		return p.braces(t)
	case p.accept("["):
		return p.brackets(t)
	}
	p.unexpected("an expression")
	return nil
}

func (p *parser) tuple(open *token) *Expr {
	var list []*Expr
	if !p.is(">>") {
		list = commas(p, p.expr)
	}
	if len(list) == 1 && p.accept(">>_") {
		return p.node(Angle, open, list[0], p.subscript())
	}
	p.match(">>", open)
	return p.node(Tuple, open, list...)
}

// asBound reads an expression of the form x \in S or <<x, y>> \in S as a bound.
func asBound(e *Expr) (Bound, bool) {
	if e.Kind != Name || e.Path[0].Name != `\in` || len(e.Path[0].Args) != 2 {
		return Bound{}, false
	}
	left := e.Path[0].Args[0]
	b := Bound{Tuple: left.Kind == Tuple, Set: e.Path[0].Args[1]}
	names := []*Expr{left}
	if b.Tuple {
		names = left.Args
	}
	for _, x := range names {
		id, ok := x.Bare()
		if !ok || id.Name == "@" {
			return Bound{}, false
		}
		b.Names = append(b.Names, id)
	}
	return b, len(names) > 0
}

func (p *parser) braces(open *token) *Expr {
	e := &Expr{Kind: Set}
	before := len(p.strings)
	if !p.is("}") {
		e.Args = commas(p, p.expr)
	}
	if len(e.Args) == 1 && p.accept(":") {
		if b, ok := asBound(e.Args[0]); ok {
			e.Kind, e.Bounds, e.Args[0] = Filter, []Bound{b}, p.expr()
		} else {
			inBody := slices.Clone(p.strings[before:])
			p.strings = p.strings[:before]
			e.Kind, e.Bounds = Map, p.bounds(true)
			p.strings = append(p.strings, inBody...)
		}
	}
	p.match("}", open)
	e.At = p.since(open.start)
	return e
}

func (p *parser) brackets(open *token) *Expr {
	var e *Expr
	switch t, after := p.peek(), p.ahead(1); {
	case p.isField(t) && after.is("|->"):
		e = p.record(Record, "|->")
	case p.isField(t) && after.is(":"):
		e = p.record(Records, ":")
	case t.kind == identifier && after.is(","):
		e = p.function(p.bounds(true))
	default:
		first := p.expr()
		b, isBound := asBound(first)
		switch {
		case p.accept("]_"):
			return p.node(Square, open, first, p.subscript())
		case p.accept("->"):
			e = &Expr{Kind: Functions, Args: []*Expr{first, p.expr()}}
		case p.accept("EXCEPT"):
			e = &Expr{Kind: Except, Args: append([]*Expr{first}, commas(p, p.update)...)}
		case isBound && p.accept(","):
			e = p.function(append([]Bound{b}, p.bounds(true)...))
		case isBound:
			e = p.function([]Bound{b})
		case p.is("|->"):
			fail(first.At, `expected the name of a field, or x \in S, before |->`)
		default:
			p.unexpected("EXCEPT, -> or ]_")
		}
	}
	p.match("]", open)
	e.At = p.since(open.start)
	return e
}

func (p *parser) function(bounds []Bound) *Expr {
	p.expect("|->")
	return &Expr{Kind: Function, Bounds: bounds, Args: []*Expr{p.expr()}}
}

func (p *parser) record(kind Kind, separator string) *Expr {
	e := &Expr{Kind: kind}
	e.Args = commas(p, func() *Expr {
		e.Names = append(e.Names, p.field())
		p.expect(separator)
		return p.expr()
	})
	return e
}

func (p *parser) update() *Expr {
	first := p.peek()
	if !p.accept("!") {
		p.unexpected("![index] or !.field")
	}
	var args []*Expr
	for p.is("[") || p.is(".") {
		args = append(args, p.index())
	}
	if len(args) == 0 {
		p.unexpected("[index] or .field after !")
	}
	p.expect("=")
	return p.node(Update, first, append(args, p.expr())...)
}
