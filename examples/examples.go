// Package examples implements part of the mcheck command; to write a model, use [github.com/mcheck/mcheck/spec].
//
// It holds the sources of the programs below it: mcheck new copies them, and docs/tutorials/first-model.md quotes them.
package examples

import "embed"

// Sources has a folder for each program.
//
//go:embed counter/*.go lock/*.go lwwset/*.go lwwset/Laws.* lwwset/argument.md
var Sources embed.FS
