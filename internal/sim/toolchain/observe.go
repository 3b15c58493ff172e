package toolchain

// clock makes each reading of the time in a simulated process a nanosecond later than the one before, as if work took
// time. Timers keep their own time, and so does synctest.Test, which promises exact times.
var clock = patch{
	edits: []edit{
		{timers, "time_runtimeNow", "", "if t := simReading(); t != 0 { return t / 1e9, int32(t % 1e9), t }"},
		{"time/time.go", "", "", importSys},
		{"time/time.go", "Now", "", "simBeforeNow(sys.GetCallerPC())"},
		{"time/time.go", "Since", "", "simBeforeNow(sys.GetCallerPC())"},
		{"time/time.go", "Until", "", "simBeforeNow(sys.GetCallerPC())"},
		{"time/sleep.go", "when", "", "d = Duration(simDelay(int64(d)))"},
		{timers, "timeSleep", "", "simNoteBrief(ns)"},

		// The standard library keeps the real nanotime. Code that links to that name gets simNanotime.
		{"runtime/time_nofake.go", wholeFile, "//go:linkname nanotime\n", "//go:linkname nanotime runtime.simReal\n"},
		{"internal/poll/fd_poll_runtime.go", wholeFile, "runtime.nanotime", "runtime.simReal"},
	},
	files: map[string]string{
		"time/mcheck_clock.go": linked("time", "simBeforeNow(pc uintptr)", "simDelay(d int64) int64"),
		"runtime/mcheck_clock.go": `package runtime

import (
	"internal/runtime/sys"
	_ "unsafe"
)

var (
	simExactFor int // readings take no time while this is positive
	simReadings int64 // the time that all readings have taken
	simLastRead int64
	simReader   uint64 // the goroutine that has made the last reading
	simChanged  int // how often that has changed
	simTicks    func() bool // reports whether the caller's reading takes time in a wrapped test too
	simTicked   int64 // the last such reading
	simShortest int64 = maxWhen // the least delay of a timer of the test
	simBrief    int64 // the greatest delay or sleep of up to a microsecond
	simBriefEnd int64 // when the last of those ends
)

//go:linkname simStartTicking
func simStartTicking(shift int64, ticks func() bool) { sim.shift, simTicks = shift, ticks }

//go:linkname simExact
func simExact(delta int) { simExactFor += delta }

// simBeforeNow is the point before a reading. If another goroutine reads the clock during the switch, the calls
// overlap and get the same time, as they can on two processors.
//
//go:linkname simBeforeNow
func simBeforeNow(pc uintptr) {
	if gp := getg(); simInWorld() && simExactFor == 0 && !gp.sim.inHook {
		now, readings := gp.bubble.now, simReadings
		simPoint(` + atNow + `, pc)
		gp.sim.ties = gp.bubble.now == now && simReadings != readings
	} else if simPausesAlways && !simInWorld() {
		simPoint(` + atNow + `, pc)
	}
}

// simDelay gives a delay back the nanoseconds that readings have taken from it, as in context.WithTimeout. Its timer
// then ties with others of that length, and the seed orders them.
//
//go:linkname simDelay
func simDelay(d int64) int64 {
	if simTicks != nil && d%1e3 >= 900 && d < 1<<62 && simulated(getg()) && simTicks() {
		return d - d%1e3 + 1e3
	}
	if !simInWorld() || simExactFor != 0 || simIsSimulator() || d >= 1<<62 {
		return d
	}
	if d <= 0 && simOldTimers { // which need not be ready at once
		return int64(simChooseN(2))
	} else if d <= 0 {
		return d
	}
	simShortest = min(simShortest, d)
	simNoteBrief(d)
	unit := int64(1e3)
	if simLonger < 0 {
		unit = 1e6
	}
	if d%unit >= unit/10*9 {
		return d - d%unit + unit
	}
	return d
}

func simNoteBrief(d int64) {
	if d > 0 && d <= 1e3 && simInWorld() && simExactFor == 0 && !simIsSimulator() {
		simBrief, simBriefEnd = max(simBrief, d), max(simBriefEnd, sim.world.now+d)
	}
}

//go:linkname simBriefTimers
func simBriefTimers() (longest int64, pending bool) { return simBrief, simBriefEnd > sim.world.now }

// simOverdue is called at each point. If work takes real time, it returns that of the caller, in whole milliseconds or
// up to the next timer, once a timer could have expired in it, or a goroutine that waits for its turn could have
// started one. Otherwise it returns 0, so that the schedule stays as it is.
//
//go:linkname simOverdue
func simOverdue() int64 {
	if simLonger >= 0 {
		return 0
	}
	gp := getg()
	worked, next := gp.sim.worked/1e6*1e6, sim.world.timers.wakeTime()
	if due := next - sim.world.now; worked > 0 && worked < due && due <= gp.sim.worked {
		worked = due
	}
	if worked < min(simShortest, 4e6) && (next == 0 || worked < next-sim.world.now) {
		return 0
	}
	gp.sim.worked -= worked
	return worked
}

// simNanotime counts from the day before simDate, as if the machine had started then.
//
//go:linkname simNanotime runtime.nanotime
func simNanotime() int64 {
	if sim.world == nil {
		return nanotime()
	}
	simBeforeNow(sys.GetCallerPC())
	simReading()
	return sim.world.now + simReadings - (simDate - 24*3600e9)
}

// simChangeReader returns the time that passes between readings of two goroutines. With half of the later seeds, the
// first changes take a microsecond, so that coarser timestamps differ too.
func simChangeReader(gp *g) int64 {
	last := simReader
	simReader = gp.goid
	if last == 0 || last == gp.goid || simChanged >= 100 || sim.seed <= 100 || simMix(sim.seed, 9)%2 == 1 {
		return 0
	}
	simChanged++
	return 1e3
}

func simReading() int64 {
	if gp := getg(); simTicks != nil && simulated(gp) && !gp.sim.inHook && simTicks() {
		simTicked = max(simTicked+1, gp.bubble.now)
		return simTicked
	}
	if gp := getg(); simInWorld() && simExactFor == 0 && !gp.sim.inHook {
		if gp.sim.ties {
			gp.sim.ties = false
			return gp.bubble.now + simReadings
		}
		if simLonger == 0 { // so a failure that needs this time is not blamed on a lack of time
			simReadings += simChangeReader(gp)
		}
		if simReadings++; simLonger >= 0 {
			simReadings += simLonger
		} else if now := nanotime() - simHooked; simLastRead == 0 {
			simLastRead = now
		} else {
			simReadings += max(0, now-simLastRead)
			simLastRead = now
		}
		return gp.bubble.now + simReadings
	}
	return 0
}
`,
	},
}

const opensFile = "if simOpens != nil && flag&(O_WRONLY|O_RDWR) != 0 { simOpens(name) }"

// observation tells mcheck sim what the program writes, and for how long its goroutines have been blocked.
var observation = patch{
	edits: []edit{
		{"os/file.go", "OpenFile", "", opensFile},
		{"os/root.go", "Root.OpenFile", "", opensFile},
		{"os/file.go", "File.Write", "", // a test may be assigning to Stdout
			`if simPrints != nil && f != nil && (f.name == "/dev/stdout" || f.name == "/dev/stderr") { simPrints(string(b)) }`},
		{"runtime/runtime2.go", "g", "", "simParked int64;"},
		{proc, "park_m", "", "if gp.bubble != nil { gp.simParked = gp.bubble.now }"},
		{"runtime/traceback.go", "goroutineheader", `print(", synctest bubble "`,
			`if simShowWaits && readgstatus(gp)&^_Gscan == _Gwaiting { ` +
				`print(", waited ", gp.bubble.now-gp.simParked, "ns") }; $0`},
	},
	files: map[string]string{
		"os/mcheck_observe.go":      "package os\n\nvar simOpens, simPrints func(string)\n",
		"runtime/mcheck_observe.go": "package runtime\n\nvar simShowWaits bool\n",
	},
}
