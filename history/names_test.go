package history

import (
	"math/rand/v2"
	"testing"
)

// A client that misses its own append violates only the models that keep the order of a session.
func TestElleNames(t *testing.T) {
	operations := mustRead(t, `{:type :invoke :value [[:append :a 1]] :process 1}
{:type :ok :value [[:append :a 1]] :process 1}
{:type :invoke :value [[:r :a nil]] :process 1}
{:type :ok :value [[:r :a nil]] :process 1}`)
	for name, want := range map[Consistency]Verdict{
		"strict-serializable": Violated, "strong-serializable": Violated, "strong-session-serializable": Violated,
		"snapshot-isolation": Holds, "serializable": Holds,
		"strong-session-snapshot-isolation": Violated, "strong-snapshot-isolation": Violated,
		"strong-session-read-committed": Holds, "strong-session-read-uncommitted": Holds,
	} {
		r, err := Check(t.Context(), Of(List()), operations, Options{Consistency: name})
		if err != nil || r.Verdict != want {
			t.Errorf("%s: %+v, %v; expected %s", name, r, err, want)
		}
	}
}

// For the variants of snapshot isolation, the graph and the search agree, and each model implies the next.
func TestSessionModels(t *testing.T) {
	chain := []Consistency{
		Linearizable, StrongSnapshot, SessionSnapshot, SessionReadCommitted, SessionReadUncommitted, ReadUncommitted,
	}
	weakest := map[Consistency]int{} // how often each is the first that holds
	for seed := range 200 {
		w := &workload{random: rand.New(rand.NewPCG(uint64(seed), 2)), lists: seed%2 == 0, clients: 3, keys: 2, faults: 0.3}
		text, s := w.history(3+seed%4), w.specification()
		operations, err := s.normalize(mustRead(t, text))
		if err != nil || len(operations) == 0 {
			continue
		}
		l, held := newLimits(t.Context(), Options{}), false
		for _, c := range chain {
			got := checkGraph(l, &s, operations, c).Verdict
			if !c.graphOnly() {
				searched, err := check(l, &s, operations, c, false)
				if err != nil || got != Unknown && got != searched.Verdict {
					t.Fatalf("%s: graph: %s; search: %+v, %v for\n%s", c, got, searched, err, text)
				}
				got = searched.Verdict
			}
			if held && got == Violated {
				t.Fatalf("%s is violated, but a stronger model holds for\n%s", c, text)
			}
			if !held && got == Holds {
				held = true
				weakest[c]++
			}
		}
		l.stop()
	}
	if weakest[SessionSnapshot] == 0 || weakest[SessionReadCommitted] == 0 {
		t.Errorf("the histories do not separate the models: %v", weakest)
	}
}
