package models_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models"
)

// TestSmallSpaces checks the small recorded state spaces of every model in one test binary. make test relies on it
// for the models whose own packages it does not build.
func TestSmallSpaces(t *testing.T) {
	if !testing.Short() {
		t.Skip("the tests of each model check these state spaces, and larger ones")
	}
	for _, e := range models.All() {
		t.Run(e.Name, func(t *testing.T) {
			t.Chdir(e.Name)
			modeltest.Spaces(t, &e)
		})
	}
}
