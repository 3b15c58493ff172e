// Package mr is a small MapReduce with the entry points of the course lab.
package mr

// KeyValue is a pair that a map function emits.
type KeyValue struct{ Key, Value string }

// A Ticket is an order to a worker.
type Ticket struct {
	Kind   string // "map", "reduce", "wait" or "stop"
	Number int
	Input  string // of a map task
	Fan    int    // how many files a map task writes, or a reduce task reads
}

// A Visit is a worker's request for a ticket. It returns the ticket that the worker has carried out, if any.
type Visit struct {
	Kind   string
	Number int
}

const socket = "/tmp/mcheck-example-mapreduce"
