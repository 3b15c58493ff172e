// Package slowtest marks the tests that make test leaves out. make test-slow and CI run them.
package slowtest

import (
	"os"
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

// Short reports whether a test is to do less than usual, as under -short. If so, it logs that, which tells .ci/once to
// run the test again with the slow ones.
func Short(t testing.TB) bool {
	t.Helper()
	if testing.Short() {
		t.Log("shortened:", t.Name())
	}
	return testing.Short()
}

// Size returns the size of a benchmark's input: n, or a twentieth of it under -short.
func Size(n int) int {
	if testing.Short() {
		return n / 20
	}
	return n
}
