package question_test

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/twopc"
)

// decideCommit answers a question about two-phase commit with two participants and no crashes.
func decideCommit(t *testing.T, q asking.Question, bug string, most uint64) (*catalog.Entry, *search.Result) {
	t.Helper()
	at := sizes{"rms": 2, "coordinator-crashes": 0, "participant-crashes": 0}
	q.Method = asking.Latest
	e, err := question.Ask(&twopc.Protocol, q)
	if err != nil {
		t.Fatal(err)
	}
	c, err := e.Constants(at, bug)
	if err != nil {
		t.Fatal(err)
	}
	req := search.Request{Fixed: at}
	req.Options.MaxStates = most
	if q.HasOneGoal() {
		req.Options.Show = asking.Goal
	}
	r, err := search.Decide(t.Context(), e, c, req)
	if err != nil {
		t.Fatal(err)
	}
	return e, r
}

const (
	alone   = "r1 | others"
	commits = "tmState = committed"
	waits   = "tmState # committed"
	differ  = "rmState[r1] = committed && rmState[r2] = aborted"
	voted   = "RMPrepare(r1)\nr1 -> TM\npartition " + alone
)

func TestLaterPartition(t *testing.T) {
	const later, undecided = reservation.PartitionBeginsLater, reservation.PartitionOnlyFromStart
	for name, c := range map[string]struct {
		q        asking.Question
		most     uint64
		kind     reservation.Kind
		headline string
	}{
		"an earlier vote":    {q: during(alone, commits), kind: later, headline: "can happen if the partition begins"},
		"never":              {q: during(alone, differ), headline: "whenever the partition"},
		"yes":                {q: during(alone, "tmState = aborted"), headline: "yes, "},
		"no question":        {q: asking.Question{Partition: alone}, headline: "whenever the partition"},
		"an invariant":       {q: asking.Question{Partition: alone, Invariants: []string{waits}}, kind: later},
		"one of two goals":   {q: asking.Question{Partition: alone, Reach: []string{"TRUE", commits}}, kind: later},
		"an unfinished one":  {q: asking.Question{Partition: "TM | others"}, most: 20, kind: undecided},
		"only a partition":   {q: asking.Question{Story: "partition " + alone, Reach: []string{commits}}, kind: later},
		"a story's own time": {q: asking.Question{Story: voted, Reach: []string{differ}}, headline: "during the partition"},
	} {
		e, r := decideCommit(t, c.q, "", c.most)
		var kinds []reservation.Kind
		for _, x := range r.Reservations {
			kinds = append(kinds, x.Kind)
		}
		if c.kind == "" && kinds != nil || c.kind != "" && !slices.Equal(kinds, []reservation.Kind{c.kind}) {
			t.Errorf("%s: got the reservations %v; want %q", name, kinds, c.kind)
		}
		run, err := display.Describe(e, r, display.Setting{})
		if got := display.ScopedAnswer(run); err != nil || !strings.Contains(got, c.headline) {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, c.headline)
		}
		if r.Basis.Later != nil {
			if _, err := question.ConfirmLater(t.Context(), search.Once, e, r, r.Basis.Later); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func TestViolationBeforeThePartitionIsTheResult(t *testing.T) {
	for _, q := range []asking.Question{{Partition: alone}, {Partition: alone, Invariants: []string{"TRUE"}}} {
		_, r := decideCommit(t, q, twopc.AbortPrepared, 0)
		if v := r.Violation(); v == nil || v.Kind != explorer.Safety || r.Entry == nil {
			t.Fatalf("%+v: got %s, %+v; want a violation of safety without the partition", q, r.Verdict, v)
		}
		if _, err := display.Describe(r.Entry, r, display.Setting{}); err != nil {
			t.Error(err)
		}
	}
}

func TestLaterPartitionBeginsAfterTheLastMessageAcrossIt(t *testing.T) {
	e, r := decideCommit(t, during(alone, commits), "", 0)
	run, err := display.Describe(e, r, display.Setting{})
	if err != nil {
		t.Fatal(err)
	}
	q := display.QuestionOf(run)
	if before := q.Other.Trace[q.LaterCut[0].Step-1].Label; before != "TMRcvPrepared(r1)" {
		t.Errorf("the partition begins after %s", before)
	}
	example := regexp.MustCompile(`examples/\S+txt`).FindString(r.Reservations[0].Advice)
	if _, err := os.Stat("../../" + example); example == "" || err != nil {
		t.Errorf("the advice names the story %q: %v", example, err)
	}
}

func TestFalseClaimAboutALaterPartitionIsNotConfirmed(t *testing.T) {
	_, first := decideCommit(t, during(alone, commits), "", 0)
	at := first.Constants.Values
	for goal, claimed := range map[string]*answer.Later{
		commits: {Same: []answer.Size{{Values: at, Finished: true}}},
		"FALSE": {Same: []answer.Size{{Values: sizes{"rms": 1}, Finished: true}}},
		differ:  {Differs: at, Steps: []string{"RMPrepare(r1)"}},
	} {
		e, r := decideCommit(t, during(alone, goal), "", 0)
		if _, err := question.ConfirmLater(t.Context(), search.Once, e, r, claimed); !errors.Is(err, question.ErrLater) {
			t.Errorf("%s: got %v", goal, err)
		}
	}
}

func TestPropertyAfterAStory(t *testing.T) {
	q := asking.Question{Story: voted, Invariants: []string{"TCConsistent"}}
	for bug, want := range map[string]explorer.Verdict{"": explorer.Holds, twopc.AbortPrepared: explorer.Violated} {
		if _, r := decideCommit(t, q, bug, 0); r.Verdict != want {
			t.Errorf("bug %q: got %s; want %s", bug, r.Verdict, want)
		}
	}
	q.Story = "partition " + alone
	if _, r := decideCommit(t, q, twopc.AbortPrepared, 0); !r.Reservations.Has(reservation.PartitionBeginsLater) {
		t.Errorf("r1 cannot vote, but got %s with %v", r.Verdict, r.Reservations)
	}
}

func TestLostVoteNeedsNoMessage(t *testing.T) {
	q := asking.Question{Story: "RMPrepare(r1)\npartition " + alone, Reach: []string{commits}}
	_, r := decideCommit(t, q, twopc.LostVote, 0)
	if r.Witness == nil {
		t.Fatalf("got %s", r.Verdict)
	}
	for _, step := range r.Witness.Trace {
		if len(step.Received) > 0 && step.Received[0].From == "r1" {
			t.Errorf("%s receives a message across the partition", step.Label)
		}
	}
}

func TestIgnoredProseIsAReservation(t *testing.T) {
	for title, want := range map[string]bool{"The loss of r1": true, "Exercise 1": false} {
		_, r := decideCommit(t, asking.Question{Story: title + "\nRMPrepare(r1)"}, "", 0)
		if r.Reservations.Has(reservation.IgnoredProse) != want {
			t.Errorf("%q: got %v", title, r.Reservations)
		}
	}
}
