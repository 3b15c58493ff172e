package simnet

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"time"
)

// A crash at a random time seldom falls between two disk operations, and never within System.Start, for which the steps
// of a plan wait. This file aims crashes at disk operations. After one in Start the node starts again at once, so that
// the test's other functions never find it half started.

// AtDisk is the Op of a Crash step that awaits a life of a node, after Skip disk operations that follow a change.
const AtDisk = "at the disk"

// A starter runs System.Start for a Cluster.
type starter struct {
	run     *simulation
	start   func(*Node)
	planned []Step
	until   time.Duration // the beginning of the calm quarter
	draws   bool
	starts  uint64
	warns   bool // if Start writes the disk
}

// newStarter takes its steps out of a plan.
func newStarter(r *simulation, plan *Plan, limits Limits) *starter {
	s := &starter{run: r, until: r.now() + limits.Length*3/4}
	plan.Steps = slices.DeleteFunc(plan.Steps, func(step Step) bool {
		if step.Op == AtDisk {
			s.planned = append(s.planned, step)
		}
		return step.Op == AtDisk
	})
	if r.task != nil && scheduled && limits.Crashes {
		s.warns = !r.inStart
		s.draws = r.given() == nil && crashesAtDisk(r.seed, r.inStart)
	}
	return s
}

const slack = 100 * time.Millisecond // shrinking moves a start a little

// next returns the crash that awaits a node that starts now, or nil.
func (s *starter) next(id int) *doom {
	now := s.run.now()
	due := func(step Step) bool { return slices.Contains(step.Nodes, id) && step.At <= now+slack }
	if i := slices.IndexFunc(s.planned, due); i >= 0 {
		step := s.planned[i]
		s.planned = slices.Delete(s.planned, i, i+1)
		return &doom{run: s.run, step: step, until: s.until}
	}
	if s.starts++; !s.draws || chance(s.run.seed, keyStart, keyTaken, s.starts) < 0.5 {
		return nil
	}
	return &doom{
		run: s.run, step: Step{At: now, Do: Crash, Nodes: []int{id}, Op: AtDisk}, until: s.until, start: s.starts,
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
	if !s.run.inStart {
		s.uninterrupted(p)
		p.setDoom(m, false)
		return
	}
	p.setDoom(m, true)
	done, returned := make(chan struct{}), false
	go func() {
		defer close(done)
		quiet(1)
		p.Do(func() { s.start(p) })
		returned = true
		p.setDoom(m, false)
	}()
	select {
	case <-done:
	case <-p.crashed:
	}
	if !p.Up() {
		time.Sleep(time.Millisecond) // in which Start may still return, if another goroutine was at the disk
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

// A doom is the crash that awaits a life of a node.
type doom struct {
	run      *simulation
	step     Step
	until    time.Duration
	starting bool // System.Start has not returned
	clock    int  // of the disk at the start
	passed   int  // the operations since that has changed

	// If visits is set, step.Skip has yet to be drawn.
	visits map[callStack]int
	rate   float64
	start  uint64
}

type callStack [16]uintptr

func (p *Node) setDoom(m *doom, starting bool) {
	hide(1)
	defer hide(-1)
	if p.doom == nil {
		m.clock = p.Disk().writes()
	}
	p.doom, m.starting = m, starting
}

func (m *doom) inStart() bool { return m != nil && m.starting }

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

// strike precedes a disk operation, and crashes a node whose doom is due.
func (d *Disk) strike() {
	hide(1)
	defer hide(-1)
	p, m := d.node, d.node.doom
	if m == nil || d.clock == m.clock || !p.Up() || m.run.now()+slack >= m.until || !m.due() {
		return
	}
	quiet(1)
	defer quiet(-1)
	m.until = 0
	m.run.report(Report{Kind: ReportStep, At: m.run.now(), Step: &m.step})
	pc, _ := callerOf(func(f runtime.Frame) bool { return inDisk(f) || onBehalf(f) })
	f, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	p.Record(Event{Kind: Logged,
		Text: fmt.Sprintf("simnet: the crash precedes the disk operation at %s:%d", path.Base(f.File), f.Line)})
	if m.starting {
		p.net.Crash(p.id)
		return
	}
	now, node := m.run.now(), []int{p.id}
	select { // the goroutine of the plan calls System.Crash. It may be in another Start, which must not wait for long.
	case p.net.provoked <- []Step{{At: now, Do: Crash, Nodes: node}, {At: now + slack/2, Do: Restart, Nodes: node}}:
		time.Sleep(slack / 4)
	default:
	}
}
