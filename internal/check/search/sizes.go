package search

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// Group says which properties are checked at a size. The values appear in JSON.
type Group string

// The groups.
const (
	Safety    Group = "safety"     // those that a check examines by default
	Temporal  Group = "liveness"   // the temporal properties
	OnRequest Group = "on_request" // the safety properties that a check examines only on request
	Selected  Group = "selected"   // those that the user named
)

// Status is what is known of a size. The values appear in JSON.
type Status string

// The statuses. Coverage lists no size that is waiting or invalid.
const (
	Held        Status = "holds"
	Violated    Status = "violated"
	Unfinished  Status = "unfinished"  // no violation in the states that were searched
	Undecided   Status = "undecided"   // the search was exhaustive, but a bound leaves a temporal property open
	Excluded    Status = "excluded"    // the correct protocol violates a property here
	Unconfirmed Status = "unconfirmed" // a violation, but the correct protocol could not be searched far enough
	Failed      Status = "error"

	waiting Status = ""
	invalid Status = "invalid" // the model rejects the constants, or has no property of the group there
)

// Size is a group of properties at some constants, and what a thorough check has established there.
type Size struct {
	Constants  catalog.Constants
	Group      Group
	Properties []string
	Status     Status
	States     uint64 // distinct states searched
	Detail     string // the violated property, the error, or the warnings of a search that holds

	without  []string // properties of the group that the correct protocol violates at this size or one before it
	steps    int      // how often a constant was raised above the user's
	expected uint64   // a guess of the number of states
	probe    bool     // the first search is a short one, whatever is expected: many violations are near the initial state
	known    int      // from 1, its position among the sizes that are known to expose bugs and have not had their turn
	closed   bool     // a larger size holds, or a limit other than the budget would stop another search
}

// Within reports whether s has the group and the mode of other, and no larger constant.
func (s *Size) Within(e *catalog.Entry, other *Size) bool {
	return s.Group == other.Group && adequacy.Within(e, s.Constants, other.Constants)
}

// Numbers of states, and the factor by which one raised constant is expected to multiply them.
const (
	minBudget = 20_000 // of a search
	overhead  = 2_000  // as many as take the time to start a search
	growth    = 8
)

// frontier chooses the sizes of a thorough check, the cheapest first. A size that is done leads to those with one
// constant raised. One that is too large leads to the size with the same raised constants and the others at their
// least, from which those grow again as far as the time allows.
type frontier struct {
	entry *catalog.Entry
	base  catalog.Constants
	// free allows turning switches on and lowering constants. A model's author may not expect it to hold there.
	free  bool
	sizes []*Size
	seen  map[string]bool
}

func (f *frontier) add(s Size) {
	read := f.asRead(s.Constants)
	if s.Status == waiting {
		s.Constants = read
	}
	key := fmt.Sprint(s.Group, read.Values, s.without) // fmt sorts the keys of a map
	if f.seen[key] {
		return
	}
	f.seen[key] = true
	for _, other := range f.sizes {
		f.learn(&s, other)
	}
	f.sizes = append(f.sizes, &s)
}

// asRead resets the constants that the model does not read in this mode, so that equal instances are searched once.
func (f *frontier) asRead(c catalog.Constants) catalog.Constants {
	known := cmp.Or(f.entry.Original, f.entry)
	lacks := func(p catalog.Param) bool { _, ok := c.Values[p.Name]; return !ok && !p.Optional }
	if known.Module() == nil || slices.ContainsFunc(known.Params, lacks) {
		return c
	}
	module, _ := known.Module().For(c, nil)
	for _, p := range f.entry.Params {
		if k, mapped := module.Constants[p.Name]; !mapped || k != catalog.Unread() {
			continue
		}
		// An unread constant may be the one that selects the module.
		reset := c.With(p.Name, p.Default)
		if same, _ := known.Module().For(reset, nil); same.Module == module.Module && module != known.Module() {
			c = reset
		}
	}
	return c
}

// learn updates the prospects of s from the outcome of another size. A larger model need not contain a smaller one, so
// this decides only what is searched, never what is reported.
func (f *frontier) learn(s, other *Size) {
	switch {
	case s == other || other.Status != Held && other.Status != Unfinished:
	case other.Status == Held && s.Within(f.entry, other) && s.known == 0:
		s.closed = true
	case !other.Within(f.entry, s):
	case other.Status == Held:
		s.expected = max(s.expected, growth*other.States)
	default:
		s.expected = max(s.expected, 2*other.expected)
	}
}

// raise adds the sizes that have one constant larger than s. Unless beyond is set, none exceeds the user's constant.
func (f *frontier) raise(s *Size, beyond bool) {
	for _, p := range entries.Stated(f.entry, s.Constants) {
		v, steps := s.Constants.Int(p.Name)+1, s.steps
		if v > f.base.Int(p.Name) {
			steps++
		}
		if _, high := p.Range(); v <= high && p.Choices == nil && (!p.Switch || f.free) && (beyond || steps == s.steps) {
			f.add(Size{Constants: s.Constants.With(p.Name, v), Group: s.Group, without: s.without, steps: steps})
		}
	}
}

// lower adds the size that has the least value for each number that s has not raised. The number of nodes is lowered
// last and by one, since few protocols do anything of interest with a single node.
func (f *frontier) lower(s *Size) {
	least, fewer := s.Constants, s.Constants
	for _, p := range f.entry.Params {
		switch v := s.Constants.Int(p.Name); {
		case p.Switch || p.Choices != nil || v == p.Min || v > f.base.Int(p.Name):
		case p.Name == cmp.Or(f.entry.Nodes.Param, "nodes"):
			fewer = fewer.With(p.Name, v-1)
		default:
			least = least.With(p.Name, p.Min)
		}
	}
	if maps.Equal(least.Values, s.Constants.Values) {
		least = fewer
	}
	f.add(Size{Constants: least, Group: s.Group, without: s.without, steps: s.steps})
}

// extend learns from the latest search of s, and adds the sizes to which it leads.
func (f *frontier) extend(s *Size) {
	if !s.probe || s.Group == Temporal {
		s.known = 0
	}
	switch s.Status {
	case Held, Undecided:
		f.raise(s, true)
	case Unfinished:
		s.expected = max(s.expected, 2*s.budget(), s.States)
		if f.free {
			f.lower(s)
		}
	default:
		f.raise(s, s.steps < 2) // a second change may repair the first, as a larger quorum does for another server
	}
	s.probe = false
	for _, other := range f.sizes {
		f.learn(other, s)
	}
}

// budget returns the number of states after which the next search of s stops.
func (s *Size) budget() uint64 {
	if s.probe {
		return minBudget
	}
	if s.known > 0 {
		return math.MaxInt64
	}
	return max(minBudget, 2*s.expected)
}

// price orders the sizes. Each step away from the user's constants doubles it. The sizes that are known to expose bugs
// come before all others: first a probe of each, and then each to its end.
func (s *Size) price() float64 {
	switch {
	case s.known > 0 && s.probe:
		return -1 - 1/float64(s.known)
	case s.known > 0:
		return -1 / float64(s.known)
	}
	return math.Ldexp(float64(min(s.expected, s.budget())+overhead), s.steps)
}

// open returns the sizes that are worth another search.
func (f *frontier) open() []*Size {
	return slices.DeleteFunc(slices.Clone(f.sizes), func(s *Size) bool {
		return s.closed || s.Status != waiting && s.Status != Unfinished
	})
}
