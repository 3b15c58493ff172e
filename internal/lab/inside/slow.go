package inside

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

const (
	// serviceSite is the Site of a stall of the service before it calls Snapshot.
	serviceSite = "the service"

	// One in slowSeeds of the runs with stalls has such a stall. The server is cut off for the first part of it.
	slowSeeds              = 3
	slowFor, slowCutOffFor = 3 * longestTimeout, 2 * longestTimeout
)

// A slowness delays the service's calls of Snapshot, so that a snapshot of the leader can arrive first. Each delay is a
// stall of the plan, and is judged and shrunk like the others.
type slowness struct {
	mu           sync.Mutex
	begin        time.Time
	last         time.Duration // no stall begins later
	ahead, taken []simnet.Step
}

// newSlowness takes the stalls of the service from a plan that is about to run, or draws one if the plan draws stalls.
func newSlowness(plan *simnet.Plan) *slowness {
	s := &slowness{begin: time.Now(), last: plan.Length - slowFor}
	s.ahead = slices.DeleteFunc(slices.Clone(plan.Steps), func(s simnet.Step) bool { return s.Site != serviceSite })
	if d := rand.New(rand.NewPCG(plan.Seed, 4)); plan.Stalls != nil && d.IntN(slowSeeds) == 0 {
		at := time.Duration(d.Int64N(int64(plan.Length/2) + 1))
		s.ahead = []simnet.Step{{At: at, Do: simnet.Stall, Site: serviceSite, Op: "before Snapshot", For: slowFor}}
		return s
	}
	s.last = plan.Length
	return s
}

// delay stalls the service of a node if a stall is due.
func (s *slowness) delay(node *simnet.Node) {
	s.mu.Lock()
	now := time.Since(s.begin)
	i := slices.IndexFunc(s.ahead, func(step simnet.Step) bool {
		return step.At <= now && (len(step.Nodes) == 0 || slices.Contains(step.Nodes, node.ID()))
	})
	if i < 0 || now > s.last || !node.Up() {
		s.mu.Unlock()
		return
	}
	step := s.ahead[i]
	step.At, step.Nodes = now, []int{node.ID()}
	s.ahead, s.taken = slices.Delete(s.ahead, i, i+1), append(s.taken, step)
	s.mu.Unlock()
	node.Record(simnet.Event{Kind: simnet.Stalled, Name: step.Op, Value: step})
	time.Sleep(step.For)
}

// addTo adds the stalls that took place to the plan of the finished run.
func (s *slowness) addTo(plan *simnet.Plan) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.taken) > 0 {
		plan.Steps = append(plan.Steps, s.taken...)
		slices.SortStableFunc(plan.Steps, func(a, b simnet.Step) int { return cmp.Compare(a.At, b.At) })
	}
}

// overtaking extends provoke: while a service stalls, the other servers go on to a later snapshot without its server.
func overtaking(provoke func(simnet.Event) []simnet.Step) func(simnet.Event) []simnet.Step {
	return func(e simnet.Event) (steps []simnet.Step) {
		if stall, ok := e.Value.(simnet.Step); ok && stall.Site == serviceSite {
			steps = []simnet.Step{{At: time.Microsecond, Do: simnet.Partition, Nodes: stall.Nodes}}
			for i := range time.Duration(burst) {
				steps = append(steps, simnet.Step{At: slowCutOffFor * (i + 1) / (burst + 1), Do: simnet.Request})
			}
			return append(steps, simnet.Step{At: slowCutOffFor, Do: simnet.Heal})
		}
		if provoke == nil {
			return nil
		}
		return provoke(e)
	}
}
