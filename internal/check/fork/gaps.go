package fork

// This file finds the edits of a copy's main form that another form lacks. A form has an edit if it calls the edited
// code, or if its own version of the rule was edited too. Whether the two edits agree is up to the author.

import (
	"maps"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// shape is what a running program knows about a form.
type shape struct {
	state   string            // the name of its type
	updates map[string]string // by action, a symbol that ends in the key of the function with its update
}

// symbolNoise matches the parts of a function's symbol that no key has, such as type arguments and closures.
var symbolNoise = regexp.MustCompile(`\[.*\]|[(*)]|(\.func\d+|\.\d+|-fm)+$`)

func shapeOf(m *machine.Model) shape {
	s := shape{state: m.State.Name(), updates: map[string]string{}}
	for _, a := range m.Actions {
		if a != nil && !a.Vacant {
			symbol := runtime.FuncForPC(reflect.ValueOf(a.Update).Pointer()).Name()
			s.updates[a.Name] = symbolNoise.ReplaceAllString(symbol, "")
		}
	}
	return s
}

// Gaps implements [variant.Gaps].
func (b *built) Gaps(f variant.Forms) []variant.Gap {
	main, other := shapeOf(f.Main), shapeOf(f.Other)
	if main.state == other.state && maps.Equal(main.updates, other.updates) { // the usual check reads no sources
		return nil
	}
	before, after := b.graphs()
	if f.Bug {
		after, _ = newGraph(b.texts)
	}
	if before == nil || after == nil { // these are not the sources of the running program
		return nil
	}
	return gaps(before, after, shapeOf(f.Original), main, other)
}

// withoutBugs evaluates the tests for the bugs that the author has added, given that none is injected.
func withoutBugs(sources map[string]string) map[string]string {
	p := &program{}
	for name, text := range sources {
		if f := (&file{name: name, text: text}); isCode(name) && strings.Contains(text, ".Bug") && f.parse() == nil {
			p.files = append(p.files, f)
		}
	}
	if p.rewrite(eachNode(foldBug), eachNode(foldExpression), eachNode(foldStatement), eachNode(foldLocals)) != nil {
		return sources
	}
	folded := maps.Clone(sources)
	for _, f := range p.files {
		folded[f.name] = f.text
	}
	return folded
}

// listers returns the keys of the functions that declare the actions of a form.
func (g *graph) listers(s shape) []string {
	// Two forms can declare an action alike. It then belongs to the function that declares more of this form.
	candidates, score := map[string][]string{}, map[string]int{}
	for _, at := range g.sites {
		symbol, ok := s.updates[at.action]
		runs := func(u *unit) bool { return strings.HasSuffix(symbol, "."+u.key) }
		if ok && (runs(at.lister) || len(at.update) > 0 && runs(at.update[0])) { // a wrapper comes first
			candidates[at.action] = append(candidates[at.action], at.lister.key)
			score[at.lister.key]++
		}
	}
	var keys []string
	for _, listers := range candidates {
		keys = append(keys, slices.MaxFunc(listers, func(a, b string) int { return score[a] - score[b] }))
	}
	slices.Sort(keys)
	keys = slices.Compact(keys)
	sorting.StableFunc(keys, func(a, b string) int { return score[b] - score[a] })
	return keys
}

func (g *graph) sitesIn(listers []string) []*site {
	return slices.DeleteFunc(slices.Clone(g.sites), func(s *site) bool { return !slices.Contains(listers, s.lister.key) })
}

// comparison holds both versions of a copy, and the functions that declare its two forms.
type comparison struct {
	before, after *graph
	main, other   []string
	ofMain        []*unit // all that the main form uses after the edit
}

// gaps compares the unedited and the edited sources of a copy, given the shapes of its original's main form, of its own
// main form, and of another.
func gaps(before, after *graph, original, main, other shape) (found []variant.Gap) {
	c := comparison{before: before, after: after, main: after.listers(main), other: after.listers(other)}
	if len(c.other) == 0 || slices.Equal(c.main, c.other) {
		return nil
	}
	for _, s := range c.after.sitesIn(c.main) {
		c.ofMain = append(c.ofMain, reach(s.unit)...)
	}
	for _, s := range c.before.sitesIn(c.main) {
		found = append(found, c.ofRule(s)...)
	}
	for _, action := range slices.Sorted(maps.Keys(main.updates)) {
		_, old := original.updates[action]
		if _, listed := other.updates[action]; !old && !listed && !c.callsAdded(action) {
			lister := c.after.units[c.other[0]]
			found = append(found, variant.Gap{Edited: action, Added: true, Place: lister.name, File: lister.file})
		}
	}
	if ours, theirs := c.after.units[main.state], c.after.units[other.state]; ours != nil && theirs != nil {
		c.ofMain = reach(ours)
		found = append(found, c.lacks(reach(ours), theirs, theirs)...)
	}
	return found
}

// ofRule returns the gaps in the other form's counterparts of a site of the unedited main form.
func (c *comparison) ofRule(was *site) (found []variant.Gap) {
	var needed []*unit
	if now := c.after.units[was.key]; now != nil {
		needed = reach(now)
	} else { // the action was removed or renamed, which is an edit that nothing can call
		needed = []*unit{{key: was.key, name: was.name}}
	}
	for _, counterpart := range c.counterparts(was) {
		if now := c.after.units[counterpart.key]; now != nil {
			found = append(found, c.lacks(needed, now, c.place(was, counterpart))...)
		}
	}
	return found
}

// counterparts returns the sites at which the unedited other form takes the steps of a site of the main form: those
// with its name or its rule, or else those that call its rule. There are none if the form leaves those steps out.
func (c *comparison) counterparts(main *site) []*site {
	var alike, callers []*site
	for _, s := range c.before.sitesIn(c.other) {
		if s.action == main.action || s.rule() != nil && s.rule() == main.rule() {
			alike = append(alike, s)
		} else if slices.Contains(reach(s.unit), main.rule()) {
			callers = append(callers, s)
		}
	}
	if alike != nil {
		return alike
	}
	return callers
}

// place returns where a counterpart calls the rule of the main form, or else its own rule.
func (c *comparison) place(main, counterpart *site) *unit {
	for _, u := range reach(counterpart.unit) {
		if slices.Contains(u.uses, main.rule()) {
			return u
		}
	}
	if own := counterpart.rule(); own != nil {
		return own
	}
	return counterpart.unit
}

// lacks returns a gap if a needed unit was edited, and root neither uses it nor has an edit of its own.
func (c *comparison) lacks(needed []*unit, root, place *unit) []variant.Gap {
	has := reach(root)
	own := func(u *unit) bool { return c.edited(u) && !slices.Contains(c.ofMain, u) }
	missing := slices.IndexFunc(needed, func(u *unit) bool { return c.edited(u) && !slices.Contains(has, u) })
	if missing < 0 || slices.ContainsFunc(has, own) {
		return nil
	}
	return []variant.Gap{{Edited: needed[missing].name, Place: place.name, File: place.file}}
}

func (c *comparison) edited(u *unit) bool {
	was := c.before.units[u.key]
	return was == nil || was.text != u.text
}

// callsAdded reports whether the other form calls the new rule of an added action, as it would that of a handler.
func (c *comparison) callsAdded(action string) bool {
	for _, added := range c.after.sitesIn(c.main) {
		rule := added.rule()
		calls := func(s *site) bool { return slices.Contains(reach(s.unit), rule) }
		if added.action == action && rule != nil && c.edited(rule) && slices.ContainsFunc(c.after.sitesIn(c.other), calls) {
			return true
		}
	}
	return false
}
