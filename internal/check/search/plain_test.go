package search

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

// editedElection returns a copy of an election by majority that has another quorum.
func editedElection(quorum func(nodes int) int) *catalog.Entry {
	e := electing(quorum)
	e.Original = electing(func(nodes int) int { return nodes/2 + 1 })
	e.Sources = fstest.MapFS{}
	catalog.SetCopy(e, &catalog.Copy{FS: e.Sources, Changes: []catalog.Change{{Part: variant.Rules}}})
	return e
}

// retryingByDefault returns a copy of the poll whose plain check has a retry. A large cluster with failures has none.
func retryingByDefault(change string) *catalog.Entry {
	e := polling.Copy(change)
	e.Params[2].Default, e.Original.Params[2].Default = 1, 1
	return e
}

// reserved states a result with the kinds of its reservations, and the properties that each leaves undecided.
func reserved(e *catalog.Entry, r *Result) string {
	text := planned(e, r)
	for _, x := range r.Reservations {
		text += fmt.Sprintf("; %s%v", x.Kind, x.Undecided)
	}
	return text
}

func TestThePlainRunIsStretched(t *testing.T) {
	e := editedElection(half)
	for name, req := range map[string]Request{"a check": {}, "a sweep": {Pinned: true}} {
		req.Fixed = values{"nodes": 5}
		r := decidePoll(t, e, "", req)
		expectText(t, name, reserved(e, r), "violated OneWinner at nodes 5")
		if r.Origin == nil || r.Origin.Constants.Int("nodes") != 3 || r.BeforeReplay == 0 {
			t.Errorf("%s: the run comes from %s; want the plain check", name, planned(e, r.Origin))
		}
	}

	// Two votes for each candidate take four steps each, and each candidate wins in one more.
	shortest := decidePoll(t, e, "", Request{Fixed: values{"nodes": 5}, Shortest: true})
	if v := shortest.Violation(); v.Unshortened || len(v.Trace)-1 != 4*4+2 {
		t.Errorf("with Shortest: got %d steps, unshortened = %t; want a shortest run of 18", len(v.Trace)-1, v.Unshortened)
	}
}

func TestThePlainSize(t *testing.T) {
	for _, c := range []struct {
		typed values
		want  string
	}{
		{values{"nodes": 5, "terms": 4, "log": 1}, "nodes 3 terms 3 log 1, within map[log:1]"},
		{values{"nodes": 5, "down": 2}, "nodes 3 terms 3 log 2, within map[]"},
		{values{"nodes": 2, "terms": 4}, "alone"},
		{values{"nodes": 3, "terms": 2}, "alone"}, // it is the plain size within these bounds
	} {
		e, got := &raft.Protocol, "alone"
		at, err := e.Constants(c.typed, "")
		if err != nil {
			t.Fatal(err)
		}
		plan := NewPlan(e, at, Request{Fixed: c.typed})
		if plain, limits, ok := plan.plainSize(plan.parts[0], c.typed); ok {
			got = fmt.Sprint(stated(e, plain), ", within ", limits)
		}
		expectText(t, c.typed, got, c.want)
	}
}

func TestWhatTheOriginalViolatesIsNoReservation(t *testing.T) {
	e := editedElection(func(nodes int) int { return map[int]int{3: 1, 4: 3}[nodes] })
	e.Original = electing(func(nodes int) int { return map[int]int{3: 1, 4: 4}[nodes] })
	e.Params = append(e.Params, catalog.Param{Name: "rounds", Max: 2, Default: 2})
	e.Original.Params = e.Params
	// The tests of a model vouch for it only at its defaults, so this size is compared.
	r := decidePoll(t, e, "", Request{Fixed: values{"nodes": 4, "rounds": 1}})
	expectText(t, "four", reserved(e, r), "holds at nodes 4 rounds 1")
}

// Only the form without failures reaches the goal.
func TestAQuestionIsAskedWithoutDownToo(t *testing.T) {
	e := polling.Entry()
	build := e.New
	e.New = func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := build(c)
		if err != nil {
			return nil, err
		}
		m := *model.Untyped()
		never := spec.Reachable(asking.Goal, func(*struct{}) bool { return false })
		goal := spec.Model[struct{}]{Properties: []spec.Property[struct{}]{never}}.Untyped().Properties[0]
		if canFinish := variant.Property(&m, "CanFinish"); canFinish != nil {
			goal = canFinish.Copy()
			goal.Name = asking.Goal
		}
		m.Properties = []*machine.Property{goal}
		return entries.Questioned{Checkable: rungQuestion{Checkable: &m}}, nil
	}
	catalog.SetAsked(e, &catalog.Asked{Question: asking.Question{Reach: []string{"done"}, Method: asking.Latest}})
	req := Request{Options: explorer.CheckOptions{Show: asking.Goal}, Fixed: values{"down": 1}}
	expectText(t, "goal", reserved(e, decidePoll(t, e, "", req)), "shown at nodes 3")
}

// checkpointedQuestion records whether the further searches of a question would write checkpoints.
type checkpointedQuestion struct {
	rungQuestion
	writes *bool
}

func (q checkpointedQuestion) Settle(_ context.Context, _ *catalog.Entry, first *Result, req Request) *Result {
	*q.writes = req.Options.Checkpoints != nil
	return first
}

func TestLargerBoundsOfAQuestionKeepTheCheckpoint(t *testing.T) {
	e, writes := polling.Entry(), true
	build := e.New
	e.New = func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := build(c)
		return entries.Questioned{Checkable: checkpointedQuestion{rungQuestion{Checkable: model}, &writes}}, err
	}
	catalog.SetAsked(e, &catalog.Asked{Question: asking.Question{Method: asking.Latest}})
	var req Request
	req.Options.Checkpoints = &explorer.Checkpoints{Dir: t.TempDir()}
	if decidePoll(t, e, "", req); writes {
		t.Error("larger bounds are not searched, or their searches overwrite the checkpoint")
	}
}

// A checkpoint cannot store a certificate, so the second search of a copy has none.
func TestACheckpointSkipsNoCertificate(t *testing.T) {
	e := raft.Protocol
	e.Original = &raft.Protocol
	req := Request{Fixed: values{"terms": 3, "log": 0}}
	req.Options.Checkpoints = &explorer.Checkpoints{Dir: t.TempDir()}
	if r := decidePoll(t, &e, "", req).AsSearched(); !r.Options.Certify || r.Verdict != explorer.Holds {
		t.Errorf("got %s, certified = %t; want a certified search that holds", planned(&e, r), r.Options.Certify)
	}
}

func TestReservationsOfProgressReachTheVerdict(t *testing.T) {
	e := polling.Entry()
	plan := NewPlan(e, variant.Defaults(e), withLiveness(nil))
	if err := plan.execute(t.Context()); err != nil {
		t.Fatal(err)
	}
	plan.parts[1].result.reserve("of_progress", "something is amiss")
	expectText(t, "both", reserved(e, plan.combine()), "holds at nodes 3, live at nodes 3 timed down 1; of_progress[]")
}

func TestARunThatDoesNotStretchIsTheResult(t *testing.T) {
	// One vote wins among three, but the quorum is a majority of any other number.
	e := editedElection(func(nodes int) int { return map[int]int{2: 2, 3: 1, 4: 3, 5: 3}[nodes] })
	var early string
	req := Request{Fixed: values{"nodes": 4}, Blocking: true, Interim: func(r *Result) { early = planned(e, r) }}
	r := decidePoll(t, e, "", req)
	expectText(t, "four", reserved(e, r), "violated OneWinner at nodes 3; other_size[]")
	expectText(t, "text", r.Reservations[0].Text,
		"mcheck chose --nodes 3 to find this, since your size (--nodes 4) holds")
	if r.AsSearched().Progress != nil {
		t.Error("the progress of an unsafe edit was searched")
	}
	expectText(t, "announced", early, "violated OneWinner at nodes 3")
	row := decidePoll(t, e, "", Request{Fixed: values{"nodes": 4}, Pinned: true})
	expectText(t, "a row", reserved(e, row), "violated OneWinner at nodes 4; edit_fails_elsewhere[OneWinner]")

	smaller := decidePoll(t, e, "", Request{Fixed: values{"nodes": 2}})
	expectText(t, "two", reserved(e, smaller), "violated OneWinner at nodes 3; other_size[]")
}

func TestFailuresHideNoUnsafeEdit(t *testing.T) {
	large := values{"nodes": 5, "down": 2}
	withCheckpoint := withLiveness(values{"down": 1})
	withCheckpoint.Options.Checkpoints = &explorer.Checkpoints{Dir: t.TempDir()}
	for _, c := range []struct {
		change string
		req    Request
		want   string
	}{
		{polling.Retried, withLiveness(large), "violated OneEach at nodes 5 retries 1; other_size[]"},
		{polling.Tidy, withLiveness(large), "incomplete at nodes 5, live at nodes 5 timed down 2; lowered_bounds[OneEach]"},
		// A typed bound does not limit the search for harm.
		{polling.Retried, withLiveness(values{"nodes": 5, "down": 2, "retries": 0}),
			"violated OneEach at nodes 3 retries 1; other_size[]"},
		{polling.Retried, withCheckpoint, "violated OneEach at nodes 3 retries 1"},
	} {
		e := retryingByDefault(c.change)
		expectText(t, fmt.Sprint(c.change, c.req.Fixed), reserved(e, decidePoll(t, e, "", c.req)), c.want)
	}
	e := polling.Copy(polling.Retried)
	expectText(t, "the form for progress", reserved(e, decidePoll(t, e, "", withLiveness(values{"timed": 1}))),
		"violated OneEach at nodes 3 retries 1; other_size[]")
}

// The edit blocks at once, and only a further size shows that it is unsafe too.
func TestBlockingHidesNoUnsafeEdit(t *testing.T) {
	e := polling.Copy(polling.Unanimous)
	blocking, unsafe := e.New, polling.Copy(polling.Retried).New
	e.New = func(c catalog.Constants) (catalog.Checkable, error) {
		if c.Bool("timed") {
			return blocking(c)
		}
		return unsafe(c)
	}
	expectText(t, "with failures", reserved(e, decidePoll(t, e, "", withLiveness(values{"down": 1}))),
		"violated OneEach at nodes 3 retries 1; other_size[]")
	expectText(t, "without", reserved(e, decidePoll(t, e, "", withLiveness(nil))),
		"violated OneEach at nodes 3 retries 1; other_size[]")
}

const builtInSymbol = "github.com/mcheck/mcheck/models/polling.Protocol"

// The tests of a built-in model cover its usual bounds.
func TestLoweredBoundsOfABuiltInModel(t *testing.T) {
	e := polling.Entry()
	e.Params[2].Default = 1
	const searches = " at nodes 5, live at nodes 5 timed down 2"
	const lowered = "incomplete" + searches + "; lowered_bounds[OneEach]"
	for symbol, want := range map[string]string{
		"": lowered, "example.com/own.Protocol": lowered, builtInSymbol: "holds" + searches,
	} {
		e.Symbol = symbol
		r := decidePoll(t, e, "", withLiveness(values{"nodes": 5, "down": 2}))
		expectText(t, symbol, reserved(e, r), want)
		if !r.Live.Lowered {
			t.Errorf("%q: the headline would say that the model is safe", symbol)
		}
	}
}

func TestARowOfASweepKnowsOfOtherSizes(t *testing.T) {
	e := polling.Copy(polling.Retried)
	r := decidePoll(t, e, "", Request{Fixed: values{"nodes": 3}, Pinned: true})
	expectText(t, "row", reserved(e, r), "violated OneEach at nodes 3; edit_fails_elsewhere[OneEach]")
}

func TestOneSearchHasTheCheckpoint(t *testing.T) {
	e := polling.Entry()
	for _, c := range []struct {
		req  Request
		want string
	}{
		{withLiveness(nil), "code, none"},
		{withLiveness(values{"down": 1}), "none, code"},
		// The facts of the checkpoint name the typed constants, and this search has others.
		{withProperties(values{"down": 1}, "OneEach"), "code with --nodes 3 --timed=false --retries 0"},
	} {
		c.req.Options.Checkpoints = &explorer.Checkpoints{Sources: "code"}
		at, err := e.Constants(c.req.Fixed, "")
		if err != nil {
			t.Fatal(err)
		}
		plan := NewPlan(e, at, c.req)
		var got []string
		for _, x := range plan.parts {
			if own := plan.requestFor(x).Options.Checkpoints; own != nil {
				got = append(got, own.Sources)
			} else {
				got = append(got, "none")
			}
		}
		expectText(t, c.req.Fixed, strings.Join(got, ", "), c.want)
	}
}

// The search for safety comes first, and the checkpoint belongs to that for progress.
func TestAStopDuringSafetyLeavesACheckpoint(t *testing.T) {
	dir, req := t.TempDir(), withLiveness(values{"down": 1})
	req.Options.Checkpoints, req.Options.MaxStates = &explorer.Checkpoints{Dir: dir}, 2
	r := decidePoll(t, polling.Entry(), "", req)
	if files, err := os.ReadDir(dir); err != nil || len(files) == 0 || r.Verdict != explorer.Incomplete {
		t.Errorf("got %s, the files %v and the error %v; want an incomplete check with a checkpoint", r.Verdict, files, err)
	}
}

func TestReservationsOfOneSearch(t *testing.T) {
	e := polling.Entry()
	e.Symbol = builtInSymbol
	for _, c := range []struct {
		bug  string
		req  Request
		want string
	}{
		{"", Request{}, "holds at nodes 3"},
		{polling.Unanimous, Request{}, "incomplete at nodes 3; bug_not_exposed[]"},
		{"", Request{Selected: true}, "holds at nodes 3; selected_properties[]"},
		{"", withLiveness(values{"timed": 1}), "holds at nodes 3 timed; only_progress[]"},
	} {
		expectText(t, c.want, reserved(e, decidePoll(t, e, c.bug, c.req)), c.want)
	}

	r := decidePoll(t, &raft.Protocol, "", Request{Fixed: values{"nodes": 2, "timers": int(raft.SettlingTimers)}})
	if _, undecided := r.Reservations.Undecided("ElectionSafety"); !undecided {
		t.Errorf("got %s; want ElectionSafety undecided in a form for progress", reserved(&raft.Protocol, r))
	}
}
