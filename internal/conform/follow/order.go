package follow

import (
	"cmp"
	"math/bits"
	"slices"
)

// This file is for models whose nodes depend on each other by more than messages, so that they are followed all at
// once (see apart.go). One node alone does not show then which lines are late, and the search tries several orders of
// the lines.

// Limits of how many arrangements are tried: so many, and some more for each line. An arrangement that leads to a new
// state takes longer, and counts as several.
const (
	mostArranged    = 200_000
	arrangedPerLine = 50
	newState        = 5
)

// arrangement is some lines in an order in which they are possible: all lines before the first one that is left out,
// and some after it.
type arrangement struct {
	arranged
	before *arrangement
	line   *Line // the last one; nil if the last step is one that the log does not tell
}

type arranged struct {
	at    *local
	first int    // the position of the first line that is left out
	later uint32 // the lines after it that are not, a bit for each
}

// another calls apart with the lines in an order in which more of them are possible. If it finds none, it returns
// order and refused as they are.
func (f *follower) another(lines, order []*Line, refused *Line) ([]*Line, *Line) {
	if f.excess != "" || f.cut != "" && f.told == nothing {
		return order, refused // there are far too many
	}
	cut := f.cut
	f.cut = ""
	other, wrong := f.reorder(lines)
	if wrong == nil || cut == "" && f.cut == "" {
		if order, refused = f.apart(other); refused == nil {
			refused = wrong
		}
	}
	f.cut = cmp.Or(cut, f.cut)
	return order, refused
}

// reorder looks for an order in which the lines are possible, where each may be late, but those of a node stay in
// their order. It returns the longest that it finds and the first line that is not in it, or nil. It tries small
// delays first, of which there are fewer.
func (f *follower) reorder(lines []*Line) (order []*Line, refused *Line) {
	best, left := &arrangement{}, mostArranged+arrangedPerLine*len(lines)
	f.later = 1
	for _, within := range []int{1, 2, 4, 8, 16, window} {
		last, all := f.arrange(lines, within, &left)
		if best.at == nil || last.first > best.first {
			best = last
		}
		if best.first == len(lines) || left <= 0 {
			break
		}
		if f.later = within + 1; all || within == window {
			f.later = 0
			break
		}
	}
	if best.first < len(lines) {
		refused = lines[best.first]
	}
	for a := best; a != nil; a = a.before {
		if a.line != nil {
			order = append(order, a.line)
		}
	}
	slices.Reverse(order)
	return order, refused
}

// arrange returns the arrangement with the most lines before the first one that is left out, where a line is late by
// at most within lines; and whether a greater limit would change nothing.
func (f *follower) arrange(lines []*Line, within int, left *int) (best *arrangement, all bool) {
	known, open := map[arranged]bool{}, []*arrangement(nil)
	add := func(a *arrangement) {
		if known[a.arranged] {
			return
		}
		known[a.arranged], open = true, append(open, a)
		if best == nil || a.first > best.first || a.first == best.first && bits.OnesCount32(a.later) < bits.OnesCount32(best.later) {
			best = a
		}
	}
	f.s.Initial(func(state []byte) { add(&arrangement{arranged: arranged{at: f.at(0, state)}}) })
	all = true
	for len(open) > 0 && best.first < len(lines) && *left > 0 {
		states := f.states
		a := open[len(open)-1]
		open = open[:len(open)-1]
		f.expand(a.at)
		for _, m := range a.at.moves {
			if f.untold(m) {
				add(&arrangement{arranged{m.to, a.first, a.later}, a, nil})
			}
		}
		all = all && a.first+within >= len(lines)-1
		for _, k := range slices.Backward(f.nextOf(lines, a, within)) { // what is added last is looked at first
			f.take(a.at, lines[k], func(int) bool { return true }, func(m *move) {
				next := arranged{m.to, a.first, a.later}
				if k > a.first {
					next.later |= 1 << (k - a.first - 1)
				} else {
					for next.first++; next.later&1 != 0; next.first++ {
						next.later >>= 1
					}
					next.later >>= 1
				}
				add(&arrangement{next, a, lines[k]})
			})
		}
		*left -= 1 + newState*(f.states-states)
	}
	return best, all
}

// nextOf lists the positions of the lines that may be next: of each node the first one that is left.
func (f *follower) nextOf(lines []*Line, a *arrangement, within int) (next []int) {
	for k := a.first; k < min(a.first+within+1, len(lines)); k++ {
		done := k > a.first && a.later>>(k-a.first-1)&1 != 0
		if !done && !slices.ContainsFunc(next, func(n int) bool { return f.names.in(lines[n].Node) == f.names.in(lines[k].Node) }) {
			next = append(next, k)
		}
	}
	return next
}
