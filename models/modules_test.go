package models_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/spaces"
	"github.com/mcheck/mcheck/internal/mirror/tlc"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/models"
)

// moduleSteps returns the size of the largest rows to run, in generated states, or 0 to run all.
func moduleSteps() uint64 {
	switch {
	case os.Getenv("MCHECK_FULL") != "":
		return 0
	case testing.Short():
		return 200
	}
	return 10_000
}

// TestModulesGiveTheNumbersOfTLC checks the TLA+ modules themselves, with the configurations that TLC was given.
func TestModulesGiveTheNumbersOfTLC(t *testing.T) {
	for _, entry := range models.All() {
		dir, _, _ := strings.Cut(filepath.Base(entry.Symbol), ".")
		t.Run(entry.Name, func(t *testing.T) {
			table, err := spaces.Read(filepath.Join(dir, "spaces.txt"))
			if err != nil {
				t.Fatal(err)
			}
			for k, row := range table.Rows {
				if row.Run == "always" && row.Source != "mcheck" {
					t.Run(row.Name, func(t *testing.T) { checkModule(t, &entry, row, 1+k%2) })
				}
			}
		})
	}
}

func checkModule(t *testing.T, entry *catalog.Entry, row spaces.Row, workers int) {
	limit, violated := moduleSteps(), row.Verdict == "violated"
	if limit > 0 && row.Generated > limit || violated && testing.Short() {
		t.Skip("large: set MCHECK_FULL to run it")
	}
	opts := explorer.CheckOptions{Options: explorer.Options{Workers: workers}}
	if violated { // the table does not tell the size
		opts.MaxStates = limit / 4
	}
	r, err := explorer.Check(t.Context(), moduleOf(t, entry, row), opts)
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict == explorer.Incomplete && opts.MaxStates > 0 && r.Distinct > opts.MaxStates {
		t.Skip("large: set MCHECK_FULL to run it")
	}
	got := tlc.Outcome{Distinct: r.Distinct, Generated: r.Generated, Depth: r.Depth}
	if v := r.Violation(); v != nil {
		name, _, _ := strings.Cut(v.Property, " ") // without the part of a conjunction
		if got = (tlc.Outcome{Violated: strings.TrimSuffix(name, "Prop")}); v.Lasso == nil {
			got.Depth = len(v.Trace)
		}
	}
	want := tlc.Outcome{Distinct: row.Distinct, Generated: row.Generated, Depth: row.Depth}
	if violated {
		want = tlc.Outcome{Violated: row.Checked, Depth: row.Depth}
	}
	if got != want || string(r.Verdict) != row.Verdict {
		t.Errorf("%s %s: %v; TLC has %v", r.Verdict, r.Reason, got, want)
	}
}

func moduleOf(t *testing.T, entry *catalog.Entry, row spaces.Row) *tla.Module {
	given, err := entry.Parse(row.Constants)
	if err != nil {
		t.Fatal(err)
	}
	job := tlc.Job{Entry: entry}
	if job.Constants, err = entry.Constants(given, ""); err != nil {
		t.Fatal(err)
	}
	job.Constants.Bug = row.Bug // which may be a harmless change that the entry does not offer
	switch row.Checked {
	case "all":
	case "none":
		job.Properties = []string{}
	default:
		job.Properties = []string{row.Checked}
	}
	config, err := job.Config()
	if err != nil {
		t.Fatal(err)
	}
	module, err := tla.Load(entry.Module().At(job.Constants).Files, job.Module(), tla.Options{ConfigText: config})
	if err != nil {
		t.Fatal(err)
	}
	return module
}
