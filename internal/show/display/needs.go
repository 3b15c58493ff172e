package display

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/adequacy"
)

// mostExamples is how many other sizes a summary names.
const mostExamples = 2

// need says what larger constants would let a search find a bug.
type need struct {
	nicknamed bool
	// lacks is what the run has not checked, with its flags. It is empty if the bug is known without a larger constant.
	lacks string
}

// needOf compares the constants of a run with the nearest at which a bug that it does not cover is found.
func needOf(e *catalog.Entry, c catalog.Constants, gap adequacy.Gap) need {
	bugs := e.Stable().Bugs
	bug := &bugs[slices.IndexFunc(bugs, func(b catalog.Bug) bool { return b.Name == gap.Bug })]
	n := need{nicknamed: bug.Nickname != ""}
	if gap.Status == adequacy.OtherMode || gap.Status == adequacy.Unknown && !asksForMore(bug, c) {
		return n
	}
	nearest := gap.At
	for _, at := range adequacy.Found(e, bug) { // gap.At may be larger, to serve other bugs too
		if distance(e, c, at) < distance(e, c, nearest) && adequacy.SameMode(e, at, gap.At) {
			nearest = at
		}
	}
	n.lacks = shortfall(e, c, nearest)
	return n
}

// asksForMore reports whether a bug declares a constant that is larger than in c, or is recorded as missed anywhere.
// That it is found at the defaults is no reason to think that it needs them.
func asksForMore(bug *catalog.Bug, c catalog.Constants) bool {
	for name, wants := range bug.Exposed {
		if wants > c.Values[name] {
			return true
		}
	}
	return len(bug.Missed) > 0
}

// distance adds up by how much the constants of wanted exceed those of c.
func distance(e *catalog.Entry, c, wanted catalog.Constants) (sum int) {
	for _, p := range e.Params {
		sum += max(0, wanted.Int(p.Name)-c.Int(p.Name))
	}
	return sum
}

// shortfall words the constants that are larger in wanted than in c, or returns "".
func shortfall(e *catalog.Entry, c, wanted catalog.Constants) string {
	larger := slices.DeleteFunc(slices.Clone(e.Params), func(p catalog.Param) bool {
		return wanted.Int(p.Name) <= c.Int(p.Name)
	})
	const mistakes = "mistakes that show only with "
	// The search may not finish unless the other numbers are as low as the bug allows.
	differing := slices.DeleteFunc(slices.Clone(e.Params), func(p catalog.Param) bool {
		isMode := p.Switch || p.Choices != nil
		addsOneFault := len(larger) == 1 && c.Int(larger[0].Name) == 0 // other lines recommend that flag alone
		return wanted.Int(p.Name) == c.Int(p.Name) || (isMode || addsOneFault) && wanted.Int(p.Name) < c.Int(p.Name)
	})
	flags := strings.Join(Convert(differing, func(p catalog.Param) string { return p.Flag(wanted.Int(p.Name)) }), " ")
	switch {
	case len(larger) == 0:
		return ""
	case slices.ContainsFunc(larger, func(p catalog.Param) bool { return p.Counts == "" }):
		return mistakes + flags
	case len(larger) == 1 && larger[0].Bound && c.Int(larger[0].Name) == 0:
		return allowedBy(larger[0], 1)
	}
	words := Convert(larger, func(p catalog.Param) string { return raised(p, c.Int(p.Name), wanted.Int(p.Name)) })
	return mistakes + series(words, "and") + " (use " + flags + ")"
}

// raised returns "a crash", "a fourth term" or "4 terms".
func raised(p catalog.Param, from, to int) string {
	ordinals := []string{"second", "third", "fourth", "fifth", "sixth"}
	switch {
	case to == 1 && strings.ContainsAny(p.Counts[:1], "aeiou"):
		return "an " + p.Counts
	case to == 1:
		return "a " + p.Counts
	case to == from+1 && from <= len(ordinals):
		return "a " + ordinals[from-1] + " " + p.Counts
	}
	p.Bound = false // the bug is found with exactly as many
	return counted(p, to)
}

// examplesOf words the first few needs. Those of bugs that a course knows by name come first.
func examplesOf(needs []need) (texts []string) {
	for _, nicknamed := range []bool{true, false} {
		for _, n := range needs {
			if n.nicknamed == nicknamed && n.lacks != "" {
				texts = union(texts, n.lacks)
			}
		}
	}
	return texts[:min(len(texts), mostExamples)]
}
