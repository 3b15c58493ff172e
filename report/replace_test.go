package report

import (
	"context"
	"io/fs"
	"maps"
	"os"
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
			err = replaceFiles(tt.ctx, root, files, []string{"figures/old.svg"})
			if got := contents(t, root.FS()); (err == nil) != (tt.name == "written") || !maps.Equal(got, tt.want) {
				t.Errorf("error %v and files %v; want %v", err, got, tt.want)
			}
		})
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
