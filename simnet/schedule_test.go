//go:build simnet_sched

package simnet

import (
	"context"
	crand "crypto/rand"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"math"
	oldrand "math/rand"
	"math/rand/v2"
	"os"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"
)

// The tests of this file need the edited runtime. The slow tests of internal/sim/toolchain build and run them.

var (
	madeAtStart = func() map[string]int {
		m := map[string]int{}
		for i := range 100 {
			m[fmt.Sprint(i)] = i
		}
		return m
	}()
	pool     sync.Pool
	firstUse sync.Once
	garbage  atomic.Pointer[[]byte]
)

func firstKeys[K comparable, V any](m map[K]V) (keys []K) {
	for k := range m {
		keys = append(keys, k)
	}
	return keys[:5]
}

// chaos returns what goroutines observe of each source of nondeterminism, by source. With noise, real time passes and
// the collector runs in between.
func chaos(t *testing.T, seed uint64, noise bool) map[string]string {
	var mu sync.Mutex
	seen := map[string]string{}
	note := func(source string, values ...any) {
		mu.Lock()
		defer mu.Unlock()
		seen[source] += fmt.Sprintln(values...)
	}
	work := func(id int) {
		note("run queue", id)
		firstUse.Do(func() { _ = firstKeys(map[int8]bool{1: true, 2: true, 3: true, 4: true, 5: true}) })
		a, b := make(chan int, 1), make(chan int, 1)
		a <- 1
		b <- 2
		select {
		case v := <-a:
			note("select", v)
		case v := <-b:
			note("select", v)
		}
		local := map[int]int{}
		var shared sync.Map
		for i := range 40 {
			local[i] = i
			shared.Store(i, i)
		}
		note("maps", firstKeys(local), firstKeys(madeAtStart))
		type pair struct {
			c chan int
			s string
		}
		pointers, mixed := map[*int]int{}, map[any]int{}
		for i := range 40 {
			pointers[new(int)] = i
			mixed[[]any{new(int), pair{make(chan int), "a"}, pair{a, fmt.Sprint(i)}, i}[i%4]] = i
		}
		note("keys with addresses", slices.Collect(maps.Values(pointers)), slices.Collect(maps.Values(mixed)))
		shared.Range(func(k, _ any) bool { note("sync.Map", id, k); return false })
		note("math/rand", oldrand.Int())
		note("math/rand/v2", rand.Int())
		note("crypto/rand", crand.Text())
		pool.Put(id)
		if id == 3 {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()
		}
		if noise {
			for range 300 {
				garbage.Store(new(make([]byte, 1<<16)))
			}
			runtime.GC()
			_, _ = os.ReadDir(".")
		}
		runtime.Gosched()
		note("pool", pool.Get())
		next, stop := iter.Pull(func(yield func(int) bool) { time.Sleep(time.Millisecond); yield(id) })
		defer stop()
		v, _ := next()
		note("coroutine", v)
		pool.Put(-id) // the next run must not see it
	}
	p := Plan{Seed: seed, Nodes: 8, Length: 20 * time.Second}
	p.DrawStalls(time.Second)
	p.Run(t, func(*Network) System {
		return System{Start: func(node *Node) {
			go node.Do(func() { work(node.ID()) })
			time.AfterFunc(time.Second, func() { note("timers", node.ID()) })
		}}
	})
	mu.Lock()
	defer mu.Unlock()
	seen["fingerprint"] = fmt.Sprint(Schedule())
	return seen
}

func TestTheSeedDecides(t *testing.T) {
	var runs []map[string]string
	for seed := range uint64(6) {
		runs = append(runs, chaos(t, seed, false))
	}
	for seed, first := range runs {
		if again := chaos(t, uint64(seed), seed < 3); !reflect.DeepEqual(first, again) {
			t.Errorf("seed %d gave\n%v\nand then\n%v", seed, first, again)
		}
	}
	if len(runs[0]) != 12 {
		t.Errorf("observed %d sources, expected 12: %v", len(runs[0]), runs[0])
	}
	for source, first := range runs[0] {
		if !slices.ContainsFunc(runs, func(r map[string]string) bool { return r[source] != first }) {
			t.Errorf("%s is the same for all seeds: %s", source, first)
		}
	}
	fmt.Println("observed:", strings.ReplaceAll(fmt.Sprint(runs), "\n", " ")) // compared between processes
}

func TestMapsWithAddressesKeepTheirSemantics(t *testing.T) {
	Seeded(t, 1, func(t *testing.T) {
		for _, size := range []int{3, 9, 1500, 5000} {
			keys, m := make([]*int, size), map[*int]int{}
			for i := range keys {
				keys[i] = new(i)
				m[keys[i]] = i
			}
			seen := map[int]bool{}
			for key, value := range m {
				if *key < 0 {
					continue // added in the loop
				}
				if seen[*key] || value != m[key] {
					t.Fatalf("size %d: key %d is repeated or deleted, or has the old value %d", size, *key, value)
				}
				seen[*key] = true
				if other := *key ^ 1; other < size {
					seen[other] = true
					delete(m, keys[other])
				}
				if next := keys[(*key+2)%size]; m[next] != 0 {
					m[next]++
				}
				m[new(-1)] = 0
			}
			if runtime.GC(); len(seen) != size {
				t.Errorf("saw or deleted %d of %d keys", len(seen), size)
			}
		}
		withNaN := map[any]int{}
		for i := range 20 {
			withNaN[new(i)], withNaN[math.NaN()] = i, i
		}
		if got := len(slices.Collect(maps.Keys(withNaN))); got != 40 {
			t.Errorf("saw %d keys, expected 40", got)
		}
	})
}

func TestAWaitForALockIsBlocked(t *testing.T) {
	Seeded(t, 1, func(t *testing.T) {
		var mu sync.RWMutex
		var events []uint8
		var record atomic.Pointer[[]uint8]
		setLockHook(func(event uint8, lock unsafe.Pointer) {
			if list := record.Load(); lock == unsafe.Pointer(&mu) {
				record.Store(new(append(slices.Clone(*list), event)))
			}
		})
		defer setLockHook(nil)
		record.Store(&events)
		begin := time.Now()
		mu.Lock()
		time.AfterFunc(time.Hour, mu.Unlock)
		mu.RLock()
		time.AfterFunc(time.Hour, mu.RUnlock)
		mu.Lock()
		if waited := time.Since(begin); waited != 2*time.Hour {
			t.Errorf("waited for %v, expected 2h", waited)
		}
		mu.Unlock()
		expected := []uint8{lockAcquired, lockWaits, lockReleased, lockReadAcquired, lockWaits, lockReadReleased,
			lockAcquired, lockReleased}
		if got := *record.Load(); !slices.Equal(got, expected) {
			t.Errorf("the hook saw %v, expected %v", got, expected)
		}
	})
}

func TestNobodyStarvesAndBusyLoopsLetTimePass(t *testing.T) {
	Seeded(t, 1, func(*testing.T) {
		var mu sync.Mutex
		done := false
		var wg sync.WaitGroup
		for _, pause := range []time.Duration{0, time.Millisecond} {
			wg.Go(func() {
				for stop := false; !stop; {
					mu.Lock()
					stop = done
					time.Sleep(pause)
					mu.Unlock()
				}
			})
		}
		time.Sleep(10 * time.Millisecond)
		mu.Lock()
		done = true
		mu.Unlock()
		wg.Wait()

		ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
		defer cancel()
		for ctx.Err() == nil {
			runtime.Gosched()
		}
	})
}

func TestLongBusyLoopsAreCheapAndReported(t *testing.T) {
	var rounds atomic.Int64
	p := Plan{Nodes: 2, Length: 5 * time.Second}
	events := p.Run(t, func(*Network) System {
		var mu sync.Mutex
		end := time.Now().Add(3 * time.Second)
		return System{Start: func(node *Node) {
			go node.Do(func() {
				for time.Now().Before(end) {
					mu.Lock()
					rounds.Add(1)
					mu.Unlock()
				}
			})
		}}
	})
	// Four sleeps of 1 ms, nine that double to 512 ms, and two of a second.
	if got := rounds.Load(); got > 16*defaultPatience {
		t.Errorf("the loops took %d rounds", got)
	}
	if e := events[len(events)-1]; len(events) != 3 || e.Node == NoNode || !strings.Contains(e.Text, "schedule_test.go") {
		t.Errorf("expected two starts and one note on the loop, got %v", events)
	}
}

func TestCallbacksBelongToTheirNode(t *testing.T) {
	Seeded(t, 1, func(t *testing.T) {
		n := New(1, Conditions{})
		node, got := n.Start(0), make(chan *Node)
		node.Do(func() { time.AfterFunc(time.Second, func() { go func() { got <- n.Running() }() }) })
		if <-got != node || n.Running() != nil {
			t.Error("expected the callback, and only it, to belong to the node")
		}
	})
}

var outside = make(chan int)

func TestWaitsForTheOutsideAreCounted(t *testing.T) {
	go func() { time.Sleep(20 * time.Millisecond); outside <- 1 }()
	Seeded(t, 1, func(*testing.T) { <-outside })
	if got := Schedule().Outside; got != 1 {
		t.Errorf("counted %d waits, expected 1", got)
	}
}

// lease runs nodes that check a lease and then act on it. That is wrong only if they are delayed in between.
func lease(t *testing.T, p *Plan) (events []Event, failedAt time.Duration, line int) {
	var failed, where atomic.Int64
	events = p.Run(t, func(n *Network) System {
		return System{Start: func(node *Node) {
			var mu, other sync.Mutex
			go node.Do(func() {
				for {
					time.Sleep(100 * time.Millisecond)
					other.Lock()
					node.Record(Event{Kind: Effect})
					other.Unlock()
					_, _, line, _ := runtime.Caller(0)
					expires := time.Now().Add(500 * time.Millisecond)
					mu.Lock()
					if where.Store(int64(line + 2)); time.Now().After(expires) {
						failed.CompareAndSwap(0, int64(time.Since(n.begin)))
					}
					mu.Unlock()
				}
			})
		}}
	})
	return events, time.Duration(failed.Load()), int(where.Load())
}

func TestStallsAreFoundReplayedAndShrunk(t *testing.T) {
	var p Plan
	var events []Event
	var line int
	for seed, at := uint64(0), time.Duration(0); at == 0; seed++ {
		if seed == 200 {
			t.Fatal("no stall broke the lease")
		}
		p = Plan{Seed: seed, Nodes: 3, Length: 10 * time.Second}
		p.DrawStalls(2 * time.Second)
		events, at, line = lease(t, &p)
		for _, s := range p.Steps {
			if s.At+s.For > p.Length*3/4 || s.For > 2*time.Second {
				t.Errorf("%+v exceeds the limits", s)
			}
		}
	}
	fingerprint := Schedule()

	var stored Plan
	if text, err := json.Marshal(p); err != nil || json.Unmarshal(text, &stored) != nil || stored.Stalls != nil {
		t.Fatalf("the plan after the run is %s (%v)", text, err)
	}
	if again, _, _ := lease(t, &stored); !reflect.DeepEqual(events, again) || Schedule() != fingerprint {
		t.Errorf("the steps %v do not replay the run that drew them", p.Steps)
	}

	small := Shrink(p, 500, func(p Plan) (time.Duration, bool) {
		_, at, _ := lease(t, &p)
		return at, at > 0
	})
	site := fmt.Sprintf("github.com/mcheck/mcheck/simnet/schedule_test.go:%d", line)
	if len(small.Steps) != 1 {
		t.Fatalf("shrunk to %+v, expected one stall", small.Steps)
	}
	if s := small.Steps[0]; s.Site != site || s.Op != "before Lock" || s.For > 1002*time.Millisecond {
		t.Errorf("shrunk to %+v, expected at most a second before Lock at %s", s, site)
	}
	if _, at, _ := lease(t, &Plan{Seed: p.Seed, Nodes: 3, Length: p.Length, Yield: 0.5}); at != 0 {
		t.Error("a plan without stalls broke the lease")
	}
}

func TestYieldsFindALostUpdate(t *testing.T) {
	lost := func(yield float64) (runs int) {
		for seed := range uint64(20) {
			var mu sync.Mutex
			var count atomic.Int32
			p := Plan{Seed: seed, Nodes: 2, Length: time.Second, Yield: yield}
			p.Run(t, func(*Network) System {
				return System{Start: func(*Node) {
					go func() {
						mu.Lock()
						old := count.Load()
						mu.Unlock()
						count.Store(old + 1)
					}()
				}}
			})
			if count.Load() != 2 {
				runs++
			}
		}
		return runs
	}
	if without, with := lost(0), lost(0.5); without != 0 || with == 0 {
		t.Errorf("lost an update in %d runs without yields and %d with them", without, with)
	}
}

func TestAWokenGoroutineCanOvertakeACrowd(t *testing.T) {
	const crowd = 200
	var places []int32
	for seed := range uint64(40) {
		Seeded(t, seed, func(*testing.T) {
			var passed atomic.Int32
			gate, first := make(chan struct{}), make(chan struct{})
			for range crowd {
				go func() {
					if <-gate; passed.Add(1) == 1 {
						close(first)
					}
				}()
			}
			time.AfterFunc(time.Second, func() { close(gate) })
			<-first
			places = append(places, passed.Load())
			time.Sleep(time.Second)
		})
	}
	if slices.Min(places) > 10 || slices.Max(places) < crowd-10 {
		t.Errorf("it ran after %v of %d others; expected both early and late turns", places, crowd)
	}
}
