// Package unnamed names the values of a Go model whose types have no String method.
package unnamed

import (
	"fmt"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Advice returns a line if several index types have no String method.
func Advice(m *machine.Model) (lines []string) {
	if indexes := m.Unnamed(); len(indexes) > 1 {
		lines = append(lines, fmt.Sprintf("%s and %s have no String method, so your own %%v prints both as {{1}}; "+
			"if you print them, add one with spec.Name", indexes[0].Name(), indexes[1].Name()))
	}
	return lines
}
