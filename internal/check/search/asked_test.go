package search

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/spec"
)

// rungQuestion asks whether a ladder's climber gets to a rung. It stands in for the model that package question makes.
type rungQuestion struct {
	spec.Checkable
	answer.Model

	ladder   ladder
	rung     int8
	start    answer.Start
	numbers  []answer.Number
	solution catalog.Solution
	account  *play.Account
}

func (q rungQuestion) Start() answer.Start               { return q.start }
func (q rungQuestion) Unchanged(string) []string         { return []string{"against"} }
func (q rungQuestion) OutOfRange(string) []answer.Number { return q.numbers }
func (q rungQuestion) Story() *play.Account              { return q.account }

func (q rungQuestion) Settle(_ context.Context, _ *catalog.Entry, first *Result, _ Request) *Result {
	return first
}

func (q rungQuestion) decide(t *testing.T, asked asking.Question, bug string) (*Result, error) {
	t.Helper()
	m := q.ladder.model(2, false)
	m.Properties = append(m.Properties, spec.Reachable(asking.Goal, func(s *climber) bool { return s.For == q.rung }))
	q.Checkable = m
	e := q.ladder.entry()
	e.New = func(catalog.Constants) (spec.Checkable, error) { return entries.Questioned{Checkable: q}, nil }
	asked.Method = asking.Latest
	catalog.SetAsked(e, &catalog.Asked{Question: asked, Situation: func(catalog.Constants) (*catalog.Situation, error) {
		return &catalog.Situation{Solve: func() catalog.Solution { return q.solution }}, nil
	}})
	return Decide(t.Context(), e, withTop(2).WithBug(bug), Request{Options: explorer.CheckOptions{Show: asking.Goal}})
}

func TestWhenAnAnswerAboutAllRunsIsWithdrawn(t *testing.T) {
	const needs = "incomplete; the question needs for to reach 3, "
	number := func(n answer.Number) rungQuestion {
		n.Of, n.Named = "for", 3
		return rungQuestion{rung: 3, numbers: []answer.Number{n}}
	}
	unconfirmed := answer.Start{Origin: answer.Unconfirmed}
	for _, c := range []struct {
		question rungQuestion
		want     string
	}{
		{rungQuestion{rung: 2, start: unconfirmed}, "shown the goal after 2"},
		{rungQuestion{rung: 2, ladder: ladder{unsafe: 1}}, "violated Safe after 1"}, // so the given state is impossible
		{rungQuestion{rung: 3, start: unconfirmed},
			"incomplete; no run to the given state was found, so that state may lack messages that would change the answer"},
		{rungQuestion{rung: 3, start: answer.Start{Full: "top"}},
			"incomplete; the starting state uses up the model's limit on --top, and one more could change the answer"},
		{number(answer.Number{}), "unreachable"},
		{number(answer.Number{Missing: true}), needs + "but the model has no such index"},
		{number(answer.Number{Bound: "top", Limit: 2}), needs + "which is beyond the model's limit of --top 2"},
		{number(answer.Number{Bound: "top"}),
			needs + "and the search with a larger --top did not finish; set it to search further"},
	} {
		r, err := c.question.decide(t, asking.Question{Reach: []string{"goal"}, Given: []string{"start"}}, "")
		expectText(t, "answer", summed(r, err), c.want)
		if err == nil && (r.Basis.Unchanged != nil) != (c.question.rung == 3) {
			t.Errorf("%s: got the basis %+v", c.want, r.Basis)
		}
	}
}

func plan(step string, times int) catalog.Solution {
	return catalog.Solution{Phases: []catalog.Phase{{Steps: slices.Repeat([]string{step}, times)}}}
}

// A plan counts only if it can be replayed, and a reason against one only for the correct protocol.
func TestWhenASolutionReplacesTheSearch(t *testing.T) {
	situation, told := asking.Question{Situation: "s"}, asking.Question{Story: "s"}
	ruledOut := rungQuestion{rung: 2, solution: catalog.Solution{Impossible: "too high"}}
	untrue := rungQuestion{account: &play.Account{Outcome: story.Outcome{Impossible: "no such step"}}}
	for name, c := range map[string]struct {
		question  rungQuestion
		asked     asking.Question
		bug, want string // the result, whether it has a solution, and the limit of states
	}{
		"plan":       {rungQuestion{rung: 2, solution: plan("Up", 2)}, situation, "", "shown true 200000"},
		"short plan": {rungQuestion{rung: 2, solution: plan("Up", 1)}, situation, "", "shown false 200000"},
		"wrong plan": {rungQuestion{rung: 3, solution: plan("Up", 3)}, situation, "", "unreachable false 200000"},
		"ruled out":  {ruledOut, situation, "", "unreachable true 200000"},
		"with a bug": {ruledOut, situation, "absent", "shown false 200000"},
		"a goal":     {ruledOut, asking.Question{Reach: []string{"goal"}}, "", "shown false 0"},
		"story":      {rungQuestion{}, told, "", "shown true 2000000"},
		"untrue":     {untrue, told, "", "unreachable true 2000000"},
	} {
		r, err := c.question.decide(t, c.asked, c.bug)
		if err != nil {
			t.Fatal(err)
		}
		expectText(t, name, fmt.Sprintf("%s %t %d", r.Verdict, r.Solution != nil, r.Options.MaxStates), c.want)
	}
}

// separable offers the shortcuts with given answers.
type separable struct {
	spec.Checkable
	symmetric *explorer.Result
	solution  catalog.Solution
}

func (s separable) Separable() bool                               { return true }
func (s separable) SolvePerNode(context.Context) catalog.Solution { return s.solution }

func (s separable) CheckSymmetric(context.Context, explorer.CheckOptions) *explorer.Result {
	return s.symmetric
}

// The model is a grid of 121 by 121 states. A quick search gets about 100 steps far, and one of 6,000 states 110.
func TestShortcutsAreTakenOnlyBeyondAQuickSearch(t *testing.T) {
	grid := func(goal int8) spec.Checkable {
		m := ladder{}.model(120, false)
		m.Actions[1] = spec.Do("Aside", func(s *climber) bool {
			s.Against = min(s.Against+1, 120)
			return true
		})
		m.MayBeUnused = nil
		m.Properties = append(m.Properties, spec.Reachable(asking.Goal, func(s *climber) bool { return s.For == goal }))
		return m
	}
	ruledOut := catalog.Solution{Impossible: "off the grid"}
	for name, c := range map[string]struct {
		model  separable
		states uint64
		want   string // the verdict, and whether it rests on the solution
	}{
		"symmetric":    {separable{grid(2), &explorer.Result{Verdict: explorer.NotShown}, ruledOut}, 0, "unreachable false"},
		"near":         {separable{grid(2), nil, ruledOut}, 0, "shown false"},
		"ruled out":    {separable{grid(121), nil, ruledOut}, 0, "unreachable true"},
		"narrowed":     {separable{grid(121), nil, ruledOut}, 10, "incomplete false"},
		"unsolved":     {separable{Checkable: grid(121)}, 0, "unreachable false"},
		"within reach": {separable{grid(120), nil, plan("Up", 120)}, 0, "shown false"},
		"out of reach": {separable{grid(120), nil, plan("Up", 120)}, 6000, "shown true"},
	} {
		o := explorer.CheckOptions{Show: asking.Goal, Options: explorer.Options{MaxStates: c.states, Workers: 1}}
		r, err := checkFast(t.Context(), entries.Questioned{Checkable: c.model}, o)
		if err != nil {
			t.Fatal(err)
		}
		expectText(t, name, fmt.Sprintf("%s %t", r.Verdict, r.Solution != nil), c.want)
	}
}
