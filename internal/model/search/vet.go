package search

import (
	"context"
	"errors"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// vettedStates is how many states Vet visits. A search watches all of that many for impure code.
const vettedStates = 25_000

// untyped offers a model to explorer.Check.
type untyped struct{ model *machine.Model }

func (u untyped) Untyped() *machine.Model { return u.model }

// Vet applies the checks of a search to the code of a Go model, on its first reachable states, and returns the error
// that the search would report. A proof about a model that breaks its contract would mean nothing.
func Vet(ctx context.Context, m *machine.Model, workers int) error {
	if m.Interpreted != nil {
		return nil
	}
	tolerant := *m
	tolerant.AllowDeadlock = true
	_, err := explorer.Check(ctx, untyped{&tolerant}, explorer.CheckOptions{
		Options:    explorer.Options{Workers: workers, MaxStates: vettedStates},
		Properties: append([]string{}, SafetyProperties(m)...), NoReduction: true,
	})
	_, faulty := errors.AsType[*explorer.ModelError](err)
	if _, differs := errors.AsType[*machine.CopyError](err); faulty || differs {
		return err
	}
	return nil
}

// SafetyProperties returns the names of the safety properties that a check would examine.
func SafetyProperties(m *machine.Model) (names []string) {
	for _, p := range m.Properties {
		if p != nil && p.Kind != machine.KindReachable && !p.Kind.Temporal() && !p.OnRequest &&
			!slices.Contains(names, p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}
