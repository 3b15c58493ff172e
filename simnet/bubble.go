package simnet

import (
	"context"
	"fmt"
	"runtime/pprof"
	"slices"
	"strings"
	"testing/synctest"
	"time"
)

// This file keeps the promises of synctest.Test for an ordinary test. Such a call gets no bubble of its own, since the
// whole process is one, so its goroutines are known by a label.

const bubbleLabel = "synctest"

// enterBubble begins a call of synctest.Test. The result ends it: it waits for the goroutines of the call, and fails
// the run if some are blocked, as Go does.
func (r *simulation) enterBubble() (leave func()) {
	id := fmt.Sprint(r.bubbles.Add(1))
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

// Inside synctest.Test, hours cost no real time. A test gets minBubbled there, and up to maxBubbled while it has passed
// fewer than maxBubbledPoints points.
const (
	minBubbled       = 30 * 24 * time.Hour
	maxBubbled       = 100 * 365 * 24 * time.Hour
	maxBubbledPoints = 1_000_000
)

// sleepsForFree reports whether an ordinary test that has reached its limit gets more time, because it is in its own
// call of synctest.Test. A loop of sleeps passes no points, so it cannot be told from one long sleep, and ends the run.
func (r *simulation) sleepsForFree() bool {
	const call = "\ntesting/synctest.Test(" // Seeded has made the first one
	if !r.ordinary() || strings.Count(strings.Join(allGoroutines(), "\n"), call) < 2 {
		return false
	}
	if r.now() < minBubbled {
		return true
	}
	if r.now() >= maxBubbled || current.Load().passed.Load() >= maxBubbledPoints {
		return false
	}
	if slices.ContainsFunc(otherGoroutines(), func(g string) bool { return strings.Contains(g, "\ntime.Sleep(") }) {
		r.fail(ReportUnsupported, "it still sleeps after more than 30 days in synctest.Test")
	}
	return true
}
