package display

// This file shows what happened before a given state.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// addPasts replays the runs of the basis on the model without the question.
func (p *Posed) addPasts(base catalog.Checkable, r *explorer.Result) {
	m, err := base.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return
	}
	if p.basis.Depends() {
		p.Other = &explorer.Behaviour{Kind: explorer.Reached, Trace: replayRun(m, *p.basis.Past.Other)}
		p.Other.Property, p.Other.Message = "the other answer", p.OtherPast()
		explorer.HideUnusedHistory(m, p.Other.Trace)
	}
	if all := r.Behaviours(); len(all) > 0 && len(all[0].Trace) > 0 {
		p.Start = &all[0].Trace[0]
	}
	for _, run := range p.basis.Start.Runs {
		trace := replayRun(m, run)
		if len(trace) > 0 && p.Start != nil && hasFields(trace[len(trace)-1].State, p.Start.State) {
			p.before = trace[1:]
			return
		}
	}
}

// hasFields reports whether a state agrees with another, in which history variables may be hidden.
func hasFields(whole, shown machine.Value) bool {
	whole.Fields = slices.DeleteFunc(slices.Clone(whole.Fields), func(f machine.Field) bool {
		return !slices.ContainsFunc(shown.Fields, func(g machine.Field) bool { return g.Name == f.Name })
	})
	return whole.Equal(shown)
}

// replayRun returns nil if the model cannot take the steps.
func replayRun(m *machine.Machine, run answer.Run) []explorer.Step {
	n := explorer.NewNavigator(m)
	places, _ := n.Initial()
	if run.Initial >= len(places) {
		return nil
	}
	at := places[run.Initial]
	for _, label := range run.Steps {
		ahead, err := n.Ahead(at)
		if err != nil {
			return nil
		}
		k := slices.IndexFunc(ahead.Places, func(p *explorer.Place) bool { return p.Label == label })
		if k < 0 {
			return nil
		}
		at = ahead.Places[k]
	}
	trace, _ := n.Trace(at.Path(), nil)
	return trace
}

// OtherHeading names the run in Other.
func (p *Posed) OtherHeading() string {
	if p.LaterCut != nil {
		return "If the partition begins later"
	}
	return "Another past"
}

// OtherPast introduces the run in Other.
func (p *Posed) OtherPast() string {
	if p.LaterCut != nil {
		return p.laterPartition()
	}
	given, last := p.basis.Past.Given, len(p.basis.Past.Other.Steps)
	if given == last {
		return fmt.Sprintf("after step %d, this run has the given values and the other answer", given)
	}
	return fmt.Sprintf("this run has the given values after step %d, and the other answer after step %d", given, last)
}

// origin says how the starting state was obtained from the given values.
func (p *Posed) origin() []string {
	const unchecked = "no run to that state is known"
	switch p.basis.Start.Origin {
	case answer.Reachable:
		return []string{"everything else is as in the initial state; a run leads there"}
	case answer.Hypothetical:
		return []string{"this is hypothetical: no run has these values at these constants"}
	case answer.Unconfirmed:
		return []string{"this is hypothetical: a limited search found no run with these values"}
	case answer.Nearest:
		text := "as little as possible has happened before"
		var steps []string
		for k := range p.before {
			steps = append(steps, inWords(k+1, &p.before[k]))
		}
		if steps != nil {
			text += ", for example: " + strings.Join(steps, "; ")
		}
		return []string{text}
	}
	if p.Question.Given != nil && p.completed {
		return []string{"what these values imply was added, and no other message is in flight", unchecked}
	}
	if p.Question.Given == nil {
		return []string{"no earlier message is in flight"}
	}
	return []string{"no earlier message is in flight, unless it was given", unchecked}
}
