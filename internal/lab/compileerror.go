package lab

import (
	"errors"
	"go/scanner"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// A CompileError has the errors of a package that go test does not compile either. It wraps ErrCompile.
type CompileError struct {
	Package string
	Lines   []string // as the compiler prints them in the current directory
	Place   string   // file:line of the first error, within the module, or ""
}

func (e *CompileError) Error() string {
	return e.Package + " " + ErrCompile.Error() + ": " + strings.Join(e.Lines, "\n")
}

// Unwrap returns ErrCompile.
func (e *CompileError) Unwrap() error { return ErrCompile }

var position = regexp.MustCompile(`^(\S.*?\.go)(:\d+)[: ]`)

// syntaxError returns an error of the parser as a *CompileError, unless the file could not be read.
func (t *Target) syntaxError(err error) error {
	var list scanner.ErrorList
	if !errors.As(err, &list) {
		return err
	}
	return t.compileError(list[0].Error()) // the others tend to follow from it
}

// compileError reads the output of a compiler that ran in the directory of the package.
func (t *Target) compileError(problems string) *CompileError {
	e := &CompileError{Package: t.Package.ImportPath, Lines: strings.Split(problems, "\n")}
	here, _ := os.Getwd() // without it, paths are absolute
	for i, line := range e.Lines {
		m := position.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		file := m[1]
		if !filepath.IsAbs(file) {
			file = filepath.Join(t.Package.Dir, file)
		}
		if rel, err := filepath.Rel(t.Package.Module.Dir, file); err == nil && e.Place == "" {
			e.Place = filepath.ToSlash(rel) + m[2]
		}
		if rel, err := filepath.Rel(here, file); err == nil && len(rel) < len(file) {
			file = rel
		}
		e.Lines[i] = file + line[len(m[1]):]
	}
	return e
}
