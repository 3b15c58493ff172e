package temporal

import (
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// Add appends the properties, which PROPERTY names, to model.Properties. A property with conjuncts of several kinds
// becomes one for each kind. If there is a liveness property, Add also sets the fairness of the model. It returns
// notes for the ledger. Call it even if there are no properties.
func (s *Spec) Add(model *machine.Model, properties []*ir.Def, ev Evaluator) (notes []string, err error) {
	defer catch(&err)
	x := &translator{expander: newExpander(ev), numbers: map[string]int{}}
	var variables []string
	for _, v := range model.Variables(nil) {
		variables = append(variables, v.Name)
	}
	live := false
	for k, def := range properties {
		if slices.Contains(properties[:k], def) {
			continue
		}
		p := &parts{translator: x, words: model.Interpreted.Words}
		if err := x.conjuncts(whole(def), false, p.add); err != nil {
			return nil, err
		}
		p.addTo(model, def)
		live = live || p.live != nil
	}
	if live {
		model.Fairness = s.fairness(x)
		model.Specification = &machine.Specification{}
		if s.assumed != nil {
			model.Specification.Assumed = x.export(x.junction(ltl.And, s.assumed))
		}
		for _, a := range x.atoms {
			if _, enabled := a.e.(*ir.Enabled); s.InOrder && a.Holds != nil && !enabled && x.Info(a.e).Volatile {
				s.Ordered = append(s.Ordered, &a.Atom)
			}
		}
		model.Specification.NewObserver = x.observers(s.Next, len(variables), model.Interpreted.Words, s.Ordered)
	}
	return s.notes(x.expander, variables), nil
}

// fairness returns a conjunct for each WF or SF in the source, with an instance for each value of the quantifiers
// around it.
func (s *Spec) fairness(x *translator) (all []machine.Fairness) {
	type place struct {
		at source.Pos
		in string
	}
	conjuncts, seen := map[place]int{}, map[[2]int]bool{}
	for _, t := range s.fair {
		e := t.e.(*ir.Fair)
		k, known := conjuncts[place{e.At, t.in}]
		if !known {
			k, conjuncts[place{e.At, t.in}] = len(all), len(all)
			all = append(all, machine.Fairness{Name: t.located(), Strong: e.Strong})
		}
		enabled, taken := x.fair(t)
		if seen[[2]int{k, taken.Atom}] {
			continue
		}
		seen[[2]int{k, taken.Atom}] = true
		if known {
			all[k].Name = t.locate(abbreviate(rewrite(e.At.Text(), nil)))
		}
		all[k].Instances = append(all[k].Instances, machine.FairInstance{
			Name: t.located(), Enabled: &x.atoms[enabled.Atom].Atom, Taken: &x.atoms[taken.Atom].Atom,
		})
	}
	return all
}

// parts holds the conjuncts of a property, by kind.
type parts struct {
	*translator
	words               int // of a state
	initial, invariants []stateCheck
	steps               []stepCheck
	live                []*ltl.Formula
}

type stateCheck struct {
	holds func(s unsafe.Pointer) bool
	claim
}

type stepCheck struct {
	holds func(old, next unsafe.Pointer) bool
	claim
}

// claim is a conjunct that is checked on single states or steps.
type claim struct {
	e         ir.Expr
	violation string
}

// violation is the error of a claim. The cause is costly to format, and most violations are discarded.
type violation struct {
	text  string
	cause error
}

func (v violation) Error() string {
	cause := v.cause.Error()
	if strings.HasSuffix(cause, ": "+v.text) {
		return cause
	}
	return v.text + ": " + cause
}

func (p *parts) add(t term) error {
	states := func(t term, where string) stateCheck {
		return stateCheck{must(p.ev.State(t.closed())), claim{t.closed(), t.located() + " is false" + where}}
	}
	switch level := p.Level(t.e); {
	case level <= ir.StateLevel:
		p.initial = append(p.initial, states(t, " in the initial state"))
	case !is(t.e, ir.Always) || p.Level(t.arg(0).e) == ir.TemporalLevel:
		p.live = append(p.live, p.formula(t))
	case p.Level(t.arg(0).e) == ir.ActionLevel:
		square := must(p.subscripted(t.arg(0), ir.Square))
		text := t.arg(0).located() + " is false for the last step"
		p.steps = append(p.steps, stepCheck{p.square(square), claim{square.closed(), text}})
	default:
		p.invariants = append(p.invariants, states(t.arg(0), ""))
	}
	return nil
}

// square compiles [A]_v. Most steps of a refinement change no variable of v, which is quick to see.
func (p *parts) square(t term) func(old, next unsafe.Pointer) bool {
	holds, sub, n := must(p.ev.Step(t.closed())), p.Info(t.arg(1).e), p.words
	if sub.Volatile {
		return holds
	}
	vars := sub.Reads.Indexes()
	return func(old, next unsafe.Pointer) bool {
		return !differ(words(old, n), words(next, n), vars) || holds(old, next)
	}
}

func words(s unsafe.Pointer, n int) []uint64 { return unsafe.Slice((*uint64)(s), n) }

// differ reports whether two states differ in one of the variables.
func differ(a, b []uint64, vars []int) bool {
	for _, k := range vars {
		if a[k] != b[k] {
			return true
		}
	}
	return false
}

func (p *parts) checkStates(checks []stateCheck) func(unsafe.Pointer) error {
	return func(s unsafe.Pointer) error {
		for _, c := range checks {
			if !c.holds(s) {
				return violation{c.violation, p.ev.Explain(c.e, s, nil)}
			}
		}
		return nil
	}
}

func (p *parts) checkSteps(checks []stepCheck) func(old, next unsafe.Pointer, _ machine.Step) error {
	return func(old, next unsafe.Pointer, _ machine.Step) error {
		for _, c := range checks {
			if !c.holds(old, next) {
				return violation{c.violation, p.ev.Explain(c.e, old, next)}
			}
		}
		return nil
	}
}

// addTo adds a property for each kind of conjunct that there is.
func (p *parts) addTo(model *machine.Model, def *ir.Def) {
	var all []*machine.Property
	if p.initial != nil || p.invariants == nil && p.steps == nil && p.live == nil {
		all = append(all, &machine.Property{Name: "initial states", Initial: true, State: p.checkStates(p.initial)})
	}
	if p.invariants != nil {
		all = append(all, &machine.Property{Name: "invariant", State: p.checkStates(p.invariants)})
	}
	if p.steps != nil {
		check := p.checkSteps(p.steps)
		all = append(all, &machine.Property{Name: "steps", Kind: machine.KindStepInvariant, Step: check})
	}
	if p.live != nil {
		f := ltl.Join(ltl.And, p.live)
		if f.Op == ltl.And {
			f = named(f, summary(f.Conjuncts()))
		}
		all = append(all, &machine.Property{Name: "liveness", Kind: kindOf(f), Formula: p.export(f)})
	}
	name := def.Prefix + def.Name
	taken := slices.ContainsFunc(model.Properties, func(q *machine.Property) bool { return q.Name == name })
	for _, q := range all {
		if q.Doc = def.Doc; len(all) == 1 && !taken {
			q.Name = name
		} else {
			q.Name, q.PartOf = name+" ("+q.Name+")", name
		}
	}
	model.Properties = append(model.Properties, all...)
}

func kindOf(f *ltl.Formula) machine.Kind {
	atom := func(ops ...ltl.Op) bool { return f.Under(ops...) != nil && f.Under(ops...).Op == ltl.Atom }
	switch {
	case atom(ltl.Until):
		return machine.KindEventually
	case atom(ltl.Release, ltl.Until):
		return machine.KindAlwaysEventually
	case atom(ltl.Until, ltl.Release):
		return machine.KindEventuallyAlways
	}
	return machine.KindTemporal
}
