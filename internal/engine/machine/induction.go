package machine

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Induction states an inductive invariant: see spec.Induction.
type Induction struct {
	States  []Choice
	Within  []Constraint
	Lemmas  []*Lemma
	Implies []string

	Predicates []*Predicate
}

// Predicate is a named condition for the search for lemmas: see spec.Predicate.
type Predicate struct {
	Name   string
	Params []PredicateParam
	Holds  func(s unsafe.Pointer, args []any) bool
}

// PredicateParam is a parameter of a Predicate.
type PredicateParam struct {
	Type   reflect.Type
	Values func() []any
}

// Choice is a part of the state, and the values of its type.
type Choice struct {
	Name string
	At   Place
	// Values returns a fresh enumerator of the values, for one worker.
	Values func() Choices
	Fixed  func() int // how many values there are, if they are the same in every state; or nil
}

func (v *Choice) label() string { return v.Name + v.At.String() }

// Choices enumerates the values of a variable.
type Choices struct {
	// Load prepares for a state in which the variables before this one have their values, and returns
	// how many values there are.
	Load func(s unsafe.Pointer) int
	// Set gives the variable its k-th value.
	Set func(s unsafe.Pointer, k int)
}

// Place is where a function is applied: the components of an element, empty for a value that is no function.
type Place []any

// String formats p as [a1, 0].
func (p Place) String() string {
	if p == nil {
		return ""
	}
	return "[" + strings.TrimSuffix(strings.TrimPrefix(steps.Label("", p), "("), ")") + "]"
}

// apart reports whether a lemma for q does not read the value of a function at p. If p and q have as many elements
// of a type, the lemma reads that value only if these are the same. Otherwise one element in common is enough: a
// lemma for two servers reads the terms of both.
func (p Place) apart(q Place) bool {
	for _, x := range p {
		mine, others := p.like(x), q.like(x)
		common := func(y any) bool { return slices.Contains(others, y) }
		if len(mine) == len(others) && !slices.Equal(mine, others) || len(others) > 0 && !slices.ContainsFunc(mine, common) {
			return true
		}
	}
	return false
}

// like returns the components of the same type as x.
func (p Place) like(x any) (out Place) {
	for _, y := range p {
		if reflect.TypeOf(x) == reflect.TypeOf(y) {
			out = append(out, y)
		}
	}
	return out
}

// Lemma is a conjunct of an inductive invariant.
type Lemma struct {
	Name, Doc string
	Reads     []string
	Cases     []LemmaCase
}

// Copy returns a copy. It is not inlined where it is called, in code that is compiled for each state type.
//
//go:noinline
func (l *Lemma) Copy() *Lemma {
	out := *l
	return &out
}

// LemmaCase is a lemma, or what it says of one element.
type LemmaCase struct {
	At    Place
	Check func(s unsafe.Pointer) error
	// After, if not 0, says that the case reads only the first After variables. It overrides Lemma.Reads.
	After int
}

// Inductive is an inductive invariant compiled for an engine, which sees variables,
// lemmas and actions as numbers. It is immutable; NewProver may be called
// concurrently.
type Inductive struct {
	// Machine is the model without reductions; its properties are the invariants that
	// the lemmas are to imply.
	Machine   *Machine
	Variables []VariableInfo
	Lemmas    []LemmaInfo
	// Within names the bounds on the states that are made.
	Within []string
	// Space is where the states come from. Model and Given are the model and the lemmas that were compiled.
	Space *Space
	Model *Model
	Given []*Lemma

	newProver func() Prover
}

// VariableInfo describes a variable.
type VariableInfo struct {
	Name   string
	Values int // or -1 if that depends on the variables before it
}

// LemmaInfo describes a lemma.
type LemmaInfo struct{ Name, Doc string }

// MaxLemmas is the largest number of lemmas: sets of lemmas are words.
const MaxLemmas = 64

// MaxChoices is the largest number of values of a variable. They are all kept in memory.
const MaxChoices = 1 << 22

// NewProver returns an interpreter of the proof for one goroutine.
func (n *Inductive) NewProver() Prover { return n.newProver() }

// Prover makes type-correct states, variable by variable, and tells which lemmas they
// and their successors fail. A set of lemmas is a word with a bit for each. A panic of
// the model's code passes through its methods; Where then names that code.
type Prover interface {
	// Worker has the complete state for its parent once Complete was called.
	Worker
	// Choices returns how many values the k-th variable can have, the ones before it
	// having been assigned.
	Choices(k int) int
	// Assign gives the k-th variable its v-th value.
	Assign(k, v int)
	// Decided evaluates the cases of lemmas that can be decided once the k-th variable
	// is assigned, and not before. It returns the lemmas that are false, and the
	// number of false cases.
	Decided(k int) (failing uint64, cases int)
	// Made returns a view of the state that the first k variables make.
	Made(k int) Value
	// Complete makes the state that all variables make the worker's parent, and its
	// current state.
	Complete()
	// Current returns the memory of the current state. It must not be changed, and is valid until the next step.
	Current() unsafe.Pointer
	// Failing returns the lemmas that the current state fails.
	Failing() uint64
	// FailingAmong is Failing, but evaluates only the given lemmas.
	FailingAmong(lemmas uint64) uint64
	// Explain returns why the current state fails a lemma, or nil.
	Explain(lemma int) error
	// Inside reports whether the current state is within the bounds on states.
	Inside() bool
	// Footprint returns an error if a lemma has another value in the complete state
	// than when Decided evaluated it: then it reads variables that it does not declare.
	Footprint() error
}

// ErrNoInduction says that a model declares no inductive invariant.
var ErrNoInduction = errors.New("the model declares no inductive invariant")

// CompileInduction checks that the model's inductive invariant is well formed and
// prepares it, less the named lemmas, for an engine.
func (m *Model) CompileInduction(without ...string) (*Inductive, error) {
	p, err := m.compileInduction(without)
	if err != nil {
		return nil, fmt.Errorf("model %s: %w", m.Name, err)
	}
	return p.Inductive, nil
}

// proof is an Inductive with the model's functions, which all provers share.
type proof struct {
	*Inductive
	model     *Machine
	induction *Induction
	due       [][]decision // by variable: what is decided once it is assigned

	listing, assigning []string // by variable: what Where calls its code
}

// decision is a case of a lemma.
type decision struct{ lemma, of int }

func (m *Model) compileInduction(without []string) (*proof, error) {
	if m.Induction == nil {
		return nil, ErrNoInduction
	}
	for _, name := range without {
		if !slices.ContainsFunc(m.Induction.Lemmas, func(l *Lemma) bool { return l.Name == name }) {
			return nil, fmt.Errorf("induction: unknown lemma %q", name)
		}
	}
	return m.compileProof(m.DeclaredSpace(), m.Induction.without(without))
}

func (m *Model) compileProof(space *Space, n *Induction) (*proof, error) {
	if err := m.Enumerable(); err != nil {
		return nil, err
	}
	implied := n.Implies
	if implied == nil {
		implied = []string{}
		for _, p := range m.Properties {
			if p.Kind == KindInvariant {
				implied = append(implied, p.Name)
			}
		}
	}
	c, err := m.compile(CompileOptions{Properties: implied})
	if err != nil {
		return nil, err
	}
	for _, p := range c.properties {
		if p.Kind != KindInvariant {
			return nil, fmt.Errorf("induction: %s is not an invariant, so it cannot be implied by lemmas", p.Name)
		}
	}
	p := &proof{Inductive: &Inductive{Machine: c, Space: space, Model: m, Given: n.Lemmas}, model: c, induction: n}
	if err := p.compile(); err != nil {
		return nil, fmt.Errorf("induction: %w", err)
	}
	p.newProver = func() Prover { return newProver(p) }
	return p, nil
}

func (p *proof) compile() error {
	n := p.induction
	if len(n.States) == 0 || len(n.Lemmas) == 0 || len(n.Lemmas) > MaxLemmas {
		return fmt.Errorf("%d variables and %d lemmas; expected at least one variable and 1 to %d lemmas",
			len(n.States), len(n.Lemmas), MaxLemmas)
	}
	seen := map[string]bool{}
	for k := range n.States {
		v := &n.States[k]
		if v.Name == "" || seen[v.label()] {
			return fmt.Errorf("variable %q: the name must be unique and not empty", v.label())
		}
		seen[v.label()] = true
		size := -1
		if v.Fixed != nil {
			size = v.Fixed()
		}
		if size == 0 {
			return fmt.Errorf("variable %s has no values", v.label())
		}
		if size > MaxChoices {
			return fmt.Errorf("variable %s has more than %d values; use smaller constants", v.label(), MaxChoices)
		}
		p.Variables = append(p.Variables, VariableInfo{v.label(), size})
		p.listing, p.assigning = append(p.listing, "the values of "+v.label()), append(p.assigning, "assigning "+v.label())
	}
	for _, k := range n.Within {
		p.Within = append(p.Within, k.Name)
	}
	p.due = make([][]decision, len(n.States))
	clear(seen)
	for i, l := range n.Lemmas {
		if l.Name == "" || seen[l.Name] {
			return fmt.Errorf("lemma %q: the name must be unique and not empty", l.Name)
		}
		seen[l.Name] = true
		p.Lemmas = append(p.Lemmas, LemmaInfo{l.Name, l.Doc})
		for j := range l.Cases {
			at, err := p.decidedAt(l, j)
			if err != nil {
				return err
			}
			p.due[at] = append(p.due[at], decision{i, j})
		}
	}
	return nil
}

// decidedAt returns the last variable that a case of a lemma reads.
func (p *proof) decidedAt(l *Lemma, of int) (int, error) {
	if after := l.Cases[of].After; after > 0 {
		return min(after, len(p.Variables)) - 1, nil
	}
	if l.Reads == nil {
		return len(p.Variables) - 1, nil
	}
	at := 0
	for _, name := range l.Reads {
		found := false
		for k := range p.induction.States {
			v := &p.induction.States[k]
			if v.Name == name && !v.At.apart(l.Cases[of].At) {
				at, found = max(at, k), true
			}
		}
		if !found {
			return 0, fmt.Errorf("lemma %s reads %q, which is not a variable", l.Name, name)
		}
	}
	return at, nil
}

// prover interprets a proof.
type prover struct {
	Worker
	base    *worker
	proof   *proof
	choices []Choices
	partial []unsafe.Pointer // after each variable; 0 is before the first
	mem     []*codec.Scratch
	decided [][]bool // by lemma and case: whether it failed
}

func newProver(p *proof) *prover {
	v := &prover{Worker: p.model.NewWorker(), proof: p, partial: make([]unsafe.Pointer, len(p.Variables)+1)}
	v.base = baseOf(v.Worker)
	for k := range p.induction.States {
		v.choices = append(v.choices, p.induction.States[k].Values())
	}
	for k := range v.partial {
		v.partial[k] = p.model.layout.New()
		v.mem = append(v.mem, p.model.layout.NewScratch())
	}
	for _, l := range p.induction.Lemmas {
		v.decided = append(v.decided, make([]bool, len(l.Cases)))
	}
	return v
}

func (v *prover) Choices(k int) int {
	v.base.doing = v.proof.listing[k]
	return v.choices[k].Load(v.partial[k])
}

func (v *prover) Assign(k, value int) {
	v.base.doing = v.proof.assigning[k]
	v.mem[k+1].Copy(v.partial[k+1], v.partial[k])
	v.choices[k].Set(v.partial[k+1], value)
}

func (v *prover) Decided(k int) (failing uint64, cases int) {
	for _, d := range v.proof.due[k] {
		failed := v.check(d, v.partial[k+1]) != nil
		v.decided[d.lemma][d.of] = failed
		if failed {
			failing |= 1 << d.lemma
			cases++
		}
	}
	return failing, cases
}

func (v *prover) check(d decision, s unsafe.Pointer) error {
	l := v.proof.induction.Lemmas[d.lemma]
	v.base.doing = l.Name
	return l.Cases[d.of].Check(s)
}

func (v *prover) Made(k int) Value { return v.base.view(v.partial[k]) }

func (v *prover) Complete() {
	v.base.parentMem.Copy(v.base.parent, v.partial[len(v.partial)-1])
	v.base.steps.From(v.base.parent)
	v.base.reduced = nil
	if w, ok := v.Worker.(*interpreted); ok {
		w.own = 0
		copy(w.to, w.from)
	}
}

func (v *prover) Current() unsafe.Pointer { return v.base.work }

// Expand leaves the parent as the current state, also if the model is interpreted.
func (v *prover) Expand(sink Sink, strict bool) int {
	n := v.Worker.Expand(sink, strict)
	if w, ok := v.Worker.(*interpreted); ok {
		copy(w.to, w.from)
	}
	return n
}

func (v *prover) Failing() uint64 { return v.FailingAmong(^uint64(0)) }

func (v *prover) FailingAmong(lemmas uint64) (failing uint64) {
	for i := range v.proof.induction.Lemmas {
		if lemmas&(1<<i) != 0 && v.Explain(i) != nil {
			failing |= 1 << i
		}
	}
	return failing
}

func (v *prover) Explain(lemma int) error {
	for j := range v.proof.induction.Lemmas[lemma].Cases {
		if err := v.check(decision{lemma, j}, v.base.work); err != nil {
			return err
		}
	}
	return nil
}

func (v *prover) Inside() bool {
	for _, k := range v.proof.induction.Within {
		v.base.doing = k.Name
		if !k.Holds(v.base.work) {
			return false
		}
	}
	return true
}

func (v *prover) Footprint() error {
	for i, cases := range v.decided {
		for j, failed := range cases {
			if err := v.check(decision{i, j}, v.base.work); (err != nil) != failed {
				return fmt.Errorf("lemma %s declares that it reads only %v, but depends on other variables too",
					v.proof.Lemmas[i].Name, v.proof.induction.Lemmas[i].Reads)
			}
		}
	}
	return nil
}

// without returns a copy that lacks the named lemmas.
func (n *Induction) without(names []string) *Induction {
	out := *n
	out.Lemmas = slices.DeleteFunc(slices.Clone(n.Lemmas), func(l *Lemma) bool { return slices.Contains(names, l.Name) })
	return &out
}
