package machine

import (
	"math/big"
	"slices"

	"github.com/mcheck/mcheck/internal/codec"
)

// This file decides whether a step overflows. The values before and after a step do not show how the result was
// computed, so the step is repeated with neighbouring values of one integer, the input. An assignment gives the same
// result each time. Arithmetic gives results on a line, and if it has wrapped around, the line is far from the origin.

// line is a result of a step as a function of an input: slope*input + intercept.
type line struct {
	in, out codec.Integer // as in the step itself
	slope   int64
	inPlace bool // out replaces in
}

// probe repeats the current step with neighbours of an input, and reports the overflows that this shows. It returns
// false if the step is not enabled for any neighbour.
func (d *OverflowDetector) probe(in codec.Integer) (enabled bool) {
	for _, direction := range []int64{-1, 1} {
		near, ok := d.runAt(in, big.NewInt(direction))
		if enabled = enabled || ok; len(near) == 0 || slices.Equal(near, d.added) {
			continue
		}
		d.judgeJump(in, near)
		far, _ := d.runAt(in, big.NewInt(2*direction))
		for _, one := range distinct(near) {
			f := d.field(one)
			for _, two := range distinct(ofField(far, one.Field)) {
				outer := f.Distance(two.Value, one.Value) * -direction
				for _, out := range ofField(d.after, one.Field) {
					// Tolerate what rounding and squaring add: x*3/2 has the slopes 1 and 2.
					inner := f.Distance(one.Value, out.Value) * -direction
					if bend := inner - outer; inner != 0 && outer != 0 && -2 <= bend && bend <= 2 {
						d.judge(in, out, inner, outer)
					}
				}
			}
		}
	}
	return enabled
}

// judgeJump reports an overflow if the step takes in to the other end of the range, and a neighbour of in to just
// before the point where the type wraps around. That needs no line: it also covers rounding, as in (x + 4) &^ 3.
func (d *OverflowDetector) judgeJump(in codec.Integer, near []codec.Integer) {
	const maxGap = 8
	f := d.field(in)
	for _, out := range ofField(d.added, in.Field) {
		term, limit := f.Distance(in.Value, out.Value), int64(f.Half()/2)
		if term < -limit || term > limit || !f.FarApart(in.Value, out.Value) || !slices.Contains(d.removed, in) {
			continue
		}
		for _, other := range ofField(near, in.Field) {
			gap := f.Distance(other.Value, out.Value)
			if -maxGap <= gap && gap <= maxGap && f.FarApart(other.Value, out.Value) {
				d.reportStep(in, out, true, false)
			}
		}
	}
}

// judge reports an overflow if out, which changes with in at these two slopes, has wrapped around.
func (d *OverflowDetector) judge(in, out codec.Integer, slope, nextSlope int64) {
	inPlace := in.Field == out.Field && slices.Contains(d.removed, in) && slices.Contains(d.added, out)
	if slope == nextSlope {
		d.judgeLine(line{in, out, slope, inPlace})
		return
	}
	// The step multiplies by more than 1, and yet the value moves towards zero or beyond.
	f := d.field(in)
	fell := f.Rank(out.Value) < f.Rank(in.Value)
	if inPlace && min(slope, nextSlope) > 0 && f.Is(codec.Large, in.Value) && fell != f.Negative(in.Value) {
		d.reportStep(in, out, true, false)
	}
}

func (d *OverflowDetector) judgeLine(l line) {
	if l.slope == 1 && l.in.Value == l.out.Value {
		return // a copy
	}
	f, slope := d.field(l.out), big.NewInt(l.slope)
	intercept := new(big.Int).Mul(slope, d.field(l.in).Big(l.in.Value))
	intercept.Sub(f.Big(l.out.Value), intercept)

	// Modular arithmetic fixes the intercept only up to a multiple of the type's range. Assume that the model has the
	// smallest: x+1 and not x-255.
	low, high := f.Big(f.Min()), f.Big(f.Max())
	if !f.Signed && l.slope > 0 {
		high.SetUint64(f.Half())
		low.Sub(big.NewInt(1), high)
	}
	above := intercept.Cmp(low) < 0 // the true result is above the range
	if !above && intercept.Cmp(high) <= 0 || d.isOperand(l, intercept) {
		return
	}

	// Find the two neighbouring inputs between which the result wraps around.
	room, direction := f.Max()-l.out.Value, big.NewInt(int64(slope.Sign()))
	if above {
		room = f.Rank(l.out.Value)
		direction.Neg(direction)
	}
	inside := new(big.Int).SetUint64(room)
	inside.Quo(inside, new(big.Int).Abs(slope)).Mul(inside, direction)
	switch {
	case d.follows(l, new(big.Int).Add(inside, direction)):
		d.reportStep(l.in, l.out, l.inPlace, d.certain(l, intercept))
	case l.inPlace && !d.avoidsWrap(l, inside, direction):
		d.reportStep(l.in, l.out, true, false)
	}
}

// avoidsWrap reports whether the model leaves the line exactly where it would wrap around, after the offset inside: by
// a guard, as in if x >= 200 { x -= 200 }, or for a parallel line, as in (x + 1) % 200.
func (d *OverflowDetector) avoidsWrap(l line, inside, direction *big.Int) bool {
	if !d.follows(l, inside) {
		return false
	}
	offset := new(big.Int).Add(inside, direction)
	results, enabled := d.runAt(l.in, offset)
	next, _ := d.runAt(l.in, offset.Add(offset, direction))
	return !enabled || slices.ContainsFunc(ofField(results, l.out.Field), func(n codec.Integer) bool {
		n.Value = d.field(n).Wrap(n.Value + uint64(l.slope*direction.Int64()))
		return slices.Contains(next, n)
	})
}

// isOperand reports whether the intercept is another integer of the parent: the step adds or subtracts two variables.
func (d *OverflowDetector) isOperand(l line, intercept *big.Int) bool {
	return slices.ContainsFunc(d.before, func(n codec.Integer) bool {
		return n.Value != l.in.Value && (n.Field != l.in.Field || intercept.Sign() > 0) &&
			d.field(n).Big(n.Value).CmpAbs(intercept) == 0
	})
}

// certain reports whether a line that wraps around can be nothing but an overflow: a signed integer changes its sign
// by a multiplication, or by a term of at most a quarter of its range, and so do its neighbours on both sides. An
// unsigned integer never qualifies, since a reset to 0 or a remainder would have the same effect.
func (d *OverflowDetector) certain(l line, intercept *big.Int) bool {
	f := d.field(l.out)
	if !l.inPlace || !f.Signed || l.slope < 0 || f.Negative(l.in.Value) == f.Negative(l.out.Value) {
		return false
	}
	limit := int64(f.Half() / 2)
	if l.slope > 1 {
		limit = 1
	}
	if term := f.Distance(0, lowBits(intercept)); term < -limit || term > limit {
		return false
	}
	return d.follows(l, big.NewInt(-1)) && d.follows(l, big.NewInt(1))
}

// follows reports whether the step is enabled with the input moved by offset, and has its result on the line.
func (d *OverflowDetector) follows(l line, offset *big.Int) bool {
	_, enabled := d.runAt(l.in, offset)
	l.out.Value = d.field(l.out).Wrap(l.out.Value + uint64(l.slope)*lowBits(offset))
	return enabled && slices.Contains(d.to, l.out)
}

// lowBits returns n modulo 2^64.
func lowBits(n *big.Int) uint64 {
	return new(big.Int).And(n, new(big.Int).SetUint64(^uint64(0))).Uint64()
}

// runAt repeats the current step with offset added to the input. It returns the integers that the step adds, and leaves
// all of the successor's in d.to. A large value changes in every field that has it, so that guards such as
// m.Term == n.Term still hold.
func (d *OverflowDetector) runAt(in codec.Integer, offset *big.Int) (added []codec.Integer, enabled bool) {
	f := d.field(in)
	moved := new(big.Int).Add(f.Big(in.Value), offset)
	value := lowBits(moved)
	if f.Big(f.Wrap(value)).Cmp(moved) != 0 {
		return nil, false
	}
	defer func() { _ = recover() }() // the state may be unreachable, so a panic is not the model's fault
	large := f.Is(codec.Large, in.Value)
	d.altered.mem.Copy(d.altered.s, d.parent.s)
	d.ints.Replace(d.altered.s, func(n codec.Integer) bool { return n == in || large && n.Value == in.Value }, value)
	d.trial.From(d.altered.s)
	if !d.trial.Take(d.steps.Instance) {
		return nil, false
	}
	d.from, d.to = d.ints.List(d.from, d.altered.s), d.ints.List(d.to, d.trial.After)
	return d.minus(nil, d.to, d.from), true
}
