package inherit

import (
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// held is what complete searches have shown of the safety properties that the theorems cite.
type held struct {
	theorems []string // as in "Mutex and InOrder of Theorem 7 (Mutual exclusion)"
	at       catalog.Constants
	others   []catalog.Constants // at which the checks of the proof searched for all of these properties too
}

func heldIn(e *catalog.Entry, known Evidence, claims []Claim) (h held) {
	if known.Search == nil {
		return h
	}
	h.at = known.Search.Constants
	safety := search.SafetyProperties(variant.Build(e, h.at))
	var all []string
	for _, c := range claims {
		names := slices.DeleteFunc(slices.Clone(c.Holding), func(name string) bool {
			checked := slices.Contains(safety, name) && slices.Contains(known.Search.Ledger.Properties, name)
			return !checked || slices.Contains(all, name)
		})
		if len(names) > 0 && strings.HasPrefix(c.Title, "Theorem") {
			all = append(all, names...)
			h.theorems = append(h.theorems, strings.Join(names, " and ")+" of "+c.Title)
		}
	}
	searched := map[string][]string{} // by scope
	for _, row := range known.Proof.Rows {
		name := propertyOf(row.Obligation)
		if row.Claim == catalog.ClaimHolds && row.Verdict == proof.Holds && slices.Contains(all, name) {
			searched[row.Scope] = including(searched[row.Scope], name)
		}
	}
	for _, scope := range slices.Sorted(maps.Keys(searched)) {
		at := known.Proof.Constants(scope)
		if len(searched[scope]) == len(all) && Instance(e, at) != Instance(e, h.at) {
			h.others = append(h.others, at)
		}
	}
	return h
}

// Held says which properties of the theorems hold in which searches, or returns "".
func (a *Assessment) Held() string {
	if a.held.theorems == nil {
		return ""
	}
	where := "a complete search at these constants"
	if a.held.others != nil {
		where = "complete searches of this instance and of " + a.Largest(a.held.others)
	}
	return "In " + where + ", no run violates these properties: " + strings.Join(a.held.theorems, "; ") + "."
}
