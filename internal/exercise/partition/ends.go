package partition

// This file finds the nodes of a model that receives with spec.Receive. It declares them only in the ends of its
// messages, so they are read from a sample of its states. That cannot change an answer: a search that meets any other
// node ends with an error.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/audit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Ends returns the nodes of a model that uses spec.Receive, and nothing for another. It rejects a model in which a
// message has no sender, since neither a partition nor an arrow could refer to that message.
func Ends(m *machine.Model) ([]string, error) {
	if !slices.ContainsFunc(m.Actions, func(a *steps.Action) bool { return a != nil && a.Mailbox != nil }) {
		return nil, nil
	}
	compiled, err := m.Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, err
	}
	return audit.Nodes(compiled)
}
