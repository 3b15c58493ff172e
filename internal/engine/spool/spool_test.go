package spool

import (
	"os"
	"strings"
	"testing"
)

// A file that was truncated is an error that names it.
func TestShortenedFiles(t *testing.T) {
	d, err := Make(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer d.Remove()
	f := d.Create("seen")
	f.Write(make([]byte, 100))
	f.Rewind()
	if err := os.Truncate(f.file.Name(), 8); err != nil {
		t.Fatal(err)
	}
	want := f.file.Name() + " was truncated"
	if err := f.ReadAt(make([]byte, 4), 7); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %q", err, want)
	}
	if err := d.Err(); err != nil {
		t.Errorf("the directory keeps the error of ReadAt: %v", err)
	}
	f.Read(make([]byte, 100))
	if err := d.Err(); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %q", err, want)
	}
}

// Files that are still open, and those that were closed, go with their directory.
func TestRemove(t *testing.T) {
	parent := t.TempDir()
	d, err := Make(parent)
	if err != nil {
		t.Fatal(err)
	}
	d.Create("level").Write([]byte("x"))
	d.Create("level").Close()
	d.Remove()
	if left, err := os.ReadDir(parent); err != nil || len(left) > 0 {
		t.Errorf("%v are left, %v", left, err)
	}
}
