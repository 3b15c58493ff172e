package infer

import "slices"

// A cube is the negation of a lemma: literals that must never all be true for values of the variables that compare
// as the cube says.
type cube struct {
	vars     []int // sorts
	literals []literal
	// compare[b][a], for a < b, has the outcomes of comparing a with b that the cube covers.
	compare [maxVars][maxVars]outcomes
}

type outcomes uint8

const (
	less outcomes = 1 << iota
	equal
	greater
	unequal    = less | greater
	anyOutcome = less | equal | greater
)

const (
	maxVars      = 7
	maxInstances = 20_000
)

func outcome(a, b int) outcomes {
	switch {
	case a < b:
		return less
	case a > b:
		return greater
	}
	return equal
}

// covers reports whether the last of some values of the first variables compares with the others as the cube says.
func (c *cube) covers(env []int) bool {
	b := len(env) - 1
	for a := range b {
		if c.compare[b][a]&outcome(env[a], env[b]) == 0 {
			return false
		}
	}
	return true
}

func (c *cube) clone() *cube {
	d := *c
	d.vars, d.literals = slices.Clone(c.vars), slices.Clone(c.literals)
	for k := range d.literals {
		d.literals[k].args = slices.Clone(d.literals[k].args)
	}
	return &d
}

// newVar adds a variable that is not compared with the others.
func (c *cube) newVar(sort int) int {
	b := len(c.vars)
	c.vars = append(c.vars, sort)
	for a := range b {
		c.compare[b][a] = anyOutcome
	}
	return b
}

func (c *cube) uses(v int) (n int) {
	for _, l := range c.literals {
		for _, arg := range l.args {
			if arg == v {
				n++
			}
		}
	}
	return n
}

// weight measures how hard the lemma is to read.
func (c *cube) weight(features []feature) int {
	n := len(c.vars)
	for _, l := range c.literals {
		n += 3 * features[l.feature].costAs(l.not)
	}
	for b := range c.vars {
		for _, o := range c.compare[b][:b] {
			if o != anyOutcome {
				n++
			}
		}
	}
	return n
}

// widen returns a cube that matches at least the same states and is still valid. It drops comparisons, and replaces
// occurrences of a variable by new variables.
func (c *cube) widen(sorts []Sort, valid func(*cube) bool) *cube {
	c = c.clone()
	for b := range c.vars {
		for a, was := range c.compare[b][:b] {
			for _, wider := range []outcomes{anyOutcome, was | equal, was | unequal} {
				if c.compare[b][a] = wider; wider != was && valid(c) {
					break
				}
				c.compare[b][a] = was
			}
		}
	}
	for k := range c.literals {
		for at := range c.literals[k].args {
			v := c.literals[k].args[at]
			if len(c.vars) == maxVars || c.uses(v) == 1 || tuples(sorts, c.vars)*sorts[c.vars[v]].Size > maxInstances/8 {
				continue
			}
			d := c.clone()
			if d.literals[k].args[at] = d.newVar(c.vars[v]); valid(d) {
				c = d
			}
		}
	}
	return c
}

// lemma returns the negation of the cube.
func (c *cube) lemma(features []feature) Lemma {
	l := Lemma{Vars: slices.Clone(c.vars), Universal: len(c.vars)}
	var expand func(x literal, names []int) Literal
	expand = func(x literal, names []int) Literal {
		f := features[x.feature]
		var args []int
		for _, v := range x.args {
			args = append(args, names[v])
		}
		if f.kind == Atom {
			return Literal{Pred: f.pred, Args: args, Not: x.not}
		}
		q := Literal{Kind: f.kind, Not: x.not, Var: len(l.Vars)}
		l.Vars = append(l.Vars, f.sort)
		for _, y := range f.body {
			q.Body = append(q.Body, expand(y, append(args, q.Var)))
		}
		return q
	}
	names := make([]int, len(c.vars))
	for v := range names {
		names[v] = v
	}
	for _, x := range c.literals {
		side := &l.If
		if x.not {
			side, x.not = &l.Then, false
		}
		*side = append(*side, expand(x, names))
	}
	conclude := len(l.Then) == 0
	for b := range c.vars {
		for a, o := range c.compare[b][:b] {
			switch {
			case o == unequal && conclude:
				l.Then = append(l.Then, Literal{Kind: Equal, Args: []int{a, b}})
			case o == unequal:
				l.If = append(l.If, Literal{Kind: Equal, Not: true, Args: []int{a, b}})
			case o == less, o == greater|equal:
				l.If = append(l.If, Literal{Kind: Less, Not: o != less, Args: []int{a, b}})
			case o == greater, o == less|equal:
				l.If = append(l.If, Literal{Kind: Less, Not: o != greater, Args: []int{b, a}})
			}
		}
	}
	return l
}
