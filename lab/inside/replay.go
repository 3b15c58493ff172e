package inside

import (
	"encoding/json"
	"runtime"
	"testing"

	"github.com/mcheck/mcheck/lab/labrpc"
	"github.com/mcheck/mcheck/simnet"
)

// replays is how often a run is tried: what the runtime decides by chance can make it pass.
const replays = 20

// Replay fails if the lab's Raft violates Figure 3 when it runs as planned. The plan is JSON.
func Replay[P, M, R any](t *testing.T, newRaft func([]*labrpc.ClientEnd, int, P, chan M) R, plan string) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	l := Lab[P, M, R]{newRaft}
	for range replays {
		var p simnet.Plan
		if err := json.Unmarshal([]byte(plan), &p); err != nil {
			t.Fatal(err)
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
