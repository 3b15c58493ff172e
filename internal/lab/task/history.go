package task

// An Operation is one call of a clerk, as the course's tests record it for their check of linearizability.
type Operation struct {
	Client       int   // -1 if the tests do not record it
	Call, Return int64 // in nanoseconds
	Kind         int
	Key          string
	Input        string // the value that is written
	Output       string // the value that is returned

	// Versioned says that the service is that of 2025 and later, in which a put names the version that it replaces.
	Versioned bool
	Version   uint64 // the argument of a put, or the result of a get
	Err       string
}

// The kinds of operations, numbered as in the course's model.
const (
	Get = iota
	Put
	Append
	AppendAndGet // returns the previous value
)
