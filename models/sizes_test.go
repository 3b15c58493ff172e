package models_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

const (
	sizesFile = "sizes.txt"
	// Without MCHECK_FULL, the tests in this file search at most quickStates states per run.
	quickStates = 1000
	fullStates  = 1_000_000
)

func full() bool { return os.Getenv("MCHECK_FULL") != "" }

// TestSizes repeats the runs behind each model's rows in sizes.txt: of the small models only, unless MCHECK_FULL is
// set.
func TestSizes(t *testing.T) {
	slowtest.Skip(t)
	each(t, func(t *testing.T, e *catalog.Entry) {
		recorded, others := sizeRows(t, e.Name)
		large := func(row string) bool {
			states, err := strconv.Atoi(strings.Fields(row)[2])
			return err != nil || states > quickStates
		}
		if !full() && (len(recorded) == 0 || slices.ContainsFunc(recorded, large)) {
			t.Skip("large: set MCHECK_FULL to run it")
		}
		measured := measureSizes(t, e.Current())
		if golden.Recording() {
			rows := append(others, measured...)
			model := func(row string) string { return strings.Fields(row)[0] }
			slices.SortStableFunc(rows, func(a, b string) int { return strings.Compare(model(a), model(b)) })
			if err := os.WriteFile(sizesFile, []byte(strings.Join(rows, "")), 0o666); err != nil {
				t.Fatal(err)
			}
		} else if diff := cmp.Diff(recorded, measured); diff != "" {
			t.Errorf("%s (-recorded +measured):\n%s", sizesFile, diff)
		}
	})
}

// sizeRows returns the lines of sizes.txt that are about a model, and the others.
func sizeRows(t *testing.T, model string) (own, others []string) {
	t.Helper()
	text, err := os.ReadFile(sizesFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, model+" ") {
			own = append(own, line)
		} else {
			others = append(others, line)
		}
	}
	return own, others
}

// measureSizes tries every safety bug at the defaults. It then tries the missed bugs at each other's constants, so that
// a verdict can recommend one command for several.
func measureSizes(t *testing.T, e *catalog.Entry) (rows []string) {
	t.Helper()
	defaults := modeltest.Constants(t, e, nil, "")
	bugs := safetyBugs(t, e, defaults)
	if len(bugs) == 0 {
		return nil
	}
	row, missed := measureRow(t, e, defaults, bugs, fullStates)
	rows = append(rows, row)
	measured := map[string]bool{}
	for _, bug := range missed {
		at := modeltest.Constants(t, e, nil, bug).WithBug("")
		if slices.Contains(longSearches, e.Name+" "+bug) {
			row, _ := measureRow(t, e, at, []string{bug}, 0)
			rows = append(rows, row)
			continue
		}
		smaller := slices.DeleteFunc(slices.Clone(missed), func(other string) bool {
			c := modeltest.Constants(t, e, nil, other)
			return maps.Equal(c.Values, at.Values) || !adequacy.Within(e, c, at)
		})
		if key := constantsText(e, at); len(smaller) > 0 && !measured[key] {
			measured[key] = true
			row, _ := measureRow(t, e, at, smaller, fullStates)
			rows = append(rows, row)
		}
	}
	return rows
}

// safetyBugs names the bugs that apply to c and violate no temporal property.
func safetyBugs(t *testing.T, e *catalog.Entry, c catalog.Constants) (names []string) {
	t.Helper()
	for _, b := range e.Bugs {
		_, temporal := claims(t, e, b.Name)
		if !temporal[b.Violates] && applies(e, modeltest.Constants(t, e, nil, b.Name), c) {
			names = append(names, b.Name)
		}
	}
	return names
}

// applies reports whether a bug that is exposed at some constants is worth trying at c. It is not if it belongs to
// another choice, or to a switch that handles faults which c does not allow, as twopc --recovery does.
func applies(e *catalog.Entry, exposed, c catalog.Constants) bool {
	return adequacy.SameMode(e, exposed, c) || !slices.ContainsFunc(e.Params, func(p catalog.Param) bool {
		differs := exposed.Int(p.Name) != c.Int(p.Name)
		return differs && (p.Choices != nil || !p.Switch && c.Int(p.Name) == 0)
	})
}

// measureRow searches at most limit states per run, or all if limit is 0.
func measureRow(
	t *testing.T, e *catalog.Entry, c catalog.Constants, bugs []string, limit uint64,
) (row string, missed []string) {
	t.Helper()
	opts := explorer.CheckOptions{Options: explorer.Options{Workers: 1, MaxStates: limit}}
	correct := modeltest.Check(t, e, c, opts)
	if correct.Verdict != explorer.Holds {
		t.Fatalf("the correct protocol at %s: %s %s", constantsText(e, c), modeltest.Found(correct), correct.Reason)
	}
	var found []string
	for _, bug := range bugs {
		if _, err := e.New(c.WithBug(bug)); err != nil { // the bug needs other constants to exist
			continue
		}
		verdict := modeltest.Check(t, e, c.WithBug(bug), opts).Verdict
		if verdict == explorer.Incomplete { // the violation may be deep
			deep := opts
			deep.Order = explorer.DFS
			verdict = modeltest.Check(t, e, c.WithBug(bug), deep).Verdict
		}
		switch verdict {
		case explorer.Violated:
			found = append(found, bug)
		case explorer.Holds:
			missed = append(missed, bug)
		}
	}
	return fmt.Sprintf("%s %s %d found=%s missed=%s\n",
		e.Name, constantsText(e, c), correct.Distinct, strings.Join(found, ","), strings.Join(missed, ",")), missed
}

func constantsText(e *catalog.Entry, c catalog.Constants) string {
	var pairs []string
	for _, p := range e.Params {
		if !p.Optional || c.Int(p.Name) != p.Default { // so a new optional constant changes no row
			pairs = append(pairs, fmt.Sprintf("%s=%v", p.Name, p.Value(c.Int(p.Name))))
		}
	}
	return strings.Join(pairs, ",")
}

// TestSizesAreComplete notices a new bug or default that sizes.txt does not know yet.
func TestSizesAreComplete(t *testing.T) {
	each(t, func(t *testing.T, e *catalog.Entry) {
		e = e.Current()
		defaults := modeltest.Constants(t, e, nil, "")
		bugs := safetyBugs(t, e, defaults)
		atDefaults := func(record map[string]int) bool {
			return maps.Equal(modeltest.Constants(t, e, record, "").Values, defaults.Values)
		}
		for _, b := range e.Bugs {
			_, err := e.New(defaults.WithBug(b.Name))
			recorded := slices.ContainsFunc(slices.Concat(b.Found, b.Missed), atDefaults)
			if slices.Contains(bugs, b.Name) && err == nil && !recorded {
				t.Errorf("%s does not say whether the defaults expose %s; see its first lines", sizesFile, b.Name)
			}
		}
	})
}

// longSearches lists the bugs at whose constants the correct protocol has more than fullStates states. TestSizes
// searches them exhaustively and records their size, so TestCorrectAtBugConstants searches only their first states.
var longSearches = []string{
	"multipaxos most-votes",
	"hotstuff first-lock",
	"epaxos indirect-deps", "epaxos no-slow-path", "pbft earliest-view", "snapshots keep-conflict",
}

// TestCorrectAtBugConstants checks that each bug is to blame for its violation: without it, the protocol holds at the
// same constants. Large state spaces are searched to the end only with MCHECK_FULL.
func TestCorrectAtBugConstants(t *testing.T) {
	slowtest.Skip(t)
	each(t, func(t *testing.T, stable *catalog.Entry) {
		checked := map[string]bool{}
		for _, e := range []*catalog.Entry{stable.Current(), stable} {
			for _, b := range e.Bugs {
				_, temporal := claims(t, e, b.Name)
				c := modeltest.Constants(t, e, nil, b.Name).WithBug("")
				opts := explorer.CheckOptions{Options: explorer.Options{Workers: 1, MaxStates: fullStates}}
				if temporal[b.Violates] {
					opts.Properties = []string{b.Violates}
				}
				partial := !full() || slices.Contains(longSearches, e.Name+" "+b.Name)
				if partial {
					opts.MaxStates, opts.NoReduction = quickStates, true
				}
				key := fmt.Sprint(constantsText(e, c), opts.Properties)
				if checked[key] {
					continue
				}
				checked[key] = true
				r := modeltest.Check(t, e, c, opts)
				excused := r.Distinct >= opts.MaxStates && partial
				if r.Verdict != explorer.Holds && (r.Verdict != explorer.Incomplete || !excused) {
					t.Errorf("without %s, at %s: %s %s", b.Name, key, modeltest.Found(r), r.Reason)
				}
			}
		}
	})
}
