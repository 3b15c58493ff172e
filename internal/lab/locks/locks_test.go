package locks_test

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/mcheck/mcheck/internal/lab/locks"
)

// What stops the clock of a bubble with package sync: here these tests would not end.
func TestTheClockGoesOn(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		var mu locks.Mutex
		mu.Lock()
		done := make(chan bool)
		go func() {
			mu.Lock() // waits while the lock is held during a sleep
			done <- true
		}()
		time.Sleep(time.Second)
		mu.Unlock()
		<-done
		mu.Unlock()

		var stop atomic.Bool
		looks := 0
		go func() {
			for !stop.Load() { // never blocks by itself
				mu.Lock()
				looks++
				mu.Unlock()
			}
			done <- true
		}()
		time.Sleep(time.Second)
		stop.Store(true)
		<-done

		mu.Lock()
		go func() {
			for !mu.TryLock() {
			}
			done <- true
		}()
		time.Sleep(time.Second)
		mu.Unlock()
		<-done
	})
}

// A goroutine that takes a lock again as soon as it has released it does not keep it from
// others.
func TestNobodyStarves(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		var mu locks.Mutex
		var stop atomic.Bool
		done := make(chan bool)
		go func() {
			for !stop.Load() {
				mu.Lock()
				time.Sleep(100 * time.Millisecond)
				mu.Unlock()
			}
			done <- true
		}()
		begin := time.Now()
		time.Sleep(50 * time.Millisecond)
		mu.Lock()
		if d := time.Since(begin); d > 100*time.Millisecond {
			t.Errorf("waited until %v, want 100ms", d)
		}
		mu.Unlock()
		stop.Store(true)
		<-done
	})
}

// A goroutine that waits behind many others is in no deadlock; one that waits for a lock that is never unlocked is.
func TestWaits(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		var slow, stuck locks.Mutex
		done := make(chan bool)
		for range 100 {
			go func() {
				slow.Lock()
				time.Sleep(100 * time.Millisecond)
				slow.Unlock()
				done <- true
			}()
		}
		stuck.Lock()
		go func() {
			stuck.Lock()
			done <- true
		}()
		for range 80 {
			<-done
		}
		if n := len(locks.Waits(5 * time.Second)); n != 1 {
			t.Errorf("%d goroutines wait in vain, want 1", n)
		}
		stuck.Unlock()
		for range 21 {
			<-done
		}
	})
}

func TestExclusion(t *testing.T) {
	var rw locks.RWMutex
	rw.RLock()
	if !rw.TryRLock() || rw.TryLock() {
		t.Error("readers go together, and exclude writers")
	}
	rw.RUnlock()
	rw.RUnlock()
	rw.Lock()
	if rw.TryRLock() || rw.TryLock() {
		t.Error("a writer excludes all others")
	}
	rw.Unlock()
	var mu locks.Mutex
	n := 0
	done := make(chan bool)
	for range 8 {
		go func() {
			for range 1000 {
				mu.Lock()
				n++
				mu.Unlock()
			}
			done <- true
		}()
	}
	for range 8 {
		<-done
	}
	if n != 8000 {
		t.Errorf("%d increments, want 8000", n)
	}
}

// Readers and writers come at the same moments, and each of them gets the lock.
func TestReadersAndWritersGoOn(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		var rw locks.RWMutex
		done := make(chan bool)
		for i := range 9 {
			lock, unlock := rw.RLock, rw.RUnlock
			if i%3 == 0 {
				lock, unlock = rw.Lock, rw.Unlock
			}
			go func() {
				for range 1000 {
					lock()
					time.Sleep(time.Millisecond / 4)
					unlock()
					time.Sleep(time.Millisecond / 4)
				}
				done <- true
			}()
		}
		for range 9 {
			<-done
		}
	})
}

// Readers that have waited for a writer hold the lock together afterwards.
func TestReadersThatWaitedGoTogether(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		var rw locks.RWMutex
		var both sync.WaitGroup
		both.Add(2)
		rw.Lock()
		for range 2 {
			go func() {
				rw.RLock()
				defer rw.RUnlock()
				both.Done()
				both.Wait()
			}()
		}
		time.Sleep(time.Second)
		rw.Unlock()
		both.Wait()
	})
}
