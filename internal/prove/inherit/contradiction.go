package inherit

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// Contradiction is a statement of a written proof that a run makes false.
type Contradiction struct {
	Step     *proof.Step
	Property string // that checks the step
	Message  string // of that property
	At       int    // the position in the trace; -1 if the statement is about all of an infinite run
}

// FirstFalse returns the statement of the proof that a counterexample falsifies first, or nil. If that is still false
// after the faulty step, the result is about that state. A run without a faulty step has 0.
func FirstFalse(
	e *catalog.Entry, c catalog.Constants, d *proof.Document, v *explorer.Behaviour, faulty int,
) *Contradiction {
	path := along(e, c, v)
	for k, place := range path {
		s, property := citing(d.Claims, place.Violated)
		if s == nil {
			continue
		}
		if k < faulty && faulty < len(path) && path[faulty].Violated[property] != "" {
			k = faulty
		}
		return &Contradiction{Step: s, Property: property, Message: path[k].Violated[property], At: k}
	}
	if s, _ := citing(d.Claims, map[string]string{v.Property: v.Message}); s != nil && v.Lasso != nil {
		return &Contradiction{Step: s, Property: v.Property, Message: v.Message, At: -1}
	}
	return nil
}
