package rabbitmq_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/models/rabbitmq"
)

// TestInOrderIsListedWhereItApplies checks that a default verdict lists InOrder only if its premise can be true.
func TestInOrderIsListedWhereItApplies(t *testing.T) {
	for _, row := range []struct {
		consumers, prefetch int
		listed              bool
	}{{1, 1, true}, {1, 2, false}, {2, 1, false}} {
		given := map[string]int{"consumers": row.consumers, "prefetch": row.prefetch}
		c := modeltest.Constants(t, &rabbitmq.Protocol, given, "")
		m, err := modeltest.Model(t, &rabbitmq.Protocol, c).Untyped().Compile(machine.CompileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		listed := false
		for _, p := range m.Properties {
			listed = listed || p.Name == "InOrder" && !p.OnRequest
		}
		if listed != row.listed {
			t.Errorf("%v: InOrder is checked by default: %v, want %v", given, listed, row.listed)
		}
	}
}
