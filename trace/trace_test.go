package trace_test

import (
	"bytes"
	"encoding/json"
	"os"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/trace"
)

func ExampleEvent() {
	trace.To(os.Stdout)
	defer trace.To(nil)
	trace.Event("HandleRequestVoteResponse", "node", 0, "from", 2, "term", 3, "granted", true)
	// Output:
	// {"program":"trace.test","mcheck_format":1}
	// {"event":"HandleRequestVoteResponse","node":0,"from":2,"term":3,"granted":true}
}

// TestConcurrent: lines of several goroutines do not mix.
func TestConcurrent(t *testing.T) {
	var out bytes.Buffer
	trace.To(&out)
	defer trace.To(nil)
	var all sync.WaitGroup
	for node := range 20 {
		all.Go(func() {
			for range 50 {
				trace.Event("Timeout", "node", node, "odd", func() {})
			}
		})
	}
	all.Wait()
	lines := bytes.Split(bytes.TrimSpace(out.Bytes()), []byte("\n"))
	if len(lines) != 1001 {
		t.Errorf("%d lines, want 1001", len(lines))
	}
	for _, line := range lines {
		if !json.Valid(line) {
			t.Fatalf("%s is no JSON", line)
		}
	}
}

// TestOff: what is not written costs nothing.
func TestOff(t *testing.T) {
	trace.To(nil)
	if n := testing.AllocsPerRun(100, func() { trace.Event("Timeout") }); n != 0 {
		t.Errorf("%v allocations, want none", n)
	}
}
