package clocks

import "fmt"

// skew is the most by which two physical clocks differ.
const skew = 1

// tick: the physical clock of p goes on.
func (c Config) tick(s *State, p Process) bool {
	now := s.Now.Get(p)
	for q := range c.Processes.All() {
		if now >= s.Now.Get(q)+skew && c.Bug != NoSync {
			return false
		}
	}
	s.Now.Set(p, now+1)
	return true
}

// hybrid sets the hybrid clock of p, and that of the message is m, or 0 if p receives none.
func (c Config) hybrid(s *State, e *Event, p Process, m Hybrid) {
	own, now := e.Hybrid, s.Now.Get(p)
	h := Hybrid{L: max(own.L, m.L, now)}
	if c.Bug == NoReset {
		h.C = own.C
	}
	if h.L == own.L {
		h.C = own.C + 1
	}
	if h.L == m.L {
		if c.Bug == OwnCounter {
			m.C = own.C
		}
		h.C = max(h.C, m.C+1)
	}
	switch {
	case c.Bug == NoCounter:
		h = Hybrid{L: max(own.L+1, m.L+1, now)}
	case c.Bug == EarlyReset && m != Hybrid{} && h.L == own.L && h.L == now:
		h.C = 0
	case c.Bug == Overflow:
		h.C %= 2
	}
	e.Hybrid, e.Physical = h, now
}

// less compares first by L, and then by C.
func (h Hybrid) less(other Hybrid) bool { return h.L < other.L || h.L == other.L && h.C < other.C }

func (c Config) closeToPhysical(s *State) error {
	for a, e := range c.all(s) {
		if e.Hybrid.L < e.Physical || e.Hybrid.L > e.Physical+skew {
			return fmt.Errorf("%v has the hybrid timestamp %v, and its physical time is %d", a, e.Hybrid, e.Physical)
		}
	}
	return nil
}

func (c Config) counterBound(s *State) error {
	for a, e := range c.all(s) {
		same := 0
		for b, f := range c.all(s) {
			if e.after(b) && f.Hybrid.L == e.Hybrid.L {
				same++
			}
		}
		if int(e.Hybrid.C) > same {
			return fmt.Errorf("%v has the hybrid timestamp %v, and %d earlier events have the same time", a, e.Hybrid, same)
		}
	}
	return nil
}

func (c Config) aheadOfPhysical(s *State) bool {
	for _, e := range c.all(s) {
		if e.Hybrid.L > e.Physical {
			return true
		}
	}
	return false
}
