package inside

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRelocate(t *testing.T) {
	old := strings.Fields("a() Lock b() c() Lock d() e() Lock f()")
	const plan = `["lab/raft.go:5", "lab/raft.go:55", "lab/log.go:5"]`
	for _, c := range []struct{ name, source, line string }{
		{"unchanged", "a() Lock b() c() Lock d() e() Lock f()", "5"},
		{"another lock takes its line", "x x x a() Lock b() c() Lock d() e() Lock f()", "8"},
		{"lines are deleted", "c() Lock d() e() Lock f()", "2"},
		{"lines are inserted on both sides", "a() Lock b() c() x Lock x d() e() Lock f()", "6"},
		{"the line is gone", "a() b()", "5"},
	} {
		file := filepath.Join(t.TempDir(), "raft.go")
		if err := os.WriteFile(file, []byte(strings.ReplaceAll(c.source, " ", "\r\n\t")), 0o600); err != nil {
			t.Fatal(err)
		}
		got := Relocate(plan, Excerpt{Site: "lab/raft.go:5", File: file, Line: 5, First: 1, Lines: old})
		if want := `["lab/raft.go:` + c.line + `", "lab/raft.go:55", "lab/log.go:5"]`; got != want {
			t.Errorf("%s: got %s, expected %s", c.name, got, want)
		}
	}
}
