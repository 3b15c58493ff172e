package library

import (
	"io/fs"
	"path"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/resolve"
)

func find(name string) (*source.File, bool, error) {
	text, _, ok := Module(name)
	if !ok {
		return nil, false, fs.ErrNotExist
	}
	return &source.File{Name: name + ".tla", Text: text}, true, nil
}

// A placeholder without an implementation would evaluate to the string "native".
func TestPlaceholdersAreImplemented(t *testing.T) {
	paths, err := fs.Glob(files, "*/*.tla")
	if err != nil || len(paths) == 0 {
		t.Fatal(paths, err)
	}
	for _, p := range paths {
		module := strings.TrimSuffix(path.Base(p), ".tla")
		spec, err := resolve.Load(&source.File{Name: "M.tla", Text: "---- MODULE M ----\nEXTENDS " + module + "\n===="}, find)
		if err != nil {
			t.Error(err)
			continue
		}
		placeholders := 0
		for _, def := range spec.Defs {
			if def.Module != module {
				continue
			}
			literal, _ := def.Body.(*ir.Literal)
			placeholder, op := literal != nil && literal.Value == "native", Native(module, def.Name)
			if placeholder != (op != nil) {
				t.Errorf("%s!%s: placeholder is %t, but the implementation is %v", module, def.Name, placeholder, op)
			} else if placeholder {
				placeholders++
				if op.F1 != nil && len(def.Params) != 1 || op.F2 != nil && len(def.Params) != 2 {
					t.Errorf("%s!%s: the implementation does not take %d arguments", module, def.Name, len(def.Params))
				}
			}
		}
		if n := len(natives[module]) + len(strings.Fields(refused[module])); n != placeholders {
			t.Errorf("%s has %d implementations for %d placeholders", module, n, placeholders)
		}
	}
}
