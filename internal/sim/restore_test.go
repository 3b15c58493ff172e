package sim

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

func TestRestoreKeepsLinksOfRenamedFile(t *testing.T) {
	t.Run("vacant", func(t *testing.T) { restoreRenamed(t, false) })
	t.Run("replaced", func(t *testing.T) { restoreRenamed(t, true) })
}

// realTempDir has no symbolic link among its directories, like the paths of a journal.
func realTempDir(t *testing.T) string {
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func restoreRenamed(t *testing.T, replace bool) {
	dir := realTempDir(t)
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

func TestRestoreKeepsMovedPipe(t *testing.T) {
	dir := realTempDir(t)
	name, moved := filepath.Join(dir, "pipe"), filepath.Join(dir, "moved")
	if err := exec.CommandContext(t.Context(), "mkfifo", name).Run(); err != nil || runtime.GOOS == "windows" {
		t.Skip("needs mkfifo")
	}
	saved, err := simnet.SaveFile(name)
	s := snapshot{saved, {Path: moved, Absent: true}}
	if err := errors.Join(err, os.Rename(name, moved), s.restore()); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Lstat(name); err != nil || info.Mode().Type() != os.ModeNamedPipe {
		t.Errorf("got %v, %v", info, err)
	}
}

func TestRestoreFollowsNoLink(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var s snapshot
	save := func(names ...string) {
		for _, name := range names {
			path, _ := filepath.Abs(name)
			saved, err := simnet.SaveFile(path)
			must(err)
			s = append(s, saved)
		}
	}
	t.Chdir(realTempDir(t))
	for _, dir := range []string{"linked", "filled", "other"} {
		must(errors.Join(os.Mkdir(dir, 0o700), os.WriteFile(dir+"/f", []byte(dir), 0o600)))
	}
	if err := os.Symlink("other", "link"); err != nil {
		t.Skip(err)
	}

	// Directories give way to a link and a file, and a link to a directory for a while.
	save("linked", "linked/f", "filled", "filled/f", "link")
	must(errors.Join(os.RemoveAll("linked"), os.Symlink("other", "linked")))
	must(errors.Join(os.RemoveAll("filled"), os.WriteFile("filled", nil, 0o600)))
	must(errors.Join(os.Remove("link"), os.Mkdir("link", 0o700)))
	save("link/f")
	must(errors.Join(os.Remove("link"), os.Symlink("other", "link")))

	must(s.restore())
	for dir, want := range map[string]string{"linked": "linked", "filled": "filled", "other": "other", "link": "other"} {
		if got, err := os.ReadFile(dir + "/f"); string(got) != want {
			t.Errorf("%s/f has %q (%v), want %q", dir, got, err, want)
		}
	}
}

func TestRestoreSparesFileWithReusedInode(t *testing.T) {
	dir := realTempDir(t)
	name, link, other := filepath.Join(dir, "name"), filepath.Join(dir, "link"), filepath.Join(dir, "other")
	if err := errors.Join(os.WriteFile(name, []byte("text"), 0o600), os.Link(name, link)); err != nil {
		t.Skip(err)
	}
	saved, err := simnet.SaveFile(name)
	if err := errors.Join(err, os.Remove(name), os.Remove(link), os.WriteFile(other, []byte("mine"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if saved.Born == 0 {
		t.Skip("files have no time of birth")
	}
	heir, _ := simnet.SaveFile(other)
	saved.Inode = heir.Inode
	saved.Born-- // the clock of files is coarse
	if err := (snapshot{saved}).restore(); err == nil {
		t.Error("the lost link is not reported")
	}
	for path, want := range map[string]string{name: "text", other: "mine"} {
		if got, _ := os.ReadFile(path); string(got) != want {
			t.Errorf("%s has %q, want %q", path, got, want)
		}
	}
}

func TestRescueKeepsEveryFixture(t *testing.T) {
	dir := realTempDir(t)
	t.Setenv("TMPDIR", t.TempDir())
	var removed snapshot
	for i := range 150 {
		name := fmt.Sprint(i)
		removed = append(removed, simnet.SavedFile{Path: filepath.Join(dir, name), Mode: 0o600, Data: []byte(name)})
	}
	var u fileUse
	if err := u.rescue("TestChild", dir, removed); err == nil {
		t.Error("the search goes on")
	}
	for _, saved := range removed {
		name := filepath.Join(u.copies.dir, "1", saved.Path[len(filepath.VolumeName(saved.Path)):])
		if got, err := os.ReadFile(name); string(got) != string(saved.Data) {
			t.Fatalf("the copy of %s has %q (%v)", saved.Path, got, err)
		}
	}
}
