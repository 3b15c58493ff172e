package lab

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/figure2"
)

// switches has the bugs that the variable BUG selects, so that one program has them all.
const switches = `package raft

import (
	"log"
	"os"
	"strings"
)

var bugs = os.Getenv("BUG")

func bug(name string) bool { return strings.Contains(bugs, name) }

func assert(ok bool) {
	switch {
	case ok:
	case bug("in a handler"):
		panic("another leader")
	case bug("in a goroutine"):
		go func() { panic("another leader") }()
	case bug("log.Fatal"):
		log.Fatal("another leader")
	}
}
`

// A run is judged up to a panic, and is shrunk although smaller runs panic too.
func TestPanicIsAnEvent(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(source string) {
		file := func(name string) string { return filepath.Join(source, "raft1", name) }
		writeFile(t, file("bugs.go"), switches)
		edit(t, file("election.go"), "", "if free && upToDate", `if (free || bug("votes")) && upToDate`)
		edit(t, file("replication.go"), "", "	rf.role = follower\n", "	assert(rf.role != leader)\n	rf.role = follower\n")
		edit(t, file("snapshot.go"), "", "if index > rf.log.Covered.Index",
			`if index > rf.log.Covered.Index || bug("stale") && index < rf.log.Covered.Index`)
		edit(t, file("raft.go"), "", "		dec := gob", "		if bug(\"Make\") {\n panic(\"restart\")\n}\n		dec := gob")
	})
	search := func(t *testing.T, bug string, seeds int) *Result {
		t.Setenv("BUG", bug)
		r, err := p.Explore(t.Context(), Options{Workers: 1, Seed: 1, Seeds: seeds})
		if err != nil || r.Runs != seeds || len(r.Troubles) != 1 || !r.Persists {
			t.Fatalf("%+v, %v", r, err)
		}
		return r
	}
	for _, how := range []string{"in a handler", "in a goroutine", "log.Fatal"} {
		t.Run(how, func(t *testing.T) {
			r := search(t, "votes "+how, 1)
			if r.Failure == nil || !strings.Contains(r.Troubles[0].Error(), "another leader, at raft1/bugs.go:") {
				t.Fatalf("%+v, %v", r, r.Troubles[0])
			}
			f, err := p.Retell(t.Context(), *r.Failure, Options{Workers: 1, Seeds: 1})
			if err != nil {
				t.Fatal(err)
			}
			shrunk := len(f.Plan.Steps) < len(r.Failure.Plan.Steps)
			if what(f.Report) != "Election Safety" || f.Again != repetitions || !shrunk ||
				len(f.Quotes) != 1 || !strings.HasPrefix(f.Quotes[0].Place, "raft1/election.go:") {
				t.Errorf("%s, %d times, %+v, %+v", what(f.Report), f.Again, f.Plan, f.Quotes)
			}
			sets := timerEvents(f.Run, 0, "timer")
			if len(sets) == 0 || !strings.HasPrefix(f.Run[sets[0]].Site, "raft1/raft.go:") {
				t.Errorf("the timer of s0 is set in the events %v", sets)
			}
		})
	}
	t.Run("unknown field", func(t *testing.T) {
		r := search(t, "votes in a handler", 1)
		f, err := p.Repeat(t.Context(), *r.Failure, Options{Workers: 1})
		if err != nil || f == nil {
			t.Fatal(f, err)
		}
		want := f.Verdict.Departures[0]
		for i, e := range f.Run {
			if reply, ok := e.Value.(figure2.RequestVoteReply); ok {
				f.Run[i].Value = figure2.RequestVoteReply{Term: reply.Term, TermOnly: true}
			}
		}
		if f.Verdict = figure2.Judge(f.Servers, f.Run); len(f.Verdict.Departures) > 0 {
			t.Fatal("the messages alone show the faulty step")
		}
		if q := p.blame(f); len(q) != 1 || q[0].Place != f.Quotes[0].Place || f.Verdict.Departures[0].At != want.At {
			t.Errorf("%+v, %+v, expected %+v", q, f.Verdict.Departures, want)
		}
	})
	t.Run("Make", func(t *testing.T) {
		if r := search(t, "Make", 6); r.Failure != nil || r.TroubleRun == nil || r.Trouble.Text != "panic: restart" {
			t.Errorf("%+v", r)
		}
	})
	t.Run("stale Snapshot", func(t *testing.T) {
		r := search(t, "stale", 60)
		if r.Failure != nil || len(r.Departures) > 0 || r.TroubleRun == nil ||
			!strings.Contains(places(r.Trouble.Where), "raft1/snapshot.go:") {
			t.Errorf("%+v, %v", r, r.Trouble)
		}
		t.Log(r.Trouble)
	})
}

func TestCompileErrorLines(t *testing.T) {
	source := copyExample(t)
	t.Chdir(source)
	target, err := Find(t.Context(), source, "./raft1")
	if err != nil {
		t.Fatal(err)
	}
	e := target.compileError("./a.go:3:9: too many arguments\n\thave (int)\n" +
		filepath.Join(target.Package.Dir, "b.go") + ":4:1: missing return")
	const want = "raft1/a.go:3:9: too many arguments\n\thave (int)\nraft1/b.go:4:1: missing return"
	if got := filepath.ToSlash(strings.Join(e.Lines, "\n")); got != want || e.Place != "raft1/a.go:3" {
		t.Errorf("at %s: %s", e.Place, got)
	}
	writeFile(t, filepath.Join(source, "raft1", "a.go"), "package raft\n\nfunc f() { ) }\n")
	_, err = Find(t.Context(), source, "./raft1")
	if !errors.Is(err, ErrCompile) || !errors.As(err, &e) || e.Place != "raft1/a.go:3" {
		t.Errorf("a syntax error gives %v", err)
	}
}
