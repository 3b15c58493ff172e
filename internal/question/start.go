package question

// This file decides where a search with given values starts. Assigning them to the initial state says "nothing else has
// happened", and reaches situations that are too deep for a search. But the other variables may then contradict them,
// as when the messages of given votes are missing. So a run to the assigned state is sought first, then
// one to another state with these values. Only if neither is found is the assigned state assumed.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// errFound makes a state a hit of a census.
var errFound = errors.New("found")

// unreachedError rejects given values after a search for them.
type unreachedError struct{ error }

// correct reports whether the proved facts about the protocol apply to the model.
func (a *answering) correct() bool { return a.constants.Bug == "" && a.asked.Base.Original == nil }

// begin chooses the initial states. The situation may be nil.
func (a *answering) begin(ctx context.Context, s *catalog.Situation) error {
	unassigned := a.assume(s)
	if a.asked.Question.Method == asking.Assigned {
		return unassigned
	}
	isCondition := s == nil && errors.As(unassigned, new(*assignmentError))
	if unassigned != nil && !isCondition {
		return unassigned
	}
	a.start.Origin = answer.Completed
	a.condition = "(" + strings.Join(a.asked.Question.Given, `) /\ (`) + ")"
	if s != nil {
		if err := a.checkSituation(s); err != nil {
			return err
		}
		return a.seekWithSituation(ctx, s)
	}
	var err error
	if a.given, err = a.predicate("--given", a.condition); err != nil {
		return err
	}
	if a.given.ofSteps {
		return errors.New("--given: expected values of one state, without a prime")
	}
	if !isCondition {
		return a.checkAssigned(ctx, slices.Collect(a.model.Init))
	}
	if err := a.seek(ctx, nil); err != nil {
		return err
	}
	switch a.start.Origin {
	case answer.Hypothetical:
		return &unreachedError{errors.New("--given: this situation cannot occur at these constants")}
	case answer.Unconfirmed:
		return &unreachedError{fmt.Errorf("%w; a limited search found no such state either", unassigned)}
	}
	return nil
}

// checkSituation rejects a situation that the model's own method refutes.
func (a *answering) checkSituation(s *catalog.Situation) error {
	if s.Solve == nil || !a.correct() {
		return nil
	}
	solution := s.Solve()
	if why := solution.Impossible; why != "" {
		return fmt.Errorf("--%s: this situation cannot occur: %s", a.vocabulary.help.Notation.Flag, why)
	}
	a.start.Planned = solution.Possible && a.asked.Question.Given == nil
	return nil
}

// seekWithSituation seeks a run to a situation and the values that are given beside it. If it finds none, the assigned
// state stays. No lemma is tested on that, since a situation makes up the details that it leaves open.
func (a *answering) seekWithSituation(ctx context.Context, s *catalog.Situation) (err error) {
	q := a.asked.Question
	if q.Method < asking.Sought || q.Given == nil || s.Condition == "" {
		return nil
	}
	a.condition = "(" + s.Condition + `) /\ ` + a.condition
	if a.given, err = a.predicate("--given", a.condition); err != nil {
		return err
	}
	err = a.seek(ctx, slices.Collect(a.model.Init))
	if a.start.Origin == answer.Unconfirmed {
		a.start.Origin = answer.Completed
	}
	return err
}

// checkAssigned keeps the assigned states if they are consistent, and otherwise looks for better ones.
func (a *answering) checkAssigned(ctx context.Context, assigned []unsafe.Pointer) error {
	overwritten := slices.ContainsFunc(assigned, func(s unsafe.Pointer) bool { return !a.given.satisfied(s) })
	violating := a.violatesInvariant(assigned)
	var lemma *machine.Property
	if !violating { // a lemma may rely on the types
		lemma = a.brokenLemma(assigned)
	}
	consistent := !overwritten && !violating && lemma == nil
	completed := consistent && a.vocabulary.help.Implied != nil
	if completed && a.asked.Question.Method == asking.Checked {
		return nil
	}
	if !consistent {
		assigned = nil
	}
	if err := a.seek(ctx, assigned); err != nil || !a.start.Origin.Doubtful() {
		return err
	}
	switch {
	case completed && a.start.Origin == answer.Unconfirmed: // it may be too deep for a search
		a.start.Origin = answer.Completed
	case violating: // the search reports it
	case overwritten:
		return &unreachedError{errors.New("--given: no run was found to these values, which contradict each other " +
			"or what they imply in this model")}
	case lemma != nil && a.correct():
		sameName := func(p *machine.Property) bool { return p.Name == lemma.Name }
		a.model.Properties = append(slices.DeleteFunc(a.model.Properties, sameName), lemma)
	}
	return nil
}

func (a *answering) violatesInvariant(states []unsafe.Pointer) bool {
	return slices.ContainsFunc(a.vocabulary.model.Properties, func(p *machine.Property) bool {
		checked := p.Kind == machine.KindInvariant && !p.OnRequest
		return checked && slices.ContainsFunc(states, func(s unsafe.Pointer) bool { return p.State(s) != nil })
	})
}

// brokenLemma returns a lemma of the model's proof that one of the states violates, as an invariant, or nil.
func (a *answering) brokenLemma(states []unsafe.Pointer) *machine.Property {
	v := a.vocabulary
	if v.model.Induction == nil {
		return nil
	}
	for _, l := range v.model.Induction.Lemmas {
		if slices.Contains(v.help.Unimplied, l.Name) {
			continue
		}
		for _, c := range l.Cases {
			if slices.ContainsFunc(states, func(s unsafe.Pointer) bool { return c.Check(s) != nil }) {
				return &machine.Property{Name: l.Name, Doc: l.Doc, State: c.Check, ReadsHistory: true}
			}
		}
	}
	return nil
}

// pasts returns a census of the states with the given values. Since --only and --never concern what follows them, it is
// one of the model without the question.
func (a *answering) pasts() (*census, error) {
	absent := func(s unsafe.Pointer) error {
		if a.given.satisfied(s) {
			return errFound
		}
		return nil
	}
	return newCensus(a.vocabulary.model, &machine.Property{Name: "given", ReadsHistory: true, State: absent})
}

// seek starts in those assigned states that a run reaches, or else in the nearest states with the given values. If it
// finds none, it only sets the origin.
func (a *answering) seek(ctx context.Context, assigned []unsafe.Pointer) error {
	c, err := a.pasts()
	if err != nil {
		return err
	}
	wanted := map[string]bool{}
	for _, s := range assigned {
		wanted[string(c.layout.Append(nil, s))] = true
	}
	var reached []*visit
	err = c.until(ctx, func() bool {
		reached = slices.DeleteFunc(slices.Clone(c.hits), func(v *visit) bool { return !wanted[string(v.raw)] })
		return len(reached) > 0 || assigned == nil && c.hasHit()
	})
	if err != nil {
		return err
	}
	a.start.Searched = uint64(len(c.states))
	switch {
	case len(reached) > 0:
		a.start.Origin = answer.Reachable
		c.startIn(a.model, reached)
	case c.hasHit():
		a.startNearest(c)
	case c.finished():
		a.start.Origin = answer.Hypothetical
	default:
		return a.seekReduced(ctx)
	}
	return nil
}

func (a *answering) startNearest(c *census) {
	nearest := c.nearest()
	c.startIn(a.model, nearest)
	a.start.Origin = answer.Nearest
	for _, v := range nearest {
		a.start.Runs = append(a.start.Runs, c.run(v))
	}
}

// seekReduced looks for one state with the given values. The reductions of messages let it go much deeper than a
// census, which does not get as far as Raft's first commit.
func (a *answering) seekReduced(ctx context.Context) error {
	a.start.Origin = answer.Unconfirmed
	if len(a.vocabulary.model.Reductions()) == 0 {
		return nil
	}
	goal := derive(a.asked.Base, asking.Question{Reach: []string{a.condition}, Method: asking.Checked})
	opts := explorer.CheckOptions{Show: asking.Goal, Options: explorer.Options{MaxStates: censusStates}}
	r, err := search.Once(ctx, goal, a.constants, opts)
	if ctx.Err() != nil {
		return limit.Cause(ctx)
	}
	if err != nil {
		return fmt.Errorf("--given: %v", err) // not wrapped, since it is not about the steps of the user's search
	}
	a.start.Searched += r.Distinct
	if r.Verdict == explorer.NotShown {
		a.start.Origin = answer.Hypothetical
	}
	if r.Witness == nil {
		return nil
	}
	c, err := a.pasts()
	if err != nil {
		return err
	}
	for _, step := range r.Witness.Trace[1:] {
		c.along = append(c.along, step.Label)
	}
	if err := c.until(ctx, c.hasHit); err != nil || !c.hasHit() {
		return err
	}
	a.startNearest(c)
	return nil
}
