package simnet

// After seed sweepsFrom, the even seeds pass over all visits of a test, with one long switch each.
const sweepsFrom = 1000

// sweeps has, for each pass over the visits, the operations at which a goroutine hands over to the others before that
// switch. It can then find a goroutine that it has started or woken in the middle of a loop. The first sweeps are
// alike, since the seed also decides which goroutine begins.
var sweeps = [][]string{
	nil, nil, nil, nil,
	{operations[atStarted]},
	{operations[atStarted], operations[atSent], operations[atSignal], operations[atUnlocked]},
}

// short reports whether soleSwitch covers the visits before the sweeps begin.
func (c VisitCounts) short() bool { return c.Total <= 200 }

// LastSweep returns the seed up to which switches are tried at each of the visits in turn. It is 0 for a short test.
func (c VisitCounts) LastSweep() uint64 {
	if c.short() {
		return 0
	}
	return sweepsFrom + 2*uint64(len(sweeps)*c.Total)
}

// sweptVisit is soleSwitch for the seeds of the sweeps. A short test has only the last two, which leaves its later
// seeds to the bugs that need several switches.
func (c VisitCounts) sweptVisit(seed uint64) (visit int, handovers []string) {
	const stride = 2654435761 // a prime
	own, total := sweeps, uint64(c.Total)
	if c.short() {
		own = own[len(own)-2:]
	}
	if seed <= sweepsFrom || seed > sweepsFrom+2*uint64(len(own))*total || seed%2 == 1 {
		return 0, nil
	}
	return 1 + int(seed/2*stride%total), own[(seed-sweepsFrom-1)/2/total]
}

func (t *Task) sweeps() bool {
	if t == nil || t.Visits == nil {
		return false
	}
	visit, _ := t.Visits.sweptVisit(t.Seed)
	return visit > 0
}
