package display_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// inquiry is a question about the word, and what the searches are said to have found. At first, no run reaches "P".
type inquiry struct {
	spec.Checkable
	entry    *catalog.Entry
	question asking.Question
	result   *explorer.Result
	basis    answer.Basis
	account  *play.Account
}

func (q *inquiry) Story() *play.Account { return q.account }

func (s *sheet) ask(changes ...func(*inquiry)) display.Run {
	q := &inquiry{Checkable: word(letters(2)), entry: wordEntry(), result: roomResult()}
	q.question = asking.Question{Reach: []string{"P"}, Method: asking.Latest}
	q.result.Model, q.result.Verdict, q.result.Basis = "word", explorer.NotShown, &q.basis
	q.result.Ledger.Properties = []string{"Short"}
	q.result.Ledger.Witnesses = []explorer.Witness{{Name: asking.Goal, Asked: true, Required: true}}
	q.entry.Questions = &catalog.Questions{
		Notation: &catalog.Notation{Round: "stroke"}, Rounds: &catalog.Rounds{Param: "letters"},
	}
	for _, change := range changes {
		change(q)
	}
	q.entry.New = func(catalog.Constants) (spec.Checkable, error) {
		return entries.Questioned{Checkable: q, Base: q.Checkable}, nil
	}
	situation := func(catalog.Constants) (*catalog.Situation, error) {
		if q.question.Situation == "" {
			return nil, nil
		}
		return &catalog.Situation{Words: "the page is blank", Remark: "a remark", Condition: "Blank"}, nil
	}
	catalog.SetAsked(q.entry, &catalog.Asked{Question: q.question, Base: q.entry, Situation: situation})
	return s.describe(q.entry, &search.Result{Result: q.result, Constants: letters(2)})
}

// typing returns the run that types a number of letters.
func typing(kind explorer.BehaviourKind, property string, steps int) *explorer.Behaviour {
	v := &explorer.Behaviour{Kind: kind, Property: property, Message: "it is so"}
	v.Asked = property == asking.Goal || property == asking.Invariant
	for k := range steps + 1 {
		v.Trace = append(v.Trace, explorer.Step{Label: "Type", State: rec("text", ">"+strings.Repeat("x", k))})
	}
	return v
}

func reachedAfter(steps int) func(*inquiry) {
	return func(q *inquiry) {
		q.result.Verdict, q.result.Witness = explorer.Shown, typing(explorer.Reached, asking.Goal, steps)
	}
}

func violatedAfter(property string, steps int) func(*inquiry) {
	return func(q *inquiry) {
		q.result.Verdict, q.result.Ledger.Exhausted = explorer.Violated, false
		q.result.Violations = []*explorer.Behaviour{typing(explorer.Safety, property, steps)}
	}
}

func givenFrom(origin answer.Origin) func(*inquiry) {
	return func(q *inquiry) { q.question.Given, q.basis.Start.Origin = []string{"G"}, origin }
}

func asInvariant(q *inquiry) {
	q.question.Reach, q.question.Invariants, q.result.Verdict = nil, []string{"P"}, explorer.Holds
}

func TestWordingOfAnswersGolden(t *testing.T) {
	s := newSheet(t, "answers")
	s.whole("no run", display.Text(s, s.ask()))
	show := func(name string, changes ...func(*inquiry)) {
		run := s.ask(changes...)
		if run.Result.Verdict == explorer.Incomplete {
			s.say("in full", display.FullAnswer(run))
		}
		if run.Result.Solution != nil || display.ProofOf(run) != nil {
			s.say("conclusion", display.Conclusion(run))
		}
		s.changed(name, display.Text(s, run))
	}
	undecided := func(q *inquiry) { q.result.Verdict, q.result.Reason = explorer.Incomplete, "a reason" }
	situation := func(q *inquiry) { q.question.Situation, q.basis.Start.Rounds = "blank", 1 }
	solved := func(solution catalog.Solution) func(*inquiry) {
		return func(q *inquiry) { q.question.Reach, q.result.Solution = nil, &solution }
	}
	proved := func(q *inquiry) {
		q.basis.Proof = &answer.Proof{
			Module: "Word", Lemmas: []string{"A", "B"}, Scope: "without erasing", Named: map[string][]string{"Key": {"k1"}},
		}
	}
	show("no bound", func(q *inquiry) { q.entry.Params[0].Bound = false })
	show("a bound rules out an action", func(q *inquiry) {
		q.result.Ledger.NeverEnabled, q.result.Ledger.Bounds = []string{"Erase"}, []explorer.Cut{{Action: "Erase", Steps: 1}}
	})
	show("other sizes", func(q *inquiry) {
		q.basis.Sizes = []answer.Size{{Values: letters(3).Values, Finished: true}, {Values: letters(9).Values}}
		q.basis.AtLimit, q.basis.Unchanged, q.basis.Unproved = []string{"letters"}, []string{"ink"}, "no solver"
	})
	show("restricted and simplified", func(q *inquiry) {
		q.question.Only, q.question.Never, q.question.After = []string{"Type"}, []string{"Erase"}, []string{"Wait"}
		q.entry.Simplifications = []catalog.Simplification{
			{Text: "General."}, {Text: "About P.", Concerns: []string{"P"}}, {Text: "About Q.", Concerns: []string{"Q"}},
		}
	})
	show("at the start", reachedAfter(0))
	show("with more letters", reachedAfter(1), func(q *inquiry) { q.basis.Moved = letters(2).Values })
	show("an invariant holds", asInvariant)
	show("an invariant fails", asInvariant, violatedAfter(asking.Invariant, 1))
	show("stopped", undecided, func(q *inquiry) { q.result.Stopped, q.result.Ledger.Exhausted = true, false })
	show("out of range", undecided, func(q *inquiry) {
		q.basis.OutOfRange = []answer.Number{{Of: "the length", Named: 12, Reached: 2, Bound: "letters", Limit: 9}}
	})
	show("a reachable start", givenFrom(answer.Reachable), func(q *inquiry) {
		q.basis.Past = &answer.Past{Finished: true}
	})
	show("the nearest start", givenFrom(answer.Nearest), reachedAfter(1), func(q *inquiry) {
		q.result.Witness.Trace, q.basis.Start.Runs = q.result.Witness.Trace[1:], []answer.Run{{Steps: []string{"Type"}}}
	})
	show("a hypothetical start", givenFrom(answer.Hypothetical))
	show("an impossible start", givenFrom(answer.Hypothetical), violatedAfter("Short", 0))
	show("a start of the wrong type", givenFrom(answer.Completed), violatedAfter("TypeOK", 0))
	show("a start that leads to a violation", givenFrom(answer.Unconfirmed), violatedAfter("Short", 1))
	show("another past", givenFrom(answer.Reachable), func(q *inquiry) {
		q.basis.Past = &answer.Past{Other: &answer.Run{Steps: []string{"Type"}}, Given: 1}
	})
	show("not after a situation", situation)
	show("after a situation", situation, reachedAfter(1))
	show("a situation is ruled out", situation, solved(catalog.Solution{Impossible: "ink stays", Findings: []string{"F"}}))
	show("a situation is planned", situation, reachedAfter(1),
		solved(catalog.Solution{Phases: []catalog.Phase{{Name: "First", Says: "type"}}}))
	show("proved", proved)
	s.whole("a proof", display.ProofText(s, s.ask(asInvariant, proved)))
	s.whole("no proof", display.ProofText(s, s.ask(reachedAfter(0))))
}

// The story calls the letter y.
func TestWordingOfStoriesGolden(t *testing.T) {
	s := newSheet(t, "stories")
	told := func(q *inquiry) {
		q.question.Story = "type"
		q.account = &play.Account{
			Title: "A title", Traces: [][]explorer.Step{typing(explorer.Reached, "", 1).Trace},
			Script:  &story.Script{Reading: "1 row", Notes: []string{"a note"}, ToUser: strings.NewReplacer(">x", ">y").Replace},
			Outcome: story.Outcome{Ways: []story.Way{{{}, {Line: 4}}}, Summary: []string{"y is typed"}, Findings: []string{"F"}},
		}
	}
	show := func(changes ...func(*inquiry)) error {
		run := s.ask(changes...)
		ending, below := display.StoryCaptions(run)
		s.say("ending", ending)
		s.say("below", below)
		s.say("note", display.QuestionOf(run).Note())
		return display.Text(s, run)
	}
	replayed := func(q *inquiry) { q.question.Reach, q.result.Solution = nil, &catalog.Solution{} }
	s.whole("replayed", show(told, replayed, reachedAfter(0)))
	s.changed("impossible", show(told, replayed, func(q *inquiry) {
		q.account.Outcome.Impossible, q.account.Outcome.Summary = "line 5 has no key", nil
		q.account.Outcome.States = []string{"one letter"}
	}))
	s.changed("no run after it", show(told))
	s.changed("a run after one of two ways", show(told, reachedAfter(2), func(q *inquiry) {
		q.result.Witness.Trace = q.result.Witness.Trace[1:]
		q.account.Traces = append(q.account.Traces, q.account.Traces[0])
	}))
	s.whole("JSON", display.JSON(s.dense(), s.ask(told, replayed, reachedAfter(0))))
}

func TestFlagsOfAModuleAreWordedAsAQuestionGolden(t *testing.T) {
	s := newSheet(t, "modules")
	show := func(name string, asked tlafiles.Questions, r *explorer.Result) {
		e := &catalog.Entry{Sources: &tlafiles.Files{
			Asked: asked, Constants: []tlafiles.Constant{{Name: "N", Value: "2"}},
			Places: map[string]tlafiles.Place{"_Goal1": {}, "_Invariant1": {}},
		}}
		r.Model = "Room.tla"
		s.say("_Goal1", display.ShownName(e, "_Goal1"))
		s.whole(name, display.Summary(s, s.describe(e, &search.Result{Result: r})))
	}
	r := roomResult()
	r.Verdict, r.Ledger.Witnesses = explorer.NotShown, []explorer.Witness{{Name: "_Goal1"}}
	r.Ledger.Constraints = []explorer.Cut{{Name: "_Constraint1"}}
	show("no run", tlafiles.Questions{Reach: []string{"n = 3"}, Constraints: []string{"n < 3"}}, r)
	r = roomResult(bothEnter())
	r.Violations[0].Property, r.Ledger.Properties = "_Invariant1", []string{"_Invariant1"}
	show("violated", tlafiles.Questions{Invariants: []string{"n < 2"}}, r)
	show("a goal was not sought", tlafiles.Questions{Invariants: []string{"n < 2"}, Reach: []string{"n = 3"}}, r)
}
