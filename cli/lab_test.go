package cli_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// TestLab goes from a checkout with a mistake to the page about it.
func TestLab(t *testing.T) {
	slowtest.Skip(t)
	source, page := t.TempDir(), filepath.Join(t.TempDir(), "page")
	if err := os.CopyFS(source, os.DirFS("../examples/lab/src")); err != nil {
		t.Fatal(err)
	}
	diff, err := filepath.Abs("../examples/lab/mistakes/double-vote.diff")
	if err != nil {
		t.Fatal(err)
	}
	git := exec.CommandContext(t.Context(), "git", "apply", diff)
	git.Dir = source
	if out, err := git.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Chdir(source)
	var out, errs bytes.Buffer
	program := cli.Program{Commands: []cli.Command{cli.Lab}}
	status := program.Run(t.Context(), []string{"mcheck", "lab", "./raft1", "--quiet", "--out", page}, nil, &out, &errs)
	if status != 12 || !strings.Contains(out.String(), "VIOLATED: Election Safety, in ./raft1") {
		t.Fatalf("status %d, want 12\n%s%s", status, &out, &errs)
	}
	html, err := os.ReadFile(filepath.Join(page, "index.html"))
	if err != nil || !bytes.Contains(html, []byte("Election Safety is violated")) || !bytes.Contains(html, []byte("data:image/svg")) {
		t.Errorf("the page: %v\n%.2000s", err, html)
	}
}
