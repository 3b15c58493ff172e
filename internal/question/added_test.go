package question_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/pbft"
)

func TestAddedBehaviourQualifiesARun(t *testing.T) {
	const added = "Anyone may send."
	entry := *pollEntry
	entry.Simplifications = []catalog.Simplification{
		{Text: added, Concerns: []string{"sent"}, Except: []string{"Corrected"}, Permissive: true, Adds: true},
		{Text: "No vote is lost.", Concerns: []string{"round"}},
	}
	entry.Questions = &catalog.Questions{Definitions: []catalog.Definition{
		{Head: "Inner", Body: "sent"}, {Head: "Outer", Body: "Inner"}, {Head: "Corrected", Body: "sent"},
	}}
	for _, tt := range []struct {
		name      string
		question  asking.Question
		qualified bool
	}{
		{"a variable", reach("sent"), true},
		{"nested operators", reach("Outer"), true},
		{"a refuted invariant", asking.Question{Invariants: []string{"~sent"}}, true},
		{"several goals", asking.Question{Reach: []string{"sent", "round = 1"}}, true},
		{"an operator that corrects for it", reach("Corrected"), false},
		{"a simplification that adds nothing", reach("round = 1"), false},
		{"no run", reach(`voted /\ ~sent`), false},
	} {
		run := settled(t, &entry, nil, tt.question, explorer.CheckOptions{})
		answer := display.ScopedAnswer(run)
		if strings.Contains(answer, ", in this model") != tt.qualified {
			t.Errorf("%s: got %q; want qualified = %t", tt.name, answer, tt.qualified)
		}
		if named := display.Simplified(run); tt.qualified && !slices.Contains(named, added) {
			t.Errorf("%s: names %q, want %q", tt.name, named, added)
		}
	}
}

func TestRepliesOfPBFT(t *testing.T) {
	slowtest.Skip(t)
	const twice = `\E i \in Correct : ExecutedAt(i, 1, x1) /\ ExecutedAt(i, 2, x1)`
	const listedTwice = `\E i \in Correct : replica[i].executed[1] = x1 /\ replica[i].executed[2] = x1`
	stored := reach(twice)
	stored.Method = asking.Sought
	for _, tt := range []struct {
		question asking.Question
		want     string
	}{
		{reach(twice), "no run was found"},
		{stored, "yes, in this model ("},
		{reach(listedTwice), "yes, in this model ("},
		{reach(`\E i \in Correct : ExecutedAt(i, 1, x1)`), "yes ("},
		// Of four replicas, the faulty one gives both replies. So two of the correct ones have executed x1, and one lags.
		{reach(`Replies(x1) >= 3 /\ StaleReplies(x1) >= 2`), "yes ("},
		{reach(`Replies(x1) >= 3 /\ StaleReplies(x1) >= 3`), "no run was found"},
	} {
		got := headline(t, &pbft.Protocol, sizes{"views": 1, "seqs": 2, "requests": 1}, tt.question)
		if !strings.HasPrefix(got, tt.want) {
			t.Errorf("%v: got %q, want %q", tt.question.Reach, got, tt.want)
		}
	}
}
