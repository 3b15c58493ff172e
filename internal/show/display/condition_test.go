package display

import (
	"testing"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

func TestTheConditionSeparatesAllStatesAndOccursInTheCode(t *testing.T) {
	state := func(clock, first, second string) machine.Value {
		reports := machine.Value{Kind: machine.FunctionValue, Fields: []machine.Field{
			{Name: "r1", Value: machine.Value{Atom: first}}, {Name: "r2", Value: machine.Value{Atom: second}},
		}}
		return machine.Value{Kind: machine.RecordValue, Fields: []machine.Field{
			{Name: "clock", Value: machine.Value{Atom: clock}}, {Name: "reports", Value: reports},
		}}
	}
	around := variant.Circumstances{
		Alike:  []variant.Occasion{{State: state("late", "done", "ready")}, {State: state("late", "ready", "done")}},
		Unlike: []machine.Value{state("early", "ready", "ready"), state("early", "none", "ready")},
	}
	for code, want := range map[string]string{
		"if count(s.Reports, Done) == 0": "no entry of reports is done",
		"if s.Clock == Early":            "clock is early",
		"if s.Other":                     "",
	} {
		if got, _ := condition(around, code); got != want {
			t.Errorf("%s: got %q; want %q", code, got, want)
		}
	}
	for code, want := range map[string]string{
		"+ peer = s.Reports.Get(q) == Ready\n": " That happens only when reports[r2] is ready.",
		"+ if s.Clock == Early {\n":            " That happens only when clock is early.",
		" if a {\n+ } else if older(a, b) {\n": " Whether that happens depends on the new test “older(a, b)”.",
		"+ if a {\n+ if b {\n":                 "",
	} {
		if got := prerequisite(around, code); got != want {
			t.Errorf("%q: got %q; want %q", code, got, want)
		}
	}
	around.Unlike = append(around.Unlike, state("early", "done", "done"))
	if got, _ := condition(around, "s.Reports"); got != "" {
		t.Errorf("got %q, although no fact about the reports separates the states", got)
	}
}
