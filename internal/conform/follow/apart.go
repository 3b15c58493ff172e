package follow

import "slices"

// This file follows each node by itself, and lets it receive every message that any behaviour of the other nodes may
// have sent. A line that is impossible even so is impossible in the model, and no combinations of nodes' states are
// needed to find that out.

// window is by how many lines the log may be out of order: the threads of a system write to it concurrently.
const window = 32

// statesPerLine limits the search: it visits at most so many states of nodes for each line.
const statesPerLine = 20

// lane is how far the search has come with one node.
type lane struct {
	at      []*local // the states that the node can be in
	filled  []*local // these, and the states that steps lead to which the log does not tell
	known   int      // how many messages to the node there were when filled was computed
	waiting []*Line  // lines that are not possible yet, but may be once other nodes have sent more
	gaps    []*gap
	passed  int // how many of the gaps the search of all nodes together has passed
}

// gap is the time before one of a node's lines, in which the node may take steps that the log does not tell.
type gap struct {
	line  *Line
	in    []*local        // the states that it can be in
	leads map[*local]bool // those of them from which this line and the next ones are possible; nil if all are good
}

// apart follows the lines of each node by itself. It returns the lines in an order in which they are possible,
// which is the log's but for lines that come too early in it, and the first line that is not possible, or nil.
func (f *follower) apart(lines []*Line) (order []*Line, refused *Line) {
	f.lanes = make([]*lane, len(f.nodes))
	f.s.Initial(func(state []byte) {
		for n := range f.lanes {
			if f.lanes[n] == nil {
				f.lanes[n] = &lane{}
			}
			f.lanes[n].at = append(f.lanes[n].at, f.at(n, state))
		}
	})
	f.fill()
	most := statesPerLine * (len(lines) + 1000)
	if f.told == nothing {
		most /= 20
	}
	most += f.states // if this is not the first time
	first := 0       // how many lines had been read when the first of those that wait was
	for k, line := range lines {
		if f.states > most {
			f.cut = "too many states"
			return order, line
		}
		f.current = line
		l := f.lanes[f.part(line)]
		l.waiting = append(l.waiting, line)
		for {
			done := f.progress()
			if len(done) == 0 {
				break
			}
			order = append(order, done...)
		}
		late := f.late()
		if late == nil {
			continue
		}
		if first = slices.Index(lines, late); k-first >= window {
			return order, late
		}
	}
	return order, f.late()
}

// late returns the first line that waits.
func (f *follower) late() (first *Line) {
	for _, l := range f.lanes {
		if len(l.waiting) > 0 && (first == nil || l.waiting[0].Number < first.Number) {
			first = l.waiting[0]
		}
	}
	return first
}

// progress explains lines that wait, as far as it can, and returns them.
func (f *follower) progress() (done []*Line) {
	for _, l := range f.lanes {
		for len(l.waiting) > 0 {
			line, next := l.waiting[0], []*local(nil)
			for _, f.answered = range []bool{false, true} {
				if next == nil {
					next = f.next(l.filled, line)
				}
			}
			if f.answered = false; next == nil {
				break
			}
			l.gaps = append(l.gaps, &gap{line: line, in: l.filled})
			l.at, l.filled, l.waiting, done = next, nil, l.waiting[1:], append(done, line)
			f.fill()
		}
	}
	return done
}

// next returns the states that a line leads to.
func (f *follower) next(from []*local, line *Line) (next []*local) {
	for _, l := range from {
		f.take(l, line, func(int) bool { return true }, func(m *move) {
			f.note(m.sent)
			if !slices.Contains(next, m.to) {
				next = append(next, m.to)
			}
		})
	}
	return next
}

// fill finds the states that each node may reach by steps that the log does not tell, and the messages that it may
// send.
func (f *follower) fill() {
	for news := true; news; {
		news = false
		for n, l := range f.lanes {
			if l.filled == nil || l.known < len(f.messagesTo(n)) {
				l.known, news = len(f.messagesTo(n)), true
				f.fillLane(l)
			}
		}
	}
}

func (f *follower) fillLane(l *lane) {
	l.filled = slices.Clone(l.at)
	seen := map[*local]bool{}
	for _, s := range l.at {
		seen[s] = true
	}
	for k := 0; k < len(l.filled); k++ {
		f.expand(l.filled[k])
		for _, m := range l.filled[k].sends {
			if !f.stops(m) {
				f.note(m.sent)
			}
		}
		for _, m := range l.filled[k].moves {
			if !f.untold(m) {
				continue
			}
			if f.note(m.sent); !seen[m.to] {
				seen[m.to], l.filled = true, append(l.filled, m.to)
			}
		}
		if len(l.filled) >= mostFilled {
			f.cut = "too many unlogged steps"
			return
		}
	}
}

// look sets leads in each gap, from the last one backwards, for the lines given.
func (f *follower) look(lines []*Line) {
	given := map[*Line]bool{}
	for _, line := range lines {
		given[line] = true
	}
	for _, l := range f.lanes {
		var after map[*local]bool // nil if there are no more lines
		for _, g := range slices.Backward(l.gaps) {
			if g.leads = nil; !given[g.line] {
				continue
			}
			g.leads = map[*local]bool{}
			before, left := map[*local][]*local{}, []*local(nil)
			for _, s := range g.in {
				is := s.likeness[g.line]
				if slices.ContainsFunc(is.moves, func(m *move) bool { return after == nil || after[m.to] }) || len(is.ignored) > 0 && (after == nil || after[s]) {
					g.leads[s], left = true, append(left, s)
				}
				for _, m := range s.moves {
					if f.untold(m) {
						before[m.to] = append(before[m.to], s)
					}
				}
			}
			for ; len(left) > 0; left = left[1:] {
				for _, s := range before[left[0]] {
					if !g.leads[s] {
						g.leads[s], left = true, append(left, s)
					}
				}
			}
			after = g.leads
		}
	}
}

// leads reports whether the next lines of its node are possible from a state.
func (f *follower) leads(l *local) bool {
	lane := f.lanes[l.node]
	return lane.passed >= len(lane.gaps) || lane.gaps[lane.passed].leads == nil || lane.gaps[lane.passed].leads[l]
}
