// Package hashicorp runs github.com/hashicorp/raft, unchanged, on a simulated network.
package hashicorp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/mcheck/mcheck/simnet"
)

// A Disk holds what a server keeps across crashes. Each write is atomic and durable.
type Disk struct {
	mu    sync.Mutex // held during a write, so that a restart waits for it
	store *raft.InmemStore
}

// System returns a cluster with one server for each disk. Each start of a server gets the function that applies its
// commands from observer. With fastPath, the library's default, heartbeats bypass the server's main loop.
func System(disks []Disk, fastPath bool, observer func(*simnet.Node) func(*raft.Log)) simnet.System {
	servers := make([]atomic.Pointer[raft.Raft], len(disks))
	return simnet.System{
		Start: func(node *simnet.Node) {
			go node.Do(func() {
				r, err := start(node, len(disks), &disks[node.ID()], fastPath, observer(node))
				node.Alive()
				if err != nil {
					panic(err)
				}
				servers[node.ID()].Store(r)
			})
		},
		Crash: func(node *simnet.Node) { servers[node.ID()].Store(nil) },
		Request: func(i int) {
			for id := range servers {
				if r := servers[id].Load(); r != nil && r.State() == raft.Leader {
					go r.Apply(fmt.Appendf(nil, "c%d@s%d", i, id), time.Second)
				}
			}
		},
	}
}

func start(node *simnet.Node, size int, disk *Disk, fastPath bool, apply machine) (*raft.Raft, error) {
	listener, err := node.Listen(fmt.Sprint("s", node.ID()))
	if err != nil {
		return nil, err
	}
	config, timeout := raft.DefaultConfig(), 200*time.Millisecond
	config.LocalID, config.Logger = raft.ServerID(listener.Addr().String()), hclog.NewNullLogger()
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	tcp := raft.NewNetworkTransportWithLogger(stream{listener, node}, 3, time.Second, config.Logger)
	var transport raft.Transport = tcp
	if !fastPath {
		transport = noFastPath{tcp}
	}
	var cluster raft.Configuration
	for i := range size {
		s := fmt.Sprint("s", i)
		cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(s), Address: raft.ServerAddress(s)})
	}
	disk.mu.Lock()
	if disk.store == nil {
		disk.store = raft.NewInmemStore()
		err = raft.BootstrapCluster(config, disk.store, disk.store, raft.NewDiscardSnapshotStore(), transport, cluster)
	}
	disk.mu.Unlock()
	s := store{disk.store, disk, node}
	r, startErr := raft.NewRaft(config, apply, s, s, raft.NewDiscardSnapshotStore(), transport)
	return r, errors.Join(err, startErr)
}

// stream puts the library's own TCP transport on the simulated network.
type stream struct {
	net.Listener
	node *simnet.Node
}

func (s stream) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return s.node.Dial(ctx, string(address))
}

// noFastPath ignores the heartbeat handler, which the interface raft.Transport permits.
type noFastPath struct{ *raft.NetworkTransport }

func (noFastPath) SetHeartbeatHandler(func(raft.RPC)) {}

// store is a server's access to its disk. After a crash it neither writes nor returns what the restarted server wrote.
type store struct {
	*raft.InmemStore
	disk *Disk
	node *simnet.Node
}

// write calls f unless the node has crashed: the goroutines of a crashed node keep running until they block.
func (s store) write(f func() error, format string, args ...any) error {
	defer s.node.Alive()
	s.disk.mu.Lock()
	defer s.disk.mu.Unlock()
	if !s.node.Up() {
		return nil
	}
	s.node.Record(simnet.Event{Kind: simnet.Effect, Text: fmt.Sprintf(format, args...)})
	return f()
}

func (s store) GetLog(index uint64, entry *raft.Log) error {
	defer s.node.Alive()
	return s.InmemStore.GetLog(index, entry)
}

func (s store) Set(key, value []byte) error {
	return s.write(func() error { return s.InmemStore.Set(key, value) }, "stores %s %s", key, value)
}

func (s store) SetUint64(key []byte, value uint64) error {
	return s.write(func() error { return s.InmemStore.SetUint64(key, value) }, "stores %s %d", key, value)
}

func (s store) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

func (s store) StoreLogs(entries []*raft.Log) error {
	text := "appends"
	for _, e := range entries {
		text += fmt.Sprintf(" [index %d, term %d, %q]", e.Index, e.Term, e.Data)
	}
	return s.write(func() error { return s.InmemStore.StoreLogs(entries) }, "%s", text)
}

func (s store) DeleteRange(first, last uint64) error {
	return s.write(func() error { return s.InmemStore.DeleteRange(first, last) }, "deletes index %d to %d", first, last)
}

// machine is a state machine without snapshots. The library takes the first one after 8,192 entries.
type machine func(*raft.Log)

func (m machine) Apply(entry *raft.Log) any         { m(entry); return nil }
func (machine) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.ErrUnsupported }
func (machine) Restore(io.ReadCloser) error         { return errors.ErrUnsupported }
