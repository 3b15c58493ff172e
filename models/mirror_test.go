package models_test

import (
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/tla"
)

// Limits on the states of a comparison.
const (
	shortMirror = 1500   // with a bug, under -short
	usualMirror = 5000   // without a bug, and with one that has no depth
	fullMirror  = 50_000 // with MCHECK_FULL
)

// mirrorRow is a line of testdata/mirrors.txt.
type mirrorRow struct {
	entry     *catalog.Entry
	constants catalog.Constants
	depth     int // within which the bug shows; 0 if that is not known
}

func (r mirrorRow) String() string {
	words := []string{"mcheck mirror", r.entry.Name}
	for _, p := range r.entry.Params {
		words = append(words, p.Flag(r.constants.Int(p.Name)))
	}
	if r.constants.Bug != "" {
		words = append(words, "--bug", r.constants.Bug)
	}
	return strings.Join(words, " ")
}

// mirrorRows returns the rows of a model, and a row with the exposing constants for each bug that has none.
func mirrorRows(t *testing.T, e *catalog.Entry) (rows []mirrorRow) {
	t.Helper()
	add := func(given map[string]string, bug string, depth int) {
		values, err := e.Parse(given)
		if err != nil {
			t.Fatal(err)
		}
		offered := bug
		if !slices.ContainsFunc(e.Bugs, func(b catalog.Bug) bool { return b.Name == bug }) {
			offered = ""
		}
		constants, err := e.Constants(values, offered)
		if err != nil {
			t.Fatal(err)
		}
		rows = append(rows, mirrorRow{e, constants.WithBug(bug), depth})
	}
	text, err := os.ReadFile("testdata/mirrors.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if cells := strings.Fields(line); len(cells) >= 3 && cells[0] == e.Name {
			given := map[string]string{}
			for _, cell := range cells[3:] {
				name, value, _ := strings.Cut(cell, "=")
				given[name] = value
			}
			depth, _ := strconv.Atoi(cells[2]) // 0 for -
			add(given, strings.TrimPrefix(cells[1], "-"), depth)
		}
	}
	if !slices.ContainsFunc(rows, func(r mirrorRow) bool { return r.constants.Bug == "" }) {
		t.Errorf("testdata/mirrors.txt has no row for %s without a bug", e.Name)
	}
	for _, bug := range allBugs(t, e) {
		if !slices.ContainsFunc(rows, func(r mirrorRow) bool { return r.constants.Bug == bug }) {
			add(nil, bug, 0)
		}
	}
	return rows
}

var (
	bugSet  = regexp.MustCompile(`\nBugs ==\n[^}]*`)
	bugName = regexp.MustCompile(`"([a-z0-9-]+)"`)
)

// allBugs returns the bugs of an entry, and the harmless changes that only its modules list.
func allBugs(t *testing.T, e *catalog.Entry) (names []string) {
	for _, b := range e.Bugs {
		names = append(names, b.Name)
	}
	modules, err := fs.Glob(e.Module().Files, "*.tla")
	if err != nil {
		t.Fatal(err)
	}
	for _, module := range modules {
		text, err := fs.ReadFile(e.Module().Files, module)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range bugName.FindAllSubmatch(bugSet.Find(text), -1) {
			names = append(names, string(match[1]))
		}
	}
	return names
}

// compare compares the model of the row with its module, into which it injects the given bug.
func (r mirrorRow) compare(t *testing.T, bug string, opts mirror.Options) (*mirror.Result, error) {
	model, err := r.entry.New(r.constants)
	if err != nil {
		return nil, err
	}
	loaded, err := mirror.Load(tla.Load, r.entry, r.constants.WithBug(bug))
	if err != nil {
		return nil, err
	}
	module, err := loaded.New(catalog.Constants{})
	if err != nil {
		return nil, err
	}
	return mirror.Compare(t.Context(), model, module, opts.Declared(r.entry, r.constants))
}

func (r mirrorRow) limits() mirror.Options {
	switch {
	case os.Getenv("MCHECK_FULL") != "":
		return mirror.Options{MaxStates: fullMirror}
	case r.constants.Bug != "" && testing.Short():
		return mirror.Options{MaxStates: shortMirror, MaxDepth: r.depth}
	case r.depth > 0:
		return mirror.Options{MaxDepth: r.depth}
	}
	return mirror.Options{MaxStates: usualMirror}
}

// stuttering lists the actions that never change the state, and so cannot be compared.
var stuttering = []string{"breaker.Refuse"}

// TestMirrors compares every model with its TLA+ module, without a bug and with each.
func TestMirrors(t *testing.T) {
	for _, e := range models.All() {
		t.Run(e.Name, func(t *testing.T) {
			if !slices.Contains(proved, e.Name) {
				slowtest.Skip(t)
			}
			t.Parallel()
			steps := map[string]int{}
			for _, row := range mirrorRows(t, &e) {
				opts := row.limits()
				opts.Values = true
				opts.Strict = slices.Contains(proved, e.Name) && row.constants.Bug == ""
				r, err := row.compare(t, row.constants.Bug, opts)
				if err != nil {
					t.Errorf("%s: %v", row, err)
					continue
				}
				if r.Verdict == mirror.Differ {
					var text strings.Builder
					if err := r.Text(&text, row.String()); err != nil {
						t.Fatal(err)
					}
					t.Error(&text)
				}
				t.Logf("%s: %s, %d states, depth %d", row, r.Verdict, r.ModelStates, r.Depth)
				for _, a := range r.Actions {
					name, _, _ := strings.Cut(a.Name[strings.LastIndex(a.Name, "!")+1:], "/") // of I!Op, or of A/B
					steps[e.Name+"."+name] += a.Steps
				}
			}
			for action, n := range steps {
				if n == 0 && !t.Failed() && !slices.Contains(stuttering, action) {
					t.Errorf("%s takes no step in any comparison; add a row to testdata/mirrors.txt", action)
				}
			}
		})
	}
}

// TestMirrorsReachTheBugs shows that the rows compare the code of their bugs: within a row's depth, the model with the
// bug differs from the module without it.
func TestMirrorsReachTheBugs(t *testing.T) {
	slowtest.Skip(t)
	for _, e := range models.All() {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			for _, row := range mirrorRows(t, &e) {
				if row.depth == 0 {
					continue
				}
				r, err := row.compare(t, "", mirror.Options{MaxDepth: row.depth})
				if err == nil && r.Verdict != mirror.Differ {
					err = fmt.Errorf("no difference from the correct module within %d steps", row.depth)
				}
				if err != nil {
					t.Errorf("%s: %v", row, err)
				}
			}
		})
	}
}
