//go:build simnet_net

package simnet

import (
	_ "unsafe" // for go:linkname
)

// This file answers the hooks of nested.go in package toolchain, which gives each call of synctest.Test in an ordinary
// test a bubble of its own.

//go:linkname synctestNests testing/synctest.simNests
var synctestNests func() bool

//go:linkname runtimeRoundHook runtime.simRoundHook
var runtimeRoundHook func(rounds uint64)

//go:linkname runtimeRounds runtime.simAllRounds
func runtimeRounds() uint64

//go:linkname runtimeNested runtime.simNested
func runtimeNested() bool

//go:linkname leaveNested runtime.simVisit
func leaveNested() (bubble any)

//go:linkname returnTo runtime.simInside
func returnTo(bubble any)

//go:linkname testingForbids testing.simForbids
var testingForbids func(call string)

//go:linkname netUsed net.simUsed
var netUsed func()

// maxRounds is how often the clock of a bubble may advance. A bubble with a ticker is never deadlocked for Go, and any
// of its timers might still end the test, so reaching this limit is no failure.
const maxRounds = 2_000_000

// roundsPerBeat is how often the clock of a bubble advances between two signs of life.
const roundsPerBeat = 1000

func init() {
	nested, nestedRounds = runtimeNested, runtimeRounds
	netUsed, testingForbids = refuseNestedNetwork, refuseInWrapped
}

// nestBubbles makes the later calls of synctest.Test begin bubbles.
func (r *simulation) nestBubbles() {
	synctestNests = func() bool {
		refuseInWrapped("synctest.Test")
		r.report(Report{Kind: ReportBubble})
		return true
	}
	runtimeRoundHook = func(rounds uint64) {
		if rounds >= maxRounds {
			r.failWithGoroutines(ReportEndless)
		}
		if rounds%roundsPerBeat == 0 {
			Report{Kind: ReportBeat}.send()
		}
	}
}

// refuseInWrapped ends the run before a call that simnet.Test allows, and for which synctest.Test panics. Deferred calls
// could turn that panic into another failure.
func refuseInWrapped(call string) {
	if nested() && entered.Load() > 0 {
		Report{Kind: ReportUnsupported, Text: "here simnet.Test acts as synctest.Test, which forbids " + call}.exit()
	}
}

// refuseNestedNetwork ends the run if the caller is in a bubble of its own, whose clock the network does not follow.
func refuseNestedNetwork() {
	if nested() {
		Report{Kind: ReportUnsupported, Text: NestedNetwork}.exit()
	}
}
