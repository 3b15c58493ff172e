package simnet

import "strings"

// bursts draws the switches of a seed that lets each goroutine make a number of operations, and then gives the turn to
// another. Most bursts have one operation or a length that the seed prefers, since a bug that needs many switches
// usually has single steps of one goroutine between like stretches of another.
type bursts struct {
	seed      uint64
	visits    int // of an undisturbed run
	preferred int
	drawn     uint64
	runner    uint64 // the goroutine whose burst it is, or 0
	left      int
	steady    bool            // a goroutine usually repeats the length of its last burst
	last      map[uint64]int  // that length, by goroutine
	waiting   map[uint64]bool // the goroutines that have been switched out before an operation
}

// newBursts returns nil unless a seed has bursts, as half of the later ones of a short test do.
func newBursts(seed uint64, counts VisitCounts) *bursts {
	if seed <= 200 || counts.Total == 0 || !counts.short() || chance(seed, keyBurst) >= 0.5 {
		return nil
	}
	preferred := logUniform(2, max(4, float64(counts.Total)/2), chance(seed, keyBurst, keyLength))
	return &bursts{
		seed: seed, visits: counts.Total, preferred: int(preferred), steady: chance(seed, keyBurst, keyMode) < 0.25,
		last: map[uint64]int{}, waiting: map[uint64]bool{},
	}
}

// ends reports whether the burst of the caller ends at a site. Only the points before operations count, and not
// those of a WaitGroup, which would draw in the goroutine that only starts the others.
func (b *bursts) ends(at *site) bool {
	if !strings.HasPrefix(at.op, "before") || at.op == operations[atGroup] {
		return false
	}
	caller, _ := goroutineIDs()
	if caller != b.runner {
		b.runner, b.left = caller, b.length(caller)
		b.last[caller] = b.left
		if b.waiting[caller] { // it has made that operation since
			b.left--
		}
		delete(b.waiting, caller)
	}
	if b.left > 0 {
		b.left--
		return false
	}
	b.runner, b.waiting[caller] = 0, true
	return true
}

func (b *bursts) length(caller uint64) int {
	b.drawn++
	switch u := chance(b.seed, keyBurst, keyTaken, b.drawn); {
	case b.steady && b.last[caller] > 0 && chance(b.seed, keyBurst, keyGap, b.drawn) < 0.8:
		return b.last[caller]
	case u < 0.42:
		return 1
	case u < 0.8:
		return b.preferred
	}
	return int(logUniform(2, float64(b.visits+2), chance(b.seed, keyBurst, keyLength, b.drawn)))
}
