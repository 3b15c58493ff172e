package cli

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// turnstile is a lock that two workers take. A reset sends a waiting worker back.
type turnstile struct {
	IsTaken bool
	PC      [2]spec.PC
}

func turnstileEntry() catalog.Entry {
	return catalog.Entry{
		Name: "mine", Doc: "a lock", Bugs: []catalog.Bug{{Name: "blind", Doc: "ignores the lock", Violates: "Alone"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			body := func(s *turnstile, _ int, p spec.Flow) string {
				switch p {
				case p.At("arrive"):
				case p.At("enter"):
					if s.IsTaken && c.Bug == "" {
						return spec.Wait
					}
					s.IsTaken = true
				case p.At("leave"):
					s.IsTaken = false
				}
				return spec.Next
			}
			all, pc := spec.Range(0, 1), func(s *turnstile, i int) *spec.PC { return &s.PC[i] }
			reset := spec.ForAll("Reset", all, func(s *turnstile, i int) bool {
				isWaiting := s.PC[i].Is("enter")
				if isWaiting {
					s.PC[i].Goto("arrive")
				}
				return isWaiting
			})
			alone := func(s *turnstile) error {
				return map[bool]error{true: errors.New("both are inside")}[s.PC[0].Is("leave") && s.PC[1].Is("leave")]
			}
			return spec.Model[turnstile]{
				Name: "mine", Init: spec.Only(turnstile{}), Environment: spec.Environment{"Reset": spec.Restart},
				Actions:  []spec.Action[turnstile]{spec.ProcessEach("w", all, pc, body), reset},
				Fairness: []spec.Fairness{spec.Fair(), spec.Finitely("Reset")},
				Properties: []spec.Property[turnstile]{
					spec.Invariant("Alone", alone),
					spec.Eventually("Ends", func(s *turnstile) bool { return s.PC[0].Is("Done") }),
				},
			}, nil
		},
	}
}

func TestProcessInEveryCommand(t *testing.T) {
	own := editedCopy{entry: turnstileEntry()}
	own.expect(t, "", 0, "Reset may happen any number of times, but not forever")
	own.expect(t, "--json", 0, `"Finitely(Reset)"`)
	own.expect(t, "--bug blind", 12, "w1: enter")
	own.expect(t, "explain --bug blind", 0, "4> w1: enter")
	own.expect(t, "fairness --property Ends", 0, "Fair()", "Finitely(Reset)")
	own.expect(t, "induct", 12, "leave") // Alone does not say that the lock is taken
	own.expect(t, "induct --find --print go", 0, `s.PC[n].Is("leave")`)
	for flags, status := range map[string]int{"": 0, "--bug blind": 12} {
		dir := filepath.Join(t.TempDir(), "report")
		own.expect(t, "report --out "+dir+" "+flags, status)
		var out strings.Builder
		if got := Run(t.Context(), []string{"mine", "verify", dir}, nil, &out, &out, own.entry); got != 0 {
			t.Errorf("%q: got status %d and:\n%s", flags, got, &out)
		}
	}
}

func TestDeadlockOfAProcessDoesNotBlameTerminal(t *testing.T) {
	waits := func(_ *spec.PC, p spec.Flow) string { p.At("start"); return spec.Wait }
	own := editedCopy{entry: catalog.Entry{Name: "mine", New: func(catalog.Constants) (spec.Checkable, error) {
		process := spec.Process("p", func(pc *spec.PC) *spec.PC { return pc }, waits)
		return spec.Model[spec.PC]{Name: "mine", Init: spec.Only(spec.PC{}), Actions: []spec.Action[spec.PC]{process}}, nil
	}}}
	own.expect(t, "", 11, "a process is not done")
}
