package machine

import (
	"bytes"
	"fmt"
	"strings"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/ltl"
)

// FairnessOf says of a behaviour what the abstract model's Fairness says of the one that it is mapped to:
// see spec.FairnessOf.
func FairnessOf(r *Refines) Formula {
	return func(c *Atoms) *ltl.Formula {
		f, err := r.fairness(c)
		if err != nil {
			c.Fail(err)
			return ltl.Prop(0)
		}
		return f
	}
}

func (r *Refines) fairness(c *Atoms) (all *ltl.Formula, err error) {
	m, err := r.Abstract.compile(CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, fmt.Errorf("abstract model %s: %w", r.Abstract.Name, err)
	}
	if len(m.Finite) > 0 {
		return nil, fmt.Errorf("abstract model %s: %s is not supported; state it as a property", m.Name, m.Finite[0].Name)
	}
	for _, fair := range m.Fairness {
		if fair.Each || fair.Process {
			return nil, fmt.Errorf("abstract model %s: fairness %s is not supported; use WF or SF of whole actions",
				m.Name, fair.Name)
		}
		if claim := r.claim(c, m, fair); all == nil {
			all = claim
		} else {
			all = ltl.Both(all, claim)
		}
	}
	if all == nil {
		return nil, fmt.Errorf("abstract model %s has no fairness", m.Name)
	}
	return all, nil
}

// claim is one conjunct of the abstract model's fairness.
func (r *Refines) claim(c *Atoms, m *Machine, fair FairnessInfo) *ltl.Formula {
	a := &abstractActions{Refines: r, m: m, actions: fair.Actions}
	a.workers.New = func() any { return &abstractWorker{newAbstractSteps(m), m.layout.New(), m.layout.New()} }
	name := m.nameOf(fair)
	enabled := c.Prop(&Atom{Name: "ENABLED <<" + name + ">>", Holds: a.enabled})
	again := ltl.Box(ltl.Diamond(c.Prop(&Atom{Name: "<<" + name + ">>", Step: a.taken})))
	waits := ltl.Diamond(ltl.Box(enabled))
	if fair.Strong {
		waits = ltl.Box(ltl.Diamond(enabled))
	}
	claim := ltl.Either(ltl.Negate(waits), again)
	claim.Alternatives = true // a system that finishes its work is fair, and not vacuously so
	return claim
}

// nameOf names the actions of a conjunct as of an instance of a module: M!A \/ M!B.
func (m *Machine) nameOf(fair FairnessInfo) string {
	if len(fair.Actions) == len(m.actions) {
		return m.Name + "!Next"
	}
	var names []string
	for _, a := range fair.Actions {
		names = append(names, m.Name+"!"+m.actions[a].Name)
	}
	return strings.Join(names, ` \/ `)
}

// abstractActions evaluates ENABLED <<A>> and <<A>> of some actions of an abstract model, on the states that
// the concrete ones are mapped to. It is used by several goroutines.
type abstractActions struct {
	*Refines
	m       *Machine
	actions []int
	workers sync.Pool // of *abstractWorker
}

type abstractWorker struct {
	*abstractSteps
	old, new unsafe.Pointer // images
}

// enabled reports whether a step of the actions can change the state that s is mapped to.
func (a *abstractActions) enabled(s unsafe.Pointer) bool {
	w := a.workers.Get().(*abstractWorker)
	defer a.workers.Put(w)
	a.Map(s, w.old)
	return w.from(w.old, a.actions, func(Instance, []byte) bool { return false })
}

// taken reports whether a step of the actions leads from the image of old to the image of new, and these differ.
func (a *abstractActions) taken(old, new unsafe.Pointer) bool {
	w := a.workers.Get().(*abstractWorker)
	defer a.workers.Put(w)
	a.Map(old, w.old)
	a.Map(new, w.new)
	want := a.m.layout.Append(nil, w.new)
	return w.from(w.old, a.actions, func(_ Instance, got []byte) bool { return !bytes.Equal(got, want) })
}
