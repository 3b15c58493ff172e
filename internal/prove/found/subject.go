// Package found presents what the search for lemmas has found, for Go models and TLA+ modules alike.
package found

import (
	"slices"

	"github.com/mcheck/mcheck/induct"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/infer"
)

// A Subject is a model that is prepared for the search, with the means to print the results.
type Subject struct {
	Problem *infer.Problem
	// Properties names the safety properties that the invariant must imply.
	Properties []string
	// TLA returns a lemma as a TLA+ expression on one line.
	TLA func(infer.Lemma) string
	// Phrase returns a predicate, or its negation, as part of a sentence. If it is nil, Predicate.Name is used, with
	// the arguments in parentheses.
	Phrase func(pred int, args []string, not bool) string
	// Word returns a short CamelCase name of a predicate, for names of lemmas. If it is nil, lemmas are numbered.
	Word func(pred int) string
	// View shows a state of Problem or of Problem.Larger.
	View func(infer.State) machine.Value
	// Label returns the label of the step between two states. If it is nil, the labels of Problem.Next are used.
	Label func(from, to infer.State) string
	// Checked returns the result of the latest call of Problem.Confirm, or nil. It may be nil.
	Checked func() *induct.Result
	// Messages is not nil if that result covers all sets of messages, although the model's space does not.
	Messages *Messages
	// Larger describes the constants of Problem.Larger, such as "RM = {r1, r2, r3, r4}".
	Larger string
	// Persists reports whether a violation of Problem.Larger remains if its other numbers are raised too. Otherwise
	// those constants may not go together. If it is nil, there are no other numbers.
	Persists func() bool
	// Unasked names the member of Properties that the user did not ask for, if there is one.
	Unasked string
	// Failure returns the error if a state is unsafe because the model cannot be evaluated. It may be nil.
	Failure func(infer.State) error
}

// MaxVariations limits the combinations of constants that Persists tries. If there are more, it reports false.
const MaxVariations = 128

// accuses reports whether a violation of the next size is one of the model.
func (s *Subject) accuses(t *infer.Trial) bool {
	if t == nil || t.Violated == s.Unasked || !slices.Contains(s.Properties, t.Violated) {
		return false
	}
	if s.Failure != nil && s.Failure(t.Trace[len(t.Trace)-1].State) != nil {
		return false
	}
	return s.Persists == nil || s.Persists()
}
