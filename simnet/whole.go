//go:build simnet_net

package simnet

import (
	"os"
	"runtime"
	"time"
)

// This file begins the simulation of a whole process. Its name must sort after every other file that has an init
// function, since those set the hooks.

func init() {
	if bubbleID() != 0 { // the whole process is simulated
		if date := assigned().Confirm; !date.IsZero() {
			time.Sleep(time.Until(date))
		}
		current.Store(&scheduler{sites: map[*site]*visits{}})
		setHook(atPoint)
		awaitIdle = synctestWait
		runtimeExact(1) // the times of stalls count from here
		processNet = New(assigned().Seed, Conditions{})
		runtimeExact(-1)
		runtimeLonger = int64(assigned().Longer)
		// A test may start its own binary, which then runs as it does under go test.
		for _, name := range []string{TaskVariable, "MCHECK_SIM_PROCESS", "MCHECK_SIM_DAYS", "GOMAXPROCS"} {
			_ = os.Unsetenv(name)
		}
		process = beginProcess(assigned())
	}
}

// processNet is the network of an ordinary test, and of the servers that were started before it.
var processNet *Network

func beginProcess(task *Task) *simulation {
	s := settings{timeout: time.Hour, allowLeaks: !task.Leaks, maxStall: task.MaxStall, switches: task.MaxStall == 0}
	r := &simulation{settings: s, seed: task.Seed, task: task, pause: func() {}}
	r.begin(processNet)
	osExits = func() { // a goroutine that is left may still run, and panics if it logs
		r.endStalls()
		for range maxTurns {
			runtime.Gosched()
		}
	}
	return r
}
