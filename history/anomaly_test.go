package history

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

func mustRead(t testing.TB, text string) []Operation {
	t.Helper()
	operations, _, err := Read(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return operations
}

// inSequence returns a history in which each transaction has its own client and follows the previous one.
// A transaction may start with the type of its response.
func inSequence(transactions ...string) string {
	var b strings.Builder
	for client, text := range transactions {
		kind, accesses, _ := strings.Cut(text, "[")
		for _, kind := range []string{"invoke", kind} {
			if kind == "" {
				kind = "ok"
			}
			fmt.Fprintf(&b, "{:process %d, :type :%s, :f :txn, :value [[%s]}\n", client, kind, accesses)
		}
	}
	return b.String()
}

var levels = []Consistency{ReadUncommitted, ReadCommitted, Snapshot, Serializable, Sequential, Linearizable}

// Each anomaly is allowed below the weakest level that forbids it, and is named from that level on.
func TestAnomalies(t *testing.T) {
	for _, test := range []struct {
		name         string
		from         Consistency
		cycle        int
		transactions []string
	}{
		{"G0", ReadUncommitted, 2,
			[]string{"[:append x 1] [:append y 1]", "[:append x 2] [:append y 2]", "[:r x [1 2]] [:r y [2 1]]"}},
		{"garbage-read", ReadUncommitted, 0, []string{"[:w x 1]", "[:r x 2]"}},
		{"duplicate-elements", ReadUncommitted, 0, []string{"[:append x 1]", "[:r x [1 1]]"}},
		{"G1a", ReadCommitted, 0, []string{"fail[:append x 1]", "[:r x [1]]"}},
		{"G1a", ReadCommitted, 0, []string{"fail[:w x 1]", "[:r x 1]"}},
		{"G1b", ReadCommitted, 0, []string{"[:append x 1] [:append x 2]", "[:r x [1]]"}},
		{"G1b", ReadCommitted, 0, []string{"[:w x 1] [:w x 2]", "[:r x 1]"}},
		{"G1c", ReadCommitted, 2, []string{"[:w x 1] [:r y 1]", "[:w y 1] [:r x 1]"}},
		{"internal", ReadCommitted, 0, []string{"[:append x 1] [:r x nil]"}},
		{"internal", Snapshot, 0, []string{"[:w x 1]", "[:r x nil] [:r x 1]"}},
		{"lost-update", Snapshot, 2, []string{"[:r x nil] [:w x 1]", "[:r x nil] [:w x 2]"}},
		{"G-single", Snapshot, 2, []string{"info[:append x 1] [:append y 1]", "[:r x nil] [:r y [1]]"}},
		{"G2", Snapshot, 4, []string{"[:w x 1]", "[:w y 1]", "[:r x 1] [:r y nil]", "[:r x nil] [:r y 1]"}},
		{"G2", Serializable, 2, []string{"[:r x nil] [:append y 1]", "[:r y nil] [:append x 1]"}},
		{"G-single-realtime", Linearizable, 2, []string{"[:append x 1]", "[:append y 1]", "[:r x nil]"}},
		{"G-single-realtime", Linearizable, 2, []string{"[:w x 1]", "[:w x 2]", "[:r x 1]"}},
	} {
		operations := mustRead(t, inSequence(test.transactions...))
		s, err := Infer(operations)
		if err != nil {
			t.Fatal(err)
		}
		for k, c := range levels {
			r, err := Check(t.Context(), s, operations, Options{Consistency: c})
			switch {
			case err != nil:
				t.Fatal(err)
			case k < slices.Index(levels, test.from):
				if r.Verdict != Holds {
					t.Errorf("%s, %s: %+v; expected that it holds", test.transactions, c, r)
				}
			case r.Anomaly == nil || r.Anomaly.Name != test.name || len(r.Anomaly.Cycle) != test.cycle:
				t.Errorf("%s, %s: %s, %+v; expected %s", test.transactions, c, r.Verdict, r.Anomaly, test.name)
			}
		}
	}
}

// Where values repeat, only a stronger model can show that read committed holds.
func TestRepeatedWrites(t *testing.T) {
	for last, want := range map[string]Verdict{"[:r x 1]": Holds, "[:r x 2]": Unknown} {
		operations := mustRead(t, inSequence("[:w x 1]", "[:w x 1]", last))
		r, err := Check(t.Context(), Of(Register()), operations, Options{Consistency: ReadCommitted})
		if err != nil || r.Verdict != want {
			t.Errorf("%s: %+v, %v; expected %s", last, r, err, want)
		}
	}
}

// workload simulates clients of a store, and writes their history as JSON.
type workload struct {
	random        *rand.Rand
	lists         bool
	clients, keys int
	faults        float64 // the probability of each kind of fault

	store    map[int][]int // the values written to each key, in order
	versions int
}

// transaction returns random accesses. Keys are retired as the history grows, as in Jepsen's workloads.
func (w *workload) transaction() (accesses [][]any) {
	for range 1 + w.random.IntN(3) {
		access := []any{"r", w.versions/(16*w.keys)*w.keys + w.random.IntN(w.keys), nil}
		if w.random.IntN(2) == 0 {
			w.versions++
			access[0], access[2] = map[bool]string{true: "append", false: "w"}[w.lists], w.versions
		}
		accesses = append(accesses, access)
	}
	return accesses
}

func (w *workload) faulty() bool { return w.random.Float64() < w.faults }

func (w *workload) execute(accesses [][]any) {
	for _, access := range accesses {
		key := access[1].(int)
		values := w.store[key]
		if access[0] != "r" {
			w.store[key] = append(slices.Clip(values), access[2].(int))
			continue
		}
		if w.faulty() {
			values = values[:w.random.IntN(len(values)+1)]
		}
		if w.lists {
			access[2] = values
		} else if len(values) > 0 {
			access[2] = values[len(values)-1]
		}
	}
}

func (w *workload) history(transactions int) string {
	var b strings.Builder
	w.store = map[int][]int{}
	running, executed := map[int][][]any{}, map[int]int{}
	for step := 0; transactions > 0 || len(running) > 0; step++ {
		client, kind := w.random.IntN(w.clients), "ok"
		accesses := running[client]
		switch {
		case accesses == nil && transactions == 0:
			continue
		case accesses == nil:
			accesses, kind = w.transaction(), "invoke"
			running[client], executed[client] = accesses, 0
			transactions--
		case executed[client] < len(accesses):
			end := len(accesses)
			if w.faulty() { // other transactions interleave with this one
				end = executed[client] + 1
			}
			w.execute(accesses[executed[client]:end])
			executed[client] = end
			continue
		default:
			if delete(running, client); w.faulty() {
				kind = []string{"info", "info", "fail", "ok"}[w.random.IntN(4)]
			}
		}
		event := map[string]any{"process": client, "type": kind, "f": "txn", "value": accesses}
		if w.faults > 0 {
			event["time"] = step / 3 // a coarse clock
		}
		line, _ := json.Marshal(event)
		b.WriteString(string(line) + "\n")
	}
	return b.String()
}

func (w *workload) specification() Specification {
	if w.lists {
		return Of(List())
	}
	return Of(Register())
}

// The graph and the search never contradict each other, and no weak level rejects what a stronger one accepts.
func TestGraphAgreesWithSearch(t *testing.T) {
	histories := 1500
	if testing.Short() {
		histories = 100
	}
	verdicts := map[Verdict]int{}
	for seed := range histories {
		w := &workload{random: rand.New(rand.NewPCG(uint64(seed), 1)), lists: seed%2 == 0, clients: 3, keys: 2, faults: 0.3}
		text, s := w.history(3+seed%4), w.specification()
		l, stronger := newLimits(t.Context(), Options{}), Unknown
		for _, c := range slices.Backward(levels) {
			operations, err := s.normalize(mustRead(t, text))
			if err != nil || len(operations) == 0 {
				break
			}
			graph, want := checkGraph(l, &s, operations, c), stronger
			if !c.graphOnly() {
				searched, err := check(l, &s, operations, c, false)
				if err != nil {
					t.Fatal(err)
				}
				want = searched.Verdict
			}
			if graph.Verdict != Unknown && want != Unknown && graph.Verdict != want {
				t.Fatalf("seed %d, %s: graph: %s, %+v; expected %s for\n%s", seed, c, graph.Verdict, graph.Anomaly, want, text)
			}
			if verdicts[graph.Verdict]++; want == Holds {
				stronger = Holds
			}
		}
		l.stop()
	}
	t.Log(verdicts)
	if verdicts[Holds] < histories || verdicts[Violated] < histories/2 || verdicts[Unknown] > histories/4 {
		t.Errorf("verdicts of the graph: %v; expected many of both kinds, and few that are unknown", verdicts)
	}
}

// BenchmarkTransactions reads and checks a strictly serializable history that ends with a stale read, or does not.
func BenchmarkTransactions(b *testing.B) {
	for _, name := range []string{"list", "register"} {
		for _, n := range []int{slowtest.Size(10_000), slowtest.Size(100_000)} {
			for _, want := range []Verdict{Holds, Violated} {
				b.Run(fmt.Sprintf("%s/%d/%s", name, n, want), func(b *testing.B) {
					w := &workload{random: rand.New(rand.NewPCG(1, 1)), lists: name == "list", clients: 5, keys: 5}
					text := w.history(n)
					if want == Violated {
						text += inSequence("[:r 0 nil]")
					}
					b.ReportAllocs()
					for b.Loop() {
						r, err := Check(b.Context(), w.specification(), mustRead(b, text), Options{})
						if err != nil || r.Verdict != want {
							b.Fatalf("%+v, %v; expected %s", r, err, want)
						}
					}
				})
			}
		}
	}
}
