package search

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

// The command line passes the model that it has built, which is the one for safety.
func TestCallersModelIsNotSearchedForProgress(t *testing.T) {
	e, req := polling.Copy(polling.Unanimous), withLiveness(nil)
	req.Model, _ = Make(e, variant.Defaults(e))
	expectText(t, "unanimous", planned(e, decidePoll(t, e, "", req)), "violated Finishes at nodes 3 timed down 1")
}

// The edit blocks only with five nodes, where the original's progress cannot be checked.
func TestUndecidedOriginalAccusesNoEdit(t *testing.T) {
	e := polling.Copy(polling.AllButOne)
	build := e.Original.New
	e.Original.New = func(c catalog.Constants) (spec.Checkable, error) {
		model, err := build(c)
		if err != nil || c.Int("nodes") == 3 {
			return model, err
		}
		m := *model.Untyped()
		m.Properties = slices.DeleteFunc(slices.Clone(m.Properties), isTemporal)
		return &m, nil
	}
	if r := decidePoll(t, e, "", withLiveness(nil)); r.Verdict == explorer.Violated {
		t.Errorf("got %s; want no violation", planned(e, r))
	}
}

func TestEditedConstantsYieldToTypedOnes(t *testing.T) {
	e := polling.Copy(polling.Unanimous)
	e.Liveness = &catalog.Liveness{Live: values{"timed": 1}, Down: "down", Edited: values{"down": 1}}
	got := planned(e, decidePoll(t, e, "", withLiveness(values{"down": 0})))
	expectText(t, "no failure", got, "holds at nodes 3, live at nodes 3 timed")
}

// The edit takes no effect at the size that certifies the reductions.
func TestEditIsCertifiedAtItsOwnSize(t *testing.T) {
	e := raft.Protocol
	e.Original = &raft.Protocol
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Int("terms") > 2 {
			c.Bug = "stale-response"
		}
		return raft.Protocol.New(c)
	}
	at, _ := e.Constants(values{"nodes": 3, "terms": 3, "log": 0}, "")
	if r, err := Run(t.Context(), &e, at, Request{}); err != nil || r.Verdict != explorer.Violated {
		t.Errorf("got %s, %v; want a violation", planned(&e, r), err)
	}
}
