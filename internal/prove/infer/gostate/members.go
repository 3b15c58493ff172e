package gostate

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// maxKinds is the largest number of kinds of element that are told apart in one collection.
const maxKinds = 24

// A leaf is a scalar in the elements of a collection.
type leaf struct {
	*shape
	offset    uintptr
	code, tla string // selectors, such as .From and .from
	tag       bool   // it tells kinds of element apart
}

func leavesOf(l leaf) (all []leaf) {
	if l.kind >= boolean && l.kind <= element {
		l.tag = l.kind == boolean || l.enumeration()
		return []leaf{l}
	}
	for _, f := range l.fields {
		name := f.field.Name
		all = append(all, leavesOf(leaf{
			shape: f, offset: l.offset + f.field.Offset, code: l.code + "." + name,
			tla: l.tla + "." + machine.VariableName(name),
		})...)
	}
	return all
}

func (l *leaf) of(e unsafe.Pointer) int64 { return l.value(unsafe.Add(e, l.offset)) }

// class returns what a leaf contributes to the kind of an element: a tag, or whether it is none.
func (l *leaf) class(e unsafe.Pointer) int64 {
	switch {
	case l.tag:
		return l.of(e)
	case l.kind == element:
		return min(l.of(e), 1)
	}
	return 0
}

// A pattern selects elements by their fields: some have constant values, and others equal arguments.
type pattern struct {
	fixed  []leaf
	values []int64
	free   []leaf
	sorts  []*sort
}

func (t pattern) fix(l leaf, v int64) pattern {
	t.fixed, t.values = append(slices.Clip(t.fixed), l), append(slices.Clip(t.values), v)
	return t
}

// kind returns the pattern without its arguments.
func (t pattern) kind() pattern { return pattern{fixed: t.fixed, values: t.values} }

func (t *pattern) matches(e unsafe.Pointer, args []int) bool {
	for k := range t.fixed {
		if t.fixed[k].of(e) != t.values[k] {
			return false
		}
	}
	for k := range t.free {
		if t.free[k].of(e) != t.sorts[k].low+int64(args[k]) {
			return false
		}
	}
	return true
}

// text returns the condition on an element m in Go, in TLA+ and in words, and a name for it.
func (t *pattern) text(args []string) (code, tla, say, word string) {
	var codes, tlas, says []string
	add := func(l leaf, code, value string) {
		codes, tlas = append(codes, code), append(tlas, "m"+l.tla+" = "+value)
		if l.tla != "" {
			value = l.tla[1:] + ": " + value
		}
		says = append(says, value)
	}
	for k, l := range t.fixed {
		switch v := t.values[k]; {
		case l.kind == element:
			add(l, "spec.None(m"+l.code+")", "Nil")
		case l.kind == boolean && v == 0:
			add(l, "!m"+l.code, "FALSE")
			word += "Not" + camel(l.field.Name)
		case l.kind == boolean:
			add(l, "m"+l.code, "TRUE")
			word += camel(l.field.Name)
		default:
			code, tla, name := l.constant(v)
			add(l, "m"+l.code+" == "+code, tla)
			word += name
		}
	}
	for k, l := range t.free {
		add(l, place{shape: l.shape, code: "m" + l.code}.number()+" == "+args[k], args[k])
	}
	if len(codes) == 0 {
		return "true", "TRUE", "an element", ""
	}
	if say = strings.Join(says, ", "); len(says) > 1 || strings.Contains(say, ": ") {
		say = "[" + say + "]"
	}
	return strings.Join(codes, " && "), strings.Join(tlas, ` /\ `), say, word
}

// kinds groups the elements that were seen by their tags. The fields that vary in a group become arguments. Fields
// that vary only in unreachable states are left open, so that lemmas cover all of their values.
func (d *deriver) kinds(s *shape) (all []pattern) {
	leaves := leavesOf(leaf{shape: s.elem})
	first := slices.IndexFunc(leaves, func(l leaf) bool { return l.tag && l.kind != boolean })
	related := func(a, b unsafe.Pointer) bool { return first < 0 || leaves[first].of(a) == leaves[first].of(b) }
	var groups [][]unsafe.Pointer
	var reachable []unsafe.Pointer
	for _, m := range s.pool { // the reachable ones come first
		if m.reachable {
			reachable = append(reachable, m.at)
		} else if slices.ContainsFunc(reachable, func(e unsafe.Pointer) bool { return related(e, m.at) }) {
			continue
		}
		k := slices.IndexFunc(groups, func(g []unsafe.Pointer) bool {
			return !slices.ContainsFunc(leaves, func(l leaf) bool { return l.class(g[0]) != l.class(m.at) })
		})
		if k >= 0 {
			groups[k] = append(groups[k], m.at)
		} else if len(groups) < maxKinds {
			groups = append(groups, []unsafe.Pointer{m.at})
		}
	}
	for _, g := range groups {
		var t pattern
		for k, l := range leaves {
			v := l.of(g[0])
			distinguishes := k == first || slices.ContainsFunc(groups, func(o []unsafe.Pointer) bool {
				return related(g[0], o[0]) && l.class(g[0]) != l.class(o[0])
			})
			varies := slices.ContainsFunc(g, func(e unsafe.Pointer) bool { return l.of(e) != v })
			switch of := d.sorts.of(l.typ); {
			case l.tag || l.kind == element && v == 0:
				if distinguishes && (l.kind != text || v >= 0) {
					t = t.fix(l, v)
				}
			case of.usable() && (varies || l.kind == element || v != 0 && of.typ != plainInt):
				t.free, t.sorts = append(t.free, l), append(t.sorts, of)
			}
		}
		all = append(all, t)
	}
	return all
}

// members adds the atoms that say which elements a collection has.
func (d *deriver) members(p place) {
	for _, t := range d.kinds(p.shape) {
		room := max(0, maxParams-len(p.params))
		for len(t.free) > room { // the last fields take turns
			if room > 0 {
				last := t
				last.free = append(slices.Clone(t.free[:room-1]), t.free[len(t.free)-1])
				last.sorts = append(slices.Clone(t.sorts[:room-1]), t.sorts[len(t.free)-1])
				d.contains(p, last, 1)
			}
			t.free, t.sorts = t.free[:len(t.free)-1], t.sorts[:len(t.free)-1]
		}
		d.contains(p, t, 0)
		if p.kind != set {
			d.repeats(p, t)
		}
		if len(t.free) > 0 {
			d.contains(p, t.kind(), 1)
		}
		if len(t.free) > 1 && t.sorts[0] == t.sorts[1] && t.sorts[0].counted && t.sorts[0].size() > 2 {
			d.quorum(p, t)
			t.free = slices.Concat([]leaf{t.free[1], t.free[0]}, t.free[2:])
			d.quorum(p, t)
		}
	}
}

func holes(first, n int) (all []string) {
	for k := range n {
		all = append(all, hole(first+k))
	}
	return all
}

// counting returns Go code for the number of elements m that satisfy a condition.
func (p place) counting(condition string) string {
	all := p.code + ".All()"
	switch p.kind {
	case slice:
		all = "slices.Values(" + p.code + ")"
	case sequence, vector:
		all = p.code + ".Values()"
	}
	return fmt.Sprintf("%s(%s, func(m %s) bool {\nreturn %s\n})", countFunc, all, typeHole(p.elem.typ), condition)
}

// exists returns TLA+ that says that some element m satisfies a condition.
func (p place) exists(condition string) string {
	all := fmt.Sprintf(`{%s[pos] : pos \in DOMAIN %[1]s}`, p.tla)
	switch p.kind {
	case set:
		all = p.tla
	case bag:
		all = "DOMAIN " + p.tla
	}
	return fmt.Sprintf(`(\E m \in %s : %s)`, all, condition)
}

// has returns the test that a collection has an element that matches.
func (s *shape) has(t pattern) func(at unsafe.Pointer, args []int) bool {
	wide := func(l leaf) bool { return l.bytes != 1 || l.basic == reflect.Int8 }
	if !slices.ContainsFunc(slices.Concat(t.fixed, t.free), wide) {
		return s.hasBytes(t)
	}
	return func(at unsafe.Pointer, args []int) bool {
		first, n := s.span(at)
		for k := range n {
			if t.matches(s.nth(first, k), args) {
				return true
			}
		}
		return false
	}
}

// hasBytes is has for the usual case that each field is an unsigned byte. The checker spends most of its time here.
func (s *shape) hasBytes(t pattern) func(at unsafe.Pointer, args []int) bool {
	type probe struct {
		offset uintptr
		value  int // for a free field, that of argument 0
	}
	var free, fixed []probe
	for k, l := range t.free {
		free = append(free, probe{l.offset, int(t.sorts[k].low)})
	}
	for k, l := range t.fixed {
		fixed = append(fixed, probe{l.offset, int(t.values[k])})
	}
	return func(at unsafe.Pointer, args []int) bool {
		first, n := s.span(at)
	elements:
		for k := range n {
			e := s.nth(first, k)
			for i, p := range free {
				if int(*(*uint8)(unsafe.Add(e, p.offset))) != p.value+args[i] {
					continue elements
				}
			}
			for _, p := range fixed {
				if int(*(*uint8)(unsafe.Add(e, p.offset))) != p.value {
					continue elements
				}
			}
			return true
		}
		return false
	}
}

// hasCached is like has, but answers for all arguments at once and remembers that for the latest collection.
func (s *shape) hasCached(t pattern) func(at unsafe.Pointer, args []int) bool {
	var latest unsafe.Pointer
	var present []int // positions of tuples of arguments
	kind := t.kind()
	return func(at unsafe.Pointer, args []int) bool {
		if at != latest {
			latest, present = at, present[:0]
			first, n := s.span(at)
			for k := range n {
				if e := s.nth(first, k); kind.matches(e, nil) {
					present = append(present, t.position(e))
				}
			}
		}
		return len(present) > 0 && slices.Contains(present, position(t.sorts, args))
	}
}

// position returns that of the arguments for which an element matches, or -1 if they are outside their sorts.
func (t *pattern) position(e unsafe.Pointer) (at int) {
	for k, of := range t.sorts {
		v := t.free[k].of(e)
		if v < of.low || v > of.high {
			return -1
		}
		at = at*of.size() + int(v-of.low)
	}
	return at
}

func (d *deriver) contains(p place, t pattern, cost int) {
	code, tla, say, word := t.text(holes(len(p.params), len(t.free)))
	negative := p.tla + " does not contain " + say
	if code == "true" {
		negative = p.tla + " is empty"
	}
	d.add(p, atom{
		params: t.sorts, word: word, cost: cost,
		code: form{p.counting(code) + " > 0", p.counting(code) + " == 0"}, tla: form{p.exists(tla), "~" + p.exists(tla)},
		say: form{p.tla + " contains " + say, negative}, cached: p.test(p.hasCached(t)),
		element: p.elem.typ, kind: t.kind(),
	}, p.has(t))
}

// repeats adds the atom that a bag has two copies of a matching element, or that a list has two matching elements.
func (d *deriver) repeats(p place, t pattern) {
	code, tla, say, word := t.text(holes(len(p.params), len(t.free)))
	a := atom{
		params: t.sorts, word: word + "Twice",
		say: form{p.tla + " contains " + say + " more than once", p.tla + " contains " + say + " at most once"},
	}
	if p.kind == bag {
		code, tla = p.counting(code+" && "+p.code+".Count(m) > 1"), p.exists(tla+` /\ `+p.tla+"[m] > 1")
		a.code, a.tla = form{code + " > 0", code + " == 0"}, form{tla, "~" + tla}
	} else {
		tla = fmt.Sprintf(`Cardinality({pos \in DOMAIN %s : LET m == %[1]s[pos] IN %s})`, p.tla, tla)
		texts := relation(">", p.counting(code), "1", tla, "1")
		a.code, a.tla = texts.code, texts.tla
	}
	order := codec.OrderOfType(p.elem.typ)
	d.add(p, a, func(at unsafe.Pointer, args []int) bool {
		var previous unsafe.Pointer
		first, n := p.span(at)
		for k := range n {
			if e := p.nth(first, k); t.matches(e, args) {
				if previous != nil && (p.kind != bag || order.Compare(previous, e) == 0) {
					return true
				}
				previous = e
			}
		}
		return false
	})
}

// quorum adds the atom that a process forms a majority with those that have exchanged a message with it. A process
// usually counts its own vote without sending it. The first two arguments of the pattern are processes.
func (d *deriver) quorum(p place, t pattern) {
	of, self := t.sorts[0], hole(len(p.params))
	code, tla, say, word := t.text(append([]string{"peer"}, holes(len(p.params), len(t.free)-1)...))
	a := relation(">",
		fmt.Sprintf("2*%s(%s.All(), func(peer %s) bool {\nreturn peer == %s || %s > 0\n})",
			countFunc, of.parameter(), typeHole(of.typ), self, p.counting(code)),
		of.parameter()+".Len()",
		fmt.Sprintf(`2 * Cardinality({peer \in %s : peer = %s \/ %s})`, of.name(), self, p.exists(tla)),
		"Cardinality("+of.name()+")")
	who := fmt.Sprintf("%s and the peers for which %s contains %s are ", self, p.tla, say)
	a.params, a.word, a.say, a.cost = t.sorts[1:], word+"Majority", form{who + "a majority", who + "not a majority"}, 1
	a.element, a.kind = p.elem.typ, t.kind()
	majority := func(has func(unsafe.Pointer, []int) bool, args *[maxParams]int, at unsafe.Pointer, own []int) bool {
		copy(args[1:], own)
		count := 0
		for args[0] = 0; args[0] < of.size(); args[0]++ {
			if args[0] == args[1] || has(at, args[:]) {
				count++
			}
		}
		return 2*count > of.size()
	}
	plain, cached, buffer := p.has(t), p.hasCached(t), new([maxParams]int)
	a.cached = p.test(func(at unsafe.Pointer, own []int) bool { return majority(cached, buffer, at, own) })
	d.add(p, a, func(at unsafe.Pointer, own []int) bool { return majority(plain, new([maxParams]int), at, own) })
}
