package starter

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
)

// sampleStates limits the search of one model.
const sampleStates = 5_000

// sample is what the first states of a model show of its values.
type sample struct {
	machine.Ignore
	model  *machine.Model
	worker machine.Worker
	queue  []string
	known  map[string]bool

	initial, states []machine.Value
	arguments       map[argument][]machine.Value // without repetitions
}

// argument is a parameter of an action, by their positions.
type argument struct{ action, parameter int }

func search(ctx context.Context, model *machine.Model) (*sample, error) {
	compiled, err := mirror.WithLinks(model).Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, err
	}
	s := &sample{
		model: model, worker: compiled.NewWorker(), known: map[string]bool{}, arguments: map[argument][]machine.Value{},
	}
	s.worker.Keep(true)
	s.worker.Initial(s.add)
	initial := len(s.queue)
	for k := 0; k < min(len(s.queue), max(initial, sampleStates)) && ctx.Err() == nil; k++ {
		s.worker.LoadRaw([]byte(s.queue[k]))
		s.states = append(s.states, mirror.Contents(model, s.worker.State()))
		s.worker.Expand(s, false)
	}
	s.initial = s.states[:min(initial, len(s.states))]
	return s, context.Cause(ctx)
}

func (s *sample) add() {
	if state := string(s.worker.EncodeRaw(nil)); !s.known[state] {
		s.known[state], s.queue = true, append(s.queue, state)
	}
}

// Successor implements machine.Sink.
func (s *sample) Successor(step machine.Instance, _ uint64) {
	s.add()
	for k, arg := range s.worker.Args(step) {
		at, v := argument{step.Action(), k}, mirror.View(s.model, arg)
		if !slices.ContainsFunc(s.arguments[at], v.Equal) {
			s.arguments[at] = append(s.arguments[at], v)
		}
	}
}

// walk visits a value and all its parts, each with the name of the innermost field around it.
func walk(field string, v machine.Value, visit func(field string, v machine.Value)) {
	visit(field, v)
	for _, f := range v.Fields {
		if v.Kind == machine.RecordValue {
			walk(f.Name, f.Value, visit)
		} else {
			walk(field, f.Value, visit)
		}
	}
	for _, e := range v.Elems {
		walk(field, e, visit)
	}
}
