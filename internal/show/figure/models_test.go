package figure

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models"
)

// counterexample returns the counterexample to a bug, or nil if a small search does not find it.
func counterexample(t *testing.T, e *catalog.Entry, bug catalog.Bug, from ...string) (*explorer.Behaviour, Options) {
	t.Helper()
	constants, err := e.Constants(nil, bug.Name)
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	options := explorer.CheckOptions{Options: explorer.Options{Workers: 1, MaxStates: 3000}, NoReduction: true}
	if bug.Violates != "" {
		options.Properties = []string{bug.Violates}
	}
	if slices.Contains(mainModels, e.Name) {
		options.MaxStates, options.NoReduction = 30000, false
	}
	if from != nil {
		options.From, options.MaxStates, options.NoReduction = from, 0, false
	}
	result, err := explorer.Check(t.Context(), model, options)
	if err != nil {
		t.Fatal(err)
	}
	all := result.Behaviours()
	if len(all) == 0 || len(all[0].Trace) == 0 {
		return nil, Options{}
	}
	divergences, err := behaviour.Divergences(e, constants, all)
	if err != nil {
		t.Fatal(err)
	}
	return all[0], Blame(display.Run{Divergences: divergences}, all[0])
}

var mainModels = []string{"raft", "paxos", "twopc", "pbft", "crdt"}

// TestModels checks the geometry of the figures of the main models' bugs and each other model's first, or with
// MCHECK_FULL of all, if a small search finds them. If FIGURES names a directory, it writes them there as SVG.
func TestModels(t *testing.T) {
	slowtest.Skip(t)
	for _, e := range models.All() {
		for k, bug := range e.Bugs {
			if os.Getenv("MCHECK_FULL") == "" && k > 0 && !slices.Contains(mainModels, e.Name) {
				break
			}
			t.Run(e.Name+"/"+bug.Name, func(t *testing.T) {
				v, o := counterexample(t, &e, bug)
				if v == nil {
					t.Skip("needs a larger search")
				}
				for kind, layout := range layouts {
					save(t, layout(v, o)[0], e.Name+"-"+bug.Name+"-"+kind)
					o := o
					for _, o.MaxHeight = range []float64{0, 700} {
						checkGeometry(t, layout(v, o), o)
					}
				}
			})
		}
	}
}

func save(t *testing.T, f Figure, name string) {
	dir := os.Getenv("FIGURES")
	if dir == "" {
		return
	}
	file, err := os.Create(filepath.Join(dir, name+".svg"))
	if err != nil {
		t.Fatal(err)
	}
	if err := f.SVG(file); err != nil {
		t.Error(err)
	}
	if err := file.Close(); err != nil {
		t.Error(err)
	}
}

// The text area of an A4 page, in points.
const pageWidth, pageHeight = 490, 730

func TestDoubleVote(t *testing.T) {
	v, o := mustFind(t, "raft", "double-vote")
	f := SpaceTime(v, o)[0]
	if f.Width > pageWidth || f.Height > pageHeight/2 {
		t.Errorf("the diagram is %.0f x %.0f, more than half a page", f.Width, f.Height)
	}
	// Each of the two candidates gets one request and one vote.
	for _, label := range []string{"RequestVoteRequest", "RequestVoteResponse"} {
		if n := strings.Count(words(f), label); n != 2 {
			t.Errorf("%d arrows are labelled %s, expected 2", n, label)
		}
	}
}

// TestFigure8 checks that the strip shows the logs of Figure 8 of the Raft paper: entries of terms 1 and 2 at the
// same index, the older one on a majority and committed, and at last a leader that lacks it.
func TestFigure8(t *testing.T) {
	slowtest.Skip(t)
	script, err := os.ReadFile("../../../models/raft/testdata/figure8c.txt")
	if err != nil {
		t.Fatal(err)
	}
	steps := slices.DeleteFunc(strings.Split(string(script), "\n"), func(s string) bool { return s == "" || s[0] == '#' })
	v, o := mustFind(t, "raft", "commit-old-term", steps...)
	if f := SpaceTime(v, o)[0]; f.Width > pageWidth || f.Height > pageHeight {
		t.Errorf("the diagram is %.0f x %.0f, more than a page", f.Width, f.Height)
	}
	text := words(Panels(v, o)...)
	for _, want := range []string{"show its term", "s3 lacks committed entry 1 of term 1", "overwrite it on s1 and s2"} {
		if !strings.Contains(text, want) {
			t.Errorf("the strip does not say %q", want)
		}
	}
	s := newStory(v, o)
	var got []string
	for _, k := range s.choose() {
		var logs []string
		for _, row := range s.pictures[k].Rows {
			for _, c := range row.Cells {
				if logs = append(logs, c.Text); c.Marked {
					logs[len(logs)-1] += "!"
				}
			}
		}
		slices.Sort(logs)
		got = append(got, strings.TrimSpace(strings.Join(logs, " ")))
	}
	if want := []string{"1", "1 2", "1 1 2", "1 1! 2", "1 1! 2"}; !slices.Equal(got, want) {
		t.Errorf("the panels show the entries %q, expected %q", got, want)
	}
}
