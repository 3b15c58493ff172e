package history

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/internal/base/limit"
)

// Progress counts the work of Check. Its methods may be called while Check runs.
type Progress struct{ steps, keysDone, keys atomic.Int64 }

// Steps returns the number of search steps so far.
func (p *Progress) Steps() int64 { return p.steps.Load() }

// Keys returns the number of keys that the current pass has checked, and their total. A pass that cannot check
// keys separately has a total of 0.
func (p *Progress) Keys() (done, total int64) { return p.keysDone.Load(), p.keys.Load() }

// limits end a search.
type limits struct {
	context.Context
	stop     context.CancelFunc
	progress *Progress

	outer *limits // of the search that this one is a part of
	left  int     // units of work, if it is counted; see allow

	why     error // there is no answer, if not for time or memory
	failure error // of the specification's code
}

// grace is how long a search may take to notice that it is over.
const grace = 200 * time.Millisecond

// newLimits returns the limits of a whole check.
func newLimits(ctx context.Context, o Options) *limits {
	l := &limits{progress: o.Progress}
	if l.progress == nil {
		l.progress = &Progress{}
	}
	l.Context, l.stop = limit.Start(ctx, o.Timeout, o.Memory)
	return l
}

// within returns the limits of a part of the search that may take at most timeout.
func (l *limits) within(timeout time.Duration) *limits {
	ctx, stop := limit.Start(l.Context, timeout, 0)
	return &limits{Context: ctx, stop: stop, progress: l.progress, outer: l}
}

// allow returns the limits of a part of the search that may do so much work. Unlike time, work does not depend on the
// machine or its load. A unit is about one lookup in a map.
func (l *limits) allow(work int) *limits {
	part := l.within(0)
	part.left = work
	return part
}

// spend counts work, and ends the parts of the search that have none left.
func (l *limits) spend(work int) {
	for ; l != nil; l = l.outer {
		if l.left <= 0 {
			continue
		}
		l.left -= work
		if l.left <= 0 {
			l.stop()
		}
	}
}

// stepWork is the work of a step of the search, apart from that of the specification.
const stepWork = 8

// share returns the limits of a search that others have to do without: so long at most, and not more than a part of what
// is left.
func (l *limits) share(most time.Duration) *limits {
	if end, limited := l.Deadline(); limited {
		most = max(time.Millisecond, min(most, time.Until(end)/4))
	}
	return l.within(most.Round(time.Millisecond))
}

// over reports whether the search must end. It is asked before each step.
func (l *limits) over() bool {
	l.progress.steps.Add(1)
	l.spend(stepWork)
	return l.Err() != nil
}

// reached says which limit ended the search.
func (l *limits) reached() string {
	if l.why != nil {
		return l.why.Error()
	}
	return limit.Reason(l)
}
