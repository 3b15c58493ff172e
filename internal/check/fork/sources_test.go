package fork

import (
	"maps"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func studentsDirectory() fstest.MapFS {
	tree := fstest.MapFS{}
	for name, text := range map[string]string{
		uneditedFile:                  "",
		"actions.go":                  "\ufeffpackage main\r\n",
		"._actions.go":                "metadata",
		"proof/argument.md":           "\xff\xfeO\x00K\x00\r\x00\n\x00",
		"proof/TA's picture.png":      "",
		"tla/P.tla":                   "---- MODULE P edited",
		"tla/P copy.tla":              "---- MODULE P",
		"tla/P.toolbox/Model_1/P.tla": "---- MODULE P",
		"tla/New.tla":                 "---- MODULE New",
		"other/tla/P.tla":             "---- MODULE P",
	} {
		tree[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return tree
}

func TestOnlySourcesAreRead(t *testing.T) {
	want := map[string]string{
		"actions.go": "package main\n", "proof/argument.md": "OK\n",
		"tla/P.tla": "---- MODULE P edited", "tla/New.tla": "---- MODULE New",
	}
	if got, err := texts(studentsDirectory()); err != nil || !maps.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	want["proof/p.md"] = ""
	const patterns = "unedited.zip [^.]*.go proof/p.md tla/[^.]*.tla" // there is no configuration
	if got := (&Copy{Files: want}).embedded(); got != patterns {
		t.Errorf("embeds %s; want %s", got, patterns)
	}
}

func TestIsSource(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, studentsDirectory()); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Join(dir, "tla"))
	for name, want := range map[string]bool{
		"P.tla": true, "../proof/argument.md": true, "../" + uneditedFile: true,
		"Absent.tla": false, "../proof/TA's picture.png": false, "../other/tla/P.tla": false,
	} {
		if got := IsSource(name); got != want {
			t.Errorf("IsSource(%s) = %t", name, got)
		}
	}
}
