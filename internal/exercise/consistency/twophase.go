package consistency

// This file decides whether some placement of locks makes a schedule, exactly as it is given, obey two-phase locking.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// last returns the position of a transaction's last step.
func (s *schedule) last(txn int) (position int) {
	for k, t := range s.steps {
		if t.txn == txn {
			position = k
		}
	}
	return position
}

// assumedEnd is like end, but if the schedule has no commit or abort, each transaction ends with its last step.
func (s *schedule) assumedEnd(txn int) int {
	if s.hasEnds() {
		return s.end(txn)
	}
	return s.last(txn)
}

type lockID struct {
	txn  int
	item string
}

// lockPlacer locks and unlocks only when it must, so it fails only if every placement does.
type lockPlacer struct {
	names    []string // of the transactions
	kept     []action
	rest     []step            // that have not run
	held     map[lockID]action // reading or writing
	deadline map[int]string    // says when a transaction had to take its remaining locks
	locking  set               // the transactions that wait for a lock, and so cannot unlock
	out      []string
	obstacle string // the first reason to fail
}

// twoPhase reports whether two-phase locking can produce the schedule, if the locks for the kept actions are held until
// their transactions end. If it can, the reason is the schedule with its lock steps.
func (s *schedule) twoPhase(kept ...action) (possible bool, reason string) {
	p := lockPlacer{names: s.transactions, kept: kept, held: map[lockID]action{}, deadline: map[int]string{}}
	for k, t := range s.steps {
		p.rest = s.steps[k:]
		p.lock(t)
		p.out = append(p.out, t.text)
		for _, own := range s.steps {
			id := lockID{t.txn, own.item}
			if _, has := p.held[id]; has && k == s.assumedEnd(t.txn) {
				delete(p.held, id)
				p.write("u", id)
			}
		}
	}
	return p.obstacle == "", cmp.Or(p.obstacle, strings.Join(p.out, ", "))
}

func (p *lockPlacer) write(verb string, id lockID) {
	p.out = append(p.out, fmt.Sprintf("%s%s(%s)", verb, strings.TrimPrefix(p.names[id.txn], "T"), id.item))
}

func (p *lockPlacer) lock(t step) {
	id := lockID{t.txn, t.item}
	mode, has := p.held[id]
	if t.item == "" || has && mode >= t.action {
		return
	}
	p.held[id] = t.action // already now, since those that give way take further locks
	p.locking |= only(t.txn)
	for txn := range p.names {
		p.giveWay(lockID{txn, t.item}, t)
	}
	p.locking &^= only(t.txn)
	verb := map[action]string{reading: "sl", writing: "xl"}[t.action]
	if has {
		verb = "upgrade"
	}
	p.write(verb, id)
}

// giveWay releases a lock if it blocks a step.
func (p *lockPlacer) giveWay(id lockID, to step) {
	mode, has := p.held[id]
	if !has || p.obstacle != "" || !to.conflicts(step{txn: id.txn, action: mode, item: id.item}) {
		return
	}
	name := p.names[id.txn]
	own := slices.DeleteFunc(slices.Clone(p.rest), func(t step) bool { return t.txn != id.txn })
	blocked := p.deadline[to.txn] + to.text + " cannot get its lock, since " + name
	switch needed := slices.IndexFunc(own, to.conflicts); {
	case slices.Contains(p.kept, mode):
		p.obstacle = p.deadline[id.txn] + blocked + " keeps its own to the end"
	case needed >= 0:
		p.obstacle = p.deadline[id.txn] + blocked + " must keep its own for " + own[needed].text
	case p.locking.has(id.txn):
		p.obstacle = name + " and " + p.names[to.txn] + " must each unlock before the other has all its locks"
	}
	p.deadline[id.txn] = cmp.Or(p.deadline[id.txn], name+" must stop locking and unlock before "+p.rest[0].text+"; ")
	for _, t := range own {
		p.lock(t) // it cannot once it has unlocked
	}
	if slices.ContainsFunc(own, func(t step) bool { return t.item == id.item }) {
		p.held[id] = reading
		p.write("downgrade", id)
		return
	}
	delete(p.held, id)
	p.write("u", id)
}

// withoutConversions returns the schedule in which a read locks as a write if its transaction writes the item.
func (s *schedule) withoutConversions() *schedule {
	steps := slices.Clone(s.steps)
	for k, t := range steps {
		writes := func(w step) bool { return w.txn == t.txn && w.item == t.item && w.action == writing }
		if slices.ContainsFunc(s.steps, writes) {
			steps[k].action = writing
		}
	}
	return &schedule{transactions: s.transactions, steps: steps}
}

// cycleNames returns the transactions of a shortest cycle, or nil.
func (s *schedule) cycleNames(edges []fact) (names []string) {
	for _, k := range shortestCycle(edges) {
		names = append(names, s.transactions[edges[k].from])
	}
	return names
}

func arrows(cycle []string) string { return strings.Join(cycle, " -> ") + " -> " + cycle[0] }
