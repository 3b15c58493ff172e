package consistency

// This file submits the steps of a schedule to timestamp ordering with one version of each item.

import (
	"cmp"
	"slices"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// stampRun is what the scheduler does.
type stampRun struct {
	Order   []string    `json:"order"`  // the oldest first
	Thomas  bool        `json:"thomas"` // whether it has Thomas's write rule
	Aborted []string    `json:"aborted"`
	Steps   []stampStep `json:"steps"` // the reads and writes, up to the one that aborts their transaction
}

type stampStep struct {
	Step   int         `json:"step"`
	Result stampResult `json:"result"`
	// The transactions whose timestamps the item has afterwards; empty for the initial one.
	Read  string `json:"read"`
	Write string `json:"write"`
}

type stampResult string

const (
	accepted   stampResult = "accepted"
	skipped    stampResult = "skipped"     // by Thomas's write rule
	afterRead  stampResult = "after-read"  // rejected, since a younger transaction has read the item
	afterWrite stampResult = "after-write" // rejected, since a younger transaction has written it
)

// stampOrders returns the transactions by age. Where the ages do not decide, it orders them by number and, if that
// differs, by their first steps. Courses use both.
func (s *schedule) stampOrders(ages map[string]float64) [][]string {
	var byStart []string
	for _, t := range s.steps {
		intern(&byStart, s.transactions[t.txn])
	}
	orders := [][]string{slices.Clone(s.transactions), byStart}
	for _, order := range orders {
		sorting.StableFunc(order, func(a, b string) int { return cmp.Compare(ages[a], ages[b]) })
	}
	return slices.CompactFunc(orders, slices.Equal)
}

func (s *schedule) stamp(order []string, thomas bool) stampRun {
	run := stampRun{Order: order, Thomas: thomas, Aborted: []string{}}
	read, written := map[string]string{}, map[string]string{}
	for k, t := range s.steps {
		name := s.transactions[t.txn]
		if t.item == "" || slices.Contains(run.Aborted, name) {
			continue
		}
		isYounger := func(other string) bool { return slices.Index(order, other) > slices.Index(order, name) }
		result := accepted
		switch {
		case t.action == writing && isYounger(read[t.item]):
			result = afterRead
		case t.action == writing && isYounger(written[t.item]) && thomas:
			result = skipped
		case isYounger(written[t.item]):
			result = afterWrite
		case t.action == writing:
			written[t.item] = name
		case !isYounger(read[t.item]):
			read[t.item] = name
		}
		if result == afterRead || result == afterWrite {
			run.Aborted = append(run.Aborted, name)
		}
		run.Steps = append(run.Steps, stampStep{k, result, read[t.item], written[t.item]})
	}
	return run
}
