package inside

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// Main does the task of a process. Tests are the course's, by their names.
func Main[P, M, R any](t *testing.T, newRaft func([]*labrpc.ClientEnd, int, P, chan M) R, tests map[string]func(*testing.T)) {
	var asked task.Task
	if err := json.Unmarshal([]byte(os.Getenv(task.Variable)), &asked); err != nil {
		t.Fatalf("%s: %v", task.Variable, err)
	}
	for field, name := range asked.Fields {
		Name(field, name)
	}
	store := KeyValue != nil && asked.Test == ""
	if asked.Service {
		labrpc.Latency = latencyOf(asked.Test)
	}
	var r task.Report
	var begin time.Time
	var out *os.File
	worst := 0 // only the first of the gravest failures is shown, and writing events costs more than the run
	finish := func(run []simnet.Event) {
		r.Took = time.Since(begin)
		if len(run) > 0 { // a test of the student's own may have no servers
			r.Length = run[len(run)-1].At
		}
		if !store {
			r.Servers, r.Verdict = judge(run)
			look(&r, run)
			qualify(&r, run)
			r.Deadlocks, deadlocks = deadlocks, nil
			r.History, illegal = illegal, nil
		}
		if h := firstHalt.Swap(nil); h != nil {
			r.Halt = h.words
		}
		r.Open, open = open, false
		if r.Failed && r.Fatal == "" {
			r.Fatal = said(run)
		}
		if rank := gravity(r); !store && (asked.Events || rank > worst && !asked.Brief) {
			worst = rank
			var b strings.Builder
			if err := figure2.Write(&b, run); err != nil {
				t.Fatal(err)
			}
			r.Events = b.String()
		}
		line, err := json.Marshal(r)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := fmt.Fprintf(out, "\n%s%s\n", task.Mark, line); err != nil { // whatever else is on the present line
			t.Fatal(err)
		}
	}
	fatal = func(text string) {
		r.Fatal = text
		running.Store(asked.Test == "") // a tester also fails by log.Fatal, and this report has its message
		finish(present.Load().Events())
	}
	out, err := capture()
	if err != nil {
		t.Fatal(err)
	}

	atExit(explainExit)
	running.Store(true)
	defer running.Store(false)
	go tellProgress(out)
	go answerCalls()
	if reserveHeadroom(asked.Memory); asked.Memory > 0 {
		go limitMemory(asked.Memory)
	}

	watched = asked.Events && !racing && !store
	traceLocks(asked.Locks)
	l := Lab[P, M, R]{newRaft}
	journal = asked.Journal
	var first task.Report
	if journal != "" && asked.Test == "" { // the panic may be in the run without faults, which is not watched
		l.Run(t, calmPlan(), nil)
	}
	if store {
		first.Persists = asked.Limits.Crashes && l.storeCrashes(t)
	} else if asked.Limits.Crashes { // or else a given run is repeated
		first = l.tryCalm(t)
	}
	catching.Store(asked.Test == "" && journal == "")
	for i := range uint64(asked.Runs) {
		r, begin = task.Report{Seed: asked.First + i*asked.Step, Test: asked.Test, Calm: first.Calm, Left: first.Left}, time.Now()
		r.Leads = first.Leads
		var run []simnet.Event
		switch {
		case asked.Test != "":
			r.Failed = !t.Run(asked.Test, func(t *testing.T) { r.Skipped = runTest(t, tests[asked.Test], r.Seed) })
			run = present.Load().Events()
		case store:
			l.doStore(t, asked, first.Persists, &r)
		case asked.Plan != nil:
			plan := *asked.Plan
			if asked.Shrink > 0 {
				plan = l.shrink(t, plan, asked.Shrink, asked.Untimed)
			}
			r.Plan = &plan
			run = l.Run(t, r.Plan, nil)
		default:
			limits := asked.Limits
			limits.Crashes = first.Persists // before that a crash would be unfair
			r.Plan, run = l.runSeed(t, r.Seed, limits)
		}
		finish(run)
	}
}

// gravity orders the failures whose events are needed if they cannot be repeated. It is 0 for other runs.
func gravity(r task.Report) int {
	switch v := r.Verdict; {
	case len(v.Violations) > 0:
		return 4
	case r.Failed || r.Fatal != "":
		return 3
	case v.Stall != nil && len(v.Departures) == 0:
		return 2
	case v.Stall != nil:
		return 1
	}
	return 0
}

// aim looks for a violation that a departure in a run leads to. Without one it returns the run
// as it was.
func (l Lab[P, M, R]) aim(t *testing.T, plan *simnet.Plan, run []simnet.Event) []simnet.Event {
	_, v := judge(run)
	if len(v.Departures) == 0 || len(v.Violations) > 0 {
		return run
	}
	e := run[v.Departures[0].At]
	if e.At > plan.Length { // during recovery, which has no faults
		return run
	}
	defer func(found []task.Deadlock) { deadlocks = found }(deadlocks)
	for roll := range plan.Nodes {
		aimed := figure2.Aim(*plan, e.At, e.Node, roll)
		aimed.Recovery = 0
		after := l.Run(t, &aimed, nil)
		if _, v := judge(after); len(v.Violations) > 0 {
			*plan = aimed
			return after
		}
	}
	return run
}

// look notes which parts of the lab a run has shown to be built, and which fields were not found.
func look(r *task.Report, run []simnet.Event) {
	progress := figure2.NewProgress(r.Servers)
	for _, e := range run {
		if !r.Replicates {
			progress.See(e)
			r.Replicates = progress.Replicates()
		}
		switch v := e.Value.(type) {
		case figure2.Persisted:
			r.Persists = r.Persists || v.State != nothing
			r.Snapshots = r.Snapshots || v.Snapshot != ""
		case figure2.AppendEntries:
			r.Leads = true
		}
	}
	unread.Range(func(name, fields any) bool {
		if r.Unread == nil {
			r.Unread = map[string][]string{}
		}
		r.Unread[name.(string)] = fields.([]string)
		return true
	})
	r.FullyRead = fullyRead()
}

// said returns why a test of the course's fails, as it has printed that.
func said(run []simnet.Event) string {
	var lines []string
	for _, e := range run {
		if e.Kind == simnet.Logged && e.Node == simnet.NoNode && (len(lines) > 0 || strings.HasPrefix(e.Text, "Fatal:")) {
			lines = append(lines, e.Text)
		}
	}
	return strings.Join(lines[:min(len(lines), 3)], " ")
}

// judged is the last result of judge, which is often asked about the same run twice.
var judged struct {
	run     []simnet.Event
	servers int
	verdict figure2.Verdict
}

// judge counts the servers of a run, and judges it if they are all of one group.
func judge(run []simnet.Event) (servers int, v figure2.Verdict) {
	if len(run) > 0 && len(run) == len(judged.run) && &run[0] == &judged.run[0] {
		return judged.servers, judged.verdict
	}
	for _, e := range run {
		if e.Kind == simnet.Started && e.Node < labrpc.FirstStranger {
			servers = max(servers, e.Node+1)
		}
	}
	if groups {
		return servers, v
	}
	judged.run, judged.servers, judged.verdict = run, servers, figure2.Judge(servers, run)
	return servers, judged.verdict
}

// draws is how many small plans are drawn, in the hope that one fails, too.
const draws = 100

// shrink looks for a smaller plan with the same violation and the same first departure.
func (l Lab[P, M, R]) shrink(t *testing.T, plan simnet.Plan, tries int, untimed bool) simnet.Plan {
	defer func(w bool) { watched, shrinking = w, false }(watched)
	watched, shrinking = false, true
	run := l.Run(t, &plan, nil)
	_, v := judge(run)
	work, base := newShrinkLimit(untimed), plan.Seed
	if len(v.Violations) == 0 && (v.Stall != nil || len(deadlocks) > 0) {
		return l.fewerStalls(t, plan, work)
	}
	want, size := first(v)
	if want == ([2]string{}) {
		return plan // it does not repeat
	}
	// A stall hides most departures after it, so a smaller plan may show another first one.
	loose := slices.ContainsFunc(plan.Steps, isStall) &&
		(len(v.Departures) == 0 || run[v.Departures[0].At].At >= firstStall(plan))
	same := func(got [2]string) bool { return got == want || loose && got[0] == want[0] && got[0] != "" }
	if run[size].At < plan.Length {
		plan.Recovery = 0
	}
	small := simnet.Limits{Nodes: []int{3}, Length: 4 * time.Second, Crashes: slices.ContainsFunc(plan.Steps, func(s simnet.Step) bool { return s.Do == simnet.Crash })}
	for seed := range uint64(draws) {
		if work.used() > 0.5 {
			break
		}
		p, provoke := figure2.Draw(base+seed, small)
		_, v := judge(work.charge(l.Run(t, &p, provoke)))
		if got, at := first(v); same(got) && (at < size || firstStall(plan) < plan.Length) {
			plan, size = p, at
		}
	}
	return simnet.Shrink(plan, tries, func(p simnet.Plan) (time.Duration, bool) {
		if work.spent() {
			return 0, false
		}
		run := work.charge(l.Run(t, &p, nil))
		_, v := judge(run)
		got, at := first(v)
		return run[at].At, same(got)
	})
}

// first names the first violation and the first departure, and says when the run has both.
func first(v figure2.Verdict) (names [2]string, at int) {
	for i, findings := range [][]figure2.Finding{v.Violations, v.Departures} {
		if len(findings) > 0 {
			names[i], at = findings[0].Name, max(at, findings[0].At)
		}
	}
	return names, at
}

// runTest runs a test of the course's in simulated time.
func runTest(t *testing.T, test func(*testing.T), seed uint64) (skipped bool) {
	if test == nil {
		t.Fatal("unknown test")
	}
	simnet.Seeded(t, seed, func(t *testing.T) {
		prepare(simnet.New(seed, simnet.Conditions{}), seed)
		networks := 0
		labrpc.Simulated = func() *simnet.Network {
			if networks++; networks > 1 { // a test may make one after the other, with servers of the same numbers
				prepare(simnet.New(seed, simnet.Conditions{}), seed)
				groups = true
			}
			seedTimers(seed) // the course's tests have just done so by chance
			return present.Load()
		}
		defer limitTest()()
		defer func() {
			if t.Failed() {
				testFailed()
			}
			skipped = t.Skipped() && !t.Failed()
		}()
		test(t)
	})
	return skipped
}
