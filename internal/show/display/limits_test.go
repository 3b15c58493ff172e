package display_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/delivery"
	"github.com/mcheck/mcheck/models/dynamo"
	"github.com/mcheck/mcheck/models/twopc"
)

// verdictAt returns the verdict of a search at the given constants, without its line breaks.
func verdictAt(t *testing.T, e *catalog.Entry, at map[string]int, o explorer.CheckOptions) string {
	t.Helper()
	c, err := e.Constants(at, "")
	if err != nil {
		t.Fatal(err)
	}
	r, err := search.Decide(t.Context(), e, c, search.Request{Fixed: at, Options: o})
	if err != nil {
		t.Fatal(err)
	}
	run, err := display.Describe(e, r, display.Setting{})
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := display.Text(&out, run); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(out.String()), " ")
}

func TestVerdictNamesPropertiesThatItsConstantsLack(t *testing.T) {
	for _, c := range []struct {
		entry *catalog.Entry
		at    map[string]int
		text  string
		says  bool
	}{
		{&dynamo.Protocol, map[string]int{"puts": 1, "read-quorum": 1}, "not checked fresh reads, because R + W", true},
		{&dynamo.Protocol, map[string]int{"puts": 1}, "fresh reads", false},
		{&delivery.Protocol, map[string]int{"promise": int(delivery.AtMostOnce)}, "not checked NotLost, which", true},
	} {
		got := verdictAt(t, c.entry.Current(), c.at, explorer.CheckOptions{})
		if strings.Contains(got, c.text) != c.says {
			t.Errorf("got %s\nwant %q: %v", got, c.text, c.says)
		}
	}
}

func TestVerdictTellsBothStartsOfAPartitionApart(t *testing.T) {
	for goal, want := range map[string]string{
		"tmState = committed": "from the start; it can happen if the partition begins later, as in the run above",
		"rmState[r1] = committed && rmState[r2] = aborted": "with the partition from the start; a second search, " +
			"without the partition, covered every later start",
	} {
		q := asking.Question{Partition: "r1 | others", Reach: []string{goal}, Method: asking.Latest}
		e, err := question.Ask(&twopc.Protocol, q)
		if err != nil {
			t.Fatal(err)
		}
		at := map[string]int{"rms": 2, "coordinator-crashes": 0, "participant-crashes": 0}
		if got := verdictAt(t, e, at, explorer.CheckOptions{Show: asking.Goal}); !strings.Contains(got, want) {
			t.Errorf("got %s\nwant %s", got, want)
		}
	}
}
