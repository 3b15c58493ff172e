package toolchain

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// TestNetIsSimulated runs the tests of simnet/intercept_test.go, which are skipped without the edits.
func TestNetIsSimulated(t *testing.T) {
	slowtest.Skip(t)
	program := build(t, edited(t, Options{Net: true}), "test", "-c", "-vet=off", "../../../simnet")
	out := run(t, nil, program, "-test.v", "-test.timeout=5m", "-test.run=^TestNet[A-Z]")
	if !strings.Contains(out, "--- PASS: TestNetHTTP") || strings.Contains(out, "--- SKIP") {
		t.Errorf("not all tests ran:\n%s", out)
	}
}
