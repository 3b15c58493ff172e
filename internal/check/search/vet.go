package search

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// vettedStates is how many states Vet visits. A search watches all of that many for impure code.
const vettedStates = 25_000

// The limits of Vet for a module, whose steps are slower and whose initial states may be hard to enumerate.
const (
	vettedModuleStates = 5_000
	vettedModuleTime   = 2 * time.Second
)

// Vet applies the checks of a search to the first reachable states of a model, and returns the error that the search
// would report. A proof about a model that breaks its contract, or cannot be evaluated, would mean nothing.
func Vet(ctx context.Context, m *machine.Model, workers int) error {
	opts := explorer.Options{Workers: workers, MaxStates: vettedStates}
	if m.Interpreted != nil {
		opts.MaxStates, opts.Timeout = vettedModuleStates, vettedModuleTime
	}
	tolerant := *m
	tolerant.IgnoreDeadlock()
	_, err := explorer.Check(ctx, &tolerant, explorer.CheckOptions{
		Options: opts, Properties: append([]string{}, SafetyProperties(m)...),
		NoReduction: m.Interpreted == nil || m.Interpreted.View == "",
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
