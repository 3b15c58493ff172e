package syntax

import "strings"

// node returns an expression that reaches from first to the last token taken.
func (p *parser) node(kind Kind, first *token, args ...*Expr) *Expr {
	return &Expr{Kind: kind, At: p.since(first.start), Args: args}
}

func (p *parser) apply(first *token, op Ident, args ...*Expr) *Expr {
	return &Expr{Kind: Name, At: p.since(first.start), Path: []Step{{Ident: op, Args: args}}}
}

func (p *parser) expr() *Expr { return p.operand(nil) }

// operand parses the expression to the right of the operator left, or a whole expression if left is nil.
func (p *parser) operand(left *token) *Expr {
	p.enter()
	defer func() { p.depth-- }()
	first := p.peek()
	e := p.prefixed(left)
	for {
		t := p.peek()
		switch {
		case t.is("["), t.is("."):
			e = p.node(Index, first, e, p.index())
			continue
		case t.op == nil || t.op.fixity == prefix || p.endsOperand(left, t):
			return e
		}
		p.take()
		switch {
		case t.op.fixity == postfix:
			e = p.apply(first, p.identOf(t), e)
		case !t.is(`\times`):
			e = p.apply(first, p.identOf(t), e, p.operand(t))
		default:
			factors := []*Expr{e, p.operand(t)}
			for p.accept(`\times`) {
				factors = append(factors, p.operand(t))
			}
			e = p.node(Product, first, factors...)
		}
	}
}

// endsOperand reports whether left binds more tightly than right. It is an error if their ranges of precedence overlap.
func (p *parser) endsOperand(left, right *token) bool {
	switch {
	case left == nil || left.op.high < right.op.low:
		return false
	case left.op.low > right.op.high || left.op == right.op && left.op.fixity == leftInfix:
		return true
	}
	a, b := p.pos(left), p.pos(right)
	advice := "add parentheses"
	if left.op.low == 3 {
		advice += ", or align the bullets of a list"
	}
	switch between := a.File.Text[a.Start:b.End]; { // && and || bind more tightly than comparisons
	case strings.Contains(between, "&&"):
		advice += `, or write /\ instead of &&`
	case strings.Contains(between, "||"):
		advice += `, or write \/ instead of ||`
	}
	line, column := p.lineColumn(a)
	fail(b, "%s and the %s at %d:%d have conflicting precedence; %s", b.Text(), a.Text(), line, column, advice)
	return false
}

// index parses [a, b] or .field.
func (p *parser) index() *Expr {
	open := p.take()
	if open.is(".") {
		field := p.field()
		return &Expr{Kind: String, At: field.At, Text: field.Name}
	}
	list := commas(p, p.expr)
	p.match("]", open)
	if len(list) == 1 {
		return list[0]
	}
	return p.node(Tuple, open, list...)
}

// isField reports whether t can name a field of a record, which a keyword can.
func (p *parser) isField(t *token) bool {
	return t.kind == identifier && t.text != "@" || (t.kind == keyword || t.kind == symbol) && isLetter(t.text[0])
}

func (p *parser) field() Ident {
	if !p.isField(p.peek()) {
		p.unexpected("the name of a field")
	}
	at := p.pos(p.take())
	return Ident{at.Text(), at}
}

// prefixed parses an expression up to its first infix or postfix operator, unless it starts with a construct that
// extends further.
func (p *parser) prefixed(left *token) *Expr {
	t := p.peek()
	switch {
	case t.is(`\land`), t.is(`\lor`):
		return p.junction()
	case t.is("-"), t.op != nil && t.op.fixity == prefix:
		id := p.prefixSymbol()
		op := *t
		op.op = lexemes[id.Name].op
		return p.apply(t, id, p.operand(&op))
	case t.kind == identifier, t.kind == step, t.op != nil && p.ahead(1).is("("):
		e := p.name()
		if p.is("::") {
			return p.label(e, left)
		}
		return e
	case p.accept("IF"):
		condition := p.expr()
		p.match("THEN", t)
		then := p.expr()
		p.match("ELSE", t)
		return p.node(If, t, condition, then, p.expr())
	case p.accept("CASE"):
		return p.cases(t)
	case p.accept("LET"):
		units := []*Unit{p.definition("a definition")}
		for p.peek().kind == identifier || p.is("RECURSIVE") || p.peek().op != nil && p.atDefinition() {
			units = append(units, p.definition("a definition"))
		}
		p.match("IN", t)
		e := p.node(Let, t, p.expr())
		e.Units = units
		return e
	case p.accept(`\A`):
		return p.binder(ForAll, t)
	case p.accept(`\E`):
		return p.binder(Exists, t)
	case p.accept(`\AA`, `\EE`):
		return p.binder(Hiding, t)
	case p.accept("CHOOSE"):
		return p.binder(Choose, t)
	case p.accept("LAMBDA"):
		names := commas(p, p.ident)
		p.match(":", t)
		e := p.node(Lambda, t, p.expr())
		e.Names = names
		return e
	case p.accept("WF_", "SF_"):
		return p.fairness(t)
	}
	return p.primary()
}

// junction parses a bulleted list. An item ends at the first token that is not to the right of its bullet.
func (p *parser) junction() *Expr {
	first, outer := p.peek(), p.bullet
	var items []*Expr
	for t := first; t.is(first.text) && t.column == first.column; t = p.peek() {
		p.bullet = p.take()
		items = append(items, p.expr())
		p.bullet = outer
	}
	e := p.node(Junction, first, items...)
	e.Text = first.text
	return e
}

// name parses a name with its arguments and selectors.
func (p *parser) name() *Expr {
	first := p.take()
	path := []Step{{Ident: p.identOf(first), Args: p.arguments()}}
	for p.is("!") && (!p.ahead(1).is("=") || p.ahead(2).is("(")) {
		p.take()
		t := p.peek()
		s := Step{Ident: p.identOf(t), Selector: true}
		switch {
		case t.is("("):
			s.Name, s.Args = "", p.arguments()
		case t.kind == number, t.is("<<"), t.is(">>"), t.is(":"), t.kind == identifier && t.text == "@":
			p.take()
		case t.kind == identifier, t.kind == step, t.op != nil:
			p.take()
			s.Selector, s.Args = false, p.arguments()
			if s.Name == "-" && len(s.Args) == 1 {
				s.Name = "-."
			}
		default:
			p.unexpected("a name or a selector after !")
		}
		path = append(path, s)
	}
	return &Expr{Kind: Name, At: p.since(first.start), Path: path}
}

func (p *parser) arguments() []*Expr {
	open := p.peek()
	if !p.accept("(") {
		return nil
	}
	args := commas(p, p.argument)
	p.match(")", open)
	return args
}

// argument parses an expression, or an operator symbol that stands alone.
func (p *parser) argument() *Expr {
	t, after := p.peek(), p.ahead(1)
	if t.op == nil {
		return p.expr()
	}
	alone := !after.is("(")
	if t.op.fixity == prefix || t.is("-") || t.is(`\land`) || t.is(`\lor`) {
		p.next++
		alone = after.kind == step || p.atDefinition() || after.kind == keyword && !startsExpr(after)
		p.next--
	}
	if alone {
		return p.apply(t, p.identOf(p.take()))
	}
	return p.expr()
}

func startsExpr(keyword *token) bool {
	switch keyword.text {
	case "(", "[", "{", "<<", "IF", "CASE", "LET", "CHOOSE", `\A`, `\E`, `\AA`, `\EE`, "WF_", "SF_":
		return true
	}
	return false
}

// label parses the rest of name :: e. A label does not change how the expression around it is parsed.
func (p *parser) label(name *Expr, left *token) *Expr {
	head := name.Path[0]
	if len(name.Path) > 1 {
		fail(name.At, "expected a name as the label before ::")
	}
	e := &Expr{Kind: Label, Text: head.Name}
	for _, arg := range head.Args {
		id, ok := arg.Bare()
		if !ok {
			fail(arg.At, "expected a name as the parameter of a label")
		}
		e.Names = append(e.Names, id)
	}
	p.take()
	e.Args = []*Expr{p.operand(left)}
	e.At = p.since(name.At.Start)
	return e
}

func (p *parser) cases(first *token) *Expr {
	var args []*Expr
	for more := true; more; more = p.accept("[]") {
		if len(args) > 0 && p.accept("OTHER") {
			p.expect("->")
			args = append(args, p.expr())
			break
		}
		args = append(args, p.expr())
		p.match("->", first)
		args = append(args, p.expr())
	}
	return p.node(Case, first, args...)
}

func (p *parser) binder(kind Kind, first *token) *Expr {
	bounds := p.bounds(false)
	switch b := bounds[0]; {
	case kind == Choose && (len(bounds) > 1 || len(b.Names) > 1 && !b.Tuple):
		fail(p.since(first.start), "CHOOSE binds one name or one tuple of names")
	case kind == Hiding && (b.Set != nil || b.Tuple):
		fail(p.since(first.start), "%s takes names without a set", first.text)
	}
	p.match(":", first)
	e := p.node(kind, first, p.expr())
	e.Bounds, e.Text = bounds, first.text
	return e
}

// bounds parses x, y \in S, <<a, b>> \in T. Unless needSet is true, it also accepts x, y.
func (p *parser) bounds(needSet bool) []Bound {
	return commas(p, func() (b Bound) {
		open := p.peek()
		b.Tuple = p.accept("<<")
		if b.Names = commas(p, p.ident); b.Tuple {
			p.match(">>", open)
		}
		if needSet || p.is(`\in`) {
			p.expect(`\in`)
			b.Set, needSet = p.expr(), true
		}
		return b
	})
}

// subscript parses the v of [A]_v.
func (p *parser) subscript() *Expr {
	p.enter()
	defer func() { p.depth-- }()
	if p.peek().kind == identifier {
		return p.name()
	}
	return p.primary()
}

func (p *parser) fairness(first *token) *Expr {
	sub := p.subscript()
	var action *Expr
	if n := len(sub.Path); n > 0 && len(sub.Path[n-1].Args) == 1 && !p.is("(") {
		// In WF_v(A), the action has been read as an argument of v.
		last := &sub.Path[n-1]
		action, last.Args, sub.At.End = last.Args[0], nil, last.At.End
	} else {
		open := p.peek()
		if !p.accept("(") {
			p.unexpected("an action in parentheses, as in " + first.text + "vars(Next)")
		}
		action = p.expr()
		p.match(")", open)
	}
	e := p.node(Fair, first, sub, action)
	e.Text = first.text
	return e
}
