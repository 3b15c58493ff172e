package live

import (
	"encoding/binary"
	"slices"
)

// effort bounds how many steps are tried to find a shorter lasso.
const effort = 1 << 17

// shortest returns the shortest lasso there is, if one is shorter than l, unless finding it
// takes too much effort. It tries lassos by their length.
//
// Two stems, or two loops, are interchangeable if they end in the same state and have the same effect
// on the automaton and on the fairness conditions. So shortest follows only the first of them.
func (p *product) shortest(l *Lasso, regions []*region) (*Lasso, error) {
	if len(p.auto.States) > 64 || p.auto.Marks >= present {
		return l, nil
	}
	every := make([]int, len(p.auto.States))
	for k := range every {
		every[k] = k
	}
	s := &shortener{walker: p.newWalker(every), regions: regions, left: effort, arrived: map[arrival]bool{}, rounds: map[uint32]*rounds{}}
	for _, i := range p.Graph.Initial {
		s.arrive(&stop{arrival: arrival{i, 1}})
	}
	for length := 1; length < len(l.States) && s.left > 0; length++ {
		for _, at := range s.stops {
			for _, r := range s.closed(at.state, length-at.depth) {
				if s.accepts(at.within, r.leads) {
					return written(at, r), nil
				}
			}
		}
		if err := s.tick(); err != nil {
			return nil, err
		}
		s.lengthenStems(length)
	}
	return l, nil
}

// shortener knows the stems and the loops that have been tried.
type shortener struct {
	walker
	regions []*region
	left    int     // of the effort
	stops   []*stop // where stems can end, the shortest stems first
	arrived map[arrival]bool
	rounds  map[uint32]*rounds // by the state that they lead back to
}

// arrival is what matters of a stem: the state that it leads to, and the states of the
// automaton that it can lead to, as bits.
type arrival struct {
	state  uint32
	within uint64
}

// stop is the end of a stem.
type stop struct {
	arrival
	depth  int    // how many states come before
	class  uint32 // of the step that leads here
	before *stop
}

// rounds are the ways from a state, by length.
type rounds struct {
	open   []*round   // those of the greatest length so far
	closed [][]*round // by length - 1: those that lead back, and meet the fairness conditions
	known  map[string]bool
}

// round is a way from a state, which may become a loop.
type round struct {
	state uint32
	class uint32 // of the step that leads here
	// leads tells, for each pair of states of the automaton, whether the way leads from one to the
	// other, and which marks it can have.
	leads                []uint64
	all, anywhere, taken set // conditions: possible everywhere on the way, somewhere, or met
	before               *round
}

// present is set where there is a way, beside its marks.
const present = 1 << 63

func (s *shortener) arrive(at *stop) {
	if at.within != 0 && !s.arrived[at.arrival] {
		s.arrived[at.arrival] = true
		s.stops = append(s.stops, at)
	}
}

// lengthenStems makes the stems of depth-1 steps longer by a step.
func (s *shortener) lengthenStems(depth int) {
	for _, at := range s.stops {
		if at.depth < depth-1 {
			continue
		}
		s.out(at.state, func(to, class uint32) {
			next := &stop{arrival: arrival{state: to}, depth: depth, class: class, before: at}
			for q := range s.width {
				if at.within>>q&1 != 0 {
					s.read(at.state, class, q, func(m *move) { next.within |= 1 << m.to })
				}
			}
			s.arrive(next)
		})
	}
}

// out visits the steps from a state, the stuttering one first, while there is effort left.
func (s *shortener) out(from uint32, visit func(to, class uint32)) {
	s.left--
	visit(from, 0)
	steps := s.Graph.out(from)
	for k := 0; k < len(steps)/stepSize && s.left > 0; k++ {
		s.left--
		visit(stepAt(steps, k))
	}
}

// read visits the transitions of the automaton from q that read a step.
func (s *shortener) read(from, class, q uint32, visit func(*move)) {
	moves := s.movesFrom(s.node(from, int(q)))
	for k := range moves {
		if moves[k].takes(s.ofClass[class]) {
			visit(&moves[k])
		}
	}
}

// inFair reports whether a state is in some fair component, as all states of a fair loop are.
func (s *shortener) inFair(state uint32) bool {
	return slices.ContainsFunc(s.regions, func(r *region) bool {
		for local := range r.states {
			if _, fair := r.fair[r.low[r.node(state, local)]]; fair {
				return true
			}
		}
		return false
	})
}

// closed returns the loops of the given length from a state.
func (s *shortener) closed(from uint32, length int) []*round {
	if !s.inFair(from) {
		return nil
	}
	all := s.rounds[from]
	if all == nil {
		r := &round{state: from, leads: make([]uint64, s.width*s.width), all: s.newSet(), taken: s.newSet()}
		for q := range s.width {
			r.leads[q*s.width+q] = present
		}
		s.enabledIn(from, r.all)
		r.anywhere = slices.Clone(r.all)
		all = &rounds{open: []*round{r}, known: map[string]bool{}}
		s.rounds[from] = all
	}
	for len(all.closed) < length {
		s.lengthen(from, all)
	}
	return all.closed[length-1]
}

// lengthen makes the rounds from a state longer by a step.
func (s *shortener) lengthen(from uint32, all *rounds) {
	var open, closed []*round
	for _, r := range all.open {
		s.out(r.state, func(to, class uint32) {
			if !s.inFair(to) {
				return
			}
			next := s.after(r, to, class)
			if key := next.key(); all.known[key] {
				return
			} else {
				all.known[key] = true
			}
			open = append(open, next)
			if to == from && s.meets(next) {
				closed = append(closed, next)
			}
		})
	}
	all.open, all.closed = open, append(all.closed, closed)
}

// after adds a step to a round.
func (s *shortener) after(r *round, to, class uint32) *round {
	next := &round{
		state: to, class: class, leads: make([]uint64, len(r.leads)), before: r,
		all: s.newSet(), anywhere: slices.Clone(r.anywhere), taken: slices.Clone(r.taken),
	}
	for q := range s.width {
		s.read(r.state, class, q, func(m *move) {
			for o := range s.width {
				if marks := r.leads[o*s.width+q]; marks != 0 {
					next.leads[o*s.width+uint32(m.to)] |= marks | m.marks
				}
			}
		})
	}
	s.enabledIn(to, next.all)
	next.anywhere.add(next.all)
	next.all.retain(r.all)
	next.taken.add(s.of(class))
	return next
}

// meets reports whether a loop meets the fairness conditions.
func (s *shortener) meets(r *round) bool {
	open := slices.Clone(r.anywhere) // the strong ones
	open.remove(s.weak)
	weak := slices.Clone(r.all)
	weak.retain(s.weak)
	open.add(weak)
	open.remove(r.taken)
	return open.empty()
}

// key returns the same string for rounds that are interchangeable.
func (r *round) key() string {
	b := binary.LittleEndian.AppendUint32(nil, r.state)
	for _, words := range [][]uint64{r.leads, r.all, r.anywhere, r.taken} {
		for _, w := range words {
			b = binary.LittleEndian.AppendUint64(b, w)
		}
	}
	return string(b)
}

// accepts reports whether the automaton, in one of the given states, accepts a loop that is
// repeated for ever: if rounds can take it from some state back there, with all marks.
func (s *shortener) accepts(within uint64, leads []uint64) bool {
	n := int(s.width)
	reach := make([]uint64, n) // by state: where one round or more can lead
	for q := range n {
		for to := range n {
			if leads[q*n+to] != 0 {
				reach[q] |= 1 << to
			}
		}
	}
	for via := range n {
		for q := range n {
			if reach[q]>>via&1 != 0 {
				reach[q] |= reach[via]
			}
		}
	}
	for q := range n {
		if within>>q&1 != 0 {
			within |= reach[q]
		}
	}
	for q := range n {
		if within>>q&1 == 0 || reach[q]>>q&1 == 0 {
			continue
		}
		marks := uint64(present)
		for a := range n {
			for b := range n {
				if reach[q]>>a&1 != 0 && reach[b]>>q&1 != 0 {
					marks |= leads[a*n+b]
				}
			}
		}
		if marks == s.auto.Marks|present {
			return true
		}
	}
	return false
}

// written puts a stem and a loop from its end together.
func written(at *stop, loop *round) *Lasso {
	l := &Lasso{Loop: at.depth}
	for r := loop; r.before != nil; r = r.before {
		l.States, l.classes = append(l.States, r.before.state), append(l.classes, r.class)
	}
	for ; at.before != nil; at = at.before {
		l.States, l.classes = append(l.States, at.before.state), append(l.classes, at.class)
	}
	slices.Reverse(l.States)
	slices.Reverse(l.classes)
	return l
}
