package main

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestCounted: a program has found the number of states if it says so where it says how
// many states there are, and not if the number is a part of another, or of steps.
func TestCounted(t *testing.T) {
	lines := map[string]string{ // by the words that belong to it
		`"distinct"`:            "{\n  \"generated\": 2744706,\n  \"distinct\": 296448,\n",
		"states, stored":        "   296448 states, stored\n  2744706 transitions (= stored+matched)\n",
		"states,":               "\t296448 states, 2744706 rules fired in 0s.\n",
		"distinct states found": "2744706 states generated, 296448 distinct states found, 0 states left on queue.\n",
	}
	for words, out := range lines {
		c := &contender{states: words}
		for number, want := range map[uint64]bool{296448: true, 29644: false, 6448: false, 296449: false} {
			if got := c.counted(out, number); got != want {
				t.Errorf("%d in %q: %v, want %v", number, out, got, want)
			}
		}
	}
	if c := (&contender{states: `"distinct"`}); c.counted(lines[`"distinct"`], 2744706) {
		t.Error("the number of steps was taken for that of states")
	}
}

// TestMedian: it is one of the values, and the values stay in the order of the runs.
func TestMedian(t *testing.T) {
	runs := []time.Duration{3, 1, 2}
	if got := median(runs); got != 2 || !slices.Equal(runs, []time.Duration{3, 1, 2}) {
		t.Errorf("%d of %v, want 2 of [3 1 2]", got, runs)
	}
}

// TestContendersSaySo: a model checker that is not on this machine returns errMissing, for a table
// without it, and ours come first, in whose time the others are measured.
func TestContendersSaySo(t *testing.T) {
	t.Setenv("STATERIGHT", "")
	w, err := twoPhase(5)
	if err != nil {
		t.Fatal(err)
	}
	all := append(w.contenders(t.TempDir()), more(t.TempDir(), 5)...)
	if !all[0].ours || !all[1].ours || slices.ContainsFunc(all[2:], func(c *contender) bool { return c.ours }) {
		t.Error("ours are not the first two")
	}
	if err := need("STATERIGHT"); !errors.Is(err, errMissing) {
		t.Error("a variable that is not set is not missed")
	}
}

// TestInstance: a change of a constant's line in a model fails here, where that line is replaced.
func TestInstance(t *testing.T) {
	t.Chdir("../../../..")
	t.Setenv("TLA2TOOLS", "x")
	for what, make := range map[string]func() (*work, error){
		"two-phase commit": func() (*work, error) { return twoPhase(4) },
		"Raft":             func() (*work, error) { return raft(3, 1) },
	} {
		w, err := make()
		if err != nil {
			t.Fatal(err)
		}
		if err := w.tla.build(t.TempDir()); err != nil && !errors.Is(err, errMissing) {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// TestSpinTableFitsTheModel: -wN gives Spin 2^N slots, which must be at least one and fewer than two for each state.
func TestSpinTableFitsTheModel(t *testing.T) {
	for distinct, want := range map[uint64]string{288: "-w9", 1 << 20: "-w20", 1_745_408: "-w21", 61_515_776: "-w26"} {
		w, err := twoPhase(3)
		if err != nil {
			t.Fatal(err)
		}
		w.distinct = distinct
		all := w.contenders(t.TempDir())
		spin := all[slices.IndexFunc(all, func(c *contender) bool { return strings.HasPrefix(c.name, "Spin") })]
		if !slices.Contains(spin.command, want) {
			t.Errorf("%d states: the command is %q, want %s in it", distinct, spin.command, want)
		}
	}
}
