package history

import (
	"slices"
	"strings"
)

// total looks for one order of all calls. Others may take effect at any time while they are under way, each several
// times, but only with the answers that they had.
type total struct {
	*trial
	calls, others []*call
	size          int    // of a world
	lines         *lines // unless time gives the order
	clients       *lines // where it does, but for some calls of a client
	led           map[passage]string
	vast          bool // the others lead to too many worlds
	several       bool // some of the others have several steps
}

// moment is a state of the search.
type moment struct {
	worlds string // that are possible, sorted
	after  int    // the latest call of what has taken effect, which others come after; 0 without others
	turns  string // how many calls of each line have taken effect
}

type passage struct {
	worlds string
	after  int
	by     *call
}

func newTotal(t *trial, calls, others []*call) *total {
	several := slices.ContainsFunc(others, func(o *call) bool { return len(o.steps) > 1 })
	return &total{trial: t, calls: calls, others: others, size: len(t.initial()), led: map[passage]string{}, several: several}
}

func (t *total) explain() Verdict {
	first := moment{worlds: t.initial()}
	events := anyTime(t.calls)
	if t.consistency == Linearizable {
		events = inRealTime(t.calls)
		if t.clients = inSuccession(t.calls); t.clients != nil {
			first.turns = t.clients.begin()
		}
		if several := func(c *call) bool { return len(c.steps) > 1 }; t.clients != nil && len(t.keys) > 1 && len(t.others) == 0 && !slices.ContainsFunc(t.calls, several) {
			return t.together()
		}
	} else {
		t.lines, first.turns = newLines(t)
	}
	v := t.ask(events, first, func(state, c any) any { return t.step(state.(moment), c.(*call)) })
	switch {
	case v == Violated && t.lines != nil && t.lines.mistaken(t):
		return newTotal(t.trial, t.calls, t.others).explain() // since more states are known now
	case v == Violated && t.vast:
		return Unknown
	}
	return v
}

// step returns the moment after a call, or nil if it cannot come next.
func (t *total) step(m moment, c *call) any {
	if t.lines != nil {
		turns, ok := t.lines.turn(m.turns, c)
		if next := t.lines.urgent(t, m); !ok || next != nil && next != c {
			return nil
		}
		m.turns = turns
	}
	if t.clients != nil {
		turns, ok := t.clients.turn(m.turns, c)
		if !ok {
			return nil
		}
		m.turns = turns
	}
	p := passage{m.worlds, m.after, c}
	to, known := t.led[p]
	if !known {
		to = t.pass(p)
		t.led[p] = to
	}
	if to == "" || t.lines != nil && to != m.worlds && t.lines.stuck(t, to, m.turns) {
		return nil
	}
	m.worlds = to
	if len(t.others) > 0 && t.lines == nil {
		m.after = max(m.after, c.Call)
	}
	return m
}

// pass returns the worlds that a call can lead to, after any others.
func (t *total) pass(p passage) string {
	var after []string
	for _, w := range t.reach(p) {
		if to, ok := t.take(w, p.by); ok {
			after = append(after, to)
		}
	}
	slices.Sort(after)
	return strings.Join(slices.Compact(after), "")
}

// all reports whether something is true of each of the worlds that a string has one after the other.
func (t *total) all(worlds string, is func(world string) bool) bool {
	for at := 0; at < len(worlds); at += t.size {
		if !is(worlds[at : at+t.size]) {
			return false
		}
	}
	return true
}

// maxWorlds is how many worlds others may lead to.
const maxWorlds = 500

// reach returns the worlds that others can lead to before a call takes effect. It takes at most as many steps as
// there are others, since each of them took effect at most once.
func (t *total) reach(p passage) (worlds []string) {
	seen := map[string]bool{}
	t.all(p.worlds, func(w string) bool {
		worlds, seen[w] = append(worlds, w), true
		return true
	})
	t.work += len(t.others) / 8
	var under []*call // way in time
	for _, o := range t.others {
		if t.lines != nil && (t.several || o.touches(p.by)) || t.lines == nil && o.Call <= p.by.Return && o.Return >= p.after {
			under = append(under, o)
		}
	}
	last := len(worlds) // of those that so many others lead to
	for k, times := 0, 0; k < len(worlds) && times < len(under); k++ {
		for _, o := range under {
			to, ok := t.take(worlds[k], o)
			if !ok || seen[to] {
				continue
			}
			if len(worlds) == maxWorlds {
				t.vast = true
				return worlds
			}
			worlds, seen[to] = append(worlds, to), true
		}
		if k == last-1 {
			last, times = len(worlds), times+1
		}
	}
	return worlds
}

func (c *call) touches(other *call) bool {
	return slices.ContainsFunc(other.steps, func(s access) bool { return s.object == c.steps[0].object })
}
