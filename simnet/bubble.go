//go:build simnet_net

package simnet

import (
	"context"
	"fmt"
	"regexp"
	"runtime/pprof"
	"slices"
	"strings"
	"sync/atomic"
	"testing/synctest"
	"time"
)

// This file keeps the promises of synctest.Test for an ordinary test. Such a call gets no bubble of its own, since the
// whole process is one, so its goroutines are known by a label.

const bubbleLabel = "synctest"

// bubbles counts the calls.
var bubbles atomic.Int64

// midnight is when synctest begins each bubble.
var midnight = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// A bubble is a call of synctest.Test.
type bubble struct {
	label   string          // as tracebacks show it
	earlier map[string]bool // the numbers of the goroutines that existed before it
}

// enterBubble begins a call of synctest.Test. The result ends it: it waits for the goroutines of the call, and fails
// the run if some are blocked, as Go does.
func (r *simulation) enterBubble() (leave func()) {
	r.report(Report{Kind: ReportBubble})
	if !time.Now().Equal(midnight) {
		r.report(Report{Kind: ReportLate})
	}
	id := fmt.Sprint(bubbles.Add(1))
	b := bubble{label: fmt.Sprintf("%q: %q", bubbleLabel, id), earlier: map[string]bool{}}
	for _, g := range allGoroutines() {
		b.earlier[numberOf(g)] = true
	}
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels(bubbleLabel, id)))
	return func() {
		pprof.SetGoroutineLabels(context.Background())
		r.awaitBubble(b)
		r.report(Report{Kind: ReportLeft})
	}
}

// awaitBubble returns when the goroutines of b have exited. If something else could be what they wait for, that gets
// some seconds to answer. Those that wait in the simulator, such as for its network, and those that may not belong to
// b, end the run without a verdict.
func (r *simulation) awaitBubble(b bubble) {
	for wait := time.Millisecond; ; wait *= 2 {
		synctest.Wait()
		r.stopIfFailed()
		left, unknown, helped := b.remaining()
		doubtful, late := slices.ContainsFunc(left, inSimulator), wait > 10*time.Second
		switch {
		case len(left) == 0 && !unknown && wait == time.Millisecond:
			return
		case len(left) == 0 && !unknown: // its own timer may have ended it, which Go would not have fired
			r.fail(ReportUnsupported, "a goroutine that is left in synctest.Test exits only after some time")
		case late && doubtful:
			r.fail(ReportUnsupported, "a goroutine that is left in synctest.Test waits for the simulated network")
		case late && len(left) == 0:
			r.fail(ReportUnsupported, "a goroutine that began during synctest.Test is left, and may belong to it")
		case late || !doubtful && !helped:
			r.fail(ReportLeak, strings.Join(left, "\n\n"))
		}
		r.report(Report{Kind: ReportLeft})
		time.Sleep(wait)
	}
}

// remaining returns the tracebacks with the label of b. It also reports whether another goroutine may belong to b, and
// whether there is any other that could wake them.
func (b bubble) remaining() (left []string, unknown, helped bool) {
	for _, g := range otherGoroutines() {
		if labelled(g, b.label) {
			left = append(left, g)
		} else if !strings.Contains(g, "\ntesting.tRunner(") {
			helped = true
			unknown = unknown || b.mayOwn(g)
		}
	}
	return left, unknown, helped
}

var createdBy = regexp.MustCompile(`\ncreated by .* in goroutine (\d+)\n`)

// mayOwn reports whether a goroutine without the label of b could be one of b's that has replaced its labels.
func (b bubble) mayOwn(traceback string) bool {
	if b.earlier[numberOf(traceback)] || labelled(traceback, fmt.Sprintf("%q: ", bubbleLabel)) {
		return false
	}
	creator := createdBy.FindStringSubmatch(traceback)
	return creator == nil || !b.earlier[creator[1]]
}

func numberOf(traceback string) string {
	number, _, _ := strings.Cut(strings.TrimPrefix(traceback, "goroutine "), " ")
	return number
}

func labelled(traceback, label string) bool {
	header, _, _ := strings.Cut(traceback, "\n")
	return strings.Contains(header, label)
}

func inSimulator(traceback string) bool { return strings.Contains(traceback, "simnet.(*") }
