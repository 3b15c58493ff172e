// Package smt proves invariants of a TLA+ module for all values of its constants, with an SMT solver.
package smt

import (
	"slices"
	"time"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

// Problem says what to prove. The inductive invariant is the conjunction of TypeOK and Lemmas. All names are those of
// definitions without parameters in the scope of the root module.
type Problem struct {
	// Spec is a resolved module to which no configuration has been bound, so that no bound becomes a hypothesis.
	Spec *ir.Spec
	// Init, Next and TypeOK default to these words. The type of a variable is inferred, and proved with TypeOK, if that
	// has no conjunct x \in S or x \subseteq S. If there is no type invariant, TypeOK is InferredTypes.
	Init, Next, TypeOK string
	Lemmas             []string
	// Steps are state predicates that follow from the invariant and the earlier steps. Each is proved, and is then a
	// hypothesis about the current state in the obligations of actions and goals.
	Steps []string
	// Goals are the state predicates that the invariant must imply.
	Goals []string
	// ActionGoals are actions that every step of Next must satisfy, given the invariant.
	ActionGoals []string
	// Properties names those of the lemmas that may well follow from the others.
	Properties []string
	// Bounds has definitions that a configuration has replaced. An interval that is the value of one is not written out,
	// so that the proof resembles that of the module as it is written.
	Bounds map[*ir.Def]bool
	// Hints say what to try first. They cannot make a false obligation pass.
	Hints []Hint
	// Fixed gives values to constants, such as config.Binding.Value. The proof covers only these values. A model value
	// makes a constant, or a definition, differ from every other value.
	Fixed map[string]ir.Expr
}

// Options says how to run the solver.
type Options struct {
	// HasStart, if set, looks for constants and a state that satisfy the assumptions and Init, if no solver finds any.
	HasStart func() bool
	// Solver is "z3" or "cvc5". By default those on the PATH are tried in this order.
	Solver string
	// Timeout limits one run of a solver, in CPU time on Linux. An obligation may take several runs. The default is
	// 10 seconds.
	Timeout time.Duration
	// StopAtFailure ends the run at the first obligation that is not proved. The rest are unknown.
	StopAtFailure bool
	// Progress, unless it is nil, is called with each obligation when it has been decided.
	Progress func(Obligation)
	// Starting, unless it is nil, is called once a solver has been found, before its first query.
	Starting func()
	// Dir, unless it is empty, is an existing directory that receives the SMT-LIB text of each query.
	Dir string
	// Workers is the number of solvers that run at once. The default is one for each CPU.
	Workers int
	// Cache, unless it is empty, is a directory in which the solvers' answers are kept and looked up.
	Cache string
	// Select, unless it is empty, has the selectors of the obligations to try. The others are unknown.
	Select []Selector
	// Small asks for counterexamples whose numbers are near 0, where there are such.
	Small bool
	// Partial asks for what has been decided when the context ends, in place of its error.
	Partial bool
	// Search, unless it is nil, looks for a reachable state that violates one of the predicates, and returns its name
	// or "". It is called before the solver is asked, and with long set before the solver gets its whole time.
	Search func(predicates []string, long bool) string
}

// Status is the outcome of an obligation.
type Status string

// The outcomes.
const (
	Proved  Status = "proved"
	Refuted Status = "refuted"
	Unknown Status = "unknown"
)

// Cause classifies why an obligation is unknown.
type Cause string

// The causes.
const (
	OutOfTime Cause = "time"    // a solver reached its limit
	GaveUp    Cause = "answer"  // the solvers answered in time, but did not prove it
	Crashed   Cause = "crash"   // a solver failed
	NotTried  Cause = "skipped" // it was not selected, or the run ended first
)

// Kind tells what an obligation states.
type Kind string

// The kinds of obligations.
const (
	Initial     Kind = "initial"     // Init implies Lemma
	Preserved   Kind = "preserved"   // the invariant and Action imply Lemma in the next state
	Step        Kind = "step"        // the invariant implies Lemma, which is one of Problem.Steps
	Implication Kind = "implication" // the invariant implies Lemma, which is one of Problem.Goals
	Satisfied   Kind = "satisfied"   // the invariant and Action imply Lemma, which is one of Problem.ActionGoals
	Defined     Kind = "defined"     // the invariant implies that Lemma, which may be Init or an action, can be evaluated
)

// Obligation is one statement for the solver, and its outcome.
type Obligation struct {
	Kind   Kind   `json:"kind"`
	Lemma  string `json:"lemma"`
	Action string `json:"action,omitempty"`
	Status Status `json:"status"`
	// Reason says why the status is Unknown.
	Reason string `json:"reason,omitempty"`
	Cause  Cause  `json:"cause,omitempty"`
	// Uses names the hypotheses with which the obligation was proved, besides TypeOK and Lemma.
	Uses []string `json:"uses,omitempty"`
	// CPU is the time that solvers spent on attempts to prove it in this run.
	CPU time.Duration `json:"-"`
	// Slow reports that all short attempts failed. If it is proved, it needs a hint.
	Slow bool `json:"-"`
	// Model is a counterexample, as lines of the form "name = value". It need not be reachable.
	Model  []string `json:"model,omitempty"`
	Solver string   `json:"solver,omitempty"`
	// Operation is the expression that may have no value, and its position, if the kind is Defined.
	Operation string `json:"operation,omitempty"`
}

// Result is the outcome of all obligations.
type Result struct {
	Actions     []string     `json:"actions"`
	Obligations []Obligation `json:"obligations"`
	// Evaluations has the obligations of the kind Defined, which are tried once all others are proved.
	Evaluations []Obligation `json:"evaluations"`
	Sizes       Sizes        `json:"-"`
	// Assumptions are sentences that state what the proof assumes about the constants.
	Assumptions []string `json:"assumptions"`
	// Inferred has the conjuncts that were added to TypeOK.
	Inferred []string `json:"inferred,omitempty"`
	// Premises tests the same assumptions on an instance.
	Premises *Premises `json:"-"`
	// Consistent is Proved if the assumptions and Init are satisfiable, and Refuted if they are not.
	Consistent Status `json:"consistent"`
	// Solvers names the solvers that were available, with their versions.
	Solvers []string `json:"solvers"`
	// Stopped reports that the context ended, under Options.Partial.
	Stopped bool `json:"-"`
	// Queries counts the runs of solvers, and Reused the answers that came from the cache.
	Queries, Reused int `json:"-"`
	// CPU is the CPU time of the solvers.
	CPU time.Duration `json:"-"`
}

// Proved reports whether the goals hold for r.Sizes: every obligation is proved, and not vacuously.
func (r *Result) Proved() bool {
	for _, o := range slices.Concat(r.Obligations, r.Evaluations) {
		if o.Status != Proved {
			return false
		}
	}
	return !r.Stopped && r.Consistent == Proved && len(r.Obligations) > 0
}
