package explorer_test

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type shortLog = spec.Vec[int32, [1]int32]

func logOf(n int) (log shortLog) {
	for k := range n {
		log.Grow(int32(k))
	}
	return log
}

type holder[V any] struct {
	Done  bool
	Value V
}

// refusedOnRanks checks that several ranks refuse a value in an initial state and in a later one, even at the depth
// limit, and that one rank accepts it.
func refusedOnRanks[V any](t *testing.T, value V, want string) {
	t.Helper()
	store := spec.Do("Store", func(s *holder[V]) bool { *s = holder[V]{true, value}; return true })
	for _, initial := range []holder[V]{{}, {true, value}} {
		model := spec.Model[holder[V]]{Name: "holder", Init: spec.Only(initial), Actions: []spec.Action[holder[V]]{store}}
		opts := explorer.CheckOptions{Options: explorer.Options{MaxDepth: 2}}
		allFail(t, onRanks(t, 3, model, opts, nil), "model holder cannot be distributed: a state holds "+want)
		likeAlone(t, checkAlone(t, model, opts), onRanks(t, 1, model, opts, nil))
	}
}

func TestRanksRefuseLocalValues(t *testing.T) {
	const grown = "a spec.Vec that has grown beyond its array [1]int32"
	refusedOnRanks(t, logOf(2), grown)
	refusedOnRanks(t, [2]shortLog{logOf(1), logOf(3)}, grown)
	refusedOnRanks(t, []shortLog{logOf(0), logOf(2)}, grown)
	refusedOnRanks(t, map[string]shortLog{"a": logOf(2)}, grown)
	refusedOnRanks[any](t, logOf(2), grown)
	refusedOnRanks(t, io.EOF, `the error "EOF"`)
	refusedOnRanks(t, map[int]error{1: io.EOF}, `the error "EOF"`)
}

func TestRanksAcceptGrownVecThatIsNotStored(t *testing.T) {
	type state = holder[shortLog]
	model := spec.Model[state]{Name: "holder", Init: spec.Only(state{}), Actions: []spec.Action[state]{
		spec.Do("Store", func(s *state) bool { s.Value = logOf(3); s.Value.Truncate(1); return true }),
	}}
	alone := checkAlone(t, model, explorer.CheckOptions{})
	if likeAlone(t, alone, onRanks(t, 3, model, explorer.CheckOptions{}, nil)); alone.Distinct != 2 {
		t.Errorf("%d states, expected 2", alone.Distinct)
	}
}

func TestRanksRejectMisplacedCheckpoints(t *testing.T) {
	model, dirs := violatedLattice(), []string{t.TempDir(), t.TempDir(), t.TempDir()}
	for _, dir := range dirs {
		limited := withCheckpoints(dir, false)
		limited.MaxStates = 30
		if r := onRanks(t, 3, model, limited, nil)[0]; r.err != nil || r.result.Verdict != explorer.Incomplete {
			t.Fatal(r.result, r.err)
		}
	}
	for k, c := range []struct{ from, want string }{
		{"rank-2", "contains the checkpoint of rank 2, not of rank 1"},
		{"rank-1", "belong to different runs"},
	} {
		to := filepath.Join(dirs[k], "rank-1")
		if err := os.RemoveAll(to); err != nil {
			t.Fatal(err)
		}
		if err := os.CopyFS(to, os.DirFS(filepath.Join(dirs[2*k], c.from))); err != nil {
			t.Fatal(err)
		}
		allFail(t, onRanks(t, 3, model, withCheckpoints(dirs[k], true), nil), c.want)
	}
}
