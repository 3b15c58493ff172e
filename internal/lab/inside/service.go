package inside

import (
	"fmt"
	"math/rand"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// A Lab is a student's Raft, by the functions that the course prescribes. P is the
// Persister, M the ApplyMsg, and R what Make returns.
type Lab[P, M, R any] struct {
	Make func([]*labrpc.ClientEnd, int, P, chan M) R
}

// newPersister returns an empty disk: P is a pointer to a struct, whose zero value it is.
func (l Lab[P, M, R]) newPersister() P {
	if NewPersister != nil {
		if p, ok := NewPersister().(P); ok {
			return p
		}
	}
	return reflect.New(reflect.TypeFor[P]().Elem()).Interface().(P)
}

// nothing is the digest of an empty disk.
var nothing = Digest(nil)

// snapshotEvery is after how many commands a service takes a snapshot.
const snapshotEvery = 10

// Run lets n servers run as planned, with a service on each that applies commands and
// takes snapshots. What provoke returns happens, too.
func (l Lab[P, M, R]) Run(t *testing.T, plan *simnet.Plan, provoke func(simnet.Event) []simnet.Step) []simnet.Event {
	var slow *slowness
	defer func() { slow.addTo(plan) }()
	return untilHalt(plan.Run(t, func(n *simnet.Network) simnet.System {
		prepare(n, plan.Seed)
		if plan.Conditions.MaxDelay > 0 { // without latency, correct code may send any number of requests
			limitRun(n, true)
		}
		slow = newSlowness(plan)
		var mu sync.Mutex
		servers := make([]*service, plan.Nodes)
		disk := make([]P, plan.Nodes)
		for i := range disk {
			disk[i] = l.newPersister()
		}
		return simnet.System{
			Provoke: provoke,
			Recover: func(request func()) { awaitRecovery(n, plan, request) },
			End: func() {
				if halted.Load() != nil {
					return
				}
				deadlocks = lastingDeadlocks(n, plan.Nodes)
				if calm {
					for _, d := range disk {
						copyOf(d, l.newPersister()) // tests whether crashes can be simulated
					}
					left = afterKill(servers)
				}
			},
			Start: unlessHalted(func(node *simnet.Node) {
				applied := make(chan M)
				s := &service{node: node, slow: slow}
				s.restore(snapshotOf(disk[node.ID()]))
				raft := Watch(l.Make)(labrpc.Ends(node, plan.Nodes), node.ID(), disk[node.ID()], applied)
				s.raft = raft
				go node.Do(func() {
					for m := range applied {
						s.apply(reflect.ValueOf(m))
					}
				})
				server := labrpc.MakeServer()
				server.AddService(labrpc.MakeService(raft))
				server.Serve(node)
				mu.Lock()
				defer mu.Unlock()
				servers[node.ID()] = s
			}),
			Crash: unlessHalted(func(node *simnet.Node) {
				disk[node.ID()] = copyOf(disk[node.ID()], l.newPersister())
				if r, ok := servers[node.ID()].raft.(interface{ Kill() }); ok {
					go node.Do(r.Kill)
				}
			}),
			Request: unlessHalted(func(i int) {
				mu.Lock()
				defer mu.Unlock()
				for _, s := range servers {
					go s.node.Do(func() { s.propose(10*i + s.node.ID()) })
				}
			}),
		}
	}))
}

// watched says whether the variables of servers become events.
var watched bool

// prepare lets a network be that of the present run.
func prepare(n *simnet.Network, seed uint64) {
	n.Describe = Describe
	n.Panicked = nodePanicked
	halted.Store(nil)
	spending.Store(nil)
	servers.Clear()
	groups = false
	workloadEnd.Store(0)
	watchLocks(n)
	if watched {
		n.Watch, n.Locate = watcher(), locate
	}
	present.Store(n)
	seedTimers(seed)
}

// seedTimers seeds the generator that the lab's timers use, unless the runtime does.
func seedTimers(seed uint64) {
	if simnet.Deterministic() {
		return
	}
	//lint:ignore SA1019 that is the one
	rand.Seed(int64(seed))
}

// calm says that the present run is one without faults, in which servers are killed in the end, and left
// which of their goroutines go on then.
var (
	calm bool
	left []string
)

// tryCalm finds out what the lab does while the network is whole and all servers are up, for twenty
// election time-outs: what the report says of the whole lab.
func (l Lab[P, M, R]) tryCalm(t *testing.T) task.Report {
	defer func(w bool) { calm, watched = false, w }(watched)
	calm, watched = true, false
	r := task.Report{}
	look(&r, l.Run(t, calmPlan(), nil))
	r.Calm, r.Left = true, left
	qualify(&r, nil)
	refuteGuesses()
	r.Persists = r.Persists && !hasGap(gapDisk)
	return r
}

// longestTimeout is that of elections, as the course recommends it.
const longestTimeout = 500 * time.Millisecond

// afterKill kills the servers, and returns which of the lab's functions go on long after that.
func afterKill(servers []*service) []string {
	lab := ""
	for _, s := range servers {
		r, ok := s.raft.(interface{ Kill() })
		if !ok {
			return nil
		}
		lab = reflect.TypeOf(s.raft).Elem().PkgPath() + "."
		go s.node.Do(r.Kill)
	}
	time.Sleep(20 * longestTimeout)
	var functions []string
	for _, stack := range stacks() {
		stack, _, _ = strings.Cut(stack, "created by ")
		if _, f, ok := strings.Cut(stack, "\n"+lab); ok && !strings.HasPrefix(f, "Test") { // which is this one
			f, _, _ = strings.Cut(f, "\n")
			functions = append(functions, f[:max(0, strings.LastIndex(f, "("))]) // without its arguments
		}
	}
	slices.Sort(functions)
	return slices.Compact(functions)
}

// A service is what the lab calls a server: it applies commands, one life long.
type service struct {
	node    *simnet.Node
	raft    any
	slow    *slowness
	index   int    // of the last command that was applied
	history string // a digest of all of them
}

func (s *service) propose(command int) {
	if !s.node.Up() {
		return
	}
	raft, ok := s.raft.(interface{ Start(any) (int, int, bool) })
	if !ok {
		gaps.Store(gapStart, nil)
		return
	}
	index, term, leader := raft.Start(command)
	if leader && index > 0 {
		s.node.Record(simnet.Event{Kind: simnet.Effect, Name: "Start", Value: figure2.Proposed{Index: index, Term: term, Command: Text(command)}})
	}
}

// conditional is a Raft of the years up to 2022: the service installs a snapshot only if the server
// says yes, and passes over commands that it has.
type conditional interface {
	CondInstallSnapshot(lastIncludedTerm, lastIncludedIndex int, snapshot []byte) bool
}

func (s *service) apply(m reflect.Value) {
	switch effect := applyMsg(m).(type) {
	case figure2.Applied:
		if effect.Index <= s.index {
			return
		}
		s.index, s.history = effect.Index, Digest([]byte(s.history+effect.Command))
		// Before 2021 a server handed over no snapshots, and its method of that name was the student's own.
		r, ok := s.raft.(interface{ Snapshot(int, []byte) })
		if !ok || !m.FieldByName("SnapshotValid").IsValid() {
			gaps.Store(gapSnap, nil)
		} else if s.index%snapshotEvery == 0 {
			s.slow.delay(s.node)
			b := s.snapshot()
			s.node.Record(simnet.Event{Kind: simnet.Effect, Name: "Snapshot", Value: figure2.SnapshotTaken{Index: s.index, Snapshot: Digest(b)}})
			r.Snapshot(s.index, b)
		}
	case figure2.SnapshotApplied:
		b := m.FieldByName("Snapshot").Bytes()
		if r, ok := s.raft.(conditional); !ok || r.CondInstallSnapshot(effect.Term, effect.Index, b) {
			s.restore(b)
		}
	}
}

func (s *service) snapshot() []byte { return fmt.Appendf(nil, "%d %s", s.index, s.history) }

func (s *service) restore(snapshot []byte) {
	_, _ = fmt.Sscan(string(snapshot), &s.index, &s.history) // none, or spoilt by the lab: the judge tells
}
