package allsizes

import (
	"context"
	"errors"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Claim is a formula to derive from the invariants of a proof.
type Claim struct {
	Name    string
	Text    string // TLA+ that defines Name, in a module that extends that of the proof
	OfSteps bool   // every step must satisfy it, rather than every state
	// Using, unless it is nil, names the only theorems and lemmas that may be used.
	Using []string
}

// Derivation says whether a claim follows from the invariants of a module. It does not say that these hold.
type Derivation struct {
	Follows          bool
	Inductive        bool     // it follows by induction over the actions
	Theorems, Lemmas []string // from which it follows, besides the types
	Cause            Cause    // why it is not known to follow
	Undefined        bool     // it follows, but may have no value in some state
}

// Deriver is the model of an entry that was loaded from TLA+.
type Deriver interface {
	Derive(context.Context, Claim, Request) (*Derivation, error)
}

// Meanings returns what the names in questions mean in the module of the proof, or nil.
func (d Declaration) Meanings() *catalog.Meanings { return d.owner.Proofs[d.Module].Meanings }

// Derive asks a solver whether a claim follows from the proof's invariants. Only package gate may call it.
func (d Declaration) Derive(ctx context.Context, load tlafiles.Loader, c Claim, req Request) (*Derivation, error) {
	loaded, _, err := d.Load(load, "")
	if err != nil {
		return nil, err
	}
	model, err := loaded.New(catalog.Constants{})
	if err != nil {
		return nil, err
	}
	deriver, ok := model.(Deriver)
	if !ok {
		return nil, errors.New(loaded.Name + " was not loaded by tla.Load")
	}
	req.Declared = true
	return deriver.Derive(ctx, c, req)
}

// Answering returns the proofs of an entry that have meanings and cover the constants, the most general first.
func Answering(e *catalog.Entry, c catalog.Constants) []Declaration {
	proofs := slices.DeleteFunc(Covering(e, c), func(d Declaration) bool {
		about := d.owner.Proofs[d.Module].About
		return d.entry != e || d.Meanings() == nil || about != nil && !about(c)
	})
	sorting.StableFunc(proofs, func(a, b Declaration) int { return len(a.Meanings().Scope) - len(b.Meanings().Scope) })
	return proofs
}
