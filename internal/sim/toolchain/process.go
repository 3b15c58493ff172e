package toolchain

import (
	_ "embed" // for the added file
	"time"
)

// ProcessVariable is the environment variable that makes a whole process one simulation. Its value is the seed.
const ProcessVariable = "MCHECK_SIM_PROCESS"

// DaysVariable is the environment variable that makes such a process begin a number of days after FirstDate.
const DaysVariable = "MCHECK_SIM_DAYS"

// CPUsVariable is the environment variable that sets what NumCPU and GOMAXPROCS return in any other process.
const CPUsVariable = "MCHECK_SIM_CPUS"

// FirstDate is the day of simDate in added/process.go.txt.
var FirstDate = time.Date(2026, 11, 18, 0, 0, 0, 0, time.UTC)

//go:embed added/process.go.txt
var addedProcess string

const outside = "defer simInside(simOutside())"

// process begins the simulation before packages are initialized, so that it includes the workers and servers that they
// and TestMain start. The goroutine that waits for signals stays outside, where it does not stop the clock.
var process = patch{
	edits: []edit{
		{proc, "main", "doInit(m.inittasks)", "simProcess(); $0"},
		{bubbles, "synctestRun", "pc := sys.GetCallerPC()", "$0; simInvite(bubble)"},
		{timers, "timer.unlockAndRun", "",
			"if raceenabled && bubble != nil && bubble.id == sim.bubble " +
				"{ bubble.timers.raceCtx = sim.processors[t.sim.processor] }"},
		{"os/signal/signal.go", "Notify", "", outside},
		{"os/signal/signal.go", "Stop", "", outside},
		{"os/signal/signal.go", "cancel", "", outside},
	},
	added: map[string]string{"os/signal": linked("signal", "simOutside() any", "simInside(any)")},
	files: map[string]string{"runtime/mcheck_process.go": addedProcess},
}
