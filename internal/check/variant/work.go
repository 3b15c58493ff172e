package variant

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// withWork returns the properties of a copy. It must reach the witnesses of its original's Work, and need not reach
// those that only show that a search covers a corner case.
func withWork(e *catalog.Entry, c catalog.Constants, written []*machine.Property) []*machine.Property {
	isWork := func(p *machine.Property) bool { return p != nil && slices.Contains(e.Original.Work, p.Name) }
	// An earlier release's copy may lack these witnesses. The others are then its only guard against doing nothing.
	if Of(e) == nil || !slices.ContainsFunc(written, isWork) {
		return written
	}
	all, corners := slices.Clone(written), cornerCases(e, c)
	for k, p := range all {
		switch {
		case isWork(p):
			all[k] = p.Copy()
			all[k].OnRequest = false
		case p != nil && slices.Contains(corners, p.Name):
			all[k] = p.Copy()
			all[k].Unmet, all[k].Needs = true, Waiver(e)
		}
	}
	return all
}

// Waiver is the Needs of a witness that the original must reach, and its copy need not.
func Waiver(e *catalog.Entry) string { return "the rules of " + e.Original.Name }

// cornerCases names the witnesses of the original that neither show its work nor detect one of its bugs.
func cornerCases(e *catalog.Entry, c catalog.Constants) (names []string) {
	shared, err := original.Constants(e, c)
	if err != nil {
		shared = Defaults(e.Original)
	}
	m := Build(e.Original, shared)
	if m == nil {
		return nil
	}
	for _, p := range m.Properties {
		if p == nil || p.Kind != machine.KindReachable || p.Unmet {
			continue
		}
		detects := slices.ContainsFunc(e.Original.Bugs, func(b catalog.Bug) bool { return b.Violates == p.Name })
		if !slices.Contains(e.Original.Work, p.Name) && !detects {
			names = append(names, p.Name)
		}
	}
	return names
}
