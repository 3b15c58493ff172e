package search

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"weak"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/models/raft"
)

// decideRaft decides a request on two servers with one term and one crash, under the given limits of this package.
func decideRaft(t *testing.T, e *catalog.Entry, bug string, req Request, costly, uncertified uint64) *Result {
	t.Helper()
	defer func(c, u uint64) { costlyCertificate, uncertifiedStates = c, u }(costlyCertificate, uncertifiedStates)
	costlyCertificate, uncertifiedStates = costly, uncertified
	req.Fixed = map[string]int{"nodes": 2, "terms": 1, "log": 0, "crashes": 1}
	at, err := e.Constants(req.Fixed, bug)
	if err != nil {
		t.Fatal(err)
	}
	r, err := Decide(t.Context(), e, at, req)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func isCertified(r *Result) bool {
	certified := func(s explorer.ReductionStatus) bool { return s.Evidence.States > 0 }
	lacksCertificate := func(s explorer.ReductionStatus) bool {
		return s.Used && s.Name != reduction.ConfluentSends && !certified(s)
	}
	all := r.Ledger.Reductions
	return slices.ContainsFunc(all, certified) && !slices.ContainsFunc(all, lacksCertificate)
}

func stepsOf(r *explorer.Result) (labels []string) {
	for _, step := range r.Violation().Trace[1:] {
		labels = append(labels, step.Label)
	}
	return labels
}

const never = 1 << 40 // states

func TestRunPrecedesACostlyCertificate(t *testing.T) {
	e := new(raft.Protocol)
	first := decideRaft(t, e, raft.DoubleVote, Request{}, 10, never)
	if violatedAt(first) != "ElectionSafety at 2" || isCertified(first) || !first.Violation().Unshortened {
		t.Fatalf("got %s with %+v", violatedAt(first), first.Ledger.Reductions)
	}
	unreduced := explorer.CheckOptions{Options: explorer.Options{From: stepsOf(first.Result)}, NoReduction: true}
	r, err := Once(t.Context(), e, first.Constants, unreduced)
	if err != nil || !slices.Equal(stepsOf(r), unreduced.From) {
		t.Errorf("the run does not replay without reductions: %v", err)
	}
	if r, err := Once(t.Context(), e, first.Constants, first.Options); err != nil || r.Distinct != first.Distinct {
		t.Errorf("the options do not repeat the result: %v", err)
	}

	// The shortest run completes the certificate. Neither that nor the workers may change the next answer.
	if r := decideRaft(t, e, raft.DoubleVote, Request{Shortest: true}, 10, never); !isCertified(r) {
		t.Error("the search for a shortest run has no certificate")
	}
	for _, workers := range []int{1, 3} {
		var req Request
		req.Options.Workers = workers
		r := decideRaft(t, e, raft.DoubleVote, req, 10, never)
		if isCertified(r) || r.Distinct != first.Distinct || !slices.Equal(stepsOf(r.Result), stepsOf(first.Result)) {
			t.Errorf("%d workers: got %v after %d states", workers, stepsOf(r.Result), r.Distinct)
		}
	}
}

func TestBugsOwnSizePrecedesACostlyCertificate(t *testing.T) {
	e := new(raft.Protocol)
	r := decideRaft(t, e, raft.DoubleVote, Request{}, 10, 10)
	notes := fmt.Sprint(r.Ledger.Notes.Texts())
	if violatedAt(r) != "ElectionSafety at 2" || r.Constants.Int("crashes") != 1 || r.Reason != "" ||
		!IsReplay(r.Options, r.Violation()) || !strings.Contains(notes, "built from one with --crashes 0") {
		t.Errorf("got %s (%s) with the notes %s", violatedAt(r), r.Reason, notes)
	}
}

func TestShortSearchWithoutARunLeavesNoTrace(t *testing.T) {
	for name, c := range map[string]struct {
		bug         string
		uncertified uint64
	}{"it holds": {"", never}, "it is given up": {raft.ForgetVote, 10}} {
		got := decideRaft(t, new(raft.Protocol), c.bug, Request{}, 10, c.uncertified)
		want := decideRaft(t, new(raft.Protocol), c.bug, Request{}, never, never)
		if !isCertified(got) || got.Options.Certify || got.Verdict != want.Verdict ||
			!reflect.DeepEqual(got.Ledger, want.Ledger) {
			t.Errorf("%s:\ngot  %+v\nwant %+v", name, got.Ledger, want.Ledger)
		}
	}
}

func TestCertificatesAreSharedOnlyAtOneSizeAndBug(t *testing.T) {
	e := new(raft.Protocol)
	for _, c := range []struct {
		terms, log int
		bug        string
		reuses     bool
	}{{2, 0, "", false}, {3, 0, "", true}, {1, 0, "", false}, {1, 0, raft.DoubleVote, false}, {1, 0, "", true}} {
		at, err := e.Constants(map[string]int{"nodes": 2, "terms": c.terms, "log": c.log}, c.bug)
		if err != nil {
			t.Fatal(err)
		}
		var calls []uint64
		_, err = Once(t.Context(), e, at, explorer.CheckOptions{Certifying: func(n uint64) { calls = append(calls, n) }})
		if err != nil || (len(calls) == 1) != c.reuses {
			t.Errorf("%+v: Certifying got %v; error %v", c, calls, err)
		}
	}
}

func TestCertificatesDoNotKeepTheirEntryAlive(t *testing.T) {
	e := &catalog.Entry{Name: "asked once"}
	first := certificatesOf(e, catalog.Constants{})
	runtime.GC()
	if certificatesOf(e, catalog.Constants{}) != first {
		t.Error("the certificates of an entry that is in use were forgotten")
	}
	gone := weak.Make(e)
	runtime.GC()
	if gone.Value() != nil {
		t.Error("the entry is still reachable")
	}
}
