package display_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

type mailbox struct{ Letters, Now int }

// postEntry returns a user's model that declares a sentence of each kind. A letter is doubled if two can be sent.
func postEntry() *catalog.Entry {
	fine := func(*mailbox) error { return nil }
	return &catalog.Entry{
		Name:     "post",
		Params:   []catalog.Param{{Name: "letters", Min: 1, Max: 2, Default: 2}, {Name: "clock", Switch: true}},
		Bugs:     []catalog.Bug{{Name: "harmless"}},
		Failures: map[string]string{"Kept": "a letter is lost", "Doubled": "a letter arrives twice"},
		Simplifications: []catalog.Simplification{
			{Text: "Any order.", Permissive: true},
			{Text: "No weekends."},
			{Text: "No thieves.", Decisive: true, When: func(c catalog.Constants) bool { return c.Int("letters") == 2 }},
			{Text: "No drift.", Decisive: true, With: "clock"},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			most := c.Int("letters")
			m := spec.Model[mailbox]{
				Name: "post", Init: spec.Only(mailbox{}), Terminal: func(s *mailbox) bool { return s.Letters == most },
				Actions: []spec.Action[mailbox]{spec.Do("Send", func(s *mailbox) bool {
					if s.Letters == most {
						return false
					}
					s.Letters++
					return true
				})},
				Properties: []spec.Property[mailbox]{
					spec.Invariant("TypeOK", fine).Doc("the types are right"),
					spec.Invariant("Kept", fine).Doc("section 2: no letter is lost"),
					spec.Invariant("Bare", fine),
					spec.Reachable("Sent", func(s *mailbox) bool { return s.Letters == 1 }),
					spec.Reachable("Doubled", func(s *mailbox) bool { return s.Letters == 2 }).Needs("two letters", most == 2),
				},
			}
			if c.Bool("clock") {
				tick := spec.Do("Tick", func(s *mailbox) bool { s.Now++; return true })
				m.Actions = append(m.Actions, tick.Bound("now < 2", func(s *mailbox) bool { return s.Now < 2 }))
			}
			return m, nil
		},
	}
}

func checkPost(t *testing.T, e *catalog.Entry, given map[string]int, bug string) display.Run {
	t.Helper()
	at, err := e.Constants(given, bug)
	if err != nil {
		t.Fatal(err)
	}
	return (&sheet{t: t}).check(e, at)
}

func TestAVerdictSaysWhatWasShown(t *testing.T) {
	for name, c := range map[string]struct {
		given      map[string]int
		bug        string
		has, lacks []string
	}{
		"defaults": {
			has: []string{
				"shown no letter is lost (Kept) the system as a whole never gets stuck (no deadlock) " +
					"Bare, which the model does not describe 1 supporting invariant holds too",
				"can happen a letter arrives twice (--show Doubled) assumes No thieves. explored",
			},
			lacks: []string{"TypeOK", "Sent", "section 2", "properties"},
		},
		"one letter": {
			given: map[string]int{"letters": 1}, has: []string{"assumes No weekends. explored"}, lacks: []string{"can happen"},
		},
		"a clock": {
			given: map[string]int{"clock": 1}, lacks: []string{"no deadlock"},
			has: []string{"assumes No thieves. No drift.", "deadlock, which would go unnoticed because Tick can always happen"},
		},
		"a bug": {bug: "harmless", has: []string{"INCOMPLETE: the bug was not exposed"}, lacks: []string{"assumes"}},
	} {
		var b strings.Builder
		if err := display.Summary(&b, checkPost(t, postEntry(), c.given, c.bug)); err != nil {
			t.Fatal(err)
		}
		got := strings.Join(strings.Fields(b.String()), " ")
		inText := func(part string) bool { return strings.Contains(got, part) }
		missing := func(part string) bool { return !inText(part) }
		if slices.ContainsFunc(c.has, missing) || slices.ContainsFunc(c.lacks, inText) {
			t.Errorf("%s: want %q and none of %q in:\n%s", name, c.has, c.lacks, &b)
		}
	}
}

func TestANetworkReplacesOnlyAnAssumptionThatIsNotDecisive(t *testing.T) {
	e := postEntry()
	e.Network = func(catalog.Constants) string { return "letters may be late" }
	for letters, want := range map[int][]string{1: {}, 2: {"No thieves."}} {
		claims := display.ClaimsOf(checkPost(t, e, map[string]int{"letters": letters}, ""))
		if !slices.Equal(claims.Assumes, want) || claims.Network != "letters may be late" {
			t.Errorf("%d letters: %+v, want the network and %q", letters, claims, want)
		}
	}
}

func TestTheLedgerAndJSONHaveTheSameClaims(t *testing.T) {
	run := checkPost(t, postEntry(), map[string]int{"clock": 1}, "")
	var ledger, object strings.Builder
	(&sheet{t: t}).must(display.FullText(&ledger, run), display.JSON(&object, run))
	for _, want := range []string{"Any order.", "No weekends.", "no letter is lost", "arrives twice", "because Tick"} {
		if !strings.Contains(ledger.String(), want) {
			t.Errorf("the ledger lacks %q:\n%s", want, &ledger)
		}
	}
	var got struct {
		Claims json.RawMessage
		Ledger struct {
			HiddenBy []string `json:"deadlock_hidden_by"`
		}
	}
	if err := json.Unmarshal([]byte(object.String()), &got); err != nil {
		t.Fatal(err)
	}
	const want = `{"shown":[{"name":"Kept","text":"noletterislost"},{"name":"Bare","text":""}],"supporting":["TypeOK"],` +
		`"can_happen":[{"name":"Doubled","text":"aletterarrivestwice"}],"assumes":["Nothieves.","Nodrift."]}`
	expectText(t, "claims", strings.Join(strings.Fields(string(got.Claims)), ""), want)
	expectText(t, "hidden by", strings.Join(got.Ledger.HiddenBy, " "), "Tick")
}
