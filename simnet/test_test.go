package simnet

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestPlainGoTestRunsAFewSeeds(t *testing.T) {
	var seeds []uint64
	Test(t, func(t *testing.T) {
		seeds = append(seeds, Seed(t))
		time.Sleep(time.Minute) // the plan counts from Cluster
		begin, requests := time.Now(), 0
		limits := Limits{Nodes: []int{4}, Length: time.Minute}
		events := Cluster(t, limits, func(*Network, int) System {
			return System{Start: func(*Node) { go func() { select {} }() }, Request: func(int) { requests++ }}
		})
		if took := time.Since(begin); took != limits.Length || requests == 0 || events[3].Kind != Started {
			t.Errorf("the cluster ran for %v with %d requests, and began with %v", took, requests, events[:4])
		}
	}, Seeds(2), Timeout(61*time.Second))
	if !slices.Equal(seeds, []uint64{1, 2}) {
		t.Errorf("ran the seeds %v", seeds)
	}
}

// TestBlockedChild fails, as a child process of TestPlainGoTestReportsBlockedGoroutines.
func TestBlockedChild(t *testing.T) {
	block := func() { <-make(chan int) }
	switch os.Getenv("SIMNET_CHILD") {
	case "leak":
		Test(t, func(*testing.T) { go block() })
	case "deadlock":
		Test(t, func(*testing.T) { block() })
	default:
		t.Skip("only run as a child process")
	}
}

func TestPlainGoTestReportsBlockedGoroutines(t *testing.T) {
	for kind, want := range map[string]string{"leak": "goroutines are left", "deadlock": "has not returned after 1h"} {
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestBlockedChild$")
		child.Env = append(os.Environ(), "SIMNET_CHILD="+kind)
		out, err := child.CombinedOutput()
		if text := string(out); err == nil || !strings.Contains(text, want) || !strings.Contains(text, "chan receive") {
			t.Errorf("%s: %v; expected a failure with %q and a stack\n%s", kind, err, want, out)
		}
	}
}
