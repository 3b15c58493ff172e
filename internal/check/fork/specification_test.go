package fork_test

import (
	"archive/zip"
	"bytes"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/spec"
)

// toy has a property of each kind that its Specification can declare, and the named ones on request too.
func toy(own ...string) catalog.Entry {
	holds := func(name string) spec.Property[int8] { return spec.Invariant(name, func(*int8) error { return nil }) }
	always := func(*int8) bool { return true }
	return catalog.Entry{
		Name: "toy", Symbol: "github.com/mcheck/mcheck/models/toy.Protocol",
		Sources: fstest.MapFS{"toy.go": {Data: []byte("package toy\nvar Protocol = 1\n")}},
		Specification: catalog.Specification{
			Added: []string{"Added"}, Promises: []string{"Promise", "Ends"}, OnRequest: []string{"Slow"},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			m := spec.Model[int8]{Name: "toy", Init: spec.Only[int8](0), Properties: []spec.Property[int8]{
				holds("Usual"), spec.Reachable("Corner", always).OnRequest(),
				spec.Eventually("Ends", always).OnRequest(), spec.Eventually("Maybe", always).OnRequest(),
			}}
			for _, name := range append([]string{"Lemma", "Promise", "Slow"}, own...) {
				m.Properties = append(m.Properties, holds(name).OnRequest())
			}
			return catalog.IfEdited(c, m, holds("Added")), nil
		},
	}
}

// withoutComment returns an archive as the releases up to 46b9b1c0 wrote it.
func withoutComment(t *testing.T, packed []byte) []byte {
	t.Helper()
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	if err := w.AddFS(archive); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// checkedByDefault lists the properties that are not on request. Supporting ones are in parentheses.
func checkedByDefault(e *catalog.Entry) string {
	var names []string
	for _, p := range variant.Build(e, catalog.Constants{}).Properties {
		switch {
		case p.OnRequest:
		case p.Supporting:
			names = append(names, "("+p.Name+")")
		default:
			names = append(names, p.Name)
		}
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

func TestPropertiesOfCopies(t *testing.T) {
	for name, test := range map[string]struct {
		edited, released bool
		copy, original   string
	}{
		"unedited": {false, false, "Usual", "Usual"},
		"edited":   {true, false, "(Lemma) Added Ends Promise Usual", "Added Usual"},
		"released": {true, true, "Usual", "Usual"},
	} {
		base, e := toy(), toy("Own")
		written, err := fork.New(&base, "mine", nil)
		if err != nil {
			t.Fatal(err)
		}
		files := fstest.MapFS{}
		for file, text := range written.Files {
			files[file] = &fstest.MapFile{Data: []byte(text)}
		}
		if test.edited {
			files["toy.go"].Data = bytes.Replace(files["toy.go"].Data, []byte("1"), []byte("2"), 1)
		}
		if test.released {
			files["unedited.zip"].Data = withoutComment(t, files["unedited.zip"].Data)
			e.Specification = catalog.Specification{}
			e.New = func(catalog.Constants) (spec.Checkable, error) { return base.New(catalog.Constants{}) }
		}
		e.Original, e.Sources = &base, files
		if e, err = fork.Adopt(e, nil); err != nil {
			t.Fatal(err)
		}
		if got := checkedByDefault(&e); got != test.copy {
			t.Errorf("%s: the copy checks %q; want %q", name, got, test.copy)
		}
		if got := checkedByDefault(e.Original); got != test.original {
			t.Errorf("%s: its original checks %q; want %q", name, got, test.original)
		}
	}
}
