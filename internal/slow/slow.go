// Package slow marks the tests that make test leaves out. go test without -short runs them, as do make test-full and CI.
package slow

import "testing"

// Test skips the test under -short.
func Test(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow: runs without -short")
	}
}
