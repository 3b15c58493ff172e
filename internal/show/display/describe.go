package display

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// Setting is what a description needs besides the result.
type Setting struct {
	Command  string           // checks the model, given its flags
	Selected bool             // see Run.Selected
	Edit     *variant.Outlook // what the edit of a copy that holds does, if the caller has examined that
}

// Describe returns all that there is to say about a result of search.Decide, or one that Qualify has completed.
// It replays traces, but searches nothing.
// After an error, the run lacks only the steps to blame.
func Describe(e *catalog.Entry, decided *search.Result, s Setting) (run Run, err error) {
	c := decided.Constants
	run = Run{Result: decided.Result, Constants: Constants(e, c), Bug: c.Bug, Selected: s.Selected}
	run.qualified, run.theorem, run.answers = true, decided.Theorem, decided.Answers
	if decided.Coverage != nil {
		addThorough(&run, e, decided.Coverage)
	}
	if decided.Live != nil && decided.Verdict == explorer.Holds {
		run.addProgress(e, decided.Live)
	}
	if o := decided.Origin; o != nil {
		run.origin = &Run{Result: o.Result, Constants: Constants(e, o.Constants)}
	}
	run.addGaps(e, decided.Gaps, s.Command)
	AddEdit(&run, e, s.Edit)
	SetSearched(&run, e, decided.Searched)
	defer search.Caught(e, "its constructor, called without the bug,", &err)
	if err = run.blame(e, decided); err == nil && decided.Progress != nil {
		err = run.addEditProgress(e, decided.Progress)
	}
	return run, err
}

// FullAnswer is the answer to the question of a run with its scope, followed by the reason.
func FullAnswer(run Run) string {
	_, why := answerAsRead(run)
	if run.Result.Reason != "" && run.Result.Stopped {
		why = run.Result.Reason + "; " + why
	}
	if run.posed.dependence.Renumbered != "" {
		why += "; " + run.renumbering()
	}
	return ScopedAnswer(run) + ": " + why
}

// EditOf returns what is known of the edit of a copy that holds, or nil.
func EditOf(r Run) *Edit { return r.edit }
