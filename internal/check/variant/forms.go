package variant

// A form is a second model of a protocol, such as the one for liveness. The main form is the one that the default
// constants select. This file finds out whether another form of a copy has the edits of the main one.

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Gap is an edit of a copy's main form that another form lacks.
type Gap struct {
	Edited string // the function or type that was edited, or the name of the action if Added is set
	Added  bool   // the edit adds an action
	Place  string // the function or type of the other form that must be edited too
	File   string // of Place
}

// Forms are the models that a search for gaps compares.
type Forms struct {
	Main, Other *machine.Model // of the copy
	Original    *machine.Model // the main form of its original
	Bug         bool           // one of the copy's own bugs is injected
}

// gapFinder is implemented by the files of a copy. This package must not import package fork, which reads them.
type gapFinder interface{ Gaps(Forms) []Gap }

// Gaps returns the edits of a copy's main form that the form at the constants lacks. It searches no states.
func Gaps(e *catalog.Entry, at catalog.Constants) []Gap {
	if asked := catalog.AskedOf(e); asked != nil && asked.Base != nil {
		e = asked.Base
	}
	if Of(e) == nil || Unedited(e) {
		return nil
	}
	main := at // the constants that the author has added may switch the edit on
	for _, p := range e.Original.Params {
		usual, kept := original.InCopy(e, map[string]int{p.Name: p.Default})
		if _, ok := at.Values[p.Name]; ok && kept {
			main = main.With(p.Name, usual[p.Name])
		}
	}
	shared, err := original.Constants(e, main)
	finder, ok := Of(e).FS.(gapFinder)
	if err != nil || !ok {
		return nil
	}
	f := Forms{Main: Build(e, main), Other: Build(e, at), Original: Build(e.Original, shared), Bug: at.Bug != ""}
	if f.Main == nil || f.Other == nil || f.Original == nil {
		return nil
	}
	return finder.Gaps(f)
}
