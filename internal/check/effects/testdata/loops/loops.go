// Package loops has functions that go through maps. The order can matter in those whose names begin with ordered, and
// clearly does not in those that begin with free.
package loops

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sort"

	"github.com/mcheck/mcheck/spec"
)

type node struct{ Term int }

type state struct {
	Count  map[int]int
	Nodes  map[int]*node
	Winner int
	Text   string
	Set    spec.Set[int]
	Links  spec.FIFO[int]
}

func orderedTally(s *state) {
	best := 0
	for v, n := range s.Count {
		if n > best {
			s.Winner, best = v, n
		}
	}
}

func orderedLast(s *state) {
	for v := range s.Count {
		s.Winner = v
	}
}

func orderedOuterKey(s *state) {
	for s.Winner = range s.Count {
	}
}

func orderedFirst(s *state) int {
	for v := range s.Count {
		return v
	}
	return 0
}

func orderedTwoAnswers(s *state) bool {
	for v := range s.Count {
		if v == 1 {
			return true
		} else if v == 2 {
			return false
		}
	}
	return false
}

func orderedPartialUpdate(s *state) bool {
	for id, n := range s.Nodes {
		if n.Term++; id == 1 {
			return true
		}
	}
	return true
}

func orderedBreak(s *state) {
	for v := range s.Count {
		s.Set.Add(v)
		break
	}
}

func orderedQuota(s *state) {
	taken := 0
	for v := range s.Count {
		if taken < 2 {
			taken++
			s.Set.Add(v)
		}
	}
}

func orderedText(s *state) {
	for v := range s.Count {
		s.Text += string(rune(v))
	}
}

func orderedList(s *state) (all []int) {
	for v := range s.Count {
		all = append(all, v)
	}
	return all
}

func orderedLink(s *state) {
	for v := range s.Count {
		s.Links.Send(v)
	}
}

func orderedCall(s *state, take func(int) bool) {
	for v := range s.Count {
		if take(v) {
			s.Winner++
		}
	}
}

func orderedCollect(s *state) { s.Winner = slices.Collect(maps.Keys(s.Count))[0] }

func orderedGeneric[M ~map[int]int](m M) (last int) {
	for v := range m {
		last = v
	}
	return last
}

func orderedThroughHelper(s *state) { orderedLast(s) }

var table = map[string]func(*state){"last": orderedLast}

func orderedThroughTable(s *state) { table["last"](s) }

type picker interface{ pick() }

func (s *state) pick() { orderedLast(s) }

func orderedThroughInterface(p picker) { p.pick() }

func freeCount(s *state) {
	for _, n := range s.Count {
		if double := 2 * n; double > len(s.Count) {
			s.Winner++
		}
	}
}

func freeSumAndMaximum(s *state) (sum int) {
	for n := range maps.Values(s.Count) {
		sum += n
		s.Winner = max(s.Winner, n)
	}
	return sum
}

func freeSearch(s *state) bool {
	for _, n := range s.Nodes {
		if n.Term == 0 {
			return false
		}
	}
	return true
}

func freeEachEntry(s *state) {
	for id, n := range s.Nodes {
		if n.Term == 0 {
			continue
		}
		n.Term = id
		s.Count[id] = n.Term
		s.Set.Add(id)
		delete(s.Nodes, id)
	}
}

func freeSorted(s *state) { s.Winner = slices.Sorted(maps.Keys(s.Count))[0] }

func freeSortedLater(s *state) {
	var all []int
	for v := range s.Count {
		all = append(all, v)
	}
	sort.Ints(all)
	s.Winner = all[0]
}

func freeSlice(s *state, all []int) {
	for _, v := range all {
		s.Winner = v
	}
}

func freeErrors(s *state) error {
	for v, n := range s.Count {
		if n < 0 {
			return fmt.Errorf("%d has the count %d", v, n)
		}
	}
	return nil
}

func orderedErrorOrNil(s *state) error {
	for v, n := range s.Count {
		if n < 0 {
			return fmt.Errorf("%d has the count %d", v, n)
		}
		return nil
	}
	return nil
}

var _ = reflect.DeepEqual
