package report_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

var (
	fixed = regexp.MustCompile(`fixed = (\{.*?\}), models`)
	table = regexp.MustCompile(`atob\("(.*?)"\)`)
)

// explored checks a model, and returns what the page of its report begins with, and the views that it has.
func explored(t *testing.T, s report.Subject, opts explorer.CheckOptions) (begin explore.Request, views map[string]*explore.View) {
	t.Helper()
	model, err := s.Entry.New(s.Constants)
	if err != nil {
		t.Fatal(err)
	}
	result, err := explorer.Check(t.Context(), model, opts)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	s.Explore = "go run ./mine explore --web"
	if err := report.Write(t.Context(), dir, s, result); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(filepath.Join(dir, "explore.html"))
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(page, []byte(s.Explore+", with the constants of this report")) {
		t.Errorf("the page does not say how to explore further")
	}
	if err := json.Unmarshal(fixed.FindSubmatch(page)[1], &begin); err != nil {
		t.Fatal(err)
	}
	packed, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(string(table.FindSubmatch(page)[1]))))
	if err == nil {
		err = json.NewDecoder(packed).Decode(&views)
	}
	if err != nil {
		t.Fatal(err)
	}
	return begin, views
}

// TestBlindExplored: nothing in the page depends on what only the bug can tell, such as the constants that expose it.
func TestBlindExplored(t *testing.T) {
	slowtest.Skip(t)
	constants, err := raft.Protocol.Constants(map[string]int{"terms": 2}, raft.DoubleVote)
	if err != nil {
		t.Fatal(err)
	}
	begin, views := explored(t, report.Subject{Entry: &raft.Protocol, Constants: constants, Blind: true}, explorer.CheckOptions{})
	if begin.Bug != "" {
		t.Errorf("the page begins with the bug %s", begin.Bug)
	}
	for path, v := range views {
		if v.Bug != "" || v.Constants != nil || strings.Contains(v.Title, raft.DoubleVote) {
			t.Fatalf("%s tells the bug %q, the constants %v, the title %s", path, v.Bug, v.Constants, v.Title)
		}
		for _, s := range v.Steps {
			if s.Wrong != "" {
				t.Fatalf("%s tells that %s %s", path, s.Label, s.Wrong)
			}
		}
	}
}

// TestLassoExplored: the page says why a behaviour is wrong none of whose states is.
func TestLassoExplored(t *testing.T) {
	slowtest.Skip(t)
	constants, err := twopc.Protocol.Constants(map[string]int{"rms": 1, "coordinator-crashes": 1}, "")
	if err != nil {
		t.Fatal(err)
	}
	begin, views := explored(t, report.Subject{Entry: &twopc.Protocol, Constants: constants}, explorer.CheckOptions{Properties: []string{"Termination"}})
	if end := views[begin.Path]; begin.Find != "Termination" || !end.Refuted || !strings.HasPrefix(end.Answer, "Termination is violated: ") {
		t.Errorf("the page looks for %q, and answers: %s", begin.Find, end.Answer)
	}
}

// TestExploredRunIsTheDrawnOne: the shortest run elects s1 and s2 in 10 steps, but the pages show s1 and s3.
func TestExploredRunIsTheDrawnOne(t *testing.T) {
	slowtest.Skip(t)
	constants, err := raft.Protocol.Constants(nil, raft.DoubleVote)
	if err != nil {
		t.Fatal(err)
	}
	begin, views := explored(t, report.Subject{Entry: &raft.Protocol, Constants: constants}, explorer.CheckOptions{})
	end := views[begin.Path]
	last := end.Steps[len(end.Steps)-1].Label
	if last != "BecomeLeader(s3)" || !strings.Contains(end.Answer, "s1 and s3") {
		t.Errorf("the run ends with %s: %s", last, end.Answer)
	}
}
