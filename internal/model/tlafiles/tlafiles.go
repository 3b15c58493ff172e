// Package tlafiles describes a model that was loaded from TLA+ files. Commands and reports use it in place of the
// parser and the evaluator, so that checktest and the browser's engine for Go models need not link the front end.
package tlafiles

import (
	"errors"
	"io"
	"io/fs"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/source"
)

// The extensions of modules and configurations.
const (
	ModuleExt = ".tla"
	ConfigExt = ".cfg"
)

// Options is public as tla.Options, which documents the fields.
type Options struct {
	Config      string
	Libraries   []string
	FS          fs.FS
	Output      io.Writer
	Lenient     bool
	Legacy      bool
	AsTLC       bool
	Questions   Questions
	Seed, Walks uint64
	Depth       int
	Translate   io.Writer
	Translator  []string
	Statements  io.Writer
	ParseOnly   bool
}

// ErrMixedTypes matches an evaluation error that Options.Lenient avoids.
var ErrMixedTypes = errors.New("values of different types are compared")

// DoubtError refuses a verdict that may be wrong. Options.AsTLC avoids it.
type DoubtError struct{ Err error }

func (e *DoubtError) Error() string { return e.Err.Error() }
func (e *DoubtError) Unwrap() error { return e.Err }

// Loader is the type of tla.Load.
type Loader = func(module string, opts Options) (*catalog.Entry, error)

// Files is the Sources of an entry that was loaded from TLA+: its modules and its configuration, in one directory.
type Files struct {
	fs.FS
	Module, Config string   // the names of the root module and the configuration in FS
	Names          []string // of all files in FS: Module first, Config last
	Constants      []Constant
	Assumptions    int  // the number of ASSUME statements, all of which are true
	Variables      int  // the number of variables
	Behaviours     bool // the configuration has SPECIFICATION, or INIT and NEXT
	Lenient        bool // it was loaded with Options.Lenient
	PlusCal        bool // an algorithm was translated in memory, or defaultInitValue was given its value

	Places     map[string]Place // of the actions and the definitions of the root module, by name
	Invariants map[string]bool  // that the configuration names
	Paths      []string         // from which the modules were read
	Opened     []string         // every path of the operating system that loading tried to read, also of data
	Trivial    error            // names a constantly false part of the specification, which TLC rejects
	Dropped    string           // says why a reduction was taken out of the configuration; it may be empty
	TwoTexts   error            // says that a PlusCal algorithm and its translation differ, and either may be meant
	// Conclude evaluates the postconditions, if there are Postconditions, after a search with the given counts.
	Conclude       func(generated, walks uint64) ([]Conclusion, Counts)
	Postconditions bool

	Asked Questions // what flags have added to the configuration
}

// Constant is a constant to which the configuration gives a value, as TLA+ text.
type Constant struct{ Name, Value string }

// Of returns the files of an entry, or nil if it was not loaded from TLA+.
func Of(e *catalog.Entry) *Files {
	files, _ := e.Sources.(*Files)
	return files
}

// DefaultConfig returns the configuration that a module has unless another is named.
func DefaultConfig(module string) string { return strings.TrimSuffix(module, ModuleExt) + ConfigExt }

// Located returns the error with a position that err wraps, or nil.
func Located(err error) *source.Error {
	if located, ok := errors.AsType[*source.Error](err); ok && located.Pos.File != nil {
		return located
	}
	return nil
}

// Excerpt returns the source line of an error with a caret below it, safe for a terminal and ending in a newline. For
// an evaluation error, the enclosing definitions follow. It returns "" if the error has no position.
func Excerpt(err error) string {
	located := Located(err)
	if located == nil {
		return ""
	}
	text := source.Excerpt(located.Pos)
	var evaluation interface{ Detail() []string }
	if errors.As(err, &evaluation) {
		for _, line := range evaluation.Detail() {
			text += "  " + line + "\n"
		}
	}
	return safe.Text(text)
}
