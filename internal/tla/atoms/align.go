package atoms

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/infer"
)

// What New derives depends on the size: with one value, a variable is never compared. This file gives another size
// the same sorts and predicates, by evaluating their text.

const (
	sortPrefix = "FoundSort"
	atomPrefix = "FoundAtom"
)

// Definitions returns a definition of each sort and predicate, and the name of one, or "" if there is none.
func (v *Vocabulary) Definitions() (definitions, name string) {
	var b strings.Builder
	for k, s := range v.Sorts {
		fmt.Fprintf(&b, "\n%s%d == %s", sortPrefix, k, s.Name)
	}
	for k, p := range v.Predicates {
		var args []string
		for at := range p.Params {
			args = append(args, fmt.Sprint("FoundArgument", at))
		}
		name = fmt.Sprint(atomPrefix, k)
		head := name
		if args != nil {
			head += "(" + strings.Join(args, ", ") + ")"
		}
		fmt.Fprintf(&b, "\n%s == %s", head, v.Phrase(k, args, false))
	}
	return b.String(), name
}

// Align adds the sorts and predicates of another size, as far as they can be evaluated. The module must have the
// Definitions of that size.
func (v *Vocabulary) Align(other *Vocabulary) {
	sorts := make([]*sort, len(other.Sorts))
	for k, wanted := range other.Sorts {
		if sorts[k] = v.set(wanted.Name); sorts[k] == nil {
			sorts[k] = v.set(fmt.Sprint(sortPrefix, k))
		}
		if sorts[k] == nil {
			return
		}
		sorts[k].text = wanted.Name
		v.use(sorts[k])
	}
	for k, wanted := range other.Predicates {
		d := v.in.Spec.Names[fmt.Sprint(atomPrefix, k)]
		if d == nil || slices.ContainsFunc(v.Predicates, func(p infer.Predicate) bool { return p.Name == wanted.Name }) {
			continue
		}
		var params []*sort
		for _, at := range wanted.Params {
			params = append(params, sorts[at])
		}
		if added, _ := v.operator(d, d.Name, params, true); added {
			v.Predicates[len(v.Predicates)-1].Name = wanted.Name
		}
	}
}
