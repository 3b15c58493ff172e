package consistency

import (
	"fmt"
	"slices"
)

// action is what a step of a schedule does.
type action int

const (
	reading action = iota
	writing
	committing
	aborting
)

// step is one step of a transaction.
type step struct {
	text   string
	txn    int
	action action
	item   string // that it reads or writes
}

func (a step) conflicts(b step) bool {
	return a.txn != b.txn && a.item == b.item && (a.action == writing || b.action == writing)
}

// schedule is an interleaving of transactions.
type schedule struct {
	transactions []string
	steps        []step
	given        map[string]float64 // the timestamps in the text, by transaction; nil if there are none
	unusedStamps bool               // the text has timestamps, but not a distinct one for each transaction
	starts       map[string]float64 // when each transaction begins; nil without begin markers
}

// position returns where a transaction commits or aborts, as specified by end, or never.
func (s *schedule) position(txn int, end action) int {
	if k := slices.IndexFunc(s.steps, func(t step) bool { return t.txn == txn && t.action == end }); k >= 0 {
		return k
	}
	return never
}

// end returns where a transaction ends, or never.
func (s *schedule) end(txn int) int {
	return min(s.position(txn, committing), s.position(txn, aborting))
}

// hasEnds reports whether any transaction commits or aborts.
func (s *schedule) hasEnds() bool {
	return slices.ContainsFunc(s.steps, func(t step) bool { return t.item == "" })
}

// surviving returns the transactions that do not abort.
func (s *schedule) surviving() (all set) {
	for txn := range s.transactions {
		if s.position(txn, aborting) == never {
			all |= only(txn)
		}
	}
	return all
}

// accesses returns the positions of the reads and writes of some transactions.
func (s *schedule) accesses(transactions set) (all []int) {
	for k, t := range s.steps {
		if t.item != "" && transactions.has(t.txn) {
			all = append(all, k)
		}
	}
	return all
}

// precedence returns an edge for each item on which two transactions conflict. Its premises are the first such steps.
func (s *schedule) precedence() (edges []fact) {
	accesses := s.accesses(s.surviving())
	for n, i := range accesses {
		for _, j := range accesses[n+1:] {
			a, b := s.steps[i], s.steps[j]
			same := func(e fact) bool { return e.from == a.txn && e.to == b.txn && e.why == a.item }
			if a.conflicts(b) && !slices.ContainsFunc(edges, same) {
				edges = append(edges, fact{a.txn, b.txn, a.item, []int{i, j}})
			}
		}
	}
	return edges
}

// serialOrders returns the orders of the surviving transactions that respect the edges.
func (s *schedule) serialOrders(edges []fact) (all [][]int) {
	before := make([]set, len(s.transactions))
	for _, e := range edges {
		before[e.to] |= only(e.from)
	}
	var extend func(order []int, left set)
	extend = func(order []int, left set) {
		if left == 0 {
			all = append(all, slices.Clone(order))
		}
		for txn := range left.each() {
			if before[txn]&left == 0 {
				extend(append(order, txn), left&^only(txn))
			}
		}
	}
	extend(nil, s.surviving())
	return all
}

// effect is what view equivalence compares.
type effect struct {
	source [maxOperations]set // the write that each read returns; empty for the initial value
	final  set                // the last write of each item
}

func (s *schedule) effectOf(accesses []int) (e effect) {
	last := map[string]set{}
	for _, k := range accesses {
		t := s.steps[k]
		if t.action == reading {
			e.source[k] = last[t.item]
			continue
		}
		e.final = e.final&^last[t.item] | only(k)
		last[t.item] = only(k)
	}
	return e
}

// viewOrder returns a view-equivalent serial order, or nil.
func (s *schedule) viewOrder() []int {
	want := s.effectOf(s.accesses(s.surviving()))
	for _, order := range s.serialOrders(nil) {
		var serial []int
		for _, txn := range order {
			serial = append(serial, s.accesses(only(txn))...)
		}
		if s.effectOf(serial) == want {
			return order
		}
	}
	return nil
}

// recovery has a reason for each class that a schedule is not in.
type recovery struct {
	unrecoverable, cascading, lax string
	proviso                       string // how an unfinished transaction can still make it unrecoverable
}

func (s *schedule) recovery() (r recovery) {
	for k, t := range slices.Backward(s.steps) { // the earliest reason remains
		write, dirty := s.dirtyWrite(k)
		if !dirty {
			continue
		}
		writer := s.transactions[write.txn]
		r.lax = fmt.Sprintf("%s follows %s before %s ends", t.text, write.text, writer)
		if t.action != reading {
			continue
		}
		r.cascading = fmt.Sprintf("%s reads from %s, which has not committed", t.text, writer)
		if s.position(t.txn, committing) < s.position(write.txn, committing) {
			const text = "%s reads %s from %s, and commits while %[3]s has not"
			r.unrecoverable = fmt.Sprintf(text, s.transactions[t.txn], t.item, writer)
		}
		if s.end(t.txn) == never && s.position(write.txn, committing) == never {
			const text = "only so far: %s reads %s from %s, and must not commit while %[3]s has not"
			r.proviso = fmt.Sprintf(text, s.transactions[t.txn], t.item, writer)
		}
	}
	return r
}

// dirtyWrite returns the write whose value a step finds, and whether it belongs to another, unfinished transaction.
func (s *schedule) dirtyWrite(k int) (write step, dirty bool) {
	for _, w := range slices.Backward(s.steps[:k]) {
		undone := s.position(w.txn, aborting) < k
		if w.action == writing && w.item == s.steps[k].item && !undone {
			return w, w.txn != s.steps[k].txn && s.position(w.txn, committing) > k
		}
	}
	return step{}, false
}
