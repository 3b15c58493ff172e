package effects

import (
	"go/ast"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestWhichLoopsUseTheOrderOfAMap(t *testing.T) {
	file := filepath.ToSlash(must(filepath.Abs("testdata/loops/loops.go"))(t))
	p := must(load(t.Context(), []root{{Name: "loops.freeSlice", File: file}}))(t)
	x, tested := newIndex(p, subject{}), 0
	for f, fn := range x.funcs {
		want := strings.HasPrefix(f.Name(), "ordered")
		if !want && !strings.HasPrefix(f.Name(), "free") {
			continue
		}
		if tested++; x.usesMapOrder(fn.Node, map[ast.Node]bool{}) != want {
			t.Errorf("%s: got %t", f.Name(), !want)
		}
	}
	if tested != 26 {
		t.Errorf("%d functions were tested", tested)
	}

	// The package has no source of other effects, which must not end the analysis.
	r := analyse(t.Context(), subject{Roots: []root{
		{Role: "action Count", Name: "loops.freeCount", File: file},
		{Role: "action Tally", Name: "loops.orderedTally", File: file},
	}})
	if !slices.Equal(r.MapOrder, []string{"action Tally"}) || !r.Reflects {
		t.Errorf("got %+v", r)
	}
}
