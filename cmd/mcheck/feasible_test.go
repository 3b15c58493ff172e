package main

import (
	"maps"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models"
)

func TestDrawableConstantsFit(t *testing.T) {
	for _, e := range models.All() {
		if e.Drawable == nil {
			continue
		}
		c, err := e.Current().Constants(e.Drawable, "")
		if err != nil {
			t.Fatal(err)
		}
		model, err := e.New(c)
		if err != nil {
			t.Fatal(err)
		}
		m, err := model.Untyped().Compile(machine.CompileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := display.Graph(m, display.DefaultGraphStates); err != nil {
			t.Error(err)
		}
	}
}

func TestFeasibleConstantsEnd(t *testing.T) {
	slowtest.Skip(t)
	const mostStates = 500_000
	large := map[string]map[string]int{
		"raft": {"nodes": 5}, "paxos": {"acceptors": 5}, "pbft": {"faults": 2}, "crdt": {"elements": 3},
		"broadcast": {"processes": 4}, "chandylamport": {"initiators": 3},
	}
	for _, e := range models.All() {
		typed := large[e.Name]
		if typed == nil {
			continue
		}
		values := e.Feasible(typed)
		maps.Copy(values, typed)
		c, err := e.Current().Constants(values, "")
		if err != nil {
			t.Fatal(err)
		}
		r, err := search.Once(t.Context(), &e, c, explorer.CheckOptions{Options: explorer.Options{MaxStates: mostStates}})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != explorer.Holds {
			t.Errorf("%s with %v: %s: %s", e.Name, values, r.Verdict, r.Reason)
		}
	}
}
