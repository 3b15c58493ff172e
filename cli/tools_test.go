package cli_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/spec"
)

// The refusal comes before any work: the package does not even exist.
func TestLabRefusesToOverwrite(t *testing.T) {
	dir := t.TempDir()
	page := filepath.Join(dir, "index.html")
	if err := os.WriteFile(page, []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	var out, errs bytes.Buffer
	program := cli.Program{Commands: []cli.Command{cli.Lab}}
	status := program.Run(t.Context(), []string{"mcheck", "lab", "./nosuch", "--out", dir}, nil, &out, &errs)
	if kept, err := os.ReadFile(page); status != 2 || !strings.Contains(errs.String(), "index.html") ||
		err != nil || string(kept) != "mine" {
		t.Errorf("status %d, file %q, error %v\n%s%s", status, kept, err, &out, &errs)
	}
}

// cancelOnRow interrupts the command once the first row of a sweep has been printed.
type cancelOnRow struct {
	bytes.Buffer
	cancel func()
}

func (w *cancelOnRow) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte("holds")) {
		w.cancel()
	}
	return w.Buffer.Write(b)
}

func TestSweepInterruptedBetweenRunsIsIncomplete(t *testing.T) {
	type state struct{ X int }
	entry := catalog.Entry{
		Name: "still", Doc: "does nothing", Params: []catalog.Param{{Name: "n", Min: 1, Max: 3, Default: 1}},
		New: func(catalog.Constants) (spec.Checkable, error) {
			return spec.Model[state]{
				Name: "still", Init: spec.Only(state{}), MayBeUnused: map[string]bool{"Stay": true},
				Actions:    []spec.Action[state]{spec.Do("Stay", func(*state) bool { return true })},
				Properties: []spec.Property[state]{spec.Invariant("True", func(*state) error { return nil })},
			}, nil
		},
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out, errs := &cancelOnRow{cancel: cancel}, &bytes.Buffer{}
	program := cli.Program{Models: []catalog.Entry{entry}}
	status := program.Run(ctx, []string{"mcheck", "sweep", "still", "--n", "1..3"}, nil, out, errs)
	if status != 3 || !strings.Contains(out.String(), "2 runs skipped") {
		t.Errorf("status %d, want 3\n%s%s", status, out, errs)
	}
}
