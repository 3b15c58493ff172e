// Package task defines what mcheck lab and the processes that it starts send to each other. Package inside, which runs
// in these processes, is not linked into mcheck for that.
package task

import (
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// Variable is the environment variable in which a process finds its Task, as JSON.
const Variable = "MCHECK_LAB"

// Mark is how the lines with reports begin: the lab's own code may write to the standard output, too.
const Mark = "mcheck: "

// StatusMemory is the exit status of a process that has exceeded Task.Memory.
const StatusMemory = 77

// A Task is what a process is to do: Runs runs, with the seeds First, First + Step, and
// so on.
type Task struct {
	First, Step uint64
	Runs        int

	// Each run is that of Plan, or a test of the course's, or else what is drawn
	// within Limits.
	Plan   *simnet.Plan
	Test   string
	Limits simnet.Limits

	// Service says that Test is about a service that uses Raft.
	Service bool

	// Shrink is how many plans are tried in order to find a smaller one that fails as
	// Plan does.
	Shrink int

	// Untimed says that shrinking has no limit of real time, so that its result does not depend on the machine.
	Untimed bool

	// Memory limits the memory of the process, in bytes; 0 means no limit.
	Memory uint64

	// Journal names a file that receives the events of the current run as they happen, so that they survive a panic.
	// It requires Events.
	Journal string

	// Locks says whether locks record who acquires them, which is slow. It requires Events.
	Locks bool

	// Brief says that reports have no events, even those of failures.
	Brief bool

	Fields map[string]string // what some of Fields are called in the messages
	Events bool              // whether reports always have events, and variables among them
}

// A Report is about one run. A process writes one after each, a line of JSON after Mark.
type Report struct {
	Seed    uint64
	Plan    *simnet.Plan // what was done, or nil for a test
	Test    string       // of the course
	Servers int
	Length  time.Duration // simulated
	Took    time.Duration // in real time
	Verdict figure2.Verdict

	// What the run has shown to be built, and the fields of Figure 2 that were not found,
	// by the types that should have them.
	Persists, Snapshots, Leads bool

	Replicates bool // a leader has sent a client's command

	// Whether the lab was tried without faults, and which of its functions went on then after Kill.
	Calm bool
	Left []string

	Unread map[string][]string
	// FullyRead lists those types in Unread that have no other field which could be a missing one.
	FullyRead []string `json:",omitempty"`

	// Unobserved lists what mcheck could not check, and why. Inferred lists the fields that no name identifies.
	Unobserved, Inferred []string
	DiskUnobserved       bool // some of Unobserved is about the Persister

	Busy []string // file:line of the loops that spin and sleep too briefly or not at all

	Deadlocks []Deadlock // at the end of the run

	Failed bool   // the course's test failed
	Open   bool   // the check of its history took too long
	Fatal  string // what ended the process: a panic, or what was logged last

	// Halt is what the process would have printed if a panic or log.Fatal in a random run had ended it. The run is
	// judged up to there.
	Halt string `json:",omitempty"`

	Skipped bool // the test has called Skip
	Stuck   bool // the process was stopped in a loop that never blocks

	Store *Store `json:",omitempty"` // nil unless the run is a random one of a key-value lab

	History []Operation // what the clerks saw, if it is not linearizable

	Events string // as figure2.Write writes them
}

// A Deadlock is a goroutine that waits for a lock in vain.
type Deadlock struct {
	Wants string // its traceback
	Holds string // that of the goroutine that holds the lock, or empty if it is not known

	Locked string // the traceback of the call that acquired the lock, or empty if it is not known

	// Node is the server that has the lock, or simnet.NoNode. Taken and Began are the numbers of events before the lock
	// was acquired and before the wait began. All three are known only with Task.Locks.
	Node, Taken, Began int
}

// Fields are those of Figure 2, of its RPCs and of the log.
var Fields = []string{
	"Command", "Entries", "Index", "LastIncludedIndex", "LastIncludedTerm", "LastLogIndex", "LastLogTerm", "LeaderCommit", "PreVote",
	"PrevLogIndex", "PrevLogTerm", "Success", "Term", "VoteGranted",
}

// ExitMark begins the line on standard error that says why the lab's code has called os.Exit. Its stack follows.
const ExitMark = "mcheck exit: "

// StormMark follows ExitMark if a run has exceeded its budget of requests.
const StormMark = "RPC storm: "

// BudgetMark follows ExitMark if a run has exceeded its budget of goroutines or memory.
const BudgetMark = "over budget: "
