package inherit

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/excerpt"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/spec"
)

// Claim is a lemma or theorem, with the checks of its steps. It has none if no instance tests it against the edit.
type Claim struct {
	Title           string
	Holding, Failed []string // the properties
	Unchecked       []string // the parts that no check has confirmed or refuted, in words
	Scopes          []string
	Violated        bool // a property of the model itself is among those that failed

	step *proof.Step
}

// Break is a statement that the copy does not satisfy. Its Step is empty unless a check of the proof found it.
type Break struct {
	proof.Row
	Property  string
	Constants catalog.Constants
	Unsafe    bool // it is a safety property that the protocol promises
	Temporal  bool
	Mapping   bool // it is a refinement, which another mapping may satisfy
	// Result has the counterexample. It is nil if the statement is true, but no longer inductive.
	Result *explorer.Result
	// Options are those of the search for progress that has found the counterexample, if one has.
	Options explorer.CheckOptions

	inWords string // names the instance in place of its flags; may be empty
	meaning string // the sentence of the property; may be empty
	newStep string // the last step of the counterexample that the original lacks; may be empty
}

// read sums up the result of Check.
func (a *Assessment) read(ctx context.Context, d *proof.Document, r *proof.Result) {
	a.result = r
	for _, row := range safetyFirst(a.entry, d, r.Rows) {
		if row.Verdict != proof.Fails {
			continue
		}
		b := &Break{Row: row, Property: propertyOf(row.Obligation), Constants: r.Constants(row.Scope)}
		b.classify(a.entry)
		if b.Temporal {
			a.Blocks = a.moreTelling(ctx, a.Blocks, b)
		} else {
			a.Broken = a.moreTelling(ctx, a.Broken, b)
		}
	}
	inherited := inheritedClaims(a.entry)
	for _, s := range d.Sections {
		if s.Claim == nil {
			continue
		}
		c := claimOf(a.entry, s, inherited[s.Claim.Name], r)
		c.Violated = slices.ContainsFunc([]*Break{a.Broken, a.Blocks}, func(b *Break) bool {
			return b != nil && (b.Unsafe || b.Temporal) && slices.Contains(c.Failed, b.Property)
		})
		c.step = s.Claim
		a.Claims = append(a.Claims, c)
	}
}

// safetyFirst puts the rows of the claims that safety relies on before the others. An edit may be meant to falsify one
// of those, such as that the protocol blocks.
func safetyFirst(e *catalog.Entry, d *proof.Document, rows []proof.Row) []proof.Row {
	var needed []*proof.Section
	for _, property := range search.SafetyProperties(variant.Build(e, variant.Defaults(e))) {
		if part := excerpt.For(d, nil, []string{property}); part != nil {
			needed = append(needed, part.Sections...)
		}
	}
	var first, rest []proof.Row
	for _, row := range rows {
		if slices.ContainsFunc(needed, func(s *proof.Section) bool { return s.Claim != nil && within(s.Claim, row) }) {
			first = append(first, row)
		} else {
			rest = append(rest, row)
		}
	}
	return append(first, rest...)
}

// falsifyClaims marks the claims that the counterexample of an unsafe copy makes false. The instances of their own
// checks may have been too small for that.
func (a *Assessment) falsifyClaims() {
	b := a.Broken
	violated := []string{b.Property}
	for _, place := range along(a.entry, b.Constants, b.Result.Violation()) {
		violated = including(violated, slices.Sorted(maps.Keys(place.Violated))...)
	}
	promised := func(property string) bool {
		return slices.Contains(search.SafetyProperties(variant.Build(a.entry, b.Constants)), property) &&
			!variant.IsSupporting(a.entry, b.Constants, property)
	}
	for k := range a.Claims {
		c := &a.Claims[k]
		for _, property := range violated {
			step, _ := citing([]*proof.Step{c.step}, map[string]string{property: ""})
			if step != nil && inForm(a.entry, c.step, b.Constants) {
				c.Failed = including(c.Failed, property)
				c.Violated = c.Violated || promised(property)
			}
		}
	}
}

// moreTelling chooses between two breaks, of which the first may be nil. It finds the counterexample of the second.
func (a *Assessment) moreTelling(ctx context.Context, first, b *Break) *Break {
	explained := first != nil && first.Result != nil
	if explained && (!b.Unsafe || first.Unsafe) {
		return first
	}
	if b.Unsafe && b.Claim == catalog.ClaimHolds { // a time limit must not turn a known violation into a false lemma
		ctx = context.WithoutCancel(ctx)
	}
	b.Result = b.search(ctx, withLemmas(a.entry))
	b.Unsafe = b.Unsafe && b.Result != nil
	if b.Result != nil && !b.Unsafe && !b.Temporal {
		trace := b.Result.Violation().Trace
		if added := variant.AddedSteps(a.entry, b.Constants, trace); added != nil {
			b.newStep = trace[added[len(added)-1]].Label
		}
	}
	if first == nil || b.Result != nil || first.Property == catalog.Inv { // which names no lemma
		return b
	}
	return first
}

func within(claim *proof.Step, row proof.Row) bool {
	return strings.HasPrefix(row.Step+" ", claim.Name+" ")
}

func propertyOf(obligation string) string { return strings.Fields(obligation)[0] }

// inheritedClaims returns the lemmas and theorems as the original's proof states them, by their names.
func inheritedClaims(e *catalog.Entry) map[string]*proof.Step {
	claims := map[string]*proof.Step{}
	if e.Original.Proof == nil {
		return claims
	}
	if d, err := proof.Open(e.Original); err == nil { // the tests of the original have opened it
		for _, claim := range d.Claims {
			claims[claim.Name] = claim
		}
	}
	return claims
}

// claimOf sums up the checks of a section's claim. The original's form of that claim, which may be nil, tells which
// checks the author of the copy has deleted.
func claimOf(e *catalog.Entry, s *proof.Section, inherited *proof.Step, r *proof.Result) Claim {
	c := Claim{Title: s.Title}
	decided := map[string]bool{} // by obligation
	for _, row := range r.Rows {
		switch {
		case !within(s.Claim, row):
		case row.Witness:
			decided[row.Obligation] = decided[row.Obligation] || row.Verdict == proof.Holds
		case row.Verdict == proof.Fails:
			decided[row.Obligation] = true
			c.Failed = including(c.Failed, propertyOf(row.Obligation))
		case failsElsewhere(r, row):
		case row.Verdict == proof.Holds && !r.MayBeVacuous(s.Claim, row.Scope) && inForm(e, s.Claim, r.Constants(row.Scope)):
			decided[row.Obligation] = true
			c.Holding = including(c.Holding, propertyOf(row.Obligation))
			c.Scopes = including(c.Scopes, row.Scope)
		}
	}
	for _, obligation := range slices.Concat(citations(s.Claim), citations(inherited)) {
		switch property := propertyOf(obligation); {
		case decided[obligation] || decided[property]: // a search for the property covers all cases of its induction
		case slices.Contains(c.Holding, property):
			c.Unchecked = including(c.Unchecked, "some cases of "+property)
		default:
			c.Unchecked = including(c.Unchecked, property)
		}
	}
	return c
}

// failsElsewhere reports whether another check shows that Inv is inductive only because an instance is too small.
func failsElsewhere(r *proof.Result, row proof.Row) bool {
	return slices.ContainsFunc(r.Rows, func(other proof.Row) bool {
		conjunct := propertyOf(row.Obligation) == catalog.Inv && other.Claim == catalog.ClaimInductive
		return other.Verdict == proof.Fails && other.Scope != row.Scope && conjunct
	})
}

// inForm reports whether a check used a form of the protocol that a claim is about. Forms have different states but
// share the names of properties, so the claim's obligations that are declared for one form only decide.
func inForm(e *catalog.Entry, claim *proof.Step, at catalog.Constants) bool {
	checked := variant.Build(e, at).State
	same := func(s catalog.Scope) bool {
		c, _ := e.Stable().Constants(s.Values, "") // Build rejects them too
		m := variant.Build(e, c)
		return m == nil || m.State == checked
	}
	other, cited := false, citations(claim)
	for _, o := range e.Proof.Obligations {
		switch {
		case o.Scopes[0].Entry != nil || !slices.Contains(cited, o.Name()):
		case !slices.ContainsFunc(o.Scopes, same):
			other = true
		case !slices.ContainsFunc(o.Scopes, func(s catalog.Scope) bool { return !same(s) }):
			return true
		}
	}
	return !other
}

// citations returns the obligations that a step, which may be nil, and the steps below it cite.
func citations(s *proof.Step) (obligations []string) {
	if s == nil {
		return nil
	}
	for _, c := range s.Checks {
		obligations = append(obligations, c.Obligation)
	}
	for _, below := range s.Steps {
		obligations = append(obligations, citations(below)...)
	}
	return obligations
}

// breakIn returns the violation that a search has found.
func breakIn(e *catalog.Entry, at catalog.Constants, r *explorer.Result) *Break {
	v := r.Violation()
	b := &Break{Property: v.Property, Constants: at, Result: r}
	b.Scope = Instance(e, at)
	b.Temporal = v.Kind != explorer.Safety
	b.Unsafe = !b.Temporal && !variant.IsSupporting(e, at, v.Property)
	b.meaning = v.Claim
	return b
}

func (b *Break) classify(e *catalog.Entry) {
	checked := slices.Contains(search.SafetyProperties(variant.Build(e, b.Constants)), b.Property)
	b.Unsafe = checked && !variant.IsSupporting(e, b.Constants, b.Property)
	if p := variant.Property(variant.Build(withLemmas(e), b.Constants), b.Property); p != nil {
		b.Temporal = p.Kind.Temporal()
		b.Mapping = p.Kind == machine.KindRefinement
		restates := func(c variant.Change) bool { return strings.EqualFold(c.Within, b.Property) }
		if !slices.ContainsFunc(variant.Of(e).Changes, restates) {
			b.meaning = p.Doc
		}
	}
}

// lemmaModel is a model in which the lemmas of its inductive invariant are also properties.
type lemmaModel struct{ model spec.Checkable }

// Unwrap returns the model as its author wrote it.
func (l lemmaModel) Unwrap() spec.Checkable { return l.model }

func (l lemmaModel) Untyped() *machine.Model {
	m := *l.model.Untyped()
	if m.Induction == nil {
		return &m
	}
	for _, lemma := range m.Induction.Lemmas {
		holds := func(s unsafe.Pointer) error {
			for _, c := range lemma.Cases {
				if err := c.Check(s); err != nil {
					return err
				}
			}
			return nil
		}
		if variant.Property(&m, lemma.Name) == nil {
			m.Properties = append(slices.Clip(m.Properties), &machine.Property{Name: lemma.Name, Doc: lemma.Doc, State: holds})
		}
	}
	return &m
}

// search returns a result with a behaviour that violates the statement, or nil.
func (b *Break) search(ctx context.Context, e *catalog.Entry) *explorer.Result {
	const maxStates = 500_000
	r, err := search.Once(ctx, e, b.Constants, explorer.CheckOptions{
		Options: explorer.Options{MaxStates: maxStates}, Properties: []string{b.Property},
	})
	if err != nil || r.Violation() == nil || r.Violation().Property != b.Property {
		return nil
	}
	return r
}

// Says returns the statement that breaks, in the words of its code if it has any.
func (b *Break) Says(e *catalog.Entry) string {
	if p := variant.Property(variant.Build(withLemmas(e), b.Constants), b.Property); p != nil && p.Doc != "" {
		return b.Property + ": " + p.Doc
	}
	if b.Step == "" {
		return b.Property
	}
	return b.Step + ": " + b.Statement
}

// Positions lists the lines of a copy that name the statement, as in "proof_lemmas.go:12".
func (b *Break) Positions(e *catalog.Entry) (found []string) {
	names, _ := fs.Glob(e.Sources, "*.go") // the pattern is well-formed
	for _, name := range names {
		text, _ := fs.ReadFile(e.Sources, name) // it is in memory
		if before, _, ok := strings.Cut(string(text), strconv.Quote(b.Property)); ok {
			found = append(found, fmt.Sprintf("%s:%d", name, 1+strings.Count(before, "\n")))
		}
	}
	return found
}

// along returns the states of a counterexample, with the lemmas and properties that each violates. It returns nil if
// the model with its lemmas does not have that run.
func along(e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour) behaviour.Path {
	model, err := withLemmas(e).New(c)
	if err != nil {
		return nil
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{Every: true})
	if err != nil {
		return nil
	}
	path, _ := behaviour.NewGuide(m).Along(v.Trace)
	return path
}

// citing returns the first step that cites one of the properties, and that property.
func citing(steps []*proof.Step, properties map[string]string) (*proof.Step, string) {
	for _, s := range steps {
		if below, property := citing(s.Steps, properties); below != nil {
			return below, property
		}
		for _, c := range s.Checks {
			property := strings.TrimSuffix(c.Obligation, " by induction")
			if _, found := properties[property]; found {
				return s, property
			}
		}
	}
	return nil, ""
}
