package effects

// This file judges a model that could not be analysed by its embedded sources.

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/reservation"
)

var impurePackages = []string{"time", "math/rand", "math/rand/v2", "crypto/rand"}

const analyseAdvice = "run the program in the directory of its module, with the go command in PATH, so that mcheck " +
	"can analyse its sources"

// unreadProcesses adds the doubt about a model with processes whose sources were not found. It has the given names.
func unreadProcesses(r Report, names []string) Report {
	r.unread, r.Doubts = names, r.Doubts.With(reservation.Reservation{
		Kind: reservation.WallClockUndecided, Advice: analyseAdvice,
		Text: "mcheck could not check whether a process keeps a value in a Go variable between its steps",
	})
	return r
}

// withEmbeddedProcesses looks for carried variables in the embedded sources, if the others were not found.
func (r Report) withEmbeddedProcesses(sources fs.FS) Report {
	fset, packages := token.NewFileSet(), map[string][]*ast.File{}
	_ = fs.WalkDir(sources, ".", func(name string, _ fs.DirEntry, _ error) error { // the function returns no error
		if text, err := fs.ReadFile(sources, name); err == nil && path.Ext(name) == ".go" {
			if file, err := parser.ParseFile(fset, name, text, 0); err == nil {
				packages[path.Dir(name)] = append(packages[path.Dir(name)], file)
			}
		}
		return nil
	})
	if len(packages) > 0 {
		r.Doubts = nil
	}
	for _, dir := range slices.Sorted(maps.Keys(packages)) {
		for _, f := range carriedVariables(fset, packages[dir], r.unread) {
			r.Doubts = r.Doubts.With(reservation.Reservation{
				Kind: reservation.WallClockUndecided, Text: f.Text, Advice: strings.TrimPrefix(f.Remedy, "; "),
			})
		}
	}
	return r
}

// WithImports returns the report with a doubt if some code was not analysed, and the model's sources import a clock or
// random numbers. The sources may be nil.
func (r Report) WithImports(sources fs.FS) Report {
	if r.Unseen == nil || sources == nil {
		return r
	}
	if r.unread != nil {
		r = r.withEmbeddedProcesses(sources)
	}
	_ = fs.WalkDir(sources, ".", func(name string, _ fs.DirEntry, _ error) error { // the function returns no error
		if imported := impureImport(sources, name); imported != "" && r.Doubts == nil {
			r.Doubts = r.Doubts.With(reservation.Reservation{
				Kind:   reservation.WallClockUndecided,
				Text:   fmt.Sprintf("%s imports %s, and mcheck could not check whether a step depends on that", name, imported),
				Advice: analyseAdvice,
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
