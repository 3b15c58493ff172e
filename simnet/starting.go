package simnet

import (
	"fmt"
	"path"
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
	warns   bool // if Start writes the disk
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
	if r.task == nil || !scheduled || !limits.Crashes {
		return s
	}
	s.warns = !r.inStart
	if r.inStart && r.given() == nil && crashesInStart(r.seed) {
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
		s.uninterrupted(p)
		return
	}
	done, returned := make(chan struct{}), false
	go func() {
		defer close(done)
		quiet(1)
		p.doom = &doom{run: s.run, step: step, clock: p.Disk().writes()}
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

// uninterrupted starts a node, and warns if that is a part of its use of the disk which no seed tests.
func (s *starter) uninterrupted(p *Node) {
	before := p.Disk().writes()
	p.Do(func() { s.start(p) })
	if s.warns && p.Disk().writes() != before {
		s.warns = false
		s.run.report(Report{Kind: ReportNote,
			Text: "Start writes the disk, and no crash interrupts it; pass simnet.CrashInStart() to simnet.Test"})
	}
}

// writes returns how often the disk has been changed.
func (v *volume) writes() int {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.clock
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
		pc, _ := callerOf(func(f runtime.Frame) bool { return inDisk(f) || onBehalf(f) })
		f, _ := runtime.CallersFrames([]uintptr{pc}).Next()
		d.node.Record(Event{Kind: Logged,
			Text: fmt.Sprintf("simnet: Start ends before the disk operation at %s:%d", path.Base(f.File), f.Line)})
		d.node.net.Crash(d.node.id)
	}
	runtime.Goexit()
}
