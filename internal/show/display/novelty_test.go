package display

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

func TestTheObstacleIsWhatNoOccasionShares(t *testing.T) {
	state := func(values ...string) machine.Value {
		v := machine.Value{Kind: machine.RecordValue}
		for k, name := range []string{"task", "timeouts", "clock"} {
			v.Fields = append(v.Fields, machine.Field{Name: name, Value: machine.Value{Atom: values[k]}})
		}
		return v
	}
	before := state("running", "0", "0")
	for _, test := range []struct {
		name        string
		others      []machine.Value
		here, there string
	}{
		{"one difference", []machine.Value{state("idle", "0", "0")}, "task is running", "task is idle"},
		{
			"a counter differs too", []machine.Value{state("idle", "1", "0"), state("idle", "0", "1")},
			"task is running", "task is idle",
		},
		{"too much differs", []machine.Value{state("idle", "1", "1")}, "", ""},
		{"no occasion", nil, "", ""},
	} {
		occasions := Convert(test.others, func(v machine.Value) variant.Occasion { return variant.Occasion{State: v} })
		if _, here, there := decisiveDifference(before, occasions); here != test.here || there != test.there {
			t.Errorf("%s: got %q and %q; want %q and %q", test.name, here, there, test.here, test.there)
		}
	}
}

func TestNoveltyShowsAContrast(t *testing.T) {
	state := func(phase, msgs string) machine.Value {
		return machine.Value{Kind: machine.RecordValue, Fields: []machine.Field{
			{Name: "phase", Value: machine.Value{Atom: phase}}, {Name: "msgs", Value: machine.Value{Atom: msgs}},
		}}
	}
	asks := &variant.Original{After: state("asking", "m1, m2"), Sent: []string{"m1", "m2"}, Sentence: "p asks"}
	step := func(own, phase string, instead *variant.Original) *variant.Changed {
		return &variant.Changed{
			Label: "Ask", Node: "p", Before: state("idle", "none"), After: state(phase, "none"), Own: own, Instead: instead,
		}
	}
	for _, test := range []struct {
		step   *variant.Changed
		detour []string
		ending string
	}{
		{step("p gives up", "done", asks), nil, "in the variant, p gives up. In the same state of the original, p asks."},
		{step("p asks", "asking", asks), nil, "another result: p asks, but does not send m1 or m2."},
		{step(ByChanges(*step("p asks", "asking", asks)), "asking", asks), nil, ": p asks, but does not send m1 or m2."},
		{step("p asks", "done", asks), nil, ". In the same state of the original, p asks."},
		{step("", "asking", nil), []string{"q wakes"}, "only after another one, for example after q wakes."},
		{step("", "asking", nil), []string{"q wakes", "r wakes"}, "at least 2 other steps, such as these: q wakes; r wakes."},
	} {
		x := variant.Example{Kind: variant.Adds, Action: "Ask", Step: test.step}
		if got := new(Edit).Novelty(x, variant.Circumstances{Detour: test.detour}); !strings.HasSuffix(got, test.ending) {
			t.Errorf("got %q; want it to end with %q", got, test.ending)
		}
	}
}
