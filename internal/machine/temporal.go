package machine

import (
	"fmt"
	"unsafe"

	"github.com/mcheck/mcheck/internal/ltl"
)

// AtomInfo describes an atom of the temporal properties.
type AtomInfo struct {
	Name     string
	Property string // the one that it occurs in
	Action   int    // the ordinal of the action whose steps it is true of, or NoAction
	Step     bool   // a predicate on steps
}

// NoAction is the action of an atom that is a predicate on states or steps.
const NoAction = -1

// Atom is a predicate of a formula: on states, on steps, or the steps of an action. The same one may
// occur many times.
type Atom struct {
	Name   string
	Holds  func(s unsafe.Pointer) bool
	Step   func(old, new unsafe.Pointer) bool
	Action string
}

// Atoms collects the atoms of the properties of a model.
type Atoms struct {
	m        *Machine
	property string
	list     []*Atom
	infos    []AtomInfo
	err      error
}

// Prop numbers an atom.
func (c *Atoms) Prop(a *Atom) *ltl.Formula {
	for k := range c.list {
		if c.infos[k].Property == c.property && c.list[k] == a {
			return ltl.Prop(k)
		}
	}
	info := AtomInfo{Name: a.Name, Property: c.property, Action: NoAction, Step: a.Step != nil}
	if a.Holds == nil && a.Step == nil {
		var err error
		if info.Action, err = c.m.actionNamed(a.Action); err != nil {
			c.Fail(err)
		}
	}
	c.list, c.infos = append(c.list, a), append(c.infos, info)
	if len(c.list) > ltl.MaxAtoms {
		c.Fail(fmt.Errorf("the temporal properties have more than %d predicates and actions in total", ltl.MaxAtoms))
		return ltl.Prop(0)
	}
	return ltl.Prop(len(c.list) - 1)
}

// Fail says that the formula cannot be compiled.
func (c *Atoms) Fail(err error) {
	if c.err == nil {
		c.err = fmt.Errorf("property %s: %w", c.property, err)
	}
}

// claim compiles the formula of a temporal property, and returns the property's kind. A formula
// of the form P ~> Q has a kind of its own, since more can be said of its violations.
func (c *Atoms) claim(p *Property) (*ltl.Formula, Kind, error) {
	if p.Formula == nil {
		return nil, p.Kind, nil
	}
	c.property = p.Name
	f := p.Formula(c)
	if from, to := f.LeadsTo(); from != nil && from.Op == ltl.Atom && to.Op == ltl.Atom {
		return f, KindLeadsTo, c.err
	}
	return f, p.Kind, c.err
}

// FormulaOf writes the claim of a temporal property in TLA+'s notation; it returns
// "" for other properties.
func (m *Machine) FormulaOf(p PropertyInfo) string {
	if p.Formula == nil {
		return ""
	}
	var names []string
	for _, a := range m.Atoms {
		names = append(names, a.Name)
	}
	return p.Formula.Format(names)
}

// TemporalChecker evaluates the predicates of temporal properties, and tells which steps fairness distinguishes.
type TemporalChecker interface {
	// Atoms returns those state predicates that are true of the parent, as the bits
	// of their numbers in Machine.Atoms. If strict, it checks that they change
	// nothing, and panics with a *ImpureError otherwise.
	Atoms(strict bool) uint64
	// StepAtoms returns those predicates on steps that are true of the step from the
	// parent to the current state, which must be that of the model: see Runner.Keep.
	StepAtoms(strict bool) uint64
	// Value returns the number of the step's parameters, if the conjunct is about every
	// single instance, or of the process that takes the step, if it is about every process.
	// Machine.Condition names what has the number. Value returns 0 if the conjunct is about
	// all steps together. The step must be one that Expand reports, of an action of the conjunct.
	Value(f *FairnessInfo, step Instance) uint32
	// Lowered returns by how much the step between two states, given by their encodings,
	// has lowered what the model stores as ranks: see Ranks.
	Lowered(old, new []byte) int
}

func (w *worker) Moves() bool {
	return w.steps.Panicked || !w.equal(w.work, w.parent)
}

func (w *worker) Leads() uint64 {
	if w.steps.Panicked {
		return 0
	}
	return w.Fingerprint()
}

func (w *worker) Atoms(strict bool) uint64     { return w.truth(w.parent, strict, false) }
func (w *worker) StepAtoms(strict bool) uint64 { return w.truth(w.work, strict, true) }

// truth returns the predicates that hold, on states or on steps. If strict, none may change s.
func (w *worker) truth(s unsafe.Pointer, strict, ofSteps bool) (truth uint64) {
	if strict {
		w.checked.take(s)
	}
	for k, a := range w.atoms {
		if ofSteps && a.Step == nil || !ofSteps && a.Holds == nil {
			continue
		}
		w.doing = w.Machine.Atoms[k].Property
		if ofSteps && a.Step(w.parent, w.work) || !ofSteps && a.Holds(w.parent) {
			truth |= 1 << k
		}
		if strict {
			w.readOnly(s, &w.checked)
		}
	}
	w.doing = ""
	return truth
}
