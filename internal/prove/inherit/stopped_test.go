package inherit

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
)

// Without a stop, this edit only removes steps and makes progress; see TestAnswers.
func TestStopWithdrawsFavourableAnswer(t *testing.T) {
	const reason = "the time limit was reached"
	edit := motion.Edit{Passes: motion.Patient}
	stopped := &search.Result{
		Result:    &explorer.Result{Verdict: explorer.Incomplete, Reason: reason},
		Constants: variant.Defaults(motion.Copy(edit)),
	}
	stopped.Stopped = true
	a := assess(t, edit, false, Evidence{Decided: stopped})
	if a.Answer != Undecided || a.Stopped != reason || a.Live != nil || a.Removed != nil {
		t.Errorf("got answer %d, stop %q, progress at %v; want only the stop", a.Answer, a.Stopped, a.Live)
	}
}
