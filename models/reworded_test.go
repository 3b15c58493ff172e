package models_test

import (
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/report"
)

// TestRewordedSources asks for a decision whenever the sources of a released model change.
func TestRewordedSources(t *testing.T) {
	const file = "../report/reworded.txt"
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	text := string(content)
	for _, e := range models.All() {
		_, rest, listed := strings.Cut(text, "\n"+e.Name+" ")
		now, err := report.Sources(&e)
		if err != nil {
			t.Fatal(err)
		}
		if !listed {
			continue
		}
		// A report must list all properties of a model that is only reworded.
		gained := !checksAsReleased(t, &e)
		if hashes := strings.Fields(rest); gained && modeltest.Updating() {
			text = strings.Replace(text, "\n"+e.Name+" "+hashes[0]+" "+hashes[1], "", 1)
		} else if gained {
			t.Errorf("%s checks other properties than released: run make golden, which deletes its line in %s", e.Name, file)
		} else if modeltest.Updating() {
			text = strings.Replace(text, hashes[0]+" "+hashes[1], hashes[0]+" "+now, 1)
		} else if hashes[1] != now {
			t.Errorf("%s has changed: if it behaves as released, run make golden; otherwise delete its line in %s",
				e.Name, file)
		}
	}
	if modeltest.Updating() {
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}
