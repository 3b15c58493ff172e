package explorer

import (
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/parents"
	"github.com/mcheck/mcheck/internal/engine/stateset"
)

// admitInitial puts the initial states, or in a simulation the first batch of walks, into the frontier.
func (s *search) admitInitial(initial *block) {
	if s.opts.Order != Simulate {
		s.admit(initial)
		return
	}
	s.initial = initial
	s.nextBatch()
}

const batchWalks = 1 << 12

// nextBatch starts more walks, if this is a simulation that wants more.
func (s *search) nextBatch() bool {
	if s.initial == nil || s.walks >= s.opts.Walks || s.initial.Count == 0 {
		return false
	}
	n := int(min(batchWalks, s.opts.Walks-s.walks))
	s.parents.N = uint64(s.initial.Count)
	for p := range stateset.Partitions {
		b := s.frontier.blank()
		b.depth = 1
		for w := p; w < n; w += stateset.Partitions {
			i := int(codec.Mix(s.opts.Seed+uint64(w), s.walks) % uint64(s.initial.Count))
			_, step := s.parents.Get(uint32(i))
			ordinal := s.parents.Grow(1)
			s.parents.Set(uint32(ordinal), parents.None, step)
			if b.Count == 0 {
				b.first = uint32(ordinal)
			}
			b.Add(s.initial.State(i), s.machine.StateSize)
		}
		s.frontier.put(b)
	}
	s.walks += uint64(n)
	return true
}
