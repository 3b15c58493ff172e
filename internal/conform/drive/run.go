package drive

import (
	"reflect"
	"slices"
	"time"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// run is one behaviour of one system.
type run struct {
	*tester
	process *process
	system  reflect.Value

	states  []*node   // those of the model that agree with the system so far
	calls   []*call   // that were made, starting with Init
	taken   [][]*edge // for each call that succeeded, the edges that agreed with the system
	fault   *Fault    // of the last call, or of the cleanup
	learned bool      // a pending edge was tried
}

// Kind is a kind of fault.
type Kind int

// The kinds of fault. Each of the last three may be in any code of the driver.
const (
	Differs  Kind = iota // the system's state is not one that the model allows
	Refused              // the system refuses a call that the model enables
	Accepted             // the system accepts a call that the model does not enable
	Panicked
	Hung
	Failed // by a method of testing.TB
)

// Fault is what went wrong in a step.
type Fault struct {
	Kind    Kind
	Summary string // a clause
	Detail  string // a diff, an error or a stack; may be empty
}

// start begins a behaviour. Its first call must be one of the root, which creates the system.
func (d *tester) start(timeout time.Duration) *run {
	d.behaviours++
	return &run{tester: d, process: newProcess(d.t, timeout), states: []*node{d.graph.root}}
}

// allows reports whether a call may be made, whichever state the system is in.
func (r *run) allows(c *call) bool {
	return !slices.ContainsFunc(r.states, func(n *node) bool { return r.graph.move(n, c) == nil })
}

// step makes a call that the run allows, and reports whether the system did what the model does.
func (r *run) step(c *call) bool {
	h, args := c.handler, r.graph.arguments(c)
	r.calls = append(r.calls, c)
	if h == r.graph.init {
		r.do("New", func() { r.system = r.New(r.process) })
	} else {
		r.steps++
	}
	var refusal error
	var reason string
	var got any
	r.do(h.name, func() {
		if refusal = h.perform(r.system, args); refusal != nil {
			reason = refusal.Error()
		}
	})
	var possible, taken []*edge
	for _, n := range r.states {
		if m := r.graph.move(n, c); !h.responds() || m.refusal == (refusal != nil) {
			possible = append(possible, m.edges...)
		}
	}
	if r.fault == nil && possible == nil {
		r.fault = &Fault{Kind: Accepted, Summary: "the system accepts a call that the model does not enable"}
		if refusal != nil {
			r.fault = &Fault{Refused, "the system refuses a call that the model enables", reason}
		}
	}
	r.do("Read", func() { got = r.Read(r.system) })
	if r.fault != nil {
		return false
	}
	var states []*node
	reached := map[*node]bool{}
	for _, e := range possible {
		if !r.views.agrees(e.to, got) {
			continue
		}
		taken = append(taken, e)
		if !reached[e.to] {
			reached[e.to], states = true, append(states, e.to)
		}
	}
	if taken == nil {
		r.fault = r.difference(possible, got)
		return false
	}
	r.changed = r.changed || h != r.graph.init && !r.views.agrees(r.states[0], got)
	r.note(c, taken)
	r.states, r.taken = states, append(r.taken, taken)
	for _, n := range states {
		r.graph.expand(n)
	}
	return true
}

// do runs code of the driver, unless something has failed.
func (r *run) do(name string, f func()) {
	if r.fault != nil {
		return
	}
	began := time.Now()
	if r.fault = r.process.do(name, f); r.fault == nil {
		r.slowest = max(r.slowest, time.Since(began))
	}
}

// note records for the planner which outcomes a call had.
func (r *run) note(c *call, taken []*edge) {
	agreed := map[*edge]bool{}
	for _, e := range taken {
		agreed[e] = true
	}
	for _, n := range r.states {
		m := r.graph.move(n, c)
		again := len(m.edges) > 1 && slices.ContainsFunc(m.edges, func(e *edge) bool { return e.seen })
		if again {
			c.handler.repeats++
		}
		for _, e := range m.edges {
			r.learned = r.learned || pending(e)
			if !agreed[e] {
				e.misses++
				continue
			}
			c.handler.varied = c.handler.varied || again && !e.seen
			e.seen = true
		}
	}
}

// maxDiffs limits how many of the allowed states are compared to find the nearest.
const maxDiffs = 100

// difference describes how the system's state differs from the nearest that the model allows.
func (r *run) difference(possible []*edge, got any) *Fault {
	f := &Fault{Kind: Differs, Summary: "the system's state differs from the model's"}
	var diffs []string
	for _, e := range possible[:min(len(possible), maxDiffs)] {
		if diff := r.views.diff(e.to, got); !slices.Contains(diffs, diff) {
			diffs = append(diffs, diff)
		}
	}
	if len(diffs) > 1 {
		f.Summary = "the system's state is none of those that the model allows; this is the nearest"
	} else if possible[0].move.refusal {
		f.Summary = "the model does not enable the call, but the system's state changes"
	}
	nearest := slices.MinFunc(diffs, func(a, b string) int { return changedLines(a) - changedLines(b) })
	f.Summary, f.Detail = f.Summary+" (-model +system)", nearest
	return f
}

func changedLines(diff string) (n int) {
	for k := range len(diff) {
		if (diff[k] == '-' || diff[k] == '+') && (k == 0 || diff[k-1] == '\n') {
			n++
		}
	}
	return n
}

// finish ends the system, and marks the edges that it has certainly taken. Later steps may show which these were.
func (r *run) finish() {
	if fault := r.process.stop(r.fault != nil, r.brief()); r.fault == nil {
		r.fault = fault
	}
	for k := len(r.taken) - 1; k >= 0; k-- {
		for _, e := range r.taken[k] {
			e.possible = true
			e.covered = e.covered || len(r.taken[k]) == 1
		}
		if k > 0 && len(r.taken[k-1]) > 1 {
			from := map[*node]bool{}
			for _, e := range r.taken[k] {
				from[e.move.from] = true
			}
			r.taken[k-1] = slices.DeleteFunc(r.taken[k-1], func(e *edge) bool { return !from[e.to] })
		}
	}
}

// brief returns how long to wait for code that is expected to hang.
func (d *tester) brief() time.Duration { return min(d.Timeout, 100*time.Millisecond+10*d.slowest) }

// Failure is a behaviour in which the system fails.
type Failure struct {
	Fault
	Steps []Step // the first is Init
	Log   string // what the driver logged
	// Found is the number of steps that the behaviour had before it was shrunk, or 0.
	Found int
	// Flaky says that the same steps do not always fail.
	Flaky bool
}

// Step is a call of a behaviour.
type Step struct {
	Label string
	Name  string // Label for people
	// Words describes the model's steps: the call's own, if it says more than the label, and then the automatic ones.
	Words []string
	// Before and After are states of the model. Both are zero if they are not known.
	Before, After machine.Value
}

// failure describes a finished run that has a fault.
func (r *run) failure() *Failure {
	f := &Failure{Fault: *r.fault, Log: r.process.logged()}
	g := r.graph
	var at *node
	for k, c := range r.calls {
		var e *edge
		if k < len(r.taken) {
			e = r.taken[k][max(0, slices.IndexFunc(r.taken[k], func(e *edge) bool { return e.move.from == at }))]
		} else if m := g.move(r.states[0], c); len(m.edges) == 1 && len(r.states) == 1 {
			e = m.edges[0]
		}
		step := Step{Label: c.label, Name: c.name}
		if e != nil {
			at, step.Words, step.After = e.to, g.words(e), g.model.shown(e.to.state)
			if k > 0 {
				step.Before = g.model.shown(e.move.from.state)
			}
		}
		f.Steps = append(f.Steps, step)
	}
	return f
}

// words describes the steps of an edge.
func (g *graph) words(e *edge) (all []string) {
	if e.move.refusal {
		return []string{"not enabled"}
	}
	for _, h := range e.hops {
		g.worker.LoadRaw([]byte(h.from.state))
		text := g.worker.Sentence(h.step, []byte(h.to.state))
		if text == "" {
			text = g.model.states.WithoutChoice(machine.StepName(g.worker, h.step))
		}
		if g.handlers[h.step.Action()].mode == Automatic {
			text = "then " + text
		}
		if text != e.move.call.name {
			all = append(all, text)
		}
	}
	return all
}
