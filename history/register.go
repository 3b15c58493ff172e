package history

import (
	"cmp"
	"slices"
	"sort"
)

// use is what an operation does to a register. Values are numbered; the initial one is 0.
type use struct {
	*Operation
	needs, leaves int32 // the value that it must find, and the one that it writes; or noValue
}

const noValue = -1

// after returns the value that the register has when an operation has taken effect.
func (u use) after() int32 {
	if u.leaves == noValue {
		return u.needs
	}
	return u.leaves
}

// register is the history of one register without appends. It omits reads that have no response.
type register struct {
	uses   []use // in the order of their calls
	values int
}

func newRegister(initial literal, operations []Operation) (r register, ok bool) {
	numbers := map[literal]int32{initial: 0}
	number := func(value []byte) int32 {
		l := literalOf(value)
		n, known := numbers[l]
		if !known {
			n = int32(len(numbers))
			numbers[l] = n
		}
		return n
	}
	r.uses = make([]use, 0, len(operations))
	for k := range operations {
		u := use{&operations[k], noValue, noValue}
		switch s := &u.Steps[0]; {
		case u.Refused && s.Name != "cas":
			return r, false
		case readNames[s.Name] && !u.Answered():
			continue
		case readNames[s.Name]:
			u.needs = number(s.Answer)
		case s.Name == "write" || s.Name == "w" || s.Name == "put":
			u.leaves = number(s.Input)
		case s.Name == "delete":
			u.leaves = number(null)
		case s.Name == "cas":
			from, to, valid := pairOf(s.Input)
			if !valid {
				return r, false
			}
			u.needs, u.leaves = number(from), number(to)
		default:
			return r, false
		}
		r.uses = append(r.uses, u)
	}
	r.values = len(numbers)
	return r, true
}

// checkRegister decides linearizability if each value that is read has one writer, and otherwise finds stale reads.
func checkRegister(initial literal, operations []Operation) finding {
	r, ok := newRegister(initial, operations)
	if !ok {
		return undecided
	}
	all := len(r.uses)
	r.uses = slices.DeleteFunc(r.uses, func(u use) bool { return u.Refused })
	if f := r.staleRead(); f.verdict == Violated {
		return f
	}
	zones, complete := r.zones()
	if f := overlap(zones); f.verdict == Violated {
		return f
	}
	if complete && len(r.uses) == all && !tied(operations) {
		return explained
	}
	return undecided
}

// staleRead returns the first response with a value that had not been written yet, or that was gone: all its writes
// had ended before some operation that left another value began, and that operation had ended before the call.
func (r *register) staleRead() finding {
	ended := make([]use, 0, len(r.uses)) // by response
	for _, u := range r.uses {
		if u.Answered() {
			ended = append(ended, u)
		}
	}
	slices.SortStableFunc(ended, func(a, b use) int { return cmp.Compare(a.Return, b.Return) })
	// Of ended[:k+1], latest[k] has the one that was called last, and the last with another value than that one.
	latest, best := make([][2]int32, len(ended)), [2]int32{-1, -1}
	returns := make([]int, len(ended))
	for k, u := range ended {
		returns[k] = u.Return
		later := func(than int32) bool { return than < 0 || u.Call > ended[than].Call }
		differs := best[0] < 0 || ended[best[0]].after() != u.after()
		switch {
		case later(best[0]) && differs:
			best = [2]int32{int32(k), best[0]}
		case later(best[0]):
			best[0] = int32(k)
		case differs && later(best[1]):
			best[1] = int32(k)
		}
		latest[k] = best
	}
	writer, next := make([]*Operation, r.values), 0 // of the writes of each value that have begun, the last to end
	for _, u := range ended {
		for ; next < len(r.uses) && r.uses[next].Call <= u.Return; next++ {
			if w := r.uses[next]; w.leaves != noValue && (writer[w.leaves] == nil || w.Return > writer[w.leaves].Return) {
				writer[w.leaves] = w.Operation
			}
		}
		if u.needs == noValue {
			continue
		}
		source, written := writer[u.needs], -1
		if source != nil {
			written = source.Return
		} else if u.needs != 0 {
			return contradiction(u.Operation)
		}
		before := sort.SearchInts(returns, u.Call)
		if before == 0 {
			continue
		}
		for _, k := range latest[before-1] {
			if k >= 0 && ended[k].after() != u.needs && ended[k].Call > written {
				f := contradiction(u.Operation, ended[k].Operation)
				f.conflict.Source = source
				return f
			}
		}
	}
	return undecided
}

// zone is a write and the reads of its value, which take effect with no other write between them. See Gibbons and
// Korach, "Testing Shared Memories" (SIAM Journal on Computing, 1997).
type zone struct {
	write       *Operation
	first, last *Operation // the first to end, and the last to begin
}

// zones returns those of the values that have one writer, and whether they account for all operations.
// The initial value needs no zone: staleRead has checked its reads.
func (r *register) zones() (zones []zone, complete bool) {
	writers, read := make([]int32, r.values), make([]bool, r.values)
	writers[0], complete = 1, true
	for _, u := range r.uses {
		if u.leaves != noValue {
			writers[u.leaves]++
		}
		if u.needs != noValue {
			read[u.needs] = true
		}
	}
	zones = make([]zone, 0, r.values)
	at := make([]int, r.values) // from 1
	for _, u := range r.uses {
		switch {
		case u.leaves == noValue:
		case u.needs != noValue || writers[u.leaves] > 1 && read[u.leaves]:
			complete = false
		default:
			zones = append(zones, zone{u.Operation, u.Operation, u.Operation})
			at[u.leaves] = len(zones)
		}
	}
	for _, u := range r.uses {
		if u.leaves != noValue || at[u.needs] == 0 {
			continue
		}
		z := &zones[at[u.needs]-1]
		if u.Return < z.first.Return {
			z.first = u.Operation
		}
		if u.Call > z.last.Call {
			z.last = u.Operation
		}
	}
	return zones, complete
}

// overlap returns two zones each of which must precede the other. If there are none, the zones have an order.
func overlap(zones []zone) finding {
	slices.SortStableFunc(zones, func(a, b zone) int { return cmp.Compare(a.first.Return, b.first.Return) })
	latest := make([]int, len(zones)) // of zones[:k+1], the one with the last call
	returns := make([]int, len(zones))
	for k, b := range zones {
		latest[k], returns[k] = k, b.first.Return
		if k > 0 && zones[latest[k-1]].last.Call >= b.last.Call {
			latest[k] = latest[k-1]
		}
		before := sort.SearchInts(returns[:k], b.last.Call)
		if before == 0 {
			continue
		}
		if a := zones[latest[before-1]]; b.first.Return < a.last.Call {
			all := []*Operation{a.write, a.first, a.last, b.write, b.first, b.last}
			reads := slices.DeleteFunc(slices.Clone(all), func(o *Operation) bool { return o == a.write || o == b.write })
			last := slices.MaxFunc(reads, func(x, y *Operation) int { return cmp.Compare(x.Return, y.Return) })
			f := contradiction(last, all...)
			f.conflict.Longer = true
			return f
		}
	}
	return undecided
}
