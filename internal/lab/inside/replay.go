package inside

import (
	"encoding/json"
	"runtime"
	"testing"

	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/simnet"
)

// replays is how often a run is tried: chance, or a change to the code that is no fix, can make it pass.
const replays = 20

// Replay fails if the lab's Raft violates Figure 3 when it runs as planned. The plan is JSON.
func Replay[P, M, R any](t *testing.T, newRaft func([]*labrpc.ClientEnd, int, P, chan M) R, plan string) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	l := Lab[P, M, R]{newRaft}
	for i := range uint64(replays) {
		var p simnet.Plan
		if err := json.Unmarshal([]byte(plan), &p); err != nil {
			t.Fatal(err)
		}
		if simnet.Deterministic() { // the same seed would give the same run
			p.Seed += i
		}
		_, v := judge(l.Run(t, &p, nil))
		if len(v.Violations) == 0 {
			continue
		}
		if len(v.Departures) > 0 {
			t.Logf("first deviation from Figure 2: %s\n%s", v.Departures[0].Text, v.Departures[0].Rule)
		}
		t.Fatalf("%s is violated: %s", v.Violations[0].Name, v.Violations[0].Text)
	}
}
