package toolchain

import (
	"path/filepath"
	"testing"
)

func TestCachedEditsFollowTheirInputs(t *testing.T) {
	goroot, cache := t.TempDir(), t.TempDir()
	for _, c := range []struct {
		source, text string
		parses       bool
	}{
		{"package a", "var x int", true},
		{"package a", "var x int", false},
		{"package b", "var x int", true},
		{"package b", "var y int", true},
	} {
		if err := writeFile(filepath.Join(goroot, "src", "a.go"), []byte(c.source)); err != nil {
			t.Fatal(err)
		}
		tree := newTree(goroot)
		files, err := tree.applyCached(cache, []edit{{"a.go", "", "", c.text}})
		if err != nil || files["a.go"] != c.source+";"+c.text || len(tree.files) > 0 != c.parses {
			t.Errorf("%+v: got %q and %v after parsing %d files", c, files, err, len(tree.files))
		}
		packed := pack(files)
		for end := range packed {
			if unpack(packed[:end]) != nil {
				t.Errorf("unpack accepts %q", packed[:end])
			}
		}
	}
}
