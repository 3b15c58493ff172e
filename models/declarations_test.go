package models_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/models/abd"
)

// declaredNames returns the words that questions may use and the witnesses, in the default forms of a model and in
// the forms that have its bugs.
func declaredNames(t *testing.T, e *catalog.Entry) (words, witnesses []string) {
	t.Helper()
	word := regexp.MustCompile(`\w+`)
	forms := []catalog.Constants{modeltest.Constants(t, e, nil, ""), modeltest.Constants(t, e.Current(), nil, "")}
	for _, bug := range e.Bugs {
		forms = append(forms, modeltest.Constants(t, e, nil, bug.Name))
	}
	for _, c := range forms {
		model := modeltest.Model(t, e, catalog.AsEdited(c)) // only an edited copy needs the witnesses of Work
		listed := fmt.Sprint(question.Variables(model), question.Actions(model))
		for _, d := range catalog.Definitions(e, c, asking.Checked) {
			listed += " " + d.Head
		}
		words = append(words, word.FindAllString(listed, -1)...)
		for _, p := range model.Untyped().Properties {
			if p.Kind == machine.KindReachable {
				witnesses = append(witnesses, p.Name)
			}
		}
	}
	return words, witnesses
}

func TestDeclaredNamesExist(t *testing.T) {
	each(t, func(t *testing.T, e *catalog.Entry) {
		if len(e.Work) == 0 || len(e.Simplifications) == 0 {
			t.Error("the entry needs Work and Simplifications")
		}
		words, witnesses := declaredNames(t, e)
		for _, name := range e.Work {
			if !slices.Contains(witnesses, name) {
				t.Errorf("Work names %s, which is no witness", name)
			}
		}
		for _, s := range e.Simplifications {
			for _, name := range s.Concerns {
				if !slices.Contains(words, name) {
					t.Errorf("a simplification concerns %s, which no question can mention", name)
				}
			}
		}
		for _, p := range e.Params {
			isNumber := p.Choices == nil && !p.Switch
			if !isNumber && (p.Bound || p.Counts != "") {
				t.Errorf("%s is no number, so it cannot bound or count anything", p.Name)
			}
		}
	})
}

// leastConstants sets every constant to its minimum.
func leastConstants(e *catalog.Entry) map[string]int {
	least := map[string]int{}
	for _, p := range e.Params {
		least[p.Name] = p.Min
	}
	return least
}

// A witness that needs more than it declares would accuse a correct copy, and one that is true at first would pass a
// copy that does nothing. The smallest instances are where either happens.
func TestDeclaredWorkIsDone(t *testing.T) {
	each(t, func(t *testing.T, e *catalog.Entry) {
		sizes := []map[string]int{leastConstants(e)}
		for _, p := range e.Params {
			larger := maps.Clone(sizes[0])
			larger[p.Name]++
			sizes = append(sizes, larger)
		}
		for _, size := range sizes {
			reachWork(t, e, size)
		}
	})
}

// reachWork searches for the witnesses of Work, unless the model rejects the constants.
func reachWork(t *testing.T, e *catalog.Entry, size map[string]int) {
	t.Helper()
	c, err := e.Constants(size, "")
	if err != nil {
		return
	}
	model, err := e.New(c)
	if err != nil || search.Assumes(e, model) != nil {
		return
	}
	for _, p := range model.Untyped().Properties {
		// Every check of the model searches for the other witnesses.
		if !slices.Contains(e.Work, p.Name) || p.Unmet || !p.OnRequest {
			continue
		}
		opts := explorer.CheckOptions{Show: p.Name, NoReduction: true}
		switch r := modeltest.Check(t, e, c, opts); {
		case r.Witness == nil:
			t.Errorf("%s is not reached with %v", p.Name, size)
		case len(r.Witness.Trace) <= 1:
			t.Errorf("%s is true in an initial state with %v", p.Name, size)
		}
	}
}

// Models number their rounds from 0 or from 1, so Rounds.Used is easily off by one.
func TestDeclaredRoundsCountUpToTheirBound(t *testing.T) {
	each(t, func(t *testing.T, e *catalog.Entry) {
		if e.Questions == nil || e.Questions.Rounds == nil {
			return
		}
		rounds := e.Questions.Rounds
		if !slices.ContainsFunc(e.Params, func(p catalog.Param) bool { return p.Name == rounds.Param && p.Bound }) {
			t.Fatalf("%s is no bound", rounds.Param)
		}
		needsTwo := func(size map[string]int) *explorer.Result {
			goal := `\E used \in (` + rounds.Used + `) : used >= 2`
			with, err := question.Ask(e, asking.Question{Reach: []string{goal}})
			if err != nil {
				t.Fatal(err)
			}
			opts := explorer.CheckOptions{Show: asking.Goal, NoReduction: true}
			return modeltest.Check(t, with, modeltest.Constants(t, with, size, ""), opts)
		}
		if needsTwo(map[string]int{rounds.Param: 2}).Witness == nil {
			t.Errorf("no state needs %s = 2", rounds.Param)
		}
		// A search also visits the first states beyond a constraint.
		constrained := len(modeltest.Model(t, e, modeltest.Constants(t, e, nil, "")).Untyped().Constraints) > 0
		if !constrained && needsTwo(leastConstants(e)).Witness != nil {
			t.Errorf("a state that occurs with %s = 1 needs more", rounds.Param)
		}
	})
}

func TestDeclaredWorkIsNotListedAsUnchecked(t *testing.T) {
	e := &abd.Protocol
	r := modeltest.Check(t, e, modeltest.Constants(t, e, leastConstants(e), ""), explorer.CheckOptions{})
	lemmas := []string{"OnQuorum", "ReadCurrent", "WriteNewer", "StampsDistinct"}
	if !slices.Equal(r.Ledger.Unchecked, lemmas) {
		t.Errorf("unchecked: %v, want %v", r.Ledger.Unchecked, lemmas)
	}
}
