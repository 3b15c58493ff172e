package render

import (
	"io"

	"github.com/mcheck/mcheck/behaviour"
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/figure"
)

// Op tells what happened to a part of a state.
type Op = display.Op

// The kinds of change.
const (
	Replaced = display.Replaced
	Added    = display.Added
	Removed  = display.Removed
)

// Change is one difference between two states.
type Change = display.Change

// SideBySide writes changes that led to a state one after the other: the parts of a record
// share its name, elements of a function the same change, and elements that come to a set or
// leave it the name of the set. If only one variable has a record for each node, the record is
// named after the node.
func SideBySide(changes []Change, state machine.Value) string {
	return display.SideBySide(changes, state)
}

// Changes lists the differences between two states of a model, in the order of the state's
// fields. It looks into records, functions, arrays, and sequences of which single elements
// changed. Of sets, bags and other sequences, such as queues of messages, it tells which
// elements came and went.
func Changes(from, to machine.Value) []Change {
	return display.Changes(from, to)
}

// LocalChanges lists the changes of a step, but for those of the network: that a
// message comes or goes.
func LocalChanges(before, after *explorer.Step) []Change {
	return display.LocalChanges(before, after)
}

// Whole writes all variables of a state.
func Whole(state machine.Value) string {
	return display.Whole(state)
}

// TraceDOT writes a counterexample as a Graphviz drawing: one box a state, headed
// by the step that led to it in the colour of the node that took it, and holding
// what the step changed. The wrong step is marked with the rule that it breaks, and the last
// state with what it violates or shows.
func TraceDOT(w io.Writer, run Run, v *explorer.Behaviour) error {
	return display.TraceDOT(w, run, v)
}

// Explanation writes a minimized counterexample of a run.
func Explanation(w io.Writer, run Run, e *behaviour.Explanation) error {
	return display.Explanation(w, run, e)
}

// ExplanationJSON writes the same as an object.
func ExplanationJSON(w io.Writer, run Run, e *behaviour.Explanation) error {
	return display.ExplanationJSON(w, run, e)
}

// Fairness writes which fairness a temporal property needs, and what happens
// without it. The run is that of needs.Result.
func Fairness(w io.Writer, run Run, needs *explorer.FairnessNeeds) error {
	return display.Fairness(w, run, needs)
}

// FairnessJSON writes the same as one object.
func FairnessJSON(w io.Writer, run Run, needs *explorer.FairnessNeeds) error {
	return display.FairnessJSON(w, run, needs)
}

// Followed is what a model says of a log.
type Followed = display.Followed

// FollowedText writes which line is the first that the model does not explain, and why.
func FollowedText(w io.Writer, f Followed) error {
	return display.FollowedText(w, f)
}

// FollowedDOT draws the last steps that explain the log, and the one that is refused, if one is.
func FollowedDOT(w io.Writer, f Followed) error {
	diagram, err := figure.Followed(f)
	if err != nil {
		return err
	}
	return diagram.DOT(w)
}

// FollowedJSON writes the same as FollowedText as one object, and the behaviour that explains the lines.
func FollowedJSON(w io.Writer, f Followed) error {
	return display.FollowedJSON(w, f)
}

// DefaultGraphStates is the default limit of Graph.
const DefaultGraphStates = display.DefaultGraphStates

// StateGraph is the whole state graph of a small machine.
type StateGraph = display.StateGraph

// GraphState is a node of a StateGraph.
type GraphState = display.GraphState

// GraphEdge is a step between two states, given by their positions.
type GraphEdge = display.GraphEdge

// Graph explores a machine breadth-first and returns all of its states and steps.
// It refuses to go beyond limit states, 0 meaning DefaultGraphStates, and refuses
// machines compiled with reductions, whose edges would be steps that the model
// does not take.
func Graph(m *machine.Machine, limit int) (*StateGraph, error) {
	return display.Graph(m, limit)
}

// History is what was found out about a history.
type History = display.History

// HistoryText writes the verdict, after the operations that contradict each other.
func HistoryText(w io.Writer, h History) error {
	return display.HistoryText(w, h)
}

// HistoryJSON writes the same as one object.
func HistoryJSON(w io.Writer, h History) error {
	return display.HistoryJSON(w, h)
}

// HistoryDOT draws the operations that contradict each other as a table, with a row for each client and time from left
// to right. In grey it has the operation that the impossible answer comes from.
func HistoryDOT(w io.Writer, h History) error {
	return display.HistoryDOT(w, h)
}

// JSON writes a run as one object. The names and the order of its fields are
// stable; see the types below for what they mean.
func JSON(w io.Writer, run Run) error {
	return display.JSON(w, run)
}

// Suite is a test suite as JUnit reports have it.
type Suite = display.Suite

// JUnit writes test suites as JUnit XML, which continuous integration reads.
func JUnit(w io.Writer, suites ...Suite) error {
	return outcome.JUnit(w, suites...)
}

// Repeats says which states of a lasso are repeated for ever.
func Repeats(v *explorer.Behaviour) string {
	return display.Repeats(v)
}

// Growth says what goes on while the states of a lasso are repeated: that of the numbers
// that are stored as ranks.
func Growth(l *explorer.Lasso) string {
	return display.Growth(l)
}

// Fulfilled says how a loop meets each fairness condition, those that it meets in
// the same way together.
func Fulfilled(v *explorer.Behaviour) []string {
	return display.Fulfilled(v)
}

// Ledger writes what the verdict rests on: what was exhausted and what was cut,
// the reductions and the evidence for them, the witnesses that show that the verdict is
// not vacuous, and how often each action and property was tried.
func Ledger(w io.Writer, run Run) error {
	return display.Ledger(w, run)
}

// Abstract says what step k is to the abstract model of a violated refinement, and what
// it changes there; nothing if there is none.
func Abstract(v *explorer.Behaviour, k int) (title string, changes []Change) {
	return display.Abstract(v, k)
}

// Saved is a trace that was written to a file.
type Saved = display.Saved

// ReadTrace reads a trace: from what JSON wrote or the evidence of a report, with
// what the trace is of, or else from plain text with one label a line. Text may have blank lines and comments
// that begin with #.
func ReadTrace(r io.Reader) (*Saved, error) {
	return display.ReadTrace(r)
}

// Replay is a behaviour with what was possible in each of its states.
type Replay = display.Replay

// Run is what there is to say about a run: its result, and the model's constants,
// which the engine does not know.
type Run = display.Run

// Command is a command line, and what it shows.
type Command = display.Command

// Constant is a constant of a model and its value: an int, a name or a bool.
type Constant = display.Constant

// Constants lists the constants of an entry in the order of its parameters.
func Constants(e *catalog.Entry, c catalog.Constants) []Constant {
	return display.Constants(e, c)
}

// Headline says in a line what a behaviour violates or shows.
func Headline(v *explorer.Behaviour) string {
	return display.Headline(v)
}

// Lines breaks text into lines of at most width characters: after a comma in the
// second half of a line, or else at a space.
func Lines(text string, width int) []string {
	return display.Lines(text, width)
}

// SequenceDOT writes a counterexample as a Graphviz drawing with a lane for each node and an
// arrow for each message that is received.
func SequenceDOT(w io.Writer, run Run, v *explorer.Behaviour) error {
	return figure.Whole(v, figure.Blame(run, v)).DOT(w)
}

// Swept is a run of a sweep, or a combination of constants at which there is no run.
type Swept = display.Swept

// SweepTable writes runs of one model with different constants, as they are made.
type SweepTable = display.SweepTable

// NewSweep begins a table of so many runs, with columns for the named constants. As JSON
// it is one object, which is written at the end.
func NewSweep(w io.Writer, e *catalog.Entry, bug string, names []string, planned int, asJSON bool) *SweepTable {
	return display.NewSweep(w, e, bug, names, planned, asJSON)
}

// Text writes what fits on a screen: the counterexamples, what the verdict rests on in a
// few lines, and the verdict.
func Text(w io.Writer, run Run) error {
	return display.Text(w, run)
}

// FullText writes the same with the whole ledger, and with the rules that the steps cite.
func FullText(w io.Writer, run Run) error {
	return display.FullText(w, run)
}

// Counterexamples writes the violations of a run: each with its trace, and what is wrong
// with it.
func Counterexamples(w io.Writer, run Run) error {
	return display.Counterexamples(w, run)
}

// Trace writes a behaviour: numbered states, each with the action that led to it, and what
// that changed. The rule that an action cites stands where the action comes first.
func Trace(w io.Writer, steps []explorer.Step) error {
	return display.Trace(w, steps)
}

// Summary writes the verdict, and what it rests on in a few lines.
func Summary(w io.Writer, run Run) error {
	return display.Summary(w, run)
}

// Behaviour writes a behaviour, and in the end what it violates or shows.
func Behaviour(w io.Writer, v *explorer.Behaviour) error {
	return display.Behaviour(w, v)
}
