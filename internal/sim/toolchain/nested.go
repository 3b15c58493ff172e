package toolchain

import _ "embed" // for the added file

//go:embed added/nested.go.txt
var addedNested string

const (
	simNested  = "simNested() bool"
	simInWorld = "simInWorld() bool"

	otherChannel = "getg().bubble != c.bubble"
	otherWaiter  = "getg().bubble != s.g.bubble"
)

// nested gives each call of synctest.Test in a simulated process a bubble of its own, with Go's rules for its clock and
// its end. To the goroutines of that bubble, the rest of the simulation is what the real world is under go test.
var nested = patch{
	edits: []edit{
		{bubbles, "synctestRun", "", "outer := simNest()"},
		{bubbles, "synctestRun", "bubble.now = synctestBaseTime", "$0; bubble.sim.nested = outer != nil"},
		{bubbles, "synctestRun", "gp.bubble = nil", "gp.bubble = outer"},
		{bubbles, "synctestRun", "gopark(", "simRound(bubble); $0"},
		{timers, "timers.check", "ran = true", "$0; if simPauses(bubble) { break }"},
		{timers, "timer.modify", "", "simNoteSetting(t)"},

		// A goroutine of a nested bubble counts in both bubbles.
		{proc, "casgstatus", "gp.bubble.changegstatus(", "simChange("},
		{bubbles, "synctestBubble.changegstatus", "gp.waitreason.isIdleInSynctest()", "simIdle(bubble, gp)"},
		{bubbles, "synctestBubble.incActive", "", "if bubble.sim.nested { sim.world.incActive() }"},
		{bubbles, "synctestBubble.decActive", "if wake != nil {", "if bubble.sim.nested { simRelease(wake) } else $0"},

		// It may use what was created outside, but is not durably blocked on it.
		{channels, "chansend", otherChannel, "$0 && !simVisits(c.bubble)"},
		{channels, "send", otherChannel, "$0 && !simVisits(c.bubble)"},
		{channels, "closechan", otherChannel, "$0 && !simVisits(c.bubble)"},
		{channels, "chanrecv", otherChannel, "$0 && !simVisits(c.bubble)"},
		{channels, "recv", otherChannel, "$0 && !simVisits(c.bubble)"},
		{channels, "chansend", "waitReasonSynctestChanSend", "$0; gp.sim.visits = simVisits(c.bubble)"},
		{channels, "chanrecv", "waitReasonSynctestChanReceive", "$0; gp.sim.visits = simVisits(c.bubble)"},
		{selects, "selectgo", "allSynctest := true", "$0; gp.sim.visits = false"},
		{selects, "selectgo", "if getg().bubble != cas.c.bubble",
			"if simVisits(cas.c.bubble) { gp.sim.visits = true } else $0"},
		{semaphore, "notifyListNotifyAll", otherWaiter, "$0 && !simVisits(s.g.bubble)"},
		{semaphore, "notifyListNotifyOne", otherWaiter, "$0 && !simVisits(s.g.bubble)"},
		{timers, "timer.maybeRunChan", "", "if simVisits(c.bubble) { defer simInside(simVisit()) }"},
		{timers, "blockTimerChan", "", "if simVisits(c.bubble) { defer simInside(simVisit()) }"},
		{timers, "stopTimer", "getg().bubble == nil", "simIntrudes(&t.timer)"},
		{timers, "resetTimer", "getg().bubble == nil", "simIntrudes(&t.timer)"},
		{timers, "resetTimer", "", "if simVisits(t.sim.bubble) { when = simRealWhen(when); defer simInside(simVisit()) }"},
		{"sync/waitgroup.go", "WaitGroup.Add", "synctest.IsInBubble()", "$0 && !simInWorld()"},
	},
	files: map[string]string{
		"runtime/mcheck_nested.go": addedNested,
		"sync/mcheck_nested.go":    linked("sync", simInWorld),
	},
}
