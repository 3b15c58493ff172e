// Package found presents what the search for lemmas has found, for Go models and TLA+ modules alike.
package found

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/induct"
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
	// Further does the same for Problem.Further.
	Further []string
	// Richer returns the same model with more candidates, or nil. It may be nil.
	Richer func() *Subject
	// Grow adds the further sizes, which takes time. It may be nil.
	Grow func()
	// Test evaluates the lemmas of a result, given in TLA+, in reachable states of the sizes that its search has not
	// used. It may be nil.
	Test func(r *infer.Result, lemmas []string) []Failure
	// Learn adds the size of a solver's counterexample to the further sizes, and describes it. The counterexample has
	// lines of the form "name = value". It may be nil.
	Learn func(model []string) (lesson infer.Lesson, constants string)
	// Intended reports whether the model shows that it is meant for the constants of Problem.Larger, at which it has a
	// violation. If it is nil, nothing shows that.
	Intended func() bool
	// Unasked names the member of Properties that the user did not ask for, if there is one.
	Unasked string
	// Failure returns the error if a state is unsafe because the model cannot be evaluated. It may be nil.
	Failure func(infer.State) error
}

// A Failure says what is false in a reachable state of another size.
type Failure struct {
	Constants string
	Lemmas    []int  // their positions
	Property  string // may be empty
}

// AddSize adds a further size.
func (s *Subject) AddSize(p *infer.Problem, constants string) {
	s.Problem.Further, s.Further = append(s.Problem.Further, p), append(s.Further, constants)
}

// OnlyTestLarger makes the next size, if there is one, the first further size, in whose states lemmas need not hold.
func (s *Subject) OnlyTestLarger() {
	if p := s.Problem.Larger; p != nil {
		p.OnlyTest, s.Problem.Larger = true, nil
		s.Problem.Further, s.Further = slices.Insert(s.Problem.Further, 0, p), slices.Insert(s.Further, 0, s.Larger)
	}
}

// constantsOf describes a larger size of the problem, or returns "" for nil.
func (s *Subject) constantsOf(p *infer.Problem) string {
	if k := slices.Index(s.Problem.Further, p); k >= 0 {
		return s.Further[k]
	} else if p != nil {
		return s.Larger
	}
	return ""
}

// maxCombinations limits the work of Always.
const maxCombinations = 128

// Always reports whether holds is true of every combination of one number from each range. It reports false if there
// are too many.
func Always(ranges [][2]int, holds func(values []int) bool) bool {
	all := [][]int{nil}
	for _, r := range ranges {
		var longer [][]int
		for v := r[0]; v <= r[1] && len(longer) <= maxCombinations; v++ {
			for _, values := range all {
				longer = append(longer, append(slices.Clone(values), v))
			}
		}
		if all = longer; len(all) == 0 || len(all) > maxCombinations {
			return false
		}
	}
	return !slices.ContainsFunc(all, func(values []int) bool { return !holds(values) })
}

// nextSize describes the trial of Problem.Larger. Only a property that the user asked for counts as violated.
func (s *Subject) nextSize(t *infer.Trial, lemmas []string) *NextSize {
	if t == nil {
		return nil
	}
	n := &NextSize{
		Constants: s.Larger, Sampled: t.Sampled, Counterexample: s.counterexample(t.Counterexample, lemmas),
		Skipped: t.Skipped,
	}
	if t.Violated != "" && s.Failure != nil {
		if err := s.Failure(t.Trace[len(t.Trace)-1].State); err != nil {
			n.Skipped = "the model fails with " + s.Larger + ": " + err.Error()
			return n
		}
	}
	if t.Violated != s.Unasked && slices.Contains(s.Properties, t.Violated) {
		n.Violated = t.Violated
	}
	return n
}
