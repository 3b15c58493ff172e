package world

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/mrlab"
)

// slowWork is the Work of the course's tests of parallelism.
const slowWork = time.Second

// calm is the plan that each process runs first. It shows how many operations there are for faults to precede.
var calm = mrlab.Plan{Workers: 3, Work: slowWork}

// Main does the task of a test process.
func Main(t *testing.T, lab Lab) {
	var task mrlab.Task
	if err := json.Unmarshal([]byte(os.Getenv(mrlab.Variable)), &task); err != nil {
		t.Fatalf("%s: %v", mrlab.Variable, err)
	}
	log.SetOutput(io.Discard) // that of net/rpc and log/slog
	if task.Plan != nil {
		w := run(t, lab, *task.Plan, true)
		r := w.summary(task.First)
		if w.finding != nil {
			w.tell(&r)
		}
		send(r)
		return
	}
	first := run(t, lab, calm, false)
	if first.abandoned {
		first.refusal = fmt.Sprintf("a run without faults takes more than %d operations", budget)
	}
	for seed := task.First; seed-task.First < uint64(task.Runs); seed++ {
		w := first
		if w.finding == nil && w.refusal == "" {
			plan := draw(seed, first.counts)
			if task.Course {
				plan = drawCourse(seed)
			}
			w = run(t, lab, plan, false)
		}
		if task.Shrink && w.finding != nil {
			w = shrink(t, w)
		}
		send(w.summary(seed))
	}
}

func send(r mrlab.Report) {
	line, _ := json.Marshal(r) // a Report has only plain data
	fmt.Printf("\n%s%s\n", mrlab.Mark, line)
}

func (w *world) summary(seed uint64) mrlab.Report {
	r := mrlab.Report{Seed: seed, Plan: w.plan, Simulated: w.took, Refusal: w.refusal, Abandoned: w.abandoned}
	r.Harsh = w.harsh()
	if r.Plan.Faults = w.fired; w.finding != nil {
		r.Property, r.Message, r.Guess = w.finding.property, w.finding.text, w.finding.guess.text
	}
	return r
}

// drawCourse returns a plan like the course's crash test. There a third of the calls of Map and Reduce exit, a third
// sleep for less than the timeout, and the work itself takes no time. No task makes a second call.
func drawCourse(seed uint64) mrlab.Plan {
	const tasksPerWorker, tenth = 12, 100 * time.Millisecond
	r := rand.New(rand.NewPCG(seed, 3))
	p := mrlab.Plan{Seed: seed, Workers: 3 + r.IntN(2), Work: 2 * time.Millisecond, Restart: true}
	if seed%4 == 0 { // the other tests have fewer workers, slower tasks and no faults
		p.Workers--
		p.Work = []time.Duration{2 * tenth, slowWork}[r.IntN(2)]
		return p
	}
	for i := range p.Workers * tasksPerWorker {
		f := mrlab.Fault{Slot: 1 + i%p.Workers, Op: opTask, Nth: i / p.Workers}
		switch r.IntN(3) {
		case 0:
			continue
		case 1:
			f.Stall = time.Duration(1+r.IntN(99)) * tenth
		}
		p.Faults = append(p.Faults, f)
	}
	return p
}

// harsh reports whether the run has had a fault that the course's tests never cause.
func (w *world) harsh() bool {
	return slices.ContainsFunc(w.fired, func(f mrlab.Fault) bool {
		inMapInTime := f.Op == opMap && f.Stall+2*w.plan.Work < timeout
		return f.Op != opTask && !inMapInTime
	})
}

// draw returns the plan of a seed. Counts are those of the run without faults.
func draw(seed uint64, counts map[counter]int) mrlab.Plan {
	r := rand.New(rand.NewPCG(seed, 1))
	work := []time.Duration{2 * time.Millisecond, 200 * time.Millisecond, slowWork, slowWork}
	p := mrlab.Plan{Seed: seed, Workers: 2 + r.IntN(3), Work: work[r.IntN(len(work))], Restart: true}
	totals := map[string]int{}
	for c, n := range counts {
		totals[c.op] += n
	}
	ops := []string{opBegin, opReport, opOpen, opCreate, opWrite, opWrite, opClose, opRename, opRemove, opMap, opReduce}
	ops = slices.DeleteFunc(ops, func(op string) bool { return totals[op] == 0 })
	for n := 1 + r.IntN(3); n > 0 && len(ops) > 0; n-- {
		op := ops[r.IntN(len(ops))]
		f := mrlab.Fault{Slot: 1 + r.IntN(p.Workers), Op: op, Nth: r.IntN(1 + totals[op]/p.Workers), Stall: drawStall(r)}
		p.Faults = append(p.Faults, f)
		if f.Stall > timeout && r.IntN(2) == 0 { // a late worker does most harm if it stops again halfway
			op = ops[r.IntN(len(ops))]
			p.Faults = append(p.Faults, mrlab.Fault{Slot: f.Slot, Op: op, Nth: r.IntN(3), Later: true, Stall: drawStall(r)})
		}
	}
	return p
}

// drawStall returns 0 for a crash, a short stall, or one after which the task has probably been reassigned.
func drawStall(r *rand.Rand) time.Duration {
	const tenth = 100 * time.Millisecond
	switch n := r.IntN(8); {
	case n < 3:
		return 0
	case n < 4:
		return time.Duration(1+r.IntN(99)) * tenth
	case n < 7:
		return timeout + time.Duration(1+r.IntN(100))*tenth
	}
	return 2*timeout + time.Duration(r.IntN(200))*tenth
}

// shrink looks for a run with the same symptom that has fewer faults and fewer workers.
func shrink(t *testing.T, best *world) *world {
	try := func(change func(*mrlab.Plan)) bool {
		for roll := range uint64(3) { // without one fault, the others meet another schedule
			p := best.plan
			p.Seed, p.Faults = p.Seed+roll, slices.Clone(best.fired)
			change(&p)
			fmt.Println() // mcheck stops a process that is silent for long
			if w := run(t, best.lab, p, false); w.finding != nil && w.finding.property == best.finding.property {
				best = w
				return true
			}
		}
		return false
	}
	drop := func() {
		for i := len(best.fired) - 1; i >= 0; i = min(i, len(best.fired)) - 1 {
			try(func(p *mrlab.Plan) { p.Faults = slices.Delete(p.Faults, i, i+1) })
		}
	}
	drop()
	r := rand.New(rand.NewPCG(best.plan.Seed, 2))
	// The other faults may only set the stage for two. A run with the course's faults must not get harsher ones.
	for tries := 50; tries > 0 && len(best.fired) > 2 && best.harsh(); tries-- {
		try(func(p *mrlab.Plan) {
			for *p = draw(r.Uint64(), best.counts); len(p.Faults) != 2; {
				*p = draw(r.Uint64(), best.counts)
			}
		})
	}
	for tries := 12; tries > 0 && len(best.fired) > 1; tries-- { // one fault may be enough at another time
		try(func(p *mrlab.Plan) {
			f := p.Faults[r.IntN(len(p.Faults))]
			f.Nth = r.IntN(best.counts[counter{f.Slot, f.Op}])
			p.Faults = []mrlab.Fault{f}
		})
	}
	drop()
	for best.plan.Workers > 2 && try(func(p *mrlab.Plan) { p.Workers-- }) {
		continue
	}
	p := best.plan
	p.Faults, p.Shrunk = best.fired, true
	return run(t, best.lab, p, false)
}
