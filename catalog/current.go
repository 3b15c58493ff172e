package catalog

import (
	"maps"
	"slices"
)

// Current returns the entry as the command line offers it: with the Preferred values of the entry as defaults, and
// those of each bug as its Exposed constants. The entry's Preferred values do not apply to bugs.
//
// Param.Default and Bug.Exposed give the meaning of an omitted constant in Go programs, links, traces and checkpoints,
// so a published model must not change them. It sets Preferred instead.
func (e *Entry) Current() *Entry {
	prefers := func(b Bug) bool { return len(b.Preferred) > 0 }
	if len(e.Preferred) == 0 && !slices.ContainsFunc(e.Bugs, prefers) {
		return e
	}
	out := *e
	out.stable, out.Preferred = e, nil
	out.Params, out.Bugs = slices.Clone(e.Params), slices.Clone(e.Bugs)
	replaced := map[string]int{}
	for k, p := range e.Params {
		if v, ok := e.Preferred[p.Name]; ok {
			out.Params[k].Default, replaced[p.Name] = v, p.Default
		}
	}
	for k, b := range e.Bugs {
		exposed := maps.Clone(replaced)
		maps.Copy(exposed, b.Exposed)
		maps.Copy(exposed, b.Preferred)
		out.Bugs[k].Exposed, out.Bugs[k].Preferred = exposed, nil
	}
	return &out
}

// Stable undoes Current: it returns the entry by which stored files and links are read.
func (e *Entry) Stable() *Entry {
	if e.stable != nil {
		return e.stable
	}
	return e
}
