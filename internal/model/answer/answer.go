// Package answer holds what is known about the answer to a question, beyond the result of one search: where that search
// began, and what other searches have found. Package question finds it out, and printers only choose words for it.
package answer

import "github.com/mcheck/mcheck/catalog"

// Basis is what an answer rests on.
type Basis struct {
	Start Start `json:"start,omitzero"`
	// Unchanged lists the variables of the question that had the same value in all states.
	Unchanged []string `json:"unchanged,omitempty"`
	// Moved has the constants that were changed, after the first ones had given the opposite answer.
	Moved map[string]int `json:"moved,omitempty"`
	// Typed has the constants with which to ask again for the same answer. It is nil if that takes all of them.
	Typed map[string]int `json:"-"`
	// Sizes lists the further constants that were searched, and gave no other answer.
	Sizes []Size `json:"sizes,omitempty"`
	// AtLimit names the bounds that the model cannot raise.
	AtLimit []string `json:"at_limit,omitempty"`
	// OutOfRange lists the numbers of the question that their variables did not reach in any search.
	OutOfRange []Number `json:"out_of_range,omitempty"`
	// Past is nil unless the question was asked again from every state with the given values.
	Past *Past `json:"past,omitempty"`
	// Later is nil unless the question has a partition from the start, and was asked again without it.
	Later *Later `json:"later,omitempty"`
	// Outlook is nil unless the question is about the progress of a correct protocol under a partition.
	Outlook *catalog.Outlook `json:"outlook,omitempty"`
	// Proof extends an answer about all runs to all sizes. Only package gate makes one.
	Proof *Proof `json:"proof,omitempty"`
	// Unproved says why there is no Proof, if one was sought.
	Unproved string `json:"-"`
}

// Proof records that a solver has derived an answer from invariants that are proved for all sizes.
type Proof struct {
	Module string `json:"module"`
	// Theorems and Lemmas name the invariants that the derivation uses, besides the types.
	Theorems []string `json:"theorems,omitempty"`
	Lemmas   []string `json:"lemmas,omitempty"`
	// OfSteps reports that the answer is about steps, so that the derivation also uses the definitions of the actions.
	OfSteps bool `json:"of_steps,omitempty"`
	// Inductive reports that the answer is about states, and is proved by induction over the actions.
	Inductive bool `json:"inductive,omitempty"`
	// Named has, for each set, the elements that the question names. They stand for any distinct elements.
	Named map[string][]string `json:"named,omitempty"`
	// Scope says what the module leaves out of the protocol. It may be empty.
	Scope string `json:"scope,omitempty"`

	Range       string   `json:"-"` // as in "for all sizes of Server"
	Assumptions []string `json:"-"` // about the module's constants
	Solvers     []string `json:"-"`
	Text        string   `json:"-"` // the TLA+ definitions that state the claim
}

// Number is a number that a question compares with a variable, or uses as an index.
type Number struct {
	Of      string `json:"of"` // what it is a value of, such as "the index of msgs"
	Named   int    `json:"named"`
	Reached int    `json:"reached"` // the greatest value in a search
	// Missing is set if the model has no such index, so that the question had no value in some state.
	Missing bool `json:"missing,omitempty"`
	// Bound names a constant with which Reached grows, if no search with enough of it was finished.
	Bound string `json:"bound,omitempty"`
	// Limit is the greatest value of Bound that the model allows, if that is not enough.
	Limit int `json:"limit,omitempty"`
}

// Undecides reports whether a search that has not reached the number leaves the question open.
func (n Number) Undecides() bool { return n.Missing || n.Bound != "" }

// Origin says how the states in which a search starts were obtained from given values. It is empty if there are none.
type Origin string

// The origins.
const (
	Completed    Origin = "completed"    // the model added what the values imply; no run to that state is known
	Reachable    Origin = "reachable"    // a run leads to the initial state with these values
	Nearest      Origin = "nearest"      // the first states of runs that have these values
	Hypothetical Origin = "hypothetical" // the initial state with these values, which no run has
	Unconfirmed  Origin = "unconfirmed"  // the same, but the search for a run did not finish
)

// Doubtful reports whether a run with the given values was sought in vain.
func (o Origin) Doubtful() bool { return o == Hypothetical || o == Unconfirmed }

// Start describes the states in which a search starts.
type Start struct {
	Origin Origin `json:"origin,omitempty"`
	// Full names the constant that bounds terms, ballots or views, if the model's limit allows no further one.
	Full string `json:"full,omitempty"`
	// Rounds counts the terms, ballots or views that the states have used.
	Rounds int `json:"-"`
	// Planned is set if the model's own method knows a run that leads to the given situation.
	Planned bool `json:"-"`
	// Searched counts the states that were visited to find the start.
	Searched uint64 `json:"-"`
	// Runs lead to the Nearest states, in their order.
	Runs []Run `json:"-"`
}

// Run is a behaviour of the model without the question.
type Run struct {
	Initial int      `json:"initial"` // the position of its first state among the initial ones
	Steps   []string `json:"steps"`   // their labels
}

// Size is a search at further constants.
type Size struct {
	Values   map[string]int `json:"params"`
	Finished bool           `json:"finished"`
}

// Past says whether an answer depends on what happened before the given state.
type Past struct {
	// Other has the given values after Given steps, and ends with the opposite answer. It is nil if none was found.
	Other    *Run `json:"other,omitempty"`
	Given    int  `json:"given,omitempty"`
	Finished bool `json:"finished"` // every past was tried
}

// Later says whether an answer holds for a partition that begins later. If it is empty, that was not decided.
type Later struct {
	// Same lists the constants at which the answer is the same without the partition.
	Same []Size `json:"same,omitempty"`
	// Differs has constants at which it is not, and Steps the labels of a run that shows this, if there is one.
	Differs map[string]int `json:"differs,omitempty"`
	Steps   []string       `json:"steps,omitempty"`
}

// Depends reports whether another past gives the opposite answer.
func (b *Basis) Depends() bool { return b.Past != nil && b.Past.Other != nil }

// Widest returns the largest constants at which the answer is known, among those that include the first.
func (b *Basis) Widest(first map[string]int) map[string]int {
	widest := first
	for _, size := range b.Sizes {
		if size.Finished && includes(size.Values, widest) {
			widest = size.Values
		}
	}
	return widest
}

func includes(larger, smaller map[string]int) bool {
	for name, v := range smaller {
		if larger[name] < v {
			return false
		}
	}
	return true
}

// Dependence says which choices of a model's author a question depends on. The protocol may then have another answer.
type Dependence struct {
	// Steps reports that a goal or an invariant has a prime, and so depends on how much the model does in one step.
	Steps bool
	// Renumbered names the numbers that the model's steps renumber, such as "terms", if the question may read one.
	Renumbered string
	// InStorage reports that only the stored states are renumbered, so that a run has the real numbers.
	InStorage bool
	// Unranked has the constants to change so that nothing is renumbered. It is nil if none are known.
	Unranked map[string]int
}

// Model is implemented by a model that answers a question.
type Model interface {
	Start() Start
	Dependence() Dependence
	// Unchanged lists the variables that have had one value whenever the named goal or invariant was evaluated.
	Unchanged(property string) []string
	// OutOfRange lists the numbers of the named goal or invariant that were not reached whenever it was evaluated.
	OutOfRange(property string) []Number
}
