package report

// A model's sentences interpret its steps, as in "s2 forgets its vote". A blind report has only actions and states.

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/spec"
)

// withoutSentences returns a copy of a behaviour, which may be nil, whose steps have no sentences.
func withoutSentences(v *explorer.Behaviour) *explorer.Behaviour {
	if v == nil {
		return nil
	}
	bare := *v
	bare.Trace = slices.Clone(v.Trace)
	for k := range bare.Trace {
		bare.Trace[k].Sentence = ""
	}
	if v.Lasso != nil && v.Lasso.Back != nil {
		bare.Lasso = new(*v.Lasso)
		bare.Lasso.Back = new(*v.Lasso.Back)
		bare.Lasso.Back.Sentence = ""
	}
	return &bare
}

// explored returns the entry whose steps the explorer page offers.
func (s *Subject) explored() catalog.Entry {
	e := *s.Entry
	if !s.Blind || tlafiles.Of(s.Entry) != nil {
		return e
	}
	e = *s.Entry.Stable()
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		model, err := s.Entry.New(c)
		if err != nil {
			return nil, err
		}
		return wordlessModel{model}, nil
	}
	return e
}

// wordlessModel is a model without sentences.
type wordlessModel struct{ spec.Checkable }

// Untyped implements spec.Checkable.
func (w wordlessModel) Untyped() *machine.Model {
	m := *w.Checkable.Untyped()
	m.Sentences, m.Describe = nil, nil
	return &m
}
