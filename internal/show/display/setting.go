package display

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/census"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// ConstantsInWords continues a phrase with the constants that describe a run: " with 3 servers and up to 2 terms". It
// omits what is switched off, since a zero may select a mode and count nothing.
func ConstantsInWords(e *catalog.Entry, c catalog.Constants, run Run) string {
	return describeConstants(e, c, run, true)
}

// SettingInWords is like [ConstantsInWords], without the bounds: a run remains one if they are raised.
func SettingInWords(e *catalog.Entry, c catalog.Constants, run Run) string {
	return describeConstants(e, c, run, false)
}

func describeConstants(e *catalog.Entry, c catalog.Constants, run Run, bounds bool) string {
	var exposed map[string]int // a first choice is worth naming if the bug is about it
	for _, bug := range e.Bugs {
		if bug.Name == c.Bug {
			exposed = bug.Exposed
		}
	}
	var parts []string
	stops := e.Liveness.Stops(c.Values) && e.Liveness.Premises != nil
	for _, p := range entries.Stated(e, c) {
		v := c.Values[p.Name]
		_, selected := exposed[p.Name]
		off := v == 0 && p.Default == 0 && (p.Choices == nil || !selected)
		switch {
		case p.Bound && !bounds:
		case stops && (v == 0 || slices.Contains(e.Liveness.Form, p.Name)): // "no crashes" would contradict the failures
		case census.IsSurplus(e, p):
			parts = append(parts, nodesInWords(e, c, p))
		case p.Counts != "":
			parts = append(parts, counted(p, v))
		case !off:
			parts = append(parts, fmt.Sprintf("%s = %v", p.Name, p.Value(v)))
		}
	}
	if len(e.Params) == 0 && len(run.Constants) > 0 { // those of a TLA+ module
		parts = []string{run.constants()}
	}
	if parts == nil {
		return ""
	}
	if stops {
		return " with " + series(parts, "and") + ", where " + e.Liveness.Premises(c).Failures
	}
	return " with " + series(parts, "and")
}
