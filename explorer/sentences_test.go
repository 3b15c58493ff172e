package explorer_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

type (
	purse struct{ Coins int8 }
	gift  struct {
		Coins  int8
		Secret bool
	}
	auditedPurse struct {
		purse
		Steps int8
	}
)

// purseModel violates its invariant in two steps: it receives a gift of two coins, and then doubles them.
func purseModel() spec.Model[purse] {
	return spec.Model[purse]{
		Name: "purse", Init: spec.Only(purse{}), AllowDeadlock: true,
		Actions: []spec.Action[purse]{
			spec.ForAll("Receive", spec.Only(gift{Coins: 2}), func(s *purse, g gift) bool {
				if s.Coins != 0 {
					return false
				}
				s.Coins = g.Coins
				return true
			}),
			spec.Do("Double", func(s *purse) bool {
				if s.Coins != 2 {
					return false
				}
				s.Coins *= 2
				return true
			}),
		},
		Environment: spec.Environment{"Receive": spec.Request},
		Properties: []spec.Property[purse]{spec.Invariant("Poor", func(s *purse) error {
			if s.Coins > 3 {
				return fmt.Errorf("%d coins", s.Coins)
			}
			return nil
		})},
		Sentences:   spec.Sentences{"Receive": "{0.Coins} coins arrive {0.Secret?secretly|openly}"},
		Bookkeeping: []string{"Receive"},
		Describe: func(old, new *purse, step spec.Step) string {
			if step.Action != "Double" {
				return ""
			}
			return fmt.Sprintf("%d coins become %d", old.Coins, new.Coins)
		},
		Picture: func(s *purse) picture.State {
			return picture.State{Rows: []picture.Row{{Name: strconv.Itoa(int(s.Coins))}}}
		},
	}
}

// narrated returns the sentence, the marks and the picture of each step of a model's counterexample.
func narrated(t *testing.T, m spec.Checkable) (lines []string) {
	t.Helper()
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err != nil || r.Verdict != explorer.Violated {
		t.Fatalf("got %v, %v; want a violation", r, err)
	}
	for _, s := range r.Violations[0].Trace {
		drawn := "none"
		if s.Picture != nil {
			drawn = s.Picture.Rows[0].Name
		}
		lines = append(lines, fmt.Sprintf("%s|%v|%s|%s", s.Sentence, s.Bookkeeping, s.Event, drawn))
	}
	return lines
}

func TestSentencesAndPictures(t *testing.T) {
	complete := []string{"|false||0", "2 coins arrive openly|true|request|2", "2 coins become 4|false||4"}

	refining, abstract := purseModel(), purseModel()
	abstract.Actions, abstract.Properties = abstract.Actions[:1], nil
	refining.Properties = []spec.Property[purse]{spec.Refines("Thrifty", abstract, func(s *purse) purse { return *s })}

	broken := purseModel()
	broken.Describe = func(old, new *purse, _ spec.Step) string { old.Coins, new.Coins = 0, 0; panic("sentence") }
	broken.Picture = func(s *purse) picture.State { s.Coins = 0; panic("picture") }

	misspelt := purseModel()
	misspelt.Sentences = spec.Sentences{"Receive": "{0.Coin} {1} {0.Coins.X} {coins}", "Absent": "{0}"}

	for name, c := range map[string]struct {
		model spec.Checkable
		want  []string
	}{
		"plain":      {purseModel(), complete},
		"history":    {spec.WithHistory(purseModel(), func(_, new *auditedPurse, _ spec.Step) { new.Steps++ }), complete},
		"refinement": {refining, complete},
		"panics":     {broken, []string{"|false||none", "|true|request|none", "|false||none"}},
		"misspelt":   {misspelt, []string{complete[0], "{0.Coin} {1} {0.Coins.X} {coins}|true|request|2", complete[2]}},
	} {
		if got := narrated(t, c.model); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
	if misspelt.Untyped().CheckSentences() == nil {
		t.Error("CheckSentences accepts placeholders that do not fit")
	}
}

func TestSearchDoesNotNarrate(t *testing.T) {
	m := purseModel()
	m.Properties = nil
	m.Describe = func(_, _ *purse, _ spec.Step) string { t.Error("Describe was called"); return "" }
	m.Picture = func(*purse) (p picture.State) { t.Error("Picture was called"); return p }
	if r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err != nil || r.Distinct != 3 {
		t.Errorf("got %v, %v; want 3 states", r, err)
	}
}
