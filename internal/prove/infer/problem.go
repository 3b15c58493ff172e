// Package infer searches for an inductive invariant of a finite instance of a model. It does not depend on the
// model's language: it sees states only through the predicates of a Problem. See README.md for the method.
package infer

import (
	"context"
	"math/rand/v2"
)

// A State is a state of the model. The search never looks into it or changes it.
type State = any

// A Sort is a finite set that lemmas quantify over. Its elements are 0 to Size-1.
type Sort struct {
	Name string
	Size int
	// Ordered says that the order of the elements matters, as for terms and ballots. Lemmas may then use Less.
	Ordered bool
	// Majorities says that the model counts elements, as it does servers. Lemmas may then use Majority.
	Majorities bool
}

// A Predicate is a family of facts about a state, one for each tuple of arguments.
type Predicate struct {
	Name   string // unique in the problem, and the same at every size
	Params []int  // positions in Problem.Sorts; at most five
	// Holds must be defined on every type-correct state, and must not keep or change args.
	Holds func(s State, args []int) bool
	// Digest, if not nil, returns a hash of the part of the state that Holds reads. Results are cached by it.
	Digest func(s State) uint64
	// Static says that Holds ignores the state. A static predicate with two parameters of different sorts is taken
	// as "the first is a member of the second", such as a server of a quorum.
	Static bool
	// Cost makes the search prefer other predicates. It is usually 0; 2 is about as bad as one more literal.
	Cost int
}

// A Problem is one finite instance of a model. Its functions are called from one goroutine.
type Problem struct {
	Sorts      []Sort
	Predicates []Predicate
	Initial    []State
	// Next calls yield for each successor within the model's bounds. The search keeps the states.
	Next func(s State, yield func(label string, to State))
	// Key identifies a state, for example by a hash.
	Key func(s State) uint64
	// Violated returns the name of a safety property that is false in s, or "". The properties are conjuncts of
	// the invariant, next to the lemmas that are found.
	Violated func(s State) string
	// Mutate returns a type-correct state that differs from s in one small, random way: one field of one server, or
	// one message more or less. Repeated calls should be able to reach every type-correct state. It may return nil.
	Mutate func(s State, r *rand.Rand) State
	// Confirm, if not nil, checks the conjunction of the properties and lemmas with an independent checker. It is
	// called whenever sampling finds no more counterexamples, and the search continues with those that it returns.
	Confirm func(ctx context.Context, lemmas []Lemma) (Confirmation, error)
	// Larger, if not nil, is the next size. Sorts and predicates are matched by name. Lemmas must also hold in a
	// sample of its reachable states, and the result is tried on it. Its Confirm is not used.
	Larger *Problem
	// Further has other sizes, whose reachable states serve as those of Larger do.
	Further []*Problem
	// OnlyTest says of a further size that its states do not constrain the lemmas, and serve only for Result.FalseIn.
	// An unsafe size is treated in the same way.
	OnlyTest bool
	// Negations lets lemmas count the elements of which a predicate is false. The search is then slower.
	Negations bool
}

// A Confirmation is the answer of Problem.Confirm.
type Confirmation struct {
	// From has states that satisfy the properties and lemmas and have a successor that does not.
	From []State
	// Exhaustive says that every state was checked and all obligations hold.
	Exhaustive bool
}

// Options limit a search, as does the deadline of its context. The zero value selects the defaults.
type Options struct {
	Seed         uint64
	MaxReachable int // reachable states to collect; default 40,000
	MaxLiterals  int // in a lemma, apart from comparisons of its variables; default 6
	Samples      int // mutations without a counterexample after which sampling ends; default 40,000
	// Effort, unless it is 0, stops the search after that many attempts at a new lemma. One that finds none
	// that is true at all sizes counts twenty times.
	Effort int
	// Progress, if not nil, is called after each lemma that is added.
	Progress func(lemmas, counterexamples int)
}

// An Outcome says how a search ended.
type Outcome string

// The outcomes.
const (
	Found   Outcome = "found"   // no counterexample to induction is left; see Result.Exhaustive
	Unsafe  Outcome = "unsafe"  // a reachable state violates a property; see Result.Trace
	Stuck   Outcome = "stuck"   // no candidate excludes Result.Open
	Stopped Outcome = "stopped" // the context ended or the effort is used up; the lemmas are not inductive
)

// A Step is a state of a trace, with the label of the step that leads to it.
type Step struct {
	Label string // empty for the initial state
	State State
}

// A Counterexample to induction is a step from a state that satisfies an invariant to one that does not.
type Counterexample struct {
	From, To State
	Label    string
	Property string // the property that is false in To, or "" if it is a lemma
	Lemma    int    // the position in Result.Lemmas of the lemma that is false in To, or -1
	// In is the other size to which the states belong, or nil.
	In *Problem
}

// A Result is what Find found.
type Result struct {
	Outcome Outcome
	Lemmas  []Lemma
	// Removes has, if the outcome is Found, a counterexample for each lemma: From satisfies the properties and all
	// other lemmas, but not this one.
	Removes []*Counterexample
	// Exhaustive says that Confirm checked every state. Otherwise the lemmas were only tested on samples.
	Exhaustive bool
	Open       *Counterexample // if Stuck
	Violated   string          // if Unsafe
	Trace      []Step          // if Unsafe
	Reachable  int             // reachable states collected
	Complete   bool            // whether those are all
	Sampled    int             // states that satisfy the final lemmas and whose successors were tested
	// Further has the positions in Problem.Further of the sizes that were used.
	Further []int
	// Constraining has the other sizes whose reachable states constrain the lemmas.
	Constraining []*Problem
	// Violates has, for each further size that Find was given, a property that a reachable state violates, or "".
	Violates []string
	// NotInductiveIn is a further size at which sampling has found a counterexample to induction, or nil.
	NotInductiveIn *Problem
	// FalseIn has, for each lemma, a larger problem with a reachable state in which it is false, or nil.
	FalseIn []*Problem
	Larger  *Trial // if there is a next size, and the outcome is Found or that size is unsafe
}

// A Trial is the result of testing the lemmas on samples of the next size. It proves nothing.
type Trial struct {
	Sampled int
	// Counterexample is nil if none was found. Its states belong to the larger problem.
	Counterexample *Counterexample
	// Violated names a property that a reachable state of the next size violates; Trace leads to that state.
	Violated string
	Trace    []Step
	// Skipped says why there was no trial, if there was none.
	Skipped string
}
