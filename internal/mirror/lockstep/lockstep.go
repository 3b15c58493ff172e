// Package lockstep tests that every step of a Go model is a step of its TLA+ module, at sizes too large to search.
//
// It takes seeded random walks of the model, and keeps the module's state beside the model's. For each step, Next must
// have a successor that equals the model's next state in every field, messages included. The module's state is
// converted to the shape of the model's, and not the reverse, so that no field of the model can be left out unnoticed.
package lockstep

import (
	"cmp"
	"context"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/phase"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
)

// Options configures the walks.
type Options struct {
	Steps    int // of all walks together
	Seed     uint64
	Favoured []string // actions to take more often
	// Scripts are the labels of behaviours with which some walks begin. All steps from their last states are compared.
	Scripts [][]string
	// Original, unless it is nil, is a model whose fields the conversion is known to cover.
	Original *machine.Model
	// Persistent goes on with other walks after a mismatch that an encoding may explain, to find a clearer one.
	Persistent bool

	visit func(base) // unless it is nil, gets the states of the walks
}

// Result is the outcome of the walks.
type Result struct {
	Steps    int             // that both sides took
	Mismatch *Mismatch       // or nil
	Taken    map[string]bool // the actions of those steps
	// Converted and Omitted list the fields that the original lacks, by whether the module ever had a value for them.
	Converted, Omitted []Field
}

type run struct {
	walker  *walker
	module  *Module
	matcher *matcher
	result  Result
	// matched has the actions of which both sides have taken a step, and missed the first mismatch of each.
	matched map[string]bool
	missed  map[string]*Mismatch
	changed map[string]bool // the paths of the fields that a matched step has changed; nil unless Persistent
}

// Run takes the walks, until the first step that the module lacks. The error is a *ConversionError if a field's
// value cannot be computed from the module's state.
func Run(ctx context.Context, model *machine.Model, module *Module, opts Options) (_ *Result, err error) {
	r := &run{module: module, matcher: newMatcher(model, opts.Original, module)}
	r.matched, r.missed = map[string]bool{}, map[string]*Mismatch{}
	if opts.Persistent {
		r.changed = map[string]bool{}
	}
	failure := limit.Call(func() {
		if r.walker, err = newWalker(model, opts); err != nil {
			return
		}
		for left := opts.Steps; left > 0 && err == nil && !r.decided(opts); {
			phase.Report(ctx, phase.Progress{Label: "comparing", Done: opts.Steps - left, Total: opts.Steps, Unit: "steps"})
			w := r.walker.next()
			left -= len(w.steps) + 1
			err = r.follow(ctx, w)
		}
	})
	if failure != nil {
		return nil, failure
	}
	r.result.Taken = r.matched
	r.matcher.root.collect(&r.result)
	return &r.result, err
}

// decided reports whether further walks would add nothing.
func (r *run) decided(opts Options) bool {
	x := r.result.Mismatch
	return x != nil && (!opts.Persistent || x.Behaviour == nil || x.Disabled)
}

// judge makes the clearest mismatch that of the result, given what is now known of an action.
func (r *run) judge(action string, x *Mismatch) {
	if x == nil {
		return
	}
	untested := func(path string) bool { return !r.changed[path] }
	x.Familiar = r.matched[action] && x.Omitted == nil && x.paths != nil && !slices.ContainsFunc(x.paths, untested)
	if best := r.result.Mismatch; best == nil || x.clearerThan(best) {
		r.result.Mismatch = x
	}
}

// clearerThan reports whether x points to the difference between the model and the module better than other does.
func (x *Mismatch) clearerThan(other *Mismatch) bool {
	return !other.Disabled && (x.Disabled || x.Familiar && !other.Familiar || x.Alike && !other.telling())
}

// follow repeats a walk in the module. Several of its states may fit, if it has variables that the model lacks.
func (r *run) follow(ctx context.Context, w walk) error {
	start := r.walker.view(w.start)
	states := r.matcher.fitting(start, r.module.initial)
	if states == nil {
		r.result.Mismatch = r.matcher.nearest(start, r.module.initial)
		return r.matcher.err
	}
	from := w.start
	r.visit(from, states)
	for k, s := range w.steps {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		var next []eval.State
		for _, taken := range append(slices.Clip(s.siblings), s) {
			fitting, x, err := r.take(states, taken)
			if err != nil {
				return err
			}
			action := r.walker.action(taken)
			if x != nil {
				x.Behaviour = r.walker.labels(w.start, append(w.steps[:k:k], taken))
				r.missed[action] = cmp.Or(r.missed[action], x)
				r.judge(action, x)
				return nil
			}
			next, r.matched[action] = fitting, true
			if r.changed != nil {
				addChanges(r.walker.view(from), r.walker.view(taken.to), "", r.changed)
			}
			r.judge(action, r.missed[action])
			r.result.Steps++
		}
		states, from = next, s.to
		r.visit(from, states)
	}
	return nil
}

func (r *run) visit(ours string, theirs []eval.State) {
	if visit := r.walker.opts.visit; visit != nil && theirs != nil {
		visit(base{ours, theirs[0]})
	}
}

// take returns the successors that fit a step of the model, or else the mismatch.
func (r *run) take(from []eval.State, s step) ([]eval.State, *Mismatch, error) {
	after := r.walker.view(s.to)
	own, others := r.module.actionsFor(r.walker.action(s))
	var likeliest []eval.State
	for k, actions := range [][]*eval.Action{own, others} {
		successors, err := r.module.successors(from, actions)
		if err != nil {
			return nil, nil, err
		}
		if fitting := r.matcher.fitting(after, successors); fitting != nil || r.matcher.err != nil {
			return fitting, nil, r.matcher.err
		}
		if k == 0 || own == nil {
			likeliest = successors
		}
	}
	// The module may also stay where it is, which is nearest if its guard is false.
	x := r.matcher.nearest(after, slices.Concat(likeliest, from))
	x.Disabled = likeliest == nil && x.Omitted == nil
	return nil, x, r.matcher.err
}
