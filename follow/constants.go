package follow

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// This file finds out whether a rejection is due to the constants in the configuration of a TLA+ module.

// resizable is a TLA+ module. The methods are those of internal/tla, which a program need not link.
type resizable interface {
	Words() []string
	Sizes() (sizes map[string]int, greatest int)
	Enlarged(sizes map[string]int, values []string) (*machine.Model, error)
}

const (
	nearSizes = 16     // the number of consecutive sizes that are tried
	mostSize  = 10_000 // the greatest size that is tried
)

// constantsMatter returns the reason why the rejected line may be valid with greater constants, or "". It enlarges each
// constant alone, and then all that do not add nodes.
func (a *Answer) constantsMatter(module resizable, assumed assumption) (open string) {
	const (
		larger     = "the log may be larger than the model: "
		valid      = "the line is valid with a larger "
		unfinished = "the search did not finish with a larger "
	)
	sizes, greatest := module.Sizes()
	if fact, ok := a.foreignName(module.Words()); ok {
		open = fmt.Sprintf("%s = %.60s is outside the range of the model, which has no such name", fact.Name, fact.Value)
	}
	values, numbers := a.rejectedValues()
	far := max(greatest, 2*slices.Max(numbers)) + nearSizes
	// try searches with other sizes. The result is nil if that is impossible.
	try := func(to map[string]int, values []string) (r *Result, addsNodes, excluded bool) {
		if slices.Max(slices.Collect(maps.Values(to))) > mostSize {
			return nil, false, false
		}
		m, err := module.Enlarged(to, values)
		if _, excluded = errors.AsType[*machine.AssumptionError](err); err != nil {
			return nil, false, excluded
		}
		nodes := len(m.Interpreted.Nodes())
		if nodes < len(a.f.names.nodes) { // there are too many to be recognised as nodes
			return nil, true, false
		}
		e := &catalog.Entry{New: func(catalog.Constants) (spec.Checkable, error) { return enlarged{m}, nil }}
		return a.probe(e, a.Log, assumed, probeWork), nodes > len(a.f.names.nodes), false
	}
	all := map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(sizes)) {
		if sizes[name] < 0 {
			open = larger + "it may need another value of " + name
			continue
		}
		all[name] = sizes[name] + far
		settled := false
		for k, size := range candidates(sizes[name], far, numbers) {
			gained := values
			if k == 0 { // a value of another type may break the module
				gained = nil
			}
			r, addsNodes, excluded := try(map[string]int{name: size}, gained)
			if excluded {
				continue
			}
			if a.passedBy(r) {
				return larger + valid + name
			}
			if addsNodes {
				delete(all, name)
			}
			// More nodes than the log names matter only if it counts them.
			enough := addsNodes && a.enoughNodes() && size > slices.Max(numbers[1:])
			settled = enough || a.confirmedBy(r)
			if !a.confirmedBy(r) || enough && k > 0 {
				break
			}
		}
		if !settled {
			open = larger + unfinished + name
		}
	}
	if names := strings.Join(slices.Sorted(maps.Keys(all)), " and "); len(all) > 1 {
		if r, _, _ := try(all, values); a.passedBy(r) {
			return larger + valid + names
		} else if open == "" && !a.confirmedBy(r) {
			return larger + unfinished + names
		}
		// Not every combination of sizes was tried, and a number far beyond them all may need a particular one.
		most := max(greatest, slices.Max(slices.Collect(maps.Values(sizes))))
		if open == "" && slices.Max(numbers[1:]) > numbers[1]+2*most {
			return larger + "it may need other values of " + names
		}
	}
	return open
}

// foreignName returns a value that the rejected line gives to a variable, and that has a name which is none of the
// words. A number counts as a name if the variable holds names.
func (a *Answer) foreignName(words []string) (Fact, bool) {
	f, line := a.f, a.Refusal.Line
	for _, fact := range line.Facts {
		v, ok := f.variable(a.at.at[0], fact.Name, f.names.in(line.Node))
		if len(v.Fields) > 0 { // the values of all nodes
			v = v.Fields[0].Value
		}
		_, named := v.Atom.(string)
		foreign := func(name string) bool {
			known := isNone(name) || f.logNodes[name] && name == fact.Value ||
				slices.Contains(f.names.nodes, f.names.in(name)) ||
				slices.ContainsFunc(words, func(word string) bool { return strings.EqualFold(word, name) })
			return !known && (named || !number.MatchString(name) && name != "true" && name != "false")
		}
		if ok && !strings.Contains(fact.Value, "{") && slices.ContainsFunc(loggedWords(fact.Value), foreign) {
			return fact, true
		}
	}
	return Fact{}, false
}

type enlarged struct{ m *machine.Model }

// Untyped implements spec.Checkable.
func (e enlarged) Untyped() *machine.Model { return e.m }

// candidates lists the sizes to try. A module may need an exact one, such as the size of a batch.
func candidates(from, far int, numbers []int) []int {
	list := []int{from + far}
	for k := range nearSizes {
		list = append(list, from+1+k)
	}
	for _, n := range numbers {
		list = append(list, n-1, n, n+1)
	}
	slices.Sort(list)
	return slices.DeleteFunc(slices.Compact(list), func(n int) bool { return n <= from })
}

// rejectedValues returns what the rejected line gives to variables. Numbers are the position of the line,
// the greatest magnitude in earlier lines, and the magnitudes among these values.
func (a *Answer) rejectedValues() (values []string, numbers []int) {
	numbers = []int{a.Explained, 0}
	for _, line := range a.Log.Lines[:slices.Index(a.Log.Lines, a.Refusal.Line)+1] {
		for _, fact := range line.Facts {
			if !slices.Contains(a.f.m.Variables, fact.Name) {
				continue
			}
			for _, word := range loggedWords(fact.Value) {
				n, _ := strconv.Atoi(strings.TrimPrefix(word, "-"))
				if n = min(n, mostSize); line != a.Refusal.Line {
					numbers[1] = max(numbers[1], n)
				} else {
					values, numbers = append(values, word), append(numbers, n)
				}
			}
		}
	}
	return values, numbers
}

// loggedWords returns the numbers and strings in a logged value.
func loggedWords(value string) []string {
	if !strings.HasPrefix(value, "[") && !strings.HasPrefix(value, "{") {
		return []string{value}
	}
	return strings.FieldsFunc(value, func(c rune) bool { return strings.ContainsRune(`[]{},:" `, c) })
}
