package explore_test

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/internal/ui/web"
	"github.com/mcheck/mcheck/models"
)

// served returns the service of mcheck explore --web, which reads questions.
func served(t *testing.T) (service *explore.Service) {
	t.Helper()
	ctx := web.WithVisitor(t.Context(), func(_ context.Context, s *explore.Service) error {
		service = s
		return nil
	})
	var out bytes.Buffer
	program := &cli.Program{Models: models.All()}
	if status := program.Run(ctx, []string{"mcheck", "explore", "raft", "--web"}, nil, &out, &out); status != 0 {
		t.Fatal(out.String())
	}
	return service
}

// inquire asks whether a condition can become true, and checks that a run that is shown continues the user's.
func inquire(t *testing.T, s *explore.Service, r explore.Request, condition string) *explore.View {
	t.Helper()
	before := answer(t, s, r)
	r.Question = &explore.Question{Reach: condition}
	v := answer(t, s, r)
	if last := len(before.Steps) - 1; len(v.Steps) <= last || v.Steps[last].Path != before.Path {
		t.Errorf("%s: the run for %s does not continue %s: %s", r.Model, condition, before.Path, v.Path)
	}
	return v
}

// TestQuestionKeepsTheInitialState begins in the second initial state of every model that has one.
func TestQuestionKeepsTheInitialState(t *testing.T) {
	slowtest.Skip(t)
	// These are true in the first initial state and false in the second, and no single step changes that.
	onlyInFirst := map[string]string{
		"algorand": `step < 0 /\ vote[u3] = empty`, "chord": `n3 \in base`, "hashring": "hash = 1",
		"kafka": "epochs[1].leader = b1", "membership": `s1 \in configs[1].old \cup configs[1].new`,
		"pbft":          "faulty = {r1}",
		"primarybackup": "views[1].backup = s2", "ring": "~nodes[n1].initiator", "shardkv": "configs[1][s2] = g1",
	}
	s := served(t)
	for _, e := range models.All() {
		r := explore.Request{Model: e.Name, Stage: true}
		start := answer(t, s, r)
		if len(start.Steps) > 0 {
			continue
		}
		condition := onlyInFirst[e.Name]
		if condition == "" {
			t.Errorf("%s has several initial states, and no condition that tells them apart", e.Name)
			continue
		}
		r.Path = start.Next[1].Path
		for _, r.Path = range []string{r.Path, answer(t, s, r).Next[0].Path} {
			s.Time = 0
			if v := inquire(t, s, r, "~("+condition+")"); !strings.Contains(v.Answer, "already so in the state") {
				t.Errorf("%s at %s: got %q for the opposite of %s", e.Name, r.Path, v.Answer, condition)
			}
			s.Time = 200 * time.Millisecond // "undecided" will do, and a complete search can be long
			if v := inquire(t, s, r, condition); v.Reached && v.Path == r.Path {
				t.Errorf("%s at %s: got %q for %s", e.Name, r.Path, v.Answer, condition)
			}
		}
	}
}

// TestQuestionAfterAChoice begins with the leader b2. The leader of an epoch never changes, and a new epoch can begin.
func TestQuestionAfterAChoice(t *testing.T) {
	s := served(t)
	r := explore.Request{Model: "kafka", Constants: map[string]string{"epochs": "2"}, Stage: true, Path: "1.0"}
	for _, r.Down = range [][]explore.Outage{nil, {{Node: "b3"}}} {
		if v := inquire(t, s, r, "epochs[1].leader = b1"); v.Reached || !strings.HasPrefix(v.Answer, "No") {
			t.Errorf("%+v: got %q, want no", r.Down, v.Answer)
		}
		if v := inquire(t, s, r, "brokers[b1].epoch = 2"); !v.Reached {
			t.Errorf("%+v: got %q, want a run", r.Down, v.Answer)
		}
	}
}

// TestRunFromAnotherStateIsRefused uses a Poser that forgets the user's step, so that no search can begin after it.
func TestRunFromAnotherStateIsRefused(t *testing.T) {
	s := served(t)
	pose := s.Pose
	s.Pose = func(e *catalog.Entry, q explore.Question) (*catalog.Entry, map[string]int, error) {
		q.Setting.After = nil
		return pose(e, q)
	}
	r := explore.Request{Model: "kafka", Path: "1.0", Question: &explore.Question{Reach: "Len(epochs) = 1"}}
	if v, err := s.Answer(t.Context(), r); err == nil || !strings.Contains(err.Error(), "cannot ask about this state") {
		t.Errorf("got %+v, %v; want a refusal", v, err)
	}
}

// TestQuestionHasRealTerms lets s1 time out until it is in term 10, which the model stores as a small rank.
func TestQuestionHasRealTerms(t *testing.T) {
	slowtest.Skip(t)
	s := served(t)
	r := explore.Request{Model: "raft", Bug: "same-timeout", Stage: true}
	for v := answer(t, s, r); v.Processes[0].Variables[0].Value != "10"; v = answer(t, s, r) {
		r.Path = v.Next[0].Path
	}
	for condition, want := range map[string]string{
		"server[s1].currentTerm = 10": "Yes: it is already so",
		"server[s1].currentTerm = 20": "Yes: a run",
		"server[s1].currentTerm = 1":  "Undecided", // no search can visit all later terms
		// A leader has voted for itself. This question reads no number, so the ranks can answer it.
		`server[s1].role = leader /\ server[s1].votedFor = s2`: "No",
	} {
		if v := inquire(t, s, r, condition); !strings.HasPrefix(v.Answer, want) {
			t.Errorf("%s: got %q, want %s", condition, v.Answer, want)
		}
	}
}
