package syntax

func (p *parser) module() *Module {
	p.enter()
	p.expect("----")
	p.expect("MODULE")
	m := &Module{Ident: p.ident()}
	if !p.accept("----") {
		p.unexpected("---- after the name of the module")
	}
	if p.accept("EXTENDS") {
		m.Extends = commas(p, p.ident)
	}
	for !p.accept("====") {
		if u := p.unit(); u != nil {
			m.Units = append(m.Units, u)
		}
	}
	p.depth--
	return m
}

// unit parses a statement of a module. It returns nil for one that has no meaning to a model checker.
func (p *parser) unit() *Unit {
	t := p.peek()
	u := &Unit{Ident: Ident{At: p.pos(t)}, Doc: docText(p.file, t)}
	switch {
	case t.is("----") && p.ahead(1).is("MODULE"):
		u.Kind, u.Module = Inner, p.module()
	case p.accept("----"):
		return nil
	case p.accept("CONSTANT"):
		u.Kind, u.Decls = Constants, commas(p, p.decl)
	case p.accept("VARIABLE"):
		u.Kind, u.Decls = Variables, commas(p, func() Decl { return Decl{Ident: p.ident()} })
	case p.accept("ASSUME", "ASSUMPTION"):
		p.statement(u, Assume, p.expr)
	case p.accept("AXIOM"):
		p.statement(u, Axiom, p.expr)
	case p.accept("THEOREM"):
		p.statement(u, Theorem, p.assertion)
		p.proof()
	case p.accept("USE", "HIDE"):
		p.facts()
		return nil
	case t.is("EXTENDS"):
		fail(u.At, "EXTENDS must come directly after the first line of the module, and only once")
	case t.kind == end:
		p.unexpected("a line of ==== that ends the module")
	default:
		local := p.accept("LOCAL")
		if local && p.is("RECURSIVE") {
			p.unexpected("a definition or INSTANCE after LOCAL")
		}
		if p.is("INSTANCE") {
			p.instance(u)
		} else {
			doc := u.Doc
			u = p.definition("a definition or a declaration")
			u.Doc = doc
		}
		u.Local = local
	}
	return u
}

func (p *parser) statement(u *Unit, kind UnitKind, body func() *Expr) {
	if p.peek().kind == identifier && p.ahead(1).is("==") {
		u.Ident = p.ident()
		p.take()
	}
	u.Kind, u.Body = kind, body()
}

// decl parses x, F(_, _), _ + _, -. _ or _ ^+.
func (p *parser) decl() Decl {
	if t := p.peek(); t.op != nil && (t.op.fixity == prefix || t.is("-")) {
		d := Decl{p.prefixSymbol(), 1}
		p.expect("_")
		return d
	}
	if p.accept("_") {
		t := p.peek()
		if t.op == nil || t.op.fixity == prefix {
			p.unexpected("an infix or postfix operator")
		}
		if p.take(); t.op.fixity == postfix {
			return Decl{p.identOf(t), 1}
		}
		p.expect("_")
		return Decl{p.identOf(t), 2}
	}
	d := Decl{Ident: p.ident()}
	if open := p.peek(); p.accept("(") {
		d.Arity = len(commas(p, func() bool { p.expect("_"); return true }))
		p.match(")", open)
	}
	return d
}

func (p *parser) prefixSymbol() Ident {
	id := p.identOf(p.take())
	if id.Name == "-" {
		id.Name = "-."
	}
	return id
}

// atDefinition reports whether the left side of a definition comes next.
func (p *parser) atDefinition() bool {
	t, u := p.ahead(0), p.ahead(1)
	switch {
	case t.op != nil:
		return t.op.fixity == prefix && u.kind == identifier && p.ahead(2).is("==")
	case t.kind != identifier:
		return false
	case u.op != nil:
		return p.ahead(2).is("==") || p.ahead(2).kind == identifier && p.ahead(3).is("==")
	case !u.is("(") && !u.is("["):
		return u.is("==")
	}
	for n, depth := 1, 0; p.ahead(n).kind > outside; n++ {
		switch t := p.ahead(n); {
		case t.is("("), t.is("["):
			depth++
		case t.is(")"), t.is("]"), t.is("]_"):
			if depth--; depth == 0 {
				return p.ahead(n + 1).is("==")
			}
		}
	}
	return false
}

// definition parses the definition of an operator, a function or an instance, or a RECURSIVE statement.
func (p *parser) definition(expected string) *Unit {
	t, after := p.peek(), p.ahead(1)
	u := &Unit{Kind: OperatorDef, Ident: Ident{At: p.pos(t)}, Doc: docText(p.file, t)}
	switch {
	case p.accept("RECURSIVE"):
		u.Kind, u.Decls = Recursive, commas(p, p.decl)
		return u
	case t.op != nil && p.atDefinition():
		u.Ident, u.Decls = p.prefixSymbol(), []Decl{{Ident: p.ident()}}
	case t.kind != identifier:
		p.unexpected(expected)
	case after.op != nil && p.atDefinition():
		u.Decls = []Decl{{Ident: p.ident()}}
		if u.Ident = p.identOf(p.take()); after.op.isInfix() {
			u.Decls = append(u.Decls, Decl{Ident: p.ident()})
		} else if after.op.fixity == prefix {
			fail(u.At, "%s is a prefix operator", u.At.Text())
		}
	case after.is("["):
		u.Kind, u.Ident = FunctionDef, p.ident()
		p.take()
		bounds := p.bounds(true)
		p.match("]", after)
		p.expect("==")
		u.Body = p.node(Function, t, p.expr())
		u.Body.Bounds = bounds
		return u
	default:
		if u.Ident = p.ident(); p.accept("(") {
			u.Decls = commas(p, p.decl)
			p.match(")", after)
		}
		if !p.is("==") && !p.is("=") && p.ahead(0).kind != invalid {
			fail(u.At, "expected == after %s, or an operator before it%s", u.Name, suggestKeyword(u.Name))
		}
	}
	p.expect("==")
	if p.is("INSTANCE") {
		p.instance(u)
	} else {
		u.Body = p.expr()
	}
	return u
}

func (p *parser) instance(u *Unit) {
	p.expect("INSTANCE")
	u.Kind, u.Target = Instance, p.ident()
	p.instances = append(p.instances, u.Target)
	if p.accept("WITH") {
		u.With = []Substitution{p.substitution()}
		// In a list, a comma may also end the instance.
		for p.is(",") && p.ahead(2).is("<-") {
			p.take()
			u.With = append(u.With, p.substitution())
		}
	}
}

func (p *parser) substitution() Substitution {
	var s Substitution
	if p.peek().op != nil {
		s.Ident = p.identOf(p.take())
	} else {
		s.Ident = p.ident()
	}
	p.expect("<-")
	s.Value = p.argument()
	return s
}
