package explorer

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/internal/engine/stateset"
	answers "github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/datatype"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// Verdict is the answer of a run.
type Verdict string

// The verdicts. A run that was cut short is never Holds. The last two answer
// CheckOptions.Show.
const (
	Holds      Verdict = "holds"
	Violated   Verdict = "violated"
	Incomplete Verdict = "incomplete"
	Shown      Verdict = "shown"
	NotShown   Verdict = "unreachable" // no reachable state shows the witness
)

// BehaviourKind tells what a behaviour shows.
type BehaviourKind string

// The kinds.
const (
	Safety      BehaviourKind = "safety"      // an invariant or a step invariant
	Deadlock    BehaviourKind = "deadlock"    // a state without successors
	Unreachable BehaviourKind = "unreachable" // a required witness was not found
	Liveness    BehaviourKind = "liveness"    // a temporal property
	Reached     BehaviourKind = "witness"     // no violation: the witness of CheckOptions.Show
)

// Behaviour is a behaviour of the model that shows something: a violation, or the witness that
// CheckOptions.Show asks for.
type Behaviour struct {
	Kind     BehaviourKind
	Property string // empty for a deadlock
	Claim    string // what the property says, in words; may be empty
	Message  string // what is wrong
	Trace    []Step // from an initial state; empty for Unreachable
	// Lasso says how the trace goes on for ever, for Liveness.
	Lasso    *Lasso
	Abstract string // the abstract model, if Property is a refinement
	// Unshortened says that the trace may not be a shortest one, although the search was
	// breadth-first: it was cut short before it found a shortest one.
	Unshortened bool
	// Hang is set for a deadlock in which some steps may still be possible, such as faults or the steps of a timer.
	Hang ReservationKind `json:",omitempty"`
	// Asked reports that the property comes from a question of the user. Check never sets it.
	Asked bool `json:"-"`
}

// Lasso is the end of an infinite behaviour, which repeats a loop for ever.
type Lasso struct {
	// Loop is the position in the trace of the state to which the behaviour returns
	// after the last state. If it is the last state itself, nothing more happens.
	Loop int
	// Back is the step that returns; its State is that of Trace[Loop], apart from the values of counters if Turns is
	// not 0, and apart from what View hides. It is nil if nothing more happens.
	Back *Step
	// Ranks names the numbers that are stored as ranks, if any are, and Raised tells by
	// how much they grow in each round.
	Ranks  string
	Raised int
	// Turns is how often the loop was replayed with real values, if it changes counters (spec.NewCounter).
	Turns int
	// View names the VIEW of a TLA+ module if Back leads to a state that equals Trace[Loop] only in that view.
	View string
	// Fair tells how the loop meets each fairness condition.
	Fair []FairOnLoop
	// Bounded says that some condition is met only because a bound or a constraint
	// cut off the steps that it demands: see Result.Bounded.
	Bounded bool
	// Starved lists actions whose fairness would rule this lasso out. It is nil for a TLA+ module.
	Starved []Starved
}

// FairOnLoop tells how a loop meets a fairness condition.
type FairOnLoop struct {
	Condition string // such as WF(A(p1))
	Conjunct  string // of the model's fairness, such as WFEach(A)
	How       Fulfilment
	At        int // for Taken, the position in the trace of the state before the step; for Disabled, of a state
}

// Fulfilment tells how a loop meets a fairness condition.
type Fulfilment string

// The ways to meet a condition.
const (
	Taken    Fulfilment = "taken"         // the step happens on the loop
	Disabled Fulfilment = "disabled"      // weak fairness: it is not enabled in some state of the loop
	Never    Fulfilment = "never enabled" // it is enabled in no state of the loop
	CutOff   Fulfilment = "cut off"       // not at all: it is enabled on the loop, but only beyond a bound
)

// Step is one state of a trace, and the action that led to it.
type Step struct {
	Action string // the action's name; empty for an initial state
	Label  string // the action with its arguments, as printed
	Rule   string // what the action cites
	Args   []string
	Node   string // the node that takes the step; empty if none does
	State  machine.Value
	// Note says what the changes of the state do not show: that a step of a lasso has
	// lowered numbers that are stored as ranks (spec.Ranks).
	Note string
	// Received are the messages that the step receives; InFlight are those in the
	// network after the step. Both need Model.Network or Model.InFlight.
	Received []spec.Envelope
	InFlight []spec.Envelope
	// Abstract is the abstract level of the step, in a counterexample to a refinement.
	Abstract *machine.AbstractView
	// Sentence describes the step in words, such as "s2 votes for s1 in term 1". It is empty if the action has none.
	Sentence string
	// Bookkeeping marks a step that pictures fold into the step that it serves.
	Bookkeeping bool
	// Event is the kind of the action in the model's Environment; empty for a step of the protocol itself.
	Event spec.EventKind
	// Picture shows the state after the step. It is nil if the model does not draw its states.
	Picture *picture.State
	// Learned is what the step carries between nodes without a message; see spec.Model.Learns.
	Learned []spec.Envelope
	// Origin has the source position of a step of a TLA+ module, and the values that it chose. It is nil in a Go model.
	Origin *machine.Origin
	// Named is Label with the names of fields, elements and constants, as in Receive({From: server1, Kind: Vote}). It
	// is empty if that is the label itself; see Name.
	Named string
	// Keys identifies the messages in Received and InFlight by value, since different messages may print alike.
	Keys MessageKeys `json:"-"`
	// Process takes the step according to spec.Fair: Node, or else a first argument that is a string or a number.
	// ProcessConstant is the name of that number in the model's source, if it has one.
	Process, ProcessConstant string `json:"-"`
	// Operations describes the clients' operations that the step begins or ends, such as "c1 gets the response 3". It is
	// nil unless the model has an invariants.LinearizableObject.
	Operations []string `json:"-"`
	// Encoded is State as the engine stores it. checktest.States decodes it.
	Encoded string `json:"-"`
}

// Name names the step for people. Label identifies it in files.
func (s Step) Name() string {
	if s.Named != "" {
		return s.Named
	}
	return s.Label
}

// MessageKeys has a hash of each message of a step. A list is empty if the model supplies only the envelopes.
type MessageKeys struct{ Received, InFlight []uint64 }

// Onward says how a search that began after some given steps has ended. Such a search never holds.
type Onward struct {
	Exhausted bool   // it has visited all that can follow those steps
	Reason    string // otherwise, what has limited it
}

// Result is the answer of a run, with the evidence for it.
type Result struct {
	Model      string
	Verdict    Verdict
	Reason     string       // why the run is incomplete
	Exited     bool         // the model has ended its own run before there was a verdict
	Onward     Onward       // how a search that began after Options.From has ended
	Violations []*Behaviour // the first one found first; with Continue, one a property
	Witness    *Behaviour   // the answer to CheckOptions.Show; nil if no state shows the witness
	// Bounded holds behaviours that would violate a temporal property, but are fair
	// only because a bound or a constraint excludes the steps that fairness demands.
	// They are no violations, but reasons why the run is incomplete.
	Bounded   []*Behaviour
	Distinct  uint64 // 0 for simulation, which does not know
	Generated uint64
	Depth     int    // 0 unless breadth-first
	Walks     uint64 // of a simulation; if a limit has stopped it, those that were finished
	Ledger    Ledger
	Coverage  Coverage
	Workers   int
	Elapsed   time.Duration
	PeakRSS   uint64 // bytes
	// SearchVerdict is what the search alone has answered, if a reservation has changed Verdict. Otherwise it is empty.
	SearchVerdict Verdict `json:",omitempty"`
	// Warnings are the details of findings such as a possible integer overflow, which keep a result from holding. Each
	// is one line, to be shown directly under the verdict.
	Warnings []string
	// Reservations are the reasons why the verdict may not be the answer to the request. They belong in the headline.
	Reservations reservation.List `json:",omitempty"`
	// ReservationRuns has, for some kinds of reservation, a behaviour that shows why it applies.
	ReservationRuns map[ReservationKind]*Behaviour `json:"-"`
	// FirstSearch is the number of distinct states of the search that first found the violation, if a second search
	// then looked for a shortest trace; otherwise it is 0. The other counts are those of the last search.
	FirstSearch uint64
	// BeforeReplay is the number of distinct states of a long search that was given up for the replay of one run. The
	// steps in Ledger.From are then that run, and the other counts are those of its replay. Check never sets it.
	BeforeReplay uint64 `json:"-"`
	// Ranks has the share of each rank in a distributed search; it is nil without Options.Cluster.
	Ranks []RankUsage `json:",omitempty"`
	// Solution is set if the model's own method has answered a question, in place of a search. Check never sets it.
	Solution *catalog.Solution `json:"-"`
	// Basis is what else the answer to a question rests on. Check never sets it.
	Basis *answers.Basis `json:"-"`
	// Size describes the size of a model that has no constants of its own, such as "3 replicas and 4 updates".
	Size string `json:"-"`
	// Stopped reports that an interrupt or a limit of time, memory or states ended the run early.
	Stopped bool `json:"-"`
	// Abridged reports that the states of the traces are missing, or are not to be printed. Check never returns such a
	// result; see CheckOptions.Found.
	Abridged bool `json:"-"`
}

// Behaviours returns the witness that CheckOptions.Show has asked for, or the violations and then
// those in Bounded.
func (r *Result) Behaviours() []*Behaviour {
	if r.Witness != nil {
		return []*Behaviour{r.Witness}
	}
	return slices.Concat(r.Violations, r.Bounded)
}

// Violation returns the violation that decides the verdict, or nil.
func (r *Result) Violation() *Behaviour {
	if len(r.Violations) == 0 {
		return nil
	}
	return r.Violations[0]
}

// Ledger lists everything on which a verdict rests.
type Ledger struct {
	Order                Order
	Exhausted            bool     // every reachable state was visited
	From                 []string // the steps after which the run started
	Bounds               []Cut
	Constraints          []Cut
	Symmetry             []string // index types, with their sizes
	SymmetryImages       uint64   // permuted images compared with their originals
	SymmetryAssumed      bool     // the symmetry of an own model or a TLA+ module was not tested completely
	LiveSymmetry         bool     // the search was for temporal properties, and used the symmetry
	Asymmetric           string   // why the declared symmetry was not used, if it could have been
	Reductions           []ReductionStatus
	History              []string
	StatesWithoutHistory uint64 // how many distinct states there would be without history variables; 0 if not counted
	Exact                bool   // full states were compared, not fingerprints
	CollisionChance      float64
	Bitstate             *Bitstate // nil unless Options.Bitstate
	Properties           []string  // invariants checked
	Deadlock             bool      // checked, too: that every state has a successor
	Unchecked            []string  // properties that are checked on request only
	Temporal             []TemporalStatus
	Fairness             []FairnessStatus // assumed by what Temporal says
	FairProcesses        []FairProcesses  // the details of the conjuncts about processes that have an effect
	Graph                GraphSize        // of the state graph on which temporal properties were decided
	Witnesses            []Witness
	Refinements          []Refinement
	NeverEnabled         []string
	TransitionCache      *CacheUse // nil if the model's code was run for all states
	Notes                reservation.Notes
	// NeverMoved names the actions of the protocol that have taken steps, and were not seen to change the state. Faults
	// and requests are exempt: a request that the protocol refuses, for example, may change nothing.
	NeverMoved []string `json:",omitempty"`
	// State lists the assumptions about a state that has maps or ignored fields.
	State []string
	// Counters reports that the temporal properties were decided on a model that declares counters or ranks.
	Counters bool `json:"-"`
	// SymmetryTest is empty without symmetry, and for a built-in model, a simulation, or a TLA+ module that is trusted.
	SymmetryTest SymmetryTest `json:",omitempty"`
	// ViewAssumed names the VIEW of a TLA+ module if it was tested, but not in all states that it merges.
	ViewAssumed string `json:",omitempty"`
	// DeadlockHiddenBy names actions, such as a clock, of which one can happen in every state or is stopped only by its
	// bound. If there are any, the check for deadlock could not have failed, and has shown nothing.
	DeadlockHiddenBy []string `json:",omitempty"`
}

// SymmetryTest says how far a search has tested the symmetry that a user's model declares.
type SymmetryTest string

// The extents of the test. The values appear in JSON.
const (
	SymmetryComplete SymmetryTest = "complete" // every expanded state was compared with all of its permutations
	SymmetrySampled  SymmetryTest = "sampled"
)

// CacheUse tells how a search used the transition cache: it ran the model's code once for all states that differ in their
// messages only. That is right if the model looks at messages through the network's methods only.
type CacheUse struct {
	Compared uint64 // states on which the search ran the model's code, too, with the same result
	Dropped  string // why the search did without the cache; empty if it used it
}

// Bitstate tells what bit-state hashing may have left out.
type Bitstate = stateset.Bitstate

// Cut is a bound of an action or a constraint, with what it excluded.
type Cut struct {
	Action string // empty for a constraint
	Name   string
	Steps  uint64 // how many steps it refused, or successors it excluded
	// Ends counts the states that have no successor because of the bound: they are no
	// deadlocks.
	Ends uint64
	// AssumedToEnd reports a bound on the requests or the faults of a user's own model. Temporal properties assume that
	// these end at some time, so the bound hides no livelock of the protocol.
	AssumedToEnd bool `json:"-"`
}

// ReductionStatus tells whether a reduction of messages was used, and why.
type ReductionStatus struct {
	Name  string
	Used  bool
	Basis string // at which constants it was certified, or why it was dropped
	Found string // the violation that made Check drop it and search again; or empty
	// Evidence is how much the certificate has seen; zero if there is none.
	Evidence Evidence
	// AtSameSize reports that the certificate is about the constants of the run, and not about smaller ones.
	AtSameSize bool
	// Guided reports that the search for a shortest trace skipped states that cannot lead to the violation.
	Guided bool
}

// Evidence counts the states, messages and steps for which a certificate was verified.
type Evidence struct {
	States uint64 // explored
	reduction.Size
}

// NotAsked is why a temporal property was not checked that the options do not ask for.
const NotAsked = "it was not asked for"

// TemporalStatus tells what became of a temporal property.
type TemporalStatus struct {
	Name    string
	Kind    machine.Kind
	Formula string  // in TLA+'s notation
	Verdict Verdict // empty if it was not checked
	Why     string  // why it was not checked, or is incomplete; or what the verdict is worth
	Vacuous bool    // it holds only because its premise is never true
	// CutLoops names the actions that might violate it by repeating forever, if no bound or constraint stopped them. It
	// is set only for a user's own model or a TLA+ module.
	CutLoops []string `json:",omitempty"`
}

// FairnessStatus is a conjunct of the model's fairness.
type FairnessStatus struct {
	Name       string
	Conditions int      // it stands for: 1, or one for each instance or process that was ever enabled
	Process    bool     // it is about processes
	Stops      []string `json:",omitempty"` // the actions of spec.Finitely; nil for other conjuncts
	// Enabled is false if no step of it is possible in any state, so that the
	// conjunct demands nothing.
	Enabled bool
}

// FairProcesses is what a conjunct of [spec.Fair] has assumed in a search.
type FairProcesses struct {
	Conjunct string   // its name
	Actions  []string // those that it covers and that were ever enabled
	// Processes names those that could ever take a step of these actions. Nameless is true if there is one more, which
	// takes the steps that name no process.
	Processes []string
	Nameless  bool
}

// GraphSize is the size of a state graph in memory; several steps between two
// states count as one, and those that change nothing as none.
type GraphSize struct {
	States, Steps         uint64
	StateBytes, StepBytes uint64
}

// Witness tells whether a Reachable property was found.
type Witness struct {
	Name     string
	Found    bool
	Depth    int // of the first state that shows it, breadth-first
	Required bool
	Needs    string
	// Asked reports that the property comes from a question of the user. Check never sets it.
	Asked bool `json:"-"`
}

// Coverage counts what the run did.
type Coverage struct {
	Levels      []uint64 // new states at each depth
	Digests     []Digest // of the new states at each depth
	Actions     []ActionCount
	Evaluations []PropertyCount
	Variables   []VariableCount // if they were to be counted
	Expanded    uint64
	MinOut      int
	MaxOut      int
	// Fingerprints is the kind on which the digests, and the counts of new states by action, depend.
	Fingerprints Fingerprints
	// Symmetry is SymmetryLeft if the check has chosen to do without a sound symmetry, and otherwise empty.
	Symmetry SymmetryUse `json:",omitempty"`
}

// ActionCount counts the steps of an action.
type ActionCount struct {
	Name    string
	Enabled uint64 // steps generated
	New     uint64 // steps that first reached a state
}

// PropertyCount counts the evaluations of a property.
type PropertyCount struct {
	Name  string
	Kind  machine.Kind
	Count uint64
}

// Progress is a snapshot of a running search.
type Progress struct {
	Depth     int
	Distinct  uint64
	Generated uint64
	Queue     uint64
	Memory    uint64 // bytes
	Elapsed   time.Duration
	// Found names what an earlier search has found, such as "a violation of P": this one looks for a
	// shortest trace to it.
	Found string
	// Growing, if not empty, is a note that names a variable which keeps growing, so that the search may never end. The
	// search looks for one after a fifth of Options.Stall, unless it is distributed. Later snapshots repeat the note.
	Growing string
}

// ModelError reports that the model's code failed: it panicked, or changed what
// it must not, or depends on more than its state. It carries the trace to the
// state in which it happened.
type ModelError struct {
	Model string
	Where string // the action or property that was running
	Cause any    // what it panicked with
	Stack []byte // of a panic, as far as it is the model's code; nil if the engine detected the mistake
	Trace []Step
	// Step names the step after the trace, if a property of that step was running. Otherwise it is empty.
	Step string
}

func (e *ModelError) Error() string {
	if fault, ok := e.Cause.(*machine.EvaluationError); ok {
		return fmt.Sprintf("%v (while evaluating %s)", fault, e.Where)
	}
	if found, ok := e.finding(); ok {
		return fmt.Sprintf("model %s: %v", e.Model, found)
	}
	if errors.Is(e.Unwrap(), limit.ErrGoexit) {
		return fmt.Sprintf("model %s: %s %v", e.Model, e.Where, e.Cause)
	}
	text := fmt.Sprintf("model %s: %s panicked: %v", e.Model, e.Where, e.Cause)
	if at := place(e.Stack); at != "" {
		text += ", at " + at
	}
	if e.Step != "" {
		text += ", on the step " + e.Step
	}
	return text
}

// exitError reports a call of runtime.Goexit outside the workers of a search.
func exitError(model string) *ModelError {
	return &ModelError{Model: model, Where: "a function of the model", Cause: limit.ErrGoexit}
}

// finding returns the cause if the engine has detected the mistake, and false if the
// model's code has panicked.
func (e *ModelError) finding() (error, bool) {
	switch cause := e.Cause.(type) {
	case *reduction.ImpureError:
		return cause, true
	case datatype.Fault:
		return cause, true
	case *asymmetryError:
		return cause, true
	case *machine.MappingError:
		return cause, true
	case *machine.EvaluationError:
		return cause, true
	}
	return nil, false
}

// Unwrap returns the cause, if it is an error.
func (e *ModelError) Unwrap() error {
	err, _ := e.Cause.(error)
	return err
}
