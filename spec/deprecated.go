package spec

// This file keeps programs written against release d54c5a79 compiling. See docs/upgrading.md.

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/internal/model/catalog"
)

// Deprecated: Use the same names in package catalog.
type (
	Entry      = catalog.Entry
	Param      = catalog.Param
	Bug        = catalog.Bug
	Constants  = catalog.Constants
	Proof      = catalog.Proof
	Scope      = catalog.Scope
	Claim      = catalog.Claim
	Obligation = catalog.Obligation
)

// Deprecated: Use catalog.TLAModule, catalog.LiveModule and catalog.TLAConstant.
type (
	Twin         = catalog.TLAModule
	LiveTwin     = catalog.LiveModule
	TwinConstant = catalog.TLAConstant
)

// Constants that moved to package catalog.
//
// Deprecated: Use the same names in package catalog.
const (
	ClaimHolds     = catalog.ClaimHolds
	ClaimInductive = catalog.ClaimInductive
	ClaimViolated  = catalog.ClaimViolated
	Inv            = catalog.Inv
)

// Single returns the entry of a model without constants.
//
// Deprecated: Use catalog.Single.
func Single[S any](m Model[S]) Entry {
	return Entry{Name: m.Name, Doc: m.Doc, New: func(Constants) (Checkable, error) { return m, nil }}
}

// AsSet maps a parameter to a set of model values.
//
// Deprecated: Use catalog.AsSet.
func AsSet(constant, letter string) TwinConstant { return catalog.AsSet(constant, letter) }

// AsValue maps a parameter to a CONSTANT with the same value.
//
// Deprecated: Use catalog.AsValue.
func AsValue(constant string) TwinConstant { return catalog.AsValue(constant) }

// Unread marks a parameter on which a TLA+ module does not depend.
//
// Deprecated: Use catalog.Unread.
func Unread() TwinConstant { return catalog.Unread() }

// Holds claims that a property holds in each scope.
//
// Deprecated: Use catalog.Holds.
func Holds(property string, scopes ...Scope) Obligation { return catalog.Holds(property, scopes...) }

// ByInduction claims that a lemma is inductive in each scope.
//
// Deprecated: Use catalog.ByInduction.
func ByInduction(lemma string, scopes ...Scope) Obligation {
	return catalog.ByInduction(lemma, scopes...)
}

// Violated claims that a property is violated in the scope.
//
// Deprecated: Use catalog.Violated.
func Violated(property string, scope Scope) Obligation { return catalog.Violated(property, scope) }

// Unless is true if f holds until g does, or forever.
//
// Deprecated: Use Or(Until(f, g), Box(f)).
func Unless[S any](f, g Formula[S]) Formula[S] { return Or(Until(f, g), Box(f)) }

// Disturbance is a kind of environment step.
//
// Deprecated: Use [EventKind].
type Disturbance = EventKind

// Rule cites what the action implements.
//
// Deprecated: Use Cites.
func (a *Action0[S]) Rule(text string) *Action0[S] { return a.Cites(text) }

// Rule cites what the action implements.
//
// Deprecated: Use Cites.
func (a *Action1[S, P]) Rule(text string) *Action1[S, P] { return a.Cites(text) }

// Rule cites what the action implements.
//
// Deprecated: Use Cites.
func (a *Action2[S, P, Q]) Rule(text string) *Action2[S, P, Q] { return a.Cites(text) }

// Rule cites what the action implements.
//
// Deprecated: Use Cites.
func (a *Action3[S, P, Q, R]) Rule(text string) *Action3[S, P, Q, R] { return a.Cites(text) }

// Rule cites what the handler implements.
//
// Deprecated: Use Cites.
func (h *Handler[S, N, M]) Rule(text string) *Handler[S, N, M] { return h.Cites(text) }

// Name returns the name of the action.
//
// Deprecated: Use the Actions of the machine that explorer.Compile returns.
func (a *action[S]) Name() string { return a.is.Name }

// Rule is a reduction of messages.
//
// Deprecated: Use [Reduction], in which Stale is called Drop and Blank is called Normalize.
type Rule[N, M any] struct {
	Name  string
	Stale func(m *M, from, to *N) bool
	Blank func(m *M, from, to *N)
}

// withRules returns the reductions followed by the rules.
func withRules[N, M any](reductions []Reduction[N, M], rules []Rule[N, M]) []Reduction[N, M] {
	all := slices.Clip(reductions)
	for _, r := range rules {
		all = append(all, Reduction[N, M]{Name: r.Name, Drop: r.Stale, Normalize: r.Blank})
	}
	return all
}

// inFlight returns the function that lists the messages of a model without a Network, or nil.
func (m Model[S]) inFlight() func(*S) []Envelope {
	if m.Mail != nil {
		return m.Mail
	}
	return m.InFlight
}

// Compile checks that the model is well formed and prepares it for a search.
//
// Deprecated: Use explorer.Compile.
func (m Model[S]) Compile(opts CompileOptions) (*Machine, error) { return m.Untyped().Compile(opts) }

// CompileInduction prepares the inductive invariant, without the named lemmas, for package induct.
//
// Deprecated: Use m.Untyped().CompileInduction.
func (m Model[S]) CompileInduction(without ...string) (*Inductive, error) {
	return m.Untyped().CompileInduction(without...)
}

// Rules returns the names of the reductions of the model's network.
//
// Deprecated: Use m.Untyped().Reductions.
func (m Model[S]) Rules() []string { return m.Untyped().Reductions() }

// HasSymmetry reports whether the model declares a symmetry.
//
// Deprecated: Use len(m.Symmetry) > 0.
func (m Model[S]) HasSymmetry() bool { return len(m.Symmetry) > 0 }

// Within reports whether s satisfies every constraint.
//
// Deprecated: Call Holds on each of m.Constraints.
func (m Model[S]) Within(s *S) bool {
	for _, c := range m.Constraints {
		if !c.Holds(s) {
			return false
		}
	}
	return true
}

// Without returns a copy that lacks the named lemmas.
//
// Deprecated: Pass the names to CompileInduction.
func (n *Induction[S]) Without(names ...string) *Induction[S] {
	out := *n
	out.Lemmas = nil
	for _, l := range n.Lemmas {
		if l.is == nil || !slices.Contains(names, l.is.Name) {
			out.Lemmas = append(out.Lemmas, l)
		}
	}
	return &out
}

// Interpret checks that the model is well formed and returns an interpreter that uses no reductions.
//
// Deprecated: Use spectest.Interpret.
func (m Model[S]) Interpret() (*Interpreter[S], error) {
	compiled, err := m.Compile(CompileOptions{})
	if err != nil {
		return nil, err
	}
	return &Interpreter[S]{compiled.NewInterpreter()}, nil
}

// Interpreter runs a model one step at a time. It is not safe for concurrent use.
//
// Deprecated: Use spectest.Interpreter.
type Interpreter[S any] struct{ is *machine.Interpreter }

// Trial is one instance of an action, tried in a state.
//
// Deprecated: Use spectest.Trial.
type Trial[S any] struct {
	Step    Step
	Enabled bool   // the update returned true
	Refused string // the bound that excludes the step, or empty
	// Before and After are copies of the state before and after the update, whether or not it is enabled.
	Before, After *S
}

// Evaluation is the result of a property on one state or step.
//
// Deprecated: Use spectest.Evaluation.
type Evaluation = machine.Evaluation

// Init calls visit with a copy of every initial state.
func (in *Interpreter[S]) Init(visit func(*S)) { in.is.Init(untyped[func(unsafe.Pointer)](visit)) }

// Try calls visit for every instance of every action in *from. The steps of the model are the trials that are
// enabled and not refused.
func (in *Interpreter[S]) Try(from *S, visit func(Trial[S])) {
	try(in.is, unsafe.Pointer(from), untyped[func(Trial[some])](visit))
}

// try is Try for any state type, so that it is compiled once.
func try(in *machine.Interpreter, from unsafe.Pointer, visit func(Trial[some])) {
	in.Try(from, func(t machine.Trial) {
		before, after := (*some)(in.Clone(t.Before)), (*some)(in.Clone(t.After))
		visit(Trial[some]{untyped[Step](t.Step), t.Enabled, t.Refused, before, after})
	})
}

// CheckState calls visit after it evaluates each invariant, state witness and temporal predicate on *s.
func (in *Interpreter[S]) CheckState(s *S, visit func(Evaluation)) {
	in.is.CheckState(unsafe.Pointer(s), visit)
}

// CheckStep calls visit after it evaluates each step invariant, step witness and temporal step predicate on the
// step from *old to *new.
func (in *Interpreter[S]) CheckStep(old, new *S, step Step, visit func(Evaluation)) {
	in.is.CheckStep(unsafe.Pointer(old), unsafe.Pointer(new), untyped[machine.Step](step), visit)
}

// Clone returns a deep copy of *s.
func (in *Interpreter[S]) Clone(s *S) S { return *(*S)(in.is.Clone(unsafe.Pointer(s))) }

// Encode returns the canonical encoding of *s.
func (in *Interpreter[S]) Encode(s *S) []byte { return in.is.Encode(nil, unsafe.Pointer(s)) }

// Decode returns the state with the given encoding.
func (in *Interpreter[S]) Decode(encoded []byte) S { return *(*S)(in.is.Decode(encoded)) }

// Deprecated: Use the same names in package explorer.
type (
	Machine        = machine.Machine
	CompileOptions = machine.CompileOptions
	Value          = machine.Value
	ValueKind      = machine.ValueKind
)

// The shapes of a Value.
//
// Deprecated: Use the same names in package explorer.
const (
	AtomValue     = machine.AtomValue
	RecordValue   = machine.RecordValue
	FunctionValue = machine.FunctionValue
	SetValue      = machine.SetValue
	BagValue      = machine.BagValue
	SequenceValue = machine.SequenceValue
	ArrayValue    = machine.ArrayValue
)

// Deprecated: These types of results and errors are kept only for existing programs.
type (
	AbstractKind    = machine.AbstractKind
	AbstractView    = machine.AbstractView
	ActionInfo      = machine.ActionInfo
	AssumptionError = machine.AssumptionError
	AtomInfo        = machine.AtomInfo
	CertificateSize = reduction.Size
	FairnessInfo    = machine.FairnessInfo
	Field           = machine.Field
	ImpureError     = reduction.ImpureError
	Inductive       = machine.Inductive
	Instance        = machine.Instance
	Kind            = machine.Kind
	LemmaInfo       = machine.LemmaInfo
	MappingError    = machine.MappingError
	PropertyInfo    = machine.PropertyInfo
	VariableInfo    = machine.VariableInfo
)

// Values of Kind and AbstractKind, names of reductions, and limits.
//
// Deprecated: These names are kept only for existing programs.
const (
	KindInvariant        = machine.KindInvariant
	KindStepInvariant    = machine.KindStepInvariant
	KindReachable        = machine.KindReachable
	KindRefinement       = machine.KindRefinement
	KindEventually       = machine.KindEventually
	KindAlwaysEventually = machine.KindAlwaysEventually
	KindEventuallyAlways = machine.KindEventuallyAlways
	KindLeadsTo          = machine.KindLeadsTo
	KindTemporal         = machine.KindTemporal
	AbstractInitial      = machine.AbstractInitial
	AbstractStep         = machine.AbstractStep
	AbstractStutter      = machine.AbstractStutter
	AbstractNone         = machine.AbstractNone
	Causality            = reduction.Causality
	EagerSends           = reduction.ConfluentSends
	MaxLemmas            = machine.MaxLemmas
)

// ErrNoInduction is the error of CompileInduction for a model without an inductive invariant.
//
// Deprecated: Test whether Model.Induction is nil.
var ErrNoInduction = machine.ErrNoInduction
