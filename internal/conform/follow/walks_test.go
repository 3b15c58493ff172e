package follow_test

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/models/afs"
	"github.com/mcheck/mcheck/models/delivery"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// variables returns the variables of a node, or all of them if the state has none for it.
func variables(state machine.Value, node string) map[string]any {
	all := map[string]any{}
	for _, f := range state.Fields {
		own, ok := f.Value.At(node)
		switch {
		case ok && own.Kind == machine.RecordValue:
			for _, v := range own.Fields {
				all[v.Name] = v.Value
			}
		case ok:
			all[f.Name] = own
		case f.Name != "inFlight" && // a trace shows this pointer as a reference
			!f.Value.Messages && f.Value.Kind != machine.FunctionValue:
			all[f.Name] = f.Value
		}
	}
	return all
}

// partialLog writes the log of a program that omits some kinds of event and some keys, logs each kind of event before
// or after its step, and may have other names for its nodes.
func partialLog(t *testing.T, trace []explorer.Step, random *rand.Rand) string {
	t.Helper()
	choices := map[string]bool{}
	chosen := func(what string, oneIn int) bool {
		if _, ok := choices[what]; !ok {
			choices[what] = random.IntN(oneIn) == 0
		}
		return choices[what]
	}
	log := ""
	if chosen("program", 2) {
		log = `{"program":"p"}` + "\n"
	}
	for k, s := range trace {
		if k == 0 || chosen("omit "+s.Action, 4) {
			continue
		}
		state := s.State
		if chosen("before "+s.Action, 2) {
			state = trace[k-1].State
		}
		line := variables(state, s.Node)
		var plain map[string]any
		if err := json.Unmarshal([]byte(actions.lines(trace[k-1 : k+1])[0]), &plain); err != nil {
			t.Fatal(err)
		}
		maps.Copy(line, plain)
		for _, key := range slices.Sorted(maps.Keys(line)) {
			if key != "event" && key != "node" && (chosen("omit key "+key, 3) || chosen("lossy", 3) && random.IntN(4) == 0) {
				delete(line, key)
			}
		}
		text, err := json.Marshal(line)
		if err != nil {
			t.Fatal(err)
		}
		log += string(text) + "\n"
	}
	if chosen("names", 3) {
		log = strings.NewReplacer(`"s1"`, `"ann"`, `"s2"`, `"bob"`, `"s3"`, `"cy"`).Replace(log)
	}
	return log
}

// The log of a correct run is never rejected, whatever it omits, and also if the run is larger than the model.
// If single lines are lost, a rejection says that it depends on them.
func TestPartialLogs(t *testing.T) {
	slowtest.Skip(t)
	seeds := uint64(6)
	if os.Getenv("MCHECK_FULL") != "" {
		seeds = 40
	}
	for _, test := range []struct {
		model  *catalog.Entry
		given  map[string]int
		length int
	}{
		{&raft.Protocol, map[string]int{"terms": 8, "log": 4}, 30},
		{&twopc.Protocol, larger(&twopc.Protocol), 12},
		{&afs.Protocol, larger(&afs.Protocol), 12},
		{&delivery.Protocol, larger(&delivery.Protocol), 12},
		{&outboxEntry, nil, 15},
		{&cacheEntry, nil, 10},
	} {
		t.Run(test.model.Name, func(t *testing.T) {
			valid := 0
			for seed := range seeds {
				random := rand.New(rand.NewPCG(seed, 7))
				given := maps.Clone(test.given)
				for _, name := range slices.Sorted(maps.Keys(given)) {
					if test.model.Log == nil && (seed == 0 || random.IntN(2) == 0) { // or nearly every log names another node
						delete(given, name)
					}
				}
				log := partialLog(t, walk(t, test.model, given, "", random, test.length), random)
				lossy := seed%4 == 3
				if lossy {
					log = strings.Join(less(strings.Split(log, "\n"), random), "\n")
				}
				if !strings.Contains(log, "event") {
					continue
				}
				a, err := follow.Explain(test.model, strings.NewReader(log), nil, nil, "")
				switch {
				case err != nil:
					t.Errorf("seed %d: %v\n%s", seed, err, log)
				case a.Undecided != "", lossy && a.Refusal != nil && !a.Sure:
				case a.Refusal != nil:
					t.Errorf("seed %d: line %d: %s\n%s", seed, a.Refusal.Line.Number, a.Refusal.Why, log)
				default:
					valid++
				}
			}
			if valid == 0 {
				t.Error("no log was valid")
			}
		})
	}
}
