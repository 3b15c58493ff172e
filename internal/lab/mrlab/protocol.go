// Package mrlab defines what mcheck and the test processes of a MapReduce lab send to each other. Package world runs
// in those processes, and is not linked into mcheck.
package mrlab

import "time"

// Variable is the environment variable in which a test process finds its Task, as JSON.
const Variable = "MCHECK_MAPREDUCE"

// Mark begins each line with a Report.
const Mark = "mcheck: "

// A Task asks for Runs runs, with seeds from First.
type Task struct {
	First  uint64
	Runs   int
	Course bool  // only the faults of the course's crash test are drawn
	Shrink bool  // the report on a failure has a smaller plan with the same finding
	Plan   *Plan // if set, only this plan is run, and its report has a story
}

// A Plan decides a run.
type Plan struct {
	Seed    uint64
	Workers int
	Work    time.Duration // a call of Map takes up to twice as long, and one of Reduce up to as long
	Faults  []Fault
	Restart bool // a worker that has exited is replaced, as in the course's crash test
	Shrunk  bool // the run does not fail in the same way without any one of the faults
}

// A Fault stops a worker before one of its operations.
type Fault struct {
	Slot  int           // from 1; a worker and its replacements share one
	Op    string        // the kind of operation
	Nth   int           // how many operations of this kind the slot has done before
	Later bool          // Nth counts from the fault before this one in the plan
	Stall time.Duration // 0 for a crash
}

// The properties that a finding can name. Each is a symptom that a run shows, not a cause.
const (
	Output         = "SequentialOutput"
	Termination    = "Termination"
	Parallelism    = "Parallelism"
	Survival       = "CoordinatorSurvives"
	WorkerSurvival = "WorkersSurvive"
)

// A Report is about one seed.
type Report struct {
	Seed      uint64
	Plan      Plan // with the faults that happened
	Simulated time.Duration
	Property  string // that is violated, or ""
	Message   string // what the run has recorded
	Guess     string // a possible cause, or ""
	Refusal   string // why the lab cannot be simulated faithfully, or ""
	Harsh     bool   // the run has a fault that the course's tests never cause
	Abandoned bool   // the run exceeded its budget of operations

	Story   []Step
	Omitted int    // events that are not in the story
	Blamed  []Step // whose source is worth quoting, the most telling first
	Holders []Step // the acquisitions of the locks that goroutines have long been waiting for
	Dump    string // the goroutines, if the coordinator has left a call unanswered
}

// A Step is an event of a story.
type Step struct {
	At      time.Duration
	Process string
	Text    string
	Site    string // file:line within the module, a line for each caller
	Message string // the name of the message that the step receives, or ""
	From    int    // the index of the step that sent it
}
