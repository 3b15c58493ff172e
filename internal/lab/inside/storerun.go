package inside

import (
	"fmt"
	"math/rand"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

const (
	maxClerks = 5
	adminNode = labrpc.FirstStranger - 1

	// After the faults a new clerk begins to read all keys at this interval, until one succeeds. A clerk that was
	// waiting may wait forever: the course lets a server notice a lost request only when another takes its index.
	newClerkEvery = 5 * time.Second
	storeRecovery = time.Minute
)

// A storeRun is one run of a key-value lab.
type storeRun struct {
	*Store
	net    *simnet.Network
	plan   simnet.Plan
	events []simnet.Event

	queues [maxClerks + 1]chan simnet.Step // the last is that of the controller
	ready  chan struct{}                   // closed when the first group has joined
	over   atomic.Bool                     // no more planned requests begin
	stuck  bool                            // no clerk could read after the faults

	mu       sync.Mutex
	history  []*request
	services map[*simnet.Node][]any
}

// runStore runs a key-value lab as planned. With tell, events have the text of the messages of clients.
func (l Lab[P, M, R]) runStore(
	t *testing.T, plan *simnet.Plan, provoke func(simnet.Event) []simnet.Step, tell bool,
) *storeRun {
	r := &storeRun{Store: KeyValue, services: map[*simnet.Node][]any{}}
	requests := slices.DeleteFunc(slices.Clone(plan.Steps), func(s simnet.Step) bool { return s.Do != simnet.Request })
	maxState := -1
	if slices.ContainsFunc(requests, func(s simnet.Step) bool { return s.Op == opSnapshots }) {
		maxState = courseMaxState
	}
	r.events = untilHalt(plan.Run(t, func(n *simnet.Network) simnet.System {
		prepare(n, plan.Seed)
		disks.Clear()
		n.Describe, n.Watch, n.Locate = nil, nil, nil
		if Telling = tell && !racing; tell {
			n.Describe, n.Locate = describeBriefly, locateRequest
		}
		limitRun(n, false)
		r.net, r.plan, r.ready, deadlocks = n, *plan, make(chan struct{}), nil
		disk := make([]P, controlNode+groupSize)
		for i := range disk {
			disk[i] = l.newPersister()
		}
		start := func(node *simnet.Node) { r.boot(node, disk[node.ID()], maxState) }
		for i := range groupSize {
			if r.sharded() && (i == 0 || !r.versioned()) {
				start(n.Start(controlNode + i))
			}
		}
		r.startClients(len(requests))
		return simnet.System{
			Provoke: provoke, Start: start,
			Crash: func(node *simnet.Node) {
				old := disk[node.ID()]
				disk[node.ID()] = copyOf(old, l.newPersister())
				r.kill(node, old)
			},
			Request: func(i int) {
				if s := requests[i-1]; s.Op != opSnapshots {
					r.queues[s.Skip] <- s
				}
			},
			Recover: func(func()) { r.readAll() },
			End: func() {
				for _, q := range r.queues {
					close(q)
				}
			},
		}
	}))
	r.plan = *plan
	if halted.Load() != nil {
		r.forgetAfterHalt()
	}
	return r
}

// boot starts a server in a goroutine, since its start may wait for others.
func (r *storeRun) boot(node *simnet.Node, disk any, maxState int) {
	go node.Do(func() {
		services, server := r.start(node, r.plan.Nodes, disk, maxState), labrpc.MakeServer()
		for _, s := range services {
			server.AddService(labrpc.MakeService(s))
			serviceTypes.Store(reflect.Indirect(reflect.ValueOf(s)).Type().Name(), reflect.TypeOf(s))
		}
		if !r.versioned() {
			services = services[:1] // it kills its Raft
		}
		r.mu.Lock()
		r.services[node] = services
		r.mu.Unlock()
		server.Serve(node)
		if !node.Up() {
			r.kill(node, disk)
		}
	})
}

func (r *storeRun) kill(node *simnet.Node, disk any) {
	r.mu.Lock()
	services := r.services[node]
	delete(r.services, node)
	r.mu.Unlock()
	go node.Do(func() {
		for _, s := range services {
			if k, ok := s.(interface{ Kill() }); ok {
				k.Kill()
			} else {
				Freeze(disk)
			}
		}
	})
}

func (r *storeRun) startClients(requests int) {
	for i := range r.queues {
		r.queues[i] = make(chan simnet.Step, requests)
	}
	admin := r.net.Start(adminNode)
	go admin.Do(func() { r.administer(admin) })
	for id := range maxClerks {
		r.withClerk(id, func(clerk reflect.Value) {
			for s := range r.queues[id] {
				if !r.over.Load() {
					r.follow(clerk, id, s)
				}
			}
		})
	}
}

// withClerk makes a clerk on a node of its own. Clerks may take their identity from the clock, so each has its moment.
func (r *storeRun) withClerk(id int, use func(reflect.Value)) {
	node := r.net.Start(labrpc.FirstStranger + id)
	go node.Do(func() {
		<-r.ready
		time.Sleep(time.Duration(id+1)*3*time.Millisecond + time.Duration(rand.Intn(1e6)))
		use(r.clerk(node, r.plan.Nodes))
	})
}

// administer changes the configuration as planned. One group always remains.
func (r *storeRun) administer(node *simnet.Node) {
	time.Sleep(10 * time.Millisecond) // the servers start first
	if !r.sharded() {
		close(r.ready)
		return
	}
	controller, members := r.controller(node), []int{0}
	r.reconfigure(controller, nil, 0)
	close(r.ready)
	for s := range r.queues[maxClerks] {
		group := int(s.Site[0] - '0')
		verb, after := "join", append(slices.Clone(members), group)
		if slices.Contains(members, group) {
			verb, after = "leave", slices.DeleteFunc(after, func(g int) bool { return g == group })
		}
		if r.over.Load() || len(after) == 0 || group >= r.plan.Nodes/groupSize {
			continue
		}
		text := fmt.Sprintf("the controller is asked to let group %d (s%d to s%d) %s",
			r.gid(group), group*groupSize, (group+1)*groupSize-1, verb)
		node.Record(simnet.Event{Kind: simnet.Effect, Name: opChange, Text: text})
		if !r.reconfigure(controller, members, group) {
			return // the course asks a controller that has given up for nothing more
		}
		members = after
	}
}

// follow does what a step asks of a clerk. A versioned put uses the version that the clerk has just read.
func (r *storeRun) follow(clerk reflect.Value, id int, s simnet.Step) {
	o := task.Operation{Client: id, Key: s.Site, Kind: task.Get, Versioned: r.versioned()}
	switch {
	case s.Op == opGet:
	case o.Versioned:
		o.Version, o.Kind = r.do(clerk, o).Version, task.Put
	case s.Op == opPut:
		o.Kind = task.Put
	case r.replicated():
		o.Kind = task.Append
	default:
		o.Kind = task.AppendAndGet
	}
	r.do(clerk, o)
}

// do performs an operation and records it.
func (r *storeRun) do(clerk reflect.Value, o task.Operation) task.Operation {
	q := new(request)
	mark := func(name string) int64 {
		r.net.Record(simnet.Event{Kind: simnet.Effect, Node: labrpc.FirstStranger + o.Client, Name: name, Value: q})
		return int64(len(r.net.Events()) - 1)
	}
	r.mu.Lock()
	if o.Kind != task.Get {
		o.Input = fmt.Sprintf("[%d]", len(r.history)+1)
	}
	o.Call, o.Return = mark("calls"), never
	q.Operation, r.history = o, append(r.history, q)
	r.mu.Unlock()
	o = perform(clerk, o)
	r.mu.Lock()
	defer r.mu.Unlock()
	o.Return = mark("returns")
	q.Operation = o
	return o
}

// readAll lets new clerks read the keys of the run, after all faults have ended.
func (r *storeRun) readAll() {
	r.over.Store(true)
	keys := []string{"0"}
	r.mu.Lock()
	for _, q := range r.history {
		keys = append(keys, q.Key)
	}
	r.mu.Unlock()
	slices.Sort(keys)
	keys = slices.Compact(keys)
	clerks := int(r.plan.Recovery / newClerkEvery)
	done := make(chan struct{}, clerks)
	for i := 0; i < clerks && halted.Load() == nil; i++ {
		r.withClerk(maxClerks+i, func(clerk reflect.Value) {
			for _, key := range keys {
				r.follow(clerk, maxClerks+i, simnet.Step{Op: opGet, Site: key})
			}
			done <- struct{}{}
		})
		select {
		case <-done:
			return
		case <-time.After(newClerkEvery):
		}
	}
	r.stuck = true
	if !r.sharded() {
		deadlocks = findDeadlocks(r.plan.Recovery / 2)
	}
}
