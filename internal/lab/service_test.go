package lab

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// service uses the Raft of examples/lab: each server has the last command that was applied.
const service = `package register

import (
	"sync"

	"example.com/lab/labrpc"
	"example.com/lab/raft1"
	"example.com/lab/raftapi"
	tester "example.com/lab/tester1"
)

// Server is one of the service.
type Server struct {
	Raft  raftapi.Raft
	mu    sync.Mutex
	value any
}

// started has the servers of all tests.
var (
	started chan int
	once    sync.Once
)

// Start starts server me.
func Start(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) *Server {
	once.Do(func() { started = make(chan int, 100) })
	started <- me
	applied := make(chan raftapi.ApplyMsg)
	s := &Server{Raft: raft.Make(ends, me, disk, applied)}
	go func() {
		for m := range applied {
			s.mu.Lock()
			s.value = m.Command
			s.mu.Unlock()
		}
	}()
	return s
}

// Value returns the value.
func (s *Server) Value() any {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.value
}
`

const serviceTest = `package register

import (
	"testing"
	"time"

	"example.com/lab/labrpc"
	"example.com/lab/porcupine"
	tester "example.com/lab/tester1"
)

// run starts three servers, lets each propose a value, and returns what they have then.
func run(value any) (values []any) {
	const n = 3
	network := labrpc.MakeNetwork()
	var ends [n][]*labrpc.ClientEnd
	for from := range ends {
		for to := range n {
			name := [2]int{from, to}
			ends[from] = append(ends[from], network.MakeEnd(name))
			network.Connect(name, to)
			network.Enable(name, true)
		}
	}
	var servers [n]*Server
	for i := range servers {
		servers[i] = Start(ends[i], i, &tester.Persister{})
		server := labrpc.MakeServer()
		server.AddService(labrpc.MakeService(servers[i].Raft))
		network.AddServer(i, server)
	}
	time.Sleep(time.Minute) // simulated
	for _, s := range servers {
		s.Raft.Start(value)
	}
	time.Sleep(time.Second)
	for _, s := range servers {
		values = append(values, s.Value())
	}
	return values
}

func TestAll(t *testing.T) {
	for _, v := range run(7) {
		if v != 7 {
			t.Fatal("a server has ", v)
		}
	}
}

func TestAgain(t *testing.T) {
	for i := range 3 {
		if v := run(i); v[0] != i {
			t.Fatal("a server has ", v[0])
		}
	}
}

// Clock is a service that answers at once.
type Clock struct{}

// Tick does nothing.
func (*Clock) Tick(*int, *int) {}

func TestSpeed(t *testing.T) { call(t, 100*time.Millisecond) }

func TestProgressJoin5A(t *testing.T) { call(t, 400*time.Millisecond) }

func call(t *testing.T, limit time.Duration) {
	network := labrpc.MakeNetwork()
	server := labrpc.MakeServer()
	server.AddService(labrpc.MakeService(&Clock{}))
	network.AddServer(0, server)
	end := network.MakeEnd("client")
	network.Connect("client", 0)
	network.Enable("client", true)
	begin := time.Now()
	for range 100 {
		if zero := 0; !end.Call("Clock.Tick", &zero, &zero) {
			t.Fatal("no answer")
		}
	}
	if d := time.Since(begin); d > limit {
		t.Fatal("100 calls have taken ", d)
	}
}

func TestJoinLeave5B(t *testing.T) { TestSpeed(t) }

func TestNoServers(*testing.T) {}

func judge(t *testing.T, history ...porcupine.Operation) {
	if r, _ := porcupine.CheckOperationsVerbose(porcupine.Model{}, history, 100*time.Millisecond); r == "Illegal" {
		t.Fatal("history is not linearizable")
	}
}

func TestLong(t *testing.T) { judge(t) }

func TestStale(t *testing.T) { judge(t, porcupine.Operation{Wrong: true}) }

func TestWrong(t *testing.T) { t.Fatal("the servers have ", run(7)) }
`

// checker is like Porcupine: its check goes on until its limit where one key takes long, whatever others have shown.
const checker = `package porcupine

import (
	"strings"
	"sync/atomic"
	"time"
)

type (
	Model             struct{}
	Operation         struct{ Wrong bool }
	CheckResult       string
	LinearizationInfo struct{}
)

func CheckOperationsVerbose(_ Model, history []Operation, limit time.Duration) (CheckResult, LinearizationInfo) {
	var kill atomic.Bool
	go checkSingle(&kill)
	<-time.After(limit)
	kill.Store(true)
	if len(history) > 0 && history[0].Wrong {
		return "Illegal", LinearizationInfo{}
	}
	return "Unknown", LinearizationInfo{}
}

func checkSingle(kill *atomic.Bool) {
	for s := ""; !kill.Load(); {
		s = strings.Repeat("s", 1+len(s)%1000)
	}
}
`

// buildService compiles the tests of the service.
func buildService(t *testing.T) *Program {
	source := copyExample(t)
	register := filepath.Join(source, "register")
	if err := errors.Join(
		os.Mkdir(register, 0o777),
		os.Mkdir(filepath.Join(source, "porcupine"), 0o777),
		os.WriteFile(filepath.Join(source, "porcupine", "check.go"), []byte(checker), 0o666),
		os.WriteFile(filepath.Join(register, "register.go"), []byte(service), 0o666),
		os.WriteFile(filepath.Join(register, "register_test.go"), []byte(serviceTest), 0o666),
	); err != nil {
		t.Fatal(err)
	}
	return buildPackage(t, source, "./register")
}

// TestService: the tests of a service run in simulated time, on the Raft that it imports.
func TestService(t *testing.T) {
	slowtest.Skip(t)
	p := buildService(t)
	names := []string{
		"TestAll", "TestWrong", "TestSpeed", "TestNoServers", "TestAgain", "TestJoinLeave5B", "TestProgressJoin5A",
	}
	results, err := p.RunTests(t.Context(), names, 2, Options{Workers: 2, Seed: 1}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i, failed := range []int{0, 2, 0, 0, 0, 0, 0} {
		if r := results[i]; r.Runs != 2 || r.Failed != failed || r.Broken > 0 || len(r.Departures) > 0 {
			t.Errorf("%+v", r)
		}
	}
	if text := results[1].Text; !strings.Contains(text, "the servers have  [7 7 7]") {
		t.Errorf("it fails because of %q", text)
	}
	if r := results[1].First; r.Servers != 3 || !r.Leads {
		t.Errorf("the Raft was not watched: %d servers, leads %v", r.Servers, r.Leads)
	}
}

// TestHistories: the limit of a check comes, so that a violation is found beside a key that takes long; and what it has left open did not pass.
func TestHistories(t *testing.T) {
	slowtest.Skip(t)
	results, err := buildService(t).RunTests(t.Context(), []string{"TestLong", "TestStale"}, 2, Options{Workers: 1, Seed: 1}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if long, stale := results[0], results[1]; long.Open != 2 || long.Failed > 0 || stale.Open > 0 || stale.Failed != 2 {
		t.Errorf("%+v, want two runs that are not judged, and two that fail", results)
	}
}
