package explorer

// This file makes a failed Assert of a TLA+ module a safety violation. The trace ends in the state in which the
// assertion was evaluated, as in TLC.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// AssertProperty is the Behaviour.Property of a failed Assert in a TLA+ module. It is always checked, and is not among
// the properties of the machine.
const AssertProperty = "Assert"

// What a finding about an assertion has in place of a property.
const (
	assertInStep  = noProperty - 1 - iota // it failed while the steps from a state were made, or in a temporal formula
	assertInState                         // in an invariant
	assertInInit                          // before an initial state was complete
)

func isAssertion(property int) bool { return property <= assertInStep }

func hasAssertions(m *machine.Machine) bool { return m.Interpreted != nil && m.Interpreted.Asserts }

// faultOf runs f and returns the fault with which it ends, or nil.
func faultOf(f func()) (fault *machine.EvaluationError) {
	defer func() {
		if cause := recover(); cause != nil {
			if fault, _ = cause.(*machine.EvaluationError); fault == nil {
				panic(cause)
			}
		}
	}()
	f()
	return nil
}

// failedAssertion runs f and returns the message of the assertion that ends it, or "". Other faults remain panics.
func failedAssertion(m *machine.Machine, f func()) string {
	if !hasAssertions(m) {
		f()
		return ""
	}
	fault := faultOf(f)
	if fault == nil {
		return ""
	}
	if fault.Assertion == "" {
		panic(fault)
	}
	return fault.Assertion
}

// assertionAfter returns the message of an assertion that fails while the steps from a state are made, or in a temporal
// formula about the state or these steps, or "". Other faults are left to whoever takes these steps.
func assertionAfter(m *machine.Machine, w machine.Worker, raw []byte) string {
	w.LoadRaw(raw)
	fault := faultOf(func() {
		var sink machine.Sink = &replayer{found: true}
		if slices.ContainsFunc(m.Properties, func(p machine.PropertyInfo) bool { return p.Kind.Temporal() }) {
			w.Keep(true)
			w.Atoms(false)
			sink = observing{sink, w}
		}
		w.Expand(sink, false)
	})
	if fault != nil {
		return fault.Assertion
	}
	return ""
}

// observing evaluates the predicates on steps, as a recorder does.
type observing struct {
	machine.Sink
	w machine.Worker
}

func (o observing) Successor(machine.Instance, uint64) { o.w.StepAtoms(false) }

// asserting is the interpreter of a search's worker. It turns failed assertions into findings.
type asserting struct {
	machine.Worker
	of     *worker
	failed bool // in the last call of Expand
}

func (a *asserting) Initial(visit func()) {
	if w := a.of; failedAssertion(w.search.machine, func() { a.Worker.Initial(visit) }) != "" {
		w.found(machine.Instance(w.initials), assertInInit, false)
	}
}

func (a *asserting) CheckState(strict bool, violated func(int, error), seen func(int)) {
	if w := a.of; failedAssertion(w.search.machine, func() { a.Worker.CheckState(strict, violated, seen) }) != "" {
		w.found(w.step, assertInState, false)
	}
}

func (a *asserting) Expand(sink machine.Sink, strict bool) (successors int) {
	a.failed = failedAssertion(a.of.search.machine, func() { successors = a.Worker.Expand(sink, strict) }) != ""
	if a.failed {
		a.of.foundInParent(assertInStep)
		var before tally // the sink has the steps that precede the failure, so they count
		failedAssertion(a.of.search.machine, func() { a.Worker.Expand(&before, false) })
		return before.steps
	}
	return successors
}

// tally counts the steps from a state.
type tally struct {
	machine.Ignore
	steps int
}

func (t *tally) Successor(machine.Instance, uint64) { t.steps++ }
func (t *tally) Cut(machine.Instance, int)          { t.steps++ }

// Atoms needs no counterpart for steps: StepAtoms runs within Expand.
func (a *asserting) Atoms(strict bool) (truth ltl.Letter) {
	if failedAssertion(a.of.search.machine, func() { truth = a.Worker.Atoms(strict) }) != "" {
		a.of.foundInParent(assertInStep)
	}
	return truth
}

func (a *asserting) Stuck(strict bool, barred func(int, int)) bool {
	return !a.failed && a.Worker.Stuck(strict, barred)
}

// failedInit returns the behaviour of an assertion that fails in Init: one step, whose state has no variables.
func failedInit(m *machine.Machine) (trace []Step, message string) {
	r := newReplayer(m)
	message = failedAssertion(m, func() { r.w.Initial(func() { r.w.Within(false) }) })
	return []Step{r.beginning(nil)}, message
}

// markAssertions finds the places at which an assertion keeps the model from going on.
func (n *Navigator) markAssertions(places []*Place) {
	if !hasAssertions(n.m) {
		return
	}
	for _, p := range places {
		if p.Excluded != "" || p.Violated[AssertProperty] != "" {
			continue
		}
		if message := assertionAfter(n.m, n.w, p.raw); message != "" {
			p.Violated[AssertProperty] = message
		}
	}
}
