package checkpoint_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/checkpoint"
)

// The last two checkpoints stay, and the last that is whole is read.
func TestDir(t *testing.T) {
	warned := 0
	d := checkpoint.Dir{Path: filepath.Join(t.TempDir(), "new"), Warn: func(string) { warned++ }}
	if err := d.Open(false); err != nil {
		t.Fatal(err)
	}
	last := func() (n int) {
		t.Helper()
		if err := d.Last(func(r *checkpoint.Reader) error { r.Value(&n); return nil }); err != nil {
			t.Fatal(err)
		}
		return n
	}
	for n := range 12 {
		d.Write(func(w *checkpoint.Writer) { w.Value(n) })
	}
	files, err := filepath.Glob(filepath.Join(d.Path, "*"))
	if n := last(); n != 11 || len(files) != 2 || err != nil {
		t.Fatalf("the last is %d, of files %v, %v", n, files, err)
	}
	if err := os.Truncate(files[1], 20); err != nil {
		t.Fatal(err)
	}
	if n := last(); n != 10 || warned != 1 {
		t.Errorf("after the last was damaged it is %d, with %d warnings", n, warned)
	}
	d.Write(func(w *checkpoint.Writer) { w.Value(12) })
	if n := last(); n != 12 {
		t.Errorf("the next one is not the last, but %d", n)
	}
	if err := d.Open(false); err == nil {
		t.Error("another run can begin where there are checkpoints")
	}
	if err := d.Open(true); err != nil {
		t.Error(err)
	}
	d.Clear()
	if err := d.Last(func(*checkpoint.Reader) error { return errors.New("used") }); err == nil || err.Error() == "used" {
		t.Errorf("a checkpoint is read that was removed: %v", err)
	}
}
