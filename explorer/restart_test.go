package explorer_test

import (
	"errors"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

// countTo counts to limit, and calls hook in every state that it expands.
func countTo(limit int, hook func(int)) spec.Model[int] {
	return spec.Model[int]{
		Name: "count", Init: spec.Only(0), AllowDeadlock: true,
		Actions: []spec.Action[int]{spec.Do("Add", func(n *int) bool {
			if hook(*n); *n == limit {
				return false
			}
			*n++
			return true
		})},
	}
}

func TestGoexitIsAModelError(t *testing.T) {
	exitAt := func(at int) func(int) {
		return func(n int) {
			if n == at {
				runtime.Goexit()
			}
		}
	}
	inInvariant, inInit := countTo(5, func(int) {}), countTo(5, func(int) {})
	inInvariant.Properties = []spec.Property[int]{spec.Invariant("P", func(n *int) error { exitAt(2)(*n); return nil })}
	inInit.Init = func(func(int) bool) { runtime.Goexit() }
	for name, m := range map[string]spec.Model[int]{
		"first step": countTo(5, exitAt(0)), "later step": countTo(5, exitAt(2)), "invariant": inInvariant, "Init": inInit,
	} {
		for _, o := range append([]explorer.Options{{Order: explorer.Simulate}}, searches...) {
			r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: o})
			if _, ok := errors.AsType[*explorer.ModelError](err); !ok || !strings.Contains(err.Error(), "runtime.Goexit") {
				t.Errorf("%s, %s: result %v, error %v", name, o.Order, r, err)
			}
		}
	}
}

func TestOnlyTemporalPropertiesAreChecked(t *testing.T) {
	m := countTo(5, func(int) {})
	m.Fairness = []spec.Fairness{spec.WF()}
	m.Properties = []spec.Property[int]{
		spec.Eventually("Never", func(n *int) bool { return *n == 99 }),
		spec.Reachable("Two", func(n *int) bool { return *n == 2 }),
	}
	verdict := func(o explorer.Options) explorer.Verdict {
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: o})
		if err != nil {
			t.Fatal(err)
		}
		return r.Verdict
	}
	if got := verdict(explorer.Options{}); got != explorer.Violated {
		t.Errorf("only a false temporal property: %s", got)
	}
	if got := verdict(explorer.Options{Order: explorer.Simulate, Walks: 1}); got != explorer.Incomplete {
		t.Errorf("simulation: %s", got)
	}
	m.Properties = append(m.Properties, spec.Invariant("True", func(*int) error { return nil }))
	if got := verdict(explorer.Options{}); got != explorer.Holds {
		t.Errorf("with an invariant, temporal properties are checked on request only: %s", got)
	}
}

func TestBoundIsAdvisedOnlyForUnboundedNumbers(t *testing.T) {
	for limit, advised := range map[int]bool{30: false, -1: true} {
		opts := explorer.CheckOptions{Options: explorer.Options{MaxStates: 20}}
		if text := notes(t, countTo(limit, func(int) {}), opts); strings.Contains(text, "Bound") != advised {
			t.Errorf("counting to %d: notes %q", limit, text)
		}
	}
}

// Between the search that finds a violation and the search for a shortest trace, a checkpoint remains.
func TestCheckpointSurvivesRestart(t *testing.T) {
	constants, err := raft.Protocol.Constants(map[string]int{"terms": 1, "log": 0}, "double-vote")
	if err != nil {
		t.Fatal(err)
	}
	model, err := raft.Protocol.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	dir, searches := t.TempDir(), 0
	checkpoints := func() int { files, _ := filepath.Glob(filepath.Join(dir, "*.checkpoint")); return len(files) }
	opts := explorer.Options{Checkpoints: &explorer.Checkpoints{Dir: dir, Every: 1}, Level: func(l explorer.Level) {
		if l.Depth == 1 {
			if searches++; searches > 1 && checkpoints() == 0 {
				t.Error("no checkpoint at the start of the second search")
			}
		}
	}}
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{Options: opts})
	if err != nil || r.Verdict != explorer.Violated || searches != 2 || checkpoints() != 0 {
		t.Errorf("%d searches, %d checkpoints left, result %v, error %v", searches, checkpoints(), r, err)
	}
}
