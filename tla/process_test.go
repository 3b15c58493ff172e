package tla_test

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
)

func TestPetersonAgreesWithItsProcesses(t *testing.T) {
	type state struct {
		Flag [2]bool
		Turn int
		PC   [2]spec.PC
	}
	body := func(s *state, i int, p spec.Flow) string {
		switch p {
		case p.At("raise"):
			s.Flag[i] = true
		case p.At("yield"):
			s.Turn = 1 - i
		case p.At("enter"):
			if s.Flag[1-i] && s.Turn != i {
				return spec.Wait
			}
		case p.At("critical"):
			s.Flag[i] = false
			return "raise"
		}
		return spec.Next
	}
	pc := func(s *state, i int) *spec.PC { return &s.PC[i] }
	processes := []spec.Action[state]{spec.ProcessEach("p", spec.Range(0, 1), pc, body)}
	module := moduleOf(t, `(* --algorithm Peterson {
variables flag = [i \in 0..1 |-> FALSE], turn = 0;
process (p \in 0..1) {
  raise:    flag[self] := TRUE;
  yield:    turn := 1 - self;
  enter:    await ~flag[1 - self] \/ turn = self;
  critical: flag[self] := FALSE; goto raise;
} } *)`, "SPECIFICATION Spec")
	expectTwins(t, spec.Model[state]{Name: "peterson", Init: spec.Only(state{}), Actions: processes}, module)
}

// This one chooses, and ends.
func TestCounterAgreesWithItsProcesses(t *testing.T) {
	type state struct {
		X    int
		Seen [2]int
		PC   [2]spec.PC
	}
	body := func(s *state, i int, p spec.Flow) string {
		switch p {
		case p.At("read"):
			s.Seen[i] = s.X
		case p.Any("write", 2):
			if s.X != s.Seen[i] {
				return "read"
			}
			s.X += 1 + p.Choice
		}
		return spec.Next
	}
	pc := func(s *state, i int) *spec.PC { return &s.PC[i] }
	processes := []spec.Action[state]{spec.ProcessEach("p", spec.Range(0, 1), pc, body)}
	module := moduleOf(t, `(* --algorithm Counter {
variables x = 0;
process (p \in 0..1) variables seen = 0; {
  read:  seen := x;
  write: if (x # seen) { goto read } else { with (k \in 1..2) { x := x + k } }
} } *)`, "SPECIFICATION Spec")
	expectTwins(t, spec.Model[state]{Name: "counter", Init: spec.Only(state{}), Actions: processes}, module)
}

func expectTwins(t *testing.T, model, module spec.Checkable) {
	t.Helper()
	checktest.Mirror(t, model, module, checktest.MirrorOptions{})
}
