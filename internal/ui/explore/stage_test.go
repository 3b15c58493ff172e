package explore_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/spec"
)

// after takes the steps whose labels begin with the given texts, and returns the request for the state after them.
func after(t *testing.T, s *explore.Service, r explore.Request, labels ...string) explore.Request {
	t.Helper()
	for _, label := range labels {
		next := answer(t, s, r).Next
		k := slices.IndexFunc(next, func(s explore.Step) bool { return strings.HasPrefix(s.Label, label) })
		if k < 0 {
			t.Fatalf("%s is not enabled at %s", label, r.Path)
		}
		r.Path = next[k].Path
	}
	return r
}

// TestStageResumes checks that what a service keeps between requests changes no answer, also after steps back.
func TestStageResumes(t *testing.T) {
	entries := models.All()
	s, random := explore.NewService(entries), rand.New(rand.NewPCG(3, 4))
	for _, r := range []explore.Request{
		{Model: "raft", Constants: map[string]string{"nodes": "5", "terms": "8", "log": "4", "crashes": "3"}},
		{Model: "raft", Bug: "double-vote"}, {Model: "paxos", Bug: "free-value"},
	} {
		r.Stage = true
		v := answer(t, s, r)
		steps := v.Steps
		for range 20 {
			if r.Skip = len(steps); len(v.Next) == 0 || random.IntN(8) == 0 {
				r.Path = steps[len(steps)/2].Path
			} else {
				r.Path = v.Next[random.IntN(len(v.Next))].Path
			}
			v = answer(t, s, r)
			steps = append(steps[:v.Stage.Skipped], v.Steps...)
			r.Skip = 0
			whole := *v
			whole.Steps, v.Stage.Skipped = steps, 0
			if diff := cmp.Diff(answer(t, explore.NewService(entries), r), &whole); diff != "" {
				t.Fatalf("%+v: (-new service +resumed):\n%s", r, diff)
			}
		}
	}
}

// TestStagePreviews checks in every model that a possible step is described as it is once it has been taken.
func TestStagePreviews(t *testing.T) {
	entries := models.All()
	s, random := explore.NewService(entries), rand.New(rand.NewPCG(5, 6))
	for _, e := range entries {
		r := explore.Request{Model: e.Name, Stage: true}
		v := answer(t, s, r)
		for k := 0; k < 8 && len(v.Next) > 0; k++ {
			chosen := v.Next[random.IntN(len(v.Next))]
			r.Path = chosen.Path
			v = answer(t, s, r)
			taken := v.Steps[len(v.Steps)-1]
			sent := *taken.Traffic
			if taken.Sentence != "" && len(sent.Received) > 0 {
				sent.Sent = nil
			}
			chosen.Changes, chosen.Receives, taken.Traffic = taken.Changes, nil, &sent
			if diff := cmp.Diff(chosen, taken); diff != "" {
				t.Fatalf("%s: (-chosen +taken):\n%s", e.Name, diff)
			}
		}
	}
}

// TestStageTraffic checks what a page learns of timers, messages, repeats and bounds.
func TestStageTraffic(t *testing.T) {
	s := explore.NewService(models.All())
	r := explore.Request{Model: "raft", Constants: map[string]string{"terms": "1"}, Stage: true}
	v := answer(t, s, after(t, s, r, "Timeout(s1)", "RequestVote(s1)"))
	if got := v.Steps[1].Traffic.Event; got != spec.Timeout {
		t.Errorf("the event of Timeout is %q", got)
	}
	if sent := v.Steps[2].Traffic.Sent; len(sent) != 2 || sent[0].To != "s2" || sent[1].To != "s3" {
		t.Errorf("RequestVote(s1) sends %v, want a message to each of s2 and s3", sent)
	}
	if !slices.Equal(v.Stage.Repeats, []string{"RequestVote(s1)"}) {
		t.Errorf("the repeats are %v, want RequestVote(s1)", v.Stage.Repeats)
	}
	bound := explore.Bound{Label: "Timeout(s1)", Needs: "currentTerm < 1", Event: spec.Timeout}
	if !slices.Contains(v.Stage.Bounds, bound) {
		t.Errorf("the bounds are %v, want %v among them", v.Stage.Bounds, bound)
	}
	if len(v.Variables) > 0 || v.Stage.Picture.Rows[0].Role != "candidate" {
		t.Errorf("got %v and %v, want no unused history and a candidate", v.Variables, v.Stage.Picture)
	}
}

// TestStageLimits checks that a bound is traced to its constant and to no other, also at the constant's maximum.
func TestStageLimits(t *testing.T) {
	s := explore.NewService(models.All())
	r := explore.Request{Model: "raft", Constants: map[string]string{"terms": "1", "crashes": "3"}, Stage: true}
	v := answer(t, s, after(t, s, r, "Restart(s1)", "Restart(s1)", "Restart(s1)", "Timeout(s1)"))
	want := map[string][]explore.Limit{
		"currentTerm < 1": {{Name: "terms", Value: 1, Counts: "term"}},
		"restarts < 3":    {{Name: "crashes", Value: 3, Counts: "crash"}},
	}
	if diff := cmp.Diff(want, v.Stage.Limits); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}

	// The optional constant down selects another form of Multi-Paxos, but does not limit the log.
	r = explore.Request{Model: "multipaxos", Constants: map[string]string{"slots": "1"}, Stage: true}
	random := rand.New(rand.NewPCG(7, 8))
	for v = answer(t, s, r); len(v.Stage.Bounds) == 0; v = answer(t, s, r) {
		r.Path = ""
		if len(v.Next) > 0 {
			r.Path = v.Next[random.IntN(len(v.Next))].Path
		}
	}
	if got := v.Stage.Limits["Len(log) < 1"]; len(got) != 1 || got[0].Name != "slots" {
		t.Errorf("the log of multipaxos is limited by %v, want slots", got)
	}
}

// TestDrawnOutage checks that a restart is drawn as a crash only in a request that keeps the node down.
func TestDrawnOutage(t *testing.T) {
	s := explore.NewService(models.All())
	r := explore.Request{Model: "raft", Constants: map[string]string{"crashes": "1"}, Stage: true}
	r = after(t, s, r, "Restart(s1)", "Timeout(s2)")
	r.Draw = true
	for _, c := range []struct {
		down          []explore.Outage
		crash, atLast bool // the step is only a crash; s1 is down in the last state
	}{
		{[]explore.Outage{{Node: "s1", From: 1}}, true, true},
		{[]explore.Outage{{Node: "s1", From: 1, Until: new(2)}}, true, false},
		{[]explore.Outage{{Node: "s1", From: 2}}, false, true},
		{nil, false, false},
	} {
		r.Down = c.down
		d := answer(t, s, r).Drawings
		crash, atLast := !strings.Contains(d.SpaceTime, "s1 crashes and restarts"), strings.Contains(d.State, "down")
		if crash != c.crash || atLast != c.atLast {
			t.Errorf("%+v: only a crash: %v; down at the end: %v", c, crash, atLast)
		}
	}
}

// TestOnward checks that "can this still go wrong?" depends on the state, and claims no more than was searched.
func TestOnward(t *testing.T) {
	s := explore.NewService(models.All())
	lost := explore.Request{Model: "twopc", Bug: "lost-vote", Stage: true}
	for _, c := range []struct {
		from   explore.Request
		states uint64
		want   string
	}{
		// The TM counts r2 without its vote, and commits.
		{after(t, s, lost, "RMPrepare(r1)", "TMRcvPrepared(r1)"), 1e5, "Yes, in "},
		// No vote is missing any more, or no commit is possible. Witnesses that are now out of reach are no fault.
		{after(t, s, lost, "RMPrepare(r1)", "RMPrepare(r2)"), 1e5, "No, "},
		{after(t, s, lost, "TMAbort"), 1e5, "No, "},
		{after(t, s, explore.Request{Model: "raft", Stage: true}, "Timeout(s2)"), 500, "Undecided. "},
	} {
		c.from.Onward = c.states
		v := answer(t, s, c.from)
		if !strings.HasPrefix(v.Answer, c.want) || v.Refuted != (c.want == "Yes, in ") ||
			v.Incomplete != (c.want == "Undecided. ") {
			t.Errorf("%+v: got %q (refuted %v, incomplete %v), want %s", c.from, v.Answer, v.Refuted, v.Incomplete, c.want)
		}
		passes := slices.ContainsFunc(v.Steps, func(s explore.Step) bool { return s.Path == c.from.Path })
		if last := v.Steps[len(v.Steps)-1]; !passes || v.Refuted != (len(last.Violated) > 0) {
			t.Errorf("%+v: the answer leads to %s, which violates %v", c.from, v.Path, last.Violated)
		}
	}
}

// TestOnwardSameLabels checks that the search begins in the chosen state, although others have the same labels.
func TestOnwardSameLabels(t *testing.T) {
	type counter struct{ N int8 }
	s := explore.NewService([]catalog.Entry{catalog.Single(spec.Model[counter]{
		Name: "counter", Init: spec.Only(counter{0}, counter{1}), AllowDeadlock: true,
		Actions: []spec.Action[counter]{spec.Do("Add", func(s *counter) bool {
			if s.N > 5 {
				return false
			}
			s.N += 2
			return true
		})},
		Properties: []spec.Property[counter]{spec.Invariant("NotSeven", func(s *counter) error {
			if s.N == 7 {
				return errors.New("it is 7")
			}
			return nil
		})},
	})})
	for path, want := range map[string]string{
		"0": "No, ", "0.0": "No, ", "": "Yes, ", "1": "Yes, in 3 steps.", "1.0": "Yes, in 2 steps.",
		"1.0.0.0": "Yes, it already has.",
	} {
		v := answer(t, s, explore.Request{Model: "counter", Path: path, Onward: 100, Stage: true})
		if !strings.HasPrefix(v.Answer, want) {
			t.Errorf("from %q: got %q, want %s", path, v.Answer, want)
		}
	}
}
