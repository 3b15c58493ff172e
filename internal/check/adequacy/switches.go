package adequacy

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
)

// probeStates limits the search that finds out whether a switch enables an action.
const probeStates = 2000

// switches tells which of the switches that were off in a run enable actions that the run never took.
type switches struct {
	entry *catalog.Entry
	run   catalog.Constants
	idle  []string        // the actions that were never enabled in the run
	adds  map[string]bool // the results of the probes so far
}

func newSwitches(e *catalog.Entry, run catalog.Constants, idle []string) switches {
	return switches{entry: e, run: run, idle: idle, adds: map[string]bool{}}
}

// addNothing reports whether at makes another choice than the run, or turns on no switch that enables an idle action.
func (s switches) addNothing(at catalog.Constants) bool {
	differs := func(p catalog.Param) bool { return at.Values[p.Name] != s.run.Values[p.Name] }
	if slices.ContainsFunc(s.entry.Params, func(p catalog.Param) bool { return p.Choices != nil && differs(p) }) {
		return true
	}
	return !slices.ContainsFunc(s.entry.Params, func(p catalog.Param) bool {
		if !p.Switch || !differs(p) || at.Values[p.Name] == 0 || len(s.idle) == 0 {
			return false
		}
		if _, probed := s.adds[p.Name]; !probed {
			s.adds[p.Name] = s.probe(p.Name)
		}
		return s.adds[p.Name]
	})
}

// probe searches the first states with one more switch on, and reports whether an idle action is taken there.
func (s switches) probe(name string) bool {
	defer func() { _ = recover() }() // a constructor that panics at other constants must not cost the user this verdict
	model, err := s.entry.New(s.run.With(name, 1))
	if err != nil {
		return false
	}
	r, err := explorer.Check(context.Background(), model, explorer.CheckOptions{
		Options: explorer.Options{Workers: 1, MaxStates: probeStates}, Properties: []string{}, NoReduction: true,
	})
	return err == nil && slices.ContainsFunc(s.idle, func(action string) bool {
		return !slices.Contains(r.Ledger.NeverEnabled, action)
	})
}
