package search

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// check is explorer.Check with what each search of an entry needs: for a question it first does what needs no search,
// and for a TLA+ module it judges the postconditions. It updates the options to those that repeat the result. The
// verdict is that of the search alone: see [Result.Judged].
func check(
	ctx context.Context, e *catalog.Entry, c catalog.Constants, model catalog.Checkable, o *explorer.CheckOptions,
) (r *explorer.Result, err error) {
	asked := catalog.AskedOf(e)
	if asked == nil {
		if r, err = checkOrReuse(ctx, e, c, model, *o); err == nil {
			r = r.AsSearched()
		}
		record(ctx, e, c, o, r)
	} else if r, err = checkQuestion(ctx, e, c, model, o); err == nil {
		r = r.AsSearched()
		addBasis(r, asked.Question, model)
	}
	omitWork(e, r)
	return conclude(ctx, e, model, o, r, err)
}

func checkQuestion(
	ctx context.Context, e *catalog.Entry, c catalog.Constants, model catalog.Checkable, o *explorer.CheckOptions,
) (*explorer.Result, error) {
	asked := catalog.AskedOf(e)
	correct := c.Bug == "" && e.Original == nil
	if story := play.Of(model); story != nil && story.Outcome.Impossible != "" {
		return impossible(e.Name, o.Order, catalog.Solution{Impossible: story.Outcome.Impossible}), nil
	}
	if asked.Question.Replays() { // the model starts where the story ends
		if r := replay(ctx, model, catalog.Solution{}); r != nil {
			return r, nil
		}
	}
	if o.Show != "" && asked.Question.Assumes() {
		return showFromAssumed(ctx, model, o, correct)
	}
	if !asked.Question.Occurs() || o.Show != asking.Goal {
		return checkFast(ctx, model, *o)
	}
	situation, err := asked.Situation(c)
	if err != nil {
		return nil, err
	}
	var solution catalog.Solution
	if situation.Solve != nil {
		solution = situation.Solve()
	}
	plain := o.Order != explorer.Simulate && o.Bitstate == 0 && len(o.From) == 0
	if solution.Impossible != "" && correct && plain {
		return impossible(e.Name, o.Order, solution), nil
	}
	if len(solution.Phases) > 0 && plain {
		if r := replay(ctx, model, solution); r != nil {
			return r, nil
		}
	}
	return explorer.Check(ctx, model, *o)
}

// replay returns the result of taking the steps of a solution, or nil if they do not end in the goal, as may happen
// with a bug or an edit.
func replay(ctx context.Context, model catalog.Checkable, solution catalog.Solution) *explorer.Result {
	o := explorer.CheckOptions{Show: asking.Goal, NoReduction: true}
	o.Workers, o.MaxStates = 1, 1
	for _, p := range solution.Phases {
		o.From = append(o.From, p.Steps...)
	}
	r, err := explorer.Check(ctx, model, o)
	if err != nil || r.Witness == nil || len(r.Witness.Trace) != len(o.From)+1 {
		return nil
	}
	r.Solution, r.Witness.Unshortened = &solution, true
	r.Ledger.From = nil // the steps are the answer, and no assumption
	return r
}

// showFromAssumed looks for a witness. It checks the invariants instead if the assumed state proves to be impossible:
// it violates one, or leads a correct protocol into doing so.
func showFromAssumed(
	ctx context.Context, model catalog.Checkable, o *explorer.CheckOptions, correct bool,
) (*explorer.Result, error) {
	if !Violates(model, nil) {
		r, err := checkFast(ctx, model, *o)
		if err != nil || r.Witness == nil || !correct || !Violates(model, r.Witness.Trace[1:]) {
			return r, err
		}
	}
	o.Show = ""
	return explorer.Check(ctx, model, *o)
}

// Violates reports whether an initial state, or one of the steps from it, violates a safety property. The search
// reports any error.
func Violates(model catalog.Checkable, steps []explorer.Step) bool {
	m := model.Untyped()
	compiled, err := m.Compile(machine.CompileOptions{Properties: append([]string{}, SafetyProperties(m)...)})
	if err != nil {
		return false
	}
	var labels []string
	for _, step := range steps {
		labels = append(labels, step.Label)
	}
	followed, err := explorer.NewNavigator(compiled).Find(labels, nil)
	return err == nil && slices.ContainsFunc(followed.Path(), func(p *explorer.Place) bool { return len(p.Violated) > 0 })
}

// certifyQuestion chooses the certificate of a model that answers a question. That of the model without the question
// covers any part of its behaviours. For others, the search certifies itself, or else does without message abstraction.
func certifyQuestion(e *catalog.Entry, at catalog.Constants, model catalog.Checkable, o *explorer.CheckOptions) error {
	if q, ok := model.(entries.Questioned); ok && !q.Uncertified && e.Original == nil {
		return Certificate(catalog.AskedOf(e).Base, at, q.Base, o)
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{Every: true})
	if err != nil {
		return err
	}
	certifying := *o
	certifying.Certify = true
	o.Certify = o.Certify || certifying.Conflict(m) == nil
	return nil
}
