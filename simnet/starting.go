package simnet

import (
	"runtime"
	"slices"
	"time"
)

// The steps of a plan wait for System.Start, so none could interrupt a node that writes its disk there. This file adds
// such crashes. The node starts again at once, so that the test's other functions never find it half started.

// InStart is the Op of a Crash step that interrupts System.Start, after Skip disk operations that follow a change.
const InStart = "in Start"

// A starter runs System.Start for a Cluster.
type starter struct {
	run     *simulation
	start   func(*Node)
	planned []Step
	until   time.Duration // before which crashes are drawn
	starts  uint64
}

// newStarter takes its steps out of a plan.
func newStarter(r *simulation, plan *Plan, limits Limits) *starter {
	s := &starter{run: r}
	plan.Steps = slices.DeleteFunc(plan.Steps, func(step Step) bool {
		if step.Op == InStart {
			s.planned = append(s.planned, step)
		}
		return step.Op == InStart
	})
	if r.task != nil && scheduled && r.given() == nil && limits.Crashes && crashesInStart(r.seed) {
		s.until = plan.Length - limits.Length/4
	}
	return s
}

// next returns the crash of a node that starts now, if it has one.
func (s *starter) next(id int) (Step, bool) {
	const slack = 100 * time.Millisecond // shrinking moves a start a little
	now := s.run.now()
	due := func(step Step) bool { return slices.Contains(step.Nodes, id) && step.At <= now+slack }
	if i := slices.IndexFunc(s.planned, due); i >= 0 {
		step := s.planned[i]
		s.planned = slices.Delete(s.planned, i, i+1)
		return step, true
	}
	s.starts++
	skip := int(logUniform(1, 30, chance(s.run.seed, keyStart, keyLength, s.starts))) - 1
	step := Step{At: now, Do: Crash, Nodes: []int{id}, Op: InStart, Skip: skip}
	return step, now+slack < s.until && chance(s.run.seed, keyStart, keyTaken, s.starts) < 0.5
}

// begin starts a node, and again if it crashes meanwhile. What it starts belongs to the node.
func (s *starter) begin(p *Node) {
	step, crashes := s.next(p.id)
	if !crashes {
		p.Do(func() { s.start(p) })
		return
	}
	done, returned := make(chan struct{}), false
	go func() {
		defer close(done)
		quiet(1)
		p.doom = &doom{run: s.run, step: step, clock: p.Disk().clock}
		p.doom.goroutine, _ = goroutineIDs()
		p.Do(func() { s.start(p) })
		returned = true
	}()
	select {
	case <-done:
	case <-p.crashed:
	}
	if !p.Up() {
		time.Sleep(time.Millisecond) // for its deferred calls
		s.begin(p.net.Start(p.id))
	} else if !returned { // as after t.Fatal
		runtime.Goexit()
	}
}

// A doom is the crash that awaits the goroutine of System.Start.
type doom struct {
	run       *simulation
	step      Step
	goroutine uint64
	clock     int // of the disk at the start
	passed    int
}

// strike precedes a disk operation. At the crash it ends the goroutine, whose deferred calls release the test's locks.
func (m *doom) strike(d *Disk) {
	if caller, _ := goroutineIDs(); m == nil || caller != m.goroutine || d.clock == m.clock && d.node.Up() {
		return
	}
	if m.passed++; m.passed <= m.step.Skip {
		return
	}
	if d.node.Up() {
		m.run.report(Report{Kind: ReportStep, At: m.run.now(), Step: &m.step})
		d.node.net.Crash(d.node.id)
	}
	runtime.Goexit()
}
