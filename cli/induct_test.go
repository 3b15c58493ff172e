package cli

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

func runInduct(t *testing.T, e catalog.Entry, status int, args string, wanted ...string) string {
	t.Helper()
	var out strings.Builder
	got := Run(t.Context(), append([]string{"model", "induct", "-q"}, strings.Fields(args)...), nil, &out, &out, e)
	text := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range wanted {
		if got != status || !strings.Contains(text, want) {
			t.Errorf("induct %s: status %d; expected %d and %q in:\n%s", args, got, status, want, &out)
		}
	}
	return text
}

func TestInductAssumesRangesThatASearchConfirms(t *testing.T) {
	type state struct {
		Sent bool
		Log  []int // grows without limit from the unreachable states
	}
	e := catalog.Entry{Name: "once", Doc: "it logs once", New: func(catalog.Constants) (spec.Checkable, error) {
		send := spec.Do("Send", func(s *state) bool {
			if s.Sent {
				return false
			}
			s.Sent, s.Log = true, append(s.Log, 1)
			return true
		})
		logged := spec.Invariant("Logged", func(s *state) error {
			if s.Sent && len(s.Log) == 0 {
				return errors.New("not logged")
			}
			return nil
		})
		return spec.Model[state]{
			Name: "once", Init: spec.Only(state{}),
			Actions: []spec.Action[state]{send}, Properties: []spec.Property[state]{logged},
		}, nil
	}}
	runInduct(t, e, statusHolds, "", "given the ranges of the fields", "in every reachable state (2)", "Send gives log")
	runInduct(t, e, statusIncomplete, "--max-reachable 1", "INCOMPLETE: log can have a value that is not covered")

	t.Chdir(t.TempDir()) // prove agrees, and recognises its own text
	for _, flag := range []string{"--init", "--update"} {
		var out strings.Builder
		Run(t.Context(), []string{"model", "prove", flag}, nil, &out, &out, e)
		text, _ := os.ReadFile("proof.md")
		if !strings.Contains(string(text), "given ranges that a search confirmed") ||
			flag == "--update" && !strings.Contains(out.String(), "no check failed") {
			t.Errorf("prove %s: %s\n%s", flag, &out, text)
		}
	}
}
