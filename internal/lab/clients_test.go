package lab

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// workload has a client with the function names of the course's, and tests that count its operations.
const workload = `package kvtest

import (
	"crypto/sha256"
	"testing"
	"time"

	"example.com/lab/labrpc"
	"example.com/lab/raft1"
	"example.com/lab/raftapi"
	tester "example.com/lab/tester1"
)

func OnePut() {
	for true {
		time.Sleep(10 * time.Millisecond)
		return
	}
}

func SpawnClientsAndWait(d time.Duration) (operations int) {
	for end := time.Now().Add(d); time.Now().Before(end); operations++ {
		OnePut()
	}
	return operations
}

// expect runs the client beside an isolated server whose Persister reports the given size.
func expect(t *testing.T, size int, d time.Duration, least, most int) {
	network := labrpc.MakeNetwork()
	var ends []*labrpc.ClientEnd
	for i := range 3 {
		ends = append(ends, network.MakeEnd(i))
		network.Connect(i, i)
	}
	raft.Make(ends, 0, &tester.Persister{Size: size}, make(chan raftapi.ApplyMsg))
	begin := time.Now()
	if n := SpawnClientsAndWait(d); n < least || n > most || time.Since(begin) > d+10*time.Millisecond {
		t.Fatal(n, " operations in ", time.Since(begin))
	}
}

func TestSmall(t *testing.T) { expect(t, 8000, 20*time.Second, 2000, 2000) }
func TestShort(t *testing.T) { expect(t, 1<<20, time.Second, 100, 100) }
func TestLarge(t *testing.T) { expect(t, 1<<20, 20*time.Second, 10, 100) }

// TestEndless computes for hours while simulated time advances.
func TestEndless(t *testing.T) {
	for range 1 << 27 {
		sha256.Sum256(make([]byte, 1<<20))
		time.Sleep(time.Microsecond)
	}
}
`

// Only long workloads on a large state are throttled, and a test that is still too slow does not hold up the next.
func TestWorkloads(t *testing.T) {
	slowtest.Skip(t)
	source := copyExample(t)
	dir := filepath.Join(source, "kvtest")
	if err := errors.Join(
		os.Mkdir(dir, 0o777),
		os.WriteFile(filepath.Join(dir, "doc.go"), []byte("package kvtest\n"), 0o666),
		os.WriteFile(filepath.Join(dir, "kv_test.go"), []byte(workload), 0o666),
	); err != nil {
		t.Fatal(err)
	}
	edit(t, filepath.Join(source, "tester1", "persister.go"), "", "type Persister struct {",
		"func (p *Persister) RaftStateSize() int { return p.Size }\n\ntype Persister struct {\nSize int")
	p, o := buildPackage(t, source, "./kvtest"), Options{Workers: 1, Seed: 1}
	results, err := p.RunTests(t.Context(), []string{"TestLarge", "TestSmall", "TestShort"}, 2, o, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range results {
		if r.Runs != 2 || r.Failed > 0 {
			t.Errorf("%s: %d of %d runs failed: %s", r.Name, r.Failed, r.Runs, r.Text)
		}
	}

	defer func(limit time.Duration) { runLimit = limit }(runLimit)
	runLimit = 3 * time.Second
	results, err = p.RunTests(t.Context(), []string{"TestEndless", "TestShort"}, 1, o, nil)
	if err != nil {
		t.Fatal(err)
	}
	if r := results[0]; r.Failed > 0 || r.Unrunnable || !strings.Contains(r.Skipped, "seed 1 did not finish in") {
		t.Errorf("%+v; expected a skipped test", r)
	}
	if r := results[1]; r.Runs != 1 || r.Failed > 0 {
		t.Errorf("%+v; expected the next test to pass", r)
	}
}
