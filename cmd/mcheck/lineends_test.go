package main

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

// convertLineEnds rewrites the text files below the current directory, as Git does with core.autocrlf.
func convertLineEnds(t *testing.T, end string) {
	t.Helper()
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		if err != nil || bytes.Contains(content, []byte{0}) {
			return err
		}
		return os.WriteFile(path, []byte(strings.NewReplacer("\r\n", end, "\n", end).Replace(string(content))), 0o600)
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestReportPassesThroughGitForWindows(t *testing.T) {
	enterInputs(t)
	write := func() {
		status, _, stderr := mcheck(t, "report Lock.tla --proof none --out r")
		top, _ := filepath.Glob("r/*.kept-*")
		below, _ := filepath.Glob("r/*/*.kept-*")
		if status != 0 || len(top)+len(below) > 0 {
			t.Fatalf("status %d, copies %q and %q\n%s", status, top, below, stderr)
		}
	}
	write()
	for _, end := range []string{"\r\n", "\n"} {
		convertLineEnds(t, end)
		if status, stdout, _ := mcheck(t, "verify r"); status != 0 || !bytes.Contains(stdout, []byte("\nVERIFIED\n")) {
			t.Errorf("with %q: status %d\n%s", end, status, stdout)
		}
		// The report's copy of the module is to be replaced by another text.
		module, err := os.ReadFile("Lock.tla")
		if err == nil {
			err = os.WriteFile("Lock.tla", append(module, end...), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
		write()
	}
}

// Windows tools save text with a byte order mark, in UTF-8 or UTF-16.
func TestEncodingChangesNoResult(t *testing.T) {
	for _, c := range []struct{ line, files, want string }{
		{"Lock.tla", "Lock.tla Lock.cfg", "HOLDS: "},
		{"prove twopc --quick --write-up mine.md", "mine.md", "HOLD: 1 check"},
		{"history stale.edn", "stale.edn", "VIOLATED: "},
		{"follow raft own.log --map own.map", "own.log own.map", "EXPLAINED: "},
	} {
		for _, saved := range []encoding.Encoding{
			unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		} {
			enterInputs(t)
			texts := map[string]string{"own.log": "S1 awakes\n", "own.map": "(?P<node>S.) awakes => Timeout\n"}
			for _, name := range strings.Fields(c.files) {
				text, err := os.ReadFile(name)
				if err != nil {
					text = []byte(texts[name])
				}
				if text, err = saved.NewEncoder().Bytes(text); err == nil {
					err = os.WriteFile(name, text, 0o600)
				}
				if err != nil {
					t.Fatal(err)
				}
			}
			if _, stdout, stderr := mcheck(t, c.line); !bytes.Contains(stdout, []byte(c.want)) {
				t.Errorf("%s in %v: want %s\n%s%s", c.line, saved, c.want, stdout, stderr)
			}
		}
	}
}
