package induct

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// report turns what was found into a result.
type report struct {
	*run
	*Result
	total  *tally
	w      machine.Prover
	survey survey
}

func (r *run) result(ctx context.Context, total *tally) *Result {
	p := &report{run: r, total: total, w: r.NewProver(), Result: &Result{
		Model: r.Machine.Name, Mode: r.mode, Variables: r.Inductive.Variables, Within: r.Inductive.Within, Space: r.space,
		Made: total.made, Satisfying: total.satisfying, Partial: total.partial, Abandoned: total.abandoned,
		Stopped: ctx.Err() != nil, Steps: total.steps, Refused: total.refused, Workers: r.opts.Workers,
	}}
	for _, l := range r.Inductive.Lemmas {
		p.Result.Lemmas = append(p.Result.Lemmas, l.Name)
	}
	for a, info := range r.Machine.Actions {
		p.Result.Actions = append(p.Result.Actions, Action{info.Name, total.taken[a]})
	}
	if r.mode == Sampled {
		p.Samples, p.Seed, p.Failed = r.opts.Samples, r.opts.Seed, total.failed
		p.Distinct = uint64(len(total.states.settle()))
	}
	p.Supported, p.FailingOne = r.mode == All || total.supported, total.failingOne
	if r.Inductive.Space.Derived() {
		p.Source, p.Coverage = r.Inductive.Space.Source, r.Inductive.Space.Coverage
		p.TypeInvariant = r.Inductive.Space.Type
	}
	cut := limit.Reason(ctx)
	p.survey = r.search(ctx, total)
	p.rows()
	p.undecided()
	p.Unchecked = p.unchecked()
	p.conclude(cut)
	return p.Result
}

// rows fills in the matrix.
func (p *report) rows() {
	if p.Source != "" {
		defer p.typeRow() // counterexamples to the lemmas come before the states that are merely not covered
	} else if p.mode != Sampled { // a sample does not know what else could have been made
		p.typeRow()
	}
	for i, name := range p.Result.Lemmas {
		row := Row{Kind: LemmaRow, Name: name, Initial: p.cell(&p.total.initial[i], p.total.initialAt[i], i, name, "")}
		row.Initial.Support = nil
		for a, action := range p.Result.Actions {
			c := p.cell(&p.total.kept[i][a], p.total.keptAt[i][a], i, name, action.Name)
			c.Vacuous = action.Steps == 0
			row.Actions = append(row.Actions, c)
		}
		p.Obligations = append(p.Obligations, row)
	}
	for k, info := range p.Machine.Properties {
		p.Obligations = append(p.Obligations, Row{
			Kind: ImpliedRow, Name: info.Name, Implied: p.cell(&p.total.implied[k], p.total.impliedAt[k], -1, info.Name, ""),
		})
	}
}

// typeRow adds the first row of the matrix.
func (p *report) typeRow() {
	types := Row{Kind: TypeCorrect, Name: "type-correct", Initial: p.typeCell(0)}
	for a := range p.Result.Actions {
		types.Actions = append(types.Actions, p.typeCell(a+1))
	}
	p.Obligations = slices.Insert(p.Obligations, 0, types)
}

// typeCell is the obligation that what an action leads to, 0 being the initial states,
// was made.
func (p *report) typeCell(column int) *Cell {
	c := &Cell{Holds: true}
	if column > 0 {
		c.Vacuous = p.Result.Actions[column-1].Steps == 0
	}
	if w := p.total.outsideAt[column]; w != nil {
		x := &Counterexample{Row: "type-correct", Message: "Induction.States does not generate this state"}
		if column > 0 {
			x.Action = p.Result.Actions[column-1].Name
		}
		p.add(c, x, w, -1)
		if p.Source != "" {
			p.w.LoadRaw(w.from)
			if w.first {
				p.w.Restore(w.from)
			} else {
				p.w.Apply(w.step)
			}
			if at, ok := errors.AsType[*machine.Outside](p.Inductive.Space.Locate(p.w.Current(), nil)); ok {
				x.Undecided, x.Field, x.Message = true, at.Field, at.Error()
			}
		}
	}
	return c
}

// cell is the obligation whose family is given. A lemma is -1 for an invariant.
func (p *report) cell(f *family, w *witness, lemma int, row, action string) *Cell {
	c := &Cell{Holds: w == nil}
	if w != nil {
		p.add(c, &Counterexample{Row: row, Action: action}, w, lemma)
		return c
	}
	var support uint64
	switch {
	case p.mode == All:
		support, c.Exact = f.smallest(), true
	case p.Supported:
		support = f.essential()
	}
	for _, i := range lemmasIn(support) {
		c.Support = append(c.Support, p.Result.Lemmas[i])
	}
	if lemma >= 0 && c.Exact {
		support = f.given(lemma).smallest()
	}
	for _, i := range lemmasIn(support) {
		if i != lemma {
			c.Others = append(c.Others, p.Result.Lemmas[i])
		}
	}
	return c
}

// add describes a counterexample.
func (p *report) add(c *Cell, x *Counterexample, w *witness, lemma int) {
	c.Holds, c.Counterexample = false, len(p.Counterexamples)
	x.Initial = w.first
	p.w.LoadRaw(w.from)
	x.From, x.Encoded = p.w.State(), w.from
	switch {
	case x.Action != "":
		p.step(x, w.step, lemma)
	case lemma >= 0:
		p.w.Restore(w.from)
		p.explain(x, lemma)
	case x.Message == "":
		p.w.Restore(w.from)
		p.w.CheckState(false, func(k int, err error) {
			if p.Machine.Properties[k].Name == x.Row {
				x.Message = err.Error()
			}
		}, nil)
	}
	p.list(x, w)
}

// explain says why a lemma fails in the current state.
func (p *report) explain(x *Counterexample, lemma int) {
	err := p.w.Explain(lemma)
	x.Message = err.Error()
	if fault, ok := errors.AsType[*machine.EvaluationError](err); ok {
		x.Fault = fault
	}
}

// list adds a counterexample to the result, with its reachability.
func (p *report) list(x *Counterexample, w *witness) {
	if x.Reachable = p.survey.others; w.depth > 0 {
		x.Reachable, x.Depth = Reachable, w.depth
	}
	p.Counterexamples = append(p.Counterexamples, x)
}

// step describes the step of a counterexample.
func (p *report) step(x *Counterexample, step machine.Instance, lemma int) {
	x.Label, x.Rule = p.w.Label(step), p.Machine.Actions[step.Action()].Rule
	x.Named = machine.StepName(p.w, step)
	p.w.Apply(step)
	if lemma >= 0 {
		p.explain(x, lemma)
	}
	after := p.w.EncodeRaw(nil)
	p.w.LoadRaw(after)
	x.To = p.w.State()
}

// conclude sets the verdict.
func (p *report) conclude(cut string) {
	assumed := p.opts.AssumeRanges && p.survey.enclosed > 0 && p.total.faultAt[0] == nil
	switch {
	case slices.ContainsFunc(p.Counterexamples, func(x *Counterexample) bool { return !x.Undecided }):
		if p.Verdict, p.Reason = Refuted, cut; p.total.faultAt[0] != nil {
			p.Reason = cmp.Or(cut, p.whyUndecided())
		}
	case cut != "":
		p.Verdict, p.Reason = Incomplete, cut
	case p.mode == Sampled:
		p.Verdict, p.Reason = Incomplete, "only a sample of the states was checked"
	case len(p.Counterexamples) > 0 && !assumed:
		p.Verdict, p.Reason = Incomplete, p.whyUndecided()
	case p.total.initials == 0:
		p.Verdict, p.Reason = Incomplete, "the model has no initial state"
	case p.total.satisfying == 0:
		p.Verdict, p.Reason = Incomplete, "no state within the bounds satisfies the lemmas"
	default:
		p.Verdict, p.Enclosed = Proved, p.survey.enclosed
		for i, name := range p.Result.Lemmas {
			if p.Supported && len(p.Result.Lemmas) > 1 && name != p.TypeInvariant && !p.needed(i) {
				p.Redundant = append(p.Redundant, name)
			}
		}
	}
}

// needed reports whether some obligation about something else fails without the lemma: also
// that only type-correct states are reached.
func (p *report) needed(lemma int) bool {
	for i, row := range p.total.kept {
		if i != lemma && slices.ContainsFunc(row, func(f family) bool { return f.needs(lemma) }) {
			return true
		}
	}
	return slices.ContainsFunc(p.total.implied, func(f family) bool { return f.needs(lemma) }) ||
		len(p.total.led[lemma].missing(&p.total.states)) > 0
}

// unchecked names the properties that a search checks by default, but that are neither lemmas nor implied.
func (p *report) unchecked() (names []string) {
	for _, q := range p.Inductive.Model.Properties {
		covered := slices.ContainsFunc(p.Obligations, func(row Row) bool { return row.Name == q.Name })
		if !covered && !q.OnRequest && q.Kind != machine.KindReachable {
			names = append(names, q.Name)
		}
	}
	return names
}
