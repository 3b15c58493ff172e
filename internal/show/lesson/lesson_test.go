package lesson_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/lesson"
	"github.com/mcheck/mcheck/models"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func entry(name string) *catalog.Entry {
	all := models.All()
	return all[slices.IndexFunc(all, func(e catalog.Entry) bool { return e.Name == name })].Current()
}

// recorded replays the finite counterexample that a model's tests have recorded for a bug.
func recorded(t *testing.T, e *catalog.Entry, bug string) (display.Run, *explorer.Behaviour) {
	t.Helper()
	text := must(os.ReadFile(filepath.Join("../../../models", e.Name, "testdata", bug+".txt")))
	c := must(e.Constants(nil, bug))
	v := &explorer.Behaviour{Kind: explorer.Safety}
	v.Property = e.Bugs[slices.IndexFunc(e.Bugs, func(b catalog.Bug) bool { return b.Name == bug })].Violates
	if v.Property == "" || strings.Contains(string(text), "forever") {
		v.Kind = explorer.Deadlock
	}
	g := behaviour.NewGuide(must(must(e.New(c)).Untyped().Compile(behaviour.OptionsFor(v))))
	path, _, err := g.Follow(must(display.ReadTrace(strings.NewReader(string(text)))).Labels, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	v.Trace = must(g.Trace(path))
	return blamed(t, e, c, v), v
}

func blamed(t *testing.T, e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour) display.Run {
	t.Helper()
	run := display.Run{Result: &explorer.Result{Violations: []*explorer.Behaviour{v}}}
	if err := run.Blame(e, c); err != nil {
		t.Fatal(err)
	}
	return run
}

func TestEveryLessonIsFound(t *testing.T) {
	slowtest.Skip(t)
	for _, e := range models.All() {
		for _, bug := range e.Bugs {
			l, c := adequacy.Lesson(&e, bug.Name), must(e.Current().Constants(nil, bug.Name))
			if l == nil {
				continue
			}
			differs := l.Steps != nil || l.Property != "" && l.Property != bug.Violates
			for name, value := range l.Values {
				differs = differs || c.Values[name] != value
			}
			v := &explorer.Behaviour{Property: bug.Violates}
			if found := lesson.Find(t.Context(), &e, c, explorer.CheckOptions{}, v); (found != nil) != differs {
				t.Errorf("%s %s: lesson found: %v, want %v", e.Name, bug.Name, found != nil, differs)
			}
		}
	}
}

func TestLessonYieldsToTheUser(t *testing.T) {
	e, v := entry("pbft"), &explorer.Behaviour{Property: "PreparedUnique"}
	c := must(e.Constants(nil, "too-few-replicas"))
	found := lesson.Find(t.Context(), e, c, explorer.CheckOptions{}, v)
	if found == nil || found.Violation().Property != "Agreement" {
		t.Fatalf("got %v, want a disagreement", found)
	}
	for _, asked := range []explorer.CheckOptions{
		{Properties: []string{v.Property}}, {Options: explorer.Options{From: []string{"Step"}}},
	} {
		if lesson.Find(t.Context(), e, c, asked, v) != nil {
			t.Errorf("got a lesson for %+v", asked)
		}
	}
	found = lesson.Find(t.Context(), e, c.With("views", 1), explorer.CheckOptions{}, v)
	if found != nil && found.Constants.Int("views") != 1 {
		t.Error("the lesson has replaced the user's constants")
	}
}

// A function that panics or names no node would silently draw nothing.
func TestDeclaredArrowsAreDrawn(t *testing.T) {
	slowtest.Skip(t)
	for _, all := range models.All() {
		e := all.Current()
		declaresArrows := func(bug catalog.Bug) bool {
			return must(e.New(must(e.Constants(nil, bug.Name)))).Untyped().Learns != nil
		}
		if !slices.ContainsFunc(e.Bugs, declaresArrows) {
			continue
		}
		if !slices.ContainsFunc(e.Bugs, func(bug catalog.Bug) bool {
			_, v := recorded(t, e, bug.Name)
			return slices.ContainsFunc(v.Trace, func(s explorer.Step) bool { return behaviour.Learned(&s) != nil })
		}) {
			t.Errorf("no counterexample of %s has one of its arrows", e.Name)
		}
	}
}

func TestContrast(t *testing.T) {
	for _, c := range []struct{ model, bug, step, want string }{
		{"zab", "epoch-first", "s2 records epoch 2", "in the correct protocol, s2 adopts s1's history"},
		{"paxos", "lowest-vote", "requests for v1", "the proposer of ballot 2 sends accept requests for v2"},
		{"paxos", "vote-no-promise", "without raising", "in ballot 1, which sets maxBal[a2] to 1"},
		{"raft", "forget-vote", "s3 restarts", "which keeps s3's votedFor at s1"},
		{"rabbitmq", "auto-ack", "delivers m1", "it empties queue; the correct protocol sets c1's unacked to [m1]"},
		{"ffg", "double-vote", "root to b1", "does not allow this step"},
	} {
		run, v := recorded(t, entry(c.model), c.bug)
		d := run.Divergences[v]
		d.Expected = "" // as for a model that declares nothing
		if c.model == "rabbitmq" {
			d.Right.Sentence = d.Step.Sentence
		}
		if got := display.Contrast(v.Trace, d); !strings.Contains(got, c.want) || !strings.Contains(d.Step.Sentence, c.step) {
			t.Errorf("%s: got %q: %q; want %q: %q", c.bug, d.Step.Sentence, got, c.step, c.want)
		}
	}
}

// The trace that a search finds elects the leader of term 2 first, and commits last. The paper does neither.
func TestFigure8IsInThePapersOrder(t *testing.T) {
	run, v := recorded(t, entry("raft"), "commit-old-term")
	shown := lesson.Order(t.Context(), run, v)
	var got []string
	for k, step := range shown.Behaviour.Trace {
		if step.Label != v.Trace[shown.Was[k]].Label {
			t.Errorf("step %d is %s, but was not step %d", k, step.Label, shown.Was[k])
		}
		if slices.Contains([]string{"BecomeLeader", "ClientRequest", "AdvanceCommitIndex"}, step.Action) {
			got = append(got, step.Label)
		}
	}
	want := "BecomeLeader(s1) ClientRequest(s1) BecomeLeader(s2) ClientRequest(s2) " +
		"BecomeLeader(s1) AdvanceCommitIndex(s1) BecomeLeader(s2)"
	if strings.Join(got, " ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
	if last := len(v.Trace) - 1; !shown.Behaviour.Trace[last].State.Equal(v.Trace[last].State) {
		t.Error("the reordered trace ends in another state")
	}
}

func TestDoubleVoteDuringAPartition(t *testing.T) {
	e := entry("raft")
	run, v := recorded(t, e, "double-vote")
	if got := figure.Partitions(v, figure.Blame(run, v)); got != "" {
		t.Errorf("the candidates vote for each other and s3 takes no step, but got %q", got)
	}
	found := lesson.Find(t.Context(), e, must(e.Constants(nil, "double-vote")), explorer.CheckOptions{}, v)
	v = found.Violation()
	got := figure.Partitions(v, figure.Blame(blamed(t, e, found.Constants, v), v))
	if want := "s3 is cut off in steps 1 to 5; s1 is cut off in steps 7 to 10."; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Nothing is sent to r2 before the decision, which is still on its way at the end.
func TestMessageInFlightIsNotAPartition(t *testing.T) {
	e, v := entry("twopc"), &explorer.Behaviour{Kind: explorer.Deadlock}
	model := must(e.New(must(e.Constants(nil, ""))))
	g := behaviour.NewGuide(must(model.Untyped().Compile(behaviour.OptionsFor(v))))
	path, _, err := g.Follow(strings.Fields("RMPrepare(r1) TMRcvPrepared(r1) RMPrepare(r2) TMRcvPrepared(r2) "+
		"RMPrepare(r3) TMRcvPrepared(r3) TMCommit RMRcvCommitMsg(r1)"), nil, nil)
	v.Trace = must(g.Trace(must(path, err)))
	if got := figure.Partitions(v, figure.Options{Complete: true}); got != "" {
		t.Errorf("got %q, want no partition", got)
	}
}
