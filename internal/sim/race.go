package sim

import (
	"regexp"
	"strings"
)

const raceMark = "WARNING: DATA RACE\n"

// access matches one of the two accesses in a report of the race detector, with its traceback.
var access = regexp.MustCompile(`(?m)^((?:Previous )?(?i:atomic )?(?i:read|write)) at 0x\w+ by .*:\n((?:  .*\n)*)`)

// race describes the first data race in standard error, or returns nil.
func (p *Program) race(stderr string) *Problem {
	_, report, ok := strings.Cut(stderr, raceMark)
	if !ok {
		return nil
	}
	problem := &Problem{Kind: Race, Message: "data race"}
	var both []string
	for _, m := range access.FindAllStringSubmatch(report, 2) {
		if strings.Contains(m[2], "simnet.atPoint(") || strings.Contains(m[2], "simnet.(*simulation).supervise(") {
			return &Problem{Kind: Unsupported, Message: "the test " + notSimulated + "the simulator itself has a data race"}
		}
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
