package question_test

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

// poll is a voter who sends one vote unless it has left. Rounds pass, and a second fault is more than it tolerates.
type poll struct {
	Voted, Sent, Counted, Left, Unused bool
	Round, Faults                      int8
}

func when(name string, guard func(*poll) bool, effect func(*poll)) spec.Action[poll] {
	return spec.Do(name, func(s *poll) bool {
		if !guard(s) {
			return false
		}
		effect(s)
		return true
	})
}

var pollEntry = &catalog.Entry{
	Name: "poll",
	Params: []catalog.Param{
		{Name: "rounds", Min: 1, Max: 4, Default: 2, Bound: true, Counts: "round"},
		{Name: "faults", Min: 0, Max: 2, Default: 1, Bound: true, Counts: "crash"},
	},
	Questions:       &catalog.Questions{Rounds: &catalog.Rounds{Param: "rounds", Used: "{round}"}},
	Simplifications: []catalog.Simplification{{Text: "No vote is lost.", Concerns: []string{"sent"}}},
	New: func(c catalog.Constants) (catalog.Checkable, error) {
		return spec.Model[poll]{
			Name: "poll", Init: spec.Only(poll{}), AllowDeadlock: true,
			Actions: []spec.Action[poll]{
				when("Vote", func(s *poll) bool { return !s.Voted && !s.Left }, func(s *poll) { s.Voted, s.Sent = true, true }),
				when("Count", func(s *poll) bool { return s.Sent && !s.Counted }, func(s *poll) { s.Counted = true }),
				when("Leave", func(s *poll) bool { return !s.Left }, func(s *poll) { s.Left = true }),
				when("Tick", func(s *poll) bool { return int(s.Round) < c.Int("rounds") }, func(s *poll) { s.Round++ }),
				when("Fail", func(s *poll) bool { return int(s.Faults) < c.Int("faults") }, func(s *poll) { s.Faults++ }),
			},
			Properties: []spec.Property[poll]{spec.Invariant("Sound", func(s *poll) error {
				if s.Counted && !s.Voted || s.Faults > 1 {
					return errors.New("unsound")
				}
				return nil
			})},
		}, nil
	},
}

// settled answers a question as the command line does.
func settled(t *testing.T, e *catalog.Entry, fixed sizes, q asking.Question, o explorer.CheckOptions) display.Run {
	q.Method = cmp.Or(q.Method, asking.Latest)
	asked, fitted, err := question.Pose(t.Context(), e, q, question.Setting{Typed: fixed})
	if err != nil {
		t.Fatal(err)
	}
	maps.Copy(fitted, fixed)
	c, err := asked.Constants(fitted, "")
	if err != nil {
		t.Fatal(err)
	}
	o.Workers = 1
	req := search.Request{Options: o, Fixed: fixed}
	if q.HasOneGoal() {
		req.Options.Show = asking.Goal
	}
	r, err := search.Decide(t.Context(), asked, c, req)
	if err != nil {
		t.Fatalf("%+v: %v", q, err)
	}
	run, err := display.Describe(asked, r, display.Setting{})
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func headline(t *testing.T, e *catalog.Entry, fixed sizes, q asking.Question) string {
	run := settled(t, e, fixed, q, explorer.CheckOptions{})
	text := display.ScopedAnswer(run)
	if w := run.Result.Witness; w != nil {
		text += fmt.Sprintf(" (%d)", len(w.Trace)-1)
	}
	return text
}

func from(given, goal string) asking.Question {
	return asking.Question{Given: []string{given}, Reach: []string{goal}}
}

func always(invariant string) asking.Question {
	return asking.Question{Invariants: []string{invariant}}
}

func TestKnownAnswers(t *testing.T) {
	const none = "no run was found with up to 3 rounds and up to 2 crashes"
	const noRoom = "undecided, since no further round fits in the model"
	for _, c := range []struct {
		q     asking.Question
		fixed sizes
		want  string
	}{
		{q: reach("counted"), want: "yes (2)"},
		{q: reach(`counted' /\ ~counted`), want: "yes, in this model's steps (2)"},
		{q: reach(`counted /\ ~counted'`), want: none + ", in this model's steps"},
		{q: reach("round = 3"), want: "yes, with --rounds 3 (3)"},
		{
			q: reach("round = 3"), fixed: sizes{"rounds": 2, "faults": 0},
			want: "no run was found with up to 2 rounds and no crashes",
		},
		{q: reach("round = 4"), want: "yes, with --rounds 4 --faults 0 (4)"},
		{q: reach("3 < round"), fixed: sizes{"faults": 1}, want: "yes, with --rounds 4 (4)"},
		{q: reach(`round \in {1, 4} /\ round # 1 /\ faults = 1`), want: "yes, with --rounds 4 (5)"},
		{q: reach(`round = 4 /\ counted /\ ~voted`), want: "no run was found with up to 4 rounds and up to 1 crash"},
		{q: reach("round = 5"), want: "undecided, since the model's limit is --rounds 4"},
		{q: asking.Question{Reach: []string{"round = 4"}, Method: asking.Checked}, want: none},
		{q: reach("faults = 2"), want: "undecided"}, // that run violates Sound
		{q: reach("unused"), want: none + ", in this simplified model"},
		{q: reach(`voted /\ ~sent`), want: none + ", in this simplified model"},
		{q: always("round < 3"), want: "no, with --rounds 3"},
		{q: always("round <= 3"), want: "no, with --rounds 4 --faults 0"},
		{q: always("round < 9"), want: "undecided, since the model's limit is --rounds 4"},
		{q: always("counted => voted"), want: "no violation was found with up to 3 rounds and up to 1 crash"},

		{q: from("voted", "counted"), want: "yes (1)"}, // the assigned state lacks the message
		{q: from(`voted \/ counted`, "counted"), want: "yes (1)"},
		{q: from("left", "counted"), want: "it depends on what happened before"},
		{q: from(`left /\ ~voted`, "counted"), want: none + ", from the given state on"},
		{q: from("unused", "counted"), want: "yes, from an assumed state that no run reaches at these constants (2)"},
		{
			q:    from(`counted /\ ~voted`, "left"),
			want: "the given situation cannot occur, with up to 2 rounds and up to 1 crash",
		},
		{q: from("round = 3", "round' > round"), want: "yes, in this model's steps, with --rounds 4 (1)"},
		{q: from("round = 4", "round' > round"), want: noRoom + ", in this model's steps"},
		{
			q:    asking.Question{After: strings.Fields("Tick Tick Tick"), Reach: []string{"round = 4"}},
			want: "yes, with --rounds 4 (1)",
		},
	} {
		if got := headline(t, pollEntry, c.fixed, c.q); got != c.want {
			t.Errorf("%+v at %v:\ngot  %s\nwant %s", c.q, c.fixed, got, c.want)
		}
	}
}

// A second crash can occur once the bound allows it, so the headline must not include that bound.
func TestInvalidStartKeepsItsScope(t *testing.T) {
	q := asking.Question{Given: []string{`faults = 2 /\ round = 3`}, Invariants: []string{"counted => sent"}}
	o := explorer.CheckOptions{}
	o.Continue = true
	entry := *pollEntry
	entry.Questions = nil // so that no single raised bound makes room for the given state
	const want = "the given situation cannot occur, with up to 2 rounds and up to 1 crash"
	if got := display.ScopedAnswer(settled(t, &entry, nil, q, o)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRaisedBoundWithoutTrace(t *testing.T) {
	q := asking.Question{Reach: []string{"round = 3", "unused"}}
	const want = "no room for one of the goals; it was found with --rounds 3"
	got := fmt.Sprint(display.Qualifications(settled(t, pollEntry, nil, q, explorer.CheckOptions{})))
	if !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// afterLogs asks for a goal after Raft's logs, and after given values unless they are empty.
func afterLogs(logs, given, goal string) asking.Question {
	q := asking.Question{Situation: logs, Reach: []string{goal}}
	if given != "" {
		q.Given = []string{given}
	}
	return q
}

func TestFlatNo(t *testing.T) {
	logs := asking.Question{Situation: "1 1 3; 1 2 3"} // they violate Log Matching
	if got, want := headline(t, &raft.Protocol, nil, logs), "no, with 3 servers"; got != want {
		t.Errorf("logs alone: got %q, want %q", got, want)
	}
	entry := *pollEntry
	entry.Params = []catalog.Param{
		{Name: "rounds", Max: 4, Default: 2, Counts: "round"}, {Name: "faults", Max: 1, Counts: "crash"},
	}
	if got, want := headline(t, &entry, nil, reach("round = 9")), "no, with 2 rounds and no crashes"; got != want {
		t.Errorf("without bounds: got %q, want %q", got, want)
	}
}

func TestPermissiveSimplification(t *testing.T) {
	entry := *pollEntry
	entry.Simplifications = []catalog.Simplification{{Text: "Anyone may send.", Concerns: []string{"sent"}}}
	entry.Simplifications[0].Permissive = true
	const want = "no run was found with up to 3 rounds and up to 2 crashes"
	if got := headline(t, &entry, nil, reach(`voted /\ ~sent`)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestKnownAnswersOfProtocols(t *testing.T) {
	election := sizes{"nodes": 2, "terms": 1, "log": 1, "crashes": 0}
	oneAcceptor := sizes{"acceptors": 1, "values": 1, "crashes": 0}
	pair := sizes{"nodes": 2, "crashes": 0}
	twoBallots := sizes{"ballots": 2, "values": 2, "crashes": 0}
	const beyondBallots = "undecided, since the model's limit is --ballots 4"
	aborts := from("msgs.commit", "rmState[r2] = aborted")
	stored := aborts
	stored.Method = asking.Checked
	deaf := reach(`\E i \in Server : server[i].role = leader`)
	deaf.Never = []string{"HandleRequestVoteResponse"}
	for _, c := range []struct {
		entry *catalog.Entry
		at    sizes
		q     asking.Question
		want  string
	}{
		{&raft.Protocol, election, deaf, "no run was found with 2 servers"},
		{&raft.Protocol, election, reach("Len(committed) > 0"), "yes"},
		{&paxos.Protocol, twoBallots, from(`maxBal[a1] = 1 /\ maxBal[a2] = 1`, "Accepted(a1, 0, v1)"), "it depends"},
		{&paxos.Protocol, twoBallots, from("Chosen(v1)", "Chosen(v2)"), "no run was found"},
		{
			&paxos.Protocol, twoBallots, from(`Accepted(a1, 0, v1) /\ Accepted(a2, 0, v2)`, "Chosen(v2)"),
			"the given situation cannot occur",
		},

		// Numbers above the bounds.
		{&paxos.Protocol, oneAcceptor, reach("maxVBal[a1] = 10"), beyondBallots},
		{&paxos.Protocol, oneAcceptor, reach("Accepted(a1, 5, v1)"), beyondBallots},
		{&paxos.Protocol, oneAcceptor, reach("~Accepted(a1, 5, v1)"), beyondBallots},
		{&paxos.Protocol, sizes{"acceptors": 1, "ballots": 2}, reach("Accepted(a1, 5, v1)"), "undecided"},
		{&paxos.Protocol, sizes{"acceptors": 1, "ballots": 2}, reach("maxVBal[a1] = 10"), "no run was found"},
		{&raft.Protocol, sizes{"nodes": 1, "log": 0}, reach("server[s1].currentTerm = 5"), "yes, with --terms 5"},
		{&raft.Protocol, sizes{"nodes": 1, "terms": 1}, reach("server[s1].commitIndex = 4"), "yes, with --log 4"},
		{&raft.Protocol, sizes{"nodes": 1, "terms": 1}, reach("server[s1].log[4].term = 1"), "yes, with --log 4"},
		{&raft.Protocol, sizes{"nodes": 1, "log": 1}, reach("Terms(s1) = <<5>>"), "yes, with --terms 5"},
		{&raft.Protocol, sizes{"nodes": 1, "terms": 1}, always("Len(server[s1].log) <= 3"), "no, with --log 4"},
		{&twopc.Protocol, nil, reach("Cardinality(tmPrepared) = 4"), "no run was found with 3 participants"},

		// The decision precedes its message. A stored question keeps the method that overlooked that.
		{&twopc.Protocol, nil, aborts, "no run was found"},
		{&twopc.Protocol, nil, stored, "yes, from an assumed state"},
		{&twopc.Protocol, nil, from(`msgs.commit /\ tmDown`, "rmState[r2] = committed"), "yes ("},
		{&twopc.Protocol, nil, from(`msgs.commit /\ msgs.abort`, "rmState[r2] = aborted"), "the given situation cannot"},

		// s1 does not vote for a shorter log, and an acknowledgement needs the entry.
		{&raft.Protocol, pair, afterLogs("1; -", "", "server[s2].role = leader"), "not in the next election, with"},
		{&raft.Protocol, pair, afterLogs("1; -", "", "server[s1].role = leader"), "yes, in a later state ("},
		{
			&raft.Protocol, pair,
			afterLogs("1; -", `server[s1].role = leader /\ server[s1].matchIndex[s2] = 1`, "server[s1].commitIndex = 1"),
			"yes, in a later state, from an assumed state",
		},
	} {
		if got := headline(t, c.entry, c.at, c.q); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: got %q, want %q", c.q, got, c.want)
		}
	}
}
