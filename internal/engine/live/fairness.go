package live

import "slices"

// fairness tabulates conditions: in which states they are enabled, and which steps meet them.
type fairness struct {
	graph      *Graph
	cutEnables bool
	n          int      // conditions
	words      int      // of a set of conditions
	weak       set      // the conditions of weak fairness
	events     set      // the conditions that are about events, and so are enabled where their steps begin
	sets       []uint64 // by class: the conditions that a step meets
	live       []bool   // by class: whether there are any
	stated     []uint64 // by kind: the conditions whose predicate Enabled is true
}

// newFairness tabulates the conditions of the query, with room for some more.
func (q *Query) newFairness(room int) *fairness {
	g := q.Graph
	f := &fairness{graph: g, cutEnables: q.CutEnables, words: (len(q.Fair) + room + 63) / 64}
	f.weak, f.events, f.live = f.newSet(), f.newSet(), make([]bool, len(g.classes))
	f.sets, f.stated = make([]uint64, f.words*len(g.classes)), make([]uint64, f.words*len(g.kinds))
	f.add(q.Fair)
	return f
}

// with returns a table that has more conditions, for which there must be room.
func (f *fairness) with(more []Condition) *fairness {
	if len(more) == 0 {
		return f
	}
	out := *f
	out.weak, out.events, out.live = slices.Clone(f.weak), slices.Clone(f.events), slices.Clone(f.live)
	out.sets, out.stated = slices.Clone(f.sets), slices.Clone(f.stated)
	out.add(more)
	return &out
}

func (f *fairness) add(conditions []Condition) {
	g := f.graph
	meets := func(class, k int) {
		f.of(uint32(class)).put(k)
		f.live[class] = true
	}
	of := map[uint32][]int{}
	for _, c := range conditions {
		k := f.n
		if f.n++; !c.Strong {
			f.weak.put(k)
		}
		if !c.isStated() {
			of[c.Event] = append(of[c.Event], k)
			f.events.put(k)
			continue
		}
		for kind := range g.kinds {
			if c.isEnabledIn(g, &g.kinds[kind]) {
				f.statedIn(uint32(kind)).put(k)
			}
		}
		for class := range g.classes {
			if c.isMetBy(&g.classes[class]) {
				meets(class, k)
			}
		}
	}
	for class := range g.classes {
		for _, e := range g.classes[class].Events {
			for _, k := range of[e] {
				meets(class, k)
			}
		}
	}
}

func (f *fairness) newSet() set { return make(set, f.words) }

// of returns the conditions that a step of the class meets.
func (f *fairness) of(class uint32) set { return f.sets[int(class)*f.words:][:f.words] }

func (f *fairness) statedIn(kind uint32) set { return f.stated[int(kind)*f.words:][:f.words] }

// cut returns the class of the steps that were cut off in states of a kind.
func (f *fairness) cut(kind uint32) uint32 {
	if !f.cutEnables {
		return 0
	}
	return f.graph.kinds[kind].Cut
}

// enabledIn sets into to the conditions that are enabled in s.
func (f *fairness) enabledIn(s uint32, into set) {
	kind := f.graph.kind.get(s)
	clear(into)
	if !f.events.empty() {
		into.add(f.of(f.cut(kind)))
		steps := f.graph.out(s)
		for k := range len(steps) / stepSize {
			if _, class := stepAt(steps, k); f.live[class] {
				into.add(f.of(class))
			}
		}
		into.retain(f.events)
	}
	into.add(f.statedIn(kind))
}

// idle reports that no condition is enabled in s.
func (f *fairness) idle(s uint32) bool {
	kind := f.graph.kind.get(s)
	switch {
	case !f.statedIn(kind).empty() || f.of(f.cut(kind)).meets(f.events):
		return false
	case f.events.empty():
		return true
	}
	steps := f.graph.out(s)
	for k := range len(steps) / stepSize {
		if _, class := stepAt(steps, k); f.live[class] && f.of(class).meets(f.events) {
			return false
		}
	}
	return true
}

// set is a set of the query's conditions, by position.
type set []uint64

func (s set) put(k int) { s[k/64] |= 1 << (k % 64) }

func (s set) add(t set) {
	for k := range s {
		s[k] |= t[k]
	}
}

func (s set) retain(t set) {
	for k := range s {
		s[k] &= t[k]
	}
}

func (s set) remove(t set) {
	for k := range s {
		s[k] &^= t[k]
	}
}

func (s set) meets(t set) bool {
	for k := range s {
		if s[k]&t[k] != 0 {
			return true
		}
	}
	return false
}

func (s set) empty() bool {
	for _, word := range s {
		if word != 0 {
			return false
		}
	}
	return true
}

func (s set) fill() {
	for k := range s {
		s[k] = ^uint64(0)
	}
}
