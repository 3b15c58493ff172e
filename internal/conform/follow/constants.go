package follow

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// This file looks for evidence that a TLA+ module rejects a line at every size. README.md has the reasoning.

// resizable is a TLA+ module. The method is that of internal/tla, which a program need not link.
type resizable interface {
	Sizeless(counters bool, more map[string]int) (model *machine.Model, hidden, sets []string, err error)
}

const (
	mayBeLarger = "the log may be larger than the model: "

	// Logged values are looked for in so many states, at most so many steps beyond those of the search.
	mostSampled, sampleDepth = 3000, 4
)

// constantsMatter returns "" if the rejected line is also invalid without the sizes of a module, and without the values
// that the module was not seen to produce. Otherwise it says what the rejection may depend on. The follower has
// searched the module as it is.
func (a *Answer) constantsMatter(module resizable, f *follower, assumed assumption) (open string) {
	unseen := f.unseen(a.Log.Lines[slices.Index(a.Log.Lines, a.Refusal.Line):])
	for _, counters := range []bool{false, true} { // without counters, the search is more likely to end
		if open = a.withoutSizes(module, counters, unseen, assumed); open == "" {
			return ""
		}
	}
	for _, fact := range a.Refusal.Line.Facts {
		if unseen[fact] {
			return fmt.Sprintf("%s = %.60s may be outside the range of the model", fact.Name, fact.Value)
		}
	}
	return mayBeLarger + open
}

// withoutSizes is constantsMatter for one way to remove the sizes.
func (a *Answer) withoutSizes(module resizable, counters bool, unseen map[Fact]bool, assumed assumption) string {
	const limits = "the rejection may depend on a numeric constant or limit"
	m, hidden, sets, err := module.Sizeless(counters, nil)
	if err != nil {
		return limits
	}
	isHidden := func(fact Fact) bool {
		variable, _, _ := strings.Cut(fact.Name, ".")
		return slices.ContainsFunc(hidden, func(name string) bool { return fold(name) == fold(variable) })
	}
	var lines []*Line
	greatest := 0 // of the numbers that may count the elements of a set
	for _, line := range a.Log.Lines {
		if slices.ContainsFunc(line.Kinds, func(k *Kind) bool { return slices.ContainsFunc(k.Facts, isHidden) }) {
			return limits
		}
		rest := *line
		rest.Facts = slices.DeleteFunc(slices.Clone(line.Facts), func(x Fact) bool { return isHidden(x) || unseen[x] })
		lines = append(lines, &rest)
		for _, fact := range rest.Facts {
			n, _ := strconv.Atoi(fact.Value)
			if line.Number <= a.Refusal.Line.Number && slices.Contains(a.f.m.Variables, fact.Name) {
				greatest = max(greatest, min(n, mostSampled))
			}
		}
	}
	log, nodes := a.Log.with(lines), len(a.f.names.nodes)
	search := func(m *machine.Model) *Result {
		e := &catalog.Entry{New: func(catalog.Constants) (spec.Checkable, error) { return m, nil }}
		return a.probe(e, log, assumed, probeWork/4+explicitWorkPerLine*len(lines))
	}
	if len(m.Interpreted.Nodes()) != nodes || !a.confirmedBy(search(m)) {
		if hidden != nil {
			return "the rejection may depend on " + strings.Join(hidden, ", ") + " or a limit in the module"
		}
		return limits
	}
	// Each line, and each step that a number counts, may use up an element of a set.
	enough, data := a.Explained+1+greatest, map[string]int{}
	for _, name := range sets {
		for _, n := range []int{1, max(2, greatest), enough} {
			m, _, _, err := module.Sizeless(counters, map[string]int{name: n})
			if err != nil {
				return "it may need a larger " + name
			}
			r, addsNodes := search(m), len(m.Interpreted.Nodes()) != nodes
			spared := n > 1 || assumed.told == nothing
			if addsNodes && spared && greatest <= nodes && a.enoughNodes() && r != nil && !a.passedBy(r) {
				break // the model has all nodes that the log names or counts, so this search need not finish
			}
			if !a.confirmedBy(r) {
				return "it may need a larger " + name
			}
			if !addsNodes {
				data[name] = n
			}
		}
	}
	if len(data) > 1 {
		if m, _, _, err = module.Sizeless(counters, data); err != nil || !a.confirmedBy(search(m)) {
			return "it may need several larger sets"
		}
	}
	return ""
}

// unseen returns the facts of some lines that give a variable a value which it has in no state near those that the
// search has found.
func (f *follower) unseen(lines []*Line) (unseen map[Fact]bool) {
	unseen = map[Fact]bool{}
	var open []Fact
	for k, line := range lines {
		for _, fact := range line.Facts {
			if !unseen[fact] && k <= window {
				open = append(open, fact)
			}
			unseen[fact] = unseen[fact] || k <= window
		}
	}
	defer func() { _ = recover() }() // a limit, or an error in a state that the log does not reach, ends the sample
	var states []*local
	for _, l := range f.all[0] {
		states = append(states, l)
	}
	slices.SortFunc(states, func(a, b *local) int { return cmp.Compare(a.number, b.number) })
	depth := map[*local]int{}
	for k := 0; k < len(states) && len(open) > 0; k++ {
		f.expand(states[k])
		for _, m := range slices.Concat(states[k].moves, states[k].sends) {
			open = slices.DeleteFunc(open, func(fact Fact) bool {
				unseen[fact] = !f.fits(m, []Fact{fact})
				return !unseen[fact]
			})
			if m.to.number == len(states) && len(states) < mostSampled && depth[m.from] < sampleDepth {
				states, depth[m.to] = append(states, m.to), depth[m.from]+1
			}
		}
	}
	return unseen
}

// loggedWords returns the numbers and strings in a logged value.
func loggedWords(value string) []string {
	if !strings.HasPrefix(value, "[") && !strings.HasPrefix(value, "{") {
		return []string{value}
	}
	return strings.FieldsFunc(value, func(c rune) bool { return strings.ContainsRune(`[]{},:" `, c) })
}
