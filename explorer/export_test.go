package explorer

// SpillAt makes a search go on on disk when it looks at its memory for the n-th time.
func (o Options) SpillAt(dir string, n int) Options {
	looks := 0
	o.Dir, o.Memory = dir, 1<<40
	o.resident = func() uint64 {
		looks++
		if looks < n {
			return 0
		}
		return o.Memory - 1
	}
	return o
}

// SetStrictStates sets how many states are watched for impure code before most are not.
func SetStrictStates(n uint32) (was uint32) {
	was, strictStates = strictStates, n
	return was
}

// SetCacheSize sets the size of each worker's caches for reductions, and returns a function that undoes that.
func SetCacheSize(bytes uint64) (undo func()) {
	least, most := leastCaches, mostCaches
	leastCaches, mostCaches = bytes, bytes
	return func() { leastCaches, mostCaches = least, most }
}

// SetWeakGuide sets after how many states a guided search asks for better distances, and returns a function that
// undoes that.
func SetWeakGuide(states uint64) (undo func()) {
	factor, least := weakGuideFactor, weakGuideStates
	weakGuideFactor, weakGuideStates = 0, states
	return func() { weakGuideFactor, weakGuideStates = factor, least }
}

// SetRanks sets how many states a rank expands in a round, and the serial number of the first state. It returns a
// function that undoes that.
func SetRanks(slice int, first uint64) (undo func()) {
	widestSlice, firstSerial = slice, first
	return func() { widestSlice, firstSerial = roundStates, 0 }
}

// RunOutAt makes a search exceed its memory limit when it looks at its memory for the n-th time.
func (o *Options) RunOutAt(n int) {
	o.Memory = 1 << 30
	o.resident = func() uint64 {
		if n--; n > 0 {
			return 0
		}
		return 1 << 31
	}
}

// SetShortSearch sets up to how many states a search counts as short, and returns a function that undoes that.
func SetShortSearch(states uint64) (undo func()) {
	was := shortSearch
	shortSearch = states
	return func() { shortSearch = was }
}

// TrustRows keeps the interpreter from checking rows, so that it hides no fault.
func TrustRows() (undo func()) {
	first, some := comparedRows, someRows
	comparedRows, someRows = 0, 1<<32-1
	return func() { comparedRows, someRows = first, some }
}

// SetPilotStates sets after how many states a search looks for another unsound reduction, and returns a function that
// undoes that.
func SetPilotStates(states uint64) (undo func()) {
	was := pilotStates
	pilotStates = states
	return func() { pilotStates = was }
}

// SetLanes sets whether searches use lanes, and returns a function that undoes that.
func SetLanes(on bool) (undo func()) {
	usesLanes = on
	return func() { usesLanes = true }
}

// RunOutBeyond makes a search exceed its memory limit while it has more than so many states.
func (o *Options) RunOutBeyond(states uint64) {
	have, looks := uint64(0), 0
	o.Memory = 1 << 30
	o.Level = func(l Level) {
		if have += l.States; l.Depth == 1 {
			have = l.States
		}
	}
	o.resident = func() uint64 {
		if have <= states {
			return 0
		}
		if looks++; looks > 2 { // the search looks twice before it stops, and then gives the memory back
			return 0
		}
		return 1 << 31
	}
}
