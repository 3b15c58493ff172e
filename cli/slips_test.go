package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

func stageAction(name string, from, to int) spec.Action[int] {
	return spec.Do(name, func(stage *int) bool {
		if *stage != from {
			return false
		}
		*stage = to
		return true
	})
}

func TestActionThatOnlyABugTakes(t *testing.T) {
	own := editedCopy{entry: catalog.Entry{
		Name: "mine", Doc: "stops", Bugs: []catalog.Bug{{Name: "graceful", Doc: "drains first", Violates: "Stopped"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			next := map[string]int{"": 2, "graceful": 1}[c.Bug]
			return spec.Model[int]{
				Name: "mine", Init: spec.Only(0), Terminal: func(stage *int) bool { return *stage == 2 },
				Actions: []spec.Action[int]{stageAction("Stop", 0, next), stageAction("Drain", 1, 2)},
				Properties: []spec.Property[int]{spec.Invariant("Stopped", func(stage *int) error {
					return map[int]error{1: os.ErrClosed}[*stage]
				})},
			}, nil
		},
	}}
	own.expect(t, "", 0, "HOLDS")
	own.expect(t, "--bug graceful", 12)
	own.entry.Bugs = nil
	own.expect(t, "", 3, "the action Drain never takes a step")
}

// A report of format 12 was written when Retry counted as a Restart, whose effect it has.
func TestReportWithTheEarlierMeaningOfTaken(t *testing.T) {
	retrying := func(asInTLA bool) editedCopy {
		restartsStop := spec.Diamond(spec.Box(spec.Not(spec.Taken[int]("Restart"))))
		isDone := func(stage *int) bool { return *stage == 2 }
		m := spec.Model[int]{
			Name: "mine", Init: spec.Only(0), Terminal: isDone, Fairness: []spec.Fairness{spec.Fair()},
			Actions: []spec.Action[int]{
				stageAction("Start", 0, 1), stageAction("Retry", 1, 0), stageAction("Restart", 1, 0),
				stageAction("Finish", 1, 2),
			},
			Environment: spec.Environment{"Restart": spec.Restart},
			Properties: []spec.Property[int]{
				spec.Temporal("Finishes", spec.Implies(restartsStop, spec.Diamond(spec.Pred("done", isDone)))),
			},
		}.Untyped()
		m.AsInTLA = asInTLA
		build := func(catalog.Constants) (spec.Checkable, error) { return new(*m), nil }
		return editedCopy{entry: catalog.Entry{Name: "mine", Doc: "retries", New: build}}
	}
	earlier, today, dir := retrying(true), retrying(false), filepath.Join(t.TempDir(), "report")
	today.expect(t, "", 13, "Retry")
	earlier.expect(t, "report --short --out "+dir, 0)
	for format, want := range map[string]string{"13": "NOT VERIFIED", "12": "CORRECTED: the report says HOLDS, but"} {
		claimHolds(t, dir, "mcheck evidence "+format)
		var out strings.Builder
		Run(t.Context(), []string{"mine", "verify", dir}, nil, &out, &out, today.entry)
		if !strings.Contains(out.String(), want) {
			t.Errorf("format %s: want %q in:\n%s", format, want, &out)
		}
	}
}

type stepper struct{ spec.Index }

// Three counters up to 24 have 25^3 states, and 2,925 with symmetry.
func TestReportWithoutItsSymmetryVerifies(t *testing.T) {
	type counts = spec.Fn[stepper, int, [3]int]
	steppers := spec.NewDomain[stepper](3)
	m := spec.Model[counts]{
		Name: "mine", Init: spec.Only(counts{}), Domains: []spec.AnyDomain{steppers}, Symmetry: []spec.AnyDomain{steppers},
		Actions: []spec.Action[counts]{spec.ForAll("Count", steppers.All(), func(s *counts, p stepper) bool {
			s.Set(p, (s.Get(p)+1)%25)
			return true
		})},
	}
	build := func(catalog.Constants) (spec.Checkable, error) { return m, nil }
	own := editedCopy{entry: catalog.Entry{Name: "mine", Doc: "counts", New: build}}
	own.expect(t, "", 0, "15,625 distinct")
	own.expect(t, "--certify", 0, "2,925 distinct")
	dir := filepath.Join(t.TempDir(), "report")
	own.expect(t, "report --short --out "+dir, 0)
	var out strings.Builder
	if status := Run(t.Context(), []string{"mine", "verify", dir}, nil, &out, &out, own.entry); status != 0 {
		t.Errorf("got status %d and:\n%s", status, &out)
	}
}
