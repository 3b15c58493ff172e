package sim

import (
	"os"
	"path/filepath"
	"regexp"
)

// This file withdraws a charge against an ordinary test if the simulator may have caused the failure.

// doubtInexact turns the problem into a refusal if the run has done something that is not simulated faithfully. A race
// or a misuse of synchronization is a fault in any case.
func (p *Problem) doubtInexact(what string) {
	if what == "" || p.stuck() || p.Kind == Unsupported || p.Kind == Race || p.misusesSync() {
		return
	}
	p.Kind = Unsupported
	p.Message = "the test " + notSimulated + what + "; that may explain: " + p.Message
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
