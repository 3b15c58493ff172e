package catalog

import (
	"github.com/mcheck/mcheck/internal/model/catalog"
	"github.com/mcheck/mcheck/spec"
)

// Entry describes a model to the command line. Most authors need only these fields, and only Name and New are required:
//
//	Name, Doc     string
//	New           func(Constants) (spec.Checkable, error) // constructs the model; the constants are in range
//	Params        []Param    // its constants, each of which becomes a flag
//	Nodes         NodeCount  // the constant that --nodes stands for
//	Bugs          []Bug      // the bugs that --bug can inject
//	Sources       fs.FS      // the source files, which reports print and hash
//	TLA           *TLAModule // the TLA+ module that the model mirrors
//	AllProperties bool       // check temporal properties too, as a test does
//
// For a model without constants, [Single] fills them in.
//
// # Further fields
//
// The built-in models use these to tune searches, reports and explanations:
//
//	Topic     string                                  // the course topic under which it is listed
//	Correct   func(Constants) (spec.Checkable, error) // like New without the bug, but with the bug's variables
//	Small     func(Constants) Constants               // constants at which reductions are certified quickly
//	Instance  map[string]int                          // default constants of mcheck induct
//	Log       *Log                                    // how mcheck follow reads logs
//	Proof     *Proof                                  // the written proof
//	Symbol    string                                  // the variable that holds the entry: "import/path.Name"
//	Preferred map[string]int                          // defaults of the command line, if not Param.Default
//	States    func(Constants) uint64                  // the known size of the state space, or 0
//	Original  *Entry                                  // the model that this is an edited copy of
//	Refactored []string                               // the edited functions that are meant to behave as before
//	Questions *Questions                              // samples and definitions for --reach and --given
//	Title     string                                  // the protocol's name in prose: "HotStuff"
//	Failures  map[string]string                       // by property, what a violation means in plain words
//	Lesson    *Lesson                                 // for the bugs that have no Lesson of their own
//	Liveness  *Liveness                               // where the model makes progress, and its classic livelock
//	Typical   *Typical                                // the run that a report shows if the properties hold
//	Rename    func(text string) string                // rewrites the names of nodes in diagrams
//	Work      []string                                // the witnesses that an edited copy must reach; empty for all
//	Shortcut  func(Constants) string                  // what the properties do not check unless Constants.Edited
//	Specification   Specification                     // what else an edited copy is checked for, and what it is not
//	Simplifications []Simplification                  // where the model departs from the protocol
//	Feasible func(typed map[string]int) map[string]int // the other constants with which a search ends in seconds
//	Drawable map[string]int                            // constants at which the state graph can be drawn
//	Network  func(Constants) string                    // what may happen to messages in a check of safety
//	Cluster  func(Constants) string                    // derived sizes, such as "4 replicas, quorum 3"
//
// The method Constants completes given values with defaults and checks their ranges. The result is the argument
// of New.
//
// Links, traces, checkpoints and Go programs may omit constants, so Param.Default and Bug.Exposed must not change once
// a model is published. To give the command line other defaults, set Preferred. The method Current returns the entry
// with the Preferred values in effect, and Stable undoes that.
type Entry = catalog.Entry

// Asynchronous is the Network of an [Entry] whose messages may be received at any time, any number of times, or never.
func Asynchronous(Constants) string { return "messages may be lost, delayed, duplicated and reordered" }

// Param is a constant of a model, a CONSTANT in TLA+. It becomes a command-line flag.
//
//	Name     string   // the flag, without dashes
//	Doc      string
//	Min, Max int      // the range of a number
//	Choices  []string // for an enumeration, the names of the values 0, 1, ...
//	Switch   bool     // the constant is a boolean
//	Default  int
//	Bound    bool     // it only keeps the search finite, so questions try larger values before they answer "no"
//	Counts   string   // what it counts, in the singular: "term", or "request per client"
//	Means    string   // explains an obscure name below a verdict, as in "the number of participants"
//	Optional bool     // it was added to a published model; headlines and stored files omit it at its default
//	Defaults map[string]int // of a switch: the defaults of other constants if it is given as true
//
// Terms, lengths and tolerated crashes are bounds. Cluster sizes, quorums, thresholds and broken assumptions are not:
// another value changes what a question means.
type Param = catalog.Param

// NodeCount relates the number of processes to a constant: there are Times*value + Plus processes.
//
//	Param       string // the name of the constant
//	Times, Plus int    // 3 and 1 for 3f+1 replicas; a Times of 0 means 1
type NodeCount = catalog.NodeCount

// Bug is a deliberate bug that can be injected into a model.
//
//	Name, Doc string
//	Rule      string         // the rule of the protocol that it breaks
//	Violates  string         // the property that is reported; empty for a deadlock, or to accept any violation
//	Exposed   map[string]int // the constants at which it is found, where they differ from the defaults
//	Why       string         // why the protocol needs the rule
//	Preferred map[string]int // the constants that --bug selects, if not those of Exposed; see [Entry]
//	Found     []map[string]int // further constants at which it is found
//	Missed    []map[string]int // constants at which an exhaustive search does not find it
//	Lesson    *Lesson          // a counterexample that teaches more than the shortest one
//	Instead   string           // what should have happened; it completes "in the correct protocol, "
//	Decision  string           // the action of the faulty step, if the states first differ in another, or in none
//	Nickname  string           // what a course calls the bug, such as "Figure 8"; a verdict lists its size first
//
// A HOLDS verdict names the bugs that its constants are not known to expose. It calls the constants too small for a bug
// only if they are listed in Missed.
type Bug = catalog.Bug

// Lesson describes an additional counterexample, such as one with four replicas where the shortest has one. Reports and
// mcheck explain show it if a short search finds it. No verdict depends on it.
//
//	Values   map[string]int // the constants that differ from those of the requested run
//	Property string         // the property whose violation a client would notice; empty for that of the requested run
//	Steps    []string       // the labels of the first steps; the search finds the rest
//	Then     []string       // the labels of steps that follow the violation, keep it, and show its harm
//	Title    string         // what goes wrong in this run, in plain words; if empty, Entry.Failures applies
type Lesson = catalog.Lesson

// Constants holds a value for each parameter of an [Entry], and the bug to inject.
//
//	Values map[string]int
//	Bug    string // empty for the correct protocol
//
// The methods Int and Bool return a value by name. With and WithBug return a modified copy. Edited reports whether
// the model is for an edited copy, whose properties must assume nothing about its rules. BrokenLinks returns the
// partition under which progress is to be checked, or nil: see [Partitioned].
type Constants = catalog.Constants

// Single returns the entry of a model without constants. It sets AllProperties, so a command checks what a test does.
func Single[S any](m spec.Model[S]) Entry {
	model := func(Constants) (spec.Checkable, error) { return m, nil }
	return Entry{Name: m.Name, Doc: m.Doc, New: model, AllProperties: true}
}

// TLAModule is a TLA+ module that specifies the same protocol as a model, so that TLC can check the same properties.
//
//	Module    string                 // the root module; its .cfg file has the same name
//	Files     fs.FS                  // the modules and configurations
//	Constants map[string]TLAConstant // the CONSTANT for each parameter
//	Bug       string                 // the CONSTANT that names the bug, if any
//	Live      *LiveModule            // the module with fairness, if any
//	Variant   func(Constants) *TLAModule // the module that replaces this one at some constants; nil keeps it
//	Instances map[string]TLAInstance     // for each module NAMEProof, where its lemmas are compared with the model's
//	Fields    map[string]string          // in TLA+, each field of the state that is not a variable of the same name
//	Proofs    map[string]TLAProof        // for each module NAMEProof, how it is tied to an edited copy of the model
//	Edited    map[string]string          // the CONSTANTS that follow Constants.Edited, with their values
//	IgnoreValues []string                // the variables that differ on purpose, which mirror does not compare
type TLAModule = catalog.TLAModule

// TLAProof says how a proof for all sizes is tied to the Go model of an edited copy.
//
//	About    func(Constants) bool // whether the constants select the form that is proved; nil means any form
//	Walks    []map[string]int     // larger sizes, at which random walks compare the model with its module
//	Restated string               // the module in which the proof restates the protocol's actions, if it does
//	Link     string               // then, the body of a module that defines LinkSpec, Refines and SameTheorem
//	Meanings *Meanings            // of the names in questions; only those of a built-in model are used
type TLAProof = catalog.TLAProof

// Meanings gives the names in questions a meaning in the module of a proof, so that a solver can prove an answer.
//
//	Names    []Definition              // each Body is an expression of that module, with array indexes 0..Last
//	Fits     string                    // states that Last is large enough for the arrays and for a state
//	Scope    string                    // what the proof leaves out, as in "without crashes"
//	Premise  string                    // holds in all states within that scope
//	Lemma    string                    // an inductive invariant that the module lacks; it is proved before use
//	Narrower func(Constants) *Meanings // those to try next, with another scope
type Meanings = catalog.Meanings

// TLAInstance is a finite instance on which mcheck prove --all-sizes compares the lemmas of a model with the TLA+
// definitions of the same names, in random states of the model's Induction.
//
//	Params      map[string]int         // the parameters of the model; others keep their defaults
//	Constants   string                 // the same instance as the CONSTANTS of a configuration: RM = {"r1", "r2"}
//	Definitions string                 // TLA+ definitions that Constants and State may use
//	State       func(state any) string // formats a *S as a conjunction with x = value for each variable of the module
type TLAInstance = catalog.TLAInstance

// LiveModule is a TLA+ module with fairness conditions, temporal properties and its own configuration.
//
//	Module    string
//	Constants map[string]TLAConstant // nil means those of the TLAModule
//	Temporal  []string               // the properties that hold under fairness
//	Alone     func(Constants) bool   // reports whether to use this module for the other properties too
type LiveModule = catalog.LiveModule

// TLAConstant is the CONSTANT that a parameter stands for. Create one with [AsSet], [AsValue] or [Unread].
type TLAConstant = catalog.TLAConstant

// AsSet maps a parameter to a set of that many model values, each named by letter and a number.
func AsSet(constant, letter string) TLAConstant { return catalog.AsSet(constant, letter) }

// AsValue maps a parameter to a CONSTANT with the same value: a number, a string or a boolean.
func AsValue(constant string) TLAConstant { return catalog.AsValue(constant) }

// Unread marks a parameter on which the module does not depend.
func Unread() TLAConstant { return catalog.Unread() }

// Log describes how to read the log of a system that runs the protocol.
//
//	New      func(Constants) (spec.Checkable, error) // the model for trace validation; nil means Entry.New
//	Told     func(lines []map[string]string) func(Constants) (spec.Checkable, error) // New for one log
//	Patterns string              // extract values from lines of text; see follow.ParsePatterns
//	Nodes    string              // the constant that is the number of nodes
//	Greatest map[string][]string // for each other constant, the logged values that it must be at least
//	Raises   map[string]string   // for a bounded action, the constant that each of its steps raises by one
//	Batch    *Batch              // the messages that stand for several messages of the model
//	Consensus *Consensus         // the vocabulary of terms, votes and leaders
type Log = catalog.Log

// Consensus is the vocabulary of the logs of a protocol with terms, votes and leaders. Patterns are regular
// expressions.
//
//	Candidacy, Vote, Victory     string   // the actions that enter a new term, vote, and make a leader
//	Variables, Fields            []string // the names of a node's variables and of message fields
//	Relevant, Voting             string   // patterns of unread lines that may be events, or mention votes
//	Unread                       []Hint   // what an unread line may record
//	Snapshots                    string   // the pattern of lines that mention snapshots
//	CheckedEvents, VictoryEvents string   // patterns of unknown events that concern an invariant, or a new leader
type Consensus = catalog.Consensus

// Hint specifies that a line may record something if it matches one pattern and not another.
//
//	Records, Match, Unless string // such as "a vote", and the two patterns
type Hint = catalog.Hint

// Batch describes a message of a system that stands for several consecutive messages of the model.
//
//	Action string // the action that receives them
//	Count  string // the logged name of their number, or of a list of them
//	Index  string // the field that grows by one from each message to the next
//	Part   string // the field that is none in a message that stands for an empty batch
//	Joins  func(part, next map[string]string) bool // reports whether two messages can be adjacent in a batch
type Batch = catalog.Batch

// Proof lists the machine-checked obligations of a written proof, which cites them by name.
//
//	Files       fs.FS        // holds the written proof
//	File        string       // its name in Files
//	New         func(Constants) (spec.Checkable, error) // the model with the proof's properties; nil means Entry.New
//	Obligations []Obligation // in the order of the written proof
type Proof = catalog.Proof

// Scope is a finite instance of a model on which an obligation is checked.
//
//	Entry  *Entry         // nil means the model that the proof is about
//	Values map[string]int // constants that differ from the bug's and from the defaults
//	Bug    string
//	From   []string       // the labels of steps to take first
//	Full   bool           // too slow for every test run; such scopes come last
type Scope = catalog.Scope

// Obligation is the machine-checked part of a proof step. Create one with [Holds], [ByInduction] or [Violated].
// The method Case restricts an inductive obligation to one action, and Name returns how the proof cites it.
//
//	Claim    Claim
//	Property string // or a lemma
//	Action   string // set by Case
//	Scopes   []Scope
type Obligation = catalog.Obligation

// Claim is the kind of an [Obligation].
type Claim = catalog.Claim

// The claims of [Holds], [ByInduction] and [Violated].
const (
	ClaimHolds     = catalog.ClaimHolds
	ClaimInductive = catalog.ClaimInductive
	ClaimViolated  = catalog.ClaimViolated
)

// Inv stands for the conjunction of all lemmas in [ByInduction].
const Inv = catalog.Inv

// Holds claims that a property of any kind holds in each scope. For a witness, it claims reachability.
func Holds(property string, scopes ...Scope) Obligation { return catalog.Holds(property, scopes...) }

// ByInduction claims that a lemma of the model's Induction holds initially and is preserved by every action from
// type-correct states that satisfy all lemmas, or that an invariant follows from the lemmas. The lemma may be [Inv].
func ByInduction(lemma string, scopes ...Scope) Obligation {
	return catalog.ByInduction(lemma, scopes...)
}

// Violated claims that the property is violated in the scope, because of its bug or its constants.
func Violated(property string, scope Scope) Obligation { return catalog.Violated(property, scope) }
