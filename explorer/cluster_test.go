package explorer_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

// loopback is a transport between goroutines.
type loopback struct {
	rank   int
	links  [][]chan []byte // by sender, then receiver
	gone   []chan struct{} // closed when a rank has returned
	calls  int
	killAt int // the call that fails, as if the process had been killed; 0 means none
}

var errKilled = errors.New("killed")

func (l *loopback) Rank() int { return l.rank }
func (l *loopback) Size() int { return len(l.links) }

func (l *loopback) Exchange(out [][]byte) (in [][]byte, err error) {
	if l.calls++; l.calls == l.killAt {
		return nil, errKilled
	}
	for r, batch := range out {
		l.links[l.rank][r] <- bytes.Clone(batch)
	}
	for r := range out {
		link := l.links[r][l.rank]
		select {
		case batch := <-link:
			in = append(in, batch)
		case <-l.gone[r]:
			if len(link) == 0 {
				return nil, errKilled
			}
			in = append(in, <-link)
		}
	}
	return in, nil
}

// rankRun is the check of one rank.
type rankRun struct {
	*loopback
	ctx    context.Context
	model  spec.Checkable
	opts   explorer.CheckOptions
	result *explorer.Result
	err    error
}

// onRanks runs a check on n ranks. adapt, unless it is nil, changes the check of each before it begins.
func onRanks(t *testing.T, n int, model spec.Checkable, opts explorer.CheckOptions, adapt func(*rankRun)) []*rankRun {
	t.Helper()
	links, gone := make([][]chan []byte, n), make([]chan struct{}, n)
	for r := range n {
		gone[r] = make(chan struct{})
		for range n {
			links[r] = append(links[r], make(chan []byte, 2))
		}
	}
	var runs []*rankRun
	var group sync.WaitGroup
	for r := range n {
		run := &rankRun{loopback: &loopback{rank: r, links: links, gone: gone}, ctx: t.Context(), model: model, opts: opts}
		run.opts.Cluster, run.opts.Workers = &explorer.Cluster{Transport: run.loopback}, 1+r%2
		if runs = append(runs, run); adapt != nil {
			adapt(run)
		}
		group.Go(func() {
			defer close(gone[r])
			run.result, run.err = explorer.Check(run.ctx, run.model, run.opts)
		})
	}
	group.Wait()
	killed := false
	for _, run := range runs {
		killed = killed || run.killAt > 0
	}
	for _, run := range runs {
		if !killed && (run.calls != runs[0].calls || errors.Is(run.err, errKilled)) {
			t.Errorf("rank %d of %d would hang: %d exchanges, against %d (%v)", run.rank, n, run.calls, runs[0].calls, run.err)
		}
	}
	return runs
}

// likeAlone checks that each rank has the result of one machine: counts, ledger, coverage and traces.
func likeAlone(t *testing.T, alone *explorer.Result, runs []*rankRun, ignore ...string) {
	t.Helper()
	ignored := cmpopts.IgnoreFields(explorer.Result{}, append(ignore, "Elapsed", "PeakRSS", "Workers", "Ranks")...)
	for _, run := range runs {
		if run.err != nil {
			t.Fatalf("rank %d of %d: %v", run.rank, len(runs), run.err)
		}
		if diff := cmp.Diff(alone, run.result, ignored, cmpopts.EquateEmpty()); diff != "" {
			t.Fatalf("rank %d of %d differs from one machine:\n%.3000s", run.rank, len(runs), diff)
		}
	}
}

func checkAlone(t *testing.T, model spec.Checkable, opts explorer.CheckOptions) *explorer.Result {
	t.Helper()
	r, err := explorer.Check(t.Context(), model, opts)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

var rankCounts = []int{1, 2, 3, 5}

func commitOf(t *testing.T, managers int) spec.Checkable {
	t.Helper()
	constants, err := twopc.Protocol.Constants(map[string]int{"rms": managers}, "")
	if err != nil {
		t.Fatal(err)
	}
	model, err := twopc.Protocol.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	return model
}

// Two-phase commit with n managers has 6^n + 4^n + 2^n states.
func TestRanksShareStates(t *testing.T) {
	const states = 7776 + 1024 + 32
	model, opts := commitOf(t, 5), explorer.CheckOptions{NoReduction: true}
	alone := checkAlone(t, model, opts)
	defer explorer.SetRanks(50, 0)()
	for _, n := range rankCounts {
		runs := onRanks(t, n, model, opts, nil)
		likeAlone(t, alone, runs)
		var owned, expanded uint64
		for r, u := range runs[0].result.Ranks {
			owned, expanded = owned+u.States, expanded+u.Expanded
			if most := uint64(states / n * 11 / 10); u.States > most || u.Expanded > most || (u.SentBytes > 0) != (n > 1) {
				t.Errorf("rank %d of %d: %+v", r, n, u)
			}
		}
		if owned != states || expanded != states {
			t.Errorf("%d ranks own %d states and have expanded %d; want %d", n, owned, expanded, states)
		}
	}
}

// The limit falls within a level of several rounds, so the count depends on where rounds end.
func TestRanksStopAtTheSameCount(t *testing.T) {
	slowtest.Skip(t)
	model := spec.Model[int]{Name: "tree", Init: spec.Only(0)}
	for k := range 3 {
		child := func(n *int) bool { *n = 3**n + k + 1; return true }
		model.Actions = append(model.Actions, spec.Do(fmt.Sprint("Child", k), child))
	}
	opts := explorer.CheckOptions{Options: explorer.Options{MaxStates: 300_000}}
	alone := checkAlone(t, model, opts)
	var levels uint64
	for _, states := range alone.Coverage.Levels {
		if levels += states; levels == alone.Coverage.Expanded {
			t.Fatal("the search stopped after a whole level: the test shows nothing")
		}
	}
	likeAlone(t, alone, onRanks(t, 3, model, opts, nil))
}

type lattice struct{ X, Y, Z uint8 }

// latticeOf counts to 6 in three dimensions, from two initial states, and calls visit on each state that it expands.
func latticeOf(visit func(lattice)) spec.Model[lattice] {
	up := func(n *uint8) bool {
		if *n == 6 {
			return false
		}
		*n++
		return true
	}
	return spec.Model[lattice]{
		Name: "lattice", AllowDeadlock: true,
		Init: func(yield func(lattice) bool) { _ = yield(lattice{}) && yield(lattice{Y: 2}) },
		Actions: []spec.Action[lattice]{
			spec.Do("X", func(s *lattice) bool { visit(*s); return up(&s.X) }),
			spec.Do("Y", func(s *lattice) bool { return up(&s.Y) }),
			spec.Do("Z", func(s *lattice) bool { return up(&s.Z) }),
		},
		Properties: []spec.Property[lattice]{
			spec.Reachable("Middle", func(s *lattice) bool { return s.X == 3 && s.Z == 3 }),
		},
	}
}

func violatedLattice() spec.Model[lattice] {
	model := latticeOf(func(lattice) {})
	model.AllowDeadlock = false
	model.Properties = append(model.Properties, spec.Invariant("Small", func(s *lattice) error {
		if s.X*s.Y*s.Z > 100 {
			return errors.New("too large")
		}
		return nil
	}))
	return model
}

func TestRanksFind(t *testing.T) {
	all := explorer.CheckOptions{Options: explorer.Options{Continue: true}}
	from := explorer.CheckOptions{Options: explorer.Options{From: []string{"X", "Z"}}}
	for name, opts := range map[string]explorer.CheckOptions{
		"first": {}, "all": all, "witness": {Show: "Middle"}, "from": from,
	} {
		t.Run(name, func(t *testing.T) {
			defer explorer.SetRanks(3, 0)()
			alone := checkAlone(t, violatedLattice(), opts)
			if len(alone.Behaviours()) == 0 || name == "all" && alone.Violations[1].Kind != explorer.Deadlock {
				t.Fatal("the test shows nothing")
			}
			for _, n := range rankCounts {
				likeAlone(t, alone, onRanks(t, n, violatedLattice(), opts, nil))
			}
		})
	}
	t.Run("beyond 2^32 states", func(t *testing.T) {
		defer explorer.SetRanks(3, math.MaxUint32-100)()
		likeAlone(t, checkAlone(t, violatedLattice(), all), onRanks(t, 3, violatedLattice(), all, nil))
	})
}

// Each case makes Check search again, for another reason.
func TestRanksRestart(t *testing.T) {
	compare := func(model spec.Checkable, opts explorer.CheckOptions, n int) *explorer.Result {
		alone := checkAlone(t, model, opts)
		likeAlone(t, alone, onRanks(t, n, model, opts, nil))
		return alone
	}
	seats := spec.NewDomain[seat](3)
	asymmetric := cornered(seats, "action", func(p seat) bool { return seats.Number(p) == 2 })
	if r := compare(asymmetric, explorer.CheckOptions{}, 2); r.Ledger.Asymmetric == "" {
		t.Error("symmetry was not dropped")
	}
	again := spec.ReachableStep("Again", func(old, _ *friendsState, step spec.Step) bool {
		return step.Action == "Receive" && allGreeted(old)
	})
	small := explorer.CheckOptions{Small: patients(silent, nil, received), SmallName: "these constants"}
	hidden := compare(patients(silent, []spec.Property[friendsState]{again}, received), small, 3)
	if hidden.Ledger.Reductions[0].Used {
		t.Error("the message abstraction was not dropped")
	}
	random, guided := rand.New(rand.NewPCG(3, 14)), 0
	for k := range 12 {
		never := neverSo([2]uint8{uint8(random.IntN(gossipStates)), uint8(random.IntN(gossipStates))})
		tab := randomTables(random)
		model := tab.model(never...)
		for _, reduction := range compare(model, explorer.CheckOptions{}, rankCounts[k%4]).Ledger.Reductions {
			if reduction.Guided {
				guided++
			}
		}
	}
	if guided == 0 {
		t.Error("no search for a shortest trace was guided")
	}
}

func TestRanksWithMaps(t *testing.T) {
	type store struct{ Keys map[string]int }
	model := spec.Model[store]{
		Name: "store", Init: func(yield func(store) bool) { yield(store{map[string]int{}}) },
	}
	for _, key := range []string{"a", "bb", "ccc"} {
		put := func(s *store) bool {
			if s.Keys[key] == 4 {
				return false
			}
			s.Keys[key]++
			return true
		}
		model.Actions = append(model.Actions, spec.Do("Put"+key, put))
	}
	defer explorer.SetRanks(3, 0)()
	alone := checkAlone(t, model, explorer.CheckOptions{})
	if alone.Distinct != 125 || len(alone.Violation().Trace) != 13 {
		t.Fatalf("%d states, %s", alone.Distinct, alone.Verdict)
	}
	for _, n := range rankCounts {
		likeAlone(t, alone, onRanks(t, n, model, explorer.CheckOptions{}, nil))
	}
}

const journal = `---- MODULE M ----
EXTENDS TLC, Naturals, Sequences
CONSTANT P
VARIABLES log, seen
Init == log = <<>> /\ seen \in {[p \in P |-> {}], [p \in P |-> {"start"}]}
Next == \E p \in P : /\ Len(log) < 4
                     /\ log' = Append(log, [by |-> p, at |-> 100000 + Len(log)])
                     /\ seen' = [seen EXCEPT ![p] = @ \cup {ToString(Len(log))}]
Perms == Permutations(P)
Mixed == Len(log) = 4 => log[1].by = log[2].by \/ log[3].by # log[4].by
Faulty == Len(log) = 4 /\ log[1].by # log[2].by => log[5].at > 0
====`

// loadJournal loads the module anew, so that each rank has a table of values of its own.
func loadJournal(t *testing.T, config string) spec.Checkable {
	t.Helper()
	options := tla.Options{ConfigText: "CONSTANT P = {a, b, c} INIT Init NEXT Next CHECK_DEADLOCK FALSE " + config}
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(journal)}}, "M", options)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestRanksOnModule(t *testing.T) {
	defer explorer.SetRanks(5, 0)()
	for _, config := range []string{"", "SYMMETRY Perms", "INVARIANT Mixed", "INVARIANT Faulty"} {
		alone, err := explorer.Check(t.Context(), loadJournal(t, config), explorer.CheckOptions{})
		if (err != nil) != (config == "INVARIANT Faulty") || config == "" && alone.Distinct != 2*(1+3+9+27+81) {
			t.Fatalf("%s: %v, %v", config, alone, err)
		}
		for _, n := range rankCounts {
			runs := onRanks(t, n, nil, explorer.CheckOptions{}, func(r *rankRun) { r.model = loadJournal(t, config) })
			if err == nil {
				likeAlone(t, alone, runs)
			} else {
				sameModelError(t, err, runs)
			}
		}
	}
}

func sameModelError(t *testing.T, alone error, runs []*rankRun) {
	t.Helper()
	describe := func(err error) string {
		e, ok := errors.AsType[*explorer.ModelError](err)
		if !ok {
			t.Fatalf("got %v, want an error of the model", err)
		}
		text := fmt.Sprintf("%v (%T, %T)", e, e.Cause, errors.Unwrap(e.Unwrap()))
		for _, step := range e.Trace {
			text += " " + step.Label
		}
		return text
	}
	for _, run := range runs {
		if got, want := describe(run.err), describe(alone); got != want {
			t.Errorf("rank %d of %d: %s; want %s", run.rank, len(runs), got, want)
		}
	}
}
