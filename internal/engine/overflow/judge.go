package overflow

import (
	"math/big"
	"slices"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/engine/codec"
)

// Finding is a move that overflows, or may.
type Finding struct {
	Move
	Certain bool // false if a deliberate reset or a remainder could have the same effect
}

// Judge returns the overflows among a sample of moves, the earliest first.
func Judge(sample []Move, fields []codec.IntegerField) (found []Finding) {
	for _, moves := range runs(sample, compareGroup) {
		g := group{moves: moves, from: &fields[moves[0].From], to: &fields[moves[0].To]}
		g.fitLines()
		for _, m := range moves {
			if suspect, certain := g.judge(m); suspect {
				found = append(found, Finding{m, certain})
			}
		}
	}
	sorting.StableFunc(found, func(a, b Finding) int { return compareAge(a.Move, b.Move) })
	return found
}

// group is the moves of one action from one field to one field.
type group struct {
	moves    []Move
	from, to *codec.IntegerField
	lines    []*line
}

// line is a hypothesis about what the action computes: (slope*in + term) / divisor.
type line struct {
	slope, term, divisor *big.Int
	usual                bool // a multiplication that is common enough to be suspected without evidence
	support              int  // inputs for which it gives the observed result without an overflow
	wraps                int  // inputs for which it gives the observed result by an overflow
	chance               int  // support that it has by construction, minus one
}

var (
	one        = big.NewInt(1)
	maxDivisor = big.NewInt(8)
)

// apply returns whether the line leaves the range of the field at m.In (+1 above, -1 below, 0 not), and whether the
// field's arithmetic then gives m.Out.
func (g *group) apply(l *line, m Move) (exit int, matches bool) {
	exact := new(big.Int).Mul(l.slope, g.from.Big(m.In))
	exact.Add(exact, l.term)
	stored := g.to.Big(g.to.Wrap(new(big.Int).And(exact, new(big.Int).SetUint64(^uint64(0))).Uint64()))
	exit = exact.Cmp(stored)
	return exit, stored.Quo(stored, l.divisor).Cmp(g.to.Big(m.Out)) == 0
}

// fitLines finds the lines that the moves suggest, and counts the evidence for each.
func (g *group) fitLines() {
	for _, factor := range []int64{2, 3, 4, 10} {
		g.add(&line{slope: big.NewInt(factor), term: new(big.Int), divisor: one, usual: true})
	}
	for k, m := range g.moves {
		in, out := g.from.Big(m.In), g.to.Big(m.Out)
		if m.Kind != Jump && in.Cmp(out) != 0 {
			g.add(&line{slope: one, term: new(big.Int).Sub(out, in), divisor: one})
		}
		if in.Sign() != 0 && in.Cmp(out) != 0 {
			if ratio := new(big.Rat).SetFrac(out, in); ratio.Denom().Cmp(maxDivisor) <= 0 {
				g.add(&line{slope: ratio.Num(), term: new(big.Int), divisor: ratio.Denom()})
			}
		}
		if m.Kind == Derived {
			continue // most of these are unrelated, and any two lie on a line
		}
		for _, other := range g.moves[:k] {
			// Use neighbours in the sample, and steps that follow each other.
			if other.Kind != Derived && other.In != m.In && (other == g.moves[k-1] || other.Out == m.In || m.Out == other.In) {
				g.addThrough(in, out, g.from.Big(other.In), g.to.Big(other.Out))
			}
		}
	}
}

// addThrough adds the line through two points, if its slope is an integer.
func (g *group) addThrough(x1, y1, x2, y2 *big.Int) {
	slope, rest := new(big.Int).QuoRem(new(big.Int).Sub(y2, y1), new(big.Int).Sub(x2, x1), new(big.Int))
	if rest.Sign() == 0 && slope.Sign() >= 0 {
		term := new(big.Int).Mul(slope, x1)
		l := &line{slope: slope, term: term.Sub(y1, term), divisor: one}
		if slope.Cmp(one) > 0 {
			l.chance = 1
		}
		g.add(l)
	}
}

func (g *group) add(l *line) {
	// The arithmetic fixes a term only up to a multiple of the type's range. Assume x+1, and not x-255.
	if l.slope.Sign() != 0 && l.term.CmpAbs(new(big.Int).SetUint64(g.to.Half())) >= 0 {
		return
	}
	if slices.ContainsFunc(g.lines, func(o *line) bool {
		return o.slope.Cmp(l.slope) == 0 && o.term.Cmp(l.term) == 0 && o.divisor.Cmp(l.divisor) == 0
	}) {
		return
	}
	for _, m := range g.moves {
		if exit, matches := g.apply(l, m); matches && exit == 0 {
			l.support++
		} else if matches {
			l.wraps++
		}
	}
	g.lines = append(g.lines, l)
}

// established reports whether the line fits more moves than it was constructed from.
func (l *line) established() bool { return l.support >= 2+l.chance }

// judge reports whether a move may overflow, and whether it certainly does.
func (g *group) judge(m Move) (suspect, certain bool) {
	if m.Kind != Derived && g.follows(m) {
		return false, false
	}
	fell := g.to.Rank(m.Out) < g.to.Rank(m.In)
	explained, usual := false, false
	for _, l := range g.lines {
		switch exit, matches := g.apply(l, m); {
		case exit == 0:
			// What the action does elsewhere is safe here, as for (x+1) % 200 at 199.
			explained = explained || l.established()
		case m.Kind == Derived:
			sole := l.usual && l.wraps == len(g.moves) && m.Out != 0 && m.Out != m.In
			suspect = suspect || matches && (l.established() || sole)
		case matches && l.support > 0:
			suspect, certain = true, certain || g.certain(l, m)
		case matches:
			usual = usual || l.usual
		case l.established() && l.divisor.Cmp(one) == 0 && m.In != m.Out && fell == (exit > 0):
			suspect = true // the value turns back just where it would leave the type
		}
	}
	if suspect || explained || m.Kind == Derived {
		return suspect, certain
	}
	powerOfTwoToZero := m.Out == 0 && m.In&(m.In-1) == 0
	negated := g.to.Signed && m.Out == -m.In
	return usual || powerOfTwoToZero || m.Kind == Jump && !negated, false
}

// follows reports whether an established line gives the move's result without an overflow, and no line that fits more
// moves gives it with one.
func (g *group) follows(m Move) bool {
	within, wrapped := -1, 0
	for _, l := range g.lines {
		if exit, matches := g.apply(l, m); matches && exit != 0 {
			wrapped = max(wrapped, l.support+l.wraps)
		} else if matches && l.established() && l.slope.Sign() != 0 {
			within = max(within, l.support+l.wraps)
		}
	}
	return within >= wrapped
}

// certain reports whether a move that wraps around on a line can be nothing but an overflow: a signed integer changes
// its sign by a multiplication, or by a term of at most a quarter of its range, and the result is not one that a reset
// would choose. An unsigned integer never qualifies, since a remainder would have the same effect.
func (g *group) certain(l *line, m Move) bool {
	f := g.to
	if !f.Signed || m.Out == 0 || f.Negative(m.In) == f.Negative(m.Out) || l.divisor.Cmp(one) != 0 {
		return false
	}
	if (m.Out == f.Min() || m.Out == f.Max()) && l.wraps < 2 {
		return false
	}
	if l.slope.Cmp(one) == 0 {
		return l.established() && l.term.CmpAbs(new(big.Int).SetUint64(f.Half()/2)) <= 0
	}
	return l.established() && l.slope.Sign() > 0 && l.term.CmpAbs(one) <= 0
}
