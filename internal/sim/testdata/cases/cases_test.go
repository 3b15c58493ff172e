// Package cases has a simulation test for each way in which a run can end. A comment that starts with "place" marks the
// line that the failure must name.
package cases

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/simnet"
)

func TestOrdinary(*testing.T) { panic("mcheck sim must not start this test") }

func simulate(t *testing.T, f func(*testing.T)) { simnet.Test(t, f) }

func TestCorrect(t *testing.T) {
	for _, n := range []int{1, 3} {
		t.Run(fmt.Sprintf("%d workers", n), func(t *testing.T) {
			simulate(t, func(t *testing.T) {
				results := make(chan int)
				for range n {
					go func() { results <- 1; time.Sleep(5 * time.Minute) }()
				}
				for range n {
					<-results
				}
			})
		})
	}
}

func TestLostUpdate(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		var wg sync.WaitGroup
		count := 0
		for range 2 {
			wg.Go(func() {
				mu.Lock()
				old := count
				mu.Unlock()
				count = old + 1
			})
		}
		wg.Wait()
		t.Log("before")
		if count != 2 {
			t.Errorf("count is %d", count) // place TestLostUpdate
		}
		t.Log("after")
	})
}

func TestLease(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		var mu, other sync.Mutex
		for range 20 {
			other.Lock()
			other.Unlock()
			expires := time.Now().Add(20 * time.Millisecond)
			mu.Lock() // place stall
			if time.Now().After(expires) {
				t.Fatal("the lease has expired") // place TestLease
			}
			mu.Unlock()
		}
	})
}

func TestPanic(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		c := make(chan int, 1)
		var wg sync.WaitGroup
		wg.Go(func() { c <- 1 }) // place TestPanic
		wg.Go(func() { close(c) })
		wg.Wait()
	})
}

func TestLockOrder(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		var a, b sync.Mutex
		both := func(first, second *sync.Mutex) {
			first.Lock()
			second.Lock() // place TestLockOrder
			second.Unlock()
			first.Unlock()
		}
		go both(&a, &b)
		both(&b, &a)
	})
}

func leak(*testing.T) {
	c := make(chan int)
	go func() { c <- 1 }() // place TestLeak
	select {
	case <-c:
	case <-time.After(10 * time.Millisecond):
	}
}

func TestLeak(t *testing.T)         { simnet.Test(t, leak) }
func TestAllowedLeak(t *testing.T)  { simnet.Test(t, leak, simnet.AllowLeaks()) }
func TestNeverStalled(t *testing.T) { simnet.Test(t, leak, simnet.NoStalls()) }

func TestSpin(t *testing.T) {
	simnet.Test(t, func(*testing.T) {
		for start := time.Now(); time.Since(start) < time.Second; { // place TestSpin
		}
	})
}

func TestPoll(t *testing.T) {
	simnet.Test(t, func(*testing.T) {
		for {
			runtime.Gosched() // place TestPoll
		}
	})
}

var global = make(chan int)

func TestOutside(t *testing.T) {
	go time.Sleep(time.Hour)
	simnet.Test(t, func(*testing.T) { <-global }) // place TestOutside
}

func TestExit(t *testing.T) { simnet.Test(t, func(*testing.T) { os.Exit(0) }) }

func TestAfterwards(t *testing.T) {
	simnet.Test(t, func(*testing.T) {})
	t.Error("checked outside") // place TestAfterwards
}

func TestSkipsBefore(t *testing.T) {
	t.Skip("not today")
	simnet.Test(t, leak)
}

func TestSkipsInside(t *testing.T) { simnet.Test(t, func(t *testing.T) { t.Skip("not here") }) }

func TestTwice(t *testing.T) {
	simnet.Test(t, func(*testing.T) {})
	simnet.Test(t, func(*testing.T) {})
}

func TestRejectedLog(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		log := `{"event":"TMAbort"}` + "\n" + `{"event":"TMCommit"}` + "\n"
		checktest.Follow(t, twopc.Protocol, log) // place TestRejectedLog
	})
}

func TestPanicAfterCrash(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		simnet.Cluster(t, simnet.Limits{Crashes: true}, func(*simnet.Network, int) simnet.System {
			started := map[int]bool{}
			return simnet.System{Start: func(node *simnet.Node) {
				if started[node.ID()] {
					go func() {
						panic("started again") // place TestPanicAfterCrash
					}()
				}
				started[node.ID()] = true
			}}
		})
	})
}

// TestOnce fails only in its first run.
func TestOnce(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		if os.Mkdir(filepath.Join(os.Getenv("CASES_DIR"), "once"), 0o777) == nil {
			t.Error("first time") // place TestOnce
		}
	})
}

// TestStaleRead has a register whose backup serves reads, even if it has missed a write.
func TestStaleRead(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		recorder := history.NewRecorder(nil)
		var values [2]any
		var primary *simnet.Node
		var busy sync.Mutex
		simnet.Cluster(t, simnet.Limits{Nodes: []int{2}, Length: 2 * time.Second}, func(*simnet.Network, int) simnet.System {
			return simnet.System{
				Start: func(node *simnet.Node) {
					if node.ID() == 0 {
						primary = node
					}
					node.Handle(func(_ int, _ string, value any) any { values[node.ID()] = value; return nil })
				},
				Request: func(i int) {
					go primary.Do(func() {
						if busy.TryLock() {
							defer busy.Unlock()
							write := recorder.Call(0, "put", "x", i)
							primary.Call(1, "Replicate", i)
							write.Return(nil)
							recorder.Call(0, "get", "x", nil).Return(values[1])
						}
					})
				},
			}
		})
		operations, err := recorder.Operations()
		if err != nil {
			t.Fatal(err)
		}
		checktest.Linearizable(t, history.Register(), operations) // place TestStaleRead
	})
}

func TestFirstError(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		t.Log("before")
		t.Error("cause") // place TestFirstError
		t.Error("consequence")
	})
}

func TestRunInside(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		t.Run("inner", func(t *testing.T) { t.Error("in a subtest") }) // place TestRunInside
	})
}

func TestSharedChannel(t *testing.T) {
	requests := make(chan chan int)
	go func() {
		reply := <-requests
		time.Sleep(time.Millisecond) // while the simulated clock runs on
		reply <- 1                   // place TestSharedChannel
	}()
	simnet.Test(t, func(*testing.T) {
		reply := make(chan int)
		requests <- reply
		<-reply
	})
}

// serveUntil runs a cluster whose servers end when stop is closed, unless a crash has stopped them.
func serveUntil(t *testing.T, stop chan struct{}, servers *sync.WaitGroup) {
	simnet.Cluster(t, simnet.Limits{Crashes: true, Length: time.Second}, func(*simnet.Network, int) simnet.System {
		return simnet.System{Start: func(node *simnet.Node) {
			servers.Go(func() { <-stop; node.Alive() })
		}}
	})
	close(stop)
}

func TestWaitsForCrashed(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		var servers sync.WaitGroup
		serveUntil(t, make(chan struct{}), &servers)
		servers.Wait() // place TestWaitsForCrashed
	})
}

func TestDeadlockAmongCrashes(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		serveUntil(t, make(chan struct{}), new(sync.WaitGroup))
		<-make(chan int) // place TestDeadlockAmongCrashes
	})
}

func TestLateSubtest(t *testing.T) {
	simnet.Test(t, func(*testing.T) {})
	t.Run("late", func(t *testing.T) { simnet.Test(t, func(t *testing.T) { t.Error("must not pass unseen") }) })
}

func TestSkippedSubtest(t *testing.T) {
	t.Run("runs", func(t *testing.T) { simnet.Test(t, func(*testing.T) {}) })
	t.Run("skips", func(t *testing.T) { t.Skip("not today") })
}
