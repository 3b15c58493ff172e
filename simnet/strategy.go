package simnet

import (
	"math"
	"slices"
	"time"
)

// Stalls says how a run draws its stalls. It picks sites and not visits, so a site that is passed once is as likely to
// be hit as a lock that is taken all the time.
type Stalls struct {
	Share   float64       `json:"share"`           // the probability that a site is picked
	Longest time.Duration `json:"longest"`         // the limit for one stall
	Gap     time.Duration `json:"gap"`             // the mean time between two stalls at a site
	Until   time.Duration `json:"until,omitempty"` // if positive, all stalls are over by then

	// AtPartitions puts all stalls on the nodes that a partition of the plan cuts off, and makes them outlast it. A
	// goroutine then continues with what it knew before the partition, in a system that has moved on without it.
	AtPartitions bool `json:"atPartitions,omitempty"`

	// Switches draws stalls with Turns, during which no timer fires. Only Share applies to them.
	Switches bool `json:"switches,omitempty"`
}

// maxStalls is how many stalls a run draws at most.
const maxStalls = 200

// maxTurns is how many turns a switch gives away at most.
const maxTurns = 500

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
	keyMode
	_
	keySwitches
	keyEven
	keyStart
	keyPass
	keyStray
	keyLap
	keyTempo
	keyLong
	keyDelay
	keyBurst
)

// switching reports whether this process runs a wrapped test with Plan.Switches, as a quarter of the seeds and
// all sweeps do.
func switching() bool {
	task := assigned()
	if task == nil || task.Ordinary || task.List {
		return false
	} else if task.Plan != nil {
		return task.Plan.Switches
	}
	return chance(task.Seed, keySwitches) < 0.25 || task.sweeps()
}

// stallsEverywhere reports whether such a seed has stalls at its points, for goroutines that are some time apart.
func (r *simulation) stallsEverywhere() bool {
	return chance(r.seed, keySwitches, keyMode) < 0.5 && !r.task.sweeps()
}

// allPoints reports whether this process has the points of an ordinary test.
func allPoints() bool { return ordinaryProcess() || switching() }

// DrawYields sets p.Yield from the seed: goroutines yield never in some runs, and at half of the sites in others.
func (p *Plan) DrawYields() {
	rates := []float64{0, 0.02, 0.1, 0.5}
	p.Yield = rates[int(chance(p.Seed, keyYield)*float64(len(rates)))]
}

// DrawStalls calls DrawYields, and sets p.Stalls from the seed. No stall is longer than longest. If the plan has a
// Length, its last quarter has no stalls. Half of the plans with partitions get Stalls.AtPartitions.
func (p *Plan) DrawStalls(longest time.Duration) {
	p.DrawYields()
	p.Stalls = &Stalls{
		Share:   logUniform(0.01, 0.5, chance(p.Seed, keyShare)),
		Longest: longest,
		Gap:     time.Duration(logUniform(0.05, 2, chance(p.Seed, keyGap)) * float64(longest)),
		Until:   p.Length * 3 / 4,
	}
	if chance(p.Seed, keyMode) < 0.5 && slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Do == Partition }) {
		p.Stalls.AtPartitions, p.Stalls.Share = true, logUniform(0.1, 0.6, chance(p.Seed, keyShare))
	}
}

// logUniform maps u in [0, 1) to [least, most), so that each order of magnitude is equally likely.
func logUniform(least, most, u float64) float64 { return least * math.Pow(most/least, u) }

// drawStall returns for how long a goroutine of a node stalls at a site, or 0.
func (d *disturbance) drawStall(at *site, v *visits, node int, now time.Duration) time.Duration {
	s := d.draw
	if now < v.next || d.drawn >= maxStalls {
		return 0
	}
	var length time.Duration
	if s.AtPartitions {
		length = d.lengthAtPartition(at, node, now)
	} else {
		length = d.lengthAnywhere(at, v, now)
	}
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
	v.next = now + length
	if d.relentless() {
		v.next = now
	} else if !s.AtPartitions {
		v.next += time.Duration(2 * chance(d.seed, keyGap, at.hash, uint64(now), uint64(v.count)) * float64(s.Gap))
	}
	return length
}

// drawSwitch returns how many turns a goroutine gives away at a site, or 0. The first and the last visits are the most
// likely to be hit, so that a loop does not use up all steps. The last ones have steps of their own.
func (d *disturbance) drawSwitch(at *site, v *visits, now time.Duration) int {
	ofVisit := func(key uint64) float64 { return chance(d.seed, key, at.hash, uint64(now), uint64(v.count)) }
	if d.bursts != nil {
		if d.drawn >= maxStalls || !d.bursts.ends(at) {
			return 0
		}
		d.drawn++
		return 1
	}
	if d.lap > 0 {
		return d.drawAtLap(at, v)
	}
	if d.passes {
		return d.drawAtPass(at, v, ofVisit(keyTaken))
	}
	if d.even > 0 {
		if d.drawn >= maxStalls || ofVisit(keyTaken) >= d.even {
			return 0
		}
		d.drawn++
		if chance(d.seed, keyEven, keyLength) < 0.5 {
			return maxTurns
		}
		return int(logUniform(1, 50, ofVisit(keyLength)))
	}
	if d.aim > 0 {
		d.visited++
		if d.visited == d.aim {
			return maxTurns
		} else if d.visited < d.aim && v.total <= fewVisits && slices.Contains(d.handovers, at.op) {
			return 1
		}
		return 0
	}
	if d.relentless() {
		const turns = 50 // the same for all, so that they keep in step
		if d.drawn >= 2*maxStalls || chance(d.seed, keyPicked, at.hash) >= relentlessShare {
			return 0
		}
		d.drawn++
		return turns
	}
	rate, limit := 4/float64(v.total), maxStalls
	if last, ok := d.loops[at.hash]; ok && v.total > last/2 {
		if near := 1 / (1 + math.Abs(float64(last-v.total))); near > rate {
			rate, limit = near, 2*maxStalls
		}
	}
	share, rate, turns := d.draw.Share, min(0.5, rate), float64(maxTurns)
	if dense(d.seed) {
		share, rate, turns = 0.5, min(0.9, 32/float64(v.total)), 30
	}
	if d.drawn >= limit || chance(d.seed, keyPicked, at.hash) >= share || ofVisit(keyTaken) >= rate {
		return 0
	}
	d.drawn++
	return int(logUniform(1, turns, ofVisit(keyLength)))
}

// longTurns is below defaultPatience, after which a loop of retries that yields would let time pass.
const longTurns = 16_000

// lengthen makes one of the first switches of some later seeds outlast a bounded loop.
func (d *disturbance) lengthen(turns int) int {
	const share, among = 0.25, 3
	u := chance(d.seed, keyLong) / share
	if turns == 0 || d.visited < d.aim || d.seed <= 100 || d.passes || d.lap > 0 || d.bursts != nil {
		return turns
	}
	if u >= 1 || d.aim == 0 && d.drawn != 1+int(u*among) {
		return turns
	}
	return longTurns
}

// aimsAtPass reports whether a seed uses drawAtPass, which needs a loop.
func aimsAtPass(seed uint64, visits map[uint64]int) bool {
	for _, count := range visits {
		if count > fewVisits {
			return seed > 100 && chance(seed, keyPass) < 0.3
		}
	}
	return false
}

// drawAtPass is drawSwitch for a bug that needs a goroutine to wait outside a loop until a certain pass of it, such as
// the one that fills a batch. In half of the seeds the number of that pass is round, as sizes usually are.
func (d *disturbance) drawAtPass(at *site, v *visits, u float64) int {
	count, rate, turns := d.loops[at.hash], 0.0, 3 // which lets the others begin, and does not outlast a wait
	which := chance(d.seed, keyPass, keyFirst)
	pass := 1 + int(which*float64(count))
	if count > fewVisits && chance(d.seed, keyPass, keyMode) < 0.5 {
		pass = roundNumber(count, which) + int(2*chance(d.seed, keyPass, keyGap))
	}
	switch {
	case count <= fewVisits:
		rate, turns = 0.3, maxTurns
	case v.total == pass:
		rate, turns = 0.9, maxTurns
	case v.total >= 2 && v.total <= 4:
		rate = 0.5
	}
	if u >= rate || d.drawn >= maxStalls {
		return 0
	}
	d.drawn++
	return turns
}

// lapLength returns the power of two by which a seed uses drawAtLap, or 0. Half of the laps are those of a byte.
func lapLength(seed uint64) int {
	switch {
	case seed <= 500 || chance(seed, keyLap) >= 0.15:
		return 0
	case chance(seed, keyLap, keyMode) < 0.5:
		return 256
	}
	return 8 << int(8*chance(seed, keyLap, keyLength))
}

// drawAtLap is drawSwitch for a bug that needs a counter or a ring to wrap around while a goroutine waits. That one
// waits at a picked site, and the others give the turn back after a lap.
func (d *disturbance) drawAtLap(at *site, v *visits) int {
	const share = 0.12
	waits := chance(d.seed, keyPicked, at.hash) < share
	if d.drawn >= maxStalls || !waits && (v.total == 1 || v.total%d.lap != 1) {
		return 0
	}
	d.drawn++
	return 1
}

// hasStrays reports whether a seed sets Conditions.StrayUntil.
func hasStrays(seed uint64) bool { return seed > 100 && chance(seed, keyStray) < 0.5 }

// roundNumber maps u in [0, 1) to a power of two, or a number with one significant digit, from 8 to most.
func roundNumber(most int, u float64) int {
	var all []int
	for n := 8; n <= most; n *= 2 {
		all = append(all, n)
	}
	for unit := 10; unit <= most; unit *= 10 {
		for n := unit; n <= min(most, 9*unit); n += unit {
			all = append(all, n)
		}
	}
	return all[int(u*float64(len(all)))]
}

// dense reports whether a seed makes many short switches, for bugs that need several, such as ABA. The first seeds are
// left to the bugs that need few.
func dense(seed uint64) bool { return seed > 100 && chance(seed, keyMode) < 1.0/3 }

// soleSwitch returns the number of the only visit at which a seed switches, or 0 if it draws its switches. Early
// switches let the other goroutines finish, so only a sole one finds them waiting in the middle of a loop. Multiples of
// the golden ratio spread the seeds evenly over the visits.
func soleSwitch(seed uint64, visits int) int {
	if seed <= 100 || seed%2 == 1 || dense(seed) || visits <= 16 {
		return 0
	}
	return 1 + int(float64(seed/2*0x9e3779b97f4a7c15>>11)/(1<<53)*float64(visits))
}

// evenRate returns the probability with which a seed switches at any visit, whatever its site, or 0 if the seed picks
// sites. Such seeds find bugs that need several switches at certain visits of the same sites. They become frequent once
// soleSwitch has covered the visits.
func evenRate(seed uint64, visits int) float64 {
	share := 0.1
	if seed > 100+4*uint64(visits) {
		share = 0.4
	}
	if seed <= 100 || visits == 0 || chance(seed, keyEven) >= share {
		return 0
	}
	return logUniform(0.1, 0.5, chance(seed, keyEven, keyShare)) * min(1, 150/float64(visits))
}

// crashesAtDisk reports whether a seed aims crashes at disk operations. It is more likely with CrashInStart.
func crashesAtDisk(seed uint64, inStart bool) bool {
	return inStart && chance(seed, keyStart) < 0.5 || seed > 100 && chance(seed, keyStart) < 0.25
}

// relentlessShare is the probability that a relentless run picks a site.
const relentlessShare = 0.3

// relentless reports whether a run without nodes delays every visit of its sites. Its switches gather many goroutines
// at one place. Its stalls almost reach the limit, so that a timeout expires several times in a row.
func (d *disturbance) relentless() bool {
	return d.plan.Nodes == 0 && dense(d.seed) && chance(d.seed, keyGap) < 0.5
}

// lengthAnywhere draws a stall without regard to the other faults. The same sites are picked throughout the run.
func (d *disturbance) lengthAnywhere(at *site, v *visits, now time.Duration) time.Duration {
	s := d.draw
	ofSite := func(key uint64) float64 { return chance(d.seed, key, at.hash) }
	ofVisit := func(key uint64) float64 { return chance(d.seed, key, at.hash, uint64(now), uint64(v.count)) }
	if d.relentless() {
		if ofSite(keyPicked) >= relentlessShare {
			return 0
		}
		return time.Duration(float64(s.Longest) * logUniform(0.9, 1, ofVisit(keyLength)))
	}
	if ofSite(keyPicked) >= s.Share {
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
	return time.Duration(scale * logUniform(0.1, 1, ofVisit(keyLength)))
}

// lengthAtPartition draws a stall for a node that has just been cut off from at least half of the others. It ends
// shortly after the next change of the network. Each partition picks its own sites.
func (d *disturbance) lengthAtPartition(at *site, node int, now time.Duration) time.Duration {
	s := d.draw
	next := slices.IndexFunc(d.links, func(step Step) bool { return step.At > now })
	if next < 1 || node == NoNode {
		return 0
	}
	cut := d.links[next-1]
	side := len(cut.Nodes)
	if !slices.Contains(cut.Nodes, node) {
		side = d.plan.Nodes - side
	}
	ofSite := func(key uint64) float64 { return chance(d.seed, key, at.hash, uint64(cut.At)) }
	if 2*side > d.plan.Nodes || now-cut.At > s.Longest/10 || ofSite(keyPicked) >= s.Share {
		return 0
	}
	after := time.Duration(float64(s.Longest) * logUniform(0.02, 0.5, ofSite(keyLength)))
	return min(d.links[next].At-now+after, s.Longest)
}
