package display

// This file describes what the plain check of an edited copy has found about its progress.

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
)

// editProgress is the search for progress that decides. Its exported fields are those of the JSON result.
type editProgress struct {
	Verdict explorer.Verdict `json:"verdict"`
	Params  Params           `json:"params"`
	Reason  string           `json:"reason,omitempty"`
}

// addEditProgress records the outcome of the searches for an edit's progress.
func (r *Run) addEditProgress(e *catalog.Entry, progress *search.EditProgress) error {
	found := progress.Result
	if found == nil {
		r.unseenInProgress = progress.Unseen
		return nil
	}
	if r.edit != nil {
		r.edit.Progress = &editProgress{Verdict: found.Verdict, Params: Constants(e, found.Constants)}
		if found.Verdict == explorer.Incomplete {
			r.edit.Progress.Reason = found.Reason
		}
	}
	if progress.Blocks() == nil {
		return nil
	}
	blocking, err := Describe(e, found, Setting{})
	r.blocking = &blocking
	return err
}

// searchedProgress reports whether a check without --liveness has searched the progress of an edit.
func (r Run) searchedProgress() bool {
	return r.blocking != nil || r.unseenInProgress || r.edit != nil && r.edit.Progress != nil
}

// BlockingOf returns the run in which the edit of a copy that holds blocks, or nil. A caller may replace its trace.
func BlockingOf(r Run) *Run { return r.blocking }

// blocks writes where and why the edit of a copy blocks, if it does.
func (p *Printer) blocks(run Run) {
	if run.blocking == nil {
		return
	}
	b := *run.blocking
	b.plain = run.plain
	v := b.Result.Violation()
	b.failureInHeadline = b.plain && v.Lasso != nil && MissingFairness(b, v) == "" && b.entry.Failures[v.Property] != ""
	p.Entry("violated", b.violated(v))
	if b.Title() != run.Title() {
		p.Entry("blocks in", b.Title())
	}
	p.reasons(b, v)
}
