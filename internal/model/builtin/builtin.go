// Package builtin marks the entries that come with mcheck, whose tests compare them with their TLA+ modules.
package builtin

import (
	"io/fs"
	"reflect"

	"github.com/mcheck/mcheck/internal/model/catalog"
)

// files are those of a built-in model's module. A program may copy an entry and replace any field, so the mark records
// what it is about.
type files struct {
	fs.FS
	module      *catalog.TLAModule
	constructor uintptr
}

// Mark returns the entry as a built-in one.
func Mark(e catalog.Entry) catalog.Entry {
	if e.TLA == nil {
		return e
	}
	e.TLA = new(*e.TLA)
	e.TLA.Files = &files{e.TLA.Files, e.TLA, reflect.ValueOf(e.New).Pointer()}
	return e
}

// Unedited reports whether an entry has the constructor and the module with which it was marked.
func Unedited(e *catalog.Entry) bool {
	if e.Module() == nil {
		return false
	}
	mark, marked := e.Module().Files.(*files)
	return marked && mark.module == e.Module() && mark.constructor == reflect.ValueOf(e.New).Pointer()
}
