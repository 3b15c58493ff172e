// Package allsizes describes proofs of invariants for all sizes, and finds those that a model declares. Commands and
// reports use it in place of the translator, which they reach only through a module that tla.Load has loaded.
package allsizes

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/catalog"
)

// ErrNoSolver is returned if no solver is installed.
var ErrNoSolver = errors.New("no SMT solver found on the PATH; install z3 (apt install z3, brew install z3, " +
	"or on Windows unpack it from github.com/Z3Prover/z3/releases and add its bin directory to the PATH) or cvc5")

// BrokenSolverError is an ErrNoSolver for a solver that is installed, but cannot start.
type BrokenSolverError struct{ Message string }

func (e *BrokenSolverError) Error() string { return e.Message }

func (e *BrokenSolverError) Unwrap() error { return ErrNoSolver }

// Request says what to prove about a module.
type Request struct {
	// Lemmas names the conjuncts of the inductive invariant. A conjunction of definitions stands for these definitions.
	// The default is the invariants of the configuration.
	Lemmas []string
	// Steps names consequences of the lemmas. Each is proved first, and is then a hypothesis.
	Steps []string
	// Type names the type invariant. The default is the definition that looks like one, if there is any.
	Type string
	// Added, unless it is nil, has lemmas that the module does not define. They are added to Lemmas, or to its default.
	Added *Added
	// Declared selects the definitions Inv and Steps, where the request names none.
	Declared bool
	// Required names invariants without which the proof is of no use. If it lacks one, no solver is started, and the
	// error is a *RequestError.
	Required []string

	Solver        string        // the default is each solver on the PATH
	Timeout       time.Duration // for one obligation and one solver
	StopAtFailure bool
	Dir           string           // receives the queries, unless it is empty
	Starting      func()           // is called before a solver's first query; may be nil
	Progress      func(Obligation) // may be nil
	Workers       int              // the number of solvers at once; the default is one for each CPU
	// Cache, unless it is empty, is a directory in which the solvers' answers are kept and looked up.
	Cache string
	// Select, unless it is empty, names the obligations to try: LEMMA, ACTION or LEMMA/ACTION.
	Select []string
	// Search asks to look for a reachable state that violates a lemma, before the solver is asked.
	Search bool
	// Partial asks for what has been decided when the context ends, in place of its error.
	Partial bool
}

// UserCache returns the user's directory for Request.Cache, or "" if there is none.
func UserCache() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "mcheck", "obligations")
}

// Added has the names and the TLA+ texts of lemmas.
type Added struct{ Names, Formulas []string }

// FoundInvariant is the definition in which induct --find collects its lemmas. It is a lemma by default.
const FoundInvariant = "FoundInvariant"

// RequestError says that a request does not fit the module.
type RequestError struct {
	Message string
	// Name is a name that the module does not define, if that is the fault. Known then lists its state predicates.
	Name  string
	Known []string
	// Unselected reports that the fault is a part of Request.Select that selects nothing.
	Unselected bool
}

func (e *RequestError) Error() string { return e.Message }

// Status is the outcome of an obligation, or of a proof.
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

// Violation is a behaviour of the configured instance that ends where a lemma is false.
type Violation struct {
	Lemma  string   `json:"lemma"`
	Bounds string   `json:"bounds,omitempty"` // what the search added to the configuration
	Steps  []string `json:"steps"`
	Trace  string   `json:"trace"` // with the states, as text
	// Constants has those that differ from the configuration, if the behaviour is one of a larger instance.
	Constants string `json:"constants,omitempty"`
}

// History is the outcome of checking that a module only adds history variables to an instance of another.
type History struct {
	Of        string   `json:"of"`
	Variables []string `json:"variables,omitempty"`
	Fault     string   `json:"fault,omitempty"` // why they may disable a step; Verdict is then not Proved
}

// Sentence states the outcome. The history may be nil.
func (h *History) Sentence() string {
	if h == nil || h.Fault != "" {
		return ""
	}
	return "Each behaviour of the instance " + h.Of + " extends to one of this module, since every action only adds " +
		"values for the history variables (" + strings.Join(h.Variables, ", ") + ")."
}

// Kind tells what an obligation states.
type Kind string

// The kinds of obligations.
const (
	Initial     Kind = "initial"     // the initial states satisfy Lemma
	Preserved   Kind = "preserved"   // Action preserves Lemma
	Step        Kind = "step"        // the lemmas imply the intermediate step Lemma
	Implication Kind = "implication" // the lemmas imply the property Lemma
	Satisfied   Kind = "satisfied"   // each step of Action satisfies the action property Lemma
	Defined     Kind = "defined"     // the lemmas imply that Lemma, which may be an action, can be evaluated
)

// Sizes says which instances of a module a proof covers.
type Sizes string

// The answers.
const (
	AllSizes     Sizes = "all"     // no assumption limits the free constants, and the states grow with one of them
	AllValues    Sizes = "values"  // no assumption limits them, but a definition may limit their effect
	AssumedSizes Sizes = "assumed" // an assumption may limit them
	OneSize      Sizes = "one"     // no number or set is free
)

// Obligation is one statement for the solver, and its outcome.
type Obligation struct {
	Kind   Kind     `json:"kind"`
	Lemma  string   `json:"lemma"`
	Action string   `json:"action,omitempty"`
	Status Status   `json:"status"`
	Reason string   `json:"reason,omitempty"` // why the status is Unknown
	Cause  Cause    `json:"cause,omitempty"`
	Uses   []string `json:"uses,omitempty"`  // the hypotheses of its proof, besides the type and Lemma
	Model  []string `json:"model,omitempty"` // a counterexample, which need not be reachable
	Solver string   `json:"solver,omitempty"`
	// Seconds is the CPU time that solvers spent on attempts to prove it in this run.
	Seconds float64 `json:"seconds,omitempty"`
	// Slow reports that all short attempts failed. If it is proved, it needs a hint.
	Slow bool `json:"-"`
	// Operation is the expression that may have no value, and its position, if the kind is Defined.
	Operation string `json:"operation,omitempty"`
}

// Statement returns the obligation in words.
func (o Obligation) Statement() string {
	switch o.Kind {
	case Initial:
		return o.Lemma + " holds initially"
	case Preserved:
		return o.Action + " preserves " + o.Lemma
	case Satisfied:
		return o.Action + " satisfies " + o.Lemma
	case Defined:
		return o.Lemma + " can be evaluated"
	}
	return "the lemmas imply " + o.Lemma
}

// Result is the outcome of the proof about one module.
type Result struct {
	Module string `json:"module"`
	// Verdict is Proved only if every obligation is proved, the assumptions are satisfiable, and the proof covers the
	// configured instance.
	Verdict Status `json:"verdict"`
	// Sizes says which instances the proof is about. Free names the numbers and sets among the constants that it leaves
	// free, and Given has the module's assumptions about them, other than their types.
	Sizes Sizes    `json:"sizes"`
	Free  []string `json:"free"`
	Given []string `json:"given"`
	// Growing names the free constants with which the states grow without limit, if Sizes is AllSizes.
	Growing []string `json:"growing,omitempty"`
	// Evaluations has the obligations of the kind Defined. They are tried once all others are proved, up to the first
	// that is not. Verdict is then Unknown.
	Evaluations []Obligation `json:"evaluations,omitempty"`
	// Unexamined lists the statements of the configuration that a search evaluates, and that were shown neither to
	// have a value nor to lack one. They do not change Verdict.
	Unexamined []string `json:"unexamined,omitempty"`
	// Uncovered says why the proof does not cover the configured instance, although every obligation is proved. Verdict
	// is then Unknown.
	Uncovered []string `json:"uncovered,omitempty"`
	// Overrides lists the statements of the configuration that replace a definition on which the proof depends. The
	// proof is repeated with them.
	Overrides []string `json:"overrides,omitempty"`
	// Searched lists such statements instead if all of them bound Nat, Int or Seq, and a complete search of the
	// configured instance finds that the invariants hold. Nothing is proved about other instances with these bounds.
	Searched []string `json:"searched,omitempty"`
	// Renamed names the constants whose configured values are numbers or strings, which the proof covers in place of
	// model values because it compares them with no value that they could equal.
	Renamed []string `json:"renamed,omitempty"`
	// Violation is nil unless a search has found a lemma to be false. Verdict is then Refuted.
	Violation *Violation `json:"violation,omitempty"`
	// History is nil unless the configuration says that the module adds history variables.
	History *History `json:"history,omitempty"`
	// ActionProperties names the actions that every step must satisfy.
	ActionProperties []string `json:"action_properties,omitempty"`
	// Stopped says which limit or interrupt ended the proof, if one did.
	Stopped string `json:"stopped,omitempty"`
	// Queries counts the runs of solvers, and Reused the answers that came from the cache.
	Queries int `json:"queries"`
	Reused  int `json:"reused"`
	// Comparison is nil unless a model declares the module, and it is proved.
	Comparison *Comparison `json:"comparison,omitempty"`
	// Repair is nil unless the proof of a copy has other lemmas than its module. Unrepaired says why it has not, if they
	// were sought.
	Repair     *Repair `json:"repair,omitempty"`
	Unrepaired string  `json:"unrepaired,omitempty"`
	// Scope says how a module that a model declares differs from the model.
	Scope      string   `json:"scope,omitempty"`
	Init       string   `json:"init"`
	Next       string   `json:"next"`
	Properties []string `json:"properties"` // the invariants of the configuration
	Lemmas     []string `json:"lemmas"`     // the type invariant first
	Steps      []string `json:"steps"`
	// Inferred has the types that the module does not state. They are conjuncts of the first lemma.
	Inferred []string `json:"inferred,omitempty"`
	// Conjunctions names the definitions that were split into lemmas.
	Conjunctions []string     `json:"conjunctions"`
	Actions      []string     `json:"actions"`
	Obligations  []Obligation `json:"obligations"`
	// Consistent is Proved if the assumptions and the initial predicate are satisfiable, and Refuted if they are not.
	Consistent  Status   `json:"consistent"`
	Assumptions []string `json:"assumptions"` // sentences, which also state Fixed
	Fixed       []string `json:"fixed"`       // constants with their values
	Ignored     []string `json:"ignored"`     // statements of the configuration that the proof does not use
	NotCovered  []string `json:"not_covered"` // its temporal and action properties
	Solvers     []string `json:"solvers"`
}

// Range says in words which instances the proof is about, as in "for all sizes of Node".
func (r *Result) Range() string {
	free, given := strings.Join(r.Free, ", "), strings.Join(r.Given, " and ")
	switch {
	case r.Sizes == OneSize && r.Searched != nil:
		return "without the configured bounds"
	case r.Sizes == OneSize:
		return "for this instance only"
	case r.Sizes == AssumedSizes:
		return "for the values of " + free + " that satisfy " + given
	}
	var parts []string
	if len(r.Growing) > 0 {
		parts = append(parts, "all sizes of "+strings.Join(r.Growing, ", "))
	}
	grows := func(name string) bool { return slices.Contains(r.Growing, name) }
	if others := slices.DeleteFunc(slices.Clone(r.Free), grows); len(others) > 0 {
		parts = append(parts, "every value of "+strings.Join(others, ", "))
	}
	if given != "" {
		given = ", given " + given
	}
	return "for " + strings.Join(parts, " and ") + given
}

// Caveat returns a clause that qualifies a proof, with a leading semicolon, or "".
func (r *Result) Caveat() string {
	if r.Unexamined == nil {
		return ""
	}
	return "; not examined for evaluation errors: " + strings.Join(r.Unexamined, ", ")
}

// Undefined returns the obligation of the kind Defined that is not proved, or nil.
func (r *Result) Undefined() *Obligation {
	if k := slices.IndexFunc(r.Evaluations, func(o Obligation) bool { return o.Status != Proved }); k >= 0 {
		return &r.Evaluations[k]
	}
	return nil
}

// Stated returns the definitions that the proof is about, whether or not it has succeeded.
func (r *Result) Stated() []string {
	return slices.Concat(r.Properties, r.ActionProperties, r.Lemmas, r.Steps, r.Conjunctions)
}

// Invariants returns the definitions that are proved to be invariants in r.Range. It leaves out those that differ
// from their namesakes in the model, and then also the conjunctions, which no longer stand for the model's lemmas.
func (r *Result) Invariants() (names []string) {
	if r.Verdict != Proved {
		return nil
	}
	names = r.Stated()
	if c := r.Comparison; c != nil && len(c.Differences)+len(c.Missing) > 0 {
		names = slices.DeleteFunc(names, func(name string) bool {
			return slices.Contains(r.Conjunctions, name) || name == invariantName || c.differs(name)
		})
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Count returns the number of obligations with a status.
func (r *Result) Count(s Status) (n int) {
	for _, o := range r.Obligations {
		if o.Status == s {
			n++
		}
	}
	return n
}

// Has reports whether an obligation is unknown for a cause.
func (r *Result) Has(c Cause) bool {
	return slices.ContainsFunc(r.Obligations, func(o Obligation) bool { return o.Status == Unknown && o.Cause == c })
}

// Summary is the outcome of all proofs about a model.
type Summary struct {
	Model   string    `json:"model"`
	Bug     string    `json:"bug"` // "" for the correct protocol
	Verdict Status    `json:"verdict"`
	Proofs  []*Result `json:"proofs"`
}

// Summarize combines results. Without any, the verdict is Unknown.
func Summarize(model, bug string, results ...*Result) *Summary {
	s := &Summary{Model: model, Bug: bug, Verdict: Proved, Proofs: results}
	has := func(v Status) bool {
		return slices.ContainsFunc(results, func(r *Result) bool { return r.Verdict == v })
	}
	switch {
	case has(Refuted):
		s.Verdict = Refuted
	case has(Unknown) || len(results) == 0:
		s.Verdict = Unknown
	}
	return s
}

// Proves returns the invariants that are proved for more than one size, each as Module!Name. The summary may be nil.
func (s *Summary) Proves() (names []string) {
	if s == nil {
		return nil
	}
	for _, r := range s.Proofs {
		if r.Sizes == OneSize {
			continue
		}
		for _, name := range r.Invariants() {
			names = append(names, r.Module+"!"+name)
		}
	}
	return names
}

// Prover is the model of an entry that was loaded from TLA+.
type Prover interface {
	ProveAllSizes(context.Context, Request) (*Result, error)
}

// Module proves invariants of an entry that was loaded from TLA+.
func Module(ctx context.Context, loaded *catalog.Entry, req Request) (*Result, error) {
	model, err := loaded.New(catalog.Constants{})
	if err != nil {
		return nil, err
	}
	prover, ok := model.(Prover)
	if !ok {
		return nil, errors.New(loaded.Name + " was not loaded by tla.Load")
	}
	return prover.ProveAllSizes(ctx, req)
}
