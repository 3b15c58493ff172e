package cli

import (
	"bytes"
	"runtime"
	"strings"
	"testing"
	"time"
	"weak"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/polling"
)

// A host such as the MCP server runs any number of commands in one process.
func TestFinishedRunIsCollected(t *testing.T) {
	out := new(bytes.Buffer)
	program := Program{Models: []catalog.Entry{*polling.Entry()}}
	if status := program.Run(t.Context(), []string{"mcheck", "--quiet"}, strings.NewReader(""), out, out); status != 0 {
		t.Fatalf("status %d\n%s", status, out)
	}
	held := weak.Make(out)
	for range 200 { // the goroutines that watch the limits end a little later
		if runtime.GC(); held.Value() == nil {
			return
		}
		time.Sleep(20 * time.Millisecond)
	}
	t.Error("the output of a finished run is still referenced, and so is the rest of the run")
}
