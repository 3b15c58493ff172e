package toolchain

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const sample = `package p

type T struct {
	a int
}

// get calls draw().
func (t *T) get() int {
	// draw() is random
	return draw() + draw()
}

func get() int { return draw() }

func (T) newerSyntax[E any]() {}
`

func sampleTree(t *testing.T) *tree {
	t.Helper()
	root := t.TempDir()
	if err := writeFile(filepath.Join(root, "src", "p", "p.go"), []byte(sample)); err != nil {
		t.Fatal(err)
	}
	return newTree(root)
}

func TestEditsChangeOnlyTheirDeclaration(t *testing.T) {
	files, err := sampleTree(t).apply([]edit{
		{"p/gone.go p/p.go", "T.fetch|T.get", "draw()", "f($0)"},
		{"p/p.go", "T.get", "", "first()"},
		{"p/p.go", "T.get", "", "second()"},
		{"p/p.go", "T", "", "b int"},
		{"p/p.go", "", "", `import "q"`},
	})
	const expected = `package p;import "q"

type T struct {
	a int
b int}

// get calls draw().
func (t *T) get() int {first();second();
	// draw() is random
	return f(draw()) + f(draw())
}

func get() int { return draw() }

func (T) newerSyntax[E any]() {}
`
	if err != nil || len(files) != 1 || files["p/p.go"] != expected {
		t.Errorf("got %v (%v), expected %s", files, err, expected)
	}
}

func TestOneMissingAnchorStopsAllEdits(t *testing.T) {
	for expected, e := range map[string]edit{
		"p/gone.go has no get":               {"p/gone.go", "get", "", "x"},
		"p/p.go has no U.get":                {"p/p.go", "U.get", "", "x"},
		`T.get in p/p.go has no "is random"`: {"p/p.go", "T.get", "is random", "x"},
		"two anchors overlap in p/p.go":      {"p/p.go", "get", "return draw", "x"},
	} {
		files, err := sampleTree(t).apply([]edit{{"p/p.go", "get", "draw()", "1"}, e})
		if files != nil || err == nil || err.Error() != expected {
			t.Errorf("got %v and %v, expected the error %s", files, err, expected)
		}
	}
}

func TestTheAnchorsFitThisToolchain(t *testing.T) {
	t.Setenv(Variable, "off")
	s, err := Prepare(t.Context(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	if !s.Release.in.supported() && os.Getenv("MCHECK_TEST_LATER_GO") == "" {
		t.Skipf("%s must not hold up a release; set MCHECK_TEST_LATER_GO to test it", s.Release.Version())
	}
	if !slices.Contains(s.tags, linkTag) {
		t.Error("the fallback does not fit")
	}
	files, err := newTree(s.GOROOT).apply(without(allParts).edits)
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		old, err := os.ReadFile(filepath.Join(s.GOROOT, "src", name))
		if err != nil || strings.Count(text, "\n") != strings.Count(string(old), "\n") {
			t.Errorf("the edits change the number of lines in %s (%v)", name, err)
		}
	}
}
