package inside

import (
	"math/rand"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/simnet"
)

// Persister is the lab's disk of a server.
type Persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

var (
	disks   sync.Map // *usedDisk, by Persister
	servers sync.Map // what Make has returned last for each node, by its number
	groups  bool     // the present run has several groups of servers, each with terms of its own
)

// A usedDisk is a Persister that a server uses.
type usedDisk struct {
	node     *simnet.Node
	frozen   atomic.Bool
	recorded atomic.Pointer[figure2.Persisted] // its contents after the last write that was seen
}

// Saved is Wrote for a Persister with the current course's methods.
func Saved(p Persister) { Wrote(p) }

// Wrote is called when a server has written to its Persister.
func Wrote(p any) {
	if d, ok := disks.Load(p); ok {
		e := contents(p)
		d.(*usedDisk).recorded.Store(&e)
		d.(*usedDisk).node.Record(simnet.Event{Kind: simnet.Effect, Name: "Persist", Value: e})
		if d.(*usedDisk).frozen.Load() {
			select {}
		}
	}
}

// Freeze stops a server that has no Kill method at its next write to p, where it usually holds its lock.
func Freeze(p any) {
	if d, ok := disks.Load(p); ok {
		d.(*usedDisk).frozen.Store(true)
	}
}

// WithoutOptions adapts a Make to which the student has added a variadic parameter.
func WithoutOptions[P, M, R, O any](
	newRaft func([]*labrpc.ClientEnd, int, P, chan M, ...O) R,
) func([]*labrpc.ClientEnd, int, P, chan M) R {
	return func(ends []*labrpc.ClientEnd, me int, p P, applied chan M) R { return newRaft(ends, me, p, applied) }
}

// Watch returns newRaft, the lab's function Make, with its effects recorded.
func Watch[P, M, R any](newRaft func([]*labrpc.ClientEnd, int, P, chan M) R) func([]*labrpc.ClientEnd, int, P, chan M) R {
	return func(ends []*labrpc.ClientEnd, me int, persister P, applied chan M) R {
		node := labrpc.Begin(ends, me)
		groups = groups || node.ID() != me
		// Servers take their seeds from the clock, which must not be the same for all.
		time.Sleep(time.Duration(1+rand.Intn(1000)) * time.Microsecond)
		// The course's tests ask for more, and a run would not repeat.
		if runtime.GOMAXPROCS(0) > 1 {
			runtime.GOMAXPROCS(1)
		}
		d, initial := &usedDisk{node: node}, contents(persister)
		d.recorded.Store(&initial)
		disks.Store(persister, d)
		applyMsg(reflect.New(reflect.TypeFor[M]()).Elem()) // notes a type that cannot be read, even if none is sent
		fromRaft := make(chan M)
		_, asked := any(*new(R)).(conditional)
		go func() {
			for m := range fromRaft {
				effect := applyMsg(reflect.ValueOf(m))
				if s, ok := effect.(figure2.SnapshotApplied); ok {
					s.Offered = asked
					effect = s
				}
				if effect != nil {
					node.Record(simnet.Event{Kind: simnet.Effect, Name: "Apply", Value: effect})
				}
				applied <- m
			}
			close(applied)
		}()
		var r R
		making.Store(node, nil)
		node.Do(func() { r = newRaft(ends, me, persister, fromRaft) })
		making.Delete(node)
		servers.Store(node.ID(), r)
		if watched {
			node.Record(simnet.Event{Kind: simnet.Effect, Name: "Variables", Value: variables(r)})
		}
		return r
	}
}
