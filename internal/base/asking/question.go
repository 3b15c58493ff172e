// Package asking holds what a user has asked about a Go model, such as --reach or --story, in the form in which results
// store it. Package question reads and answers it.
package asking

import (
	"slices"
	"strconv"
)

// Question is what a user has asked about a Go model, in the form in which results store it.
type Question struct {
	Reach      []string `json:"reach,omitempty"`
	Invariants []string `json:"invariants,omitempty"`
	Given      []string `json:"given,omitempty"`
	Only       []string `json:"only,omitempty"`
	Never      []string `json:"never,omitempty"`
	Situation  string   `json:"situation,omitempty"` // in the model's Notation
	After      []string `json:"after,omitempty"`     // the labels of steps that are taken first, from the given state
	Method     Method   `json:"method,omitempty"`
	Story      string   `json:"story,omitempty"`      // the text of --story, which is replayed first
	StoryFile  string   `json:"story_file,omitempty"` // its name, for commands that are printed
	Partition  string   `json:"partition,omitempty"`  // the sides of --partition, which begins after all of the above
	Progress   bool     `json:"progress,omitempty"`   // the temporal properties are checked under Partition
}

// Method is a version of the rules by which a question is read and answered. A stored result is repeated by its own.
type Method int

// The methods, from oldest to newest.
const (
	// Assigned takes given values as assignments to the initial state, and answers at one size.
	Assigned Method = iota
	// Checked makes sure that a given state is consistent, uses Computed and History, and tries larger bounds.
	Checked
	// Sought always seeks a run to a given state, and is undecided if the question's numbers exceed the model's limits.
	Sought
	// Faithful ignores Definition.Formerly.
	Faithful
	// Textbook reads a story as a course would: it knows more phrases, and uses the fields of Stories from Omitted to
	// StaysDown. It answers a question without a story as Faithful does.
	Textbook
	// Literal assumes no decision that only a later line of a story needs, uses the fields of Stories from Arrivals on,
	// and refuses a partition that has two readings.
	Literal

	// Latest is the method of a new question.
	Latest = Literal
)

// Empty reports whether nothing is asked.
func (q Question) Empty() bool {
	return q.Situation == "" && q.Story == "" && q.parts() == 0 && !q.Restricts()
}

// Restricts reports whether a flag of the question forbids some steps.
func (q Question) Restricts() bool { return len(q.Only)+len(q.Never) > 0 || q.Partition != "" }

// Replays reports whether the question is only if its story can happen.
func (q Question) Replays() bool { return q.Story != "" && q.parts() == 0 }

func (q Question) parts() int {
	return len(q.Reach) + len(q.Invariants) + len(q.Given) + len(q.After)
}

// Occurs reports whether the question is if its situation can occur.
func (q Question) Occurs() bool { return q.Situation != "" && q.Story == "" && q.parts() == 0 }

// Assumes reports whether the search starts in a state that is not known to be reachable.
func (q Question) Assumes() bool { return len(q.Given) > 0 || q.Situation != "" && !q.Occurs() }

// Moves reports whether the search starts elsewhere than in the model's initial states.
func (q Question) Moves() bool { return q.Assumes() || len(q.After) > 0 || q.Story != "" }

// HasOneGoal reports whether the question is answered by a search for Goal alone.
func (q Question) HasOneGoal() bool {
	return q.Occurs() || q.Replays() || len(q.Reach) == 1 && len(q.Invariants) == 0
}

// The names of what a question adds to a model. Several goals or invariants have numbers after these names.
const (
	Goal        = "the goal"
	Invariant   = "the given invariant"
	Restriction = "of --only or --never" // a bound
	Severance   = "of the partition"     // a bound
)

// IsRestriction reports whether a question has added the named bound.
func IsRestriction(bound string) bool { return bound == Restriction || bound == Severance }

// Properties returns the names of the goals and then of the invariants that the question adds to a model.
func (q Question) Properties() []string {
	if q.Occurs() || q.Replays() {
		return []string{Goal}
	}
	return slices.Concat(numbered(Goal, len(q.Reach)), numbered(Invariant, len(q.Invariants)))
}

// numbered returns n names. A single one needs no number.
func numbered(name string, n int) (names []string) {
	if n == 1 {
		return []string{name}
	}
	for k := range n {
		names = append(names, name+" "+strconv.Itoa(k+1))
	}
	return names
}

// Adds reports whether the question has added the property.
func (q Question) Adds(property string) bool { return slices.Contains(q.Properties(), property) }
