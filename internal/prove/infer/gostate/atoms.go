package gostate

import (
	"cmp"
	"fmt"
	"math/bits"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Limits on the predicates that are derived.
const (
	maxParams      = 4
	maxConstants   = 16 // that one field is compared with
	maxComparisons = 60 // between two fields
)

// A form is a formula and its negation. In both, «k» stands for the k-th argument.
type form struct{ yes, no string }

func (f form) with(args []string, not bool) string {
	pairs := make([]string, 0, 2*len(args))
	for k, arg := range args {
		pairs = append(pairs, hole(k), arg)
	}
	if not {
		return strings.NewReplacer(pairs...).Replace(f.no)
	}
	return strings.NewReplacer(pairs...).Replace(f.yes)
}

func hole(k int) string { return "«" + strconv.Itoa(k) + "»" }

// An atom is a predicate of the state, with its text in Go, in TLA+ and in words.
type atom struct {
	params []*sort
	holds  func(s unsafe.Pointer, args []int) bool
	// cached, if not nil, is a faster holds for one goroutine and for states that never change.
	cached func(s unsafe.Pointer, args []int) bool
	// fixed, if not nil, splits holds for a place that is always at the same offset.
	fixed          *fixedTest
	code, tla, say form
	word           string // for the names of lemmas
	cost           int
	named          *machine.Predicate // if the author has supplied it
	// An atom about a growing set depends only on the elements of this type that match kind.
	element reflect.Type
	kind    pattern
}

// A fixedTest is a test of a place, which has the first n arguments.
type fixedTest struct {
	at   func(s unsafe.Pointer, args []int) unsafe.Pointer
	test func(at unsafe.Pointer, own []int) bool
	n    int
}

// A place is a part of the state, given the arguments of the functions and the positions on the way to it.
type place struct {
	*shape
	params []*sort
	// at returns nil if a position does not exist. An atom about the place is then false.
	at        func(s unsafe.Pointer, args []int) unsafe.Pointer
	code, tla string
	guards    []string // in Go, that the positions exist
	domains   []string // the same in TLA+
	word      string
	moves     bool // it is inside a list, so its offset or its existence depends on the state
}

func (p place) part(f *shape) place {
	outer, offset := p.at, f.field.Offset
	p.shape, p.code = f, p.code+"."+f.field.Name
	if !f.field.Anonymous || f.kind != record {
		p.tla = strings.TrimPrefix(p.tla+"."+machine.VariableName(f.field.Name), ".")
		p.word = camel(f.field.Name)
	}
	p.at = func(s unsafe.Pointer, args []int) unsafe.Pointer {
		if q := outer(s, args); q != nil {
			return unsafe.Add(q, offset)
		}
		return nil
	}
	return p
}

// element returns the place of an element, whose position is one more argument.
func (p place) element(by *sort) place {
	outer, list, n, k := p.at, p.shape, len(p.params), hole(len(p.params))
	method, shift := ".At(", int(by.low)-1
	if p.elem.scalar() || p.elem.kind == slice {
		method = ".Get("
	}
	guard := func(code, tla string) {
		p.guards, p.domains = append(slices.Clip(p.guards), code), append(slices.Clip(p.domains), tla)
	}
	switch p.kind {
	case function:
		p.code += method + k + ")"
	case array:
		if by.low < 0 {
			guard(k+" >= 0", k+" >= 0")
		}
		if by.high >= int64(p.typ.Len()) {
			guard(fmt.Sprint(k, " < ", p.typ.Len()), fmt.Sprint(k, " < ", p.typ.Len()))
		}
		p.code, shift = p.code+"["+k+"]", shift+1
	case slice:
		guard(fmt.Sprintf("%s >= 0 && %[1]s < len(%s)", k, p.code), k+` \in DOMAIN `+p.tla)
		p.code, shift = p.code+"["+k+"]", shift+1
	default:
		guard(fmt.Sprintf("%s >= 1 && %[1]s <= %s.Len()", k, p.code), k+` \in DOMAIN `+p.tla)
		p.code += method + k + ")"
	}
	p.moves = p.moves || list.kind != function && list.kind != array
	p.shape, p.params, p.tla = list.elem, append(slices.Clip(p.params), by), p.tla+"["+k+"]"
	p.at = func(s unsafe.Pointer, args []int) unsafe.Pointer {
		if q := outer(s, args); q != nil {
			if first, count := list.span(q); uint(args[n]+shift) < uint(count) {
				return list.nth(first, args[n]+shift)
			}
		}
		return nil
	}
	return p
}

// number returns the place as a Go expression of the type of its sort.
func (p place) number() string {
	if p.kind == integer && p.typ != sortType(p.typ) {
		return "int(" + p.code + ")"
	}
	return p.code
}

// A deriver collects the atoms of a state.
type deriver struct {
	sorts   sorts
	atoms   []atom
	numbers []place // the integers that vary
}

// add adds an atom about a place. Its parameters are those of the place, and then its own.
func (d *deriver) add(p place, a atom, test func(at unsafe.Pointer, own []int) bool) {
	a.params, a.word, a.holds = slices.Concat(p.params, a.params), cmp.Or(a.word, p.word), p.test(test)
	if !p.moves {
		a.fixed = &fixedTest{p.at, test, len(p.params)}
	}
	d.guarded(a, p.guards, p.domains)
}

// test turns a test of the place into one of the state.
func (p place) test(test func(at unsafe.Pointer, own []int) bool) func(unsafe.Pointer, []int) bool {
	n, at := len(p.params), p.at
	return func(s unsafe.Pointer, args []int) bool {
		q := at(s, args)
		return q != nil && test(q, args[n:])
	}
}

func (d *deriver) guarded(a atom, guards, domains []string) {
	if len(a.params) > maxParams || slices.ContainsFunc(a.params, func(s *sort) bool { return !s.usable() }) {
		return
	}
	if a.say == (form{}) {
		a.say = form{spoken.Replace(a.tla.yes), spoken.Replace(a.tla.no)}
	}
	if len(guards) > 0 {
		code := "(" + strings.Join(guards, " && ") + " && " + a.code.yes + ")"
		tla := "(" + strings.Join(domains, ` /\ `) + ` /\ ` + a.tla.yes + ")"
		a.code, a.tla = form{code, "!" + code}, form{tla, "~" + tla}
		if strings.Contains(tla, "DOMAIN") {
			a.say.no = "it is not the case that " + a.say.yes
		}
	}
	d.atoms = append(d.atoms, a)
}

var spoken = strings.NewReplacer(" # ", " != ", ` \in `, " is in ", ` \notin `, " is not in ")

// relation returns the texts of a comparison. The operator is one of ==, >= and >.
func relation(operator, left, right, tlaLeft, tlaRight string) atom {
	is := map[string][4]string{
		"==": {"==", "!=", "=", "#"}, ">=": {">=", "<", ">=", "<"}, ">": {">", "<=", ">", "<="},
	}[operator]
	return atom{
		code: form{left + " " + is[0] + " " + right, left + " " + is[1] + " " + right},
		tla:  form{tlaLeft + " " + is[2] + " " + tlaRight, tlaLeft + " " + is[3] + " " + tlaRight},
	}
}

func call(code string) form { return form{code, "!" + code} }

// constant returns a value of a scalar in Go, in TLA+, and as part of a name.
func (s *shape) constant(v int64) (code, tla, word string) {
	switch {
	case s.kind == text:
		return strconv.Quote(s.strings[v]), strconv.Quote(s.strings[v]), camel(s.strings[v])
	case s.kind == counter: // package spec has no constructor of one
		label := strconv.Quote(s.name(v))
		return "func() (pc spec.PC) { pc.Goto(" + label + "); return }()", label, camel(s.name(v))
	case s.enumeration() && s.name(v) != "":
		name := s.name(v)
		return fmt.Sprintf("%d /* %s */", v, plainWord(name)), strconv.Quote(name), camel(name)
	}
	return fmt.Sprint(v), fmt.Sprint(v), strings.Replace(fmt.Sprint(v), "-", "Minus", 1)
}

// derive adds the atoms about a place and its parts.
func (d *deriver) derive(p place) {
	if p.kind != record && p.tla == "" {
		p.code, p.tla, p.word = "(*s)", "state", "State"
	}
	own := hole(len(p.params))
	switch {
	case p.scalar() && len(p.values) < 2:
	case p.kind == boolean:
		d.add(p, atom{code: call(p.code), tla: form{p.tla, "~" + p.tla}, say: form{p.tla + " is true", p.tla + " is false"}},
			func(at unsafe.Pointer, _ []int) bool { return *(*bool)(at) })
	case p.kind == element:
		a := relation("==", p.code, own, p.tla, own)
		a.params = []*sort{d.sorts.of(p.index)}
		d.add(p, a, func(at unsafe.Pointer, i []int) bool { return int(*(*uint8)(at)) == i[0]+1 })
		if p.values[0] == 0 {
			d.add(p, atom{
				code: call("spec.None(" + p.code + ")"), tla: form{p.tla + " = Nil", p.tla + " # Nil"},
				say: form{p.tla + " is nil", p.tla + " is not nil"}, word: "No" + p.word,
			}, func(at unsafe.Pointer, _ []int) bool { return *(*uint8)(at) == 0 })
		}
	case p.kind == subset || p.kind == bitset:
		d.subset(p)
	case p.enumeration():
		d.constants(p, p.values, 0)
	case p.kind == integer:
		d.integer(p)
	case p.kind == record:
		for _, f := range p.fields {
			d.derive(p.part(f))
		}
	case p.kind == function:
		d.derive(p.element(d.sorts.of(p.index)))
	case p.used == 0:
	case p.kind == array:
		d.derive(p.element(d.sorts.positions(p.shape)))
	case p.kind <= vector:
		d.length(p)
		d.members(p)
		d.derive(p.element(d.sorts.positions(p.shape)))
	default:
		d.members(p)
	}
}

func (d *deriver) constants(p place, values []int64, cost int) {
	for _, v := range values[:min(len(values), maxConstants)] {
		code, tla, word := p.constant(v)
		a := relation("==", p.code, code, p.tla, tla)
		a.word, a.cost = p.word+word, cost
		if p.kind == counter && v == 0 { // the unused part of an array
			continue
		} else if p.kind == counter {
			a.code = call(p.code + ".Is(" + tla + ")")
		}
		d.add(p, a, func(at unsafe.Pointer, _ []int) bool { return p.value(at) == v })
	}
}

func (d *deriver) subset(p place) {
	own, of := hole(len(p.params)), d.sorts.of(plainInt)
	if p.kind == subset {
		of = d.sorts.of(p.index)
	}
	if of == nil {
		return
	}
	shift := int(of.low)
	if p.kind == subset {
		shift = 0
	}
	d.add(p, atom{
		params: []*sort{of}, code: call(p.code + ".Has(" + own + ")"),
		tla: form{own + ` \in ` + p.tla, own + ` \notin ` + p.tla},
	}, func(at unsafe.Pointer, i []int) bool { return i[0]+shift >= 0 && p.value(at)>>(i[0]+shift)&1 != 0 })
	empty := relation("==", p.code+".Len()", "0", p.tla, "{}")
	empty.say, empty.word, empty.cost = form{p.tla + " is empty", p.tla + " is not empty"}, "No"+p.word, 1
	d.add(p, empty, func(at unsafe.Pointer, _ []int) bool { return p.value(at) == 0 })
	if of.counted {
		a := relation(">", "2*"+p.code+".Len()", of.parameter()+".Len()",
			"2 * Cardinality("+p.tla+")", "Cardinality("+of.name()+")")
		a.say, a.word, a.cost = form{p.tla + " is a majority", p.tla + " is not a majority"}, p.word+"Majority", 1
		d.add(p, a, func(at unsafe.Pointer, _ []int) bool { return 2*bits.OnesCount64(uint64(p.value(at))) > of.size() })
	}
}

func (d *deriver) integer(p place) {
	of := d.sorts.of(p.typ)
	d.ordered(p, of, p.number(), p.tla, p.value)
	d.constants(p, p.values[:1], 1)
	if len(p.values) <= 5 { // it may be an enumeration without a String method
		d.constants(p, p.values[1:], 4)
	}
	d.numbers = append(d.numbers, p)
}

// ordered compares a number with a variable.
func (d *deriver) ordered(p place, of *sort, code, tla string, value func(unsafe.Pointer) int64) {
	own := hole(len(p.params))
	for k, operator := range []string{"==", ">=", ">"} {
		a := relation(operator, code, own, tla, own)
		a.params = []*sort{of}
		d.add(p, a, func(at unsafe.Pointer, i []int) bool { return compare(k, value(at), of.low+int64(i[0])) })
	}
}

func compare(operator int, x, y int64) bool {
	return operator == 0 && x == y || operator == 1 && x >= y || operator == 2 && x > y
}

func (d *deriver) length(p place) {
	code := p.code + ".Len()"
	if p.kind == slice {
		code = "len(" + p.code + ")"
	}
	p.word += "Length"
	d.ordered(p, d.sorts.of(plainInt), code, "Len("+p.tla+")", func(at unsafe.Pointer) int64 {
		_, n := p.span(at)
		return int64(n)
	})
}

// comparisons relates the integers of one type to each other.
func (d *deriver) comparisons() {
	limit := len(d.atoms) + maxComparisons
	for i, p := range d.numbers {
		for j, q := range d.numbers {
			n := len(p.params)
			if sortType(p.typ) != sortType(q.typ) || i == j && n == 0 || n+len(q.params) > 3 || len(d.atoms) >= limit {
				continue
			}
			var holes []string
			for k := range q.params {
				holes = append(holes, hole(n+k))
			}
			shift := func(texts ...string) (out []string) {
				for _, text := range texts {
					out = append(out, form{yes: text}.with(holes, false))
				}
				return out
			}
			for k, operator := range []string{"==", ">="} {
				if k == 0 && i > j {
					continue
				}
				a := relation(operator, p.number(), shift(q.number())[0], p.tla, shift(q.tla)[0])
				a.params, a.word = slices.Concat(p.params, q.params), p.word+[]string{"Is", "AtLeast"}[k]+q.word
				a.holds = func(s unsafe.Pointer, args []int) bool {
					x, y := p.at(s, args), q.at(s, args[n:])
					return x != nil && y != nil && compare(k, p.value(x), q.value(y))
				}
				d.guarded(a, slices.Concat(p.guards, shift(q.guards...)), slices.Concat(p.domains, shift(q.domains...)))
			}
		}
	}
}

// camel returns the ASCII letters and digits of a text, with each word capitalized.
func camel(text string) string {
	var out strings.Builder
	for _, word := range strings.FieldsFunc(text, func(r rune) bool { return !alphanumeric(r) }) {
		out.WriteString(strings.ToUpper(word[:1]) + word[1:])
	}
	return out.String()
}

func alphanumeric(r rune) bool {
	return r <= unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r))
}

// plainWord returns a text without the characters that could end a comment.
func plainWord(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !alphanumeric(r) }), " ")
}
