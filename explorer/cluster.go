package explorer

// Transport connects the processes, called ranks, that share one search. The search calls it from one goroutine at a
// time, but not always from the same one.
type Transport interface {
	// Rank returns the number of this process, from 0 to Size()-1.
	Rank() int
	// Size returns the number of ranks.
	Size() int
	// Exchange sends out[r] to each rank r, this one included, and returns what each rank has sent to this one. All
	// ranks call it equally often, and it blocks until they have. Batches may be empty and may share memory. Exchange
	// neither changes nor keeps out. The caller reads the result only until the next call, and until it changes out.
	// After an error the search does not call Exchange again, so the transport must make the other ranks fail too.
	Exchange(out [][]byte) (in [][]byte, err error)
}

// Cluster distributes a breadth-first search over ranks. Every rank calls Check with the same model and options, and
// gets the same verdict, counts and traces, or an error. Workers and Memory apply to each rank, and may differ.
type Cluster struct {
	Transport Transport
	// Facts identify the run beyond what the engine knows, such as the model's constants. Check returns an error if
	// ranks differ in them, in their executables, or in the model or options.
	Facts []Fact
}

// RankUsage is the share of one rank in the last search of a distributed check.
type RankUsage struct {
	States     uint64 // fingerprints that the rank owns
	Expanded   uint64 // states that it expanded
	StateBytes uint64 // memory for fingerprints and parents at the end, plus the frontier at its largest
	SentBytes  uint64 // to other ranks, since the search began or resumed
	PeakRSS    uint64 // bytes
}
