package simnet

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// An Option configures [Test].
type Option func(*settings)

type settings struct {
	seeds      int
	timeout    time.Duration
	allowLeaks bool
	inStart    bool          // see CrashInStart
	lateStarts bool          // see LateStarts
	maxStall   time.Duration // 0 for the default, negative for none
	switches   bool          // goroutines are only reordered
}

// Seeds sets how many seeds, from 1 on, plain go test runs. The default is 3. It has no effect on mcheck sim.
func Seeds(n int) Option { return func(s *settings) { s.seeds = max(n, 1) } }

// Timeout sets the simulated time after which a test that has not returned is reported as deadlocked. The default is
// one hour. The length of a [Cluster] is added to it.
func Timeout(d time.Duration) Option { return func(s *settings) { s.timeout = d } }

// AllowLeaks accepts goroutines that outlive the test. They are always accepted in a test that calls [Cluster].
func AllowLeaks() Option { return func(s *settings) { s.allowLeaks = true } }

// CrashInStart lets a node of a [Cluster] crash during System.Start, at a disk operation that follows a write. That
// operation never returns, and the node starts again at once, without a call of System.Crash. So Start must not hold a
// lock of the test while it uses the disk, and only the disk can tell it whether the node has started before. The
// option has no effect on plain go test.
func CrashInStart() Option { return func(s *settings) { s.inStart = true } }

// LateStarts lets the nodes of a [Cluster] first start in any order, up to half of its length late. System.Start,
// System.Request and the running nodes must then cope with a node that has never started. Without the option, all
// start at one instant, in the order of their numbers.
func LateStarts() Option { return func(s *settings) { s.lateStarts = true } }

// NoStalls keeps goroutines from being delayed in simulated time, for a test that asserts exact durations. The seed
// still decides the order in which goroutines run.
func NoStalls() Option { return MaxStall(0) }

// MaxStall limits the simulated time for which a goroutine is delayed at one operation. The default is 100 ms, and
// during a [Cluster] a fifth of its length.
func MaxStall(d time.Duration) Option { return func(s *settings) { s.maxStall = cmp.Or(d, -1) } }

// Test makes f a simulation test:
//
//	func TestQueue(t *testing.T) {
//		simnet.Test(t, func(t *testing.T) {
//			// the body of an ordinary test
//		})
//	}
//
// The function runs in a bubble of [testing/synctest], so time is simulated. It may call t.Run, t.Parallel and
// t.Deadline only under mcheck sim. A run fails if f fails or panics, if it does not return within the [Timeout], or if
// goroutines that it started are still there ten simulated minutes after it and its cleanup functions have returned.
//
// The command mcheck sim runs f with many seeds, each in a new process. There the seed decides the order of
// goroutines, their stalls, the order of maps and the results of the global random generators. Plain go test runs a few
// [Seeds] as subtests, and the seed decides only the faults of [Cluster].
//
// A test or subtest may call Test once.
func Test(t *testing.T, f func(*testing.T), options ...Option) {
	t.Helper()
	s := settings{seeds: 3, timeout: time.Hour}
	if task := assigned(); task != nil && task.Timeout > 0 {
		s.timeout = task.Timeout
	}
	for _, option := range options {
		option(&s)
	}
	if task := assigned(); task != nil {
		serve(t, task, s, f)
		return
	}
	for seed := range uint64(s.seeds) {
		r := &simulation{settings: s, seed: seed + 1}
		if !t.Run(fmt.Sprintf("seed=%d", r.seed), func(t *testing.T) { r.run(t, f) }) {
			return
		}
	}
}

// served has the names of the tests that have called Test in this process.
var served sync.Map

// serve does the task of mcheck sim.
func serve(t *testing.T, task *Task, s settings, f func(*testing.T)) {
	if task.Mixed {
		runMixed(t, task, f)
		return
	} else if task.Ordinary {
		Report{Kind: ReportUnsupported, Text: "it calls simnet.Test, but was not recognized as a wrapped test"}.exit()
	}
	if _, again := served.LoadOrStore(t.Name(), true); again {
		Report{Kind: ReportMisuse, Text: "simnet.Test is called more than once; put each call in a subtest"}.exit()
	}
	if !task.List && task.Test != t.Name() {
		if _, late := served.Load(task.Test); late && strings.HasPrefix(t.Name(), task.Test+"/") {
			// Listing has ended the parent before this subtest, so it would never run.
			Report{Kind: ReportMisuse, Text: "simnet.Test is called before a subtest that calls it too; " +
				"put each call in a subtest"}.exit()
		}
		if task.Siblings {
			(&simulation{settings: s, seed: 1}).run(t, f)
		}
		return // a parent or a subtest of the test
	}
	Report{Kind: ReportBegin, Text: t.Name()}.send()
	if task.List && task.Siblings {
		(&simulation{settings: s, seed: 1}).run(t, f)
		return
	} else if task.List {
		t.SkipNow()
	}
	if task.Twice {
		(&simulation{settings: s, seed: task.Seed}).run(t, f)
	}
	pause, stop := realPause()
	defer stop()
	(&simulation{settings: s, seed: task.Seed, task: task, pause: pause}).run(t, f)
}

// Cluster runs a system of nodes under the faults that the seed draws within the limits: lost and late messages,
// partitions, and crashes if they are allowed. Call it at most once, with the t that [Test] passed to its function.
//
// The argument nodes of prepare is the number of nodes. Cluster starts them, and returns the events after
// limits.Length of simulated time and, if the system has one, its Recover function. The last quarter of that time has
// no crashes or partitions. Only System.Start is required, and it runs as code of its node (see [Node.Do]). The
// default limits are three nodes and ten seconds.
//
// The nodes are still running when Cluster returns. Report a violation with t.Error or t.Errorf as soon as it happens,
// from any goroutine, or check the events or a history afterwards.
func Cluster(t *testing.T, limits Limits, prepare func(n *Network, nodes int) System) []Event {
	t.Helper()
	r := simulationOf(t)
	if ordinaryProcess() && !nested() {
		Report{Kind: ReportUnsupported, Text: "only its wrapped runs can call simnet.Cluster"}.exit()
	}
	if r.clustered {
		misuse(t, "simnet.Cluster is called more than once in a run")
	}
	if len(limits.Nodes) == 0 {
		limits.Nodes = []int{3}
	}
	if limits.Length <= 0 {
		limits.Length = 10 * time.Second
	}
	if slices.Min(limits.Nodes) < 1 {
		misuse(t, fmt.Sprintf("Limits.Nodes is %v; expected positive numbers", limits.Nodes))
	}
	if r.clustered = true; ordinaryProcess() {
		return r.calmCluster(limits, prepare)
	} else if r.given() != nil && r.task.Count {
		t.SkipNow() // the points of a Cluster depend on its faults
	}
	switchInOnce(switching())
	if r.task != nil {
		watchNodes(r)
	}
	if limits.Crashes {
		expectCrashes()
	}
	r.endStalls()
	r.limit.Add(int64(limits.Length))
	plan := r.clusterPlan(limits)
	starter := newStarter(r, &plan, limits)
	r.report(Report{Kind: ReportPlan, Plan: &plan, Limits: &limits})
	r.net.SetConditions(plan.Conditions)
	s := prepare(r.net, plan.Nodes)
	if s.Start == nil {
		misuse(t, "System.Start is not set")
	}
	starter.start, s.Start = s.Start, starter.begin
	if request := s.Request; request != nil {
		s.Request = func(i int) {
			r.observe(Event{At: r.now(), Kind: Kind(Request), Node: NoNode, Call: i})
			request(i)
		}
	}
	r.tellDelays(plan)
	plan.run(r.net, s)
	if plan.Nodes > 1 {
		r.net.reportShared()
	}
	return r.net.Events()
}

// clusterPlan returns the plan of a Cluster that starts now. Its times count from the start of the test.
func (r *simulation) clusterPlan(limits Limits) Plan {
	now := r.now()
	if given := r.given(); given != nil {
		p := *given
		p.Steps = slices.DeleteFunc(slices.Clone(p.Steps), func(s Step) bool { return s.Do == Stall && s.At < now })
		return p
	}
	p := Draw(r.seed, limits)
	p.varyTempo()
	if r.lateStarts {
		p.delayStarts()
	}
	if r.drawStalls(&p, limits.Length/5); p.Stalls != nil {
		p.Stalls.Until += now
	}
	if hasStrays(r.seed) && p.Conditions.LateBy > 0 {
		p.Conditions.StrayUntil = now + limits.Length*3/4 // the last quarter is calm
	}
	for i := range p.Steps {
		p.Steps[i].At += now
	}
	p.Length, p.Recovery = p.Length+now, limits.Length
	return p
}

// drawStalls lets a plan draw stalls up to the limit of the test, or else the given one.
func (r *simulation) drawStalls(p *Plan, longest time.Duration) {
	p.Switches = switching()
	if r.switches || p.Switches && (r.maxStall < 0 || !r.stallsEverywhere()) {
		p.Stalls = &Stalls{Switches: true, Share: logUniform(0.05, 1, chance(r.seed, keyShare))}
	} else if p.DrawYields(); r.maxStall >= 0 {
		p.DrawStalls(cmp.Or(r.maxStall, longest))
	}
}

// given returns the plan that mcheck sim wants to be followed, or nil.
func (r *simulation) given() *Plan {
	if r.task == nil {
		return nil
	}
	return r.task.Plan
}

// misuse ends a test that uses this package wrongly, which is not a failure of the code under test.
func misuse(t *testing.T, text string) {
	t.Helper()
	if assigned() != nil {
		Report{Kind: ReportMisuse, Text: text}.exit()
	}
	t.Fatal(text)
}

// Seed returns the seed of the current run, for a generator of the test's own. Call it with the t that [Test] passed to
// its function.
func Seed(t *testing.T) uint64 {
	t.Helper()
	return simulationOf(t).seed
}

// A simulation is one run of a simulation test.
type simulation struct {
	settings
	seed  uint64
	task  *Task  // nil under plain go test
	pause func() // see realPause; set if task is
	first uint64 // goroutines with lower numbers were started before the test

	t         *testing.T // of the bubble; nil until the test begins
	net       *Network
	limit     atomic.Int64 // the simulated time at which the test counts as deadlocked
	ended     atomic.Bool  // the test and its cleanup functions have returned
	finishing atomic.Bool  // it has reported its failure, and goes on to clean up
	endStalls func()       // of the time before Cluster
	clustered bool         // Cluster was called

	mu      mutex // serializes reports
	unsent  []Event
	traffic int // how many of unsent are about bytes on connections
}

// simulations maps the *testing.T of a bubble to its *simulation.
var simulations sync.Map

func simulationOf(t *testing.T) *simulation {
	t.Helper()
	r, ok := simulations.Load(t)
	if !ok {
		misuse(t, "simnet.Cluster and simnet.Seed need the t that simnet.Test passes to its function")
	}
	return r.(*simulation)
}

func (r *simulation) now() time.Duration { return time.Since(r.net.begin) }

// begin lets the plan of the run disturb its goroutines.
func (r *simulation) begin(n *Network) {
	if r.net = n; r.task != nil {
		n.mu.Lock()
		n.observe = r.observe
		n.mu.Unlock()
		switchInOnce(true)
		pauseAtTies(switching())
		killing.Store(r.task.Kill)
		if r.task.Locks {
			n.WatchLocks(true)
		}
	}
	plan := Plan{Seed: r.seed}
	if given := r.given(); given != nil {
		plan.Steps, plan.Yield = given.Steps, given.Yield
	} else {
		r.drawStalls(&plan, 100*time.Millisecond)
	}
	r.report(Report{Kind: ReportPlan, Plan: &Plan{Seed: r.seed, Yield: plan.Yield, Switches: switching()}})
	_, r.endStalls = plan.disturb(n)
}

func (r *simulation) run(t *testing.T, f func(*testing.T)) {
	Seeded(t, r.seed, func(t *testing.T) {
		if !r.ordinary() { // whose simulation lasts as long as the process
			today := r.task != nil && !r.task.Today.IsZero()
			if today {
				time.Sleep(time.Until(r.task.Today))
			} else if r.task != nil && r.task.Later > 0 {
				time.Sleep(r.task.Later)
			}
			r.begin(New(r.seed, Conditions{}))
			if today { // only now, since stalls count from the network's reading and see no later ones
				startTicking()
			}
		}
		r.net.mu.Lock()
		r.t = t
		r.net.mu.Unlock()
		simulations.Store(t, r)
		r.limit.Store(int64(r.now().Truncate(time.Millisecond) + r.timeout))
		done, returned := make(chan struct{}), false
		go r.supervise(done)
		t.Cleanup(func() { // the last to run
			defer close(done)
			defer simulations.Delete(t)
			if !r.ordinary() {
				r.endStalls()
			}
			r.ended.Store(true)
			end := r.now()
			if r.stopIfFailed(); returned && r.ordinary() && r.task.Linger {
				r.linger()
			}
			if r.stopIfFailed(); returned && !t.Failed() && !r.allowLeaks && !r.clustered {
				r.checkLeaks()
				r.stopIfFailed()
			}
			if returned && !t.Failed() {
				r.lingerWrapped()
			}
			if returned {
				r.report(Report{Kind: ReportDone, At: end, Visits: current.Load().loops()})
			} else if t.Skipped() {
				r.report(Report{Kind: ReportSkipped})
			}
		})
		defer r.stopIfFailed() // before the cleanup functions, which may hang after a failure
		f(t)
		returned = true
	})
}
