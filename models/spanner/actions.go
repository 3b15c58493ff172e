package spanner

import "github.com/mcheck/mcheck/spec"

// Config holds the constants, and the bug that is built in ("" for none).
type Config struct {
	Txns        spec.Domain[Txn]
	Groups      spec.Domain[Group]
	Uncertainty int // how far the ends of a clock's interval can be from the time
	Time        int // when the model ends
	Bug         string
}

// The bugs, each a rule that is broken.
const (
	NoWait         = "no-wait"
	WaitForLatest  = "wait-for-latest"
	WrongClock     = "wrong-clock"
	IgnorePrepared = "ignore-prepared"
	ReadLocked     = "read-locked"
	ApplyEarly     = "apply-early"
	EarlyRead      = "early-read"
)

// latest reports whether a clock's interval can end at the timestamp.
func (c Config) latest(s *State, at int) bool {
	first := int(s.Now)
	if c.Bug == WrongClock {
		first--
	}
	return at >= first && at <= int(s.Now)+c.Uncertainty
}

func (c Config) tick(s *State) bool {
	if int(s.Now) == c.Time {
		return false
	}
	s.Now++
	return true
}

// begin: transaction t begins, and will write in the groups.
func (c Config) begin(s *State, t Txn, groups spec.Subset[Group]) bool {
	if !s.Txns.At(t).Groups.Empty() || groups.Empty() {
		return false
	}
	*s.Txns.At(t) = Transaction{Groups: groups, After: s.Shown}
	return true
}

// prepare: group g is locked by t.
func (c Config) prepare(s *State, t Txn, g Group) bool {
	shard := s.Groups.At(g)
	if !s.Txns.At(t).Groups.Has(g) || shard.Applied.Has(t) || !spec.None(shard.Holder) {
		return false
	}
	shard.Last++
	shard.Holder, shard.Prepared = t, shard.Last
	return true
}

// stamp: the coordinator, whose clock's interval ends at latest, gives t its timestamp.
func (c Config) stamp(s *State, t Txn, latest int) bool {
	txn := s.Txns.At(t)
	if txn.Groups.Empty() || txn.Stamp > 0 || latest == 0 || !c.latest(s, latest) {
		return false
	}
	stamp := uint8(latest)
	for g := range txn.Groups.All() {
		shard := s.Groups.At(g)
		if shard.Holder != t {
			return false
		}
		if c.Bug != IgnorePrepared {
			stamp = max(stamp, shard.Prepared)
		}
	}
	txn.Stamp = stamp
	return true
}

// passed reports whether a clock can tell that the timestamp has passed: its interval begins now or before.
func (c Config) passed(s *State, stamp uint8) bool {
	switch c.Bug {
	case NoWait:
		return true
	case WaitForLatest:
		return int(s.Now)+c.Uncertainty > int(stamp)
	}
	return s.Now > stamp
}

// report: the client of t hears that it is committed.
func (c Config) report(s *State, t Txn) bool {
	txn := s.Txns.At(t)
	if txn.Stamp == 0 || txn.Ended || !c.passed(s, txn.Stamp) {
		return false
	}
	txn.Ended = true
	s.Shown = max(s.Shown, txn.Stamp)
	return true
}

// apply: group g applies t, and is unlocked.
func (c Config) apply(s *State, t Txn, g Group) bool {
	shard, txn := s.Groups.At(g), s.Txns.At(t)
	if shard.Holder != t || txn.Stamp == 0 || !txn.Ended && c.Bug != ApplyEarly {
		return false
	}
	shard.Holder, shard.Prepared = Txn{}, 0
	shard.Applied.Add(t)
	shard.Last = max(shard.Last, txn.Stamp)
	return true
}

// read: a client, whose clock's interval ends at the timestamp, reads in group g.
func (c Config) read(s *State, g Group, at int) bool {
	shard := s.Groups.At(g)
	if !c.latest(s, at) && (c.Bug != EarlyRead || !c.latest(s, at+c.Uncertainty)) {
		return false
	}
	if !spec.None(shard.Holder) && int(shard.Prepared) <= at && c.Bug != ReadLocked {
		return false
	}
	shard.Last = max(shard.Last, uint8(at))
	shard.Read = Snapshot{At: uint8(at), After: s.Shown, Saw: s.saw(g, uint8(at))}
	for t := range shard.Read.Saw.All() {
		s.Shown = max(s.Shown, s.Txns.At(t).Stamp)
	}
	return true
}

// saw returns the transactions that a read in group g sees.
func (s *State) saw(g Group, at uint8) (saw spec.Subset[Txn]) {
	for t := range s.Groups.At(g).Applied.All() {
		if s.Txns.At(t).Stamp <= at {
			saw.Add(t)
		}
	}
	return saw
}
