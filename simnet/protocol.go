package simnet

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// The protocol between the command mcheck sim and a test binary. Tests have no use for it.
const (
	// ProtocolVersion changes whenever an older test binary would misread a Task.
	ProtocolVersion = 1

	// TaskVariable is the environment variable that names a file with a Task as JSON.
	TaskVariable = "MCHECK_SIM_TASK"

	// WritesRealFile begins a ReportNote.
	WritesRealFile = "a node writes the real file "

	// CalmCluster is the text of a ReportInexact.
	CalmCluster = "here it runs a Cluster among other code"

	// BusyLoop is the text of the ReportBeat by which a wrapped test says that a loop has been put to sleep.
	BusyLoop = "busy loop"

	// NestedNetwork is the text of a ReportUnsupported.
	NestedNetwork = "it uses the network inside synctest.Test"

	// ReportMark precedes each Report on standard output. The rest of its line is JSON.
	ReportMark = "\x1emcheck-sim "
)

// A Task is what mcheck sim asks of one process.
//
// Its fields are the protocol of that runner, and are exported only for it. They may change with the simulator, so a
// test should neither read nor set them.
type Task struct {
	Version int    `json:"version"`
	Test    string `json:"test"`           // as testing.T.Name returns it
	List    bool   `json:"list,omitempty"` // only report the names of the simulation tests
	Seed    uint64 `json:"seed"`
	Plan    *Plan  `json:"plan,omitempty"` // if set, it is followed, and no faults or stalls are drawn

	// Args has a line for each argument of the process, since the program may remove them from os.Args.
	Args string `json:"args,omitempty"`

	// Ordinary simulates a test that does not call Test. Its goroutines are only reordered, unless MaxStall is set.
	Ordinary bool          `json:"ordinary,omitempty"`
	MaxStall time.Duration `json:"maxStall,omitempty"`
	Leaks    bool          `json:"leaks,omitempty"` // goroutines that outlive an ordinary test are reported

	// Linger lets the goroutines and timers of a test go on for ten seconds after it has returned, or until
	// they have visited as many sites as the test did, and Passes more. With Completed, t.Log panics meanwhile.
	Linger    bool `json:"linger,omitempty"`
	Passes    int  `json:"passes,omitempty"`
	Completed bool `json:"completed,omitempty"`

	// LingerFor, if longer, replaces those ten seconds.
	LingerFor time.Duration `json:"lingerFor,omitempty"`

	// Confirm, if set, is the date on which an ordinary test runs. After its timeout the run goes on until no timer is
	// left, and then the runtime panics, unless the test may be waiting for something that is not simulated.
	Confirm time.Time `json:"confirm,omitzero"`

	// Longer is added to the time that each reading of the clock takes in an ordinary test. If it is negative, a reading
	// takes the real time since the previous one, and timers expire during work.
	Longer time.Duration `json:"longer,omitempty"`

	// Visits says how often an undisturbed run passes the sites in its loops, so that switches can aim at the last
	// passes too. A run with Count set reports it with ReportDone; a wrapped test for all sites. With a Plan as well, a
	// wrapped test skips at Cluster.
	Visits *VisitCounts `json:"visits,omitempty"`
	Count  bool         `json:"count,omitempty"`

	// Locks makes a wrapped test send ReportOrphan and ReportShared.
	Locks bool `json:"locks,omitempty"`

	// Reset gives the package-level variables of the user's module their first values when a node restarts.
	Reset string `json:"reset,omitempty"`

	// Module extends Reset to the variables of some modules in the module cache. Spaces separate them.
	Module string `json:"module,omitempty"`

	// Dotless lists the user's packages whose paths look like those of the standard library. Spaces separate them.
	Dotless string `json:"dotless,omitempty"`

	// Kill stops the goroutines of a crashed node at their next point.
	Kill bool `json:"kill,omitempty"`

	// Restless keeps the long loops of a wrapped test awake, and they send ReportLoop instead. Those in Polls sleep for
	// a nanosecond per pass.
	Restless bool   `json:"restless,omitempty"`
	Polls    string `json:"polls,omitempty"` // spaces separate them

	// Watched, if set, is the only node whose accesses the race detector sees.
	Watched *int `json:"watched,omitempty"`

	// Today, if set, is when a wrapped test begins. The program's readings of the clock then all differ.
	Today time.Time `json:"today,omitzero"`

	// Timeout, if positive, replaces the default of the option Timeout.
	Timeout time.Duration `json:"timeout,omitempty"`

	// Later delays the beginning of a wrapped test.
	Later time.Duration `json:"later,omitempty"`

	// Journal makes a wrapped test send ReportWrites before it changes a file, unless it is empty. It is not opened.
	// If Shared is set, other runs are under way, and the run ends with ReportNotAlone instead.
	Journal string `json:"journal,omitempty"`
	Shared  bool   `json:"shared,omitempty"`

	// Mixed lets an ordinary test call Test, which then is like synctest.Test, or with Unwrapped a plain call.
	Mixed     bool `json:"mixed,omitempty"`
	Unwrapped bool `json:"unwrapped,omitempty"`

	// Networked names the test functions for which Unwrapped holds, since they use sockets. Spaces separate them.
	Networked string `json:"networked,omitempty"`

	// Together makes one ordinary test of all the test functions that the process runs.
	Together bool `json:"together,omitempty"`

	// Siblings runs the other wrapped functions of the test function too, as plain go test does.
	Siblings bool `json:"siblings,omitempty"`

	// Twice runs a wrapped function once before, as plain go test does.
	Twice bool `json:"twice,omitempty"`

	// YieldSteps makes steps of the yields of Plan, so that they can be shrunk and told.
	YieldSteps bool `json:"yieldSteps,omitempty"`

	// Days moves the date of an ordinary test forward.
	Days int `json:"days,omitempty"`

	// Logs makes events of the lines that nodes print, and adds a dump of the goroutines to a failure of a Cluster.
	Logs bool `json:"logs,omitempty"`

	// A run reports its events when it fails. NoEvents turns that off. AllEvents reports each at once instead, so that
	// they survive a panic.
	NoEvents  bool `json:"noEvents,omitempty"`
	AllEvents bool `json:"allEvents,omitempty"`
}

// shift returns the nanoseconds by which Days, Today or Later move the clock. They must not change the schedule.
func (t *Task) shift() int64 {
	if !t.Today.IsZero() {
		return int64(t.Today.Sub(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)))
	}
	return int64(t.Days)*int64(24*time.Hour) + int64(t.Later)
}

// The values of Task.Reset.
const (
	ResetAlways = "always"
	ResetAlone  = "alone" // if no node is up
	ResetApart  = "apart" // each life of a node has values of its own
	ResetNodes  = "nodes" // like ResetApart, but the variables of test files stay shared
)

// TestVariable precedes the name under which a variable of a test file is given to the runtime.
const TestVariable = "test "

// VisitCounts is the value of Task.Visits.
type VisitCounts struct {
	BySite map[uint64]int `json:"bySite"` // the key is a hash of the site
	Total  int            `json:"total"`  // of all sites, also outside loops
}

// A Report is what the process tells mcheck sim. Like those of [Task], its fields are the runner's protocol, and of
// no use to a test.
type Report struct {
	Kind   ReportKind    `json:"kind"`
	At     time.Duration `json:"at,omitempty"`
	Text   string        `json:"text,omitempty"`
	Plan   *Plan         `json:"plan,omitempty"`
	Limits *Limits       `json:"limits,omitempty"`
	Step   *Step         `json:"step,omitempty"`
	Event  *Event        `json:"event,omitempty"`
	Visits *VisitCounts  `json:"visits,omitempty"`
}

// A ReportKind is a kind of Report.
type ReportKind string

// The kinds of reports. Those of the second group end a run.
const (
	ReportBegin       ReportKind = "begin" // Text is the name of the test
	ReportPlan        ReportKind = "plan"  // again with its Limits when Cluster begins
	ReportStep        ReportKind = "step"  // a stall that has begun
	ReportEvent       ReportKind = "event"
	ReportOrphan      ReportKind = "orphan"       // Text is empty, or names a lock that a crashed node keeps from others
	ReportPosthumous  ReportKind = "posthumous"   // Text is the crashed node whose goroutine makes the test fail
	ReportVariables   ReportKind = "variables"    // Text lists the package-level variables that have changed at a restart
	ReportShared      ReportKind = "shared"       // Text lists those that have changed at any time
	ReportNote        ReportKind = "note"         // Text is a warning
	ReportBeat        ReportKind = "beat"         // simulated time advances; At is the time of the next beat
	ReportBubble      ReportKind = "bubble"       // an ordinary test calls synctest.Test
	ReportChild       ReportKind = "child"        // an ordinary test has started a child process
	ReportInexact     ReportKind = "inexact"      // Text says what a test does that is not simulated faithfully
	ReportLack        ReportKind = "lack"         // Text is something that a wrapped test uses, and that is not simulated
	ReportLoop        ReportKind = "loop"         // Text identifies a long loop that goes on; see Task.Restless
	ReportConcurrent  ReportKind = "concurrent"   // a Mixed test, or one that skips, may depend on the schedule
	ReportEnter       ReportKind = "enter"        // a wrapped function of a Mixed test begins
	ReportLeave       ReportKind = "leave"        // it has passed
	ReportLinger      ReportKind = "linger"       // a test has returned, and Task.Linger applies
	ReportOutlasted   ReportKind = "outlasted"    // a wrapped test has returned, and time passes for its goroutines
	ReportAssertion   ReportKind = "assertion"    // the last message was that of t.Error or t.Fatal
	ReportFailing     ReportKind = "failing"      // Text has lines: the first test to fail, the place, and its stack
	ReportPanicking   ReportKind = "panicking"    // Text is the value of a panic that is under way at a failure
	ReportPanicked    ReportKind = "panicked"     // Text is the test or subtest whose own goroutine has panicked
	ReportEnded       ReportKind = "ended"        // Text is one that has ended otherwise, with its cleanup
	ReportBubbleSkips ReportKind = "bubble skips" // Text is a test whose call of synctest.Test has skipped
	ReportLeftOut     ReportKind = "left out"     // Text is a subtest that -run or -skip has left out
	ReportWrites      ReportKind = "writes"       // a test may change real files; Text may be one outside its copy

	ReportDone     ReportKind = "done"
	ReportSkipped  ReportKind = "skipped"
	ReportFailed   ReportKind = "failed"
	ReportDeadlock ReportKind = "deadlock" // Text is a dump of the goroutines
	ReportSpin     ReportKind = "spin"     // Text is a dump of the goroutines that are in a busy loop
	ReportLeak     ReportKind = "leak"     // Text is a dump of the goroutines
	ReportMisuse   ReportKind = "misuse"   // Text says what is wrong with the test or the task

	ReportUnsupported ReportKind = "unsupported" // Text says why the test cannot be simulated
	ReportNotAlone    ReportKind = "not alone"   // see Task.Shared
	ReportEndless     ReportKind = "endless"     // a call of synctest.Test goes on and on; Text is a dump
)

// stdout is standard output, even if a test replaces os.Stdout.
var stdout = os.Stdout

// assigned returns the task of this process, or nil under plain go test.
var assigned = sync.OnceValue(func() *Task {
	file := os.Getenv(TaskVariable)
	if file == "" {
		return nil
	}
	task := new(Task)
	content, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(content, task)
	}
	if err == nil && task.Version != ProtocolVersion {
		err = fmt.Errorf("its version is %d, but this simnet expects %d; use the mcheck that go.mod requires",
			task.Version, ProtocolVersion)
	}
	if err != nil {
		Report{Kind: ReportMisuse, Text: "cannot read the task of mcheck sim: " + err.Error()}.exit()
	}
	return task
})

// ordinaryProcess reports whether the whole process is the simulation of an ordinary test.
func ordinaryProcess() bool { return assigned() != nil && assigned().Ordinary }

var reportedInexact, reportedWrite atomic.Bool

// reportInexact tells mcheck sim of the first thing that could make an ordinary test fail only in a simulation.
func reportInexact(what string) {
	if ordinaryProcess() {
		reportUnavailable(what)
	}
}

// reportUnavailable is reportInexact for what a wrapped test does not expect either.
func reportUnavailable(what string) {
	hide(1)
	defer hide(-1)
	if assigned() != nil && !reportedInexact.Swap(true) {
		Report{Kind: ReportInexact, Text: what}.send()
	}
}

var reportedLacks sync.Map

// reportLack tells mcheck sim of each thing that a wrapped test uses, and that the simulation does not have.
func reportLack(what string) {
	hide(1)
	defer hide(-1)
	if assigned() == nil || ordinaryProcess() {
		return
	}
	if _, again := reportedLacks.LoadOrStore(what, true); !again {
		Report{Kind: ReportLack, Text: what}.send()
	}
}

func (r Report) send() {
	hide(1)
	defer hide(-1)
	line, _ := json.Marshal(r) // the Value of an event has been removed
	if _, err := stdout.Write(append(append([]byte(ReportMark), line...), '\n')); err != nil {
		syscall.Exit(1) // the command is gone
	}
}

// exit sends the last report of a process that has failed.
func (r Report) exit() {
	r.send()
	syscall.Exit(1) // os.Exit would stop a goroutine of a crashed node
}
