package proof

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// holds answers whether a property holds in a scope. Temporal properties, which forbid
// reductions, have a search of their own.
func (c *checker) holds(ctx context.Context, o catalog.Obligation, in *instance) (Outcome, error) {
	kind, err := in.kind(o.Property)
	if err != nil {
		return Outcome{}, err
	}
	r, err := c.search(ctx, in, kind.Temporal())
	if err != nil {
		return Outcome{}, err
	}
	out := Outcome{Scope: in.words, States: r.Distinct, Verdict: Holds}
	for _, v := range r.Violations {
		if v.Property == o.Property {
			out.Verdict, out.Reason = Fails, fmt.Sprintf("violated after %s: %s", steps(len(v.Trace)), v.Message)
		}
	}
	if kind == machine.KindReachable {
		return witnessed(out, r, in, o.Property), nil
	}
	if out.Verdict == Holds && !r.Ledger.Exhausted {
		out.Verdict, out.Reason = Incomplete, r.Reason
	}
	// A bug may well disable an action, or make the model hang.
	if isDoubted := r.SearchVerdict != "" && in.constants.Bug == ""; isDoubted && out.Verdict == Holds {
		out.Verdict, out.Reason = Incomplete, r.Reservations.Clauses()
	}
	for _, t := range r.Ledger.Temporal {
		if t.Name == o.Property && t.Verdict == explorer.Incomplete {
			out.Verdict, out.Reason = Incomplete, t.Why
		}
	}
	out.How = fmt.Sprintf(map[bool]string{true: "true of all fair behaviours in %s", false: how[kind]}[kind.Temporal()], states(r, in))
	return out, nil
}

// how says what it means that a property of the kind holds, in so many states.
var how = map[machine.Kind]string{
	machine.KindInvariant:     "true in %s",
	machine.KindStepInvariant: "true of every step from %s",
	machine.KindRefinement:    "every step from %s is an abstract step or a stuttering step",
}

// states says how many states of what were explored.
func states(r *explorer.Result, in *instance) string {
	text := fmt.Sprintf("all %s states of `%s`", humanize.Comma(int64(r.Distinct)), in.words)
	var under []string
	if len(r.Ledger.Symmetry) > 0 {
		under = append(under, "up to symmetry")
	}
	if slices.ContainsFunc(r.Ledger.Reductions, func(s explorer.ReductionStatus) bool { return s.Used && s.Name != reduction.ConfluentSends }) {
		under = append(under, "with message abstraction")
	}
	if slices.ContainsFunc(r.Ledger.Reductions, func(s explorer.ReductionStatus) bool { return s.Used && s.Name == reduction.ConfluentSends }) {
		under = append(under, "confluent sends")
	}
	if len(under) > 0 {
		text += " (" + strings.Join(under, ", ") + ")"
	}
	return text
}

func witnessed(out Outcome, r *explorer.Result, in *instance, property string) Outcome {
	for _, w := range r.Ledger.Witnesses {
		switch {
		case w.Name != property:
		case w.Found:
			out.How = fmt.Sprintf("reached in `%s` by a %strace of %s", out.Scope, in.shortest(), steps(w.Depth))
			out.Verdict, out.Reason = Holds, ""
		case r.Ledger.Exhausted:
			out.Verdict, out.Reason = Fails, "not reachable"
		default:
			out.Verdict, out.Reason = Incomplete, r.Reason
		}
	}
	out.States, out.Witness = r.Distinct, true
	return out
}

// search runs the search of a scope for all properties that are to hold there, or
// returns what it found when it was run before.
func (c *checker) search(ctx context.Context, in *instance, temporal bool) (*explorer.Result, error) {
	key := fmt.Sprint(in.words, in.From, temporal)
	if r := c.searches[key]; r != nil {
		return r, nil
	}
	var properties []string
	for _, o := range c.asked() {
		for _, s := range c.scopes(o) {
			sameRun := o.Claim == catalog.ClaimHolds && fmt.Sprint(c.words(s), s.From, temporal) == key
			if !sameRun || slices.Contains(properties, o.Property) {
				continue
			}
			if kind, err := in.kind(o.Property); err != nil {
				return nil, err
			} else if kind.Temporal() == temporal {
				properties = append(properties, o.Property)
			}
		}
	}
	opts, err := c.options(ctx, in, properties...)
	if err != nil {
		return nil, err
	}
	opts.Continue = true
	r, err := c.explore(ctx, in, opts)
	if err == nil {
		c.searches[key] = r
	}
	return r, err
}

// inductive answers whether a lemma is inductive in a scope.
func (c *checker) inductive(ctx context.Context, o catalog.Obligation, in *instance) (Outcome, error) {
	r, err := c.induction(ctx, in)
	if err != nil {
		return Outcome{}, err
	}
	out := Outcome{Scope: in.words, States: r.Made, Verdict: Holds}
	cells, err := obligations(r, o)
	if err != nil {
		return out, err
	}
	decisive := slices.Clone(cells)
	for _, row := range r.Obligations { // Inv is not inductive if a step leaves the states that were generated
		if row.Kind == induct.TypeCorrect && o.Property == catalog.Inv {
			decisive = append(obligationsOf(row, r.Actions, o.Action), decisive...)
		}
	}
	for _, cell := range decisive {
		switch {
		case !cell.Holds && !r.Counterexamples[cell.Counterexample].Undecided:
			out.Verdict, out.Reason = Fails, r.Counterexamples[cell.Counterexample].Message
		case !cell.Holds && out.Verdict == Holds && r.Enclosed == 0:
			out.Verdict, out.Reason = Incomplete, r.Counterexamples[cell.Counterexample].Message
		}
	}
	taken := func(cell *induct.Cell) bool { return !cell.Holds || !cell.Vacuous }
	if o.Action != "" && r.Reason == "" && !slices.ContainsFunc(decisive, taken) {
		out.Verdict, out.Reason = Fails, "the action is never taken from a state that satisfies the lemmas"
	}
	// A run that refuted another lemma may also have stopped early.
	if out.Verdict == Holds && r.Reason != "" {
		out.Verdict, out.Reason = Incomplete, r.Reason
	}
	out.How = inductively(r, in)
	if limited(r) {
		out.How += " (" + derivedTypes + ")"
	}
	if r.Enclosed > 0 {
		out.How += assumedRanges
	}
	if o.Property != catalog.Inv || !c.document.SelfContained() { // which has NEEDS paragraphs for Inv
		out.How += support(cells, o.Property)
	}
	return out, nil
}

const (
	derivedTypes  = "types derived from reachable states"
	assumedRanges = ", given ranges that a search confirmed"
)

// limited reports whether a run had, for some field, only the values of reachable states.
func limited(r *induct.Result) bool {
	return slices.ContainsFunc(r.Coverage, func(c machine.Coverage) bool { return c.Seen })
}

// induction checks the lemmas in a scope, or returns what it found before.
func (c *checker) induction(ctx context.Context, in *instance) (*induct.Result, error) {
	if r := c.inductions[in.words]; r != nil {
		return r, nil
	}
	selection, err := c.document.selection(in.entry)
	if err != nil {
		return nil, err
	}
	if err := search.Vet(ctx, in.model.Untyped(), c.opts.Workers); err != nil {
		return nil, err
	}
	n, err := statespace.Compile(ctx, in.model.Untyped(), selection, c.document.omitted(in.entry)...)
	if err != nil {
		return nil, err
	}
	if c.document.omitted(in.entry) != nil {
		widenOnce(n.Space)
	}
	opts := induct.Options{Workers: c.opts.Workers, AssumeRanges: true}
	if !all(n) && !c.document.SelfContained() { // only NEEDS paragraphs use dependencies that are not exact
		opts.MaxSupport = 1
	} else if c.document.wantsAllStates() {
		opts.MaxSupport = fewStates
	}
	r, err := induct.Check(ctx, n, opts)
	if err != nil {
		return nil, err
	}
	if c.inductions[in.words] = r; c.invariant == nil {
		c.invariant = n
	}
	return r, nil
}

// covers reports whether the obligation is about the row.
func covers(o catalog.Obligation, row induct.Row) bool {
	return row.Name == o.Property || o.Property == catalog.Inv && row.Kind == induct.LemmaRow
}

const fewStates = 4_000_000

// all reports whether there are so few type-correct states that all of them are made.
func all(n *machine.Inductive) bool {
	states := 1
	for _, v := range n.Variables {
		if v.Values < 0 || states*v.Values > fewStates {
			return false
		}
		states *= v.Values
	}
	return true
}

// obligations returns the cells that the obligation is about.
func obligations(r *induct.Result, o catalog.Obligation) (cells []*induct.Cell, err error) {
	for _, row := range r.Obligations {
		if covers(o, row) {
			cells = append(cells, obligationsOf(row, r.Actions, o.Action)...)
		}
	}
	if len(cells) == 0 {
		return nil, errors.New("it matches no lemma, invariant or action of the model; correct it, or remove the step")
	}
	return cells, nil
}

// obligationsOf returns the cells of a row, or that of the case.
func obligationsOf(row induct.Row, actions []induct.Action, only string) (cells []*induct.Cell) {
	add := func(cell *induct.Cell, of string) {
		if cell != nil && (only == "" || only == of) {
			cells = append(cells, cell)
		}
	}
	add(row.Initial, initial)
	for k, cell := range row.Actions {
		add(cell, actions[k].Name)
	}
	add(row.Implied, "")
	return cells
}

// initial is what Obligation.Case calls the initial states.
const initial = "Init"

func inductively(r *induct.Result, in *instance) string {
	if r.Mode == induct.All {
		return fmt.Sprintf("checked from all %s type-correct states of `%s`", humanize.Comma(int64(r.Made)), in.words)
	}
	return fmt.Sprintf("checked from the %s states of `%s` that satisfy all lemmas", humanize.Comma(int64(r.Satisfying)), in.words)
}

// support names the other lemmas that are needed, where that is known.
func support(cells []*induct.Cell, lemma string) string {
	var names []string
	for _, cell := range cells {
		if !cell.Exact {
			return ""
		}
		for _, name := range cell.Support {
			if quoted := "`" + name + "`"; name != lemma && !slices.Contains(names, quoted) {
				names = append(names, quoted)
			}
		}
	}
	if len(names) == 0 {
		return ""
	}
	return ", with " + strings.Join(names, ", ")
}

// violated answers whether the bug of a scope violates a property; and where that is
// the property of the step that fails, whether the steps before it hold for longer.
func (c *checker) violated(ctx context.Context, o catalog.Obligation, in *instance) (Outcome, error) {
	out := Outcome{Scope: in.words, Verdict: Holds}
	if _, err := in.kind(o.Property); err != nil {
		return out, err
	}
	opts, err := c.options(ctx, in, o.Property)
	if err != nil {
		return out, err
	}
	r, err := c.explore(ctx, in, opts)
	if err != nil {
		return out, err
	}
	out.States = r.Distinct
	v := r.Violation()
	switch {
	case v != nil:
		out.How = counterexample(v, in)
		return c.first(ctx, o, in, len(v.Trace), out)
	case r.Verdict == explorer.Incomplete:
		out.Verdict, out.Reason = Incomplete, r.Reason
	default:
		out.Verdict, out.Reason = Fails, "expected a violation, but found none"
	}
	return out, nil
}

func counterexample(v *explorer.Behaviour, in *instance) string {
	if v.Kind == explorer.Liveness {
		return fmt.Sprintf("a %scounterexample in `%s` has %d states and then repeats forever",
			in.shortest(), in.words, len(v.Trace))
	}
	last := v.Trace[len(v.Trace)-1].Label
	return fmt.Sprintf("a %scounterexample in `%s` has %s and ends with `%s`",
		in.shortest(), in.words, steps(len(v.Trace)), last)
}

// shortest is the word for what a search finds first, unless it begins after given steps.
func (in *instance) shortest() string {
	if len(in.From) > 0 {
		return ""
	}
	return "shortest "
}

// first checks that no shorter behaviour violates a property of the steps before the
// failing one.
func (c *checker) first(ctx context.Context, o catalog.Obligation, in *instance, length int, out Outcome) (Outcome, error) {
	properties, err := c.before(o, in)
	if err != nil || len(properties) == 0 || length <= 1+len(in.From) {
		return out, err
	}
	opts, err := c.options(ctx, in, properties...)
	if err != nil {
		return out, err
	}
	opts.MaxDepth = length - 1
	r, err := c.explore(ctx, in, opts)
	if err != nil {
		return out, err
	}
	if v := r.Violation(); v != nil && v.Kind == explorer.Safety {
		out.Verdict = Fails
		out.Reason = fmt.Sprintf("%s, from an earlier proof step, is violated first, after %s",
			v.Property, steps(len(v.Trace)))
	} else if ctx.Err() != nil {
		out.Verdict, out.Reason = Incomplete, r.Reason
	}
	return out, nil
}

// before names the safety properties that are checked of the steps before the one that
// fails, if o is the obligation about it.
func (c *checker) before(o catalog.Obligation, in *instance) (names []string, err error) {
	d := c.document
	k := slices.IndexFunc(d.Bugs, func(s *BugSection) bool { return s.Bug == in.Bug })
	if k < 0 || !slices.ContainsFunc(d.failing(c.entry, d.Bugs[k]), func(f catalog.Obligation) bool { return f.Name() == o.Name() }) {
		return nil, nil
	}
	failing := d.find(d.Bugs[k].FailsAt, d.Claims).nearestChecked()
	for _, at := range d.citations() {
		if at.step == nil || at.step == failing {
			break
		}
		earlier, _ := obligation(c.entry, at.Obligation)
		if len(earlier.Scopes) == 0 { // an undeclared obligation, which is reported as a defect
			continue
		}
		if earlier.Claim != catalog.ClaimHolds || earlier.Scopes[0].Entry != nil || earlier.Property == o.Property || slices.Contains(names, earlier.Property) {
			continue
		}
		if kind, err := in.kind(earlier.Property); err == nil && (kind == machine.KindInvariant || kind == machine.KindStepInvariant) {
			names = append(names, earlier.Property)
		}
	}
	return names, nil
}
