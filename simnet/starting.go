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

// next returns the crash that awaits a node that starts now, or nil.
func (s *starter) next(id int) *doom {
	const slack = 100 * time.Millisecond // shrinking moves a start a little
	now := s.run.now()
	due := func(step Step) bool { return slices.Contains(step.Nodes, id) && step.At <= now+slack }
	if i := slices.IndexFunc(s.planned, due); i >= 0 {
		step := s.planned[i]
		s.planned = slices.Delete(s.planned, i, i+1)
		return &doom{run: s.run, step: step}
	}
	if s.starts++; now+slack >= s.until || chance(s.run.seed, keyStart, keyTaken, s.starts) < 0.5 {
		return nil
	}
	return &doom{
		run: s.run, step: Step{At: now, Do: Crash, Nodes: []int{id}, Op: InStart}, start: s.starts,
		rate: logUniform(0.02, 0.5, chance(s.run.seed, keyStart, keyLength, s.starts)), visits: map[callStack]int{},
	}
}

// begin starts a node, and again if it crashes meanwhile. What it starts belongs to the node.
func (s *starter) begin(p *Node) {
	m := s.next(p.id)
	if m == nil {
		s.uninterrupted(p)
		return
	}
	m.clock = p.Disk().writes()
	p.setDoom(m)
	done, returned := make(chan struct{}), false
	go func() {
		defer close(done)
		quiet(1)
		p.Do(func() { s.start(p) })
		returned = true
		p.setDoom(nil)
	}()
	select {
	case <-done:
	case <-p.crashed:
	}
	if !p.Up() {
		time.Sleep(time.Millisecond) // in which Start may still return, if another goroutine was at the disk
		acquire(&p.doom)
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

// A doom is the crash that awaits a node until System.Start returns.
type doom struct {
	run    *simulation
	step   Step
	clock  int // of the disk at the start
	passed int // the operations since that has changed

	// If visits is set, step.Skip has yet to be drawn.
	visits map[callStack]int
	rate   float64
	start  uint64
}

type callStack [16]uintptr

func (p *Node) setDoom(m *doom) {
	release(&p.doom)
	hide(1)
	defer hide(-1)
	p.doom = m
}

// due reports whether the crash precedes the caller's operation. The passes of a loop get ever smaller chances, so that
// a crash is likely enough after it, however long it is.
func (m *doom) due() bool {
	if m.passed++; m.visits == nil {
		return m.passed > m.step.Skip
	}
	var stack callStack
	runtime.Callers(3, stack[:])
	m.visits[stack]++
	m.step.Skip = m.passed - 1
	return chance(m.run.seed, keyStart, m.start, uint64(m.passed)) < m.rate/float64(m.visits[stack])
}

// strike precedes a disk operation, and crashes a node whose doom is due. What Start has done so far precedes the next
// start for the race detector.
func (d *Disk) strike() {
	hide(1)
	defer hide(-1)
	m := d.node.doom
	if m == nil {
		return
	}
	if release(&d.node.doom); d.clock == m.clock || !d.node.Up() || !m.due() {
		return
	}
	quiet(1)
	defer quiet(-1)
	m.run.report(Report{Kind: ReportStep, At: m.run.now(), Step: &m.step})
	pc, _ := callerOf(func(f runtime.Frame) bool { return inDisk(f) || onBehalf(f) })
	f, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	d.node.Record(Event{Kind: Logged,
		Text: fmt.Sprintf("simnet: Start ends before the disk operation at %s:%d", path.Base(f.File), f.Line)})
	d.node.net.Crash(d.node.id)
}
