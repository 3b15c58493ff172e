package explorer

import (
	"encoding/json"
	"fmt"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/stateset"
)

// Order is the order in which states are visited.
type Order string

// The orders.
const (
	BFS      Order = "bfs"
	DFS      Order = "dfs"
	Simulate Order = "simulate"
)

// Options configures a search and its limits. The zero value explores the whole
// state space breadth-first with one worker per CPU.
type Options struct {
	Order   Order // empty means BFS
	Workers int   // 0 means one per CPU

	// Exact keeps and compares full states, not fingerprints. Only the reductions of messages still rest on
	// hashes: they cache what becomes of a message.
	Exact bool
	// Bitstate turns on bit-state hashing, in an array of so many bytes; 0 means none. The
	// search may take a new state for a seen one, so the verdict is never Holds.
	Bitstate uint64

	MaxStates uint64        // distinct states, beyond which the run ends; 0 means no limit
	MaxDepth  int           // 0 means no limit, for simulation 100
	Timeout   time.Duration // 0 means no limit
	Memory    uint64        // bytes of resident memory; 0 means no limit
	// Dir is the directory in which a breadth-first search continues on disk when it reaches
	// Memory; if it is empty, the run ends there. The run makes a directory of its own in it,
	// and removes that at the end.
	Dir      string
	resident func() uint64 // measures the resident memory; tests replace it
	// maxMemory is Memory, or else the default limit of a command line, or 0. Reaching it is outOfMemory.
	maxMemory   uint64
	outOfMemory string

	Walks uint64 // simulation: how many, 0 means 10,000
	Seed  uint64 // simulation

	Continue bool // go on after a violation, reporting the first of each property

	// TrustReductions runs a search as TLC does, or as the releases did that wrote some stored reports. It tests no
	// SYMMETRY or VIEW, the symmetry of a Go model only on a sample, and its message abstraction only at Small.
	TrustReductions bool
	// Glance looks for slips in the model's code only in a small sample of the states, and does not explain why a search
	// keeps growing. It suits a short search of code that another search has examined.
	Glance bool
	// NoHints leaves out only that explanation, for a search whose notes nobody reads.
	NoHints bool

	// If a limit stops a search with temporal properties, the part that was explored is searched for a violation,
	// unless NoPartialLiveness is set. EarlyLiveness also does so while the search runs, and in a simulation.
	EarlyLiveness, NoPartialLiveness bool
	// SparseLiveness is a cheaper EarlyLiveness for a search: all its looks together cover at most a twelfth of the
	// expanded states.
	SparseLiveness bool

	// From holds the labels of steps: the run begins in the states to which they lead from an
	// initial state. States may hold what is known of the states on the way, as JSON, the
	// initial one first. If several behaviours have the steps, States chooses among them;
	// without States the run begins after all of them.
	From   []string
	States []json.RawMessage

	Variables bool // count the values of each variable of the state

	// Fingerprints repeats a run that had this Coverage.Fingerprints. Empty means the fastest kind that applies.
	Fingerprints Fingerprints
	resumesPlain bool // the run continues from a checkpoint with plain fingerprints

	// Checkpoints, if set, says where the search writes checkpoints, with which a later run can continue.
	Checkpoints *Checkpoints

	// Cluster, if set, shares the search with other processes.
	Cluster *Cluster
	peers   *peers // its other ranks, once they are connected

	// Progress, if set, is called about every Interval from another goroutine.
	Progress func(Progress)
	Interval time.Duration
	// Level, if set, is called for each level of a breadth-first search once all of its
	// states are known. The search waits for it.
	Level func(Level)
	// Warn, if set, is called with a line about each action that seems to hang, or about why a search is slow.
	Warn func(string)
	// Stall is how long a state may take before Warn is called; 0 means 10 s.
	Stall time.Duration
}

// tooLarge reports whether the process needs more memory than it may have, or will need far more once the tables have
// grown by so many bytes. Memory that the garbage collector can give back does not count.
func (o *Options) tooLarge(growth uint64) bool {
	if o.maxMemory == 0 || o.Memory == 0 && growth == 0 { // the guard watches a default limit
		return false
	}
	over := func() bool {
		resident := o.resident()
		return resident > o.maxMemory || resident+growth > o.maxMemory+o.maxMemory/8
	}
	if !over() {
		return false
	}
	debug.FreeOSMemory()
	return over()
}

const defaultWalks, defaultWalkDepth = 10_000, 100

func (o Options) complete() (Options, error) {
	if o.Order == "" {
		o.Order = BFS
	}
	if o.Order != BFS && o.Order != DFS && o.Order != Simulate {
		return o, fmt.Errorf("invalid order %q: expected bfs, dfs or simulate", o.Order)
	}
	if o.Workers < 0 || o.Workers > 1024 {
		return o, fmt.Errorf("invalid number of workers %d: expected 0..1024", o.Workers)
	}
	if !o.Fingerprints.Known() {
		return o, fmt.Errorf("invalid fingerprints %q: expected plain, rows, orbits or mixed", o.Fingerprints)
	}
	if o.MaxDepth < 0 {
		return o, fmt.Errorf("invalid maximum depth %d: expected 0 or more", o.MaxDepth)
	}
	if o.Dir != "" && o.Memory == 0 {
		return o, fmt.Errorf("a search on disk needs a memory limit")
	}
	if o.Bitstate > 0 && o.Bitstate < stateset.LeastBits {
		return o, fmt.Errorf("the bit-state array has %d bytes; the minimum is %d", o.Bitstate, stateset.LeastBits)
	}
	if o.Workers == 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}
	if o.Order == Simulate {
		if o.Walks == 0 {
			o.Walks = defaultWalks
		}
		if o.MaxDepth == 0 {
			o.MaxDepth = defaultWalkDepth
		}
	}
	if o.resident == nil {
		o.resident = memory.Resident
	}
	if o.Interval == 0 {
		o.Interval = time.Second
	}
	if o.Stall == 0 {
		o.Stall = 10 * time.Second
	}
	return o, nil
}
