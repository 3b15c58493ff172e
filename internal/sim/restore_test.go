package sim

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

func TestRestoreKeepsLinksOfRenamedFile(t *testing.T) {
	t.Run("vacant", func(t *testing.T) { restoreRenamed(t, false) })
	t.Run("replaced", func(t *testing.T) { restoreRenamed(t, true) })
}

func restoreRenamed(t *testing.T, replace bool) {
	dir := t.TempDir()
	name, link, moved := filepath.Join(dir, "name"), filepath.Join(dir, "link"), filepath.Join(dir, "moved")
	if err := os.WriteFile(name, []byte("text"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Link(name, link); err != nil {
		t.Skip(err)
	}
	saved, err := simnet.SaveFile(name)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(name, moved); err != nil {
		t.Fatal(err)
	}
	if replace {
		if saved.Inode == 0 {
			t.Skip("files have no inodes")
		}
		if err := os.WriteFile(name, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := (snapshot{saved, {Path: moved, Absent: true}}).restore(); err != nil {
		t.Fatal(err)
	}
	restored, _ := os.Stat(name)
	other, _ := os.Stat(link)
	if _, err := os.Stat(moved); err == nil || !os.SameFile(restored, other) {
		t.Error("the file has not been renamed back")
	}
}
