// Package drive tests an implementation against a model, for checktest.Drive. It builds the model's state graph in
// terms of the calls that a driver can make, chooses behaviours that cover it, and runs each on a new system.
//
// The system's state is compared only in part, and the system may choose where the model does. So a run tracks all
// states of the model that agree with what the system has shown, and fails only if none is left. A transition counts as
// covered only if every reading of the run includes it.
package drive

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Config is a checktest.Driver without its types.
type Config struct {
	System, View reflect.Type
	New          func(testing.TB) reflect.Value
	Read         func(system reflect.Value) any
	Actions      map[string]any
	Init, Expect any
	Refuses      []string
	Budget       int
	Timeout      time.Duration
	Seed         uint64
	Deadline     time.Time // of the test; zero if it has none
}

// Defaults of Config.
const (
	defaultBudget  = 20_000
	defaultTimeout = 10 * time.Second
)

// Coverage says what was tested.
type Coverage struct {
	Behaviours, Steps int
	// Transitions counts the model's transitions, and Refusals the calls that its states do not enable.
	Transitions, Refusals Count
	// Actions counts the transitions that include each action, by name. Skipped actions are absent.
	Actions map[string]Count
	// Partial says that the model was too large to build whole, so that the totals are lower bounds.
	Partial bool
	// Stopped names the limit that ended the test while transitions were left to try. It is empty if none did.
	Stopped string
	// Excluded counts the calls that were not made because they may lead beyond a bound or a constraint of the model.
	Excluded int
}

// Count is how many things were covered, of how many.
type Count struct{ Covered, Total int }

// Complete reports whether every transition and refusal within the model's bounds was covered.
func (c *Coverage) Complete() bool {
	return !c.Partial && c.Transitions.Covered == c.Transitions.Total && c.Refusals.Covered == c.Refusals.Total
}

func (c *Count) add(covered bool) {
	c.Total++
	if covered {
		c.Covered++
	}
}

// Result is the outcome of a test.
type Result struct {
	Coverage
	Skipped  []string        // actions
	Possible map[string]bool // the actions that the system may have taken, whether or not the view shows it
	Failure  *Failure        // or nil
}

// tester holds the state of one test.
type tester struct {
	Config
	t     testing.TB
	graph *graph
	views *views

	behaviours, steps int
	slowest           time.Duration // of the calls that returned
	changed           bool          // some step has changed the compared state
}

// Run tests the system: on the given steps if there are any, and otherwise on behaviours that cover the model.
// An error is a fault of the model or of the configuration.
func Run(t testing.TB, model *machine.Model, c Config, steps []string) (r *Result, err error) {
	if c.Budget < 0 || c.Timeout < 0 {
		return nil, errors.New("the driver's Budget and Timeout must not be negative")
	}
	c.Budget, c.Timeout = cmp.Or(c.Budget, defaultBudget), cmp.Or(c.Timeout, defaultTimeout)
	d := &tester{Config: c, t: t}
	if d.graph, err = newGraph(model, &d.Config); err != nil {
		return nil, err
	}
	if d.views, err = newViews(d.graph.model, &d.Config); err != nil {
		return nil, err
	}
	defer d.graph.catch(&err)
	d.graph.explore(&d.Config)
	if len(steps) > 0 {
		return d.repeat(steps)
	}
	failed, stopped := newPlanner(d).cover()
	r = d.result()
	r.Stopped = stopped
	switch {
	case failed != nil:
		r.Failure = d.shrink(failed)
	case d.steps == 0 && stopped != "":
		return nil, fmt.Errorf("nothing was tested before %s", stopped)
	case d.steps == 0:
		return nil, errors.New("nothing was tested: no action of the driver can be called in the initial state")
	case !d.changed && r.Refusals.Covered == 0:
		return nil, fmt.Errorf("nothing was tested: the compared state, a %v, never changed", c.View)
	}
	return r, nil
}

// late reports whether the test's deadline has passed.
func (c *Config) late() bool { return !c.Deadline.IsZero() && time.Now().After(c.Deadline) }

// repetitions is how often given steps are run, since the system may not do the same each time.
const repetitions = 50

// repeat runs the steps with these labels.
func (d *tester) repeat(labels []string) (*Result, error) {
	if first := d.graph.labelled[labels[0]]; first == nil || first.handler != d.graph.init {
		labels = append([]string{d.graph.root.moves[0].call.label}, labels...)
	}
	furthest := 0
	for k := 0; k == 0 || k < repetitions && d.steps < d.Budget && !d.late(); k++ {
		r := d.start(d.Timeout)
		for _, label := range labels {
			c := d.graph.labelled[label]
			if c == nil || !r.allows(c) || !r.step(c) {
				break
			}
		}
		r.finish()
		if r.fault != nil {
			result := d.result()
			result.Failure = r.failure()
			return result, nil
		}
		furthest = max(furthest, len(r.calls))
	}
	if furthest < len(labels) {
		return nil, fmt.Errorf("step %d, %s, is not a call that the model allows there", furthest, labels[furthest])
	}
	return d.result(), nil
}

func (d *tester) result() *Result {
	g := d.graph
	r := &Result{Coverage: Coverage{
		Behaviours: d.behaviours, Steps: d.steps, Actions: map[string]Count{}, Partial: g.partial, Excluded: g.excluded,
	}}
	r.Possible = map[string]bool{}
	counts := make([]Count, len(g.handlers))
	for _, e := range g.edges {
		switch {
		case e.move.refusal:
			r.Refusals.add(e.covered)
		case e.move.from != g.root:
			r.Transitions.add(e.covered)
		}
		var actions []int
		for _, h := range e.hops {
			if a := h.step.Action(); !slices.Contains(actions, a) {
				actions = append(actions, a)
				counts[a].add(e.covered)
			}
			if e.possible {
				r.Possible[g.model.Actions[h.step.Action()].Name] = true
			}
		}
	}
	for a, h := range g.handlers {
		if name := g.model.Actions[a].Name; h.mode == Skip {
			r.Skipped = append(r.Skipped, name)
		} else {
			r.Actions[name] = counts[a]
		}
	}
	return r
}
