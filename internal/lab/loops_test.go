package lab

import (
	"go/format"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

func TestPacing(t *testing.T) {
	for loop, want := range map[string]string{
		"for {}":                           "mcheckNewLoop(false)",
		"for{}":                            "mcheckNewLoop(false)",
		"for(ok){}":                        "mcheckNewLoop(false)",
		"for ; !rf.killed(); {}":           "mcheckNewLoop(false)",
		"for rf.role == 1 { rf.role = 2 }": "mcheckNewLoop(false)",
		"for rf.a < rf.b { rf.a++ }":       "mcheckNewLoop(true)",
		"for lo < hi { hi = lo }":          "mcheckNewLoop(true)",
		"for i := 0; i < n; i++ {}":        "",
		"for range ch {}":                  "",
	} {
		source := "package p\nfunc f() { " + loop + " }\n"
		file, err := parser.ParseFile(token.NewFileSet(), "", source, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range slices.Backward(splice.Pacing(file)) {
			source = source[:c.Start] + c.Text + source[c.End:]
		}
		if _, err := format.Source([]byte(source)); err != nil {
			t.Errorf("%s: %v", source, err)
		}
		if !strings.Contains(source, want) || want == "" && strings.Contains(source, "mcheck") {
			t.Errorf("%s: expected %q", source, want)
		}
	}
}

// A correct Raft with a loop that spins is checked like any other, and only that loop is named.
func TestBusyLoop(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "raft.go"), "", "	go rf.apply()\n", "	go rf.apply()\n	go rf.spin()\n")
		writeSource(t, filepath.Join(source, "raft1", "spin.go"), `package raft

func (rf *Raft) spin() {
	n := 0
	for {
		if n++; n == 20000 {
			break
		}
	}
	for {
		select {
		case <-rf.done:
			return
		default:
		}
	}
}
`)
	})
	found := exploreRuns(t, p, 2)
	if !slices.Equal(found.Busy, []string{"spin.go:10"}) || !found.Leads || found.Failure != nil {
		t.Errorf("busy loops %q, leader %t, failure %v", found.Busy, found.Leads, found.Failure)
	}
}

const electionTest = `package raft

import (
	"testing"
	"time"

	"example.com/lab/labrpc"
	"example.com/lab/raftapi"
	tester "example.com/lab/tester1"
)

func TestElection(t *testing.T) {
	network := labrpc.MakeNetwork()
	for me := range 3 {
		var ends []*labrpc.ClientEnd
		for to := range 3 {
			name := [2]int{me, to}
			ends = append(ends, network.MakeEnd(name))
			network.Connect(name, to)
			network.Enable(name, true)
		}
		server := labrpc.MakeServer()
		server.AddService(labrpc.MakeService(Make(ends, me, &tester.Persister{}, make(chan raftapi.ApplyMsg))))
		network.AddServer(me, server)
	}
	time.Sleep(time.Minute)
}
`

func writeSource(t *testing.T, name, source string) {
	if err := os.WriteFile(name, []byte(source), 0o666); err != nil {
		t.Fatal(err)
	}
}

// A panic in a course test has a trace and a quote.
func TestPanicInTest(t *testing.T) {
	slowtest.Skip(t)
	const bug = "_ = make([]int, 0)[rf.me]"
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "election.go"), "", "	rf.role = leader\n", "	rf.role = leader\n	"+bug+"\n")
		writeSource(t, filepath.Join(source, "raft1", "raft_test.go"), electionTest)
	})
	o := Options{Workers: 1, Seed: 1}
	results, err := p.RunTests(t.Context(), []string{"TestElection"}, 1, o, nil)
	if err != nil || results[0].Failed != 1 {
		t.Fatal(results, err)
	}
	f, err := p.Repeat(t.Context(), *results[0].First, o)
	if err != nil || f == nil || len(f.Quotes) != 1 || len(f.Run) == 0 {
		t.Fatal("expected a failure with a run and one quote: ", err)
	}
	if q := f.Quotes[0]; strings.TrimSpace(q.Lines[q.Line-q.First]) != bug {
		t.Errorf("%s is quoted", q.Place)
	}
}

// exploreRuns runs the first seeds.
func exploreRuns(t *testing.T, p *Program, runs int) *Result {
	found, err := p.Explore(t.Context(), Options{Workers: 2, Seed: 1, Seeds: runs})
	if err != nil || found.Runs < runs {
		t.Fatal(found.Runs, err)
	}
	return found
}
