package search

import (
	"context"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// credulous proves whatever it is asked, unless it fails.
type credulous struct {
	fails bool
	calls int
}

func (p *credulous) Properties(_ context.Context, _ *catalog.Entry, _ catalog.Constants, names []string) *Theorem {
	if p.calls++; p.fails {
		return nil
	}
	return &Theorem{Module: "M", Proved: names}
}

func (p *credulous) Answer(context.Context, *catalog.Entry, catalog.Constants) *answer.Proof {
	p.calls++
	return &answer.Proof{}
}

var smallRaft = values{"nodes": 3, "terms": 1, "log": 1, "crashes": 0}

// shortenLongSearches makes a search long after so many states.
func shortenLongSearches(t *testing.T, states uint64) {
	t.Helper()
	large, usual := LongInLargeCluster, LongInUsualCluster
	LongInLargeCluster, LongInUsualCluster = states, states
	t.Cleanup(func() { LongInLargeCluster, LongInUsualCluster = large, usual })
}

func TestALongSearchEndsWithTheProof(t *testing.T) {
	shortenLongSearches(t, 10)
	prover := &credulous{}
	req := Request{Fixed: values{"nodes": 5}, Prover: prover}
	req.Options.Properties = []string{"ElectionSafety"}
	r := decidePoll(t, &raft.Protocol, "", req)
	if r.Verdict != explorer.Holds || r.Ledger.Exhausted || r.Theorem == nil {
		t.Fatalf("got %s, exhausted = %t, and the theorem %v", r.Verdict, r.Ledger.Exhausted, r.Theorem)
	}
	if !slices.Equal(r.Theorem.Proved, req.Options.Properties) || r.Theorem.At.Int("nodes") != 5 {
		t.Errorf("got %+v; want ElectionSafety at five nodes", r.Theorem)
	}
}

func TestTheSearchContinuesAfterAFailedProof(t *testing.T) {
	shortenLongSearches(t, 2)
	prover := &credulous{fails: true}
	got := decidePoll(t, &raft.Protocol, "", Request{Fixed: smallRaft, Prover: prover})
	want := decidePoll(t, &raft.Protocol, "", Request{Fixed: smallRaft})
	if prover.calls != 1 || got.Verdict != explorer.Holds || !got.Ledger.Exhausted || got.Distinct != want.Distinct {
		t.Errorf("after %d proofs, %s in %d states; want one proof, and all %d states",
			prover.calls, got.Verdict, got.Distinct, want.Distinct)
	}
}

func TestWhatNeverGetsTheProof(t *testing.T) {
	shortenLongSearches(t, 2)
	limited, copied := Request{}, raft.Protocol
	copied.Original = &raft.Protocol
	limited.Options.MaxStates = 1_000_000
	var exact, witness Request
	exact.Options.Exact, witness.Options.Properties = true, []string{"ElectionSafety", "SomeLeader"}
	for name, c := range map[string]struct {
		entry *catalog.Entry
		bug   string
		req   Request
	}{
		"a bug":     {&raft.Protocol, "forget-vote", Request{}},
		"a copy":    {&copied, "", Request{}},
		"progress":  {&raft.Protocol, "", withLiveness(nil)},
		"a limit":   {&raft.Protocol, "", limited},
		"an option": {&raft.Protocol, "", exact},
		"a witness": {&raft.Protocol, "", witness},
	} {
		prover := &credulous{}
		c.req.Prover, c.req.Fixed = prover, smallRaft
		if r := decidePoll(t, c.entry, c.bug, c.req); prover.calls > 0 || r.RestsOnProof() {
			t.Errorf("%s: the proof was tried", name)
		}
	}

	req := Request{Prover: &credulous{}}
	for _, e := range models.All() {
		for _, bug := range e.Bugs {
			if req.MayProve(&e, variant.Defaults(&e).WithBug(bug.Name)) {
				t.Errorf("%s --bug %s may get the proof", e.Name, bug.Name)
			}
		}
	}
	if req.MayProve(polling.Entry(), variant.Defaults(polling.Entry()).With("timed", 1)) {
		t.Error("a form for progress may get the proof")
	}
	if (&Request{Prover: &credulous{}, Thorough: &Thorough{}}).MayProve(&raft.Protocol, variant.Defaults(&raft.Protocol)) {
		t.Error("--thorough may get the proof")
	}
	for _, q := range []asking.Question{{Story: "heal"}, {Given: []string{"done"}}, {Situation: "1 1"}} {
		e := polling.Entry()
		catalog.SetAsked(e, &catalog.Asked{Question: q})
		if req.MayProve(e, variant.Defaults(e)) {
			t.Errorf("%+v may get the proof", q)
		}
	}
}

func TestWhatAProofMustEstablish(t *testing.T) {
	at, question := variant.Defaults(&twopc.Protocol), asking.Question{Invariants: []string{"TRUE"}}
	for _, c := range []struct {
		q              asking.Question
		selected, want []string
	}{
		{want: []string{"TypeOK", "TCConsistent", "CommitNeedsAllPrepared"}},
		{selected: []string{"TCommit"}, want: []string{"TCommit"}},
		{q: question},
		{q: question, selected: []string{"TCommit", asking.Invariant}, want: []string{"TCommit"}},
	} {
		if got := Needed(&twopc.Protocol, at, c.q, c.selected); !slices.Equal(got, c.want) {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestWhenASearchIsLong(t *testing.T) {
	shortenLongSearches(t, 100)
	for name, c := range map[string]struct {
		levels     []uint64
		shortening bool
		want       int
	}{
		"short":             {[]uint64{1, 10, 50}, false, 0},
		"long":              {[]uint64{1, 10, 100, 1000}, false, 1},
		"past its widest":   {[]uint64{1, 60, 50, 10}, false, 0},
		"after a violation": {[]uint64{1, 10, 100}, true, 0},
	} {
		e, calls := polling.Entry(), 0
		becomesLong := watchLength(e, variant.Defaults(e))
		for k, states := range c.levels {
			if becomesLong(explorer.Level{Depth: k + 1, States: states, Shortening: c.shortening}) {
				calls++
			}
		}
		if calls != c.want {
			t.Errorf("%s: %d calls; want %d", name, calls, c.want)
		}
	}
}

func TestALongSearchAfterAStorySaysWhy(t *testing.T) {
	shortenLongSearches(t, 100)
	e, calls := polling.Entry(), 0
	catalog.SetAsked(e, &catalog.Asked{Question: asking.Question{Story: "heal"}})
	req := Request{Waiting: Waiting{AfterStory: func() { calls++ }}}
	req.warnOfLongStory(e, variant.Defaults(e))
	req.Options.Level(explorer.Level{Depth: 1, States: 100})
	if calls != 1 {
		t.Errorf("%d notes; want one", calls)
	}
}
