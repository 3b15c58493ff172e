package models_test

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models"
)

// This is not part of -update: if the decision is wrong, verify accuses the authors of honest reports.
var rewordedModels = flag.String("reworded", "",
	"record in reworded.txt that these comma-separated `MODELS` still behave as released")

// TestRewordedSources asks for a decision whenever the sources of a released model change.
func TestRewordedSources(t *testing.T) {
	const file = "../internal/report/reworded.txt"
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	// The properties of the earliest release are on record. The lines after this heading are about later ones.
	earliest, _, _ := strings.Cut(string(content), "# Since 4e825de2.\n")
	hashes := map[string]string{}
	for _, e := range models.All() {
		if hashes[e.Name], err = report.Sources(&e); err != nil {
			t.Fatal(err)
		}
		// A report must list all properties of a model that is only reworded.
		if strings.Contains(earliest, "\n"+e.Name+" ") && !checksAsReleased(t, &e) {
			t.Fatalf("%s checks other properties than d95bc500: delete its first line in reworded.txt", e.Name)
		}
	}
	named := strings.FieldsFunc(*rewordedModels, func(r rune) bool { return r == ',' })
	text, err := withReworded(string(content), hashes, named)
	if err != nil {
		t.Error(err)
	}
	if text != string(content) {
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// withReworded returns the text of reworded.txt with the current hashes of the named models. The error lists the other
// models that have changed, and the names that have no line.
func withReworded(text string, hashes map[string]string, named []string) (string, error) {
	var updated strings.Builder
	var listed, undecided []string
	for line := range strings.Lines(text) {
		if fields := strings.Fields(line); len(fields) == 3 && hashes[fields[0]] != "" {
			name, released, recorded := fields[0], fields[1], fields[2]
			listed = append(listed, name)
			if slices.Contains(named, name) {
				line = name + " " + released + " " + hashes[name] + "\n"
			} else if recorded != hashes[name] && !slices.Contains(undecided, name) {
				undecided = append(undecided, name)
			}
		}
		updated.WriteString(line)
	}
	var errs []error
	for _, name := range undecided {
		errs = append(errs, fmt.Errorf("%s has changed: if it behaves as released, run "+
			"go test ./models -run TestRewordedSources -reworded %[1]s; otherwise delete its lines in reworded.txt", name))
	}
	for _, name := range named {
		if !slices.Contains(listed, name) {
			errs = append(errs, fmt.Errorf("-reworded names %s, which has no line in reworded.txt", name))
		}
	}
	return updated.String(), errors.Join(errs...)
}

func TestOnlyNamedModelsAreRecordedAsReworded(t *testing.T) {
	const text = "# Since one.\nraft r1 r2\npaxos p1 p2\n# Since two.\nraft r2 r2\nzab z1 z1\n"
	hashes := map[string]string{"raft": "r3", "paxos": "p3", "zab": "z1"}
	for _, c := range []struct{ named, want, complaint string }{
		{"", text, "raft has changed"},
		{"raft", "# Since one.\nraft r1 r3\npaxos p1 p2\n# Since two.\nraft r2 r3\nzab z1 z1\n", "paxos has changed"},
		{"raft paxos", "# Since one.\nraft r1 r3\npaxos p1 p3\n# Since two.\nraft r2 r3\nzab z1 z1\n", "<nil>"},
		{"rafts", text, "rafts, which has no line"},
	} {
		got, err := withReworded(text, hashes, strings.Fields(c.named))
		if got != c.want || !strings.Contains(fmt.Sprint(err), c.complaint) {
			t.Errorf("%q: got %q and %v, want %q and %s", c.named, got, err, c.want, c.complaint)
		}
	}
}
