package smt

import (
	"slices"
	"strconv"
	"strings"
)

// model collects the terms whose values a counterexample needs, and then holds the solver's answers.
type model struct {
	wanted []term
	values map[term]term
}

// ask returns a function that gives the value of x once the solver has answered.
func (m *model) ask(x term) func() term {
	if x == yes || x == no || x.literal() {
		return func() term { return x }
	}
	if _, seen := m.values[x]; !seen {
		if m.values == nil {
			m.values = map[term]term{}
		}
		m.values[x], m.wanted = "?", append(m.wanted, x)
	}
	return func() term { return m.values[x] }
}

// shownIntegers are the numbers at which sets and functions over infinitely many are sampled.
var shownIntegers = []int64{-1, 0, 1, 2, 3, 4}

// nearZero returns the facts that those of the terms whose values are numbers are among shownIntegers, or nil if the
// values are.
func nearZero(terms, values []term) (facts []term) {
	low, high, far := shownIntegers[0], shownIntegers[len(shownIntegers)-1], false
	for i := range min(len(terms), len(values)) {
		if n, is := values[i].number(); is {
			facts = append(facts, atMost(numeral(low), terms[i]), atMost(terms[i], numeral(high)))
			far = far || n < low || n > high
		}
	}
	if !far {
		return nil
	}
	return facts
}

// show returns a function that writes a value in TLA+ once the solver has answered.
func (t *translator) show(v value, m *model) func() string {
	texts := t.showAll(v.alts, m, func(s *shape) func() string { return t.showShape(s, m) })
	return func() string { return append(texts(), "?")[0] }
}

// showAll writes those of some shapes whose guards hold. The text of a shape whose guard has no value ends in "?".
func (t *translator) showAll(items []alt, m *model, write func(*shape) func() string) func() []string {
	var guards []func() term
	var texts []func() string
	for _, a := range guarded(yes, items) {
		guards, texts = append(guards, m.ask(a.guard)), append(texts, write(a.shape))
	}
	return func() (out []string) {
		for i, guard := range guards {
			if guard() == no {
				continue
			}
			text := texts[i]()
			if guard() != yes {
				text += "?"
			}
			if !slices.Contains(out, text) {
				out = append(out, text)
			}
		}
		return out
	}
}

// sample returns elements of a set, and a condition under which there may be more.
func (t *translator) sample(s *set) (items []alt, more term) {
	switch {
	case s.listed:
		return s.items, no
	case s.elem.finite():
		for _, x := range t.enumerate(s.elem) {
			items = append(items, alt{s.has(x), x})
		}
		return items, no
	case s.elem.String() != integers.String():
		return nil, yes
	}
	for _, n := range shownIntegers {
		items = append(items, alt{s.has(intShape(numeral(n))), intShape(numeral(n))})
	}
	return items, or(s.has(intShape("(- 2)")), s.has(intShape("5")))
}

func (t *translator) showShape(s *shape, m *model) func() string {
	switch s.kind {
	case stringKind:
		return func() string { return strconv.Quote(s.name) }
	case loneKind:
		return func() string { return s.name }
	case booleanKind, integerKind, atomKind:
		x := m.ask(s.term)
		return func() string {
			return strings.NewReplacer("true", "TRUE", "false", "FALSE", elementPrefix, "", "(- ", "-", ")", "").
				Replace(string(x()))
		}
	case recordKind, tupleKind:
		var parts []func() string
		for _, p := range s.parts {
			parts = append(parts, t.show(p, m))
		}
		return func() string {
			texts := make([]string, len(parts))
			for i, p := range parts {
				if texts[i] = p(); s.kind == recordKind {
					texts[i] = s.fields()[i] + " |-> " + texts[i]
				}
			}
			if s.kind == recordKind {
				return "[" + strings.Join(texts, ", ") + "]"
			}
			return "<<" + strings.Join(texts, ", ") + ">>"
		}
	}
	items, more := t.sample(s.set)
	incomplete := m.ask(more)
	entries := t.showAll(items, m, func(x *shape) func() string {
		key := t.showShape(x, m)
		if s.kind == setKind {
			return key
		}
		result := t.show(s.lookup(x), m)
		return func() string { return key() + " :> " + result() }
	})
	return func() string {
		texts := entries()
		for i := 0; i < len(texts) && s.kind == sequenceKind; i++ {
			_, texts[i], _ = strings.Cut(texts[i], " :> ")
		}
		if incomplete() != no {
			texts = append(texts, "...")
		}
		switch {
		case s.kind == setKind:
			return "{" + strings.Join(texts, ", ") + "}"
		case s.kind == sequenceKind || len(texts) == 0:
			return "<<" + strings.Join(texts, ", ") + ">>"
		}
		return "(" + strings.Join(texts, " @@ ") + ")"
	}
}
