package mirror

import (
	"context"
	"fmt"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Pair is a model and the module with which it is compared.
type Pair struct {
	Entry *catalog.Entry
	At    catalog.Constants
	// Load loads the module that the entry declares. If it is nil, the module is Module, whose constants are fixed.
	Load    tlafiles.Loader
	Module  *catalog.Entry
	Actions map[string][]string // as in Options, for Module
}

// CompareInvariants is claims.Compare in every program that can load a module: package tla sets it. Package
// checktest calls it here, so that the tests of a model without a module need not compile the evaluator of TLA+.
var CompareInvariants = func(context.Context, Pair, *Result) error { return nil }

// Invariants is the outcome of comparing the invariants in states in which those of the model are false.
type Invariants struct {
	Weaker *Weaker `json:"weaker,omitempty"`
	// Empty lists the invariants of the module that were false in no state of its types.
	Empty []string `json:"empty,omitempty"`
	// Untested lists the others for which no state was found in which the model's invariant is false.
	Untested []string `json:"untested,omitempty"`
}

// Weaker is a state that violates an invariant of the model, but not the module's invariant of the same name.
type Weaker struct {
	Invariant string   `json:"invariant"`
	Message   string   `json:"message"`       // of the model's invariant
	State     []string `json:"state"`         // an equation in TLA+ for each variable
	Size      string   `json:"size"`          // the model with its flags
	Bug       string   `json:"bug,omitempty"` // that leads there; empty for a reachable state with changed fields
	// Certain is false if the state has changed fields, and the module has no types that would allow or exclude them.
	Certain bool `json:"certain"`
}

// ClearerThan reports whether w is better evidence than another state, which may be nil.
func (w *Weaker) ClearerThan(other *Weaker) bool {
	return other == nil || w.Certain && !other.Certain || w.Bug != "" && other.Bug == ""
}

// Verdict returns what the outcome allows at best, and why that is not Agree.
func (v *Invariants) Verdict() (Verdict, string) {
	switch w := v.Weaker; {
	case w != nil && w.Certain:
		return Differ, w.Invariant + " is true in the module in a state that violates it in the Go model"
	case w != nil:
		return Incomplete, w.Invariant + " is true in the module in a state that violates it in the Go model, " +
			"and the module has no types that exclude that state"
	case v.Empty != nil:
		return Incomplete, "the module's " + v.Empty[0] + " seems to claim nothing: it is true in all sampled states " +
			"of the module's types, even in unreachable ones"
	}
	return Agree, ""
}

// Detail returns lines that show why the verdict is not Agree, and say what to do.
func (v *Invariants) Detail() string {
	var p page
	w := v.Weaker
	if w == nil {
		p.line("Check the strings and the operators of %s. If they are right, declare a bug of the", v.Empty[0])
		p.line("Go model that violates it, and use constants that are large enough for a violation.")
		return p.String()
	}
	origin := "a state of " + w.Size + " with changed fields, which need not be reachable"
	if w.Bug != "" {
		origin = fmt.Sprintf("the last state of a counterexample of %s --bug %s", w.Size, w.Bug)
	}
	p.line("This is %s:", origin)
	for _, equation := range w.State {
		p.line("  %s", equation)
	}
	p.line("The Go model says: %s", w.Message)
	p.line("Make %s state the same condition on both sides.", w.Invariant)
	p.line("If the variables cannot have such values, say so in a definition TypeOK of the module.")
	return p.String()
}

// AddInvariants completes a comparison whose verdict is Agree.
func (r *Result) AddInvariants(v *Invariants) {
	if v.Weaker != nil || v.Empty != nil || v.Untested != nil {
		r.Invariants = v
		r.Verdict, r.Reason = v.Verdict()
	}
}

// Doubted reports whether the invariants are the reason why the verdict is not Agree.
func (r *Result) Doubted() bool { return r.Invariants != nil && r.Verdict != Agree }
