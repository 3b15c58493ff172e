// Package slowtest marks the tests that make test leaves out. make test-slow and CI run them.
package slowtest

import "testing"

// Skip skips the test under -short.
func Skip(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow: runs without -short")
	}
}
