package explore_test

import (
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/spec"
)

func answer(t *testing.T, s *explore.Service, r explore.Request) *explore.View {
	t.Helper()
	v, err := s.Answer(t.Context(), r)
	if err != nil {
		t.Fatalf("%+v: %v", r, err)
	}
	return v
}

// again asks for what a view shows.
func again(v *explore.View) explore.Request {
	return explore.Request{Model: v.Model, Constants: v.Constants, Bug: v.Bug, Path: v.Path}
}

// TestWalks: in every model, whichever steps are chosen, the state that is shown is the one that the choice had promised, and the
// link to it leads there again.
func TestWalks(t *testing.T) {
	entries := models.All()
	s := explore.NewService(entries)
	random := rand.New(rand.NewPCG(1, 2))
	for _, e := range entries {
		v := answer(t, s, explore.Request{Model: e.Name})
		for range 12 {
			if len(v.Next) == 0 {
				break
			}
			chosen := v.Next[random.IntN(len(v.Next))]
			request := again(v)
			request.Path = chosen.Path
			v = answer(t, s, request)
			got := v.Steps[len(v.Steps)-1]
			chosen.Receives = nil // of the state before
			if diff := cmp.Diff(chosen, got); diff != "" {
				t.Fatalf("%s: (-chosen +taken):\n%s", e.Name, diff)
			}
			if diff := cmp.Diff(v, answer(t, s, again(v))); diff != "" {
				t.Fatalf("%s: (-shown +shown again):\n%s", e.Name, diff)
			}
		}
	}
}

// TestFind: what is found is where the path leads, and the wrong step is marked.
func TestFind(t *testing.T) {
	s := explore.NewService(models.All())
	v := answer(t, s, explore.Request{Model: "raft", Bug: "double-vote", Find: "ElectionSafety"})
	if len(v.Steps) != 11 || len(v.Steps[10].Violated) != 1 || !strings.HasPrefix(v.Answer, "ElectionSafety is violated") {
		t.Errorf("%d steps, the last is %+v: %s", len(v.Steps), v.Steps[len(v.Steps)-1], v.Answer)
	}
	if wrong := slices.IndexFunc(v.Steps, func(s explore.Step) bool { return s.Wrong != "" }); wrong != 5 || !strings.Contains(v.Steps[5].Wrong, "votedFor is null") {
		t.Errorf("state %d comes from the wrong step, want the sixth", wrong+1)
	}
	v = answer(t, s, explore.Request{Model: "raft", Constants: map[string]string{"terms": "1", "log": "0"}, Find: "SomeLeader"})
	if last := v.Steps[len(v.Steps)-1]; !slices.Contains(last.Shown, "SomeLeader") || last.Label != "BecomeLeader(s1)" {
		t.Errorf("the way to a leader ends in %+v", last)
	}
	v = answer(t, s, explore.Request{Model: "mapreduce", Bug: "no-timeout", Find: explore.Anything})
	if !v.Refuted || !strings.Contains(v.Answer, "the system stays in state") {
		t.Errorf("a mistake that only a temporal property shows is answered by: %s", v.Answer)
	}
	v = answer(t, s, explore.Request{Model: "twopc", Find: explore.Anything})
	if len(v.Steps) != 1 || v.Refuted ||
		v.Answer != "No violation in any reachable state (288 distinct states explored in twopc with "+
			strings.TrimPrefix(v.Title, "twopc with ")+"). "+
			"Shown: no participant commits while another aborts (TCConsistent); "+
			"a participant commits only when all are prepared (CommitNeedsAllPrepared). "+
			"Network: messages may be lost, delayed, duplicated and reordered. "+
			"Not checked unless selected: TCommit, Termination." {
		t.Errorf("%d steps: %s", len(v.Steps), v.Answer)
	}
}

// TestFindAsPrinted checks that the run is the model's lesson, in which s2 elects two leaders, and not a shortest one.
func TestFindAsPrinted(t *testing.T) {
	s := explore.NewService(models.All())
	v := answer(t, s, explore.Request{Model: "raft", Bug: "double-vote", Find: explore.AsPrinted})
	if len(v.Steps) != 12 || v.Steps[9].Wrong == "" || !strings.Contains(v.Answer, "s1 and s3 both hold") {
		t.Errorf("%d states: %s", len(v.Steps), v.Answer)
	}
	v = answer(t, s, explore.Request{Model: "raft", Bug: "same-timeout", Find: explore.AsPrinted})
	if !v.Refuted || !strings.Contains(v.Answer, "repeat forever") {
		t.Errorf("a loop with growing terms is answered by: %s", v.Answer)
	}
}

// TestMemory: a search that takes too much memory says so, and what it has not looked at is not said to be right.
func TestMemory(t *testing.T) {
	s := explore.NewService(models.All())
	s.Memory = 1
	v := answer(t, s, explore.Request{Model: "raft", Find: explore.Anything})
	if v.Refuted || !strings.HasPrefix(v.Answer, "Not found in ") || !strings.Contains(v.Answer, "memory") {
		t.Errorf("the answer is %s", v.Answer)
	}
}

// TestNear: what is near a path can be shown without the service.
func TestNear(t *testing.T) {
	s := explore.NewService(models.All())
	r := explore.Request{Model: "raft", Bug: "double-vote", Path: "0.0.0"}
	near, err := s.Near(t.Context(), r, 10)
	if err != nil || len(near) != 10 {
		t.Fatalf("%d states are near, %v", len(near), err)
	}
	v := answer(t, s, r)
	for _, step := range append(v.Steps, v.Next[0]) {
		r.Path = step.Path
		if diff := cmp.Diff(answer(t, s, r), near[step.Path]); diff != "" {
			t.Errorf("%s: (-asked for +near):\n%s", step.Label, diff)
		}
	}
	near, err = s.Near(t.Context(), again(v), 2)
	if err != nil || len(near) != 2 || near[v.Path] == nil || near[v.Steps[0].Path] == nil {
		t.Errorf("of a longer path are near: %v, %v, want both ends", slices.Collect(maps.Keys(near)), err)
	}
}

// TestNearBeginning: where the initial state is to be chosen, that choice is near, too.
func TestNearBeginning(t *testing.T) {
	near, err := explore.NewService([]catalog.Entry{several}).Near(t.Context(), explore.Request{Model: "several"}, 10)
	if err != nil || len(near) != 6 || len(near[""].Next) != 2 {
		t.Errorf("%d states are near, %v, want the choice and five states", len(near), err)
	}
}

type state struct{ N int8 }

// several is a model with two initial states, a constraint and a deadlock.
var several = catalog.Single(spec.Model[state]{
	Name: "several", Init: spec.Only(state{1}, state{2}),
	Actions: []spec.Action[state]{spec.Do("Grow", func(s *state) bool {
		if s.N == 4 {
			return false
		}
		s.N += 2
		return true
	})},
	Constraints: []spec.Constraint[state]{{Name: "small", Holds: func(s *state) bool { return s.N < 5 }}},
})

// TestEnds: the initial state can be chosen, and a state without choices says why.
func TestEnds(t *testing.T) {
	s := explore.NewService([]catalog.Entry{several})
	v := answer(t, s, explore.Request{Model: "several"})
	if len(v.Steps) != 0 || len(v.Next) != 2 || v.Next[1].Changes != "n = 2" {
		t.Fatalf("%d steps and the choices %+v, want none and the two initial states", len(v.Steps), v.Next)
	}
	for path, end := range map[string]string{"0.0": "", "0.0.0": "constraint", "1.0": "Deadlock"} {
		v := answer(t, s, explore.Request{Model: "several", Path: path})
		if len(v.Steps) != len(strings.Split(path, ".")) || !strings.Contains(v.End, end) || (v.End == "") != (end == "") {
			t.Errorf("path %s: %d steps, and the end %q, want %q", path, len(v.Steps), v.End, end)
		}
	}
}

// TestRetrace: a trace goes on where the model stutters, and ends where a constraint excludes the state, which is said.
func TestRetrace(t *testing.T) {
	s := explore.NewService([]catalog.Entry{several})
	v, err := s.Retrace(explore.Request{Model: "several"}, &display.Saved{Labels: []string{"Grow", explorer.Stutters}})
	if err != nil || len(v.Steps) != 2 {
		t.Errorf("%v, want a view of 2 steps", err)
	}
	_, err = s.Retrace(explore.Request{Model: "several"}, &display.Saved{Labels: []string{"Grow", "Grow", "Grow"}})
	if astray, ok := errors.AsType[*explorer.AstrayError](err); !ok || astray.At != 3 || astray.Constraint != "small" {
		t.Errorf("%v, want that a constraint refuses the third step", err)
	}
}

// TestRequests: what is wrong with a request is told in a line.
func TestRequests(t *testing.T) {
	s := explore.NewService(models.All())
	for want, r := range map[string]explore.Request{
		`unknown model "rift"`:                {Model: "rift"},
		`1..7`:                                {Model: "raft", Constants: map[string]string{"nodes": "99"}},
		`raft: unknown bug "x"`:               {Model: "raft", Bug: "x"},
		`"77", but there are 3 choices`:       {Model: "raft", Path: "0.77"},
		`the model has changed`:               {Model: "raft", Path: "0.0-000"},
		`unknown property "Safety"; expected`: {Model: "raft", Find: "Safety"},
	} {
		if _, err := s.Answer(t.Context(), r); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%+v: error %v, want %s", r, err, want)
		}
	}
}

func TestLongPathIsRejected(t *testing.T) {
	r := explore.Request{Model: "several", Path: "0" + strings.Repeat(".0", explore.MaxPathSteps+1)}
	_, err := explore.NewService([]catalog.Entry{several}).Answer(t.Context(), r)
	if err == nil || err.Error() != "the path has 10001 steps; the limit is 10000" {
		t.Errorf("got error %v", err)
	}
}

func TestSwitchThatIsOffIsOmitted(t *testing.T) {
	s := explore.NewService(models.All())
	for on, want := range map[string][]string{"false": {"faulty-primaries"}, "true": nil} {
		v := answer(t, s, explore.Request{
			Model: "pbft", Constants: map[string]string{"requests": "1", "faulty-primaries": on},
		})
		if !slices.Equal(v.Omitted, want) {
			t.Errorf("faulty-primaries = %s: %q are omitted; want %q", on, v.Omitted, want)
		}
	}
}
