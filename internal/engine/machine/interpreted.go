package machine

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// interpreted is the Worker of a model with an Interpretation. Its reductions change only fingerprints and keys: the
// search continues from the first state that it finds of each class, as TLC does. So a path of the search is always
// a behaviour of the model, even if the reductions are unsound.
type interpreted struct {
	*worker
	from, to   []uint64 // the parent and the current state
	by         Reductions
	key        []uint64 // of the current state, after Fingerprint with reductions
	successors []uint64
	own        uint64 // the fingerprint of the parent, or 0 if it was not computed
	skipped    []bool // by action, or nil: Expand leaves it out
	logged     []uint64
	cursor     logCursor
	remade     bool // the current state was read from a log

	labelled labelled
}

// labelled holds the labels of an action's steps from a state.
type labelled struct {
	action int
	from   []uint64
	labels []string
}

// loggedSize is how many fingerprints of logged steps a worker remembers, in order to log few duplicates.
const loggedSize = 1 << 13

func newInterpreted(m *Machine) *interpreted {
	w := &interpreted{worker: newWorker(m), by: Reductions{Symmetry: len(m.Symmetric) > 0, View: m.View != ""}}
	w.from, w.to = m.Interpreted.words(w.parent), m.Interpreted.words(w.work)
	w.key = make([]uint64, len(w.to))
	return w
}

func (w *interpreted) reducing() bool { return w.by.Symmetry || w.by.View }

func bytesOf(words []uint64) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(&words[0])), len(words)*int(unsafe.Sizeof(words[0])))
}

func (w *interpreted) Load(state []byte) { w.LoadRaw(state) }

func (w *interpreted) LoadRaw(state []byte) {
	w.worker.LoadRaw(state)
	w.own, w.cursor = 0, logCursor{}
}

func (w *interpreted) Loaded() uint64 {
	if w.own == 0 {
		w.own = w.fingerprint(w.from)
	}
	return w.own
}

func (w *interpreted) Fingerprint() uint64 { return w.fingerprint(w.to) }

func (w *interpreted) fingerprint(state []uint64) uint64 {
	if !w.reducing() {
		return codec.Hash(bytesOf(state))
	}
	w.doing = "the reductions"
	w.session.Key(w.key, state, w.by)
	return codec.Hash(bytesOf(w.key))
}

func (w *interpreted) Whole() { w.by.Exact = true }

func (w *interpreted) Leads() uint64 { return w.Fingerprint() }

func (w *interpreted) EncodeKey(buf []byte) []byte {
	if !w.reducing() {
		return w.EncodeRaw(buf)
	}
	return append(buf, bytesOf(w.key)...)
}

func (w *interpreted) TransitionCache() TransitionCache { return nil }

// Idle is false, because a step that changes nothing is usual in TLA+.
func (w *interpreted) Idle(int) bool { return false }

func (w *interpreted) Expand(sink Sink, _ bool) (successors int) {
	w.steps.From(w.parent)
	_, bulk := sink.(BulkSink)
	logs, n := bulk && w.made.log.open(w.from, w.made.limit), len(w.from)
	if logs && w.logged == nil {
		w.logged = make([]uint64, loggedSize)
	}
	for a, act := range w.actions {
		if w.skipped != nil && w.skipped[a] {
			continue
		}
		w.doing = act.Name
		w.successors = w.session.Successors(w.successors[:0], a, w.from)
		count := len(w.successors) / n
		if count > steps.MaxValues {
			panic(&EvaluationError{Err: fmt.Errorf("a state has more than %d successors", steps.MaxValues)})
		}
		for k := range count {
			id := steps.InstanceOf(a, k)
			copy(w.to, w.successors[k*n:])
			if len(w.ofSteps[a]) > 0 {
				w.checkStepsOrState(id, sink)
			}
			if cut := w.excluded(); cut >= 0 {
				sink.Cut(id, cut)
				continue
			}
			fp := w.own
			if fp == 0 || w.by.Exact || !slices.Equal(w.to, w.from) {
				fp = w.Fingerprint()
			}
			if logs && fp != w.own && w.logged[fp%loggedSize] != fp {
				w.logged[fp%loggedSize] = fp
				w.made.log.add(id, w.from, w.to)
			}
			sink.Successor(id, fp)
		}
		successors += count
	}
	w.steps.Before, w.doing = nil, model
	return successors
}

// excluded returns the first constraint that excludes the step to the current state, or -1.
func (w *interpreted) excluded() int {
	if cut := w.worker.Within(false); cut >= 0 {
		return cut
	}
	for k, c := range w.Interpreted.StepConstraints {
		if w.doing = c.Name; !c.Holds(w.parent, w.work) {
			return len(w.model.Constraints) + k
		}
	}
	return -1
}

// checkStepsOrState evaluates the properties of a step. If that fails and the step leads to a state that violates an
// invariant, such as that of the types, the violation is the better report; the search finds it later.
func (w *interpreted) checkStepsOrState(id Instance, sink Sink) {
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		doing, violated := w.doing, false
		if _, fault := cause.(*EvaluationError); fault {
			w.CheckState(false, func(int, error) { violated = true }, func(int) {})
		}
		if w.doing = doing; !violated {
			panic(cause)
		}
	}()
	w.checkSteps(id, sink)
}

// CheckState ignores a failure to evaluate an invariant in a state that violates an earlier one: invariants rely on
// those before them, since TLC stops at the first that is false.
func (w *interpreted) CheckState(_ bool, violated func(int, error), seen func(int)) {
	wrong := false
	defer func() {
		if !wrong {
			return
		}
		if cause := recover(); cause != nil {
			if _, fault := cause.(*EvaluationError); !fault {
				panic(cause)
			}
		}
	}()
	w.worker.CheckState(false, func(k int, err error) { wrong = true; violated(k, err) }, seen)
}

func (w *interpreted) Stuck(bool, func(int, int)) bool { return !w.AllowDeadlock }

func (w *interpreted) Apply(id Instance) {
	w.remade = false
	w.worker.Apply(id)
}

func (w *interpreted) Remake(made []*Representatives, id Instance) {
	if w.cursor.log == nil {
		for _, r := range made {
			if w.cursor = r.log.find(w.from); w.cursor.log != nil {
				break
			}
		}
	}
	if !w.cursor.read(id, w.from, w.to) {
		w.Apply(id)
		return
	}
	w.remade, w.steps.Before = true, nil
}

func (w *interpreted) Recall(_ []*Representatives, expected uint64) uint64 {
	if w.remade {
		return expected
	}
	return w.Fingerprint()
}

// Label numbers the steps that have the same arguments and lead to different states: Send(p1)#1, Send(p1)#2.
func (w *interpreted) Label(id Instance) string {
	l := &w.labelled
	if l.action != id.Action() || !slices.Equal(l.from, w.from) {
		*l = labelled{action: id.Action(), labels: w.labels(id.Action()), from: slices.Clone(w.from)}
	}
	return l.labels[id.Value()]
}

func (w *interpreted) labels(action int) []string {
	type step struct{ label, state string }
	params := w.steps.Params(action)
	labels := make([]string, params.Load(w.parent))
	numbers, counts, choices := map[step]int{}, map[string]int{}, make([]int, len(labels))
	for k := range labels {
		labels[k] = steps.Label(w.actions[action].Name, params.Args(k))
		s := step{labels[k], string(bytesOf(w.Interpreted.words(params.Value(k))))}
		if numbers[s] == 0 {
			counts[s.label]++
			numbers[s] = counts[s.label]
		}
		choices[k] = numbers[s]
	}
	for k, label := range labels {
		if counts[label] > 1 {
			labels[k] = fmt.Sprintf("%s#%d", label, choices[k])
		}
	}
	return labels
}

// Greatest also has the sizes of sequences and sets, which TLA+ does not limit.
func (w *interpreted) Greatest() map[string]int64 {
	greatest := map[string]int64{}
	note := func(name string, n int64) {
		if known, ok := greatest[name]; !ok || n > known {
			greatest[name] = n
		}
	}
	var walk func(name string, v Value)
	walk = func(name string, v Value) {
		switch n, number := v.Atom.(int64); {
		case number:
			note(name, n)
		case v.Kind == SetValue:
			note("Cardinality("+name+")", int64(len(v.Elems)))
		case v.Kind == SequenceValue:
			note("Len("+name+")", int64(len(v.Elems)))
			for _, e := range v.Elems {
				walk(name+"[i]", e)
			}
		}
		for _, f := range v.Fields {
			if v.Kind == RecordValue {
				walk(name+"."+f.Name, f.Value)
			} else {
				walk(name+"[i]", f.Value)
			}
		}
	}
	for k, v := range w.variables {
		walk(v.Name, w.model.View(reflect.ValueOf(word(w.to[k]))))
	}
	return greatest
}

func (w *interpreted) WhyNot(label string) WhyNot { return w.worker.WhyNot(w.WithoutChoice(label)) }

// WithoutChoice returns a label without the number that tells apart the successors of one instance of an
// interpreted action.
func (m *Machine) WithoutChoice(label string) string {
	if m.Interpreted == nil {
		return label
	}
	if plain, numbered := strings.CutSuffix(strings.TrimRight(label, "0123456789"), "#"); numbered {
		return plain
	}
	return label
}
