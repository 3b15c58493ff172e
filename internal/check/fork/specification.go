package fork

// This file selects the safety properties that an edited copy checks.

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// checksMoreMark is the comment of the archive of a copy that checks its original's optional properties. Copies from
// earlier releases lack it, so that their verdicts and reports stay valid.
const checksMoreMark = "checks optional properties"

// revised is a model with other properties.
type revised struct {
	model  catalog.Checkable
	revise func([]*machine.Property) []*machine.Property // gets a slice that it may change
}

// Unwrap returns the model as its author wrote it.
func (r revised) Unwrap() catalog.Checkable { return r.model }

// Untyped implements spec.Checkable.
func (r revised) Untyped() *machine.Model {
	m := *r.model.Untyped()
	m.Properties = r.revise(slices.Clone(m.Properties))
	return &m
}

// withoutLacking returns the original of a copy without the properties that it has gained since the copy was created.
// Otherwise a comparison would conclude that the edit has deleted them.
func withoutLacking(e *catalog.Entry) *catalog.Entry {
	lacking := entries.Lacking(e)
	if len(lacking) == 0 {
		return e.Original
	}
	isLacking := func(p *machine.Property) bool { return p != nil && slices.Contains(lacking, p.Name) }
	remove := func(all []*machine.Property) []*machine.Property { return slices.DeleteFunc(all, isLacking) }
	return new(withConstructors(*e.Original, func(construct variant.Constructor) variant.Constructor {
		return func(c catalog.Constants) (catalog.Checkable, error) {
			model, err := construct(c)
			if err != nil || model == nil {
				return model, err
			}
			return revised{model, remove}, nil
		}
	}))
}

// withOptional returns a constructor whose models check by default the safety properties that the original of the copy
// e checks only on request. A safe edit may violate a lemma or outgrow a refinement's mapping, so only the declared
// promises can make a copy unsafe.
func withOptional(e catalog.Entry) variant.Constructor {
	return func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := e.New(c)
		if err != nil || model == nil || c.Bug != "" { // a bug names the property that it violates first
			return model, err
		}
		optional := optionalAt(&e, c)
		return revised{model, func(all []*machine.Property) []*machine.Property {
			for k, p := range all {
				if p != nil && p.OnRequest && slices.Contains(optional, p.Name) {
					all[k] = p.Copy()
					all[k].OnRequest = false
					all[k].Supporting = !slices.Contains(e.Specification.Promises, p.Name)
				}
			}
			return all
		}}, nil
	}
}

// optionalAt names the safety properties that the original checks only on request and the copy does not exempt, and
// the promises.
func optionalAt(e *catalog.Entry, c catalog.Constants) (names []string) {
	shared, err := original.Constants(e, c)
	if err != nil { // these constants select the author's own model
		return nil
	}
	m := variant.Build(e.Original, shared)
	if m == nil {
		return nil
	}
	for _, p := range m.Properties {
		isSafety := p != nil && p.Kind != machine.KindReachable && !p.Kind.Temporal()
		if isSafety && p.OnRequest && !slices.Contains(e.Specification.OnRequest, p.Name) {
			names = append(names, p.Name)
		}
	}
	return append(names, e.Specification.Promises...) // a temporal one is then part of a check of progress
}
