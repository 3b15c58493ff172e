package induct

import (
	"math/big"
	"time"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Verdict is the answer of a run.
type Verdict string

// The verdicts. A run that has not looked at every state is never Proved.
const (
	Proved     Verdict = "proved"
	Refuted    Verdict = "refuted"
	Incomplete Verdict = "incomplete"
)

// Mode tells which states a run has looked at.
type Mode string

// The modes.
const (
	All     Mode = "all"     // every type-correct state
	Pruned  Mode = "pruned"  // every type-correct state that satisfies all lemmas
	Sampled Mode = "sampled" // some that satisfy all lemmas
)

// Result is what a run found.
type Result struct {
	Model     string
	Verdict   Verdict
	Reason    string // why the run is incomplete
	Mode      Mode
	Variables []machine.VariableInfo
	Within    []string // bounds on the states made
	// Space is the number of type-correct states; nil if the variables depend on each
	// other, so that it is not known before they have been made.
	Space *big.Int
	// Made counts the states that were looked at, Satisfying those that satisfy all
	// lemmas, and Distinct those of a sample that differ. Partial counts the states on
	// the way there, complete ones included, and Abandoned those that were given up.
	Made, Satisfying, Distinct uint64
	Partial, Abandoned         uint64
	Samples, Seed, Failed      uint64 // Failed: samples that came to nothing
	// Supported says that it is known what lemmas are needed for: from all type-correct
	// states, or from FailingOne more that fail one lemma for one element.
	Supported  bool
	FailingOne uint64
	Steps      uint64 // from the satisfying states
	Refused    uint64 // steps that bounds of actions refuse, which are not checked
	Lemmas     []string
	Actions    []Action
	// Obligations has a row for type-correctness, for each lemma, and for each
	// invariant that is implied.
	Obligations     []Row
	Counterexamples []*Counterexample
	// Redundant names the lemmas without which everything else is proved all the same.
	Redundant []string
	Workers   int
	Elapsed   time.Duration

	// Source says what the type-correct states are derived from, and Coverage which values they have. Both are empty
	// if the model declares the states. TypeInvariant names the lemma that gives the types of a module, if any.
	Source        string
	Coverage      []machine.Coverage
	TypeInvariant string
	// Stopped says that the run was cut short, by its time limit or its context.
	Stopped bool
	// Enclosed, if not 0, says that the proof rests on Options.AssumeRanges. It is the number of reachable states, all of
	// which are in the derived space. Counterexamples then holds the steps from other states that leave the space.
	Enclosed uint64
	// Unchecked names the model's default properties that the run says nothing about.
	Unchecked []string
}

// Action is an action, and how often it was taken from states that satisfy the lemmas.
type Action struct {
	Name  string
	Steps uint64
}

// RowKind tells what a row of obligations is about.
type RowKind string

// The kinds of row.
const (
	TypeCorrect RowKind = "type" // what is made includes all initial states and successors
	LemmaRow    RowKind = "lemma"
	ImpliedRow  RowKind = "implied"
)

// Row holds the obligations about one lemma.
type Row struct {
	Kind    RowKind
	Name    string
	Initial *Cell   // that initial states satisfy it; nil if the row is implied
	Actions []*Cell // that each action preserves it; nil if the row is implied
	Implied *Cell   // that the lemmas imply it; nil unless the row is implied
}

// Cell is one obligation.
type Cell struct {
	Holds bool
	// Counterexample is the position in Result.Counterexamples, if it does not hold.
	Counterexample int
	// Support names lemmas that the obligation rests on. If Exact they are a smallest
	// set that suffices; otherwise each of them is needed, and others may be.
	Support []string
	Exact   bool
	// Others is like Support for a proof that assumes the row's own lemma anyway, so it never has that lemma.
	Others []string
	// Vacuous says that the action is never taken from a state that satisfies the
	// lemmas.
	Vacuous bool
}

// Reachability tells whether the state of a counterexample is reachable.
type Reachability string

// A state is reachable or it is not; or it may be beyond the bounds of the model, or the
// search was given up.
const (
	Reachable   Reachability = "reachable"
	Unreachable Reachability = "unreachable"
	Unreached   Reachability = "unreached"
	Unknown     Reachability = "unknown"
)

// EvaluationRow is the Row of a counterexample in whose state, a derived one, the model's code fails.
const EvaluationRow = "evaluation"

// assertRow is the Row if that failure is an Assert of a module in a reachable state. A search uses the same name.
const assertRow = "Assert"

// Counterexample shows an obligation that fails.
type Counterexample struct {
	Row     string
	Action  string // empty for an initial state, and for an invariant that is not implied
	Initial bool   // an initial state fails the row
	Label   string // of the step
	Named   string // Label for people; see explorer.Step.Name
	Rule    string
	Message string
	From    machine.Value // satisfies all lemmas, unless it is an initial state
	To      machine.Value // after the step, if there is one
	// Reachable tells whether From is, and Depth at which depth; an initial state is at
	// depth 1.
	Reachable Reachability
	Depth     int
	// Undecided says that no lemma is refuted. Either the state or its successor is outside a derived space, because
	// of Field; or Row is EvaluationRow.
	Undecided bool
	Field     string
	// Encoded is From in the model's encoding, without reductions.
	Encoded []byte
	// Fault is the error if Row is a lemma of a module that is not false, but cannot be evaluated.
	Fault error
}

// Violates reports whether the counterexample shows that a lemma or an invariant fails in a reachable state.
func (x *Counterexample) Violates() bool {
	return !x.Undecided && (x.Initial || x.Reachable == Reachable)
}
