package consistency

// This file submits the steps of a schedule to a scheduler that keeps all locks until their transaction ends.

import "slices"

// lockRules names the default rules, or one way in which some courses depart from them.
type lockRules string

const (
	defaultRules lockRules = "default"
	noCommits    lockRules = "no-commits"  // no commit is assumed after a last step
	noUpgrades   lockRules = "no-upgrades" // a read takes the write lock if its transaction writes the item
	queued       lockRules = "queued"      // a first request for an item also waits for conflicting ones that wait
)

// lockRun is what the scheduler does. Its steps are positions in the schedule.
type lockRun struct {
	Rules    lockRules   `json:"rules"`
	Executed []int       `json:"executed"`
	Waits    []lockWait  `json:"waits"`     // in the order in which they begin
	WaitsFor []edgeFacts `json:"waits_for"` // at the end
	Deadlock []string    `json:"deadlock"`  // a shortest cycle of WaitsFor
}

type lockWait struct {
	Step int      `json:"step"`
	For  []string `json:"for"` // when it begins to wait
}

type lockManager struct {
	s     *schedule
	run   lockRun
	done  set   // of steps
	held  set   // the steps whose locks are held
	queue []int // the steps that wait
}

func (s *schedule) lock(rules lockRules) lockRun {
	if rules == noUpgrades {
		s = s.withoutConversions()
	}
	m := lockManager{s: s, run: lockRun{Rules: rules, Waits: []lockWait{}, WaitsFor: []edgeFacts{}}}
	for k := m.next(); k != never; k = m.next() {
		m.execute(k)
	}
	var edges []fact
	for _, k := range m.queue {
		t := s.steps[k]
		for other := range m.blockers(k).each() {
			edges = append(edges, fact{from: t.txn, to: other})
			m.run.WaitsFor = append(m.run.WaitsFor, edgeFacts{s.transactions[t.txn], s.transactions[other], t.item})
		}
	}
	m.run.Deadlock = s.cycleNames(edges)
	return m.run
}

// next returns the earliest step that can run, or never. It queues the requests that it must skip.
func (m *lockManager) next() int {
	var blocked set
	for k, t := range m.s.steps {
		if m.done.has(k) || blocked.has(t.txn) {
			continue
		}
		others := m.blockers(k)
		if others == 0 {
			return k
		}
		blocked |= only(t.txn)
		if !slices.Contains(m.queue, k) {
			m.queue = append(m.queue, k)
			m.run.Waits = append(m.run.Waits, lockWait{k, m.s.names(slices.Collect(others.each()))})
		}
	}
	return never
}

func (m *lockManager) execute(k int) {
	m.run.Executed = append(m.run.Executed, k)
	m.queue = slices.DeleteFunc(m.queue, func(other int) bool { return other == k })
	m.done |= only(k)
	m.held |= only(k)
	txn := m.s.steps[k].txn
	end := m.s.assumedEnd(txn)
	if m.run.Rules == noCommits {
		end = m.s.end(txn)
	}
	if k == end {
		for _, own := range m.s.accesses(only(txn)) {
			m.held &^= only(own)
		}
	}
}

// blockers returns the transactions for which a step must wait.
func (m *lockManager) blockers(k int) (others set) {
	t := m.s.steps[k]
	ahead := slices.Collect(m.held.each())
	isOwn := func(j int) bool { return m.s.steps[j].txn == t.txn && m.s.steps[j].item == t.item }
	// An upgrade skips the queue, whose requests may be waiting for its read lock.
	if m.run.Rules == queued && !slices.ContainsFunc(ahead, isOwn) {
		for _, j := range m.queue {
			if j == k {
				break
			}
			ahead = append(ahead, j)
		}
	}
	for _, j := range ahead {
		if other := m.s.steps[j]; other.conflicts(t) {
			others |= only(other.txn)
		}
	}
	return others
}
