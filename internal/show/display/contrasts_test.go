package display_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

func TestOutcomesOfAStep(t *testing.T) {
	keyed := func(pairs ...any) machine.Value {
		v := fun(pairs...)
		v.Keys = []machine.Value{}
		return v
	}
	for _, c := range []struct {
		from, to any
		want     string
	}{
		{1, 1, ""},
		{nil, set(1, 2), "x none → {1, 2}"},
		{0, fun("a", set(), "b", rec("n", 1)), "x 0 → (b: (n 1))"},
		{set(1, 2), set(2, 3), "x loses 1, gains 3"},
		{seq(1, 2), seq(1, 3), "x[2] 2 → 3"},
		{seq(1, 2), seq(2, 3), "x [1, 2] → [2, 3]"},
		{seq(rec("k", 1, "v", 1)), seq(rec("k", 1, "v", 2)), "x[1]: v 1 → 2"},
		{seq(rec("k", 1, "v", 1)), seq(rec("k", 2, "v", 2)), "x loses (k 1, v 1), gains (k 2, v 2)"},
		{fun("a", rec("n", 0), "b", rec("n", 0)), fun("a", rec("n", 1), "b", rec("n", 2)), "a: n 0 → 1; b: n 0 → 2"},
		{keyed("a", 1, "b", 1), keyed("b", 2, "c", 1), "x loses a :> 1, x[b] 1 → 2, x gains c :> 1"},
		{set(1), set(machine.Value{Text: "[k |-> 1]"}), "x loses 1 / x gains [k |-> 1]"},
		{set(), set("ping", 1), "x gains 1"}, // the message has an arrow instead
	} {
		after := &explorer.Step{State: rec("x", c.to), InFlight: []spec.Envelope{{Text: "ping"}}}
		expectText(t, c.to, strings.Join(display.Outcomes(&explorer.Step{State: rec("x", c.from)}, after), " / "), c.want)
	}
}

// The faulty step has the sentence "a acts".
func TestContrastWithTheCorrectStep(t *testing.T) {
	const in, but = "in the correct protocol, ", "; the correct protocol "
	x := func(v any) machine.Value { return rec("x", v, "y", 0) }
	for _, c := range []struct {
		before, did, should machine.Value
		sentence, want      string
	}{
		{x(0), x(1), x(2), "", "it sets x to 1" + but + "sets x to 2"},
		{x(0), x(0), x(2), "", "the correct protocol also sets x to 2"},
		{x(0), x(1), x(1), "", "the correct protocol leads to a different state"},
		{x(seq(1)), x(seq()), x(seq(1)), "", "it empties x" + but + "keeps x at [1]"},
		{x(seq()), x(seq(1)), x(seq()), "", "it sets x to [1]" + but + "leaves x empty"},
		{x(set(1)), x(set(2)), x(set(1)), "",
			"it removes 1 from x and adds 2 to x" + but + "keeps 1 in x and does not add 2 to x"},
		{x(set()), x(set()), x(set(1, 2, 3, 4)), "",
			"the correct protocol also adds 1 to x, adds 2 to x and differs in 2 more values"},
		{x(set()), x(set(rec("k", 1, "v", 1))), x(set(rec("k", 1, "v", 2))), "",
			"it adds an element with v 1 to x" + but + "adds one with v 2 to x"},
		{x(0), x(1), x(2), "a waits", in + "a waits"},
		{x(0), x(1), x(2), "a act", in + "a act, which sets x to 2"},
		{x(0), rec("x", 1, "y", 1), x(1), "a waits", in + "a waits, which keeps y at 0"},
	} {
		trace := []explorer.Step{{State: c.before}, {State: c.did, Sentence: "a acts"}}
		d := &behaviour.Divergence{At: 1, Step: &trace[1], Right: &explorer.Step{State: c.should, Sentence: c.sentence}}
		expectText(t, c.did, display.Contrast(trace, d), c.want)
	}
}

func TestChangedStepKeepsItsWords(t *testing.T) {
	for want, instead := range map[string]*variant.Original{
		"a enters":                            nil,
		"a enters, but keeps b's in at false": {After: doors(true, true), Sentence: "a enters"},
		"in Enter, a changes its in from false to true, but keeps b's in at false": {
			After: doors(false, true), Sentence: "a enters",
		},
	} {
		step := variant.Changed{Label: "Enter", Node: "a", Own: "a enters", Instead: instead}
		step.Before, step.After = doors(false, false), doors(true, false)
		if got := display.ByChanges(step); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The model's sentence for the step, "a skips its turn", is false of what the edited step does.
func TestAddedStepIsDescribedByItsChanges(t *testing.T) {
	const changes = "in Enter, a changes its in from false to true"
	for _, c := range []struct {
		own     string
		instead *variant.Original
		want    string
	}{
		{"a skips its turn", nil, changes},
		{
			"a skips its turn", &variant.Original{After: doors(true, true), Sentence: "both enter"},
			changes + ", but keeps b's in at false (in motion, both enter)",
		},
		{
			"a enters", &variant.Original{After: doors(true, true), Sentence: "a enters"},
			"a enters, but keeps b's in at false",
		},
	} {
		step := &variant.Changed{Label: "Enter", Node: "a", Own: c.own, Instead: c.instead}
		step.Before, step.After = doors(false, false), doors(true, false)
		example := variant.Example{Kind: variant.Adds, Sentence: c.own, Step: step}
		known := &variant.Outlook{Effect: &variant.Effect{Kind: variant.Adds, Examples: []variant.Example{example}}}
		got := display.AddEdit(&display.Run{}, motion.Copy(motion.Edit{Passes: motion.Half}), known).Findings()
		if !strings.HasSuffix(got[0], "for example, "+c.want) {
			t.Errorf("got %q, want the example %q", got, c.want)
		}
	}
}

// An action may cite several rules, of which the faulty step obeys some.
func TestFaultyStepIsNotBlamedOnTheCitationOfItsAction(t *testing.T) {
	s, e := &sheet{t: t}, motion.Copy(motion.Edit{Passes: motion.Half})
	at := variant.Defaults(e).With("nodes", 4)
	run := s.check(e, at)
	s.must(run.Blame(e, at))
	run.Divergences[run.Result.Violation()].Step.Rule = "rule 7"
	s.must(display.Summary(s, run))
	if text := s.String(); !strings.Contains(text, "motion cannot take step 5\n") {
		t.Errorf("got\n%s", text)
	}
}

func TestWordingOfEditsGolden(t *testing.T) {
	s := newSheet(t, "edits")
	for _, step := range []variant.Changed{
		{Label: "Enter(a)", Unsent: "a grant"},
		{Node: "a", Received: "Grant", Sent: []string{"Ack"}},
		{Node: "a", Label: "Enter(a)", Instead: &variant.Original{After: doors(false, true)}},
		{Node: "a", Instead: &variant.Original{After: doors(false, false), Sentence: "a knocks"}},
	} {
		step.Before, step.After = doors(false, false), doors(true, false)
		s.say("step", display.ByChanges(step))
	}
	s.whole("a enters")

	e := motion.Copy(motion.Edit{Passes: motion.Half})
	at := variant.Defaults(e)
	examples := []variant.Example{
		{Kind: variant.Adds, Sentence: "a tie passes"}, {Kind: variant.Removes, Sentence: "2:1 passes"},
	}
	for _, f := range []variant.Effect{
		{Kind: variant.None}, {Kind: variant.None, Exhaustive: true}, {Kind: variant.None, NewFields: []string{"noted"}},
		{Kind: variant.None, Redefined: []string{"Close"}},
		{Kind: variant.None, Counts: &variant.Counts{Copy: 17, Original: 16}},
		{Kind: variant.Adds}, {Kind: variant.Removes}, {Kind: variant.Incomparable, Reason: "its state differs"},
	} {
		f.States, f.Examples = 16, examples
		s.say(string(f.Kind), display.AddEdit(&display.Run{}, e, &variant.Outlook{Effect: &f}).Findings())
	}
	for _, next := range []variant.Exposing{{Rank: variant.NewSteps}, {Rank: variant.Larger}, {Bug: "tie"}} {
		next.Constants = at
		known := &variant.Outlook{Effect: &variant.Effect{Constants: at.With("nodes", 4)}, Next: &next}
		s.say("next", display.AddEdit(&display.Run{}, e, known).Gap())
	}
	s.whole("effects")

	blame := func(name string, edit motion.Edit, original motion.Edit) {
		e := motion.Copy(edit)
		if original.Passes != nil {
			e.Original.New = motion.Copy(original).New
		}
		run := s.check(e, at.With("nodes", 4))
		s.must(run.Blame(e, at.With("nodes", 4)))
		run.Result.Distinct = 0 // where the search stops is not display's decision
		s.whole(fmt.Sprint(name, "; the original fails: ", display.OriginalFails(run)), display.Summary(s, run))
	}
	blame("half of four pass the motion", motion.Edit{Passes: motion.Half}, motion.Edit{})
	blame("with a new field", motion.Edit{Passes: motion.Half, NewField: true}, motion.Edit{})
	blame("as in the original", motion.Edit{Passes: motion.Half}, motion.Edit{Passes: motion.Half})
	blame("the votes are cleared", motion.Edit{Passes: motion.Forgets, Laws: true}, motion.Edit{})
}
