package history_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/history"
)

// TestPairs: the histories of TestSeparate tell any two consistencies apart, as the table of
// docs/reference/consistency.md says.
func TestPairs(t *testing.T) {
	document, err := os.ReadFile("../docs/reference/consistency.md")
	if err != nil {
		t.Fatal(err)
	}
	models := history.Consistencies[:6] // TestAnomalies separates read committed and read uncommitted
	apart := map[[2]history.Consistency]bool{}
	for _, name := range []string{
		"sequential-not-linearizable", "serializable-not-sequential", "causal-not-sequential", "eventual-not-causal", "snapshot-not-serializable",
	} {
		file, err := os.Open("testdata/" + name + ".jsonl")
		if err != nil {
			t.Fatal(err)
		}
		defer file.Close()
		operations, _, err := history.Read(file)
		if err != nil {
			t.Fatal(err)
		}
		verdicts, row := map[history.Consistency]history.Verdict{}, fmt.Sprintf("| %s |", strings.ReplaceAll(name, "-not-", ", not "))
		for _, c := range models {
			if c == history.Eventual && len(operations[0].Steps) > 1 { // it is not about transactions
				row += " – |"
				continue
			}
			r, err := history.Check(t.Context(), history.Of(history.Register()), operations, history.Options{Consistency: c})
			if err != nil {
				t.Fatal(err)
			}
			verdicts[c] = r.Verdict
			row += map[history.Verdict]string{history.Holds: " yes |", history.Violated: " no |"}[r.Verdict]
		}
		if !strings.Contains(string(document), row+"\n") {
			t.Errorf("docs/reference/consistency.md has no row %s", row)
		}
		for a, has := range verdicts {
			for b, lacks := range verdicts {
				if has == history.Holds && lacks == history.Violated {
					apart[[2]history.Consistency{a, b}], apart[[2]history.Consistency{b, a}] = true, true
				}
			}
		}
	}
	if n := len(models); len(apart) != n*(n-1) {
		t.Errorf("%d ordered pairs are told apart, want %d", len(apart), n*(n-1))
	}
}
