package world

import (
	"cmp"
	"fmt"
	"path"
	"reflect"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/mrlab"
	"github.com/mcheck/mcheck/simnet"
)

// A Lab is a solution, behind one interface for all years.
type Lab struct {
	Root        string // the directory of its module
	Socket      bool   // its functions take the name of the socket, and the course runs it from a Go test
	Coordinator func(socket string, inputs []string) Coordinator
	Worker      func(socket string)
}

// A Coordinator is what the course's main program uses of one.
type Coordinator interface{ Done() bool }

const (
	socket = "/tmp/5840-mr-socket"

	// patience is how long a job may go without a fault and without new work. The course allows at most as long for a
	// whole job with many crashes.
	patience = 3 * time.Minute

	// afterwards is for how long workers are watched after the coordinator and the last stall have ended.
	afterwards = 30 * time.Second
)

// A world is the machine in one run.
type world struct {
	lab     Lab
	plan    mrlab.Plan
	telling bool // events have their stacks, and messages their contents
	dir     string
	inputs  []string

	coordinator Coordinator // nil until it has been made

	net       *simnet.Network
	processes []*process // the coordinator is the first
	byNode    map[*simnet.Node]*process
	files     map[string]*file // by absolute path

	counts map[counter]int
	ahead  []mrlab.Fault
	faults []suffered
	fired  []mrlab.Fault

	begin, progress time.Time
	took            time.Duration
	events          []event // from 1
	uses            map[string][]use
	mapped          map[string]int // by input, the first call of a worker that has mapped it
	overlap         map[string]bool
	removed         map[string]removal
	unanswered      map[int]*process // the servers of calls, by event
	done            int              // the event at which Done has returned true
	foreign         string           // a missing file that may exist on the author's machine

	operations int
	beat       int // operations at the last sign of life
	halted     chan struct{}
	abandoned  bool
	refusal    string
	finding    *flaw
	dump       string
	holders    []mrlab.Step // see mrlab.Report
}

type counter struct {
	slot int
	op   string
}

// suffered is the event of a fault, and the attempt that it has interrupted.
type suffered struct {
	event   int
	attempt *attempt
}

// A removal is the event at which a file was removed, and whether that was by a late worker.
type removal struct {
	event int
	late  bool
}

// newWorld lays out the directories as the course's tests do.
func newWorld(lab Lab, plan mrlab.Plan) *world {
	w := &world{
		lab: lab, plan: plan, dir: "/lab/src/main/mr-tmp", byNode: map[*simnet.Node]*process{},
		files: map[string]*file{}, counts: map[counter]int{}, ahead: slices.Clone(plan.Faults), events: []event{{}},
		uses: map[string][]use{}, mapped: map[string]int{}, overlap: map[string]bool{}, removed: map[string]removal{},
		unanswered: map[int]*process{}, halted: make(chan struct{}, 1), begin: time.Now(), progress: time.Now(),
	}
	from := "../"
	if lab.Socket {
		w.dir, from = "/lab/src/mr/mr-tmp-job", "../../main/"
	}
	for _, dir := range []string{w.dir, "/lab/src/main", "/lab/src/mr", "/tmp", "/var/tmp"} {
		w.makeDirs(dir)
	}
	for _, name := range inputNames {
		input := from + "pg-" + name + ".txt"
		w.inputs = append(w.inputs, input)
		w.files[path.Join(w.dir, input)] = &file{mode: 0o644, data: []byte(texts[name])}
	}
	return w
}

// due counts an operation, and returns the fault that precedes it.
func (w *world) due(slot int, op string) (f mrlab.Fault, ok bool) {
	c := counter{slot, op}
	w.counts[c]++
	i := slices.IndexFunc(w.ahead, func(f mrlab.Fault) bool {
		return !f.Later && f.Slot == slot && f.Op == op && f.Nth == w.counts[c]-1
	})
	if i < 0 {
		return f, false
	}
	if i+1 < len(w.ahead) && w.ahead[i+1].Later {
		next := &w.ahead[i+1]
		next.Nth, next.Later = next.Nth+w.counts[counter{next.Slot, next.Op}], false
	}
	w.fired = append(w.fired, w.ahead[i])
	return w.ahead[i], true
}

// halt ends the run without a verdict. It does not return.
func (w *world) halt() {
	if len(w.halted) == 0 {
		w.halted <- struct{}{}
	}
	select {}
}

// run runs a plan, and judges it.
func run(t *testing.T, lab Lab, plan mrlab.Plan, telling bool) (w *world) {
	simnet.Seeded(t, plan.Seed, func(*testing.T) {
		w = newWorld(lab, plan)
		w.net, w.telling, present = simnet.New(plan.Seed, simnet.Conditions{}), telling, w
		if telling {
			w.net.WatchLocks(true)
		}
		if w.supervise(); w.finding == nil || w.finding.property != mrlab.Survival {
			w.finding = cmp.Or(w.judgeWorkers(), w.finding)
		}
		w.took = time.Since(w.begin)
		for _, p := range w.processes {
			p.exit = max(p.exit, 1)
		}
	})
	if w.finding != nil && w.foreign != "" {
		w.refusal = "the lab needs " + w.foreign + ", which is not among the files that the course's tests provide"
	}
	if w.refusal != "" || w.abandoned {
		w.finding = nil
	}
	return w
}

// supervise does what the course's programs and its script do.
func (w *world) supervise() {
	c := w.newProcess("coordinator", 0)
	if w.lab.Socket {
		c.dir = path.Dir(w.dir)
	}
	c.start(func() {
		w.coordinator = w.lab.Coordinator(socket, slices.Clone(w.inputs))
		for !w.coordinator.Done() {
			c.spend(time.Millisecond)
			time.Sleep(time.Second)
		}
		c.await()
		w.done = w.recordDone("returns true from Done")
		time.Sleep(time.Second)
	})
	time.Sleep(time.Second)
	idle := make(chan struct{}, w.plan.Workers)
	for slot := range w.plan.Workers {
		go func() {
			w.keepWorker(slot + 1)
			idle <- struct{}{}
		}()
	}
	if !w.waitFor(c.exited, patience) {
		w.finding = w.judgeEndless()
		return
	}
	if w.finding = w.judgeExit(c); w.finding != nil {
		return
	}
	w.progress = time.Now().Add(max(0, time.Until(w.progress)))
	for range w.plan.Workers {
		w.waitFor(idle, afterwards)
	}
	if w.finding = w.judgeOutput("after the coordinator has exited"); w.finding == nil {
		w.finding = w.judgeParallelism()
	}
}

// recordDone records an event of the coordinator's method Done.
func (w *world) recordDone(text string) int {
	i := w.processes[0].record("%s", text)
	w.placeAt(i, reflect.TypeOf(w.coordinator), "Done")
	return i
}

// waitFor reports whether there is something on a channel before the job has made no progress for some time.
func (w *world) waitFor(c chan struct{}, long time.Duration) bool {
	for w.refusal == "" && !w.abandoned && time.Since(w.progress) < long {
		select {
		case <-c:
			return true
		case <-w.halted:
		case <-time.After(long - time.Since(w.progress)):
		}
	}
	return false
}

// keepWorker starts a worker, and its replacements while there is a coordinator.
func (w *world) keepWorker(slot int) {
	for {
		p := w.newProcess(fmt.Sprint("w", len(w.processes)), slot)
		p.spend(10 * time.Millisecond)
		p.start(func() { w.lab.Worker(socket) })
		<-p.exited
		if time.Sleep(time.Second); !w.plan.Restart || w.processes[0].exit != 0 || w.longComplete() {
			return
		}
	}
}

// longComplete reports whether the output is complete and the job has long made no progress. Workers are then no longer
// replaced, because a coordinator may wait for the last of them to leave.
func (w *world) longComplete() bool {
	if time.Since(w.progress) <= patience/2 {
		return false
	}
	wrong, _, _, _ := w.difference()
	return wrong == ""
}

func goroutines() string {
	b := make([]byte, 1<<20)
	return string(b[:runtime.Stack(b, true)])
}
