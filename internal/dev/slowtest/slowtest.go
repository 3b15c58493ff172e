// Package slowtest marks the tests that make test leaves out. make test-slow and CI run them.
package slowtest

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// The programs that tests start must neither reuse the user's results nor add to them.
func init() { _ = os.Setenv("MCHECK_REUSE", "off") }

// Skip skips the test under -short.
func Skip(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow: runs without -short")
	}
}

// Changed reports whether a built-in model may have changed. CI lists the models that have in MCHECK_CHANGED, so that a
// test with rows for each model can leave out the others. Without that variable, all count as changed.
func Changed(model string) bool {
	changed, isListed := os.LookupEnv("MCHECK_CHANGED")
	return !isListed || slices.Contains(strings.Fields(changed), model)
}

// Affected reports whether a model may have changed, or any of the code that all models share.
func Affected(model string) bool { return Changed(model) || Changed("shared") }

// Size returns the size of a benchmark's input: n, or a twentieth of it under -short.
func Size(n int) int {
	if testing.Short() {
		return n / 20
	}
	return n
}
