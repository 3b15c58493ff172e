package report

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
)

func TestReplaceFilesIsAllOrNothing(t *testing.T) {
	before := map[string]string{
		EvidenceFile: "old", "report.md": "old", "figures/old.svg": "old", "notes.txt": "mine", "mine/a": "mine",
	}
	after := map[string]string{
		EvidenceFile: "new", "report.md": "new", "added/b": "new", "figures/": "", "notes.txt": "mine", "mine/a": "mine",
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for _, tt := range []struct {
		name, extra string
		ctx         context.Context
		want        map[string]string
	}{
		{"written", "added/b", t.Context(), after},
		{"interrupted", "added/b", ended, before},
		{"a directory is in the way", "mine", t.Context(), before},
		{"a late move fails", "z/no/such/directory", t.Context(), before},
	} {
		t.Run(tt.name, func(t *testing.T) {
			dir, earlier := t.TempDir(), fstest.MapFS{}
			for name, text := range before {
				earlier[name] = &fstest.MapFile{Data: []byte(text)}
			}
			if err := os.CopyFS(dir, earlier); err != nil {
				t.Fatal(err)
			}
			root, err := os.OpenRoot(dir)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = root.Close() }()
			text := []byte("new")
			files := map[string][]byte{EvidenceFile: text, "report.md": text, "added/b": text, tt.extra: text}
			err = replaceFiles(tt.ctx, root, files, []string{"added/b"}, []string{"figures/old.svg"})
			if got := contents(t, root.FS()); (err == nil) != (tt.name == "written") || !maps.Equal(got, tt.want) {
				t.Errorf("error %v and files %v; want %v", err, got, tt.want)
			}
		})
	}
}

// hookedContext calls a function whenever it is asked for its error.
type hookedContext struct {
	context.Context
	hook func() error
}

func (c hookedContext) Err() error { return c.hook() }

func TestLeftoverStagingIsNoError(t *testing.T) {
	dir, locked := t.TempDir(), ""
	lock := func() error {
		staging, err := filepath.Glob(filepath.Join(dir, ".mcheck-*"))
		if len(staging) == 0 {
			return err
		}
		locked = filepath.Join(staging[0], "locked")
		return errors.Join(os.MkdirAll(filepath.Join(locked, "inner"), 0o700), os.Chmod(locked, 0o500))
	}
	_, err := writeFiles(hookedContext{t.Context(), lock}, dir, map[string][]byte{EvidenceFile: []byte("new")}, nil)
	remains := os.Chmod(locked, 0o700) == nil
	if got := contents(t, os.DirFS(dir))[EvidenceFile]; err != nil || got != "new" {
		t.Errorf("error %v, evidence %q", err, got)
	}
	if !remains {
		t.Skip("this user can remove a read-only directory")
	}
}

// TestKilledReplacement stops a replacement after each of its moves. The next report must remove what that leaves, and
// keep the user's edit.
func TestKilledReplacement(t *testing.T) {
	const kept, edit = "report.kept-1.md", "edited by the user"
	for moves := 0; ; moves++ {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, markdownFile), []byte(edit), 0o666); err != nil {
			t.Fatal(err)
		}
		root, err := os.OpenRoot(dir)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = root.Close() }()
		killed := &replacement{root: root, staging: stagingPrefix + "killed"}
		files := map[string][]byte{EvidenceFile: []byte("new"), markdownFile: []byte("new"), kept: []byte(edit)}
		err = errors.Join(root.Mkdir(killed.staging, 0o777), killed.apply(t.Context(), files, []string{kept}, nil))
		for _, undo := range slices.Backward(killed.undo[moves:]) {
			err = errors.Join(err, undo())
		}
		delete(files, kept)
		if _, failed := writeFiles(t.Context(), dir, files, nil); err != nil || failed != nil {
			t.Fatal(err, failed)
		}
		if _, err := root.Lstat(killed.staging); err == nil {
			t.Errorf("killed after %d moves: the staging directory remains", moves)
		}
		if got := contents(t, root.FS()); got[kept] != edit || got[markdownFile] != "new" {
			t.Errorf("killed after %d moves: the files are %v", moves, got)
		}
		if moves == len(killed.undo) {
			return
		}
	}
}

func TestModuleEditedInPlaceIsKept(t *testing.T) {
	const module, kept = "modules/M.tla", "modules/M.kept-1.tla"
	dir := t.TempDir()
	write := func(text string, want ...string) {
		t.Helper()
		copies, err := writeFiles(t.Context(), dir, map[string][]byte{module: []byte(text)}, nil)
		if err != nil || !slices.Equal(copies, want) {
			t.Fatalf("writing %q: copies %v, error %v; want %v", text, copies, err, want)
		}
	}
	write("first")
	if err := os.WriteFile(filepath.Join(dir, module), []byte("edited"), 0o666); err != nil {
		t.Fatal(err)
	}
	write("edited")
	write("edited")
	other := map[string][]byte{"modules/Other.tla": []byte("other")}
	if _, err := writeFiles(t.Context(), dir, other, []string{module}); err != nil {
		t.Fatal(err)
	}
	write("first", kept)
	write("second")
	if got := contents(t, os.DirFS(dir))[kept]; got != "edited" {
		t.Errorf("the copy has %q, want the edit", got)
	}
}

// contents returns the text of each file, and the empty directories with a final slash.
func contents(t *testing.T, dir fs.FS) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := fs.WalkDir(dir, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			entries, err := fs.ReadDir(dir, name)
			if len(entries) == 0 {
				all[name+"/"] = ""
			}
			return err
		}
		text, err := fs.ReadFile(dir, name)
		all[name] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}
