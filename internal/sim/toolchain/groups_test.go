package toolchain

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// renamed returns the parts, with an edit in each of some groups whose anchor is missing.
func renamed(groups ...group) []part {
	parts := slices.Clone(allParts)
	for _, g := range groups {
		parts = append(parts, part{g, patch{edits: []edit{{proc, "renamed", "", ""}}}})
	}
	return parts
}

func TestOnlyTheGroupThatDoesNotFitIsMissing(t *testing.T) {
	for _, broken := range [][]group{nil, {pointsGroup}, {networkGroup}, {pointsGroup, networkGroup}} {
		var applied []edit
		missing, err := mostGroups(renamed(broken...), func(p patch) error {
			if slices.ContainsFunc(p.edits, func(e edit) bool { return e.in == "renamed" }) {
				return errors.New("no anchor")
			}
			applied = p.edits
			return nil
		})
		if err != nil || !slices.Equal(applied, without(allParts, broken...).edits) {
			t.Errorf("without %v: %d edits, %v", broken, len(applied), err)
		}
		for g := range losses {
			if strings.Contains(missing, string(g)) != slices.Contains(broken, g) {
				t.Errorf("without %v: the note is %q", broken, missing)
			}
		}
	}
}

func TestTheHarnessCompilesWithoutTheOptionalGroups(t *testing.T) {
	if slowtest.Skip(t); os.Getenv("MCHECK_FULL") == "" {
		t.Skip("set MCHECK_FULL to compile the standard library once more")
	}
	s, err := prepare(t.Context(), Options{Net: true}, renamed(pointsGroup, networkGroup))
	if err != nil || !s.Net || s.Warning != "" || !strings.Contains(s.Missing, "has no renamed") {
		t.Fatalf("got %+v and %v", s, err)
	}
	out := run(t, nil, build(t, s, "test", "-c", "-vet=off", "./testdata/probe"))
	if !strings.Contains(out, "deterministic: true") {
		t.Errorf("the program printed %q", out)
	}
}

func TestARenamedFunctionCostsOnlyThePointsOfItsFile(t *testing.T) {
	goroot := t.TempDir()
	for _, name := range []string{"same", "renamed"} {
		if err := writeFile(filepath.Join(goroot, "src", name+".go"), []byte("package p\nfunc "+name+"() {}\n")); err != nil {
			t.Fatal(err)
		}
	}
	edits := []edit{{"renamed.go", "", "", importSys}, {"renamed.go", "old", "", "x()"}, {"same.go", "same", "", "x()"}}
	parts, lost := fittingPoints([]part{{pointsGroup, patch{edits: edits}}}, goroot)
	if !slices.Equal(parts[0].patch.edits, edits[2:]) || !strings.Contains(lost, "do not fit renamed.go:") {
		t.Errorf("kept %v, and said %q", parts[0].patch.edits, lost)
	}
}
