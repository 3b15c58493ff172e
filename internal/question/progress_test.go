package question_test

import (
	"context"
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

func decideProgress(t *testing.T, e *catalog.Entry, typed sizes, bug, sides string) (*search.Result, error) {
	t.Helper()
	q := asking.Question{Partition: sides, Progress: true, Method: asking.Latest}
	asked, fitted, err := question.Pose(t.Context(), e, q, question.Setting{Typed: typed, Bug: bug})
	if err != nil {
		return nil, err
	}
	values := sizes{}
	maps.Copy(values, fitted)
	maps.Copy(values, typed)
	at, err := asked.Constants(values, bug)
	if err != nil {
		return nil, err
	}
	return search.Decide(t.Context(), asked, at, search.Request{Options: explorer.CheckOptions{Liveness: true}})
}

// The coordinator can always abort, so all participants decide exactly if its messages reach them.
func TestProgressFromTheStart(t *testing.T) {
	for sides, want := range map[string]explorer.Verdict{
		"TM -> others": explorer.Holds, "TM r1 | TM r2 | TM r3": explorer.Holds,
		"others -> TM": explorer.Violated, "r1 | others": explorer.Violated, "TM r1 r2 | r2 r3": explorer.Violated,
	} {
		r, err := decideProgress(t, &twopc.Protocol, nil, "", sides)
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != want || r.Reservations.Has(reservation.PartitionOnlyFromStart) != (want == explorer.Holds) {
			t.Errorf("%s: got %s with %v; want %s, and a reservation if it holds", sides, r.Verdict, r.Reservations, want)
		}
	}
}

// Without recovery, the steps of a second coordinator are impossible, and their sender is no node of the partition.
func TestProgressIgnoresTheMessagesOfImpossibleSteps(t *testing.T) {
	r, err := decideProgress(t, &twopc.Protocol, sizes{"coordinator-crashes": 1}, "", "TM -> others")
	if err != nil || r.Verdict != explorer.Violated {
		t.Errorf("got %+v, %v; want a participant that waits for the crashed coordinator", r, err)
	}
}

func TestProgressNeedsTimersThatSuitAPartition(t *testing.T) {
	undeclared := twopc.Protocol
	undeclared.Liveness = nil
	for _, c := range []struct {
		entry       *catalog.Entry
		typed       sizes
		sides, want string
	}{
		{&undeclared, nil, "r1 | others", "the timeout TMAbort may not notice it"},
		{&twopc.Protocol, sizes{"recovery": 1}, "TM | others", "only if it has crashed"},
		{&twopc.Protocol, sizes{"recovery": 1}, "TM -> others", "cannot be broken in one direction"},
		{&raft.Protocol, sizes{"nodes": 6}, "s1 -> others", "add --log 1"},
		{&raft.Protocol, sizes{"down": 1}, "s1 | others", "--down cannot be used"},
	} {
		if _, err := decideProgress(t, c.entry, c.typed, "", c.sides); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s with %v: got %v; want %q", c.sides, c.typed, err, c.want)
		}
	}
}

func TestProgressRejectsABugOfTimersWhereLinksDiffer(t *testing.T) {
	for _, bug := range []string{raft.ResetAlways, raft.SameTimeout} {
		_, err := decideProgress(t, &raft.Protocol, nil, bug, "s1 s2 | s2 s3")
		if err == nil || !strings.Contains(err.Error(), "all hear each other") {
			t.Errorf("%s: got %v", bug, err)
		}
	}
}

// A prepared participant that aborts on its own never waits. That is unsafe only if its vote arrived before the cut.
func TestProgressDoesNotHideALaterUnsafePartition(t *testing.T) {
	r, err := decideProgress(t, &twopc.Protocol, nil, "abort-prepared", "r1 | others")
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != explorer.Violated || r.AsSearched().ReservationRuns[reservation.PartitionBeginsLater] == nil {
		t.Errorf("got %s with %v; want the run that violates TCConsistent", r.Verdict, r.Reservations)
	}
}

func TestProgressNamesAnUnsafeEdit(t *testing.T) {
	r, err := decideProgress(t, polling.Copy(polling.Retried), nil, "", "n2 | others")
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != explorer.Violated || !r.AsSearched().Reservations.Has(reservation.EditFailsElsewhere) {
		t.Errorf("got %s with %v; want the violation of safety", r.Verdict, r.Reservations)
	}
}

func TestABugIsNotBlamedForThePartition(t *testing.T) {
	for sides, failsAnyway := range map[string]bool{"n2 | others": false, "n1 n2 | others": true} {
		r, err := decideProgress(t, polling.Entry(), nil, polling.Unanimous, sides)
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != explorer.Violated || (r.Shared != nil) != failsAnyway {
			t.Errorf("%s: got %s, and %v without the bug", sides, r.Verdict, r.Shared)
		}
	}
}

func TestAStoppedComparisonLeavesTheCauseOpen(t *testing.T) {
	q := asking.Question{Partition: "s1 | others", Progress: true, Method: asking.Latest}
	r, err := decideProgress(t, &raft.Protocol, nil, raft.KeepVote, q.Partition)
	if err != nil || r.Verdict != explorer.Violated || r.Uncompared != nil {
		t.Fatalf("got %+v, %v; want a violation that is due to the bug", r, err)
	}
	asked, err := question.Ask(&raft.Protocol, q)
	if err != nil {
		t.Fatal(err)
	}
	stopped, stop := context.WithCancel(t.Context())
	stop()
	if r.CompareViolations(stopped, asked); len(r.Uncompared) != 1 {
		t.Errorf("got the uncompared properties %v, want StableLeader", r.Uncompared)
	}
}

func TestALeaderNeedsAVoteOverAWorkingLink(t *testing.T) {
	at := sizes{"nodes": 3, "terms": 1, "log": 0}
	for sides, want := range map[string]bool{"s1 s2 | s2 s3": true, "s1 -> others": false, "others -> s1": false} {
		expectReach(t, &raft.Protocol, at, during(sides, "server[s1].role = leader"), want)
	}
}

// Only the centre of a star can win an election, so one entry that it lacks is enough to end all progress.
func TestProgressDoesNotDependOnTheFirstLengthOfLogs(t *testing.T) {
	q := asking.Question{Partition: "s1 s2 | s1 s3 | s1 s4", Progress: true, Method: asking.Latest}
	asked, err := question.Ask(&raft.Protocol, q)
	if err != nil {
		t.Fatal(err)
	}
	at, err := asked.Constants(search.SizeUnderPartition(&raft.Protocol, sizes{"nodes": 4, "log": 0}, ""), "")
	if err != nil {
		t.Fatal(err)
	}
	expect := func(fixed sizes, states uint64, want explorer.Verdict, log int) *search.Result {
		t.Helper()
		req := search.Request{Options: explorer.CheckOptions{Liveness: true}, Fixed: fixed}
		req.Options.MaxStates = states
		r, err := search.Decide(t.Context(), asked, at, req)
		if err != nil || r.Verdict != want || r.Constants.Int("log") != log {
			t.Fatalf("got %+v, %v; want %s with --log %d", r, err, want, log)
		}
		return r
	}
	first := expect(sizes{"log": 0}, 0, explorer.Holds, 0)
	expect(nil, 0, explorer.Violated, 1)
	expect(nil, first.Distinct+1, explorer.Incomplete, 1)
}

func TestProgressSearchesTwoEntries(t *testing.T) {
	if os.Getenv("MCHECK_FULL") == "" {
		t.Skip("set MCHECK_FULL=1")
	}
	const network = "s1 s4 | s2 s3 | s3 s5 | s4 s5 | s4 -> s2 | s4 -> s3 | s5 -> s1 | s5 -> s2"
	r, err := decideProgress(t, &raft.Protocol, nil, "", network)
	if err != nil || r.Verdict != explorer.Violated || r.Constants.Int("log") != 2 {
		t.Errorf("got %+v, %v; want a violation with --log 2", r, err)
	}
}
