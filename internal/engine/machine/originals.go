package machine

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file checks that a copied state behaves like the Go original. Seeded walks run the actions on a state that is
// never copied, and compare each step with the same step on a copy.

// initialMemory guards what initial states point to, which a walk changes and then restores.
var initialMemory sync.RWMutex

// readInitial calls read while no walk is changing an initial state.
func readInitial(layout *codec.Layout, read func()) {
	if layout.Graph() {
		initialMemory.RLock()
		defer initialMemory.RUnlock()
	}
	read()
}

// The walks take a number of steps that grows with the search, so that they stay a small part of it.
const (
	walkLength    = 25
	stepsPerState = 30 // in a tiny search
	baseSteps     = 200
	statesPerStep = 4000 // beyond baseSteps
	mostSteps     = 5000
)

const copyRemedy = "a copy has new addresses, no empty or overlapping slices, and the callbacks of the initial " +
	"state; compare IDs instead of pointers to globals, test len(x) == 0 instead of x == nil, store " +
	"slices.Clone(x) instead of sharing a slice, and set ignored callbacks at the start of each action"

// CompareWithOriginal samples whether copies of the state behave like the original, after a search of the given
// number of states. It returns notes for the ledger. A difference is an error if the state has maps or pointers. For
// other states it is a note, because their slices have always been documented as values.
func (m *Machine) CompareWithOriginal(states uint64) (notes []string, err error) {
	graph := m.layout.Graph()
	switch {
	case m.Interpreted != nil || !graph && !codec.HasPlainSlices(m.model.State):
		return nil, nil
	case m.model.Network != nil || m.model.History != nil:
		if graph {
			notes = []string{"copies were not compared with the original, because the model has a Network or added history"}
		}
		return notes, nil
	}
	w := &walker{
		Machine: m, copied: steps.New(m.layout, m.actions), direct: steps.New(m.layout, m.actions),
		before: m.newSnapshot(), random: rand.New(rand.NewPCG(1, 1)),
		left: int(min(states*stepsPerState, baseSteps+states/statesPerStep, mostSteps)),
	}
	switch difference := w.walks(); {
	case difference != "" && graph:
		return nil, fmt.Errorf("model %s: %s", m.Name, difference)
	case difference != "":
		return []string{"WARNING: the verdict is about slices as values, not as Go shares them: " + difference}, nil
	case graph:
		return []string{"that copies behave like the original was sampled by random walks without copying, not proved"}, nil
	}
	return nil, nil
}

// walker takes the walks.
type walker struct {
	*Machine
	copied, direct *steps.Steps // of the latter, only the parameters are used
	before         snapshot     // a copy of the original
	original       *codec.Original
	random         *rand.Rand
	left           int      // steps
	path           []string // the steps of this walk
	running        string   // the code that is running on the original, if any
}

// walks returns the first difference that it finds, or "".
func (w *walker) walks() (difference string) {
	if w.layout.Graph() {
		initialMemory.Lock()
		defer initialMemory.Unlock()
	}
	var starts []unsafe.Pointer
	for s := range w.model.Init {
		if what := w.layout.Stranded(s); what != "" {
			return what
		}
		start := w.layout.NewOriginal(s)
		if !w.layout.Graph() {
			start.Prepare() // Init may reuse the slices for its next state
		}
		if starts = append(starts, start.At); len(starts) == learnedStates {
			break
		}
	}
	for len(starts) > 0 && w.left > 0 {
		if difference = w.walk(starts[w.random.IntN(len(starts))]); difference != "" {
			return fmt.Sprintf("%s, after the steps %v: %s", difference, w.path, copyRemedy)
		}
	}
	return ""
}

func (w *walker) walk(start unsafe.Pointer) (difference string) {
	w.original, w.path, w.running = w.layout.NewOriginal(start), nil, ""
	defer w.original.Undo()
	defer func() { // a panic on a copy is for the search to report
		if cause := recover(); cause != nil && w.running != "" {
			difference = fmt.Sprintf("%s panics (%v) on the original state but not on a copy", w.running, cause)
		}
	}()
	for length, moved := 1+w.random.IntN(walkLength+w.left/10), true; moved && length > 0 && w.left > 0; length-- {
		w.left--
		w.original.Prepare()
		w.before.take(w.original.At)
		if slices.ContainsFunc(w.model.Constraints, func(c Constraint) bool { return !c.Holds(w.before.state) }) {
			return ""
		}
		if difference = w.invariants(); difference == "" {
			moved, difference = w.step()
		}
		if difference != "" {
			return difference
		}
	}
	return ""
}

func (w *walker) invariants() string {
	for _, p := range w.properties {
		if p.State == nil || p.Initial || p.Refines != nil || p.State(w.before.state) != nil {
			continue
		}
		w.running = "invariant " + p.Name
		if err := p.State(w.original.At); err != nil {
			return fmt.Sprintf("%s fails (%v) on the original state but holds on a copy", w.running, err)
		}
		w.running = ""
	}
	return ""
}

// step tries the instances of all actions in random order, until one is enabled.
func (w *walker) step() (moved bool, difference string) {
	w.copied.From(w.before.state)
	for _, a := range w.random.Perm(len(w.actions)) {
		act, params := w.actions[a], w.direct.Params(a)
		n := w.copied.Params(a).Load(w.before.state)
		w.running = "the domain of " + act.Name
		if own := params.Load(w.original.At); own != n {
			return false, fmt.Sprintf("%s has %d values on the original state but %d on a copy", w.running, own, n)
		}
		w.running = ""
		w.copied.Of(a)
		for _, k := range w.random.Perm(n) {
			if w.copied.Try(k); w.copied.Refused >= 0 {
				w.copied.Restore()
				continue
			}
			if difference = w.compare(act, params, k); difference != "" || w.copied.Enabled {
				return true, difference
			}
		}
	}
	return false, ""
}

// compare runs the instance that was just tried on a copy on the original too.
func (w *walker) compare(act *steps.Action, params steps.Params, k int) string {
	argument := func() unsafe.Pointer {
		if params.Of == nil {
			return params.Value(k)
		}
		own := reflect.New(params.Of)
		own.Elem().Set(reflect.NewAt(params.Of, params.Value(k)).Elem())
		codec.Detach(own.Elem())
		return own.UnsafePointer()
	}
	value, message := argument(), argument()
	w.running = "action " + act.Name
	enabled := params.Call(act.Update, w.original.At, value)
	if enabled && act.Take != nil {
		act.Take(w.original.At, message)
	}
	if w.running = ""; !enabled && !w.copied.Enabled {
		return ""
	}
	label := w.label(act, w.copied.Params(w.copied.Instance.Action()).Args(k))
	switch {
	case !w.copied.Enabled:
		return "action " + label + " is enabled on the original state but disabled on a copy"
	case !enabled:
		return "action " + label + " is disabled on the original state but enabled on a copy"
	case !bytes.Equal(w.layout.Append(nil, w.original.At), w.layout.Append(nil, w.copied.After)):
		return "action " + label + " gives " + differing("", w.view(w.original.At), w.view(w.copied.After))
	}
	w.path = append(w.path, label)
	return ""
}

// differing describes the first field in which the original differs from the copy.
func differing(path string, original, copied Value) string {
	for _, f := range original.Fields {
		other, ok := copied.At(f.Name)
		switch {
		case !ok || other.Equal(f.Value):
		case original.Kind == FunctionValue:
			return differing(path+"["+f.Name+"]", f.Value, other)
		case path == "":
			return differing(f.Name, f.Value, other)
		default:
			return differing(path+"."+f.Name, f.Value, other)
		}
	}
	if path == "" {
		path = "state"
	}
	return fmt.Sprintf("%s = %v on the original state but %v on a copy", path, original, copied)
}
