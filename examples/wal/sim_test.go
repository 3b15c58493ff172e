package main

import (
	"fmt"
	"net/http"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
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
