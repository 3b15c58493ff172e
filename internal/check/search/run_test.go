package search

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/spec"
)

func TestNotesAboutABug(t *testing.T) {
	const hidden = "incomplete; the bug was not exposed; "
	const untested = ", but does not; check that the model tests for this bug name"
	for _, c := range []struct {
		bug  string
		top  int
		req  Request
		want string
	}{
		{"", 3, Request{}, "holds"},
		{"rotten", 3, Request{}, "violated Safe after 3"},
		{"rotten", 2, Request{}, hidden + "these constants do not expose the bug; it is found with --top 3"},
		{"rotten", 3, selecting("Tidy"), "holds; bug rotten violates Safe, which was not checked"},
		{"absent", 3, selecting("Tidy"), "holds; Safe was not checked, and bug absent violates it at other constants; " +
			"the bug is known to be found with the default constants"},
		{"absent", 2, Request{}, hidden + "bug absent is declared to violate Safe" + untested},
		{"vague", 2, Request{}, hidden + "bug vague should violate a property or cause a deadlock" + untested},
		{"rotten-too", 3, Request{}, "violated Safe after 3; " +
			"bug rotten-too is declared to violate Tidy, but this violation was found first"},
		{"rotten-too", 4, Request{}, "violated Safe after 3"},
	} {
		expectText(t, c.bug, summed(Decide(t.Context(), ladder{}.entry(), withTop(c.top).WithBug(c.bug), c.req)), c.want)
	}
}

func TestFaultyModels(t *testing.T) {
	for l, want := range map[ladder]string{
		{rejects: 2}: "model ladder: rejected",
		{panics: 2}:  "model ladder: its constructor panicked: too tall",
	} {
		expectText(t, l, summed(Decide(t.Context(), l.entry(), withTop(2), Request{})), want)
		_, err := Once(t.Context(), l.entry(), withTop(2), explorer.CheckOptions{})
		expectText(t, l, fmt.Sprint(err), want)
	}
	for l, faulty := range map[ladder]bool{{}: false, {unsafe: 1}: false, {throws: 1}: true} {
		_, err := Run(t.Context(), l.entry(), withTop(2), Request{})
		if vetted := Vet(t.Context(), l.model(2, false).Untyped(), 1); (vetted != nil) != faulty || (err != nil) != faulty {
			t.Errorf("%+v: Vet returns %v, and Run %v", l, vetted, err)
		}
	}
}

func TestARaisedDefaultGivesWay(t *testing.T) {
	for l, want := range map[ladder]string{
		{}: "3 <nil>", {rejects: 3}: "2 <nil>", {assumes: 3}: "2 <nil>", {rejects: 3, assumes: 2}: "3 model ladder: rejected",
	} {
		e := l.entry()
		e.Preferred = map[string]int{"top": 3}
		_, used, err := Build(e.Current(), withTop(3), nil)
		expectText(t, l, fmt.Sprint(used.Int("top"), err), want)
	}
}

func TestLivenessAtOtherConstants(t *testing.T) {
	const none = "ladder has no temporal property at these constants"
	e := ladder{}.entry()
	req := Request{Liveness: true, Command: "check", Options: explorer.CheckOptions{Liveness: true}}
	expectText(t, "fair", summed(Run(t.Context(), e, withTop(3).With("fair", 1), req)), "holds")
	expectText(t, "unfair", summed(Run(t.Context(), e, withTop(3), req)),
		"incomplete; liveness was not checked: "+none+"; run: check --top 3 --fair=true --liveness")
	expectText(t, "unsafe", summed(Run(t.Context(), e, withTop(3).WithBug("rotten"), req)), "violated Safe after 3")
	expectText(t, "a bug", PropertyElsewhere(e, withTop(3).WithBug("rotten"), "Arrives").Flags, "--fair=true --bug rotten")
	expectText(t, "here", fmt.Sprint(PropertyElsewhere(e, withTop(2), "Safe")), "<nil>")
	expectText(t, "two changes", TemporalElsewhere(ladder{rejects: 1}.entry(), withTop(1)).Changed, "--top 2 --fair=true")

	e.Liveness = &catalog.Liveness{Live: map[string]int{"top": 1, "fair": 1}, Livelock: &catalog.Livelock{}}
	expectText(t, "declared", NoTemporalProperty(e, withTop(2)), none+"; it has Arrives with --top 1 --fair=true")
	if Livelock(e, withTop(2)) == nil || Livelock(e, withTop(2).WithBug("rotten")) != nil {
		t.Error("only the correct protocol has the declared livelock")
	}

	e.Liveness, e.Bugs, e.Params = nil, nil, e.Params[:1]
	expectText(t, "nowhere", summed(Run(t.Context(), e, withTop(2), req)), "holds; --liveness had no effect: "+none)
}

func TestPostconditions(t *testing.T) {
	holds, fails := tlafiles.Conclusion{Name: "P", Holds: true}, tlafiles.Conclusion{Name: "P"}
	broken := tlafiles.Conclusion{Name: "P", Err: errors.New("no value")}
	module := func(l ladder, c tlafiles.Conclusion) *catalog.Entry {
		e := l.entry()
		concluding := func(_, _ uint64) ([]tlafiles.Conclusion, tlafiles.Counts) {
			return []tlafiles.Conclusion{c}, tlafiles.Counts{Generated: 9, Distinct: 7, Queue: 2, Unfinished: 3}
		}
		e.Sources = &tlafiles.Files{Postconditions: true, Conclude: concluding}
		return e
	}
	for _, c := range []struct {
		entry *catalog.Entry
		req   Request
		want  string
	}{
		{module(ladder{}, holds), Request{}, "holds"},
		{module(ladder{}, fails), Request{}, "violated POSTCONDITION P"},
		{module(ladder{}, fails), selecting("Safe"), "holds"},
		{module(ladder{unsafe: 1}, fails), Request{}, "violated Safe after 1"},
		{module(ladder{}, broken), Request{}, "no value (while evaluating POSTCONDITION P)"},
	} {
		expectText(t, "a search", summed(Run(t.Context(), c.entry, withTop(2), c.req)), c.want)
	}
	model := ladder{}.model(2, false)
	r, err := conclude(t.Context(), module(ladder{}, holds), model, &explorer.CheckOptions{}, nil, tlafiles.ErrExit)
	if err != nil || !r.Exited || r.Verdict != explorer.Incomplete || r.Distinct != 7 || r.Coverage.Expanded != 7-2 {
		t.Errorf("after an exit: got %+v, %v", r, err)
	}
}

func TestAModuleHasTheClassesOfTLC(t *testing.T) {
	m := &machine.Machine{Interpreted: &machine.Interpretation{}, Properties: []machine.PropertyInfo{
		{Name: "Inv", Kind: machine.KindInvariant}, {Name: "Step", Kind: machine.KindStepInvariant},
	}}
	for property, want := range map[string]outcome.Class{
		"Inv": outcome.Safety, explorer.AssertProperty: outcome.Safety, "Step": outcome.Liveness,
		"POSTCONDITION P": outcome.Assumption,
	} {
		r := &explorer.Result{Violations: []*explorer.Behaviour{{Kind: explorer.Safety, Property: property}}}
		expectText(t, property, fmt.Sprint(Class(r, m)), fmt.Sprint(want))
	}
}

func TestAGoalOfAModuleNamesWhatWasNotChecked(t *testing.T) {
	m := ladder{}.model(2, false).Untyped()
	m.Interpreted, m.AllowDeadlock = &machine.Interpretation{}, false
	req := Request{Model: m, Options: explorer.CheckOptions{Show: "Tidy"}}
	r := &Result{Result: &explorer.Result{Verdict: explorer.Shown}}
	req.annotate(ladder{}.entry(), r)
	notes := r.Ledger.Notes.Texts()
	expectText(t, "notes", fmt.Sprint(notes), "[only the goal was searched for; not checked: Safe, deadlock]")
}

// Each column is one function's answer about an edit of the motion, starting from three members.
func TestWhatIsFoundAboutAnEdit(t *testing.T) {
	never := func(*motion.State, int8) bool { return false }
	patientLater := func(s *motion.State, n int8) bool { return motion.Patient(s, n) || n == 3 && motion.Majority(s, n) }
	found := func(r *Result) string {
		if r == nil {
			return "-"
		}
		return violatedAt(r)
	}
	for name, c := range map[string]struct {
		passes           func(*motion.State, int8) bool
		decide, progress string
	}{
		"same":          {motion.Majority, "incomplete", "-"},
		"patient":       {motion.Patient, "holds", "holds"},
		"patient later": {patientLater, "holds", "holds"},
		"unanimous":     {motion.Unanimous, "holds", "Decides at 3"},
		"half":          {motion.Half, "OneOutcome at 4", "holds"},
		"never":         {never, "Carried at 3", "Decides at 3"},
	} {
		ctx, e := variant.WithComparer(t.Context()), motion.Copy(motion.Edit{Passes: c.passes})
		at, r := variant.Defaults(e), decideEdit(t, e, Request{})
		expectText(t, name+", Decide", found(r), c.decide)
		expectText(t, name+", Progress", found(Progress(ctx, e, at).Result), c.progress)
		if name == "patient later" && (r.Constants.Int("nodes") == 3 || r.Options.MaxStates != 0 || r.Ledger.Notes == nil) {
			t.Errorf("the edit has no effect with three members, but got %s at %v", summed(r, nil), r.Constants)
		}
		if notes := unreached(e, r); (notes != nil) != (name == "unanimous") { // only it rules out a close vote
			t.Errorf("%s: the unreached witnesses are %q", name, notes)
		}
	}
}

func TestSomeRequestsStayAtTheirConstants(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Half})
	expectText(t, "pinned", violatedAt(decideEdit(t, e, Request{Pinned: true}).AsSearched()), "holds")
	e.Original.New = motion.Copy(motion.Edit{Passes: motion.Half}).New
	r, err := Decide(t.Context(), e, variant.Defaults(e).With("nodes", 4), Request{})
	if err != nil || fmt.Sprint(r.Shared) != "[OneOutcome]" {
		t.Errorf("the original fails too, but got %+v, %v", r, err)
	}
}

func TestOnlyTheChairsVoteOutgrowsTheLimit(t *testing.T) {
	for want, edit := range map[bool]motion.Edit{
		true: {Passes: motion.Casts, Laws: true}, false: {Passes: motion.Acclaims, Laws: true},
	} {
		if e := motion.Copy(edit); Outgrows(t.Context(), e, variant.Defaults(e)) != want {
			t.Errorf("Outgrows is not %t", want)
		}
	}
}

func TestSearchesWithoutBugOnce(t *testing.T) {
	endless := spec.Model[int]{
		Name: "ladder", Init: spec.Only(0),
		Actions:    []spec.Action[int]{spec.Do("Up", func(n *int) bool { *n++; return true })},
		Properties: []spec.Property[int]{spec.Invariant("Safe", func(*int) error { return nil })},
	}
	for _, c := range []struct {
		name    string
		correct spec.Checkable
		shared  string
	}{
		{"holds", ladder{}.model(3, false), "[]"},
		{"fails too", ladder{unsafe: 2}.model(3, false), "[Safe]"},
		{"reaches the limit", endless, "[]"},
	} {
		e, searches := ladder{}.entry(), 0
		e.Correct = func(catalog.Constants) (spec.Checkable, error) { searches++; return c.correct, nil }
		r, err := Run(t.Context(), e, withTop(3).WithBug("rotten"), Request{})
		if err != nil {
			t.Fatal(err)
		}
		ctx := variant.WithComparer(t.Context())
		stopped, stop := context.WithCancel(ctx)
		stop()
		r.CompareViolations(stopped, e) // its result must not be remembered
		searches = 0
		for range 3 {
			r.CompareViolations(ctx, e)
			if fmt.Sprint(r.Shared) != c.shared || searches != 1 {
				t.Errorf("%s: got %v after %d searches, want %s after 1", c.name, r.Shared, searches, c.shared)
			}
		}
	}
}
