package history_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// world is two registers and a queue; 0 is nothing.
type world struct {
	registers [2]int
	queue     string // a byte for each element
}

type access struct {
	name      string // r, w or cas; enqueue or dequeue
	key, a, b int    // w writes a, enqueue adds it; cas compares with a and writes b
	saw       int    // by r or dequeue
}

// request is an operation with one access or several. Done is 0 without an answer.
type request struct {
	accesses           []access
	client, call, done int
	number             int  // in the order of the calls
	maybe              bool // it took effect with its answer, or never
	refused            bool // its answer is that it was not possible
}

// run does all accesses or none, and reports whether the answers were possible.
func (r *request) run(on *world) bool {
	after, untold := *on, r.done == 0 || r.refused
	for _, a := range r.accesses {
		at := &after.registers[a.key]
		switch first := (after.queue + "\x00")[0]; {
		case a.name == "enqueue":
			after.queue += string(rune(a.a))
		case a.name == "dequeue" && (untold || a.saw == int(first)):
			after.queue = after.queue[min(1, len(after.queue)):]
		case a.name == "r" && (untold || a.saw == *at):
		case a.name == "w":
			*at = a.a
		case a.name == "cas" && *at == a.a:
			*at = a.b
		default:
			return untold
		}
	}
	if r.refused {
		return false
	}
	*on = after
	return true
}

// before reports whether a request was done when another was made.
func (r *request) before(other *request) bool {
	return r.done > 0 && (r.done < other.call || r.done == other.call && r.client == other.client && r.number < other.number)
}

// orders yields all orders of some numbers, and of all their subsets without optional ones, until yield returns false.
func orders(n int, optional func(int) bool, yield func([]int) bool) bool {
	var extend func(order []int) bool
	extend = func(order []int) bool {
		complete := true
		for k := range n {
			if slices.Contains(order, k) {
				continue
			}
			complete = complete && optional(k)
			if !extend(append(slices.Clip(order), k)) {
				return false
			}
		}
		return !complete || yield(order)
	}
	return extend(nil)
}

// explained reports whether some order has the right answers in which no request comes before one that it must not.
func explained(all []request, allowed func(before, after *request) bool) bool {
	return !orders(len(all), func(k int) bool { return all[k].done == 0 || all[k].maybe }, func(order []int) bool {
		var on world
		for i, k := range order {
			if !all[k].run(&on) || slices.ContainsFunc(order[i+1:], func(later int) bool { return !allowed(&all[k], &all[later]) }) {
				return true
			}
		}
		return false
	})
}

// isolated reports whether there is an order of commits in which each transaction could have read from an earlier
// state, after which no other transaction wrote what it writes.
func isolated(all []request) bool {
	return !orders(len(all), func(k int) bool { return all[k].done == 0 }, func(order []int) bool {
		states := make([]world, 1, len(order)+1)
		for at, k := range order {
			committed := false
			for from := 0; from <= at && !committed; from++ {
				result := states[from]
				committed = all[k].run(&result) && (all[k].done > 0 || result != states[from]) // or it is left out
				next := states[at]
				for key := range next.registers {
					if !all[k].writes(key) {
						continue
					}
					next.registers[key] = result.registers[key]
					committed = committed && !slices.ContainsFunc(order[from:at], func(other int) bool { return all[other].writes(key) })
				}
				if committed {
					states = append(states, next)
				}
			}
			if !committed {
				return true
			}
		}
		return false
	})
}

func (r *request) writes(key int) bool {
	return !r.refused && slices.ContainsFunc(r.accesses, func(a access) bool { return a.key == key && (a.name == "w" || a.name == "cas" && a.a != a.b) })
}

// causallyExplained tries all relations of up to four requests.
func causallyExplained(all []request) bool {
	all = inTime(all)
	n := len(all)
	before := make([][]bool, n)
	for relation := range 1 << (n * n) {
		for k := range n {
			before[k] = make([]bool, n)
			for l := range n {
				before[k][l] = relation>>(k*n+l)&1 == 1
			}
		}
		if isOrder(all, before) && eachExplained(all, before) {
			return true
		}
	}
	return false
}

// isOrder reports whether a relation is a strict partial order that has the orders of the clients in it.
func isOrder(all []request, before [][]bool) bool {
	for k := range all {
		for l := range all {
			if all[k].client == all[l].client && k < l && all[k].done > 0 && !before[k][l] || before[k][l] && before[l][k] {
				return false
			}
			for m := range all {
				if before[k][l] && before[l][m] && !before[k][m] {
					return false
				}
			}
		}
	}
	return true
}

// eachExplained reports whether for each request there is an order of those before it in which the answers of its client
// are right.
func eachExplained(all []request, before [][]bool) bool {
	for last := range all {
		if all[last].done == 0 {
			continue
		}
		found := !orders(len(all), func(k int) bool { return k != last && !before[k][last] }, func(order []int) bool {
			if order[len(order)-1] != last {
				return true
			}
			var on world
			for i, k := range order {
				known := all[k]
				if k != last && !before[k][last] || slices.ContainsFunc(order[i+1:], func(l int) bool { return before[l][k] }) {
					return true
				}
				if known.client != all[last].client {
					known.done = 0
				}
				if noEffect := known.refused && known.done == 0; !noEffect && !known.run(&on) {
					return true
				}
			}
			return false
		})
		if !found {
			return false
		}
	}
	return true
}

// comesToRest reports whether each register is linearizable, or some order of its writes explains what each client read last after
// all of them.
func comesToRest(all []request) bool {
	for key := range 2 {
		var part, writes []request
		for _, q := range all {
			if q.accesses[0].key != key {
				continue
			}
			if part = append(part, q); q.accesses[0].name == "w" {
				writes = append(writes, q)
			}
		}
		asked := func(q request) bool {
			return q.accesses[0].name == "r" && q.done > 0 && !slices.ContainsFunc(writes, func(w request) bool { return !w.before(&q) && w.done > 0 })
		}
		last := map[int][]request{}
		for _, q := range part {
			later := func(other request) bool { return asked(other) && other.client == q.client && q.before(&other) }
			if asked(q) && !slices.ContainsFunc(part, later) {
				last[q.client] = append(last[q.client], q)
			}
		}
		found := !orders(len(writes), func(k int) bool { return writes[k].done == 0 || writes[k].maybe }, func(order []int) bool {
			value := 0
			if len(order) > 0 {
				value = writes[order[len(order)-1]].accesses[0].a
			}
			for _, questions := range last {
				if !slices.ContainsFunc(questions, func(q request) bool { return q.accesses[0].saw == value || q.maybe }) {
					return true
				}
			}
			return false
		})
		if !found && !inRealTime(part) {
			return false
		}
	}
	return true
}

// random returns requests with up to so many accesses each, to registers or to a queue. If values are unique, each is
// written once.
func random(r *rand.Rand, n, accesses int, unique, queue bool) []request {
	all := make([]request, n)
	free := map[int]int{}                // when a client can call again
	written, patient := 0, r.IntN(4) > 0 // clients, who wait for an answer before they go on
	for k := range all {
		q := &all[k]
		q.client = r.IntN(3)
		for range 1 + r.IntN(accesses) {
			a := access{name: []string{"r", "r", "w", "w", "cas"}[r.IntN(5)], key: r.IntN(4) / 3, a: 1 + r.IntN(2), b: 1 + r.IntN(2), saw: r.IntN(3)}
			if unique {
				written++
				a.name, a.a, a.saw = []string{"r", "w"}[r.IntN(2)], written, r.IntN(written+1)
			}
			if queue {
				a = access{name: []string{"enqueue", "dequeue"}[r.IntN(2)], a: 1 + r.IntN(3), saw: r.IntN(4)}
			}
			q.accesses = append(q.accesses, a)
		}
		q.call = free[q.client] + r.IntN(7) // maybe when it had its last answer
		free[q.client] = q.call + 1 + r.IntN(6)
		if q.done = free[q.client]; r.IntN(8) == 0 {
			q.done = 0
		}
		if !patient {
			free[q.client] = q.call + r.IntN(4)
		}
		q.refused = q.done > 0 && r.IntN(3) == 0 && slices.ContainsFunc(q.accesses, func(a access) bool { return a.name == "cas" })
	}
	slices.SortStableFunc(all, func(a, b request) int { return a.call - b.call })
	tick := 1 + 4*(r.IntN(3)/2) // of the clock, which may be coarse
	for k := range all {
		q := &all[k]
		if q.number, q.call = k, 1+q.call/tick; q.done > 0 {
			q.done = 1 + q.done/tick
		}
	}
	return all
}

// operation writes a request down as this package has it.
func (r *request) operation() history.Operation {
	o := history.Operation{Client: fmt.Sprint(r.client), Call: r.call, Return: r.done, Refused: r.refused}
	if r.done == 0 {
		o.Return = history.Never
	}
	for _, a := range r.accesses {
		s := history.Step{Name: a.name, Key: fmt.Sprint(a.key), Input: json.RawMessage("null"), Answer: json.RawMessage("null")}
		switch {
		case a.name == "w", a.name == "enqueue":
			s.Input = fmt.Append(nil, a.a)
		case a.name == "cas":
			s.Input = fmt.Appendf(nil, "[%d,%d]", a.a, a.b)
		case a.saw > 0 && r.done > 0:
			s.Answer = fmt.Append(nil, a.saw)
		}
		o.Steps = append(o.Steps, s)
	}
	return o
}

// TestReference compares each consistency with its definition, on random histories for which all orders can be tried.
func TestReference(t *testing.T) {
	slowtest.Skip(t)
	for _, d := range []struct {
		consistency history.Consistency
		histories   int
		n, accesses int
		unique      bool
		queue       bool
		explained   func([]request) bool
	}{
		{history.Linearizable, 2000, 6, 1, false, false, inRealTime},
		{history.Linearizable, 2000, 5, 3, false, false, inRealTime},
		{history.Linearizable, 300, 6, 1, false, true, inRealTime},
		{history.Sequential, 2000, 6, 1, false, false, inTurn},
		{history.Sequential, 2000, 5, 2, false, false, inTurn},
		{history.Sequential, 100, 5, 1, false, true, inTurn},
		{history.Serializable, 2000, 5, 2, false, false, inAnyOrder},
		{history.Snapshot, 2000, 5, 3, true, false, isolated},
		{history.Snapshot, 2000, 4, 3, false, false, isolated},
		{history.Causal, 300, 4, 1, false, false, causallyExplained},
		{history.Causal, 300, 4, 2, true, false, causallyExplained},
		{history.Eventual, 2000, 6, 1, true, false, comesToRest},
	} {
		t.Run(fmt.Sprintf("%s %d", d.consistency, d.accesses), func(t *testing.T) {
			if os.Getenv("MCHECK_FULL") == "" {
				d.histories /= 5
			}
			r := rand.New(rand.NewPCG(1, 2))
			verdicts := map[history.Verdict]int{}
			for range d.histories {
				all := random(r, 2+r.IntN(d.n-1), d.accesses, d.unique, d.queue)
				var operations []history.Operation
				for _, q := range all {
					operations = append(operations, q.operation())
				}
				of := history.Of(history.Register())
				if d.queue {
					of = history.Of(history.Queue())
				}
				got, err := history.Check(t.Context(), of, operations, history.Options{Consistency: d.consistency})
				if err != nil {
					t.Fatal(err)
				}
				verdicts[got.Verdict]++
				told := all
				if d.consistency == history.Sequential || d.consistency == history.Causal {
					told = inTime(all)
				}
				answered := slices.ContainsFunc(told, func(q request) bool { return q.done != 0 })
				if got.Verdict == history.Unknown && (d.consistency == history.Eventual || !answered) {
					continue // it has not come to rest, or there is nothing to judge
				}
				if want := d.explained(all); got.Verdict == history.Unknown || (got.Verdict == history.Holds) != want {
					t.Fatalf("%s, but by the definition: %t\n%+v", got.Verdict, want, all)
				}
				if got.Conflict != nil && d.explained(relaxed(all, got)) {
					t.Fatalf("no conflict: %v\n%+v", got.Conflict.Operations, all)
				}
			}
			if t.Log(verdicts); verdicts[history.Holds] < d.histories/20 || verdicts[history.Violated] < d.histories/20 {
				t.Error("want some of both")
			}
		})
	}
}

func inRealTime(all []request) bool {
	return explained(all, func(a, b *request) bool { return !b.before(a) })
}

func inTurn(all []request) bool {
	return explained(inTime(all), func(a, b *request) bool { return a.client != b.client || a.number < b.number || b.done == 0 })
}

// inTime forgets answers that came when their clients had gone on, but not that a request was refused.
func inTime(all []request) []request {
	all = slices.Clone(all)
	for k := range all {
		if next := slices.IndexFunc(all[k+1:], func(later request) bool { return later.client == all[k].client }); next >= 0 && all[k].done > all[k+1+next].call {
			all[k].done = 0
		}
	}
	return all
}

func inAnyOrder(all []request) bool {
	return explained(all, func(*request, *request) bool { return true })
}

// relaxed returns the requests of which only those in a conflict are certain. Of the others not even the answer is, where
// causes count.
func relaxed(all []request, r *history.Result) []request {
	all = slices.Clone(all)
	for k := range all {
		q := &all[k]
		if slices.ContainsFunc(r.Conflict.Operations, func(o history.Operation) bool { return o.Call == q.call && o.Client == fmt.Sprint(q.client) }) {
			continue
		}
		if q.maybe = true; r.Consistency == history.Snapshot || r.Consistency == history.Causal {
			q.done = 0
		}
	}
	return all
}
