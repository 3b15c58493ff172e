// Package world simulates the machine on which a MapReduce lab runs: its processes, files and sockets. It is compiled
// into the lab, whose source is rewritten to use OsOpen for os.Open, RpcDialHTTP for rpc.DialHTTP, and so on: an
// exported name that joins a package and one of its members replaces that member.
//
// Only one goroutine of a simulation runs at a time, until it blocks, so the package needs no locks.
package world

import (
	"cmp"
	"fmt"
	oldrand "math/rand"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"time"

	"github.com/mcheck/mcheck/internal/lab/mrlab"
)

//revive:disable:exported,var-naming The replacements have the names and the contracts of what they replace.

// A process is the coordinator or a worker. Its goroutines share nothing with those of others, so it is enough that
// they stop at their next operation once it has ended.
type process struct {
	w      *world
	name   string
	slot   int // 0 for the coordinator
	pid    int
	dir    string
	env    map[string]string
	vars   map[any]any // its copies of the package variables, by the address of the original
	logger *LogLogger
	random *rand.Rand
	global *oldrand.Rand // what the functions of math/rand use
	loop   Loop

	server, overHTTP *RpcServer
	sockets          map[interface{ hangUp() }]bool
	polls            polls

	frozen time.Time // until when it is stalled
	exited chan struct{}
	exit   int  // the event of its end, or 0
	failed bool // it has ended with a status other than 0
	panics bool

	computing  map[string]int // calls of Map and Reduce in progress
	busy       int            // goroutines that are in an operation; a call in the meantime is a heartbeat
	attempt    *attempt       // nil between tasks
	answer     int            // the event of the last reply that it has received
	unreported []string       // inputs that it has mapped since its last call
}

// An attempt is what a worker does between two calls, presumably for one task.
type attempt struct {
	by       *process
	task     string // "Map of FILE" or "Reduce of KEY", the first that it has called
	assigned int    // the reply before it; this and the next are events, or 0
	fault    int
	lastRead int
	reported int
	stalled  time.Duration // for how long, at most, in the stalls that have ended
	missing  string        // the path of the last file that it has not found
	missed   int           // the event of that
	badInput *guess        // of the first doubtful file that it has read
	reads    []read        // of complete files
}

// The kinds of operations before which a worker can crash or stall.
const (
	opBegin  = "begin" // the first one of an attempt
	opReport = "report"
	opOpen   = "open"
	opCreate = "create"
	opWrite  = "write"
	opClose  = "close"
	opRename = "rename"
	opRemove = "remove"
	opMap    = "Map"
	opReduce = "Reduce"
	opTask   = "task" // the first call of Map or Reduce in an attempt
)

const (
	timeout = 10 * time.Second // after which the course lets the coordinator give up on a worker
	budget  = 1_000_000        // operations in a run
	pulse   = 500              // operations between two signs of life
)

// present is the world of the run. Go itself initializes the lab's variables before there is one, as process outside.
var (
	present *world
	outside *process
)

func current() *process {
	if present != nil {
		if p := present.byNode[present.net.Running()]; p != nil {
			return p
		}
	}
	if outside == nil {
		outside = newWorld(Lab{}, mrlab.Plan{}).newProcess("", 0)
	}
	return outside
}

func (w *world) newProcess(name string, slot int) *process {
	p := &process{
		w: w, name: name, slot: slot, pid: 4100 + 7*len(w.processes), dir: w.dir, env: map[string]string{},
		vars: map[any]any{}, logger: LogNew(OsStderr, "", 0), server: RpcNewServer(),
		sockets: map[interface{ hangUp() }]bool{}, exited: make(chan struct{}), computing: map[string]int{},
		loop: NewLoop(false), random: rand.New(rand.NewPCG(w.plan.Seed, uint64(len(w.processes)))),
	}
	w.processes = append(w.processes, p)
	return p
}

// start runs main as the process.
func (p *process) start(main func()) {
	node := p.w.net.Start(len(p.w.byNode))
	p.w.byNode[node] = p
	go node.Do(func() {
		defer catch()
		p.initialize()
		main()
		p.await()
		p.end("exits", false)
	})
}

// await returns when the process may go on, which is never if it has ended.
func (p *process) await() {
	for p.exit == 0 && time.Now().Before(p.frozen) {
		time.Sleep(time.Until(p.frozen))
	}
	if p.exit != 0 {
		select {}
	}
}

// spend lets time pass for the calling goroutine: between d/2 and d.
func (p *process) spend(d time.Duration) {
	if p == outside {
		return
	}
	if p.w.operations++; p.w.operations > budget {
		p.w.abandoned = true
		p.w.halt()
	}
	if p.w.operations >= p.w.beat+pulse { // a long silence is taken for a loop that never blocks
		p.w.beat = p.w.operations
		fmt.Println()
	}
	time.Sleep(d/2 + time.Duration(p.random.Int64N(int64(d/2)+1)))
	p.await()
}

// operate precedes an operation on files or a call of the application. What completes "crashes before".
func operate(op, what string) *process {
	p := current()
	p.await()
	p.busy++
	if p.attempt == nil {
		p.suffer(opBegin, what)
	}
	p.suffer(op, what)
	p.spend(100 * time.Microsecond)
	p.working()
	p.busy--
	return p
}

// working returns the present attempt, which it begins if there is none.
func (p *process) working() *attempt {
	if p.attempt == nil {
		p.attempt, p.polls = &attempt{by: p, assigned: p.answer}, polls{}
	}
	return p.attempt
}

// report ends an attempt with the event of a call.
func (p *process) report(a *attempt, call int) {
	for _, input := range p.unreported {
		p.w.mapped[input] = cmp.Or(p.w.mapped[input], call)
	}
	if a.reported, p.unreported = call, nil; p.attempt == a {
		p.attempt = nil
	}
}

// suffer applies the fault that the plan has for this operation, if any.
func (p *process) suffer(op, what string) {
	w, a := p.w, p.working()
	if p.slot == 0 || op == "" {
		return
	}
	f, ok := w.due(p.slot, op)
	if !ok {
		return
	}
	w.progress = time.Now().Add(max(f.Stall, time.Until(w.progress)))
	if f.Stall == 0 {
		a.fault = p.end("crashes before it "+what, true)
		w.faults = append(w.faults, suffered{a.fault, a})
		select {}
	}
	a.fault = p.record("stalls for %v before it %s", f.Stall, what)
	w.faults = append(w.faults, suffered{a.fault, a})
	if op != opMap && op != opReduce && op != opTask { // which are merely slow, so that heartbeats go on
		p.frozen = time.Now().Add(f.Stall)
	}
	time.Sleep(f.Stall)
	p.await()
	a.stalled = max(a.stalled, f.Stall)
}

// late reports whether the attempt has stalled past the timeout, or for so long that its task was run again.
func (a *attempt) late() bool {
	other := func(u use) bool { return u.attempt != a }
	return a.stalled >= timeout || a.stalled > 0 && slices.ContainsFunc(a.by.w.uses[a.task], other)
}

// end ends the process, and returns the event.
func (p *process) end(how string, failed bool) int {
	p.exit, p.failed = p.record("%s", how), failed
	for s := range p.sockets {
		s.hangUp()
	}
	close(p.exited)
	return p.exit
}

// quit ends the calling process without running deferred calls.
func quit(how string, failed bool) {
	p := current()
	if p == outside {
		refuse("the initializer of a package variable " + how)
	}
	p.await()
	p.end(how, failed)
	select {}
}

// catch is deferred by each goroutine, so that a panic ends only its process.
func catch() {
	if v := recover(); v != nil {
		p := current()
		p.await()
		p.panics = true
		quit(fmt.Sprint("panics: ", v), true)
	}
}

// Guard wraps the function of a go statement.
func Guard[F any](f F) F {
	v, p := reflect.ValueOf(f), current()
	p.w.operations += 10
	return reflect.MakeFunc(v.Type(), func(args []reflect.Value) []reflect.Value {
		if p == outside {
			select {}
		}
		defer catch()
		if v.Type().IsVariadic() {
			return v.CallSlice(args)
		}
		return v.Call(args)
	}).Interface().(F)
}

// Unsupported wraps a function that has no replacement. The lab is refused only if it gets there.
func Unsupported[F any](what string, f F) F {
	refuse(what + ", which mcheck does not simulate")
	return f
}

func refuse(why string) {
	p := current()
	if p == outside {
		send(mrlab.Report{Refusal: why})
		os.Exit(0)
	}
	p.await()
	p.w.refusal = why
	p.w.halt()
}

// A Loop pauses a loop that spins, because simulated time advances only while all goroutines are blocked.
type Loop struct {
	allowance, left int
	since           time.Time
}

// NewLoop begins a loop. One that counts is likely to end by itself, and is paused much later.
func NewLoop(counts bool) Loop {
	allowance := 1 << 13
	if counts {
		allowance = 1 << 22
	}
	return Loop{allowance, allowance, time.Now()}
}

// Next is called after each iteration.
func (l *Loop) Next() {
	if l.left--; l.left > 0 {
		return
	}
	if time.Since(l.since) < time.Duration(l.allowance)*time.Millisecond {
		l.allowance = max(l.allowance/2, 2)
		current().spend(20 * time.Millisecond)
	}
	l.left, l.since = l.allowance, time.Now()
}

// Spin is Next for a loop that cannot have a Loop of its own, because it has an init or post statement.
func Spin() { current().loop.Next() }

// TimeNow takes time, as on a real machine: no two readings are equal, and a sleep lasts longer than was asked.
func TimeNow() time.Time {
	current().spend(2 * time.Microsecond)
	return time.Now()
}

func TimeSince(t time.Time) time.Duration                 { return TimeNow().Sub(t) }
func TimeUntil(t time.Time) time.Duration                 { return t.Sub(TimeNow()) }
func TimeAfterFunc(d time.Duration, f func()) *time.Timer { return time.AfterFunc(d, Guard(f)) }

// Random returns the calling process's copy of the global generator of math/rand.
func Random() *oldrand.Rand {
	p := current()
	if p.global == nil {
		p.global = oldrand.New(oldrand.NewSource(p.random.Int64()))
	}
	return p.global
}

func OsExit(status int) { quit(fmt.Sprintf("calls os.Exit(%d)", status), status != 0) }
func OsGetpid() int     { return current().pid }
func OsGetppid() int    { return 4000 }

func OsLookupEnv(name string) (string, bool) {
	if value, ok := current().env[name]; ok {
		return value, true
	}
	return os.LookupEnv(name)
}

func OsGetenv(name string) string {
	value, _ := OsLookupEnv(name)
	return value
}

func OsSetenv(name, value string) error {
	current().env[name] = value
	return nil
}

// SignalNotify does nothing, since no signal is sent.
func SignalNotify(chan<- os.Signal, ...os.Signal) {}
