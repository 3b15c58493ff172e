package disk_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/mcheck/mcheck/simnet/disk"
)

// The tests of package simnet compare all methods of Dir with those of the simulated disk.
func TestDir(t *testing.T) {
	root := t.TempDir()
	var fsys disk.FS = disk.Dir(root)
	f, err := fsys.OpenFile("/../x", os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.Write([]byte("data"))
	if err := errors.Join(err, f.Sync(), f.Close(), fsys.SyncDir(".")); err != nil {
		t.Fatal(err)
	}
	if data, err := os.ReadFile(filepath.Join(root, "x")); string(data) != "data" {
		t.Errorf("the file below the root has %q, %v", data, err)
	}
	if data, err := disk.ReadFile(fsys, "x"); string(data) != "data" || err != nil {
		t.Errorf("ReadFile: %q, %v", data, err)
	}
	if f, err := fsys.OpenFile("y", os.O_RDONLY, 0); f != nil || !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing file: %v, %v", f, err)
	}
}
