// Package original chooses the model that counterexamples are compared with to find their faulty step: the same model
// without its injected bug, or the model that it is an edited copy of.
package original

import (
	"fmt"
	"maps"
	"reflect"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Of returns the model to compare with at the given constants, or nil if there is none.
func Of(e *catalog.Entry, c catalog.Constants) (spec.Checkable, error) {
	switch {
	case c.Bug != "":
		model, err := e.WithoutBug(c)
		if err != nil && catalog.AskedOf(e) != nil { // the question may begin with steps that only the bug allows
			return nil, nil
		}
		if err != nil {
			return nil, fmt.Errorf("model %s without its bug: %w", e.Name, err)
		}
		return model, nil
	case e.Original != nil:
		model, _ := copied(e, c) // Incomparable reports the reason
		return model, nil
	}
	return nil, nil
}

// Incomparable returns the reason why an edited copy cannot be compared with its original. It returns nil if it can, or
// if e is not a copy.
func Incomparable(e *catalog.Entry, c catalog.Constants) error {
	if e.Original == nil || c.Bug != "" {
		return nil
	}
	_, err := copied(e, c)
	return err
}

// Constants returns c without the constants that a copy has added. It fails if the original does not accept the rest.
func Constants(e *catalog.Entry, c catalog.Constants) (catalog.Constants, error) {
	values, shared := maps.Clone(c.Values), map[string]int{}
	for _, p := range e.Params {
		if v, ok := values[p.Name]; ok {
			if values[p.Name], ok = translate(p, v, e.Original); !ok {
				return c, fmt.Errorf("%s is new", p.Flag(v))
			}
		}
	}
	for _, p := range e.Original.Params {
		v, ok := values[p.Name]
		switch {
		case !ok && p.Optional: // the copy is older than the constant
			v = p.Default
		case !ok:
			return c, fmt.Errorf("the constant %s was removed", p.Name)
		}
		shared[p.Name] = v
	}
	theirs, err := e.Original.Constants(shared, "")
	return catalog.WithBrokenLinks(theirs, c.BrokenLinks()), err
}

// At returns the original of a copy at the copy's constants, whatever their variables.
func At(e *catalog.Entry, c catalog.Constants) (spec.Checkable, error) {
	shared, err := Constants(e, c)
	if err != nil {
		return nil, err
	}
	model, err := e.Original.New(shared)
	if err != nil {
		return nil, err
	}
	if assume := model.Untyped().Assume; assume != nil {
		if err := assume(); err != nil {
			return nil, err
		}
	}
	return model, nil
}

func copied(e *catalog.Entry, c catalog.Constants) (spec.Checkable, error) {
	model, err := At(e, c)
	if err != nil {
		return nil, err
	}
	edited, err := e.New(c)
	if err != nil {
		return nil, err
	}
	// Every state would differ from the original's, and the first step would take the blame.
	if !SameState(edited.Untyped(), model.Untyped()) {
		return nil, errOtherState
	}
	return model, nil
}

// SameState reports whether two models have the same variables, of the same types.
func SameState(a, b *machine.Model) bool {
	return sameLayout(a.State, b.State, map[[2]reflect.Type]bool{})
}

// sameLayout reports whether two types are the same but for their names.
func sameLayout(a, b reflect.Type, seen map[[2]reflect.Type]bool) bool {
	if a == b || seen[[2]reflect.Type{a, b}] {
		return true
	}
	if a == nil || b == nil || a.Kind() != b.Kind() {
		return false
	}
	seen[[2]reflect.Type{a, b}] = true
	switch a.Kind() {
	case reflect.Struct:
		if a.NumField() != b.NumField() {
			return false
		}
		for k := range a.NumField() {
			x, y := a.Field(k), b.Field(k)
			if x.Name != y.Name || x.Tag != y.Tag || !sameLayout(x.Type, y.Type, seen) {
				return false
			}
		}
	case reflect.Array:
		return a.Len() == b.Len() && sameLayout(a.Elem(), b.Elem(), seen)
	case reflect.Map:
		return sameLayout(a.Key(), b.Key(), seen) && sameLayout(a.Elem(), b.Elem(), seen)
	case reflect.Slice, reflect.Pointer:
		return sameLayout(a.Elem(), b.Elem(), seen)
	}
	return true
}
