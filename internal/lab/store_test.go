package lab

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// plainStore is a key-value server without Raft, which remembers every request.
const plainStore = `package kvsrv

import (
	"log"
	"math/rand"
	"os"
	"sync"

	"example.com/lab/labrpc"
)

type Args struct {
	ID           int64
	Key, Value   string
	KeepsOldPart bool
}

type Server struct {
	mu     sync.Mutex
	values map[string]string
	seen   map[int64]string
}

func StartKVServer() *Server { return &Server{values: map[string]string{}, seen: map[int64]string{}} }

func (s *Server) Do(a *Args, old *string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if v, ok := s.seen[a.ID]; ok {
		*old = v
		return
	}
	*old, s.seen[a.ID] = s.values[a.Key], s.values[a.Key]
	if !a.KeepsOldPart {
		s.values[a.Key] = ""
	}
	s.values[a.Key] += a.Value
}

type Clerk struct {
	end  *labrpc.ClientEnd
	kept [][]byte
}

func MakeClerk(end *labrpc.ClientEnd) *Clerk { return &Clerk{end: end} }

func (c *Clerk) do(a Args) (old string) {
	for !c.end.Call("Server.Do", &a, &old) {
		if os.Getenv("BUG") == "gives up" {
			log.Fatal("no reply")
		}
		for os.Getenv("BUG") == "leaks" {
			go func() { select {} }()
		}
		for os.Getenv("BUG") == "hoards" {
			c.kept = append(c.kept, make([]byte, 128<<10))
		}
	}
	return old
}

func (c *Clerk) Get(key string) string           { return c.Append(key, "") }
func (c *Clerk) Put(key, value string)           { c.do(Args{rand.Int63(), key, value, false}) }
func (c *Clerk) Append(key, value string) string { return c.do(Args{rand.Int63(), key, value, true}) }
`

// TestStore: a correct server is not accused, and one without a duplicate check gets the story of a lost reply.
func TestStore(t *testing.T) {
	slowtest.Skip(t)
	o := Options{Workers: 1, Seed: 1, Seeds: 30}
	run := func(code string) (*Program, *Result) {
		source := copyExample(t)
		dir := filepath.Join(source, "kvsrv")
		err := errors.Join(os.Mkdir(dir, 0o777), os.WriteFile(filepath.Join(dir, "kv.go"), []byte(code), 0o666))
		if err != nil {
			t.Fatal(err)
		}
		p := buildPackage(t, source, "./kvsrv")
		r, err := p.Explore(t.Context(), o)
		if err != nil || r.Trouble != nil {
			t.Fatal(err, r.Trouble)
		}
		return p, r
	}
	p, r := run(plainStore)
	if r.Failure != nil || r.Store.Operations < 10*o.Seeds {
		t.Errorf("the correct server: %+v, %+v", r.Failure, r.Store)
	}
	testEarlyEnds(t, p)
	p, r = run(strings.Replace(plainStore, "; ok {", "; ok && false {", 1))
	if r.Failure == nil {
		t.Fatal("the missing duplicate check was not found")
	}
	f, err := p.Retell(t.Context(), *r.Failure, o)
	if err != nil {
		t.Fatal(err)
	}
	if h := Conflict(t.Context(), f.History); h == nil || len(h.Conflict.Operations) == 0 {
		t.Errorf("package history finds no conflict in %+v", f.History)
	}
	if q := f.Quotes; len(q) != 2 || !strings.Contains(q[0].Lines[q[0].Line-q[0].First], "+= a.Value") ||
		!strings.HasSuffix(q[0].What, "a second time") || !strings.HasPrefix(q[1].What, "possible cause: ") {
		t.Errorf("%s: the quotes are %+v", f.Verdict.Violations[0].Text, q)
	}
	story := strings.Join(f.Store.Story, "\n")
	if f.Again != f.Times || f.Store.Faulty == 0 || len(f.Store.Story) > 15 || !strings.Contains(story, "is lost") {
		t.Errorf("%d of %d times: %s\n%s", f.Again, f.Times, f.Verdict.Violations[0].Text, story)
	}
}

// A clerk that gives up is accused only after the course's faults, and a run over its budget costs no other run.
func testEarlyEnds(t *testing.T, p *Program) {
	defer t.Setenv("BUG", "")
	t.Setenv("BUG", "gives up")
	r, err := p.Explore(t.Context(), Options{Workers: 1, Seed: 1, Seeds: 30})
	if err != nil || r.Runs != 30 || r.Failure != nil || r.Trouble == nil || r.Trouble.Text != "log.Fatal: no reply" {
		t.Fatalf("%+v, %v", r, err)
	}
	if gaps := strings.Join(r.Unobserved, "\n"); !strings.Contains(gaps, "log.Fatal is called at kv.go:") {
		t.Errorf("no run with late replies was excused: %q", gaps)
	}
	lossy := r.Trouble.Seed
	for bug, budget := range map[string]string{"leaks": "50000 goroutines", "hoards": "256 MiB"} {
		t.Setenv("BUG", bug)
		r, err = p.Explore(t.Context(), Options{Workers: 1, Seed: lossy, Seeds: 2, Memory: 2 << 30})
		if err != nil || r.Trouble != nil || r.Abandoned == 0 || r.Runs+r.Abandoned != 2 ||
			!strings.Contains(strings.Join(r.Unobserved, "\n"), budget+"; they were stopped at kvsrv/kv.go:") {
			t.Errorf("a clerk that %s: %+v, %v", bug, r, err)
		}
	}
}
