package simnet

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// A scheduler decides, for one simulation, what a goroutine does at a site. Only the hook changes it, apart from
// planned.
type scheduler struct {
	sites   map[*site]*visits
	latest  *visits // the last that was added to sites
	planned atomic.Pointer[disturbance]
	started atomic.Int64 // the number of go statements
	rests   int          // the number of consecutive sleeps of busy loops
	began   time.Time    // when the first one began
	rested  time.Time    // when the last one ends
	busy    atomic.Int64 // the total time of all such sleeps

	asleepAt time.Time     // when a busy loop of an ordinary test last began to sleep
	spared   int           // see sparedRests
	roused   chan struct{} // closed to wake such loops early

	timed      bool // the program has read the clock since the last dial began
	finalizers bool // the program has set a finalizer or a cleanup
}

// visits is what a run knows of a site.
type visits struct {
	hash    uint64        // of the site
	earlier *visits       // the one that was added before
	at      time.Time     // of the last visit
	count   int           // of the visits at that time
	total   int           // of all visits
	round   uint64        // nestedRounds at the last visit
	spins   int           // the number of visits since any clock has advanced
	next    time.Duration // the strategy stalls no goroutine here before this time
}

// A disturbance applies the yields and stalls of a plan.
type disturbance struct {
	net    *Network
	seed   uint64
	yield  float64
	links  []Step         // the Partition and Heal steps of the plan
	over   chan struct{}  // closed when stalls end
	fine   bool           // see firstFine
	shift  int64          // see Task.shift
	loops  map[uint64]int // Task.Visits
	aim    int            // see soleSwitch
	even   float64        // see evenRate
	passes bool           // see aimsAtPass
	lap    int            // see lapLength
	tells  bool           // Task.YieldSteps
	probes bool           // see noteOutside

	handovers []string // see sweeps
	bursts    *bursts

	// Guarded by net.mu.
	plan    *Plan
	ahead   map[string][]Step // by Site
	draw    *Stalls
	drawn   int
	visited int // counts up to aim
	stopped bool
	asleep  []*time.Timer // of the stalls and rests that may not have ended
}

// disturb makes goroutines of the current simulation yield and stall as planned, in the place of any earlier plan.
// It returns the steps that are not stalls. It leaves p without Steps and Stalls; each stall is appended to p.Steps
// when it begins, under n.mu, and recorded as an event. After stop no goroutine is stalled.
func (p *Plan) disturb(n *Network) (others []Step, stop func()) {
	d := &disturbance{
		net: n, seed: p.Seed, yield: p.Yield, over: make(chan struct{}), fine: p.Nodes == 0 || p.Switches,
		plan: p, ahead: map[string][]Step{}, draw: p.Stalls,
	}
	if task := assigned(); task != nil {
		d.shift = task.shift()
		counts := cmp.Or(task.Visits, new(VisitCounts))
		d.loops, d.aim = counts.BySite, soleSwitch(p.Seed, counts.Total)
		d.even = evenRate(p.Seed, counts.Total)
		d.passes = aimsAtPass(p.Seed, counts.BySite)
		if !d.passes && (!task.Ordinary || len(counts.BySite) > 0) {
			d.lap = lapLength(p.Seed)
		}
		if visit, handovers := counts.sweptVisit(p.Seed); visit > 0 {
			d.aim, d.handovers = visit, handovers
			d.even, d.passes, d.lap = 0, false, 0
		} else if d.lap == 0 {
			d.bursts = newBursts(p.Seed, *counts)
		}
		d.tells = task.YieldSteps
		d.probes = task.Mixed && task.Count
	}
	for _, s := range p.Steps {
		if s.Do == Stall {
			d.ahead[s.Site] = append(d.ahead[s.Site], s)
		} else {
			others = append(others, s)
		}
		if s.Do == Partition || s.Do == Heal {
			d.links = append(d.links, s)
		}
	}
	p.Steps, p.Stalls = nil, nil
	if bubbleID() != 0 && !nested() {
		current.Load().planned.Store(d)
	}
	return others, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		if !d.stopped {
			d.stopped = true
			close(d.over)
		}
	}
}

// overdue returns the real time of work that the clock must catch up with; see Task.Longer.
var overdue = func() time.Duration { return 0 }

// catchUp sleeps for the overdue work of the caller. It does so in the standard library too, since a call such as the
// Done of WaitGroup.Go tells others that the work is over.
func (d *disturbance) catchUp() {
	if worked := overdue(); worked > 0 && d != nil && d.net.mu.TryLock() {
		d.net.mu.Unlock()
		if current.Load().spared > 0 { // a long switch outlasts this too
			defer d.net.dials.begin()()
		}
		time.Sleep(worked)
	}
}

// atPoint is the hook of the runtime.
func atPoint(op uint8, pc uintptr) {
	if killing.Load() {
		killAt(op, pc)
	}
	s := current.Load()
	d := s.planned.Load()
	if op >= firstFine && (d == nil || !d.fine && op != atDisk) { // a crash must be able to fall between two writes
		return
	}
	if op == atStarted {
		s.started.Add(1)
	}
	d.catchUp()
	at := siteAt(op, pc)
	if at == nil {
		return
	}
	s.timed = s.timed || op == atNow
	if op == atFinalizer {
		s.finalizers = true
		return
	}
	if d != nil {
		if !d.net.mu.TryLock() {
			return // this is a callback of the network, which must not influence the run
		}
		d.net.mu.Unlock()
		if d.probes {
			d.noteOutside(op)
		}
	}
	v := s.sites[at]
	if v == nil {
		v = &visits{hash: at.hash, earlier: s.latest}
		s.sites[at] = v
		s.latest = v
	}
	now := time.Now()
	if !now.Equal(v.at) {
		v.at, v.count, v.spins = now, 0, 0
	}
	if round := nestedRounds(); round != v.round {
		v.round, v.spins = round, 0
	}
	v.count++
	v.spins++
	v.total++
	switch {
	case v.spins >= cmp.Or(max(policy.Patience, 0), defaultPatience) && !d.neverRests(op, pc, at) && !v.restless():
		s.rest(d, at, now)
	case d == nil || d.stall(at, v):
	case d.yields(at, v):
		yield()
	}
}

// restless reports whether Task.Restless keeps the caller's loop from sleeping, and if so begins a new count.
func (v *visits) restless() bool {
	task := assigned()
	if task == nil || !task.Restless {
		return false
	}
	loop := callersHash()
	if slices.Contains(strings.Fields(task.Polls), loop) {
		return false
	}
	v.spins = 0
	Report{Kind: ReportLoop, Text: loop}.send()
	return true
}

// neverRests reports whether a long loop takes no time at a point: one of a Disk, or one that only Plan.Switches adds.
func (d *disturbance) neverRests(op uint8, pc uintptr, at *site) bool {
	return op == atDisk || switching() && (op >= atWrite || op >= firstFine && d.plan.Nodes > 0 ||
		siteOf(op, pc, false) == delegated || strings.HasPrefix(at.file, standardSource()))
}

func (d *disturbance) yields(at *site, v *visits) bool {
	return chance(d.seed, at.hash, uint64(v.at.UnixNano()-d.shift), uint64(v.count)) < d.yield
}

// loops returns the counts for Task.Visits, if they are wanted. It needs no lock, since one goroutine runs at a time.
func (s *scheduler) loops() *VisitCounts {
	if task := assigned(); s == nil || task == nil || !task.Count {
		return nil
	}
	counts := map[uint64]int{}
	for v := s.latest; v != nil; v = v.earlier {
		if v.total > fewVisits || !ordinaryProcess() {
			counts[v.hash] = v.total
		}
	}
	return &VisitCounts{BySite: counts, Total: s.passed()}
}

// fewVisits is the number of visits of a site of which each is likely enough to be hit.
const fewVisits = 16

const defaultPatience = 20_000

// sparedRests is how often loops use up their patience during a long switch before they sleep, which ends it.
const sparedRests = 16

// shortRests is how many consecutive sleeps of busy loops get no note.
const shortRests = 4

// restLength returns the length of a sleep of busy loops that follows others of the given total length. It grows slowly
// in an ordinary test, whose loop may just be long, and must not use up its timeouts.
func restLength(total time.Duration) time.Duration {
	if task := assigned(); task != nil && task.Restless {
		return defaultPatience * time.Nanosecond // no machine is faster
	}
	length := total - (shortRests-2)*time.Millisecond // which doubles each time
	if ordinaryProcess() {
		length = total / 8
	}
	return min(max(length, time.Millisecond), time.Second)
}

// rest lets the clock advance for a goroutine in a busy loop. All such goroutines wake together, because the first one
// to wake would stop the clock again.
func (s *scheduler) rest(d *disturbance, at *site, now time.Time) {
	if s.spared > 0 {
		s.spared--
		s.sites[at].spins = 0
		return
	}
	if policy.Patience > 0 {
		time.Sleep(time.Millisecond)
		return
	}
	if now.After(s.rested) {
		s.rests, s.began = 0, now
	}
	if !now.Before(s.rested) {
		s.rests++
		s.rested = now.Add(restLength(now.Sub(s.began)))
		s.busy.Add(int64(s.rested.Sub(now)))
		if task := assigned(); task != nil && task.Ordinary { // the first rests are too short for the supervisor's beats
			Report{Kind: ReportBeat}.send()
		} else if task != nil && s.rests == 1 {
			Report{Kind: ReportBeat, Text: BusyLoop}.send()
		}
		if s.rests == shortRests+1 && d != nil { // the delay may cause a failure, so the story must have it
			e := Event{Kind: Logged, Node: NoNode, Text: "simnet: a goroutine loops without blocking at " + at.place +
				"; it is put to sleep so that simulated time passes"}
			if p := d.net.Running(); p != nil {
				e.Node = p.id
			}
			d.net.Record(e)
		}
	}
	if !ordinaryProcess() {
		timer := d.wakeable(s.rested.Sub(now))
		<-timer.C
		if time.Now().Equal(now) { // synctest.Wait has ended it
			s.sites[at].spins = 0
		}
		return
	}
	if s.roused == nil {
		s.roused = make(chan struct{})
	}
	s.asleepAt = now
	timer := time.NewTimer(s.rested.Sub(now))
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-s.roused:
	}
}

// rouse ends the sleep of busy loops, which in reality would run while the caller lets others run.
func (s *scheduler) rouse(now time.Time) {
	if s.roused != nil && (now.After(s.asleepAt) || s.spared > 0) && now.Before(s.rested) {
		close(s.roused)
		s.roused = nil
	}
}

// stall delays the calling goroutine if the plan says so, and reports whether it did.
func (d *disturbance) stall(at *site, v *visits) bool {
	if d.draw == nil && len(d.ahead) == 0 && !d.tells {
		return false
	}
	step := d.begin(at, v)
	if s := current.Load(); step.Turns == longTurns && ordinaryProcess() {
		s.spared = sparedRests
		defer func() { s.spared = 0 }()
	}
	if step.Turns > 0 {
		current.Load().rouse(v.at)
	}
	d.net.dials.giveAway(step.Turns)
	if step.For <= 0 {
		return step.Turns > 0
	}
	timer := d.wakeable(step.For)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-d.over:
	}
	return true
}

// wakeable returns a timer that synctest.Wait ends early. d may be nil.
func (d *disturbance) wakeable(length time.Duration) *time.Timer {
	timer := time.NewTimer(length)
	if d != nil {
		d.net.mu.Lock()
		defer d.net.mu.Unlock()
		d.asleep = append(d.asleep, timer)
	}
	return timer
}

// begin returns the stall of the calling goroutine, or a zero Step, and records it.
func (d *disturbance) begin(at *site, v *visits) Step {
	n := d.net
	n.mu.Lock()
	defer n.mu.Unlock()
	step := Step{At: v.at.Sub(n.begin), Do: Stall, Site: at.place, Op: at.op, Skip: v.count - 1}
	node := NoNode
	if p := (*Node)(owner()); p != nil && p.net == n {
		if n.up[p.id] != p || p.doom.inStart() { // a Start that is interrupted must not return after the next one
			return Step{}
		}
		node = p.id
	}
	if d.stopped || node == NoNode && policy.NodesOnly {
		return Step{}
	}
	ahead := d.ahead[at.place]
	if i := slices.IndexFunc(ahead, func(s Step) bool { return s.due(step, node) }); i >= 0 {
		step.For, step.Turns = ahead[i].For, ahead[i].Turns
		d.ahead[at.place] = slices.Delete(ahead, i, i+1)
	} else if d.draw != nil && d.draw.Switches {
		step.Turns = d.lengthen(d.drawSwitch(at, v, step.At))
	} else if d.draw != nil {
		step.For = d.drawStall(at, v, node, step.At)
	} else if d.tells && d.drawn < 10*maxStalls && d.yields(at, v) {
		step.Turns = 1
		d.drawn++
	}
	if step.For <= 0 && step.Turns <= 0 {
		return Step{}
	}
	if node != NoNode {
		step.Nodes = []int{node}
	}
	d.plan.Steps = append(d.plan.Steps, step)
	e := Event{Kind: Stalled, Node: node, Name: at.name(), Value: step,
		Text: fmt.Sprintf("a goroutine stalls for %v %s at %s", step.For, at.op, at.place)}
	if n.Locate == nil || assigned() != nil {
		e.Site = at.file
	}
	n.record(e)
	return step
}

// due reports whether the planned stall s applies to a visit of its Site by a goroutine of a node.
func (s Step) due(visit Step, node int) bool {
	return (s.Op == "" || s.Op == visit.Op) && (len(s.Nodes) == 0 || slices.Contains(s.Nodes, node)) &&
		(visit.At > s.At || visit.At == s.At && visit.Skip >= s.Skip)
}

// chance returns a number in [0, 1) that depends only on its arguments. Unlike a generator it has no state that other
// decisions could shift, so most of a run stays the same when a step is removed from its plan.
func chance(keys ...uint64) float64 {
	var x uint64
	for _, key := range keys {
		x += (key + 1) * 0x9e3779b97f4a7c15
		x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
		x = (x ^ x>>27) * 0x94d049bb133111eb
		x ^= x >> 31
	}
	return float64(x>>11) / (1 << 53)
}
