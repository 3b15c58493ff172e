package explorer

// pace shortens the rounds of a search that is close to its memory limit. A search with checkpoints, or one that is to
// continue on disk, can act on the limit only between rounds. The zero value shortens nothing.
type pace struct {
	limit              uint64 // bytes
	each               uint64 // bytes that expanding a state has recently taken
	resident, expanded uint64 // before the last round
}

// leastPerState bounds the estimate from below: near the limit, states replace garbage and seem to need no memory.
const leastPerState = 2 << 10

// newPace returns the pace of a search. It is the zero value if the result may depend on where rounds end.
func newPace(o *Options, p plan) pace {
	if o.Checkpoints == nil && o.Dir == "" || o.Order != BFS || o.MaxStates > 0 || p.stateBudget > 0 {
		return pace{}
	}
	return pace{limit: o.maxMemory}
}

// shorten returns how many states, at most size, the next round can expand if each needs as much memory as those of the
// last rounds.
func (p *pace) shorten(size int, measure func() uint64, expanded uint64) int {
	if p.limit == 0 {
		return size
	}
	resident, last := measure(), expanded-p.expanded
	if p.resident > 0 && last > 0 {
		// A round that reuses the memory of garbage seems to need none, so earlier rounds count too.
		p.each = max(p.each/2, (resident-min(resident, p.resident))/last)
	}
	p.resident, p.expanded = resident, expanded
	if resident < p.limit/8 {
		return size
	}
	room := (p.limit-min(p.limit, resident))/4 + p.limit/64
	return int(min(uint64(size), 2*last, room/max(p.each, leastPerState))) + 1
}
