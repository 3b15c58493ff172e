package main

import (
	"fmt"
	"net/http"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
	"github.com/mcheck/mcheck/simnet/disk"
)

// A put that the service has acknowledged survives any crash. Set WAL_BUG to no-sync or no-sync-dir to see it fail.
func TestCrashes(t *testing.T) {
	if !simnet.SimulatesNet() {
		t.Skip("run this test with mcheck sim")
	}
	simnet.Test(t, func(t *testing.T) {
		var acknowledged sync.Map
		serve := func(node *simnet.Node) {
			store, err := Open(node.Disk(), Bug(os.Getenv("WAL_BUG")))
			if err != nil {
				t.Error(err)
				return
			}
			for key := range acknowledged.Range {
				if value, _ := store.Get(key.(string)); value != "value" && node.Up() {
					t.Errorf("%s was acknowledged, but is lost", key)
					return
				}
			}
			t.Error(http.ListenAndServe(":8080", Handler(store)))
		}
		limits := simnet.Limits{Nodes: []int{1}, Length: 5 * time.Second, Crashes: true}
		simnet.Cluster(t, limits, func(n *simnet.Network, _ int) simnet.System {
			request := func(key string) {
				if put("http://s0:8080/"+key, "value") == nil {
					acknowledged.Store(key, true)
					n.Record(simnet.Event{Kind: simnet.Effect, Node: 0, Text: "has acknowledged " + key})
				}
			}
			return simnet.System{
				Start:   func(node *simnet.Node) { go serve(node) },
				Request: func(i int) { go request(fmt.Sprint("key", i)) },
			}
		})
	})
}

// After concurrent puts, the log and the memory agree on which was last.
func TestConcurrentPuts(t *testing.T) {
	simnet.Test(t, func(t *testing.T) {
		dir := disk.Dir(t.TempDir())
		store := mustOpen(t, dir)
		var clients sync.WaitGroup
		for _, value := range []string{"a", "b", "c"} {
			clients.Go(func() {
				if err := store.Put("key", value); err != nil {
					t.Error(err)
				}
			})
		}
		clients.Wait()
		want, _ := store.Get("key")
		if got, _ := mustOpen(t, dir).Get("key"); got != want {
			t.Errorf("the log has %q, but the store had %q", got, want)
		}
	})
}

func mustOpen(t *testing.T, fsys disk.FS) *Store {
	t.Helper()
	store, err := Open(fsys, NoBug)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() }) // all is synced
	return store
}
