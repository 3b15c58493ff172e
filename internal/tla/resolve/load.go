// Package resolve turns TLA+ modules into their intermediate representation, and reports semantic errors.
package resolve

import (
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/source"
)

// Finder returns the file of a module, and whether it is a built-in one. If there is no such module, it returns a nil
// file, with no error or with one that matches fs.ErrNotExist.
type Finder = func(module string) (file *source.File, library bool, err error)

// Load reads the root module and all that it needs. Its errors are of type *source.Error.
func Load(root *source.File, _ Finder) (*ir.Spec, error) {
	return nil, source.Unsupported(source.Pos{File: root}, "TLA+")
}
