//go:build simnet_net

package simnet

import (
	"context"
	"fmt"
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

// enterBubble begins a call of synctest.Test. The result ends it: it waits for the goroutines of the call, and fails
// the run if some are blocked, as Go does.
func (r *simulation) enterBubble() (leave func()) {
	r.report(Report{Kind: ReportBubble})
	id := fmt.Sprint(bubbles.Add(1))
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels(bubbleLabel, id)))
	return func() {
		pprof.SetGoroutineLabels(context.Background())
		r.awaitBubble(fmt.Sprintf("%q: %q", bubbleLabel, id))
	}
}

// awaitBubble returns when the goroutines with a label have exited. If something else could be what they wait for,
// that gets some seconds to answer. Those that wait in the simulator, such as for its network, are not accused.
func (r *simulation) awaitBubble(label string) {
	for wait := time.Millisecond; ; wait *= 2 {
		synctest.Wait()
		r.stopIfFailed()
		var left []string
		helped := false
		for _, g := range otherGoroutines() {
			if labelled(g, label) {
				left = append(left, g)
			} else if !strings.Contains(g, "\ntesting.tRunner(") {
				helped = true
			}
		}
		doubtful, late := slices.ContainsFunc(left, inSimulator), wait > 10*time.Second
		if len(left) == 0 || doubtful && late {
			return
		}
		if late || !doubtful && !helped {
			r.fail(ReportLeak, strings.Join(left, "\n\n"))
		}
		time.Sleep(wait)
	}
}

func labelled(traceback, label string) bool {
	header, _, _ := strings.Cut(traceback, "\n")
	return strings.Contains(header, label)
}

func inSimulator(traceback string) bool { return strings.Contains(traceback, "simnet.(*") }
