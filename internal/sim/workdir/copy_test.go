//go:build unix

package workdir

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

var roomy = Options{FileBytes: 100, Bytes: 1000, Files: 100, Links: true}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// module makes files that contain their names, and returns their directory.
func module(t *testing.T, names ...string) string {
	dir := filepath.Join(resolved(t.TempDir()), "module")
	for _, name := range names {
		path := filepath.Join(dir, name)
		must(t, os.MkdirAll(filepath.Dir(path), 0o750), os.WriteFile(path, []byte(name), 0o640))
	}
	must(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error {
		return os.Chtimes(path, time.Time{}, time.Unix(1e9, 0))
	}))
	return dir
}

func describe(t *testing.T, dir string) (text string) {
	must(t, filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err != nil {
			return err
		}
		data, _ := os.ReadFile(path)
		text += fmt.Sprintln(path[len(dir):], info.Mode(), string(data))
		if info.Mode().IsRegular() {
			text += fmt.Sprintln(info.ModTime())
		}
		return nil
	}))
	return text
}

func TestRefreshDiscardsAnyChanges(t *testing.T) {
	dir := module(t, "a/a/a", "a/b", "b/a", "b/c", "c")
	must(t, os.Symlink("a", dir+"/d"), os.Symlink(dir+"/c", dir+"/a/c"))
	want := describe(t, dir)
	c, err := New(t.TempDir(), dir, []string{dir + "/b"}, roomy)
	must(t, err)
	random := rand.New(rand.NewPCG(1, 1))
	name := func() string {
		path := c.Path(dir)
		for range 1 + random.IntN(2) {
			path += "/" + string(rune('a'+random.IntN(5)))
		}
		return path
	}
	changes := []func(a, b string) error{
		os.Rename, os.Link, os.Symlink,
		func(a, _ string) error { return os.WriteFile(a, []byte("new"), 0o600) },
		func(a, _ string) error { return os.RemoveAll(a) },
		func(a, _ string) error { return os.Mkdir(a, 0o700) },
		func(a, _ string) error { return os.Chmod(a, 0) },
		func(a, _ string) error { return os.Chtimes(a, time.Time{}, time.Unix(1, 0)) },
	}
	for round := range 25 {
		for range random.IntN(20) {
			_ = changes[random.IntN(len(changes))](name(), name()) // many are impossible
		}
		_, err := c.Refresh()
		must(t, err)
		if got := describe(t, c.Path(dir)); got != want {
			t.Fatalf("round %d: got\n%swant\n%s", round, got, want)
		}
	}
	if got := describe(t, dir); got != want {
		t.Errorf("the original has become\n%s", got)
	}
}

func TestRefreshNamesChanges(t *testing.T) {
	dir := module(t, "sub/kept", "written")
	c, err := New(t.TempDir(), dir, []string{dir}, roomy)
	must(t, err)
	expect := func(changed bool, paths ...string) {
		t.Helper()
		if got, err := c.Refresh(); err != nil || got.Any != changed || !slices.Equal(got.Paths, paths) {
			t.Errorf("got %v, %v; expected %v, %v", got, err, changed, paths)
		}
	}
	t.Chdir(c.Path(dir))
	expect(false)
	must(t, os.Mkdir("lock", 0o777), os.Remove("lock"))
	expect(true)
	must(t, os.WriteFile("written", []byte("WRITTEN"), 0), os.Mkdir("new", 0o777))
	expect(true, dir+"/new", dir+"/written")

	before := describe(t, dir)
	must(t, os.RemoveAll("sub"), os.Symlink(dir+"/sub", "sub"))
	expect(true, dir+"/sub", dir+"/sub/kept")
	if describe(t, dir) != before {
		t.Error("Refresh has followed a link to the original")
	}
	expect(false)
}

func TestWhatIsNotCopied(t *testing.T) {
	omitted := []string{"../up", ".git/x", "too-large", "a/1", "a/2", "a/3", "tmp/x"}
	for _, links := range []bool{false, true} {
		dir := module(t, append(omitted, "z/own")...)
		c, err := New(dir+"/tmp/copy", dir, []string{dir + "/z"}, Options{FileBytes: 6, Bytes: 99, Files: 8, Links: links})
		must(t, err)
		if info, err := os.Lstat(c.Path(dir + "/z/own")); err != nil || !info.Mode().IsRegular() {
			t.Errorf("the package's file: %v, %v", info, err)
		}
		for _, name := range omitted {
			target, err := filepath.EvalSymlinks(filepath.Join(c.Path(dir), name))
			if links && target != filepath.Join(dir, name) || !links && err == nil {
				t.Errorf("with Links %v, %s leads to %q", links, name, target)
			}
		}
	}
}

func TestFixturesBesideTheModuleAreCopied(t *testing.T) {
	for _, mark := range []string{"../.git/x", "../go.work"} {
		dir := module(t, "go.mod", mark, "../fixtures/a")
		c, err := New(t.TempDir(), dir, []string{dir}, Options{FileBytes: 100, Bytes: 1000, Files: 100, Links: true})
		must(t, err)
		for _, name := range []string{"../fixtures", "../fixtures/a"} {
			info, err := os.Lstat(filepath.Join(c.Path(dir), name))
			if err != nil || info.Mode()&os.ModeSymlink != 0 {
				t.Errorf("with %s, %s is not copied: %v", mark, name, err)
			}
		}
	}
}
