package original

// This file matches the choices of a constant by name, since a copy may add one at any position.

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
)

// translate returns the value that another entry has for a value of p, and false if it lacks that choice.
func translate(p catalog.Param, v int, other *catalog.Entry) (int, bool) {
	k := slices.IndexFunc(other.Params, func(q catalog.Param) bool { return q.Name == p.Name && q.Choices != nil })
	if k < 0 || v < 0 || v >= len(p.Choices) {
		return v, true
	}
	v = slices.Index(other.Params[k].Choices, p.Choices[v])
	return v, v >= 0
}

// InCopy returns values of the original's constants as the copy numbers them, and false if it lacks a choice.
func InCopy(e *catalog.Entry, values map[string]int) (_ map[string]int, ok bool) {
	values = maps.Clone(values)
	for _, p := range e.Original.Params {
		if v, given := values[p.Name]; given {
			if values[p.Name], ok = translate(p, v, e); !ok {
				return nil, false
			}
		}
	}
	return values, true
}

// Choice is a named value of a constant.
type Choice struct {
	Param string
	Value int
	Flag  string // as in "--type lww-set"
}

// AddedChoices returns the choices that a copy has added to constants of its original. Neither the steps nor the
// proofs of the original say anything about them.
func AddedChoices(e *catalog.Entry) (added []Choice) {
	if e.Original == nil {
		return nil
	}
	for _, p := range e.Params {
		for v := range p.Choices {
			if _, shared := translate(p, v, e.Original); !shared {
				added = append(added, Choice{p.Name, v, p.Flag(v)})
			}
		}
	}
	return added
}

// IsNew reports whether the constants select one of [AddedChoices].
func IsNew(e *catalog.Entry, c catalog.Constants) bool {
	return slices.ContainsFunc(AddedChoices(e), func(added Choice) bool { return c.Values[added.Param] == added.Value })
}
