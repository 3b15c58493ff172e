package inside

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// forgetAfterHalt removes from the history what happened after the last event that counts.
func (r *storeRun) forgetAfterHalt() {
	r.mu.Lock()
	defer r.mu.Unlock()
	end := int64(len(r.events))
	r.stuck, r.history = false, slices.DeleteFunc(r.history, func(q *request) bool { return q.Call >= end })
	for _, q := range r.history {
		if q.Return >= end {
			q.Return = never
		}
	}
}

// fatalCaller matches the file and line that call log.Fatal in a traceback.
var fatalCaller = regexp.MustCompile(`\nlog\.\S*Fatal.*\n.*\n.*\n\t.*?([^/\n]+:\d+)`)

// gaveUp returns where a client of a service has called log.Fatal after faults that may last longer than those of the
// course's tests, or "". Lost messages alone are no excuse: they are as frequent as in the course.
func (r *storeRun) gaveUp() string {
	h := halted.Load()
	if h == nil || !strings.HasPrefix(h.words, "\n"+task.ExitMark) {
		return ""
	}
	asks, harsh := false, r.plan.Conditions.LateReplies > 0
	for _, e := range r.events {
		switch e.Kind {
		case simnet.Sent:
			asks = asks || e.Node == h.node && !strings.HasPrefix(e.Name, "Raft.")
		case simnet.Cut, simnet.Crashed, simnet.Stalled:
			harsh = true
		}
	}
	if m := fatalCaller.FindStringSubmatch(h.words); m != nil && asks && harsh {
		return m[1]
	}
	return ""
}
