package cli

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

type leases struct{ Held map[string]int }

// leasing has a state with a map, and a lemma that no lease has a number above most. The greatest number is 2.
func leasing(most int) *editedCopy {
	atMost := func(n int) func(*leases) error {
		return func(s *leases) error {
			if s.Held["a"] > n {
				return errors.New("too many renewals")
			}
			return nil
		}
	}
	renew := func(s *leases) bool {
		s.Held["a"] = (s.Held["a"] + 1) % 3
		return true
	}
	return &editedCopy{entry: catalog.Single(spec.Model[leases]{
		Name: "leases", Init: spec.Only(leases{map[string]int{"a": 0}}),
		Actions:    []spec.Action[leases]{spec.Do("Renew", renew)},
		Properties: []spec.Property[leases]{spec.Invariant("Bounded", atMost(5))},
		Induction:  &spec.Induction[leases]{Lemmas: []spec.Lemma[leases]{spec.NewLemma("Small", atMost(most))}},
	})}
}

func TestSkeletonOfAModelWithAMap(t *testing.T) {
	t.Chdir(t.TempDir())
	leasing(1).expect(t, "prove --init", 1, "Small", "too many renewals")
	own := leasing(2)
	own.expect(t, "prove --init", 0, "Created proof.md with 2 empty", "in the reachable states, and not by induction")
	text := expectFile(t, "proof.md", "CASE: The step is `Renew`", "CHECKED: `Small`", "true in all 3 states")
	written := strings.ReplaceAll(text, "PROOF:\n", "PROOF: Clear.\n")
	if err := os.WriteFile("proof.md", []byte(written), 0o600); err != nil {
		t.Fatal(err)
	}
	own.expect(t, "prove", 0, "HOLD")
	leasing(1).expect(t, "prove", 12, "too many renewals")

	slowtest.Skip(t)
	own.expect(t, "report --out r", 0)
	report := expectFile(t, "r/report.md", "statement checked in the reachable states of I1")
	if proof, protocol := strings.Index(report, "# The proof"), strings.Index(report, "# The protocol"); proof > protocol {
		t.Errorf("the proof begins at byte %d, after the protocol at %d", proof, protocol)
	}
	own.expect(t, "verify r", 0, "VERIFIED")
}
