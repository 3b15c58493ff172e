package machine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/overflow"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file lists how steps change large integers; package overflow judges that. See README.md.

// Overflow describes a step in which an integer wraps around, or seems to.
type Overflow struct {
	Field string // as traces print it
	Text  string // what happens, and what to do about it
	// Certain is false if a deliberate reset or a modulo operation could have the same effect.
	Certain bool
	Depth   int    // of the state before the step
	Parent  uint32 // the ordinal of that state
}

// OverflowDetector collects the evidence for overflows that the check of each step (worker.fits) misses: those by
// multiplication or by a large term, and those inside collections. It has its own copies of states, and serves one
// goroutine.
type OverflowDetector struct {
	m       *Machine
	ints    *codec.Integers
	steps   *steps.Steps // from parent
	parent  stage
	state   []byte // the encoding of parent
	moves   []overflow.Move
	found   []Overflow
	enabled int // the number of steps from parent

	tried map[uint64]struct{} // keys of the steps examined since Reset
	// A step that changes a large integer is always examined. Others are examined while this budget lasts, which
	// counts the integers visited.
	budget int

	// Lists in the order of Integers.Compare.
	before, after  []codec.Integer // of the parent, and of the successor
	removed, added []codec.Integer // their differences
	peaks          []codec.Integer // the large extremes of each field of the parent
}

// Limits of the effort.
const (
	maxInputs      = 8 // values of one field that are paired for one step
	budgetPerBatch = 1 << 10
	budgetPerState = 1 << 3
	thoroughFactor = 1 << 4
)

// NewOverflowDetector returns a detector for the machine's states.
func (m *Machine) NewOverflowDetector() *OverflowDetector {
	return &OverflowDetector{
		m: m, ints: m.integers, steps: steps.New(m.layout, m.actions), parent: newStage(m.layout),
		tried: map[uint64]struct{}{},
	}
}

// Reset begins a batch of so many states. Within a batch, similar steps are examined once. What is found in a batch
// does
// not depend on earlier ones, and hence not on which goroutine gets it. A thorough batch has a larger budget.
func (d *OverflowDetector) Reset(states int, thorough bool) {
	clear(d.tried)
	d.budget = budgetPerBatch + budgetPerState*states
	if thorough {
		d.budget *= thoroughFactor
	}
}

// Examine returns the moves of the steps from an encoded state, without their depth and parent, and the overflows that
// the state itself shows. Both are valid until the next call.
func (d *OverflowDetector) Examine(state []byte) ([]overflow.Move, []Overflow) {
	d.moves, d.found = d.moves[:0], d.found[:0]
	d.state = state
	d.parent.mem.Decode(d.parent.s, state)
	d.before, d.peaks = d.before[:0], d.peaks[:0]
	large := d.ints.SumOfLarge(d.parent.s)
	if large != 0 {
		d.before = d.ints.List(d.before, d.parent.s)
		d.examineFields()
	}
	d.enabled = 0
	d.examineSteps(large, int(codec.Hash(state)%uint64(len(d.m.actions))))
	return d.moves, d.found
}

// Repeatable reports whether the state that was examined last has the same number of steps when they are run again.
// Otherwise the additional run of Examine could hide impure code from the search's own checks.
func (d *OverflowDetector) Repeatable() (same bool) {
	defer func() { same = recover() != nil || same }() // the search runs the same steps, and reports their panics
	n := 0
	d.parent.mem.Decode(d.parent.s, d.state)
	d.steps.From(d.parent.s)
	for a := range d.m.actions {
		for d.steps.Of(a); d.steps.Next(); {
			n++
		}
	}
	return n == d.enabled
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
			d.found = append(d.found, newOverflow(f, false, fmt.Sprintf("%s has values over the whole range from %v to %v",
				nameOf(f), f.Big(least.Value), f.Big(greatest.Value))))
		}
	}
}

// fullCircle reports whether the greatest of a field's sorted values form an arithmetic or geometric series,
// whose next term wraps around to one of the others. That is how a counter ends in a collection that only grows.
// Moves do not show it there, because every value that a step adds is present already.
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
	has := func(v uint64) bool {
		return slices.Contains(values, codec.Integer{Field: values[0].Field, Value: f.Wrap(v)})
	}
	if gap := top[0] - top[1]; top[1]-top[2] == gap && top[2]-top[3] == gap {
		return has(top[0] + gap)
	}
	factor := top[0] / max(top[1], 1)
	return top[0] == factor*top[1] && top[1] == factor*top[2] && top[2] == factor*top[3] && has(top[0]*factor)
}

// examineSteps examines the steps from the parent, whose SumOfLarge is large. The action to begin with varies, so that
// the budget is not always spent on the same ones.
func (d *OverflowDetector) examineSteps(large uint64, first int) {
	defer func() { _ = recover() }() // the search runs the same steps, and reports their panics
	d.steps.From(d.parent.s)
	for a := range d.m.actions {
		for d.steps.Of((first + a) % len(d.m.actions)); d.steps.Next(); {
			if d.enabled++; d.steps.Refused < 0 {
				d.examineStep(d.ints.SumOfLarge(d.steps.After) - large)
			}
		}
	}
}

// examineStep lists the moves of the current step. change identifies what the step does to large integers, and is 0 if
// nothing.
func (d *OverflowDetector) examineStep(change uint64) {
	key := codec.Mix(uint64(d.steps.Instance), change)
	if change == 0 || !d.first(key) {
		// A large integer may also flow into a small one, or overflow to its own value.
		for _, in := range d.peaks {
			key = codec.Mix(key+uint64(in.Field), in.Value)
		}
		if len(d.peaks) == 0 || d.budget <= 0 || !d.first(key) {
			return
		}
		d.budget -= len(d.before) + 8
	}
	d.list()
	for rest := d.added; len(rest) > 0; {
		results := ofField(rest, rest[0].Field)
		rest = rest[len(results):]
		replaced := distinct(ofField(d.removed, results[0].Field))
		for _, out := range distinct(results) {
			for _, in := range replaced {
				d.replacement(in, out)
			}
			for _, in := range d.peaks {
				if in.Field != out.Field || len(replaced) == 0 {
					d.move(in, out, overflow.Derived)
				}
			}
		}
	}
	for _, in := range d.peaks {
		if len(ofField(d.added, in.Field))+len(ofField(d.removed, in.Field)) == 0 {
			d.move(in, in, overflow.Derived)
		}
	}
}

// replacement records that the current step replaces in by out, unless both are small or out is a copy.
func (d *OverflowDetector) replacement(in, out codec.Integer) {
	f := d.field(in)
	large := f.Is(codec.Large, out.Value)
	copied := func(n codec.Integer) bool { return n.Value == out.Value && n.Field != out.Field }
	switch {
	case !large && !f.Is(codec.Large, in.Value):
	case large && slices.ContainsFunc(d.before, copied):
		d.move(in, out, overflow.Derived)
	case f.FarApart(in.Value, out.Value):
		d.move(in, out, overflow.Jump)
	case f.Rank(out.Value) > f.Rank(in.Value):
		d.move(in, out, overflow.Rise)
	default:
		d.move(in, out, overflow.Fall)
	}
}

func (d *OverflowDetector) move(in, out codec.Integer, kind overflow.Kind) {
	d.moves = append(d.moves, overflow.Move{
		Action: d.steps.Instance.Action(), From: in.Field, To: out.Field, Kind: kind, In: in.Value, Out: out.Value,
	})
}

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
	if len(d.before) == 0 {
		d.before = d.ints.List(d.before, d.parent.s)
	}
	d.after = d.ints.List(d.after, d.steps.After)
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

// Overflows judges a sample of moves, and returns the overflows, the earliest first. The texts have no arguments of
// actions, since under symmetry they may differ from those in a trace.
func (m *Machine) Overflows(sample []overflow.Move) (all []Overflow) {
	for _, found := range overflow.Judge(m.withoutSentinels(sample), m.integers.Fields) {
		action, from, to := m.actions[found.Action].Name, &m.integers.Fields[found.From], &m.integers.Fields[found.To]
		in, out := from.Big(found.In), to.Big(found.Out)
		what := fmt.Sprintf("%s takes %s from %v to %v", action, nameOf(to), in, out)
		if found.Kind == overflow.Derived {
			what = fmt.Sprintf("%s sets %s to %v when %s is %v", action, nameOf(to), out, nameOf(from), in)
		}
		o := newOverflow(to, found.Certain, what)
		o.Depth, o.Parent = found.Depth, found.Parent
		all = append(all, o)
	}
	return all
}

// withoutSentinels leaves out the moves to and from a value that means "none". A field that also takes the value below
// its greatest counts down from there, and has no such value.
func (m *Machine) withoutSentinels(sample []overflow.Move) []overflow.Move {
	countsDown := map[int]bool{}
	for _, move := range sample {
		countsDown[move.To] = countsDown[move.To] || move.Out == m.integers.Fields[move.To].Max()-1
	}
	isSentinel := func(field int, value uint64) bool {
		f := &m.integers.Fields[field]
		return f.HasSentinel && value == f.Max() && !countsDown[field]
	}
	return slices.DeleteFunc(slices.Clone(sample), func(move overflow.Move) bool {
		return isSentinel(move.From, move.In) || isSentinel(move.To, move.Out)
	})
}

func newOverflow(f *codec.IntegerField, certain bool, what string) Overflow {
	text := fmt.Sprintf("possible overflow of %v: %s; %s", f.Type, what, overflowAdvice)
	if certain {
		text = overflowError(what, f.Type)
	}
	return Overflow{Field: nameOf(f), Text: text, Certain: certain}
}

const overflowAdvice = "guard or bound the action, use a larger or a signed type, or tag the field `spec:\"" +
	codec.Wraps + "\"` if this is intended"

func overflowError(what string, integerType fmt.Stringer) string {
	return fmt.Sprintf("%s, as an overflow of %v does; %s", what, integerType, overflowAdvice)
}

func (w *worker) NearLimit() bool { return w.integers.Any(codec.NearLimit, w.work) }
func (w *worker) HasLarge() bool  { return w.integers.Any(codec.Large, w.parent) }
