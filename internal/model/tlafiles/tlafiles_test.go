package tlafiles

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/source"
)

func TestInMemory(t *testing.T) {
	dir, err := InMemory(map[string]string{"A.tla": "module", "A.cfg": ""})
	if err != nil {
		t.Fatal(err)
	}
	if text, err := fs.ReadFile(dir, "A.tla"); err != nil || string(text) != "module" {
		t.Errorf("got %q and %v", text, err)
	}
	for _, name := range []string{"", ".", "..", "a/b", `a\b`, "C:a", "a\n", "\xff", strings.Repeat("a", 201)} {
		if _, err := InMemory(map[string]string{name: ""}); err == nil || strings.Contains(err.Error(), "\n") {
			t.Errorf("name %q: got %v, expected an error on one line", name, err)
		}
	}
}

func TestOnlyLoadedEntriesHaveFiles(t *testing.T) {
	files := &Files{Module: "A.tla"}
	if Of(&catalog.Entry{Sources: files}) != files {
		t.Error("a loaded entry has no files")
	}
	if Of(&catalog.Entry{}) != nil || Of(&catalog.Entry{Sources: fstest.MapFS{}}) != nil {
		t.Error("a Go model has files")
	}
}

func TestDefaultConfig(t *testing.T) {
	for module, expected := range map[string]string{"A.tla": "A.cfg", "A": "A.cfg", "x.tla/A.tla": "x.tla/A.cfg"} {
		if got := DefaultConfig(module); got != expected {
			t.Errorf("%s: got %s, expected %s", module, got, expected)
		}
	}
}

type detailed struct{ error }

func (d detailed) Unwrap() error  { return d.error }
func (detailed) Detail() []string { return []string{"in Next\x1b[2J"} }

func TestExcerpt(t *testing.T) {
	file := &source.File{Name: "A.tla", Text: "first\nx = bad\n"}
	located := source.Errorf(source.Pos{File: file, Start: 10, End: 13}, "wrong")
	text := Excerpt(fmt.Errorf("loading: %w", detailed{located}))
	lines := strings.Split(text, "\n")
	if len(lines) != 4 || strings.Index(lines[0], "bad") != strings.Index(lines[1], "^^^") ||
		!strings.HasSuffix(lines[0], "x = bad") || !strings.HasPrefix(lines[2], "  in Next") ||
		strings.Contains(text, "\x1b") {
		t.Errorf("got %q", text)
	}
	for _, err := range []error{nil, errors.New("plain"), source.Errorf(source.Pos{}, "nowhere")} {
		if Located(err) != nil || Excerpt(err) != "" {
			t.Errorf("%v has a position", err)
		}
	}
}
