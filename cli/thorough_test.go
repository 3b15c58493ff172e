package cli

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

type cell struct{ X, Y int32 }

// grid is a model that walks over (width+1) * (1000^depth) cells. Safe fails after one step at the constants where
// unsafe holds; Arrives fails where stuck holds. The model rejects a width of 4 or more with a depth above 0.
func grid(unsafe, stuck func(width, depth int) bool) catalog.Entry {
	return catalog.Entry{
		Name:   "stairs",
		Params: []catalog.Param{{Name: "width", Min: 1, Max: 4, Default: 2}, {Name: "depth", Min: 0, Max: 1, Default: 0}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			width, depth := c.Int("width"), c.Int("depth")
			right := spec.Do("Right", func(s *cell) bool {
				if int(s.X) == width {
					return false
				}
				s.X++
				return true
			})
			down := spec.Do("Down", func(s *cell) bool {
				if int(s.Y) == 999*depth {
					return false
				}
				s.Y++
				return true
			})
			return spec.Model[cell]{
				Name: "stairs", Init: spec.Only(cell{}), AllowDeadlock: true,
				MayBeUnused: map[string]bool{"Down": depth == 0},
				Assume: func() error {
					if width == 4 && depth > 0 {
						return errors.New("too wide")
					}
					return nil
				},
				Actions:  []spec.Action[cell]{right, down},
				Fairness: []spec.Fairness{spec.WF("Right")},
				Properties: []spec.Property[cell]{
					spec.Invariant("Safe", func(s *cell) error {
						if s.X == 1 && unsafe(width, depth) {
							return errors.New("fell")
						}
						return nil
					}),
					spec.Eventually("Arrives", func(s *cell) bool { return int(s.X) == width && !stuck(width, depth) }),
				},
			}, nil
		},
	}
}

func at(w, d int) func(int, int) bool {
	return func(width, depth int) bool { return width == w && depth == d }
}

func TestThorough(t *testing.T) {
	never := at(0, 0)
	copyOf := func(edited, original catalog.Entry) catalog.Entry {
		edited.Original = &original
		return edited
	}
	builtIn := grid(at(3, 0), never)
	builtIn.Symbol = "github.com/mcheck/mcheck/models/stairs.Protocol"
	panics := grid(func(width, _ int) bool { return []bool{3: false}[width] }, never)
	for _, tt := range []struct {
		name            string
		entry           catalog.Entry
		args, want, not string
	}{
		{"all hold", grid(never, never), "", "no size is left to try holds with --width 4 (5 states)", "mistakes"},
		{"liveness holds", grid(never, never), "", "for Arrives", "use --liveness"},
		{"a pair", grid(at(3, 1), never), "", "violated with --width 3 --depth 1 note if the protocol is not", "HOLDS"},
		{"commands repeat it", grid(at(4, 0), never), "", "stairs explain --width 4 #", "--property"},
		{"not allowed", grid(at(4, 1), never), "--ledger", "HOLDS", "--width 4 --depth 1"},
		{"liveness", grid(never, at(3, 0)), "", "stairs explain --width 3 --property Arrives", "HOLDS"},
		{"only the verdict names the property", grid(never, at(3, 0)), "", "violated with --width 3", "3, for Arrives"},
		{"selected", grid(never, at(3, 0)), "--property Safe", "HOLDS", "Arrives"},
		{"an edit", copyOf(grid(at(3, 0), never), grid(never, never)), "", "the correct protocol holds at these", "HOLDS"},
		{
			"the original fails too", copyOf(grid(at(3, 0), never), grid(at(3, 0), never)), "",
			"excluded --width 3 (the correct protocol fails: Safe)", "VIOLATED",
		},
		{
			"the original is not live", copyOf(grid(never, at(3, 0)), grid(never, at(3, 0))), "",
			"excluded --width 3, for Arrives (the correct protocol fails: Arrives)", "VIOLATED",
		},
		{"a built-in model", builtIn, "", "excluded --width 3 (the correct protocol fails: Safe)", "VIOLATED"},
		{"a panic", panics, "", "warning: the check with --width 4 --depth 0 fails", "HOLDS"},
		{"a limit", grid(never, never), "--max-states 100", "unfinished --depth 1 (stopped after", "INCOMPLETE"},
		{"the first check fails", grid(at(2, 0), never), "", "VIOLATED", "thorough"},
		{"a conflict", grid(never, never), "--simulate", "--thorough and --simulate cannot be used together", "HOLDS"},
		{"a detached time", grid(never, never), "30s", "did you mean --thorough=30s?", "HOLDS"},
	} {
		got := output(t, tt.entry, append([]string{"--quiet", "--thorough"}, strings.Fields(tt.args)...)...)
		if !strings.Contains(got, tt.want) || strings.Contains(got, tt.not) {
			t.Errorf("%s: expected %q and no %q in\n%s", tt.name, tt.want, tt.not, got)
		}
	}
}

func TestThoroughListsWhatItSearched(t *testing.T) {
	var result struct {
		Thorough struct {
			Sizes []struct {
				Params        struct{ Width, Depth int }
				Group, Status string
				Distinct      int
			}
		}
	}
	text := output(t, grid(at(0, 0), at(0, 0)), "--thorough", "--json", "--quiet")
	if err := json.Unmarshal([]byte(text), &result); err != nil {
		t.Fatal(err, text)
	}
	groups := map[string]int{}
	for _, s := range result.Thorough.Sizes {
		groups[s.Group]++
		if want := (s.Params.Width + 1) * (999*s.Params.Depth + 1); s.Status != "holds" || s.Distinct != want {
			t.Errorf("%+v: expected that it holds in %d states", s, want)
		}
	}
	// Widths 2 to 4 at depth 0, and 2 and 3 at depth 1. The first is the user's own check.
	if groups["safety"] != 4 || groups["liveness"] != 4 {
		t.Errorf("sizes by group: %v", groups)
	}
}
