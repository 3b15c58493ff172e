package display

import (
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
)

// boundAdvice returns what to do about counterexamples that stop at a bound.
func boundAdvice(r *explorer.Result) []string {
	const guard = "if the protocol itself stops at the bound, make that a guard of the action"
	switch {
	case len(r.Bounded) == 0:
		return nil
	case r.Ledger.Counters || isModule(r):
		return []string{guard}
	}
	return []string{guard + "; " + search.CounterAdvice}
}
