package cli_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/cli"
)

// testLabPage goes from the checkout of TestLabFormats that votes twice to the page about it.
func testLabPage(t *testing.T) {
	page := filepath.Join(t.TempDir(), "page")
	t.Chdir("votes")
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
