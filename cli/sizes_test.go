package cli

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/spec"
)

// stairs is a model that climbs to --top, so it has top+1 states. Its bug overstep shows from step 3 on. With --fast,
// the action has another name, and the bug trip shows.
func stairs() catalog.Entry {
	return catalog.Entry{
		Name: "stairs",
		Params: []catalog.Param{
			{Name: "top", Min: 1, Max: 9, Default: 2}, {Name: "ceiling", Min: 1, Max: 9, Default: 9},
			{Name: "fast", Switch: true},
		},
		Bugs: []catalog.Bug{
			{Name: "overstep", Violates: "Safe", Exposed: map[string]int{"top": 3}},
			{Name: "trip", Violates: "Safe", Exposed: map[string]int{"fast": 1}},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			if c.Int("top") > c.Int("ceiling") {
				return nil, errors.New("the top is above the ceiling")
			}
			action := map[bool]string{false: "Walk", true: "Run"}[c.Bool("fast")]
			return spec.Model[int8]{
				Name: "stairs", Init: spec.Only(int8(0)), AllowDeadlock: true,
				Actions: []spec.Action[int8]{spec.Do(action, func(n *int8) bool {
					if int(*n) == c.Int("top") {
						return false
					}
					*n++
					return true
				})},
				Properties: []spec.Property[int8]{
					spec.Invariant("Safe", func(n *int8) error {
						if c.Bug == "overstep" && *n >= 3 || c.Bug == "trip" && c.Bool("fast") {
							return errors.New("fell")
						}
						return nil
					}),
					spec.Invariant("Other", func(*int8) error { return nil }),
					spec.Reachable("High", func(n *int8) bool { return *n >= 3 }).Needs("top >= 3", c.Int("top") >= 3),
				},
			}, nil
		},
	}
}

// output runs a program with one model, and returns what it prints with single spaces.
func output(t *testing.T, e catalog.Entry, args ...string) string {
	t.Helper()
	var out strings.Builder
	Run(t.Context(), append([]string{"stairs"}, args...), strings.NewReader(""), &out, &out, e)
	return strings.Join(strings.Fields(out.String()), " ")
}

func TestNotCovered(t *testing.T) {
	recorded := stairs()
	recorded.Bugs[0].Missed = []map[string]int{{"top": 2}, {"top": 5}}
	recorded.Bugs[0].Found = []map[string]int{{"top": 1}}
	long := stairs()
	long.States = func(c catalog.Constants) uint64 { return uint64(c.Int("top")) * 1_400_000 }
	course := stairs()
	course.Params[0].Counts = "step"
	course.Bugs[0].Nickname = "a long stride"
	course.Bugs[0].Missed = []map[string]int{{"top": 2}}
	usual := stairs()
	usual.Params[0].Default = 3
	usual.Bugs[0].Exposed = nil
	const rest = "bug overstep; in another mode than bug trip; witness High is out of reach run: stairs --top 3"
	for _, tt := range []struct {
		entry           catalog.Entry
		args, want, not string
	}{
		{stairs(), "", "not checked mistakes that show only with --top 3 next stairs --thorough #", "run:"},
		{course, "", "mistakes that show only with a third step (use --top 3) next", "overstep"},
		{course, "--top 1", "mistakes that show only with 3 steps (use --top 3) next", "overstep"},
		{usual, "--top 2", "mistakes that show only at other sizes", "only with"},
		{recorded, "--top 5", "mistakes that show only at other sizes", "only with"},
		{stairs(), "--ledger", "not covered these constants are not known to expose bug overstep", "too small"},
		{stairs(), "--top 3", "HOLDS", "mistakes"},
		{stairs(), "--top 3 --ledger", "in another mode than bug trip run: stairs --fast=true", "overstep"},
		{stairs(), "--property Other --ledger", "HOLDS", "overstep"},
		{stairs(), "--property Safe --ledger", "run: stairs --top 3 --property Safe", "out of reach"},
		{stairs(), "--max-states 1", "INCOMPLETE", "mistakes"},
		{stairs(), "--bug overstep --top 2", "INCOMPLETE: the bug was not exposed", "mistakes"},
		{stairs(), "--json", `"name": "overstep", "status": "unknown", "params": { "top": 3,`, "too_small"},
		{long, "--ledger", "run: stairs --top 3 # covers overstep; 4 million states", "too small"},
		{long, "--json", `"states": 4200000`, "million"},
		{recorded, "--top 1", "not checked mistakes that show only at other sizes", "only with"},
		{recorded, "--top 4", "HOLDS", "mistakes"},
		{recorded, "--top 5 --ledger", "these constants are unable to expose bug overstep", "too small"},
	} {
		got := output(t, tt.entry, strings.Fields(tt.args)...)
		if !strings.Contains(got, tt.want) || strings.Contains(got, tt.not) {
			t.Errorf("%q: expected %q and no %q in\n%s", tt.args, tt.want, tt.not, got)
		}
	}
	// A record is about its own constants only.
	recorded.Bugs[0].Found = nil
	for args, want := range map[string]string{"--top=2": "too small to expose ", "--top=1": "not known to expose "} {
		if got := output(t, recorded, args, "--ledger"); !strings.Contains(got, want+rest) {
			t.Errorf("%s: expected %q in\n%s", args, want+rest, got)
		}
	}
}

func TestReportNamesWhatIsNotCovered(t *testing.T) {
	for flag, want := range map[string]bool{"--blind=false": true, "--blind": false} {
		dir := t.TempDir()
		output(t, stairs(), "report", "--out", dir, flag)
		for _, name := range []string{"report.md", "evidence.json"} {
			text, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil || strings.Contains(string(text), "overstep") != want {
				t.Errorf("%s: %s names the bug: expected %t; error %v", flag, name, want, err)
			}
		}
	}
}

// TestStoredFilesKeepTheirDefaults reads what a program wrote before it changed its defaults.
func TestStoredFilesKeepTheirDefaults(t *testing.T) {
	t.Chdir(t.TempDir())
	before, after := stairs(), stairs()
	before.Params[0].Default, after.Params[0].Default = 6, 6
	after.Preferred = map[string]int{"top": 8, "fast": 1}
	larger := stairs()
	larger.Preferred = map[string]int{"top": 8}
	for name, steps := range map[string]string{"old.txt": "Walk\n", "new.txt": "Run\n"} {
		if err := os.WriteFile(name, []byte(steps), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	output(t, before, "--checkpoint", "old", "--max-states", "2")
	output(t, after, "--checkpoint", "new", "--max-states", "2")
	const earlier, now = "top = 6, ceiling = 9", "top = 8, ceiling = 9, fast = true"
	for args, want := range map[string]string{
		"": now, "resume new": now, "replay new.txt": now, "--from new.txt": now,
		"resume old": earlier, "replay old.txt": earlier, "--from old.txt": earlier,
		"--bug overstep": "top = 3, ceiling = 9, fast = false",
		"list stairs":    "default 8",
		"--ceiling 7":    "the top is above the ceiling", // the earlier defaults are another mode
	} {
		if got := output(t, after, strings.Fields(args)...); !strings.Contains(got, want) {
			t.Errorf("%q: expected %q in\n%s", args, want, got)
		}
	}
	if got := output(t, larger, "--ceiling", "7"); !strings.Contains(got, "top = 2, ceiling = 7") {
		t.Errorf("expected the earlier default where the raised one does not fit:\n%s", got)
	}

	service := explore.NewService([]catalog.Entry{*after.Current()})
	for want, constants := range map[string]map[string]string{earlier: nil, now: service.Models()[0].Preferred[""]} {
		view, err := service.Answer(t.Context(), explore.Request{Model: "stairs", Constants: constants})
		if err != nil || !strings.Contains(view.Title, want) {
			t.Errorf("a link with %v: %+v, %v; expected %s", constants, view, err, want)
		}
	}
}

func TestExploreNamesPreferredConstants(t *testing.T) {
	e := stairs()
	e.Preferred = map[string]int{"top": 8}
	for path, want := range map[string]string{"": `{"top":"8"}`, "0": `{}`} {
		x := &exploration{
			app: &app{program: "stairs", entries: []catalog.Entry{e}}, subject: newSubject(&e),
			find: name(), from: file(), path: name(),
		}
		x.path.value, x.path.given = path, path != ""
		_, request, err := x.begin(t.Context())
		if got, _ := json.Marshal(request.Constants); err != nil || string(got) != want {
			t.Errorf("path %q: constants %s, %v; expected %s", path, got, err, want)
		}
		if got := x.again(explore.Request{}); got != "stairs explore --top 2" {
			t.Errorf("the command to return is %q; expected it to name the constant", got)
		}
	}
}
