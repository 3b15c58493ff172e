package render_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/ui/render"
)

// TestNotCompared: which indexes were not compared is said if most runs do not show how they count.
func TestNotCompared(t *testing.T) {
	var out strings.Builder
	err := render.LabText(&out, render.Lab{Package: "./raft1", Result: &lab.Result{Runs: 3, Unclear: map[string]int{"LastLogIndex": 1, "PrevLogIndex": 2}}})
	if text := out.String(); err != nil || !strings.Contains(text, "not compared   PrevLogIndex") || strings.Contains(text, "LastLogIndex") {
		t.Errorf("%v\n%s", err, text)
	}
}

func TestNotesAboutMissingFields(t *testing.T) {
	const advice, lacks, notCompared = "--field", "has no field", "not compared"
	for name, c := range map[string]struct {
		missing               string
		fullyRead, replicates bool
		want                  string
	}{
		"only elections":               {missing: "PrevLogIndex", fullyRead: true},
		"only elections, other fields": {want: ""},
		"elections without a vote":     {missing: "VoteGranted", fullyRead: true, want: lacks},
		"an unknown name hides a log":  {missing: "PrevLogIndex", want: advice},
		"an unknown name":              {missing: "PrevLogIndex", replicates: true, want: advice},
		"no such field":                {missing: "PrevLogIndex", fullyRead: true, replicates: true, want: lacks},
	} {
		r := &lab.Result{Runs: 3, Leads: true, Replicates: c.replicates, Unclear: map[string]int{"PrevLogIndex": 3}}
		if c.missing != "" {
			r.Unread = map[string][]string{"Args": {c.missing}}
		}
		if c.fullyRead {
			r.FullyRead = []string{"Args"}
		}
		var out strings.Builder
		if err := render.LabText(&out, render.Lab{Package: "./raft1", Result: r}); err != nil {
			t.Fatal(err)
		}
		for _, note := range []string{advice, lacks, notCompared} {
			if strings.Contains(out.String(), note) != (note == c.want) {
				t.Errorf("%s: wrong about %q:\n%s", name, note, &out)
			}
		}
	}
}
