package syntax

// proof skips the proof of a theorem, if there is one. The levels of steps are not checked.
func (p *parser) proof() {
	instances := len(p.instances)
	for finished := true; ; {
		switch {
		case p.accept("PROOF", "OBVIOUS", "OMITTED"):
		case p.accept("BY"):
			p.facts()
		case p.peek().kind == step:
			p.take()
			if finished = p.accept("QED"); !finished {
				p.proofStep()
			}
		case !finished:
			p.unexpected("the next step of the proof, or a QED step")
		default:
			p.instances = p.instances[:instances]
			return
		}
	}
}

func (p *parser) proofStep() {
	switch {
	case p.accept("USE", "HIDE"):
		p.facts()
	case p.is("INSTANCE"):
		p.instance(&Unit{})
	case p.accept("DEFINE"), p.atDefinition():
		for more := true; more; more = p.atDefinition() {
			p.definition("a definition")
		}
	case p.accept("HAVE", "CASE"):
		p.expr()
	case p.accept("WITNESS"):
		commas(p, p.expr)
	case p.accept("TAKE"):
		p.bounds(false)
	case p.accept("PICK"):
		p.bounds(false)
		p.expect(":")
		p.expr()
	default:
		p.accept("SUFFICES")
		p.assertion()
	}
}

// facts skips what follows BY, USE or HIDE.
func (p *parser) facts() {
	fact := func() *Expr {
		if p.accept("MODULE") {
			p.ident()
			return nil
		}
		return p.argument()
	}
	if p.accept("ONLY"); !p.is("DEF") {
		commas(p, fact)
	}
	if p.accept("DEF") {
		commas(p, fact)
	}
}

// assertion parses an expression or an ASSUME ... PROVE.
func (p *parser) assertion() *Expr {
	first := p.peek()
	if first.kind == identifier && p.ahead(1).is("::") && p.ahead(2).is("ASSUME") {
		p.next += 2
	}
	if p.is("[]") && p.ahead(1).is("ASSUME") {
		p.take()
	}
	if !p.accept("ASSUME") {
		return p.expr()
	}
	p.enter()
	commas(p, p.hypothesis)
	if p.is("[]") && p.ahead(1).is("PROVE") {
		p.take()
	}
	p.match("PROVE", first)
	p.expr()
	p.depth--
	return p.node(AssumeProve, first)
}

func (p *parser) hypothesis() *Expr {
	declares := p.accept("NEW")
	if !p.accept("CONSTANT", "VARIABLE", "STATE", "ACTION", "TEMPORAL") && !declares {
		return p.assertion()
	}
	if p.decl(); p.accept(`\in`) {
		p.expr()
	}
	return nil
}
