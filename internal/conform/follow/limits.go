package follow

import (
	"context"
	"fmt"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
)

const (
	// defaultSearchTime limits the search of each run in a log when the caller sets no deadline.
	defaultSearchTime = 2 * time.Minute
	// grace is how long the code of a model, or a blocked read, may delay the answer after the context is done.
	grace = 200 * time.Millisecond
)

// limits end a search. The context belongs to the caller: when it is done, all searches stop. The default deadline
// applies to one attempt, after which a smaller search may follow.
type limits struct {
	ctx      context.Context
	deadline time.Time // zero if ctx has a deadline
	work     *int      // the units of work that the attempt has left; nil if there is no such limit
}

// Units of work. One unit is a call to poll; the other costs also reflect the memory that the search retains.
const (
	moveCost  = 3
	placeCost = 6
	stateCost = 20

	// An attempt on text that the built-in patterns read gets textWork, shared by the runs of the log. An attempt on
	// mapped lines gets textWork, and one on JSON explicitWork; both also get explicitWorkPerLine for each event.
	textWork            = 4_000_000
	explicitWork        = 20_000_000
	explicitWorkPerLine = 2000
)

// workExceeded is the reason of a search that has used up its work.
const workExceeded = "the log leaves too many steps open for the search"

// renew returns the limits of a new attempt with this many units of work, or with unlimited work if it is 0.
func (l limits) renew(work int) limits {
	if _, ok := l.ctx.Deadline(); !ok {
		l.deadline = time.Now().Add(defaultSearchTime)
	}
	if l.work = nil; work > 0 {
		l.work = &work
	}
	return l
}

// allowance returns the work for one attempt on a run. A deadline lifts the limit for JSON and mapped lines.
func (l *Log) allowance() int {
	if !l.explicit() {
		return textWork / min(l.parts, 16)
	}
	if _, ok := l.limits.ctx.Deadline(); ok {
		return 0
	}
	if l.Lines[0].Prose {
		return textWork + explicitWorkPerLine*len(l.Lines)
	}
	return explicitWork + explicitWorkPerLine*len(l.Lines)
}

// refill restores the work of the log's limits, without extending the time.
func (l *Log) refill() {
	if l.limits.work != nil {
		*l.limits.work = l.allowance()
	}
}

// spent reports whether the attempt has used up its work.
func (l limits) spent() bool { return l.work != nil && *l.work < 0 }

// spend counts work, and ends the search if none is left.
func (g *locals) spend(units int) {
	if g.limits.work == nil {
		return
	}
	if *g.limits.work -= units; *g.limits.work < 0 {
		panic(stopped{workExceeded})
	}
}

// stopped is the panic value that unwinds a search when a limit is reached. It is recovered in follow.
type stopped struct{ reason string }

// pollInterval is the number of calls to poll between two checks of the limits.
const pollInterval = 64

// poll ends the search if a limit is reached. It is called for every state that the search visits, since a single
// line of a log can take minutes and gigabytes.
func (g *locals) poll() {
	g.spend(1)
	if g.polls++; g.polls%pollInterval != 1 {
		return
	}
	if g.limits.ctx.Err() != nil {
		panic(stopped{limit.Reason(g.limits.ctx)})
	}
	if !g.limits.deadline.IsZero() && time.Now().After(g.limits.deadline) {
		panic(stopped{limit.Time(defaultSearchTime).Error()})
	}
}

// undecided returns the result of a search that was stopped. It explains no lines: lines are validated for each
// node first, and count only when all nodes have been validated jointly.
func (f *follower) undecided(log *Log, s stopped) *Result {
	r := &Result{Lines: len(log.Lines), Undecided: s.reason, Stopped: true}
	r.Refusal = &Refusal{Line: log.Lines[0], Step: log.Lines[0].Kinds[0].Action, Why: s.reason, received: -1}
	if f.current != nil {
		r.Undecided += fmt.Sprintf(" (at line %d)", f.current.Number)
	}
	return r
}

// Unfinished returns the answer for a validation that was stopped before any search produced a result.
func Unfinished(e *catalog.Entry, given map[string]int, bug, reason string) *Answer {
	a := &Answer{Result: &Result{Undecided: reason, Stopped: true}, Log: &Log{}, Names: &Names{}}
	if constants, err := e.ForLog().Constants(given, ""); err == nil { // invalid constants are left unset
		a.Constants = constants.WithBug(bug)
	}
	return a
}
