package explorer

// This file keeps programs written against release d54c5a79 compiling. See docs/upgrading.md.

// Violation is a counterexample.
//
// Deprecated: Use [Behaviour].
type Violation = Behaviour

// ViolationKind is the kind of a counterexample.
//
// Deprecated: Use [BehaviourKind].
type ViolationKind = BehaviourKind

// RuleStatus reports whether a reduction of messages was used.
//
// Deprecated: Use [ReductionStatus].
type RuleStatus = ReductionStatus

// Remembered reports how a search used the transition cache.
//
// Deprecated: Use [CacheUse].
type Remembered = CacheUse

// PrefixError reports a step of Options.From that is not enabled.
//
// Deprecated: Use [AstrayError].
type PrefixError = AstrayError

// Exorcise removes history variables from a trace in which no step writes to them.
//
// Deprecated: Use [HideUnusedHistory].
func Exorcise(m *Machine, trace []Step) { HideUnusedHistory(m, trace) }

// fillDeprecated copies fields to their deprecated names.
func (l *Ledger) fillDeprecated() {
	l.Rules, l.Ghosts = l.Reductions, l.History
	l.GhostlessStates, l.Remembered = l.StatesWithoutHistory, l.TransitionCache
}
