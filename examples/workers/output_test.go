package workers

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/show/display"
)

// The README and the first tutorial quote this trace, and the whole of workers_test.go.
func TestQuotedTraceGolden(t *testing.T) {
	result, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	if err := display.Text(&text, display.Run{Result: result}); err != nil {
		t.Fatal(err)
	}
	modeltest.Golden(t, "trace", text.String())
}
