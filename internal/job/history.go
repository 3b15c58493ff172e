package job

import (
	"io"
	"path/filepath"
	"slices"

	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/show/display"
)

// History is the result of checking a client history.
type History display.History

// Text implements outcome.Result.
func (r History) Text(w io.Writer) error { return display.HistoryText(w, display.History(r)) }

// JSON implements outcome.Result.
func (r History) JSON(w io.Writer) error { return display.HistoryJSON(w, display.History(r)) }

// Outcome implements outcome.Result.
func (r History) Outcome() (o outcome.Outcome) {
	switch r.Result.Verdict {
	case history.Holds:
		o.Class = outcome.Success
	case history.Violated:
		o.Class, o.Reason = outcome.Safety, "the history is not "+string(r.Result.Consistency)
	case history.Unknown:
		o.Class, o.Reason = outcome.Incomplete, r.Result.Limit
	}
	return OneCase(r.File, o.Class, o.Reason, r.Text)
}

// ForWorkload returns r, unless it accuses the history in a file of breaking a promise that its workload never made.
func ForWorkload(file string, r *history.Result) *history.Result {
	workload, converges := convergingWorkload(file)
	if !converges || r.Verdict != history.Violated || r.Consistency != history.Linearizable {
		return r
	}
	reason := "the " + workload + " workload promises only that the final reads are right, and this file " +
		"does not show which they are; use the history.edn of a finished run, or give --consistency"
	return &history.Result{
		Verdict: history.Unknown, Consistency: history.Eventual, Operations: r.Operations, Limit: reason,
	}
}

// convergingWorkload returns the name of the Maelstrom workload whose store contains the file, if that workload
// promises only that the final reads are right. Maelstrom writes to store/WORKLOAD/TIME.
func convergingWorkload(name string) (string, bool) {
	path, err := filepath.EvalSymlinks(name)
	if err == nil {
		path, err = filepath.Abs(path)
	}
	workload := filepath.Base(filepath.Dir(filepath.Dir(path)))
	return workload, err == nil && slices.Contains([]string{"g-set", "g-counter", "pn-counter"}, workload)
}
