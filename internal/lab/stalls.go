package lab

import (
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// maxStalls is how many stalled goroutines a story shows. A plan that was shrunk seldom has more than two.
const maxStalls = 6

// hasStalls reports whether there is a plan, and it stalls a goroutine.
func hasStalls(plan *simnet.Plan) bool {
	return plan != nil && slices.ContainsFunc(plan.Steps, func(s simnet.Step) bool { return s.Do == simnet.Stall })
}

// unexplained reports whether a run with stalls has a violation without a faulty step.
func unexplained(run *task.Report) bool {
	return len(run.Verdict.Violations) > 0 && len(run.Verdict.Departures) == 0 && hasStalls(run.Plan)
}

// tellsMore reports whether the failure a is to be shown rather than b.
func tellsMore(a, b *task.Report) bool {
	if unexplained(a) != unexplained(b) {
		return unexplained(b)
	}
	return a.Seed < b.Seed
}

// markStalls makes the last stalls of the run steps of the story. The run of a panic is not shrunk, so only those of
// its server are shown that last until its end.
func (s *story) markStalls() {
	last, left := s.run[len(s.run)-1], maxStalls
	for at, e := range slices.Backward(s.run) {
		stall, ok := e.Value.(simnet.Step)
		if ok && last.Kind == simnet.Panicked {
			ok = e.At+stall.For >= last.At && (last.Node == e.Node || last.Node == simnet.NoNode)
		}
		if ok && left > 0 {
			s.marked[at] = true
			left--
		}
	}
}

// maxQuotedStalls is how many stalls a run may have for their code to be quoted. More were not shrunk to the culprits.
const maxQuotedStalls = 2

// quotedStalls returns the stalls of a run, unless they are too many to quote.
func quotedStalls(run []simnet.Event) []simnet.Event {
	stalls := slices.DeleteFunc(slices.Clone(run), func(e simnet.Event) bool { return e.Kind != simnet.Stalled })
	if len(stalls) > maxQuotedStalls {
		return nil
	}
	return stalls
}

// quoteStalls quotes the lines at which the goroutines of a shrunk run stall.
func (p *Program) quoteStalls(run []simnet.Event) (quotes []Quote) {
	for _, e := range quotedStalls(run) {
		if stall, ok := e.Value.(simnet.Step); ok {
			quotes = append(quotes, p.quote(stallLabel(e.Node, stall), e.Site)...)
		}
	}
	return quotes
}

// stallLabel describes a stall, without its place.
func stallLabel(node int, stall simnet.Step) string {
	return fmt.Sprintf("a goroutine of s%d stalls for %v %s", node, stall.For.Round(time.Microsecond), stall.Op)
}

// stallPlace returns the file name and line of a stall.
func stallPlace(stall simnet.Step) string { return path.Base(stall.Site) }
