package follow

import (
	"encoding/binary"
	"slices"
	"sort"
)

// place is a state of the whole model after some lines, with the way to it.
type place struct {
	at     []*local // by node
	sent   set      // the messages, by number
	before *place
	step   *step   // that led here; nil for an initial state
	sends  []*move // the steps that settle took here
	untold int     // how many steps on the way no line tells
}

// step is a step on the way to a place.
type step struct {
	*move
	line    *Line // that tells it; nil if none does
	ignored bool  // the message has no effect: this is no step of the model
}

// Limits of a search.
const (
	mostPlaces = 500  // that are kept after a line
	mostFilled = 1000 // that steps lead to which the log does not tell, before a line
)

// follower follows one log with one model.
type follower struct {
	*locals
	assumption
	lanes []*lane
	wide  bool   // before each line, and not only where one is not possible otherwise, all nodes may take steps
	later int    // see Result.Late
	cut   string // what kept the search from finding all explanations, if something did

	refusing map[string]string // by action: a bound that has refused an unlogged step
	outside  string            // see outOfRange

	current *Line // the line that is being validated
}

// follow returns the places after some lines, as far as these are possible, and the first line that is not, or nil. A
// line that comes too early waits for others.
func (f *follower) follow(lines []*Line) (at []*place, stuck *Line) {
	for _, l := range f.lanes {
		l.passed = 0
	}
	f.s.Initial(func(state []byte) {
		p := &place{}
		for n := range f.nodes {
			p.at = append(p.at, f.locals.at(n, state))
		}
		at = append(at, f.settle(p))
	})
	var waiting []int // positions in lines
	for k := range lines {
		f.current = lines[k]
		waiting = append(waiting, k)
		for i := 0; i < len(waiting); i++ {
			line := lines[waiting[i]]
			ofNode := func(k int) bool { return f.part(lines[k]) == f.part(line) }
			if slices.ContainsFunc(waiting[:i], ofNode) {
				continue
			}
			if next := f.after(at, line); len(next) > 0 {
				at, waiting, i = next, slices.Delete(waiting, i, i+1), -1
			}
		}
		if len(waiting) > 0 && k-waiting[0] >= window {
			break
		}
	}
	if len(waiting) > 0 {
		return at, lines[waiting[0]]
	}
	return at, nil
}

// after returns the places that a line can lead to. Before it, the line's node may take steps that the log does not
// tell. If that explains nothing, or if wide is set, all nodes may.
func (f *follower) after(at []*place, line *Line) (next []*place) {
	lane := f.lanes[f.part(line)]
	for _, node := range []int{f.part(line), -1} {
		if f.wide {
			node = -1
		}
		from, known := f.filled(at, node), newPlaces()
		lane.passed++
		for _, p := range from {
			f.take(p.at[f.part(line)], line, p.sent.has, func(m *move) {
				if !f.leads(m.to) {
					return
				}
				if q := f.arrive(p, &step{move: m, line: line, ignored: m.idle}); known.add(q) {
					next = append(next, q)
				}
			})
		}
		if next = known.left(next); len(next) > mostPlaces {
			sort.SliceStable(next, func(i, j int) bool { return next[i].untold < next[j].untold })
			f.cut, next = "too many candidate behaviours", next[:mostPlaces]
		}
		if len(next) > 0 {
			return next
		}
		if lane.passed--; node < 0 {
			break
		}
	}
	return nil
}

// take visits the steps from a state of a node that match a line and receive only messages that were sent.
func (f *follower) take(l *local, line *Line, sent func(message int) bool, visit func(*move)) {
	like := f.like(l, line)
	for _, m := range like.moves {
		if m.hears(sent) {
			visit(m)
		}
	}
	for _, m := range slices.Backward(like.ignored) {
		if m.received < 0 || sent(m.received) {
			visit(m)
			break
		}
	}
}

// hears reports whether all that the step receives was sent.
func (m *move) hears(sent func(message int) bool) bool {
	return m.received < 0 || sent(m.received) && !slices.ContainsFunc(m.parts, func(p *move) bool { return !sent(p.received) })
}

// filled returns the places given and those that steps lead to which the log does not tell: steps of one node, or of
// all nodes if node is -1.
func (f *follower) filled(from []*place, node int) []*place {
	known, all := newPlaces(), slices.Clone(from)
	for _, p := range from {
		known.add(p)
	}
	for k := 0; k < len(all); k++ {
		p := all[k]
		for n, l := range p.at {
			if node >= 0 && n != node {
				continue
			}
			f.expand(l)
			for _, m := range l.moves {
				if m.received >= 0 && !p.sent.has(m.received) || !f.untold(m) || !f.leads(m.to) {
					continue
				}
				if q := f.arrive(p, &step{move: m}); known.add(q) {
					all = append(all, q)
				}
			}
		}
		if len(all) > mostFilled {
			f.cut = "too many unlogged steps"
			break
		}
	}
	return all
}

// untold reports whether a step can have been taken without a line that tells it. Bounds limit such steps, but for
// crashes, which a system does not log itself.
func (f *follower) untold(m *move) bool {
	if isCrash(f.m.Actions[m.action]) {
		return f.crashes && !f.tells(m)
	}
	if f.kept != nil && f.m.Actions[m.action].Name == clientRequest {
		if log, _ := f.variable(m.to, "log", m.node); !f.kept.allow(log) {
			return false
		}
	}
	return !f.stops(m) && !f.tells(m)
}

// stops reports whether a bound refuses a step unless it is logged, and records the bound.
func (f *follower) stops(m *move) bool {
	if !m.bound || f.unbounded {
		return false
	}
	if action := f.m.Actions[m.action].Name; !f.tells(m) {
		f.refusing[action] = m.limit
	}
	return true
}

// arrive returns the place that a step leads to.
func (f *follower) arrive(p *place, s *step) *place {
	f.spend(placeCost)
	q := &place{at: slices.Clone(p.at), sent: p.sent.with(s.sent), before: p, step: s, untold: p.untold}
	if s.line == nil {
		q.untold++
	}
	if s.to != s.from {
		q.at[s.to.node] = s.to
		f.settle(q)
	}
	return q
}

// settle takes all steps from a place that only send. A message may always be ignored, so that no explanation is lost
// if it is sent as early as possible.
func (f *follower) settle(p *place) *place {
	for news := true; news; {
		news = false
		for _, l := range p.at {
			f.expand(l)
			f.spend(len(l.sends) / 16)
			for _, m := range l.sends {
				if (m.received < 0 || p.sent.has(m.received)) && !f.stops(m) && !p.sent.hasAll(m.sent) {
					p.sends, p.sent, news = append(p.sends, m), p.sent.with(m.sent), true
				}
			}
		}
	}
	return p
}

// places is a set of places without those that another one covers: one with the same states of all nodes and at least
// the same messages.
type places map[string][]*place

func newPlaces() places { return places{} }

// add adds a place, and reports whether no other covers it.
func (all places) add(p *place) bool {
	var key []byte
	for _, l := range p.at {
		key = binary.LittleEndian.AppendUint32(key, uint32(l.number))
	}
	same := all[string(key)]
	if slices.ContainsFunc(same, func(q *place) bool { return p.sent.within(q.sent) }) {
		return false
	}
	all[string(key)] = append(slices.DeleteFunc(same, func(q *place) bool { return q.sent.within(p.sent) }), p)
	return true
}

// left returns the places of a list that are still in the set.
func (all places) left(of []*place) (left []*place) {
	kept := map[*place]bool{}
	for _, same := range all {
		for _, p := range same {
			kept[p] = true
		}
	}
	return slices.DeleteFunc(of, func(p *place) bool { return !kept[p] })
}
