package lesson_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/lesson"
	"github.com/mcheck/mcheck/picture"
)

// scripted returns the run of a bug's lesson, and the options with which it is drawn.
func scripted(t *testing.T, model, bug string) (*explorer.Behaviour, figure.Options) {
	t.Helper()
	e, v := entry(model), &explorer.Behaviour{}
	for _, b := range e.Bugs {
		if b.Name == bug {
			v.Property = b.Violates
		}
	}
	found := lesson.Find(t.Context(), e, must(e.Constants(nil, bug)), explorer.CheckOptions{}, v)
	if found == nil {
		t.Fatalf("%s %s: the model does not take the lesson", model, bug)
	}
	return found.Violation(), figure.Blame(blamed(t, e, found.Constants, found.Violation()), found.Violation())
}

func TestMainModelsExplainEveryBug(t *testing.T) {
	for _, name := range []string{"raft", "paxos", "twopc", "pbft", "crdt"} {
		e := entry(name)
		for _, bug := range e.Bugs {
			t.Run(name+"/"+bug.Name, func(t *testing.T) {
				title := e.Failures[bug.Violates]
				if title == "" || bug.Instead == "" || bug.Why == "" {
					t.Errorf("title %q, Instead %q, Why %q; want all three", title, bug.Instead, bug.Why)
				}
				if bug.Lesson != nil && bug.Lesson.Steps != nil {
					title += bug.Lesson.Title
					scripted(t, name, bug.Name)
				}
				if strings.ContainsAny(title, "([{<=:") {
					t.Errorf("notation in %q", title)
				}
			})
		}
	}
}

func TestCRDTLessonsEndInAWrongRead(t *testing.T) {
	for _, bug := range entry("crdt").Bugs {
		if bug.Violates == "Convergence" { // nothing arrives
			continue
		}
		v, _ := scripted(t, "crdt", bug.Name)
		arrives := slices.ContainsFunc(v.Trace, func(s explorer.Step) bool { return len(s.Received) > 0 })
		wrong := slices.ContainsFunc(v.Trace[len(v.Trace)-1].Picture.Rows, func(r picture.Row) bool {
			return r.Cells[1].Wrong
		})
		// The title describes the declared steps, so the search must not add any.
		declared := len(v.Trace)-1 == len(bug.Lesson.Steps)+len(bug.Lesson.Then)
		if !arrives || !wrong || !declared {
			t.Errorf("%s: a message arrives: %v, a read is wrong: %v, as declared: %v", bug.Name, arrives, wrong, declared)
		}
	}
}

func TestFigure8EndsWithTheOverwrite(t *testing.T) {
	v, o := scripted(t, "raft", "commit-old-term")
	if got := v.Trace[o.Faulty].Label; got != "AdvanceCommitIndex(s1)" {
		t.Errorf("%s is blamed", got)
	}
	want := []picture.Cell{
		{Text: "1", Color: 1, Marked: true}, {Text: "2", Color: 2, Wrong: true}, {Text: "2", Color: 2, Wrong: true},
	}
	for k, row := range v.Trace[len(v.Trace)-1].Picture.Rows {
		if row.Cells[0] != want[k] {
			t.Errorf("%s ends with %+v, want %+v", row.Name, row.Cells[0], want[k])
		}
	}
}

func TestDecidingMessageShowsItsFields(t *testing.T) {
	v, o := scripted(t, "raft", "no-log-check")
	for _, f := range []figure.Figure{figure.Whole(v, o), figure.Panels(v, o)[0]} {
		var svg strings.Builder
		if err := f.SVG(&svg); err != nil || !strings.Contains(svg.String(), "lastLogTerm=0") {
			t.Errorf("no lastLogTerm in %q", f.Title)
		}
	}
}

func TestMissingVoteIsNotReceived(t *testing.T) {
	v, o := scripted(t, "twopc", "lost-vote")
	if step := v.Trace[o.Faulty]; step.Label != "TMRcvPrepared(r2)" || step.Node != "TM" || len(step.Received) > 0 {
		t.Errorf("%s of %s receives %v", step.Label, step.Node, step.Received)
	}
}

// Earlier releases printed this vote without the two logs, and without the arguments of its label.
func TestSentenceWithoutItsLastClauseIsFollowed(t *testing.T) {
	e := entry("raft")
	v, o := scripted(t, "raft", "no-log-check")
	labels := append(behaviour.Labels(v.Trace[1:o.Faulty]), "s2 votes for s3 in term 2")
	m := must(must(e.New(must(e.Constants(nil, "no-log-check")))).Untyped().Compile(behaviour.OptionsFor(v)))
	path, _, err := behaviour.NewGuide(m).Follow(labels, nil, nil)
	if err != nil || path[o.Faulty].Label != v.Trace[o.Faulty].Label {
		t.Errorf("the vote is not followed: %v", err)
	}
}
