package explorer

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Refinement tells how much of an abstract model the states and steps of a run were
// mapped to: a mapping to a single state would refine anything.
type Refinement struct {
	Property string
	Abstract string   // the abstract model
	Sizes    []string // its index types, with their sizes
	// States and Steps count what the run has seen of the abstract model, stuttering
	// left out. With symmetry they are counted up to renaming.
	States, Steps Part
}

// Part is a part of what an abstract model can reach.
type Part struct {
	Seen uint64
	// Of is how many there are within the abstract model's bounds, 0 if they were too
	// many to count; Beyond counts those seen that are not among them.
	Of, Beyond uint64
}

// maxAbstract bounds the exploration of an abstract model, in states.
const maxAbstract = 1 << 17

// abstractSet is a set of states and steps of an abstract model, by fingerprint.
type abstractSet struct {
	states map[uint64]bool
	steps  map[[2]uint64]bool
}

func newAbstractSet() abstractSet {
	return abstractSet{map[uint64]bool{}, map[[2]uint64]bool{}}
}

func (a abstractSet) write(w *checkpoint.Writer) {
	checkpoint.Put(w, slices.Sorted(maps.Keys(a.states)))
	var steps []uint64
	for step := range a.steps {
		steps = append(steps, step[0], step[1])
	}
	checkpoint.Put(w, steps)
}

func (a abstractSet) read(r *checkpoint.Reader) {
	for _, fp := range checkpoint.Get[uint64](r) {
		a.states[fp] = true
	}
	for step := range slices.Chunk(checkpoint.Get[uint64](r), 2) {
		a.steps[[2]uint64{step[0], step[1]}] = true
	}
}

// newAbstractSets returns an empty set for each refinement.
func newAbstractSets(m *machine.Machine) (sets []abstractSet) {
	for _, info := range m.Properties {
		if info.Kind == machine.KindRefinement {
			sets = append(sets, newAbstractSet())
		}
	}
	return sets
}

// abstract returns what has been seen of the abstract models, by refinement.
func (s *search) abstract() []abstractSet {
	k := 0
	for p, info := range s.machine.Properties {
		if info.Kind != machine.KindRefinement {
			continue
		}
		seen := s.refined[k]
		for _, w := range s.workers {
			w.Refinement(p).Seen(
				func(fp uint64) { seen.states[fp] = true },
				func(from, to uint64) { seen.steps[[2]uint64{from, to}] = true },
			)
		}
		k++
	}
	return s.refined
}

// refinements tells what the run has seen of abstract models.
func (s *search) refinements() (out []Refinement) {
	sets := s.abstract()
	for _, info := range s.machine.Properties {
		if info.Kind != machine.KindRefinement {
			continue
		}
		seen := sets[0]
		sets = sets[1:]
		all := reachable(info.Abstract)
		out = append(out, Refinement{
			Property: info.Name, Abstract: info.Abstract.Name, Sizes: info.Abstract.Sizes,
			States: partOf(seen.states, all.states), Steps: partOf(seen.steps, all.steps),
		})
	}
	return out
}

func partOf[K comparable](seen, all map[K]bool) Part {
	p := Part{Seen: uint64(len(seen)), Of: uint64(len(all))}
	if p.Of == 0 {
		return p
	}
	for k := range seen {
		if !all[k] {
			p.Beyond++
		}
	}
	return p
}

// reachable returns the states and steps that an abstract model can reach. It returns
// none if there are too many, or if the model's code fails. Such a failure is in a state
// that no concrete state was mapped to; a run of the abstract model itself reports it.
func reachable(m *machine.Machine) (all abstractSet) {
	defer func() {
		if recover() != nil {
			all = abstractSet{}
		}
	}()
	e := &enumeration{worker: m.NewWorker(), abstractSet: newAbstractSet()}
	e.worker.Initial(func() {
		if e.worker.Within(false) < 0 {
			e.visit(e.worker.Fingerprint())
		}
	})
	for n := 0; n < len(e.queue); n++ {
		if n == maxAbstract {
			return abstractSet{}
		}
		e.worker.Load(e.queue[n])
		e.from = e.worker.Loaded()
		e.queue[n] = nil
		e.worker.Keep(true)
		e.worker.Expand(e, false)
	}
	return e.abstractSet
}

// enumeration is a plain search of a small machine.
type enumeration struct {
	machine.Ignore
	worker machine.Worker
	abstractSet
	queue [][]byte
	from  uint64
}

// visit queues the current state, whose fingerprint is given, if it is new.
func (e *enumeration) visit(fp uint64) {
	if !e.states[fp] {
		e.states[fp] = true
		e.worker.Fingerprint() // what Encode asks for
		e.queue = append(e.queue, e.worker.Encode(nil))
	}
}

// Successor implements machine.Sink.
func (e *enumeration) Successor(_ machine.Instance, fp uint64) {
	if fp != e.from {
		e.steps[[2]uint64{e.from, fp}] = true
		e.visit(fp)
	}
}
