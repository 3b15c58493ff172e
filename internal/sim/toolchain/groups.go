package toolchain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A group is a set of patches that is applied or left out together.
type group string

// Each group needs the scheduler. The network and the points also need the harness, but not each other.
const (
	schedulerGroup group = "scheduler"
	harnessGroup   group = "test harness"
	networkGroup   group = "network"
	pointsGroup    group = "switching points"
)

// losses say what follows if an optional group is missing.
var losses = map[group]string{
	networkGroup: "tests that use sockets are not simulated",
	pointsGroup:  "goroutines switch at fewer operations, so some failures cannot be found",
}

// A part is a patch with its group.
type part struct {
	group group
	patch patch
}

// allParts is in the order in which insertions at one place follow each other.
var allParts = []part{
	{harnessGroup, netHooks.and(clock)},
	{networkGroup, patch{edits: netEdits}},
	{pointsGroup, patch{
		edits: slices.Concat(finePoints(), signalPoints(), reflectPoints(), syscallPoints(), settingPoints()),
	}},
	{harnessGroup, ordinary.and(begin).and(process).and(nested).and(observation).and(crashes).and(artefacts).
		and(linkedRuntime).and(callerFiles).and(variety)},
	{pointsGroup, pages.and(cleanupPoints)},
	{schedulerGroup, scheduler},
}

// without joins the parts of all other groups.
func without(parts []part, omitted ...group) (all patch) {
	for _, p := range parts {
		if !slices.Contains(omitted, p.group) {
			all = all.and(p.patch)
		}
	}
	return all
}

// fittingPoints leaves out the switching points of each file that a later release of Go has reorganised, so that one
// renamed function does not cost all of them. It describes what is lost.
func fittingPoints(parts []part, goroot string) (fitting []part, lost string) {
	source, misfits := newTree(goroot), map[string]bool{}
	for _, p := range parts {
		for _, e := range p.patch.edits {
			if p.group == pointsGroup && source.plan(e) != nil {
				misfits[e.file] = true
			}
		}
	}
	for _, p := range parts {
		if p.group == pointsGroup {
			p.patch.edits = slices.DeleteFunc(slices.Clone(p.patch.edits), func(e edit) bool { return misfits[e.file] })
		}
		fitting = append(fitting, p)
	}
	if len(misfits) > 0 {
		files := strings.Join(slices.Sorted(maps.Keys(misfits)), ", ")
		lost = fmt.Sprintf("the edits of Go do not fit %s: %s", files, losses[pointsGroup])
	}
	return fitting, lost
}

// mostGroups applies the harness with as many of the optional groups as fit. It describes those that do not.
func mostGroups(parts []part, apply func(patch) error) (missing string, err error) {
	var first error
	for _, omitted := range [][]group{nil, {pointsGroup}, {networkGroup}, {networkGroup, pointsGroup}} {
		if err = apply(without(parts, omitted...)); err != nil {
			first = cmp.Or(first, err)
			continue
		}
		for _, g := range omitted {
			missing += fmt.Sprintf("the edits of Go for the %s do not fit: %s; ", g, losses[g])
		}
		if first != nil {
			missing += first.Error()
		}
		return missing, nil
	}
	return "", err
}
