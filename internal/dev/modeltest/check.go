package modeltest

import (
	"context"
	"fmt"
	"path/filepath"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/spec"
)

// Constants completes the given constants as the command line does.
func Constants(t *testing.T, entry *catalog.Entry, given map[string]int, bug string) catalog.Constants {
	t.Helper()
	c, err := entry.Constants(given, bug)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Model returns the entry's model.
func Model(t *testing.T, entry *catalog.Entry, c catalog.Constants) spec.Checkable {
	t.Helper()
	m, err := entry.New(c)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// Check checks the entry's model as the command line does.
func Check(t *testing.T, entry *catalog.Entry, c catalog.Constants, opts explorer.CheckOptions) *explorer.Result {
	t.Helper()
	r, err := search.Once(context.Background(), entry, c, opts)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// unreducedRuns has the results of searches without reductions, by runOf. Several tests of a model want the same one.
var unreducedRuns sync.Map

func runOf(entry *catalog.Entry, c catalog.Constants, properties []string) string {
	return fmt.Sprint(entry.Name, c, properties)
}

// checkUnreduced checks the entry's model without reductions, if no test has done so.
func checkUnreduced(t *testing.T, entry *catalog.Entry, c catalog.Constants, properties []string) *explorer.Result {
	t.Helper()
	if known, ok := unreducedRuns.Load(runOf(entry, c, properties)); ok {
		return known.(*explorer.Result)
	}
	r := Check(t, entry, c, explorer.CheckOptions{Properties: properties, NoReduction: true})
	unreducedRuns.Store(runOf(entry, c, properties), r)
	return r
}

// Found tells what is violated and how soon.
func Found(r *explorer.Result) string {
	if v := r.Violation(); v != nil {
		return fmt.Sprintf("%s: %s after %d states", r.Verdict, v.Property, len(v.Trace))
	}
	return string(r.Verdict)
}

// Golden compares got with testdata/name.txt in the current directory.
func Golden(t *testing.T, name, got string) {
	t.Helper()
	golden.Compare(t, filepath.Join("testdata", name+".txt"), got)
}
