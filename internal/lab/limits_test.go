package lab

import (
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// A leader that allocates 1 GiB is stopped by the limit, and is not reported as a crash.
func TestMemoryLimit(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "election.go"), "",
			"package raft\n", "package raft\n\nimport \"runtime\"\n\nvar hoard [][]byte\n",
			"	rf.role = leader\n", `	rf.role = leader
	for len(hoard) < 1024 {
		hoard = append(hoard, make([]byte, 1<<20))
		runtime.Gosched()
	}
`)
	})
	found, err := p.Explore(t.Context(), Options{Workers: 2, Time: time.Minute, Seed: 1, Memory: 64 << 20})
	if !errors.Is(err, ErrMemory) || found.Trouble != nil {
		t.Errorf("error %v, trouble %v; want ErrMemory", err, found.Trouble)
	}
}
