package inside

import (
	"fmt"
	"os"
	"runtime/debug"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/lab/figure2"
	"github.com/mcheck/mcheck/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

const (
	// maxRequests is the budget of a random run. Heartbeats every 10 ms use less than a third of it.
	maxRequests = 50_000

	// entriesPerRequest is how many log entries in requests count as one more request.
	entriesPerRequest = 40
)

// limitRequests ends the process, with the stack of the sender, once the servers on n have used up the budget.
func limitRequests(n *simnet.Network) {
	var requests, entries atomic.Int64
	begin := time.Now()
	n.Describe = func(name string, reply bool, message any) any {
		v := Describe(name, reply, message)
		if reply {
			return v
		}
		if q, ok := v.(figure2.AppendEntries); ok {
			entries.Add(int64(len(q.Entries)))
		}
		if requests.Add(1)+entries.Load()/entriesPerRequest > maxRequests {
			fmt.Fprintf(os.Stderr, "\n%s%sthe servers send %d requests with %d log entries in %v of simulated time\n\n%s\n",
				task.ExitMark, task.StormMark, requests.Load(), entries.Load(), time.Since(begin).Round(time.Millisecond),
				debug.Stack())
			exit(1)
		}
		return v
	}
}
