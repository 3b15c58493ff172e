package sim

import (
	"regexp"
	"slices"
	"strings"
)

const raceMark = "WARNING: DATA RACE\n"

// access matches one of the two accesses in a report of the race detector, with its traceback.
var access = regexp.MustCompile(`(?m)^((?:Previous )?(?i:atomic )?(?i:read|write)) at 0x\w+ by .*:\n((?:  .*\n)*)`)

// inSimnet matches a traceback that begins in package simnet or its copy, apart from calls of the runtime.
var inSimnet = regexp.MustCompile(`^(?:  runtime\..*\n.*\n)*  \S+/(?:mcheck/|mcheck_)simnet\.(.*)\n.*\.go:`)

// bySimulator reports whether an access is to the simulator's own memory, and not to a buffer that it was given.
func bySimulator(access []string) bool {
	m := inSimnet.FindStringSubmatch(access[2])
	return m != nil && !strings.Contains(m[1], "transfer")
}

// race describes the first data race in standard error, or returns nil.
func (p *Program) race(stderr string) *Problem {
	_, report, ok := strings.Cut(stderr, raceMark)
	if !ok {
		return nil
	}
	problem := &Problem{Kind: Race, Message: "data race"}
	var both []string
	accesses := access.FindAllStringSubmatch(report, 2)
	inHook := func(m []string) bool { return strings.Contains(m[2], "simnet.atPoint(") }
	internal := len(accesses) == 2 && bySimulator(accesses[0]) && bySimulator(accesses[1])
	if internal || slices.ContainsFunc(accesses, inHook) {
		return &Problem{Kind: Unsupported, Message: "the test " + notSimulated + "the simulator itself has a data race"}
	}
	for _, m := range accesses {
		g := Goroutine{Count: 1, State: strings.ToLower(m[1]), Frames: p.frames(m[2])}
		if g.Frames == nil {
			g.Frames = libraryFrames(m[2])
		}
		if len(g.Frames) > 0 { // the detector may have lost the earlier stack
			problem.Goroutines = append(problem.Goroutines, g)
			both = append(both, g.State+" at "+g.Frames[0].Place)
		}
	}
	if problem.setGoroutines(problem.Goroutines); len(both) > 0 {
		problem.Message += ": " + strings.Join(both, ", ")
	}
	return problem
}
