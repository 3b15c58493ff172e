// Package adequacy works out which known bugs and witnesses the constants of a HOLDS verdict do not cover.
//
// It says that constants miss a bug only if the bug records exactly these constants as Missed. A larger model need not
// contain a smaller one, so nothing is inferred from a record about other constants.
package adequacy

import (
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Status says why a run does not cover a bug. The values appear in JSON.
type Status string

// The statuses.
const (
	TooSmall  Status = "too_small"  // the bug is recorded as missed here, and is found with a larger constant
	Missed    Status = "missed"     // the bug is recorded as missed here, and is found without a larger constant
	Unknown   Status = "unknown"    // there is no record, and the bug is only known to be found with a larger constant
	OtherMode Status = "other_mode" // there is no record, and the bug is only known with another choice or switch
	// SwitchedOff means that the bug is only known with a switch that enables actions which the run never took.
	SwitchedOff Status = "switched_off"
)

// Gap is a known bug that a run does not cover.
type Gap struct {
	Bug    string
	Status Status
	// At are constants at which the bug is known to be found, and Flags check the correct protocol there.
	At    catalog.Constants
	Flags []string
}

// Gaps returns the bugs that a run of the correct protocol does not cover, if its verdict is HOLDS. It leaves out bugs
// of properties that the run was not asked to check; selected says that the user named them. Gaps share their constants
// where they can.
func Gaps(e *catalog.Entry, c catalog.Constants, r *explorer.Result, selected bool) []Gap {
	if r.Verdict != explorer.Holds || c.Bug != "" {
		return nil
	}
	var gaps []Gap
	var candidates [][]catalog.Constants
	switches := newSwitches(e, c, r.Ledger.NeverEnabled)
	for _, b := range e.Stable().Bugs {
		found := Found(e, &b)
		status := statusOf(e, &b, c, found)
		if status == "" || len(found) == 0 {
			continue
		}
		flags, checked := selection(&r.Ledger, b.Violates, selected)
		// Some properties exist only at the constants at which they can fail.
		if !checked && (selected || !checksByDefault(e, found[0], b.Violates)) {
			continue
		}
		inMode := slices.DeleteFunc(slices.Clone(found), func(at catalog.Constants) bool { return !SameMode(e, at, c) })
		if len(inMode) > 0 {
			found = inMode
		} else if !slices.ContainsFunc(found, switches.addNothing) {
			status = SwitchedOff
		}
		gaps, candidates = append(gaps, Gap{Bug: b.Name, Status: status, Flags: flags}), append(candidates, found)
	}
	for k, at := range share(candidates) {
		gaps[k].At, gaps[k].Flags = at, append(flagsOf(e, at), gaps[k].Flags...)
	}
	return gaps
}

// Found returns the constants at which a bug of e.Stable() is known to be found, those that --bug selects first.
func Found(e *catalog.Entry, b *catalog.Bug) []catalog.Constants {
	var all []catalog.Constants
	for _, of := range []*catalog.Entry{e.Current(), e.Stable()} {
		if c, err := of.Constants(nil, b.Name); err == nil {
			all = append(all, c.WithBug(""))
		}
	}
	return append(all, complete(e, b, b.Found)...)
}

// complete fills in the constants that records omit. It skips invalid records, which cli rejects at startup.
func complete(e *catalog.Entry, b *catalog.Bug, records []map[string]int) (all []catalog.Constants) {
	for _, given := range records {
		if c, err := e.Stable().Constants(given, b.Name); err == nil {
			all = append(all, c.WithBug(""))
		}
	}
	return all
}

// statusOf returns "" if there is no reason to think that c misses the bug.
func statusOf(e *catalog.Entry, b *catalog.Bug, c catalog.Constants, found []catalog.Constants) Status {
	inMode := func(at catalog.Constants) bool { return SameMode(e, at, c) }
	within := slices.ContainsFunc(found, func(at catalog.Constants) bool { return Within(e, at, c) })
	switch missed := contains(complete(e, b, b.Missed), c); {
	case missed && !within && slices.ContainsFunc(found, inMode):
		return TooSmall
	case missed:
		return Missed
	case within:
		return ""
	case slices.ContainsFunc(found, inMode):
		return Unknown
	}
	return OtherMode
}

// SameMode reports whether a and b agree on all choices and switches.
func SameMode(e *catalog.Entry, a, b catalog.Constants) bool {
	return !slices.ContainsFunc(e.Params, func(p catalog.Param) bool {
		return (p.Switch || p.Choices != nil) && a.Values[p.Name] != b.Values[p.Name]
	})
}

// Within reports whether a is in the same mode as b, and has no larger number.
func Within(e *catalog.Entry, a, b catalog.Constants) bool {
	larger := func(p catalog.Param) bool { return a.Values[p.Name] > b.Values[p.Name] }
	return SameMode(e, a, b) && !slices.ContainsFunc(e.Params, larger)
}

func contains(all []catalog.Constants, c catalog.Constants) bool {
	return slices.ContainsFunc(all, func(at catalog.Constants) bool { return maps.Equal(at.Values, c.Values) })
}

// share picks one element of each list, greedily preferring those that most lists have. No list may be empty.
func share(lists [][]catalog.Constants) []catalog.Constants {
	picked := make([]catalog.Constants, len(lists))
	for {
		var best catalog.Constants
		var served []int
		for _, c := range slices.Concat(lists...) {
			var open []int
			for k, list := range lists {
				if picked[k].Values == nil && contains(list, c) {
					open = append(open, k)
				}
			}
			if len(open) > len(served) {
				best, served = c, open
			}
		}
		if served == nil {
			return picked
		}
		for _, k := range served {
			picked[k] = best
		}
	}
}

// selection reports whether a run checked a property, and which flags a run needs to check it. An empty name stands
// for the absence of deadlock.
func selection(l *explorer.Ledger, property string, selected bool) (flags []string, checked bool) {
	if selected && property != "" {
		flags = []string{"--property", safe.ShellWord(property)}
	}
	for _, t := range l.Temporal {
		if t.Name == property && selected {
			return flags, t.Verdict == explorer.Holds
		} else if t.Name == property {
			return []string{"--liveness"}, t.Verdict == explorer.Holds
		}
	}
	isWitness := slices.ContainsFunc(l.Witnesses, func(w explorer.Witness) bool { return w.Name == property })
	return flags, property == "" && l.Deadlock || slices.Contains(l.Properties, property) || isWitness
}

// checksByDefault reports whether a run at c checks a property without being asked to.
func checksByDefault(e *catalog.Entry, c catalog.Constants, property string) (checks bool) {
	defer func() { _ = recover() }() // a constructor that panics at other constants must not cost the user this verdict
	model, err := e.New(c)
	if err != nil {
		return false
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{})
	return err == nil && slices.ContainsFunc(m.Properties, func(p machine.PropertyInfo) bool {
		return p.Name == property && !p.Kind.Temporal()
	})
}

// flagsOf returns the flags for the constants that differ from the defaults of the command line.
func flagsOf(e *catalog.Entry, c catalog.Constants) (flags []string) {
	for _, p := range e.Current().Params {
		switch v := c.Int(p.Name); {
		case v == p.Default:
		case p.Switch:
			flags = append(flags, safe.ShellWord(p.Flag(v)))
		default:
			flags = append(flags, safe.ShellWord("--"+p.Name), safe.ShellWord(fmt.Sprint(p.Value(v))))
		}
	}
	return flags
}
