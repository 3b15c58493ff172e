package consistency

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// somePermutation reports whether ok accepts any order of the elements.
func somePermutation(elements []int, from int, ok func([]int) bool) bool {
	if from == len(elements) {
		return ok(elements)
	}
	for k := from; k < len(elements); k++ {
		elements[from], elements[k] = elements[k], elements[from]
		found := somePermutation(elements, from+1, ok)
		elements[from], elements[k] = elements[k], elements[from]
		if found {
			return true
		}
	}
	return false
}

// relation has [a][b] set if a precedes b.
type relation [7][7]bool

func required(h *history, m model) (r relation) {
	for i, a := range h.operations {
		for j, b := range h.operations {
			r[i][j] = a.client == b.client && i < j || m.realTime && a.to < b.from
		}
	}
	return r
}

func legal(h *history, r *relation, order []int) bool {
	var values [2]string
	for n, k := range order {
		if slices.ContainsFunc(order[n:], func(later int) bool { return r[later][k] }) {
			return false
		}
		switch o := &h.operations[k]; {
		case o.kind == reads && o.response != values[o.key]:
			return false
		case o.kind == swaps && (o.response == "true") != (values[o.key] == o.expected):
			return false
		case o.kind == writes, o.kind == swaps && o.response == "true":
			values[o.key] = o.value
		case o.kind == appends:
			values[o.key] += o.value
		}
	}
	return true
}

func everyView(h *history, m model, r relation) bool {
	for client := range h.clients {
		var seen []int
		for k, o := range h.operations {
			if !m.perClient || o.kind != reads || o.client == client {
				seen = append(seen, k)
			}
		}
		if !somePermutation(seen, 0, func(order []int) bool { return legal(h, &r, order) }) {
			return false
		}
	}
	return true
}

// bruteForce follows the definitions. Each update has its own letter, so a response shows where it comes from.
func bruteForce(h *history, m model) bool {
	r := required(h, m)
	if !m.causal {
		return everyView(h, m, r)
	}
	for i, a := range h.operations {
		for j, b := range h.operations {
			r[i][j] = r[i][j] || a.kind != reads && b.kind == reads && strings.Contains(b.response, a.value)
		}
	}
	for via := range r {
		for i := range r {
			for j := range r {
				r[i][j] = r[i][j] || r[i][via] && r[via][j]
			}
		}
	}
	return everyView(h, m, r)
}

func randomHistory(r *rand.Rand) *history {
	h := &history{clients: []string{"A", "B", "C"}, keys: []string{"x", "y"}, initial: []string{"", ""}, timed: true}
	mix := []kind{reads, reads, writes, kind(1 + r.IntN(3))}
	clients, keys := 2+r.IntN(2), 1+r.IntN(2)
	values := [][]string{{""}, {""}}
	var now [3]int
	for k := range 4 + r.IntN(3) {
		o := operation{text: fmt.Sprint(k), client: r.IntN(clients), kind: mix[r.IntN(len(mix))], key: r.IntN(keys)}
		o.from = now[o.client] + r.IntN(3)
		o.to = o.from + 1 + r.IntN(4)
		now[o.client] = o.to
		if o.kind != reads {
			o.value = string(rune('a' + k))
			o.expected = values[o.key][r.IntN(len(values[o.key]))]
			after, _ := o.apply(o.expected)
			values[o.key] = append(values[o.key], after)
		}
		h.operations = append(h.operations, o)
	}
	for k := range h.observed().each() {
		o := &h.operations[k]
		_, o.response = o.apply(values[o.key][r.IntN(len(values[o.key]))])
	}
	return h
}

func TestVerdictsAgreeWithBruteForce(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	strongest := map[string]int{}
	for range 3000 {
		h := randomHistory(r)
		best := "none"
		for _, m := range slices.Backward(models) {
			if m.obstacle(h) != "" {
				continue
			}
			f := decide(t.Context(), h, m)
			if want := bruteForce(h, m); f.partial || want != (f.verdict() == holds) {
				t.Fatalf("%s: %s, but brute force says %t: %+v", m.name, f.verdict(), want, h)
			}
			if f.verdict() == violated {
				checkConflict(t, h, &f)
				continue
			}
			best = m.name
			for _, v := range f.solutions[0].views {
				if !legal(h, new(required(h, m)), v.order) {
					t.Fatalf("%s: illegal order %v of %+v", m.name, v.order, h)
				}
			}
			lines := newChecker(t.Context(), h, m).reasons(h.all())
			if strings.Contains(strings.Join(lines, ""), "precede itself") {
				t.Fatalf("%s: %q refutes the valid %+v", m.name, lines, h)
			}
		}
		strongest[best]++
	}
	if len(strongest) != len(models)+1 {
		t.Errorf("the histories do not separate all models: %v", strongest)
	}
}

// checkConflict requires a violation of the conflict alone, and also with all other updates.
func checkConflict(t *testing.T, h *history, f *finding) {
	t.Helper()
	for _, kept := range []set{f.conflict, f.conflict | h.all()&^h.ofKind(reads)} {
		part := *h
		part.operations = nil
		for k := range kept.each() {
			part.operations = append(part.operations, h.operations[k])
		}
		if bruteForce(&part, f.model) {
			t.Fatalf("%s: %b is not a conflict of %+v", f.model.name, kept, h)
		}
	}
}

func TestBlanksAgreeWithBruteForce(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	for range 200 {
		h := randomHistory(r)
		k := slices.IndexFunc(h.operations, func(o operation) bool { return o.kind == reads })
		if k < 0 || h.ofKind(swaps) != 0 {
			continue
		}
		blank := &h.operations[k]
		blank.blank = true
		values := []string{""}
		somePermutation(slices.Collect(h.updatesOf(blank.key).each()), 0, func(order []int) bool {
			value := ""
			for _, update := range order {
				value, _ = h.operations[update].apply(value)
				values = append(values, value)
			}
			return false
		})
		slices.Sort(values)
		values = slices.Compact(values)
		for _, m := range models {
			var got, want []string
			for _, s := range decide(t.Context(), h, m).solutions {
				got = append(got, s.responses...)
			}
			for _, blank.response = range values {
				if bruteForce(h, m) {
					want = append(want, blank.response)
				}
			}
			if !slices.Equal(got, want) {
				t.Fatalf("%s: got %q, want %q: %+v", m.name, got, want, h)
			}
		}
	}
}

func TestSchedulesAgreeWithBruteForce(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 6))
	for range 500 {
		s := &schedule{transactions: []string{"T1", "T2", "T3", "T4"}}
		for range 7 {
			s.steps = append(s.steps, step{txn: r.IntN(4), action: action(r.IntN(2)), item: fmt.Sprint(r.IntN(3))})
		}
		want := 0
		somePermutation([]int{0, 1, 2, 3}, 0, func(order []int) bool {
			for k, a := range s.steps {
				for _, b := range s.steps[k:] {
					commute := a.item != b.item || a.action == reading && b.action == reading
					if !commute && slices.Index(order, a.txn) > slices.Index(order, b.txn) {
						return false
					}
				}
			}
			want++
			return false
		})
		edges := s.precedence()
		got, cycle := len(s.serialOrders(edges)), shortestCycle(edges)
		if got != want || (cycle == nil) != (want > 0) || want > 0 && s.viewOrder() == nil {
			t.Fatalf("%d orders and the cycle %v, want %d orders: %+v", got, cycle, want, s)
		}
	}
}
