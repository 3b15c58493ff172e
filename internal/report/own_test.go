package report_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/spec"
)

type errand struct{ Stage, Goal int }

// errands goes through the stages 0, 1 and 2, but may give up in stage 1. With the bug, Finish starts again.
func errands(finishing spec.Fairness) *catalog.Entry {
	move := func(name string, from, to int) spec.Action[errand] {
		return spec.Do(name, func(s *errand) bool {
			if s.Stage != from {
				return false
			}
			s.Stage = to
			return true
		})
	}
	return &catalog.Entry{
		Name: "errand", Bugs: []catalog.Bug{{Name: "again", Doc: "it starts again", Violates: "Ends"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			end := 2
			if c.Bug != "" {
				end = 0
			}
			return spec.Model[errand]{
				Name: "errand", Init: spec.Only(errand{Goal: 2}), AllowDeadlock: true,
				Actions:    []spec.Action[errand]{move("Begin", 0, 1), move("Finish", 1, end), move("GiveUp", 1, 0)},
				Fairness:   []spec.Fairness{spec.WF("Begin"), finishing},
				Properties: []spec.Property[errand]{spec.Eventually("Ends", func(s *errand) bool { return s.Stage == s.Goal })},
			}, nil
		},
	}
}

func TestBlameInALoop(t *testing.T) {
	for _, c := range []struct {
		finishing   spec.Fairness
		want, never string
	}{
		{spec.SF("Finish"), "Step 2 is the faulty step", "missing here"},
		{spec.WF("Finish"), "without the bug too", "correct protocol"}, // it may give up every time
	} {
		e := errands(c.finishing)
		files := savedRun(t, report.Subject{
			Entry: e, Constants: must(e.Constants(nil, "again")), Options: explorer.CheckOptions{Liveness: true},
		})
		text := string(files["report.md"])
		if !strings.Contains(text, c.want) || strings.Contains(text, c.never) {
			t.Errorf("with %v, expected %q and not %q in:\n%s", c.finishing, c.want, c.never, text)
		}
		if !strings.Contains(text, "Start:** stage = 0, goal = 2") {
			t.Errorf("the initial state is missing:\n%s", text)
		}
	}
}
