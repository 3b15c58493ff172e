package inside

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// A Request step of a key-value lab has one of these in Op, the key or group in Site, and the client in Skip. So the
// shrinking of a plan removes operations as it does faults.
const opGet, opPut, opAppend, opChange, opSnapshots = "get", "put", "append", "change", "snapshots"

// These are the course's maxraftstate and unreliable network.
const (
	courseMaxState = 1000
	courseLoss     = 0.1
	courseDelay    = 14 * time.Millisecond
)

// draw plans a run within the faults that the course has for the lab.
func (s *Store) draw(seed uint64, crashes bool) (simnet.Plan, func(simnet.Event) []simnet.Step) {
	d := rand.New(rand.NewPCG(seed, 3))
	limits, keys := simnet.Limits{Nodes: []int{1}, Length: 3 * time.Second}, 1+d.IntN(3)
	if s.replicated() {
		limits = simnet.Limits{Nodes: []int{3, 3, 5}, Length: 8 * time.Second, Crashes: crashes}
	}
	if s.sharded() {
		limits.Nodes, keys = []int{2 * groupSize, maxGroups * groupSize}, keys+2
	}
	p := simnet.Draw(seed, limits)
	p.Recovery = storeRecovery
	p.Conditions.MaxDelay, p.Conditions.LateRequests = min(p.Conditions.MaxDelay, courseDelay), 0
	if p.Conditions.Loss > 0 {
		p.Conditions.Loss = courseLoss
	}
	if !s.replicated() {
		p.Steps = slices.DeleteFunc(p.Steps, func(s simnet.Step) bool { return s.Do != simnet.Request })
	}
	clerks, digits := 2+d.IntN(maxClerks-1), d.Perm(10)
	ops := []string{opGet, opGet, opGet, opAppend, opAppend, opAppend, opPut}
	for i := range p.Steps {
		if step := &p.Steps[i]; step.Do == simnet.Request {
			step.Op, step.Site, step.Skip = ops[d.IntN(len(ops))], strconv.Itoa(digits[d.IntN(keys)]), d.IntN(clerks)
		}
	}
	if s.replicated() && d.IntN(3) > 0 {
		p.Steps = append(p.Steps, simnet.Step{Do: simnet.Request, Op: opSnapshots})
	}
	for at := time.Duration(0); s.sharded() && at < p.Length*3/4; at += time.Duration(d.Int64N(int64(time.Second))) {
		group := strconv.Itoa(d.IntN(p.Nodes / groupSize))
		p.Steps = append(p.Steps, simnet.Step{At: at, Do: simnet.Request, Op: opChange, Site: group, Skip: maxClerks})
	}
	slices.SortStableFunc(p.Steps, func(a, b simnet.Step) int { return cmp.Compare(a.At, b.At) })
	if simnet.Deterministic() && d.IntN(stalledSeeds) == 0 {
		p.DrawStalls(longestStall)
		p.Stalls.Share = max(p.Stalls.Share, leastShare)
	}
	if !s.replicated() || d.IntN(2) == 0 {
		return p, nil
	}
	nodes, end := p.Nodes, p.Length*3/4
	return p, func(e simnet.Event) []simnet.Step { // a server is gone while it works on a request
		if e.Kind != simnet.Delivered || e.Peer < labrpc.FirstStranger || e.Node >= nodes || e.At > end || d.IntN(25) > 0 {
			return nil
		}
		at, server := time.Duration(d.Int64N(int64(2*courseDelay))), []int{e.Node}
		if crashes && d.IntN(2) == 0 {
			return []simnet.Step{{At: at, Do: simnet.Crash, Nodes: server}, {At: 4 * at, Do: simnet.Restart, Nodes: server}}
		}
		return []simnet.Step{{At: at, Do: simnet.Partition, Nodes: server}}
	}
}

// storeCrashes reports whether the servers of a key-value lab may crash: they persist, on disks that can be copied.
func (l Lab[P, M, R]) storeCrashes(t *testing.T) bool {
	if !KeyValue.replicated() {
		return false
	}
	copyOf(l.newPersister(), l.newPersister())
	plan := simnet.Plan{Nodes: groupSize, Length: 4 * longestTimeout, Recovery: newClerkEvery}
	plan.Conditions = simnet.Conditions{MinDelay: time.Millisecond, MaxDelay: courseDelay, GiveUp: courseDelay}
	return slices.ContainsFunc(l.runStore(t, &plan, nil, false).events, func(e simnet.Event) bool {
		p, ok := e.Value.(figure2.Persisted)
		return ok && p.State != nothing
	}) && !hasGap(gapDisk)
}

// doStore does one run of a task on a key-value lab.
func (l Lab[P, M, R]) doStore(t *testing.T, asked task.Task, crashes bool, r *task.Report) {
	plan, provoke := KeyValue.draw(r.Seed, crashes)
	if asked.Plan != nil {
		plan, provoke = *asked.Plan, nil
	}
	if asked.Shrink > 0 {
		plan = l.shrinkStore(t, plan, asked)
	}
	l.runStore(t, &plan, provoke, asked.Events).report(r)
	if asked.Plan == nil && !crashes && KeyValue.replicated() && !hasGap(gapDisk) {
		r.Unobserved = append(r.Unobserved, "crashes and restarts, because the code persists nothing yet")
	}
}

// shrinkStore looks for a smaller plan with the same kind of anomaly.
func (l Lab[P, M, R]) shrinkStore(t *testing.T, plan simnet.Plan, asked task.Task) simnet.Plan {
	defer func() { shrinking = false }()
	shrinking = true
	work, kind := newShrinkLimit(asked.Untimed), ""
	return simnet.Shrink(plan, asked.Shrink, func(p simnet.Plan) (time.Duration, bool) {
		whole := p.Nodes%2 == 1
		if KeyValue.sharded() {
			whole = p.Nodes%groupSize == 0
		}
		if !whole || work.spent() {
			return 0, false
		}
		run := l.runStore(t, &p, nil, false)
		work.charge(run.events)
		a, _ := findAnomaly(run.history)
		if a == nil {
			return 0, false
		}
		kind = cmp.Or(kind, a.kind)
		return run.events[a.shown.Return].At, a.kind == kind
	})
}
