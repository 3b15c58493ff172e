package stateset

import (
	"path/filepath"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/checkpoint"
)

// TestEarlyCheckpoint: a search goes on from a checkpoint in which most partitions are empty.
func TestEarlyCheckpoint(t *testing.T) {
	path, set := filepath.Join(t.TempDir(), "early"), NewTables(true)
	defer set.Free()
	if err := checkpoint.Write(path, set.Write); err != nil {
		t.Fatal(err)
	}
	if err := checkpoint.Read(path, func(r *checkpoint.Reader) error { set.Read(r); return r.Err() }); err != nil {
		t.Fatal(err)
	}
	found, records := 0, []Record{{Fingerprint: 7}}
	for range 2 {
		set.Merge(0, 1, records, records, func(*Record) { found++ })
	}
	if found != 1 {
		t.Errorf("a fingerprint was new %d times, want once", found)
	}
}
