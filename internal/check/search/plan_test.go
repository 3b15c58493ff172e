package search

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/spec"
)

type values = map[string]int

func withLiveness(typed values) Request {
	return Request{Options: explorer.CheckOptions{Liveness: true}, Liveness: true, Fixed: typed}
}

func withProperties(typed values, names ...string) Request {
	return Request{Options: explorer.CheckOptions{Properties: names}, Fixed: typed}
}

func decidePoll(t *testing.T, e *catalog.Entry, bug string, req Request) *Result {
	t.Helper()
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

// planned states a result, with the constants of its searches and what explains it.
func planned(e *catalog.Entry, r *Result) string {
	if r == nil {
		return "nothing"
	}
	text := string(r.Verdict)
	if v := r.Violation(); v != nil {
		text += " " + v.Property
	}
	text += " at " + stated(e, r.Constants)
	if r.Live != nil {
		text += ", live at " + stated(e, r.Live.Result.Constants)
	}
	if r.Shared != nil {
		text += ", as without the change"
	}
	for _, u := range r.Unfair {
		text += ", without " + declarations(u.Missing)
	}
	return text
}

// Allowing a failure adds runs, so it must not hide a violation of safety, however the check is asked for.
func TestDownHidesNoViolation(t *testing.T) {
	for _, nodes := range []int{3, 5} {
		typed := values{"nodes": nodes, "down": 1}
		sweep := withLiveness(typed)
		sweep.Pinned = true
		for name, req := range map[string]Request{
			"a check": withLiveness(typed), "a sweep": sweep, "without liveness": {Fixed: typed},
			"one property": withProperties(typed, "OneEach"), "two properties": withProperties(typed, "Finishes", "OneEach"),
		} {
			e := polling.Entry()
			got := planned(e, decidePoll(t, e, polling.Retried, req))
			expectText(t, name, got, fmt.Sprintf("violated OneEach at nodes %d retries 1", nodes))
		}
	}
}

func TestOnlyALargeClusterGetsLowerBounds(t *testing.T) {
	e := polling.Entry()
	e.Params[2].Default = 1
	for nodes, want := range map[int]string{2: "nodes 2 retries 1", 3: "nodes 3 retries 1", 5: "nodes 5"} {
		r := decidePoll(t, e, "", withProperties(values{"nodes": nodes, "down": 1}, "OneEach"))
		expectText(t, fmt.Sprint(nodes), stated(e, r.Constants), want)
	}
}

func TestPropertiesChooseTheirForms(t *testing.T) {
	e := polling.Entry()
	both := withLiveness(nil)
	both.Options.Properties = []string{"OneEach"}
	for _, c := range []struct {
		req  Request
		want string
	}{
		{withProperties(values{"nodes": 2}, "Finishes"), "holds at nodes 2 timed"},
		{withProperties(nil, "OneEach"), "holds at nodes 3"},
		{withProperties(nil, "OneEach", "Finishes"), "holds at nodes 3, live at nodes 3 timed down 1"},
		{both, "holds at nodes 3, live at nodes 3 timed down 1"},
	} {
		expectText(t, fmt.Sprint(c.req.Options.Properties), planned(e, decidePoll(t, e, "", c.req)), c.want)
	}
	for _, typed := range []values{{"timed": 0}, {"retries": 1}} {
		at, _ := e.Constants(typed, "")
		if NewPlan(e, at, withProperties(typed, "Finishes")).Has("Finishes") {
			t.Errorf("the plan for Finishes alone drops %v", typed)
		}
	}
}

func TestProgressOfEdits(t *testing.T) {
	lacks := variant.Gap{Edited: "vote", Place: "timedVote", File: "timed.go"}
	lacksAction := variant.Gap{Edited: "Announce", Added: true, Place: "model", File: "timed.go"}
	widened := polling.Copy(polling.Unanimous)
	widened.Liveness = &catalog.Liveness{Live: values{"timed": 1}, Down: "down", Edited: values{"down": 1}}
	const oneDown = " at nodes 3 timed down 1"
	for name, c := range map[string]struct {
		entry *catalog.Entry
		want  string
	}{
		"blocks":           {polling.Copy(polling.Unanimous), "violated Finishes" + oneDown},
		"blocks with five": {polling.Copy(polling.AllButOne), "violated Finishes at nodes 5 timed down 2"},
		"lacks fairness": {
			polling.Copy(polling.Announced), "violated Finishes" + oneDown + `, without spec.WF("Announce")`,
		},
		"lacks the edit":         {polling.Copy(polling.Tidy, lacks), "incomplete" + oneDown},
		"blocks, lacking action": {polling.Copy(polling.Unanimous, lacksAction), "incomplete" + oneDown},
	} {
		e := c.entry
		expectText(t, name+", check", planned(e, decidePoll(t, e, "", withLiveness(nil))), c.want)
		expectText(t, name+", report", planned(e, Progress(t.Context(), e, variant.Defaults(e)).Result), c.want)
	}
	expectText(t, "Edited", planned(widened, decidePoll(t, widened, "", withLiveness(nil))), "violated Finishes"+oneDown)

	e := polling.Copy(polling.AllButOne)
	got := planned(e, decidePoll(t, e, "", withLiveness(values{"nodes": 3})))
	expectText(t, "typed nodes", got, "incomplete at nodes 3, live"+oneDown) // the edit has no effect there
}

func TestWhatFailsAnywayIsNotBlamed(t *testing.T) {
	const want = "violated Finishes at nodes 3 timed down 2, as without the change"
	e := polling.Copy(polling.Tidy)
	expectText(t, "an edit", planned(e, decidePoll(t, e, "", withLiveness(values{"down": 2}))), want)

	// At a size that nobody typed, such a run is no verdict at all.
	e.Original.Bugs = []catalog.Bug{{Name: "crowd", Violates: "Finishes", Exposed: values{"timed": 1, "down": 2}}}
	got := planned(e, decidePoll(t, e, "", withLiveness(nil)))
	expectText(t, "a further size", got, "holds at nodes 3, live at nodes 3 timed down 1")

	// It does not hide what the edit does to safety either.
	e = polling.Copy(polling.Retried)
	got = planned(e, decidePoll(t, e, "", withLiveness(values{"down": 2})))
	expectText(t, "an unsafe edit", got, "violated OneEach at nodes 3 retries 1")

	e = polling.Entry()
	e.Symbol = builtInSymbol
	expectText(t, "a bug", planned(e, decidePoll(t, e, polling.Unanimous, withLiveness(values{"down": 2}))), want)
}

func TestFairnessLacksTheEdit(t *testing.T) {
	e := polling.Copy(polling.Tidy, variant.Gap{Edited: "vote"})
	at := variant.Defaults(e).With("timed", 1)
	model, _ := Make(e, at)
	needs, _, err := Fairness(t.Context(), e, at, "Finishes", Request{Model: model})
	if err != nil || needs.Result.Verdict != explorer.Incomplete || needs.Minimal != nil {
		t.Errorf("got %+v, %v; want an incomplete result without conditions", needs, err)
	}
}

// A cluster that survives no failure is not refuted by one that nobody typed.
func TestNoFailureToSurvive(t *testing.T) {
	e := polling.Entry()
	e.Liveness.Live = values{"timed": 1, "down": 1}
	build := e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		return build(c.With("timed", min(1, c.Int("down"))))
	}
	r := decidePoll(t, e, "", withLiveness(values{"nodes": 2})).AsSearched()
	expectText(t, "two nodes", planned(e, r), "holds at nodes 2")
}

func TestOnlyHoldingPartsHold(t *testing.T) {
	e := polling.Entry()
	result := func(v explorer.Verdict) *Result {
		r := &Result{Result: &explorer.Result{Verdict: v}, Constants: variant.Defaults(e)}
		r.Ledger.Temporal = []explorer.TemporalStatus{{Verdict: v}}
		switch v {
		case "":
			return nil
		case explorer.Violated:
			r.Violations = []*explorer.Behaviour{{Kind: explorer.Safety}}
		default:
		}
		return r
	}
	verdicts := []explorer.Verdict{"", explorer.Holds, explorer.Incomplete, explorer.Violated}
	for _, safe := range verdicts {
		for _, live := range verdicts {
			p := NewPlan(e, variant.Defaults(e), withLiveness(nil))
			p.parts[0].result = result(safe)
			p.parts[1].result = result(live)
			want := explorer.Incomplete
			if safe == explorer.Violated || live == explorer.Violated {
				want = explorer.Violated
			} else if safe == explorer.Holds && live == explorer.Holds {
				want = explorer.Holds
			}
			if r := p.combine(); r.Verdict != want || (r.Live != nil) != (want == explorer.Holds) {
				t.Errorf("%q and %q give %s; want %s", safe, live, planned(e, r), want)
			}
		}
	}
}

func TestUnfinishedSafetyEndsThePlan(t *testing.T) {
	e, req := polling.Entry(), withLiveness(nil)
	req.Options.MaxStates = 1
	r := decidePoll(t, e, "", req)
	expectText(t, "one state", planned(e, r), "incomplete at nodes 3")
	if notes := strings.Join(r.Ledger.Notes.Texts(), "; "); !strings.Contains(notes, "progress was not checked") {
		t.Errorf("the notes are %q", notes)
	}
}

func TestWithdrawalDropsProgress(t *testing.T) {
	e := polling.Entry()
	r := decidePoll(t, e, "", withLiveness(nil))
	r.Withdraw(e, "interrupted")
	expectText(t, "withdrawn", planned(e, r), "incomplete at nodes 3")
}

// An edit that blocks and is unsafe keeps the verdict of a check without --liveness.
func TestHarmComesBeforeBlocking(t *testing.T) {
	e, blocking := polling.Copy(polling.Twice), polling.Copy(polling.Unanimous)
	unsafe := e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Bool("timed") {
			return blocking.New(c)
		}
		return unsafe(c)
	}
	expectText(t, "both", planned(e, decidePoll(t, e, "", withLiveness(nil))), "violated OneEach at nodes 3")
}

func TestHalfAnEditIsNotFollowed(t *testing.T) {
	e := polling.Copy(polling.AllButOne, variant.Gap{Edited: "vote"})
	expectText(t, "five", planned(e, decidePoll(t, e, "", withLiveness(nil))), "incomplete at nodes 3 timed down 1")
}

// Here the bug blocks only in the form without failures.
func TestDownKeepsTheFormOfABug(t *testing.T) {
	e := polling.Entry()
	e.Bugs = []catalog.Bug{{Name: polling.Mute, Exposed: values{"timed": 1}}}
	build := e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if !c.Bool("timed") || c.Int("down") > 0 {
			c.Bug = ""
		}
		return build(c)
	}
	got := planned(e, decidePoll(t, e, polling.Mute, withLiveness(values{"down": 1})))
	expectText(t, "mute", got, "violated Finishes at nodes 3 timed")
}

// Here the edit blocks only under the assumptions of the form without failures.
func TestFurtherSizesKeepTheForm(t *testing.T) {
	e, blocking := polling.Copy(polling.Tidy), polling.Copy(polling.Mute)
	e.Original.Bugs = []catalog.Bug{{Name: polling.Mute, Violates: "Finishes", Exposed: values{"timed": 1}}}
	harmless := e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Bool("timed") && c.Int("down") == 0 {
			return blocking.New(c)
		}
		return harmless(c)
	}
	got := planned(e, decidePoll(t, e, "", withLiveness(nil)))
	expectText(t, "tidy", got, "holds at nodes 3, live at nodes 3 timed down 1")
}
