package report

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// withoutExamination returns an entry whose models are searched as by the releases that tested only a sample of
// the steps. Their reports are honest, even if today's check refuses the model.
func withoutExamination(e catalog.Entry) *catalog.Entry {
	construct := e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		model, err := construct(c)
		return unexamined{model}, err
	}
	return &e
}

type unexamined struct{ model spec.Checkable }

// Unwrap returns the model as its author wrote it.
func (u unexamined) Unwrap() spec.Checkable { return u.model }

// Untyped implements spec.Checkable.
func (u unexamined) Untyped() *machine.Model {
	m := *u.model.Untyped()
	m.Unexamined = true
	return &m
}
