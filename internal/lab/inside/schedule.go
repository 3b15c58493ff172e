package inside

import (
	"math/rand/v2"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/simnet"
)

const (
	// patience is how often a goroutine may pass one lock or channel operation in an instant before it is paused.
	patience = 1000

	// One seed in stalledSeeds has stalls, of at most longestStall. They end long before the recovery phase begins.
	stalledSeeds = 4
	longestStall = 2 * longestTimeout

	// leastShare is the least probability that a place has stalls in such a run: a lab has only a few dozen places.
	leastShare = 0.1

	// stallTries is how many runs are made to find the stalls that a liveness failure or deadlock needs.
	stallTries = 60
)

func init() {
	simnet.SetPointPolicy(simnet.PointPolicy{Exempt: isCourseCode, NodesOnly: true, Patience: patience})
}

// isCourseCode reports whether a function stands in for the network or the disk, or was added by mcheck.
func isCourseCode(function, file string) bool {
	return strings.HasPrefix(function, reflect.TypeFor[labrpc.ClientEnd]().PkgPath()+".") ||
		strings.Contains(function, ".(*Persister).") || path.Base(path.Dir(file)) == "labgob" ||
		strings.HasPrefix(path.Base(file), "mcheck_")
}

// runSeed draws the plan of a seed and runs it. If the run shows a departure that its stalls make uncertain and nothing
// worse, the seed is run without stalls instead.
func (l Lab[P, M, R]) runSeed(t *testing.T, seed uint64, limits simnet.Limits) (*simnet.Plan, []simnet.Event) {
	stalls := simnet.Deterministic() && rand.New(rand.NewPCG(seed, 2)).IntN(stalledSeeds) == 0
	for ; ; stalls = false {
		plan, provoke := figure2.Draw(seed, limits)
		if plan.Recovery = recovery; stalls {
			plan.DrawStalls(longestStall)
			plan.Stalls.Share = max(plan.Stalls.Share, leastShare)
			provoke = overtaking(provoke)
		}
		run := l.Run(t, &plan, provoke)
		if _, v := judge(run); !stalls || !v.Doubtful || v.Stall != nil || len(deadlocks) > 0 {
			return &plan, l.aim(t, &plan, run)
		}
	}
}

func isStall(s simnet.Step) bool { return s.Do == simnet.Stall }

// fewerStalls removes the stalls from a plan that its deadlock or liveness failure does not need: all, or else those of
// one place at a time, and then single ones. It stops early once the budget is spent.
func (l Lab[P, M, R]) fewerStalls(t *testing.T, plan simnet.Plan, work *shrinkLimit) simnet.Plan {
	tries, deadlocked := stallTries, len(deadlocks) > 0
	drop := func(gone func(simnet.Step) bool) {
		p := plan
		p.Steps = slices.DeleteFunc(slices.Clone(p.Steps), func(s simnet.Step) bool { return isStall(s) && gone(s) })
		if len(p.Steps) == len(plan.Steps) || tries == 0 || work.spent() {
			return
		}
		tries--
		_, v := judge(work.charge(l.Run(t, &p, nil)))
		if len(v.Violations) == 0 && len(deadlocks) > 0 == deadlocked && (deadlocked || v.Stall != nil) {
			plan = p
		}
	}
	drop(func(simnet.Step) bool { return true })
	tried := map[string]bool{}
	for _, stall := range plan.Steps {
		if !tried[stall.Site] {
			tried[stall.Site] = true
			drop(func(s simnet.Step) bool { return s.Site == stall.Site })
		}
	}
	for _, stall := range slices.Backward(plan.Steps) {
		drop(func(s simnet.Step) bool { return s.At == stall.At && s.Site == stall.Site })
	}
	return plan
}

// firstStall returns the time of the first stall of a plan, or its length.
func firstStall(plan simnet.Plan) time.Duration {
	if i := slices.IndexFunc(plan.Steps, isStall); i >= 0 {
		return plan.Steps[i].At
	}
	return plan.Length + plan.Recovery
}
