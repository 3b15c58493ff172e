package partition

// This file lets the flag call the nodes as an exercise does. A story does that itself, for all of its lines.

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

var (
	numberedName = rowtext.Pattern(`^(\pL+)(\d{1,2})$`)
	letterName   = rowtext.Pattern(`^\pL$`)
	plainName    = rowtext.Pattern(`^\pL+$`)
	anyName      = rowtext.Pattern(`[\pL\pN_]+`)
)

// inModelNames rewrites a change whose names are all unlike those of the model's numbered nodes, and returns
// the node that each name stands for. It leaves any other text as it is, so that a mistyped name is still an error.
func (c Change) inModelNames(nodes []string) (renamed string, meant map[string]string, err error) {
	names := slices.DeleteFunc(c.Names(), func(name string) bool { return strings.HasPrefix(name, Proposer) })
	var family []string
	for _, node := range nodes {
		if numberedName().MatchString(node) && (family == nil || rowtext.Alike(node, family[0])) {
			family = append(family, node)
			continue
		}
		count := len(names)
		names = slices.DeleteFunc(names, func(name string) bool { return find([]string{node}, name) == 0 })
		if len(names) == count {
			return c.Text, nil, nil // an unknown name may mean this node, such as the coordinator
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	places := c.places(names, family)
	if places == nil {
		return c.Text, nil, nil
	}
	meant = map[string]string{}
	for k, name := range names {
		if places[k] >= len(family) {
			return "", nil, unknown(name, nodes)
		}
		meant[name] = family[places[k]]
	}
	return Partition{meant: meant}.ToModel(rowtext.Expand(rowtext.Plain(c.Text))), meant, nil
}

// ToModel replaces the names that the partition gives the nodes by those of the model.
func (p Partition) ToModel(text string) string {
	return anyName().ReplaceAllStringFunc(text, func(word string) string { return cmp.Or(p.meant[word], word) })
}

// legendOf returns a clause that says which node each name stands for.
func legendOf(meant map[string]string) string {
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(meant)) {
		pairs = append(pairs, name+" is "+meant[name])
	}
	return text.Series(pairs, "and")
}

// places returns the position of each of some sorted names among the model's, or nil if they are not an exercise's own.
func (c Change) places(names, family []string) (all []int) {
	if len(names) == 0 || len(family) == 0 {
		return nil
	}
	first := 1
	for k, name := range names {
		m := numberedName().FindStringSubmatch(name)
		// Beside "others", a single word is more likely a mistake than a name.
		isWord := letterName().MatchString(name) || plainName().MatchString(name) && !c.HasRest()
		switch {
		case slices.ContainsFunc(names[:k], func(other string) bool { return strings.EqualFold(other, name) }):
			return nil
		case m != nil && rowtext.Alike(name, names[0]):
			number, _ := strconv.Atoi(m[2]) // it has two digits at most
			first = min(first, number)
			all = append(all, number)
		case isWord && !numberedName().MatchString(names[0]):
			all = append(all, k+1)
		default:
			return nil
		}
	}
	stem := func(name string) string { return strings.ToLower(strings.TrimRight(name, "0123456789")) }
	isShifted := first == 0 && find(family, stem(names[0])+"0") < 0
	if numberedName().MatchString(names[0]) && stem(names[0]) == stem(family[0]) && !isShifted {
		return nil
	}
	for k := range all {
		all[k] -= first
	}
	return all
}
