package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/report"
)

// This file applies the rule of package userfile to every command.

// fileRole says what a command does with the file that a flag names.
type fileRole int

const (
	undeclared fileRole = iota // not a file, or one whose command applies the rule itself
	isRead
	isWritten
	isExported // is written, and may be a Go test from an earlier export
)

// inputPath accepts the path of a file that is read. Without the flag, the command may read the defaults.
func inputPath(defaults ...string) *option[string] {
	o := file()
	o.role, o.defaults = isRead, defaults
	return o
}

// outputPath accepts the path of a file that is replaced.
func outputPath() *option[string] {
	o := file()
	o.role = isWritten
	return o
}

// reportFiles are the files of a report, other than figures and modules.
var reportFiles = []string{report.EvidenceFile, "report.md", "report.tex", "report.pdf", "index.html", "explore.html"}

// protectInputs refuses a command line on which an output is also an input. It precedes all writing. A command
// declares the inputs that it finds later to a.files, before it has a result.
func (a *app) protectInputs(flags *pflag.FlagSet, args []string) error {
	errs := []error{a.files.Reads(args...)}
	if stdin, ok := a.in.(*os.File); ok {
		errs = append(errs, a.files.ReadsOpen(stdin))
	}
	if m := a.module; m != nil {
		errs = append(errs, a.files.Reads(m.path, m.configPath()))
	}
	if a.tlc != nil && a.tlc.Dump+a.tlc.Trace != "" {
		a.out.outlivesReader()
	}
	if a.tlc != nil {
		errs = append(errs, a.files.Writes("-dump", a.tlc.Dump), a.files.Writes("-dumpTrace", a.tlc.Trace))
	}
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Changed && namesOutput(f) {
			a.out.outlivesReader()
		}
		switch value := f.Value.(type) {
		case *option[string]:
			errs = append(errs, a.declareFile(f.Name, value))
		case resultFile:
			errs = append(errs, a.declareFile(f.Name, value.option))
		}
	})
	return cmp.Or(errs...)
}

// namesOutput reports whether a flag names a file or a directory that the command writes.
func namesOutput(f *pflag.Flag) bool {
	switch value := f.Value.(type) {
	case resultFile:
		return true
	case *option[string]:
		if value.role == isWritten || value.role == isExported {
			return true
		}
	}
	return slices.Contains([]string{"out", "checkpoint", "queries"}, f.Name)
}

// exportedTest is in every Go file that export writes.
const exportedTest = " that mcheck found in"

func (a *app) declareFile(flag string, o *option[string]) error {
	switch {
	case o.role == isRead && o.given && flag == "write-up":
		source, _ := readWriteUp(o.value) // the command reports a file that cannot be read
		text := report.WriteUp{Markdown: string(source), Dir: filepath.Dir(o.value)}
		return a.files.Reads(append(text.PictureFiles(), o.value)...)
	case o.role == isRead && o.given:
		return a.files.Reads(o.value)
	case o.role == isRead:
		return a.files.Reads(o.defaults...)
	case o.role == undeclared || !o.given:
		return nil
	case userfile.IsGoSource(o.value) && (o.role != isExported || userfile.Foreign(o.value, exportedTest)):
		// Only the go command knows which sources a model or a tested package has.
		return usagef("--%s: writing %s would replace Go source code; use another name", flag, o.value)
	case fork.IsSource(o.value):
		return usagef("--%s: writing %s would replace a source of an edited copy; use another name", flag, o.value)
	}
	return a.files.Writes("--"+flag, o.value)
}

// declaringInputs returns a loader that declares all files of a specification as inputs.
func (a *app) declaringInputs(load tlafiles.Loader) tlafiles.Loader {
	return func(module string, opts tlafiles.Options) (*catalog.Entry, error) {
		e, err := load(module, opts)
		if err == nil && tlafiles.Of(e) != nil {
			err = a.files.Reads(tlafiles.Of(e).Opened...)
		}
		return e, err
	}
}

// declareReport declares the files that a report on e changes in dir as outputs.
func (a *app) declareReport(dir string, e *catalog.Entry) error {
	var paths []string
	for _, name := range reportFiles {
		paths = append(paths, filepath.Join(dir, name))
	}
	if files := tlafiles.Of(e); files != nil {
		for _, name := range files.Names { // a report may be repeated from its own copies, if they stay the same
			path := filepath.Join(dir, "modules", name)
			text, _ := fs.ReadFile(files, name) // it is in memory
			if old, err := os.ReadFile(path); err == nil && !bytes.Equal(old, text) {
				paths = append(paths, path)
			}
		}
	}
	return a.files.Writes("--out", paths...)
}

// noteCopies names the copies that were kept of replaced files, even with --quiet. It returns the other paths.
func (a *app) noteCopies(paths []string) (written []string) {
	for _, path := range paths {
		original, isCopy := userfile.Original(path)
		if !isCopy {
			written = append(written, path)
			continue
		}
		_, _ = fmt.Fprintf(a.err, "note: %s may have been edited; kept a copy as %s\n",
			safe.Line(original), safe.Line(path))
	}
	return written
}
