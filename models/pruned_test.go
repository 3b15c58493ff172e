package models_test

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/prune"
	"github.com/mcheck/mcheck/models"
)

// The modules that a copy gets still specify the model.
func TestModulesWithoutBugs(t *testing.T) {
	for _, e := range models.All() {
		t.Run(e.Name, func(t *testing.T) {
			if !slices.Contains(proved, e.Name) {
				slowtest.Skip(t)
			}
			texts, err := prune.Modules(&e)
			if err != nil {
				t.Fatal(err)
			}
			files, err := tlafiles.InMemory(texts)
			if err != nil {
				t.Fatal(err)
			}
			for _, row := range mirrorRows(t, &e) {
				if row.constants.Bug != "" {
					continue
				}
				pruned, module := e, *e.Module().At(row.constants)
				module.Files, module.Bug, module.Variant = files, "", nil
				pruned.TLA, row.entry = &module, &pruned
				if r, err := row.compare(t, "", mirror.Options{MaxStates: 500}); err != nil || r.Verdict == mirror.Differ {
					t.Errorf("%s: %v, %+v", row, err, r)
				}
			}
		})
	}
}
