package question

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// KeepDown changes an entry from [Pose] so that some nodes take no steps after those of Question.After. It leaves a
// model alone unless the first argument or the message of each step names its node, so the caller must check a run
// that is found. No result can store this, so it is only for the page.
func KeepDown(e *catalog.Entry, nodes []string) {
	build := e.New
	e.New = within(new(lifetime), remembered(func(_ context.Context, c catalog.Constants) (catalog.Checkable, error) {
		model, err := build(c)
		if err != nil {
			return nil, err
		}
		q := model.(entries.Questioned)
		a := q.Checkable.(*answering)
		declaresNode := func(act *steps.Action) bool { return act.Node != nil || act.Received != nil }
		if a.model.Network != nil && !slices.ContainsFunc(a.model.Actions, declaresNode) {
			stop(a.model, nodes)
			a.model.AllowDeadlock, a.symmetry, a.keptDown, q.Uncertified = true, nil, true, true
		}
		return q, nil
	}))
}
