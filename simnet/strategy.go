package simnet

import (
	"math"
	"time"
)

// Stalls says how a run draws its stalls. It picks sites and not visits, so a site that is passed once is as likely to
// be hit as a lock that is taken all the time.
type Stalls struct {
	Share   float64       `json:"share"`           // the probability that a site is picked
	Longest time.Duration `json:"longest"`         // the limit for one stall
	Gap     time.Duration `json:"gap"`             // the mean time between two stalls at a site
	Until   time.Duration `json:"until,omitempty"` // if positive, all stalls are over by then
}

// maxStalls is how many stalls a run draws at most.
const maxStalls = 200

// Keys that keep the decisions of the strategy independent of each other.
const (
	keyYield = iota
	keyShare
	keyGap
	keyPicked
	keyScale
	keyFirst
	keyTaken
	keyLength
)

// DrawYields sets p.Yield from the seed: goroutines yield never in some runs, and at half of the sites in others.
func (p *Plan) DrawYields() {
	rates := []float64{0, 0.02, 0.1, 0.5}
	p.Yield = rates[int(chance(p.Seed, keyYield)*float64(len(rates)))]
}

// DrawStalls calls DrawYields, and sets p.Stalls from the seed. No stall is longer than longest. If the plan has a
// Length, its last quarter has no stalls.
func (p *Plan) DrawStalls(longest time.Duration) {
	p.DrawYields()
	p.Stalls = &Stalls{
		Share:   logUniform(0.01, 0.5, chance(p.Seed, keyShare)),
		Longest: longest,
		Gap:     time.Duration(logUniform(0.05, 2, chance(p.Seed, keyGap)) * float64(longest)),
		Until:   p.Length * 3 / 4,
	}
}

// logUniform maps u in [0, 1) to [least, most), so that each order of magnitude is equally likely.
func logUniform(least, most, u float64) float64 { return least * math.Pow(most/least, u) }

// drawStall returns for how long a goroutine stalls at a site, or 0.
func (d *disturbance) drawStall(at *site, v *visits, now time.Duration) time.Duration {
	s := d.draw
	ofSite := func(key uint64) float64 { return chance(d.seed, key, at.hash) }
	ofVisit := func(key uint64) float64 { return chance(d.seed, key, at.hash, uint64(now), uint64(v.count)) }
	if now < v.next || d.drawn >= maxStalls || ofSite(keyPicked) >= s.Share {
		return 0
	}
	// In a plan with a length, half of the sites wait with their first stall, so that the system gets to start.
	if first := 2*ofSite(keyFirst) - 1; float64(now) < first*float64(s.Until)/2 || ofVisit(keyTaken) < 0.5 {
		return 0
	}
	// Two sites in three have long stalls, which outlast timeouts. The others reorder what happens close together.
	scale := float64(s.Longest)
	if u := 3 * ofSite(keyScale); u < 1 {
		scale *= logUniform(0.001, 0.3, u)
	}
	length := time.Duration(scale * logUniform(0.1, 1, ofVisit(keyLength)))
	if length > 10*time.Millisecond {
		length = length.Truncate(time.Millisecond)
	}
	if s.Until > 0 {
		length = min(length, s.Until-now)
	}
	if length <= 0 {
		return 0
	}
	d.drawn++
	v.next = now + length + time.Duration(2*ofVisit(keyGap)*float64(s.Gap))
	return length
}
