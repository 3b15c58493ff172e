package inside

import (
	"fmt"
	"time"

	"github.com/mcheck/mcheck/internal/lab/labrpc"
)

// testLimit is the simulated time after which a course test fails. The course allows two minutes.
const testLimit = 5 * time.Minute

// limitTest ends the process if the current test does not finish in time. It must be called in the test's bubble.
func limitTest() (stop func() bool) {
	return time.AfterFunc(testLimit, func() {
		testFailed()
		fatal(fmt.Sprintf("the test did not finish in %v of simulated time", testLimit))
		exit(1)
	}).Stop
}

// NoRaft takes the place of Make in a lab without Raft, of which only the tests are run.
var NoRaft func([]*labrpc.ClientEnd, int, *struct{}, chan struct{}) struct{}
