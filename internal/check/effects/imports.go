package effects

// This file judges a model that could not be analysed by the imports of its embedded sources.

import (
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/reservation"
)

var impurePackages = []string{"time", "math/rand", "math/rand/v2", "crypto/rand"}

// WithImports returns the report with a doubt if some code was not analysed, and the model's sources import a clock or
// random numbers. The sources may be nil.
func (r Report) WithImports(sources fs.FS) Report {
	if r.Unseen == nil || sources == nil {
		return r
	}
	_ = fs.WalkDir(sources, ".", func(name string, _ fs.DirEntry, _ error) error { // the function returns no error
		if imported := impureImport(sources, name); imported != "" && r.Doubts == nil {
			r.Doubts = r.Doubts.With(reservation.Reservation{
				Kind: reservation.WallClockUndecided,
				Text: fmt.Sprintf("%s imports %s, and mcheck could not check whether a step depends on that", name, imported),
				Advice: "run the program in the directory of its module, with the go command in PATH, so that mcheck " +
					"can analyse its sources",
			})
		}
		return nil
	})
	return r
}

// impureImport returns one of impurePackages that a Go file other than a test imports, or "".
func impureImport(sources fs.FS, name string) string {
	if path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
		return ""
	}
	text, err := fs.ReadFile(sources, name)
	if err != nil {
		return ""
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ImportsOnly)
	if err != nil {
		return ""
	}
	for _, spec := range file.Imports {
		if imported := strings.Trim(spec.Path.Value, "`\""); slices.Contains(impurePackages, imported) {
			return imported
		}
	}
	return ""
}
