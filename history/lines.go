package history

import (
	"encoding/binary"
	"slices"
)

// lines say which calls have to wait for others: in a sequential history each client has a line, and in a serializable
// one each call has one for itself. Calls without an answer wait, and no other waits for them.
type lines struct {
	of    [][]*call        // the answered calls
	place map[*call]spot   // of all calls
	quiet map[*call]bool   // the answered calls that change no state that is known
	needs map[*call][]need // of the answered calls, if all states are known

	last   moment // for which urgent was asked
	answer *call
}

// spot is a line, and how many answered calls come before in it. No call waits for one that is aside.
type spot struct {
	line, before int
	aside        bool
	after        []spot // what else comes before, in other lines
}

// newLines lets calls stand in line. Turns say that none has taken effect.
func newLines(t *total) (l *lines, turns string) {
	l = &lines{place: map[*call]spot{}, quiet: map[*call]bool{}, needs: map[*call][]need{}, last: moment{after: -1}}
	for k, c := range t.calls {
		line := k
		if t.consistency == Sequential {
			line = c.client
		}
		for len(l.of) <= line {
			l.of = append(l.of, nil)
		}
		l.place[c] = spot{line: line, before: len(l.of[line]), aside: !c.Answered()}
		if c.Answered() {
			l.of[line] = append(l.of[line], c)
			l.quiet[c] = t.idle(c)
		}
	}
	by := map[access][]*call{}
	for _, c := range slices.Concat(t.calls, t.others) {
		for _, s := range c.steps {
			by[s] = append(by[s], c)
		}
	}
	if t.explore(t.limits, 3_000_000) {
		for _, c := range t.calls {
			if c.Answered() && !c.Refused && !t.always(c) {
				l.needs[c] = t.needs(c, by)
			}
		}
	}
	return l, l.begin()
}

// begin returns the turns when no call has taken effect.
func (l *lines) begin() string { return string(make([]byte, 4*len(l.of))) }

// inSuccession lets the calls of each client stand in line, if some client called at the very time of an answer that it had: then
// its calls have an order that real time does not tell. It returns nil if there is none. A client that goes on before it has an
// answer has several lines.
func inSuccession(calls []*call) *lines {
	l, own, tied := &lines{place: map[*call]spot{}}, map[int][]int{}, false
	for _, c := range calls {
		at, found := spot{aside: !c.Answered()}, false
		for _, line := range own[c.client] {
			before := l.of[line]
			for len(before) > 0 && !before[len(before)-1].before(c) {
				before = before[:len(before)-1]
			}
			touches := len(before) > 0 && before[len(before)-1].Return == c.Call
			touches = touches || len(before) > 0 && before[len(before)-1].earlierPart(c.Operation)
			if !found && !at.aside && len(before) == len(l.of[line]) {
				at.line, at.before, found = line, len(before), true
			} else if touches {
				at.after = append(at.after, spot{line: line, before: len(before)})
			}
			tied = tied || touches
		}
		if !found && !at.aside {
			at.line = len(l.of)
			l.of, own[c.client] = append(l.of, nil), append(own[c.client], at.line)
		}
		if l.place[c] = at; !at.aside {
			l.of[at.line] = append(l.of[at.line], c)
		}
	}
	if !tied {
		return nil
	}
	return l
}

// need is the first access of a call to an object, and the calls that could make it possible.
type need struct {
	access
	from []*call
}

// needs returns what a call needs of calls by their steps.
func (o *objects) needs(c *call, by map[access][]*call) (needs []need) {
	for k, s := range c.steps {
		if slices.ContainsFunc(c.steps[:k], func(earlier access) bool { return earlier.object == s.object }) {
			continue
		}
		n := need{access: s}
		for _, maker := range o.makers(s.step) {
			for _, other := range by[access{s.object, maker}] {
				if other != c {
					n.from = append(n.from, other)
				}
			}
		}
		needs = append(needs, n)
	}
	return needs
}

func taken(turns string, line int) int {
	return int(binary.LittleEndian.Uint32([]byte(turns[4*line : 4*line+4])))
}

// turn counts a call, if it is its turn.
func (l *lines) turn(turns string, c *call) (string, bool) {
	at := l.place[c]
	waits := func(s spot) bool { return taken(turns, s.line) < s.before }
	if waits(at) || slices.ContainsFunc(at.after, waits) {
		return "", false
	}
	if at.aside {
		return turns, true
	}
	after := []byte(turns)
	binary.LittleEndian.PutUint32(after[4*at.line:], uint32(at.before+1))
	return string(after), true
}

// urgent returns a call that changes nothing and is possible now, if there is one. To let it go first never makes
// anything impossible, so that no other needs to be tried.
func (l *lines) urgent(t *total, m moment) *call {
	if m == l.last {
		return l.answer
	}
	l.last, l.answer = m, nil
	for line, calls := range l.of {
		done := taken(m.turns, line)
		if done == len(calls) || !l.quiet[calls[done]] {
			continue
		}
		possible := func(world string) bool {
			_, ok := t.take(world, calls[done])
			return ok
		}
		if t.all(m.worlds, possible) {
			l.answer = calls[done]
			break
		}
	}
	return l.answer
}

// stuck reports whether a call that is still to come has become impossible for good.
func (l *lines) stuck(t *total, worlds, turns string) bool {
	for line, calls := range l.of {
		for _, c := range calls[taken(turns, line):] {
			if l.starved(t, worlds, turns, c) || l.quiet[c] && t.all(worlds, func(w string) bool { return t.hopeless(w, c) }) {
				return true
			}
		}
	}
	return false
}

// starved reports whether a call is impossible now, and no call that could make it possible is still to come.
func (l *lines) starved(t *total, worlds, turns string, c *call) bool {
	return slices.ContainsFunc(l.needs[c], func(n need) bool {
		return t.all(worlds, func(w string) bool { return t.objects.step(stateIn(w, n.object), n.step) == impossible }) &&
			!slices.ContainsFunc(n.from, func(by *call) bool {
				at, certain := l.place[by]
				return !certain || !by.Answered() || taken(turns, at.line) <= at.before
			})
	})
}

// mistaken reports whether the search has seen a state that a quiet call changes.
func (l *lines) mistaken(t *total) bool {
	for c, quiet := range l.quiet {
		if quiet && !t.idle(c) {
			return true
		}
	}
	return false
}
