package smt

import (
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/resolve"
)

// Resolve reads a module without a configuration. The function find returns the user's file of a module, or nil if
// there is none.
func Resolve(root *source.File, find func(module string) (*source.File, error)) (*ir.Spec, error) {
	return resolve.Load(root, func(module string) (*source.File, bool, error) {
		text, standard, builtIn := library.Module(module)
		if !standard {
			if file, err := find(module); file != nil || err != nil || !builtIn {
				return file, false, err
			}
		}
		return &source.File{Name: module + ".tla", Text: text}, true, nil
	})
}
