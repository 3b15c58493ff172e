package search

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/spec"
)

// ConstantsError reports that a model's constructor has rejected its constants.
type ConstantsError struct{ error }

func (e *ConstantsError) Unwrap() error { return e.error }

// Make builds the model at the given constants. A panic of its constructor is returned as an error.
func Make(e *catalog.Entry, constants catalog.Constants) (model spec.Checkable, err error) {
	defer Caught(e, "its constructor", &err)
	if model, err = e.New(constants); err != nil {
		return nil, &ConstantsError{fmt.Errorf("model %s: %w", e.Name, err)}
	}
	return model, nil
}

// Build is Make for constants of which the user has given some. A raised default may not fit those, as with more
// members than nodes. The earlier default then applies, and Build returns the constants that it has used.
func Build(e *catalog.Entry, c catalog.Constants, given map[string]int) (spec.Checkable, catalog.Constants, error) {
	model, err := Make(e, c)
	if e == e.Stable() || err == nil && Assumes(e, model) == nil {
		return model, c, err
	}
	if stable, err := e.Stable().Constants(given, c.Bug); err == nil && adequacy.SameMode(e, stable, c) {
		if model, err := Make(e, stable); err == nil && Assumes(e, model) == nil {
			return model, stable, nil
		}
	}
	return model, c, err
}

// Assumes returns an error if the constants of a model violate its assumptions.
func Assumes(e *catalog.Entry, model spec.Checkable) (err error) {
	defer Caught(e, "Assume", &err)
	if assume := model.Untyped().Assume; assume != nil {
		return assume()
	}
	return nil
}

// Caught turns a panic of the model's code into an error. It must be deferred directly.
func Caught(e *catalog.Entry, doing string, err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("model %s: %s panicked: %v", e.Name, doing, cause)
	}
}

// Flags writes constants as they are given on a command line. A list of all constants omits the optional ones that
// have their defaults.
func Flags(e *catalog.Entry, values map[string]int) string {
	var words []string
	for _, p := range e.Params {
		v, ok := values[p.Name]
		if unstated := p.Optional && v == p.Default && len(values) == len(e.Params); ok && !unstated {
			words = append(words, Flag(&p, v))
		}
	}
	return strings.Join(words, " ")
}

// Flag returns the flag that sets a constant, quoted for a shell.
func Flag(p *catalog.Param, value int) string {
	if p.Switch {
		return safe.ShellWord(p.Flag(value))
	}
	return safe.ShellWord("--"+p.Name) + " " + safe.ShellWord(fmt.Sprint(p.Value(value)))
}
