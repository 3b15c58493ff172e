// Package depgraph checks transactions on lists or registers through their dependency graph.
//
// The phenomena (G0, G1a, G1b, G1c, G-single, G2) are those of Adya, "Weak Consistency" (MIT, 1999). The inference of
// dependencies from client observations follows Kingsbury and Alvaro, "Elle" (VLDB 2020): if every value is written
// once per key, a read identifies its writer, and a read of a list also reveals the order of earlier writes.
//
// Every edge of the graph holds in every execution that could explain the history, so a forbidden cycle is a
// violation. The converse needs the order of all writes. Where reads leave it open and it matters, Check reports that
// a history holds only after it has constructed a schedule.
package depgraph

import (
	"context"
	"math"
)

// Level is an isolation level.
type Level int

// The levels. Each forbids everything that the previous one does.
const (
	ReadUncommitted Level = iota
	ReadCommitted
	Snapshot
	Serializable
	Sequential // serializable in an order that respects Txn.After
	Strict     // also in an order that respects real time
)

// Status is the outcome of a transaction, as its client knows it.
type Status int

// The outcomes. Only the reads of committed transactions are used.
const (
	Committed Status = iota
	Indeterminate
	Aborted
)

// Op is a read or a write. On a list, a write appends.
type Op struct {
	Write bool
	Key   string
	Value string   // written, or read from a register
	List  []string // read from a list
}

// Txn is a transaction.
type Txn struct {
	Ops          []Op
	Status       Status
	Call, Return int   // Return is used only if it committed
	After        []int // committed transactions of the same client that precede it
}

// History is the input of Check.
type History struct {
	Txns    []Txn
	Lists   bool   // keys hold lists, which start empty; otherwise registers
	Initial string // the initial value of registers

	// Sessions and RealTime add the order of Txn.After and that of real time to a level up to Snapshot.
	Sessions, RealTime bool
}

// Kind is a kind of dependency.
type Kind uint8

// The dependencies of a transaction B on a transaction A.
const (
	WW       Kind = 1 << iota // B overwrites a version that A wrote
	WR                        // B reads a version that A wrote
	RW                        // B overwrites a version that A read
	Process                   // a client ran A, then B
	RealTime                  // A completed before B was invoked
)

func (k Kind) String() string {
	return map[Kind]string{WW: "ww", WR: "wr", RW: "rw", Process: "process", RealTime: "realtime"}[k]
}

// Anomaly is the evidence of a violation. Its texts refer to Txns[0] as T1, and so on.
type Anomaly struct {
	Name        string
	Explanation string
	Txns        []int        // indexes in History.Txns
	Cycle       []Dependency // empty if the anomaly is not a cycle
	Longer      bool         // the search for a shorter cycle stopped early
}

// Dependency is an edge of a cycle.
type Dependency struct {
	From, To int // indexes in Anomaly.Txns
	Kind     Kind
	Key      string
	Reason   string
}

// Result is the outcome of Check. If it has no anomaly and does not hold, the method cannot decide.
type Result struct {
	Anomaly *Anomaly
	Holds   bool
	Reason  string // why it cannot decide
}

// Check looks for an anomaly that the level forbids. It returns an undecided result soon after ctx is done.
func Check(ctx context.Context, h History, level Level) Result {
	h.Sessions, h.RealTime = h.Sessions || level >= Sequential, h.RealTime || level == Strict
	c := &checker{History: h, ctx: ctx, level: level, nodes: len(h.Txns)}
	if reason := c.indexWrites(); reason != "" {
		return Result{Reason: reason}
	}
	for _, phase := range []func() *Anomaly{c.readAll, c.orderLists, c.resolveReads, c.findLostUpdate, c.findCycle} {
		if a := phase(); a != nil {
			return Result{Anomaly: a}
		}
		if ctx.Err() != nil {
			return Result{Reason: "the check was stopped"}
		}
	}
	if c.undecided != "" {
		return Result{Reason: c.undecided}
	}
	// Any topological order explains the history if the order of writes is known, or if no read depends on it.
	if level < Snapshot || h.Lists && level > Snapshot {
		return Result{Holds: true}
	}
	c.completion = completionOrder(c.Txns)
	for round := 0; ctx.Err() == nil; round++ {
		if c.findSchedule() {
			return Result{Holds: true}
		}
		if round == maxRounds || !c.inferOrder() {
			break
		}
		if a := c.shortestCycle(); a != nil {
			return Result{Anomaly: a}
		}
	}
	return Result{Reason: "no anomaly was found, but the reads do not determine the order of all writes"}
}

// checker is the state of one check.
type checker struct {
	History
	ctx   context.Context
	level Level

	keys      []*key
	keyByName map[string]*key
	writes    [][]*version // by transaction: its last write to each key
	reads     [][]read     // by transaction: its reads of keys that it had not written
	committed []bool       // by transaction: it is known to have committed, perhaps because its write was read
	undecided string       // why the absence of anomalies proves nothing

	nodes   int // transactions, followed by auxiliary nodes that keep the number of edges linear
	edges   []edge
	ordered map[[2]*version]bool // pairs whose order was inferred

	completion []int // by transaction: see completionOrder
}

// key is a list or a register.
type key struct {
	name     string
	initial  *version
	versions []*version
	byValue  map[string]*version
	longest  []string   // the longest list that was read
	witness  int        // the transaction that read it
	order    []*version // the versions that its elements created
}

// version is the state of a key after a write.
type version struct {
	key      *key
	value    string
	writer   int      // nobody for the initial version
	previous *version // the preceding write of the same transaction to the key
	final    bool     // it is the last write of its transaction to the key
	position int      // from 1 in key.order; 0 if no read shows it
	readers  []int
}

const nobody = math.MinInt32

// read is a read of a version that another transaction wrote.
type read struct {
	op      *Op
	version *version
}

// written returns the last write of a transaction to a key, or nil.
func (c *checker) written(t int, k *key) *version {
	for _, v := range c.writes[t] {
		if v.key == k {
			return v
		}
	}
	return nil
}
