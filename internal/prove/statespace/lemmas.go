package statespace

import (
	"fmt"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Invariants returns the invariants that a search of the model checks by default, as lemmas.
func Invariants(m *machine.Model) (lemmas []*machine.Lemma) {
	for _, p := range m.Properties {
		if isInvariant(p) && !p.OnRequest {
			lemmas = append(lemmas, lemmaOf(p))
		}
	}
	return lemmas
}

// Lemmas returns the lemmas that a Go model declares, or else its invariants.
func Lemmas(m *machine.Model) []*machine.Lemma {
	if m.Induction != nil && len(m.Induction.Lemmas) > 0 {
		return slices.Clone(m.Induction.Lemmas)
	}
	return Invariants(m)
}

// Implied names the invariants that the lemmas of a model should imply.
func Implied(m *machine.Model) []string {
	if m.Induction != nil && (m.Induction.Implies != nil || m.DeclaredSpace() != nil) {
		return m.Induction.Implies
	}
	names := []string{}
	for _, l := range Invariants(m) {
		names = append(names, l.Name)
	}
	return names
}

func isInvariant(p *machine.Property) bool {
	return p != nil && p.Kind == machine.KindInvariant && !p.Initial && p.State != nil
}

func lemmaOf(p *machine.Property) *machine.Lemma {
	return &machine.Lemma{Name: p.Name, Doc: p.Doc, Cases: []machine.LemmaCase{{Check: Total(p.State)}}}
}

// Total returns a predicate that is false where check panics. A derived space has states for which a model's code
// was not written.
func Total(check func(unsafe.Pointer) error) func(unsafe.Pointer) error {
	return func(s unsafe.Pointer) (err error) {
		defer func() {
			if cause := recover(); cause != nil {
				err = fmt.Errorf("it cannot be evaluated: %v", cause)
			}
		}()
		return check(s)
	}
}

// SelectionError says that the lemmas or the type invariant that the caller selects cannot be used.
type SelectionError struct{ Err error }

func (e *SelectionError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *SelectionError) Unwrap() error { return e.Err }

// UnknownLemmaError says that a name is not that of a lemma. It is wrapped in a SelectionError.
type UnknownLemmaError struct {
	Name    string
	Known   []string
	Omitted bool // the lemma was to be left out
}

func (e *UnknownLemmaError) Error() string {
	return fmt.Sprintf("unknown lemma %q; expected one of %q", e.Name, e.Known)
}

// selected returns the named lemmas and invariants of a Go model, or the default ones.
func selected(m *machine.Model, names []string) (lemmas []*machine.Lemma, err error) {
	var all []*machine.Lemma
	if m.Induction != nil {
		all = slices.Clone(m.Induction.Lemmas)
	}
	if names == nil {
		return Lemmas(m), nil
	}
	for _, p := range m.Properties {
		if isInvariant(p) {
			all = append(all, lemmaOf(p))
		}
	}
	var known []string
	for _, l := range all {
		known = append(known, l.Name)
	}
	for _, name := range names {
		k := slices.Index(known, name)
		if k < 0 {
			known = slices.Compact(slices.Sorted(slices.Values(known)))
			return nil, &SelectionError{&UnknownLemmaError{Name: name, Known: known}}
		}
		if !slices.Contains(lemmas, all[k]) {
			lemmas = append(lemmas, all[k])
		}
	}
	return lemmas, nil
}

// placed adapts lemmas to a derived space. There a name in Reads stands for all variables that make up that field.
func placed(lemmas []*machine.Lemma, space *machine.Space) (out []*machine.Lemma) {
	for _, l := range lemmas {
		l = l.Copy()
		l.Cases = slices.Clone(l.Cases)
		for k := range l.Cases {
			l.Cases[k].Check, l.Cases[k].After = Total(l.Cases[k].Check), Needs(space, l.Reads)
		}
		out = append(out, l)
	}
	return out
}

// Needs returns how many of the first variables of a derived space determine the named fields of the state, for
// LemmaCase.After. That is all of them if fields is nil, or if a name is not that of a field.
func Needs(space *machine.Space, fields []string) int {
	needs := 1
	for _, field := range fields {
		last := 0
		for k, v := range space.States {
			if rest, ok := strings.CutPrefix(v.Name, field); ok && (rest == "" || strings.ContainsAny(rest[:1], ".[{")) {
				last = k + 1
			}
		}
		if last == 0 {
			return len(space.States)
		}
		needs = max(needs, last)
	}
	if fields == nil {
		return len(space.States)
	}
	return needs
}
