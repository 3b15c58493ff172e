package sim

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// This file withdraws a charge against an ordinary test if the simulator may have caused the failure.

// doubtable reports whether the problem is a charge that the simulator could have caused. A race or a misuse of
// synchronization is a fault in any case.
func (p *Problem) doubtable() bool {
	return p.Verdict() != "INCOMPLETE" && p.Kind != Race && !p.misusesSync()
}

// doubtInexact turns the problem into a refusal if the run has done something that is not simulated faithfully.
func (p *Problem) doubtInexact(what string) {
	if what == "" || !p.doubtable() {
		return
	}
	p.Kind = Unsupported
	p.Message = "the test " + notSimulated + what + "; that may explain: " + p.Message
}

// doubtSpeed withdraws a charge if the seed passes once work takes as much time as it really does. The first run is the
// control: if a nanosecond is enough, the clock has only changed the schedule.
func (p *Program) doubtSpeed(ctx context.Context, f *Failure) error {
	if !f.ordinary || !f.Problem.doubtable() {
		return nil
	}
	for _, longer := range []time.Duration{time.Nanosecond, -1, -1} {
		r, err := p.run(ctx, simnet.Task{Test: f.Test, Seed: f.Found.Seed, NoEvents: true, Longer: longer})
		if err != nil || (r.Problem == nil) != (longer < 0) {
			return err
		}
	}
	f.Problem.doubtInexact("it passes if work takes time, which in a simulation it does not")
	return nil
}

// readsClock matches code that reads the clock of the runtime or the system, and not the simulated one of package time.
var readsClock = regexp.MustCompile(`(?m)^//go:linkname \w+ (?:time\.now|runtime\.(?:nanotime1?|walltime))\s*$|` +
	`\b(?:syscall|unix)\.(?:Gettimeofday|ClockGettime)\(`)

// findRealClock says which source file reads the real clock, or returns "".
func (t *Target) findRealClock() string {
	for _, name := range t.imported {
		if source, err := os.ReadFile(name); err == nil && readsClock.Match(source) {
			place, _ := t.place(filepath.ToSlash(name))
			return place + " reads the real clock"
		}
	}
	return ""
}
