package models

import (
	_ "embed"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

// sizes records which bugs are found at which constants. TestSizes writes and confirms it.
//
//go:embed sizes.txt
var sizes string

// withSizes fills in Entry.States, Bug.Found and Bug.Missed. It ignores rows that no longer fit their model.
func withSizes(entries []catalog.Entry) []catalog.Entry {
	for line := range strings.Lines(sizes) {
		row := strings.Fields(line) // model, constants, states, found=BUGS, missed=BUGS
		k := slices.IndexFunc(entries, func(e catalog.Entry) bool { return len(row) == 5 && e.Name == row[0] })
		if k < 0 {
			continue
		}
		e, given := &entries[k], map[string]string{}
		for pair := range strings.SplitSeq(row[1], ",") {
			name, value, _ := strings.Cut(pair, "=")
			given[name] = value
		}
		values, err := e.Parse(given)
		if err != nil {
			continue
		}
		for _, p := range e.Params {
			if _, listed := values[p.Name]; p.Optional && !listed {
				values[p.Name] = p.Default
			}
		}
		if len(values) != len(e.Params) {
			continue
		}
		states, _ := strconv.ParseUint(row[2], 10, 64) // 0 means unknown
		others := e.States
		e.States = func(c catalog.Constants) uint64 {
			switch {
			case maps.Equal(c.Values, values):
				return states
			case others != nil:
				return others(c)
			}
			return 0
		}
		found := strings.Split(strings.TrimPrefix(row[3], "found="), ",")
		missed := strings.Split(strings.TrimPrefix(row[4], "missed="), ",")
		e.Bugs = slices.Clone(e.Bugs) // shared with the model's Protocol
		for i := range e.Bugs {
			switch b := &e.Bugs[i]; {
			case slices.Contains(found, b.Name):
				b.Found = append(slices.Clip(b.Found), values)
			case slices.Contains(missed, b.Name):
				b.Missed = append(slices.Clip(b.Missed), values)
			}
		}
	}
	return entries
}
