package consistency

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	long "github.com/mcheck/mcheck/history"
)

// TestAgreesWithRecorded compares the two checkers on random reads and writes.
func TestAgreesWithRecorded(t *testing.T) {
	specs := long.Specifications()
	register := specs[slices.IndexFunc(specs, func(s long.Specification) bool { return s.Name == "register" })]
	random, counts := rand.New(rand.NewPCG(1, 2)), map[string]int{}
	for range 300 {
		h := &history{clients: []string{"a", "b", "c"}, keys: []string{"x", "y"}, initial: []string{"", ""}, timed: true}
		var all []long.Operation
		for client, name := range h.clients {
			now := 0
			for range 2 + random.IntN(2) {
				o := operation{client: client, key: random.IntN(4) / 3, from: now + 1 + random.IntN(3)}
				o.to = o.from + 1 + random.IntN(4)
				now = o.to
				null, value := json.RawMessage("null"), fmt.Sprint(1+random.IntN(2))
				step := long.Step{Name: "read", Key: h.keys[o.key], Input: null, Answer: null}
				if random.IntN(2) == 0 {
					o.kind, o.value, step.Name, step.Input = writes, value, "write", json.RawMessage(value)
				} else if random.IntN(5) > 0 {
					o.response, step.Answer = value, json.RawMessage(value)
				}
				h.operations = append(h.operations, o)
				all = append(all, long.Operation{Client: name, Steps: []long.Step{step}, Call: o.from, Return: o.to})
			}
		}
		for _, m := range models[:3] {
			f := decide(t.Context(), h, m)
			r, err := long.Check(t.Context(), register, all, long.Options{Consistency: long.Consistency(m.name)})
			if err != nil {
				t.Fatal(err)
			}
			counts[m.name+" "+string(r.Verdict)]++
			if string(r.Verdict) != string(f.verdict()) {
				t.Errorf("%s: text %s, recorded %s: %v", m.name, f.verdict(), r.Verdict, h.operations)
			}
		}
	}
	t.Log(counts)
}
