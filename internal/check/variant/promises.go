package variant

// This file separates what a protocol promises from what only supports it, or only keeps its search finite.

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// IsSupporting reports whether a property of a copy only supports the promises of the protocol, so that its violation
// shows no harm. The original's declaration counts too, since copies from earlier releases have none.
func IsSupporting(e *catalog.Entry, c catalog.Constants, name string) bool {
	if !Assessable(e) || c.Bug != "" {
		return false
	}
	declares := func(m *machine.Model) bool {
		return m != nil && Property(m, name) != nil && Property(m, name).Supporting
	}
	m := Build(e, c)
	isOnlyInProof := m != nil && Property(m, name) == nil && slices.Contains(LemmasOfProof(e, c), name)
	if declares(m) || isOnlyInProof {
		return true
	}
	shared, err := original.Constants(e, c)
	return err == nil && declares(Build(e.Original, shared))
}

// Lemmas names the supporting properties that a plain check of a copy tests, although that of its original does not.
func Lemmas(e *catalog.Entry, c catalog.Constants) (names []string) {
	shared, err := original.Constants(e, c)
	if err != nil {
		return nil
	}
	ours, theirs := Build(e, c), Build(e.Original, shared)
	if ours == nil || theirs == nil {
		return nil
	}
	for _, p := range ours.Properties {
		if p == nil || !p.Supporting || p.OnRequest {
			continue
		}
		if was := Property(theirs, p.Name); was != nil && was.OnRequest {
			names = append(names, p.Name)
		}
	}
	return names
}

// WithLemmas returns the entry whose models also have the properties that [LemmasOfProof] names.
func WithLemmas(e *catalog.Entry) *catalog.Entry {
	with := *e
	with.New = func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := e.New(c)
		if err != nil {
			return nil, err
		}
		m := *model.Untyped()
		m.Properties = slices.Concat(m.Properties, onlyInProof(e, c))
		return &m, nil
	}
	return &with
}

// LemmasOfProof names the safety properties that the written proof of a model claims, and that the model itself lacks.
func LemmasOfProof(e *catalog.Entry, c catalog.Constants) (names []string) {
	for _, p := range onlyInProof(e, c) {
		names = append(names, p.Name)
	}
	return names
}

func onlyInProof(e *catalog.Entry, c catalog.Constants) (lemmas []*machine.Property) {
	if e.Proof == nil || e.Proof.New == nil {
		return nil
	}
	ofProof := *e
	ofProof.New = e.Proof.New
	plain, full := Build(e, c), Build(&ofProof, c)
	if plain == nil || full == nil || plain.State != full.State {
		return nil
	}
	for _, name := range Safety(full) {
		claims := func(o catalog.Obligation) bool { return o.Property == name && o.Claim != catalog.ClaimViolated }
		if Property(plain, name) == nil && slices.ContainsFunc(e.Proof.Obligations, claims) {
			lemmas = append(lemmas, Property(full, name))
		}
	}
	return lemmas
}

// Unchecked says what the properties of an edited copy miss because they rely on the original's rules, or returns "".
func Unchecked(e *catalog.Entry, c catalog.Constants) string {
	if !Assessable(e) || Unedited(e) || e.Original.Shortcut == nil {
		return ""
	}
	shared, err := original.Constants(e, c)
	if err != nil {
		return ""
	}
	if Of(e) != nil && Of(e).NoShortcuts {
		shared = catalog.AsEdited(shared)
	}
	return e.Original.Shortcut(shared)
}

// Exceeded returns the name of the first of the limits that a state exceeds, or "".
func Exceeded(limits []machine.Constraint, s unsafe.Pointer) string {
	for _, limit := range limits {
		if !limit.Holds(s) {
			return limit.Name
		}
	}
	return ""
}

// Cut returns the model whose search does not go on from states that exceed its limits.
func Cut(model catalog.Checkable) catalog.Checkable { return cut{model} }

type cut struct{ model catalog.Checkable }

// Unwrap returns the model as its author wrote it.
func (c cut) Unwrap() catalog.Checkable { return c.model }

// Untyped implements spec.Checkable.
func (c cut) Untyped() *machine.Model {
	m := *c.model.Untyped()
	m.Constraints = slices.Concat(m.Constraints, m.Limits)
	m.Limits = nil
	return &m
}

// excusingLimits returns the model whose supporting invariants claim nothing beyond its limits, which types repeat.
func excusingLimits(m machine.Model) *machine.Model {
	limits := m.Limits
	m.Properties = slices.Clone(m.Properties)
	for k, p := range m.Properties {
		if limits == nil || p == nil || !p.Supporting || p.State == nil {
			continue
		}
		m.Properties[k] = p.Copy()
		m.Properties[k].State = func(s unsafe.Pointer) error {
			if err := p.State(s); err != nil && Exceeded(limits, s) == "" {
				return err
			}
			return nil
		}
	}
	return &m
}
