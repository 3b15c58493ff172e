package search

import (
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// Elsewhere is a property that a model has only at other constants than those of a run.
type Elsewhere struct {
	Property string
	Changed  string // the flags of the constants that differ from the run's
	Flags    string // all flags that select the model: its constants and its bug

	constants catalog.Constants
}

// TemporalElsewhere returns a temporal property that the model has at its live instance or nearby, or nil.
func TemporalElsewhere(e *catalog.Entry, at catalog.Constants) *Elsewhere {
	return elsewhere(e, at, checkedByDefault)
}

// PropertyElsewhere returns the named property if the model has it only at other constants, or nil.
func PropertyElsewhere(e *catalog.Entry, at catalog.Constants, name string) *Elsewhere {
	return elsewhere(e, at, func(p *machine.Property) bool { return p.Name == name })
}

func elsewhere(e *catalog.Entry, at catalog.Constants, wanted func(*machine.Property) bool) *Elsewhere {
	if propertyAt(e, at, wanted) != "" {
		return nil
	}
	candidates := nearby(e, at)
	if e.Liveness != nil {
		temporal := func(p *machine.Property) bool { return p.Kind.Temporal() && wanted(p) }
		if live, ok := liveAt(e, at, nil, temporal); ok {
			candidates = []catalog.Constants{live}
		}
	}
	for _, c := range candidates {
		name := propertyAt(e, c, wanted)
		if name == "" {
			continue
		}
		changed, given := maps.Clone(c.Values), entries.Given(e, c)
		maps.DeleteFunc(changed, func(name string, v int) bool { return v == at.Values[name] })
		maps.Copy(given, changed)
		found := &Elsewhere{Property: name, Changed: Flags(e, changed), Flags: Flags(e, given), constants: c}
		if at.Bug != "" {
			found.Flags += " --bug " + safe.ShellWord(at.Bug)
		}
		return found
	}
	return nil
}

// Livelock returns the classic livelock of a model, or nil. It need not exist with a bug, an edit or a question.
func Livelock(e *catalog.Entry, at catalog.Constants) *catalog.Livelock {
	if e.Liveness == nil || e.Original != nil || at.Bug != "" || catalog.AskedOf(e) != nil {
		return nil
	}
	return e.Liveness.Livelock
}

// propertyAt returns the name of a wanted property at the constants, or "" if there is none or they are not valid.
func propertyAt(e *catalog.Entry, c catalog.Constants, wanted func(*machine.Property) bool) string {
	if names := namesAt(e, c, wanted); names != nil {
		return names[0]
	}
	return ""
}

// namesAt returns the names of all wanted properties at the constants.
func namesAt(e *catalog.Entry, c catalog.Constants, wanted func(*machine.Property) bool) (names []string) {
	model, err := Make(e, c)
	if err != nil || model == nil {
		return nil
	}
	for _, p := range model.Untyped().Properties {
		if p != nil && wanted(p) {
			names = append(names, p.Name)
		}
	}
	if names == nil || Assumes(e, model) != nil {
		return nil
	}
	return names
}

// maxStep is how far above its value a number is tried. A constructor can take long at large constants.
const maxStep = 8

// nearby lists other constants, the nearest first: those that differ in one value, those that differ in two, those at
// which bugs are exposed, and those with all switches on.
func nearby(e *catalog.Entry, at catalog.Constants) (all []catalog.Constants) {
	type change struct {
		name  string
		value int
	}
	var small []change // those that are also tried in pairs
	switches := at
	for step := 1; step <= maxStep; step++ {
		for _, p := range e.Params {
			low, high := p.Range()
			now := at.Values[p.Name]
			values := []int{now - step, now + step}
			if step == maxStep {
				values = append(values, low)
			}
			for _, v := range values {
				if v < low || v > high || v == now {
					continue
				}
				all = append(all, at.With(p.Name, v))
				if step == 1 || v == low || p.Choices != nil {
					small = append(small, change{p.Name, v})
				}
				if p.Switch {
					switches = switches.With(p.Name, 1)
				}
			}
		}
	}
	for k, a := range small {
		for _, b := range small[:k] {
			if a.name != b.name {
				all = append(all, at.With(a.name, a.value).With(b.name, b.value))
			}
		}
	}
	for _, bug := range e.Bugs {
		if c, err := e.Constants(nil, bug.Name); err == nil {
			all = append(all, c.WithBug(at.Bug))
		}
	}
	return append(all, switches)
}

// UncheckedLiveness makes a result incomplete that holds without any temporal property, although the run asked for
// them and the model has one at other constants. It reports whether it did. The command selects the model.
func UncheckedLiveness(e *catalog.Entry, at catalog.Constants, r *explorer.Result, command string) bool {
	checked := func(t explorer.TemporalStatus) bool { return t.Verdict != "" }
	if r.Verdict != explorer.Holds || slices.ContainsFunc(r.Ledger.Temporal, checked) || survivesNoFailure(e, at) {
		return false
	}
	found := TemporalElsewhere(e, at)
	if found != nil {
		r.Verdict = explorer.Incomplete
		r.Reason = fmt.Sprintf("liveness was not checked: %s has no temporal property at these constants; "+
			"run: %s %s --liveness", e.Name, command, found.Flags)
	}
	return found != nil
}

// survivesNoFailure reports whether a model claims progress only where nodes stop, and the cluster is too small.
func survivesNoFailure(e *catalog.Entry, at catalog.Constants) bool {
	if e.Liveness == nil || e.Liveness.Down == "" {
		return false
	}
	cluster := map[string]int{}
	for _, p := range e.Params {
		if countsNodes(e, p) {
			cluster[p.Name] = at.Int(p.Name)
		}
	}
	_, claimed := liveAt(e, at, cluster, checkedByDefault)
	return !claimed && !e.Liveness.Stops(e.Liveness.For(cluster))
}
