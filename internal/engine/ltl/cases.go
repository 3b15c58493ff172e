package ltl

import "slices"

// Case is a conjunction in a form that is cheap to search for: fairness conditions, which need no automaton, and a
// formula for the rest.
type Case struct {
	Fair []Fair
	Rest *Formula
	// Atoms defines the atoms of Rest. Each is a formula without temporal operators, over the original atoms, which
	// are either all about states or all about steps.
	Atoms []*Formula
	Steps uint64 // the atoms of Rest that are about steps
}

// Fair is <>[]Enabled => []<>Taken, or []<>Enabled => []<>Taken if it is strong. Enabled is about states. Taken is
// about steps, and false for a stuttering step.
type Fair struct {
	Enabled, Taken *Formula
	Strong         bool
}

// maxCases limits the cases that multiplying out a conjunction may produce.
const maxCases = 1 << 10

// Cases splits f into cases whose disjunction is equivalent to it. steps holds the atoms that are about steps, which
// must be false for a stuttering step.
func Cases(f *Formula, steps Letter) []Case {
	s := &splitter{steps: steps, sorts: map[*Formula]sorts{}}
	var out []Case
	for _, t := range s.terms(s.normal(f, false)) {
		c := Case{Fair: t.fair}
		c.Rest = s.abstract(s.rest(t), &c)
		out = append(out, c)
	}
	return out
}

// Whole returns f as a single case with the original atoms. It returns false if an automaton cannot represent f.
func Whole(f *Formula, steps Letter) (Case, bool) {
	t := &tableau{ids: map[part]int{}}
	t.normal(f, false)
	c := Case{Rest: f, Steps: steps.First}
	for _, p := range t.parts {
		for len(c.Atoms) <= p.atom {
			c.Atoms = append(c.Atoms, Prop(len(c.Atoms)))
		}
	}
	return c, len(t.parts) <= maxParts && len(c.Atoms) <= MaxAtoms
}

// sorts tells what a formula contains.
type sorts uint8

const (
	ofStates sorts = 1 << iota
	ofSteps
	ofBehaviours
)

type splitter struct {
	steps Letter
	sorts map[*Formula]sorts
}

func (s *splitter) sort(f *Formula) sorts {
	switch {
	case f == nil || f.Op == True:
		return 0
	case f.Op == Atom && s.steps.Has(f.Atom):
		return ofSteps
	case f.Op == Atom:
		return ofStates
	}
	of, known := s.sorts[f]
	if !known {
		if of = s.sort(f.L) | s.sort(f.R); f.Op >= Until {
			of |= ofBehaviours
		}
		s.sorts[f] = of
	}
	return of
}

// plain reports whether f has no temporal operators; pure also requires that it is not about both states and steps.
func (s *splitter) plain(f *Formula) bool { return s.sort(f)&ofBehaviours == 0 }
func (s *splitter) pure(f *Formula) bool  { return s.sort(f) <= ofSteps }

// normal returns f, or its negation, with negations only in pure parts.
func (s *splitter) normal(f *Formula, negated bool) *Formula {
	switch {
	case f.Op == Not:
		return s.normal(f.L, !negated)
	case s.pure(f) && negated:
		return Negate(f)
	case s.pure(f):
		return f
	}
	op := f.Op
	if negated {
		op = [...]Op{And: Or, Or: And, Until: Release, Release: Until}[op]
	}
	l, r := s.normal(f.L, negated), s.normal(f.R, negated)
	if op == And || op == Or {
		return s.merge(op, s.operands(&Formula{Op: op, L: l, R: r}, op))
	}
	g := &Formula{Op: op, L: l, R: r}
	if g.unary() && r.limit() {
		return r
	}
	return g
}

// limit reports whether f is built from formulas <>[]a and []<>a, so that no finite prefix of a behaviour affects it.
func (f *Formula) limit() bool {
	if f.Op == And || f.Op == Or {
		return f.L.limit() && f.R.limit()
	}
	return f.Under(Until, Release) != nil || f.Under(Release, Until) != nil
}

// operands flattens nested conjunctions or disjunctions down to their pure parts.
func (s *splitter) operands(f *Formula, op Op) []*Formula {
	if f.Op != op || s.pure(f) {
		return []*Formula{f}
	}
	return append(s.operands(f.L, op), s.operands(f.R, op)...)
}

// merge joins formulas by And or Or. Operators that distribute are factored out: []a /\ []b becomes [](a /\ b),
// and likewise <>[] over And, and <> and []<> over Or.
func (s *splitter) merge(op Op, fs []*Formula) *Formula {
	inner, outer := Release, Until
	if op == Or {
		inner, outer = outer, inner
	}
	var states, steps, once, twice, others []*Formula
	for _, f := range fs {
		switch a, b := f.Under(inner), f.Under(outer, inner); {
		case s.sort(f) <= ofStates:
			states = append(states, f)
		case s.pure(f):
			steps = append(steps, f)
		case a != nil && s.plain(a):
			once = append(once, s.operands(a, op)...)
		case b != nil && s.plain(b):
			twice = append(twice, s.operands(b, op)...)
		default:
			others = append(others, f)
		}
	}
	for _, group := range [][]*Formula{states, steps} {
		if group != nil {
			others = append(others, Join(op, group))
		}
	}
	wrap := map[Op]func(*Formula) *Formula{Until: Diamond, Release: Box}
	if once != nil {
		others = append(others, wrap[inner](s.merge(op, once)))
	}
	if twice != nil {
		others = append(others, wrap[outer](wrap[inner](s.merge(op, twice))))
	}
	return Join(op, others)
}

// term is a conjunction. No finite prefix of a behaviour affects its parts, except those in now.
type term struct {
	fair       []Fair
	limit, now []*Formula
}

func (s *splitter) rest(t term) *Formula { return s.merge(And, slices.Concat(t.now, t.limit)) }

// terms returns a disjunctive normal form of f, which is normal.
func (s *splitter) terms(f *Formula) (out []term) {
	if s.plain(f) {
		return []term{{now: []*Formula{f}}}
	}
	if fair, ok := s.fairness(f); ok {
		return []term{{fair: []Fair{fair}}}
	}
	switch {
	case f.Op == Or:
		return append(s.terms(f.L), s.terms(f.R)...)
	case f.Op == And:
		return s.product(s.operands(f, And))
	case f.limit():
		return []term{{limit: []*Formula{f}}}
	case f.Under(Until) != nil:
		out = s.terms(f.R)
		for k, t := range out {
			if t.now != nil {
				out[k].now = []*Formula{Diamond(s.merge(And, t.now))}
			}
		}
		return out
	case f.Under(Release) != nil && f.R.Op == And && !s.plain(f.R):
		parts := s.operands(f.R, And)
		for k := range parts {
			parts[k] = Box(parts[k])
		}
		return s.product(parts)
	}
	return []term{{now: []*Formula{f}}}
}

// product multiplies out a conjunction.
func (s *splitter) product(factors []*Formula) []term {
	out := []term{{}}
	for _, f := range factors {
		terms := s.terms(f)
		if len(out) > 1 && len(terms) > 1 && len(out)*len(terms) > maxCases {
			terms = []term{{now: []*Formula{f}}}
		}
		var next []term
		for _, a := range out {
			for _, b := range terms {
				next = append(next,
					term{slices.Concat(a.fair, b.fair), slices.Concat(a.limit, b.limit), slices.Concat(a.now, b.now)})
			}
		}
		out = next
	}
	return out
}

// fairness recognises []<>(P \/ A) as weak fairness and <>[]P \/ []<>A as strong fairness, where P is about states
// and A about steps that do not stutter.
func (s *splitter) fairness(f *Formula) (_ Fair, ok bool) {
	var states, steps, stable []*Formula
	for _, g := range s.operands(f, Or) {
		if p := g.Under(Until, Release); p != nil && s.sort(p) <= ofStates {
			stable = append(stable, p)
			continue
		}
		again := g.Under(Release, Until)
		if again == nil {
			return Fair{}, false
		}
		for _, p := range s.operands(again, Or) {
			switch {
			case s.sort(p) <= ofStates:
				states = append(states, p)
			case s.pure(p) && !p.Of(Letter{}):
				steps = append(steps, p)
			default:
				return Fair{}, false
			}
		}
	}
	if stable == nil {
		return Fair{Enabled: Negate(Join(Or, states)), Taken: Join(Or, steps)}, true
	}
	fair := Fair{Enabled: Negate(stable[0]), Taken: Join(Or, steps), Strong: true}
	return fair, len(stable) == 1 && states == nil && steps != nil
}

// abstract replaces the pure parts of f by atoms of the case.
func (s *splitter) abstract(f *Formula, c *Case) *Formula {
	switch {
	case s.sort(f) == 0:
		if f.Of(Letter{}) {
			return Join(And, nil)
		}
		return Join(Or, nil)
	case f.Op == Not:
		return Negate(s.abstract(f.L, c))
	case !s.pure(f):
		return &Formula{Op: f.Op, L: s.abstract(f.L, c), R: s.abstract(f.R, c)}
	}
	k := slices.IndexFunc(c.Atoms, f.equal)
	if k < 0 {
		k, c.Atoms = len(c.Atoms), append(c.Atoms, f)
	}
	if s.sort(f) == ofSteps {
		c.Steps |= 1 << k
	}
	return Prop(k)
}

func (f *Formula) equal(g *Formula) bool {
	return f == g || f != nil && g != nil && f.Op == g.Op && f.Atom == g.Atom && f.L.equal(g.L) && f.R.equal(g.R)
}
