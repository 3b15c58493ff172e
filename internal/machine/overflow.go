package machine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/codec"
	"github.com/mcheck/mcheck/internal/steps"
)

// This file selects the steps and integers to probe for overflow; probe.go judges them. See README.md.

// Overflow describes a step in which an integer wraps around, or seems to.
type Overflow struct {
	Field string // as traces print it
	Text  string // what happens, and what to do about it
	// Certain is false if a deliberate reset or a modulo operation could have the same effect.
	Certain bool
}

// OverflowDetector finds the overflows that the check of each step (worker.fits) misses: those by multiplication or by
// a large term, and those inside collections. It has its own copies of states, and serves one goroutine.
type OverflowDetector struct {
	m      *Machine
	ints   *codec.Integers
	steps  *steps.Steps // from parent
	trial  *steps.Steps // from altered
	parent stage
	// altered is the parent with other values for an integer.
	altered stage
	found   []Overflow

	tried map[uint64]struct{} // keys of what was probed since Reset
	// An integer that a step replaces is always probed. Others are probed while these budgets last, which count the
	// integers visited: one for peaks, and one for all inputs of a step.
	peakBudget, inputBudget int

	// Lists in the order of Integers.Compare.
	before, after  []codec.Integer // of the parent, and of the successor
	removed, added []codec.Integer // their differences
	peaks          []codec.Integer // the large extremes of each field of the parent
	listed         bool            // after, removed and added are those of the current step
	from, to       []codec.Integer // scratch of run
}

// Limits of the effort.
const (
	maxInputs      = 32 // integers that are probed for one step
	budgetPerBatch = 1 << 10
	budgetPerState = 1 << 3
	thoroughFactor = 1 << 4
)

// NewOverflowDetector returns a detector for the machine's states.
func (m *Machine) NewOverflowDetector() *OverflowDetector {
	return &OverflowDetector{
		m: m, ints: m.integers, steps: steps.New(m.layout, m.actions), trial: steps.New(m.layout, m.actions),
		parent: newStage(m.layout), altered: newStage(m.layout), tried: map[uint64]struct{}{},
	}
}

// Reset begins a batch of so many states. Within a batch, similar steps are probed once. What is found in a batch does
// not depend on earlier ones, and hence not on which goroutine gets it. A thorough batch has larger budgets.
func (d *OverflowDetector) Reset(states int, thorough bool) {
	clear(d.tried)
	budget := budgetPerBatch + budgetPerState*states
	if thorough {
		budget *= thoroughFactor
	}
	d.peakBudget, d.inputBudget = budget, budget
}

// Examine returns the overflows in the steps from an encoded state. The result is valid until the next call.
func (d *OverflowDetector) Examine(state []byte) []Overflow {
	d.found = d.found[:0]
	d.parent.mem.Decode(d.parent.s, state)
	d.before, d.peaks = d.before[:0], d.peaks[:0]
	large := d.ints.SumOfLarge(d.parent.s)
	if large != 0 {
		d.before = d.ints.List(d.before, d.parent.s)
		d.examineFields()
	}
	d.examineSteps(large, int(codec.Hash(state)%uint64(len(d.m.actions))))
	return d.found
}

// examineFields finds the peaks of the parent, and the collections whose values go all the way round.
func (d *OverflowDetector) examineFields() {
	for rest := d.before; len(rest) > 0; {
		values := ofField(rest, rest[0].Field)
		rest = rest[len(values):]
		least, greatest := values[0], values[len(values)-1]
		f := d.field(least)
		if f.Is(codec.Large, greatest.Value) {
			d.peaks = append(d.peaks, greatest)
		}
		if f.Negative(least.Value) && f.Is(codec.Large, least.Value) && least != greatest {
			d.peaks = append(d.peaks, least)
		}
		if f.InSlice && f.Is(codec.NearLimit, greatest.Value) && fullCircle(f, values) {
			d.report(f, false, fmt.Sprintf("%s has values over the whole range from %v to %v",
				nameOf(f), f.Big(least.Value), f.Big(greatest.Value)))
		}
	}
}

// fullCircle reports whether the greatest of a field's sorted values are evenly spaced, and the next in that series
// wraps around to one of the others. That is how a counter ends in a collection that only grows. Probes cannot see it
// there, because every value that a step adds is present already.
func fullCircle(f *codec.IntegerField, values []codec.Integer) bool {
	top := make([]uint64, 0, 4)
	for k := len(values) - 1; k >= 0 && len(top) < cap(top); k-- {
		if !slices.Contains(top, values[k].Value) {
			top = append(top, values[k].Value)
		}
	}
	if len(top) < cap(top) {
		return false
	}
	gap := top[0] - top[1]
	next := codec.Integer{Field: values[0].Field, Value: f.Wrap(top[0] + gap)}
	return top[1]-top[2] == gap && top[2]-top[3] == gap && slices.Contains(values, next)
}

// examineSteps examines the steps from the parent, whose SumOfLarge is large. The action to begin with varies, so that
// the budgets are not always spent on the same ones.
func (d *OverflowDetector) examineSteps(large uint64, first int) {
	defer func() { _ = recover() }() // the search runs the same steps, and reports their panics
	d.steps.From(d.parent.s)
	for a := range d.m.actions {
		for d.steps.Of((first + a) % len(d.m.actions)); d.steps.Next(); {
			if d.steps.Refused < 0 {
				d.examineStep(d.ints.SumOfLarge(d.steps.After) - large)
			}
		}
	}
}

// examineStep probes the current step. change identifies what the step does to large integers, and is 0 if nothing.
func (d *OverflowDetector) examineStep(change uint64) {
	d.listed = false
	key := codec.Mix(uint64(d.steps.Instance), change)
	if change != 0 && d.first(key) {
		d.examineChange()
	}
	// A large integer may also flow into another field, or overflow to its own value.
	for _, in := range d.peaks {
		if d.peakBudget > 0 && d.first(codec.Mix(key+uint64(in.Field), in.Value)) {
			d.peakBudget -= d.probeCost()
			d.list()
			d.probe(in)
		}
	}
}

// examineChange probes a step that adds, removes or changes a large integer.
func (d *OverflowDetector) examineChange() {
	d.list()
	for _, in := range distinct(d.removed) {
		results, f := ofField(d.added, in.Field), d.field(in)
		if len(results) == 0 || d.probe(in) || !f.Is(codec.NearLimit, in.Value) {
			continue
		}
		// The step is disabled for the neighbouring values, so the size of the jump is all there is to go by.
		for _, out := range results {
			if f.FarApart(in.Value, out.Value) {
				d.reportStep(in, out, true, false)
			}
		}
	}
	// A value in the upper half of an unsigned type may be a negative difference of any small integers.
	upper := func(n codec.Integer) bool { return !d.field(n).Signed && n.Value >= d.field(n).Half() }
	if d.inputBudget > 0 && (slices.ContainsFunc(d.added, upper) || slices.ContainsFunc(d.removed, upper)) {
		for _, in := range distinct(d.before) {
			d.inputBudget -= d.probeCost()
			d.probe(in)
		}
	}
}

func (d *OverflowDetector) probeCost() int { return len(d.before) + 8 }

// first reports whether the key is new in this batch.
func (d *OverflowDetector) first(key uint64) bool {
	if _, known := d.tried[key]; known {
		return false
	}
	d.tried[key] = struct{}{}
	return true
}

// list lists the integers before and after the current step.
func (d *OverflowDetector) list() {
	if d.listed {
		return
	}
	if len(d.before) == 0 {
		d.before = d.ints.List(d.before, d.parent.s)
	}
	d.after, d.listed = d.ints.List(d.after, d.steps.After), true
	d.removed, d.added = d.minus(d.removed[:0], d.before, d.after), d.minus(d.added[:0], d.after, d.before)
}

// minus appends the multiset difference of two sorted lists.
func (d *OverflowDetector) minus(out, a, b []codec.Integer) []codec.Integer {
	for _, n := range a {
		for len(b) > 0 && d.ints.Compare(b[0], n) < 0 {
			b = b[1:]
		}
		if len(b) > 0 && b[0] == n {
			b = b[1:]
		} else {
			out = append(out, n)
		}
	}
	return out
}

// ofField returns the part of a sorted list that belongs to a field.
func ofField(list []codec.Integer, field int) []codec.Integer {
	byField := func(n codec.Integer, field int) int { return cmp.Compare(n.Field, field) }
	from, _ := slices.BinarySearchFunc(list, field, byField)
	to, _ := slices.BinarySearchFunc(list, field+1, byField)
	return list[from:to]
}

// distinct returns at most maxInputs different integers of a sorted list, evenly spread over it.
func distinct(list []codec.Integer) []codec.Integer {
	all := slices.Compact(slices.Clone(list))
	if len(all) <= maxInputs {
		return all
	}
	for k := range maxInputs {
		all[k] = all[k*(len(all)-1)/(maxInputs-1)]
	}
	return all[:maxInputs]
}

func (d *OverflowDetector) field(n codec.Integer) *codec.IntegerField { return &d.ints.Fields[n.Field] }

func nameOf(f *codec.IntegerField) string { return cmp.Or(VariableName(f.Path), "the state") }

// reportStep reports that the current step computes out from in. The text has no arguments of the action, since under
// symmetry they may differ from those in a trace.
func (d *OverflowDetector) reportStep(in, out codec.Integer, inPlace, certain bool) {
	action, from, to := d.m.actions[d.steps.Instance.Action()].Name, d.field(in), d.field(out)
	what := fmt.Sprintf("%s sets %s to %v when %s is %v",
		action, nameOf(to), to.Big(out.Value), nameOf(from), from.Big(in.Value))
	if inPlace {
		what = fmt.Sprintf("%s takes %s from %v to %v", action, nameOf(to), from.Big(in.Value), to.Big(out.Value))
	}
	d.report(to, certain, what)
}

func (d *OverflowDetector) report(f *codec.IntegerField, certain bool, what string) {
	text := fmt.Sprintf("possible overflow of %v: %s; %s", f.Type, what, overflowAdvice)
	if certain {
		text = overflowError(what, f.Type)
	}
	d.found = append(d.found, Overflow{Field: nameOf(f), Text: text, Certain: certain})
}

const overflowAdvice = "bound the action or use a larger type, or tag the field `spec:\"" + codec.Wraps +
	"\"` if this is intended"

func overflowError(what string, integerType fmt.Stringer) string {
	return fmt.Sprintf("%s, as an overflow of %v does; %s", what, integerType, overflowAdvice)
}

func (w *worker) NearLimit() bool { return w.integers.Any(codec.NearLimit, w.work) }
func (w *worker) HasLarge() bool  { return w.integers.Any(codec.Large, w.parent) }
