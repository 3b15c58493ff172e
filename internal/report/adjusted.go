package report

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// adjusted returns an entry whose models are changed so that they are searched as by an earlier release. The reports
// of that release are honest, even if today's check refuses the model or gives another verdict.
func adjusted(e catalog.Entry, adjust func(*machine.Model)) *catalog.Entry {
	construct := e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		model, err := construct(c)
		return adjustedModel{model, adjust}, err
	}
	return &e
}

type adjustedModel struct {
	model  spec.Checkable
	adjust func(*machine.Model)
}

// Unwrap returns the model as its author wrote it.
func (a adjustedModel) Unwrap() spec.Checkable { return a.model }

// Untyped implements spec.Checkable.
func (a adjustedModel) Untyped() *machine.Model {
	m := *a.model.Untyped()
	a.adjust(&m)
	return &m
}
