// Package polling is a model of a few states with a separate form for progress, for tests of how verdicts are planned.
// Nodes vote, and some may stop before they do. The poll is done at a majority.
package polling

import (
	"errors"
	"fmt"
	"io/fs"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/spec"
)

// The changes of the rules. The first four are also bugs of the model.
const (
	Unanimous = "unanimous" // it waits for all nodes
	Mute      = "mute"      // no node votes
	Twice     = "twice"     // one node votes twice
	Retried   = "retried"   // a retry counts as a vote; the form for progress has no retries
	AllButOne = "but-one"   // it waits for all nodes but one, which is more than a majority of five
	Tidy      = "tidy"      // it counts the missing votes when it is done, which is harmless
	Announced = "announced" // an added action without fairness ends the poll
)

type poll struct {
	Votes, Stopped int8
	Done           bool
}

// Entry returns the model. Only its timed form has a temporal property, and only the other has the invariant.
func Entry() *catalog.Entry { return entry("") }

// Copy returns a copy with a change. The timed form lacks the gaps, if there are any.
func Copy(change string, gaps ...variant.Gap) *catalog.Entry {
	e := entry(change)
	e.Bugs = nil
	e.Original = Entry()
	e.Sources = fstest.MapFS{}
	catalog.SetCopy(e, &catalog.Copy{FS: files{e.Sources, gaps}, Changes: []catalog.Change{{Part: variant.Rules}}})
	e.New = variant.Adapt(new(*e), e.New, func(variant.Changed) string { return "" })
	return e
}

// files stands for the sources of a copy.
type files struct {
	fs.FS
	gaps []variant.Gap
}

// Gaps returns the edits that a form lacks.
func (f files) Gaps(forms variant.Forms) []variant.Gap {
	if len(forms.Other.Fairness) == 0 {
		return nil
	}
	return f.gaps
}

func entry(change string) *catalog.Entry {
	return &catalog.Entry{
		Name: "poll",
		Params: []catalog.Param{
			{Name: "nodes", Min: 1, Max: 5, Default: 3},
			{Name: "timed", Switch: true},
			{Name: "retries", Max: 1, Bound: true},
			{Name: "down", Max: 4, Optional: true},
		},
		Bugs: []catalog.Bug{
			{Name: Unanimous}, {Name: Mute}, {Name: Twice}, {Name: Retried, Exposed: map[string]int{"retries": 1}},
		},
		Questions: &catalog.Questions{Links: &catalog.Links{Nodes: members}},
		Liveness: &catalog.Liveness{
			Down: "down", Form: []string{"timed", "down"}, Fit: fit,
			Partition: &catalog.Partitioned{Begins: "Vote", Nodes: members},
			Premises: func(c catalog.Constants) catalog.Premises {
				return catalog.Premises{Failures: fmt.Sprintf("at most %d stop", c.Int("down"))}
			},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			if c.Bool("timed") && c.Int("retries") > 0 {
				return nil, errors.New("the timed form has no retries")
			}
			return model(c, change+c.Bug), nil
		},
	}
}

// members names the chair, which counts the votes, and the nodes.
func members(c catalog.Constants) []string {
	return []string{"chair", "n1", "n2", "n3", "n4", "n5"}[:1+c.Int("nodes")]
}

func fit(typed map[string]int) map[string]int {
	nodes, ok := typed["nodes"]
	if !ok {
		nodes = 3
	}
	return map[string]int{"timed": 1, "retries": 0, "down": (nodes - 1) / 2}
}

// rules are the numbers that a change alters.
type rules struct {
	nodes, needed, voters, down int8
	change                      string
}

func (r rules) vote(s *poll) bool {
	if s.Votes+s.Stopped >= r.voters {
		return false
	}
	s.Votes++
	if r.change != Announced {
		r.finish(s)
	}
	return true
}

// ballot returns the message of the next vote. The nodes vote in turn.
func (r rules) ballot(s *poll) []spec.Envelope {
	return []spec.Envelope{{From: fmt.Sprint("n", s.Votes%r.nodes+1), To: "chair"}}
}

func (r rules) finish(s *poll) bool {
	if s.Done || s.Votes < r.needed {
		return false
	}
	s.Done = true
	if r.change == Tidy {
		s.Votes = r.nodes - s.Stopped
	}
	return true
}

func (r rules) stop(s *poll) bool {
	if s.Stopped == r.down || s.Votes+s.Stopped >= r.nodes {
		return false
	}
	s.Stopped++
	return true
}

func (r rules) oneEach(s *poll) error {
	if s.Votes > r.nodes {
		return errors.New("too many votes")
	}
	return nil
}

func model(c catalog.Constants, change string) spec.Model[poll] {
	nodes := int8(c.Int("nodes"))
	r := rules{nodes: nodes, needed: nodes/2 + 1, voters: nodes, down: int8(c.Int("down")), change: change}
	switch change {
	case Unanimous:
		r.needed = nodes
	case AllButOne:
		r.needed = max(r.needed, nodes-1)
	case Mute:
		r.voters = 0
	case Twice:
		r.voters++
	case Retried:
		r.voters += int8(c.Int("retries"))
	}
	if broken := c.BrokenLinks(); broken != nil { // only the votes that reach the chair are counted
		for _, node := range members(c)[1:] {
			if broken(node, "chair") {
				r.voters--
			}
		}
	}
	done := func(s *poll) bool { return s.Done }
	m := spec.Model[poll]{
		Name: "poll", Init: spec.Only(poll{}), AllowDeadlock: true,
		Actions:    []spec.Action[poll]{spec.Do("Vote", r.vote).Receives(r.ballot), spec.Do("Stop", r.stop)},
		Properties: []spec.Property[poll]{spec.Invariant("OneEach", r.oneEach), spec.Reachable("CanFinish", done)},
	}
	m.MayBeUnused = map[string]bool{"Stop": r.down == 0}
	if change == Announced {
		m.Actions = append(m.Actions, spec.Do("Announce", r.finish))
	}
	if c.Bool("timed") {
		m.Properties = []spec.Property[poll]{spec.Eventually("Finishes", done)}
		m.Fairness = []spec.Fairness{spec.WF("Vote")}
	}
	return m
}
