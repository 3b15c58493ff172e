package question

// This file finds the numbers that an expression compares with a variable or uses as an index, and watches whether a
// search gets that far. A search that never has term 5 says nothing about a leader of term 5.

import (
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// quantity is a number that each value at one place in the state has.
type quantity struct {
	place   *govalue.Type
	measure measure
}

// measure is a kind of quantity. Its text precedes the path of the place.
type measure string

const (
	ownValue  measure = ""
	size      measure = "the size of "
	lastIndex measure = "the highest index of "
)

// mentions is what the typer learns about numbers. Each numeral has a type of its own, and so has each place in the
// state, so types carry both through definitions and quantifiers.
type mentions struct {
	numerals map[*govalue.Type]int           // of a range, the greatest
	sizes    map[*govalue.Type]*govalue.Type // the collection of which a number is the size
	needed   map[quantity]int                // the greatest value that matters
}

func newMentions() *mentions {
	return &mentions{
		numerals: map[*govalue.Type]int{}, sizes: map[*govalue.Type]*govalue.Type{}, needed: map[quantity]int{},
	}
}

// numeral returns the type of a number that is written out.
func (m *mentions) numeral(n int64) *govalue.Type {
	of := number()
	m.numerals[of] = int(n)
	return of
}

// applied takes note of an operator of a standard module, whose result has the given type.
func (m *mentions) applied(operator string, args []*govalue.Type, result *govalue.Type) {
	switch operator {
	case "Len", "Cardinality":
		m.sizes[result] = args[0]
	case "..":
		if last, ok := m.numerals[args[1]]; ok {
			m.numerals[result.Elem] = last
		}
	case "<", ">=", `\geq`: // x < 5 changes its value when x is 5, and 5 < x when x is 6
		m.relate(args[0], args[1], 0)
		m.relate(args[1], args[0], 1)
	case ">", "<=", "=<", `\leq`:
		m.relate(args[0], args[1], 1)
		m.relate(args[1], args[0], 0)
	}
}

// equated takes note of a test for equality. Either type may be nil.
func (m *mentions) equated(a, b *govalue.Type) {
	m.relate(a, b, 0)
	m.relate(b, a, 0)
}

// relate notes that a variable must reach the numerals of a constant, plus an excess.
func (m *mentions) relate(variable, constant *govalue.Type, excess int) {
	if variable == nil || constant == nil {
		return
	}
	if collection, ok := m.sizes[variable]; ok {
		m.need(quantity{collection, size}, constant, excess)
		return
	}
	m.need(quantity{variable, ownValue}, constant, excess)
	for _, member := range constant.Members {
		m.relate(variable.Elem.Shape(), member, 0)
	}
	for _, f := range constant.Fields {
		m.relate(variable.Field(f.Name).Shape(), f.Type, 0)
	}
}

// indexed takes note of collection[index].
func (m *mentions) indexed(collection, index *govalue.Type) {
	switch collection.Kind {
	case machine.SequenceValue:
		m.need(quantity{collection, size}, index, 0)
	case machine.ArrayValue:
		m.need(quantity{collection, lastIndex}, index, 0)
	default:
		m.relate(collection.Key.Shape(), index, 0)
	}
}

func (m *mentions) need(q quantity, numeral *govalue.Type, excess int) {
	if n, ok := m.numerals[numeral]; ok && n+excess > 0 {
		m.needed[q] = max(m.needed[q], n+excess)
	}
}

// gauges record how far the quantities of an expression get in the states on which it is evaluated.
type gauges struct {
	allReached atomic.Bool
	lock       sync.Mutex
	all, short []*gauge // short has those that have not reached their number
}

type gauge struct {
	quantity
	answer.Number        // Of is empty until a state has the place
	unused        uint64 // of an array, the hash of its last element in the first state
	beyondArray   bool   // the array is too short for the number
}

// watch sets up a gauge for each needed quantity that is part of the state.
func (g *gauges) watch(x *expression) {
	var add func(place *govalue.Type)
	add = func(place *govalue.Type) {
		for _, m := range []measure{ownValue, size, lastIndex} {
			if n, ok := x.numbers.needed[quantity{place, m}]; ok {
				g.all = append(g.all, &gauge{quantity: quantity{place, m}, Number: answer.Number{Named: n}})
			}
		}
		for _, shape := range place.Shapes {
			shape.Walk(add)
		}
	}
	x.state.Walk(add)
	g.short = slices.Clone(g.all)
	g.allReached.Store(len(g.short) == 0)
}

// observe takes note of a state, as x.values returns it.
func (g *gauges) observe(x *expression, state eval.State) {
	if state == nil || g.allReached.Load() {
		return
	}
	g.lock.Lock()
	defer g.lock.Unlock()
	for k, f := range x.variables {
		g.visit(f.Name, f.Type, state[k])
	}
	g.short = slices.DeleteFunc(g.short, func(s *gauge) bool { return s.Reached >= s.Named })
	g.allReached.Store(len(g.short) == 0)
}

// visit measures a value and its parts. The parts of all nodes share a path, such as server.currentTerm.
func (g *gauges) visit(path string, t *govalue.Type, v value.Value) {
	if t = t.Shape(); t == nil {
		return
	}
	for _, s := range g.short {
		if s.place == t {
			s.record(path, v)
		}
	}
	switch v.Kind() {
	case value.KindSet:
		for _, member := range v.Elems() {
			g.visit(path, t.Elem, member)
		}
	case value.KindFunc:
		for k, part := range v.Vals() {
			switch key := v.KeyAt(k); t.Kind {
			case machine.RecordValue:
				g.visit(path+"."+key.Text(), t.Field(key.Text()), part)
			case machine.BagValue:
				g.visit(path, t.Elem, key)
			default:
				g.visit("an index of "+path, t.Key, key)
				g.visit(path, t.Elem, part)
			}
		}
	}
}

func (s *gauge) record(path string, v value.Value) {
	var n int
	switch kind := v.Kind(); {
	case s.measure == ownValue && v.IsInt():
		n = int(v.Int())
	case s.measure == size && kind == value.KindSet:
		n = len(v.Elems())
	case s.measure == size && kind == value.KindFunc:
		n = len(v.Vals())
	case s.measure == lastIndex && kind == value.KindFunc:
		n = s.lastUsed(v.Vals())
	default: // such as nil
		return
	}
	if s.Of == "" {
		s.Of, s.Reached = string(s.measure)+path, n
	}
	s.Reached = max(s.Reached, n)
}

// lastUsed returns the last index of a slice. An array has room for the model's largest constants, so the elements at
// its end that look as the last one did at first do not count.
func (s *gauge) lastUsed(elements []value.Value) int {
	last := len(elements) - 1
	if !s.place.Fixed() || last < 0 {
		return last
	}
	if s.Of == "" {
		s.unused, s.beyondArray = elements[last].Hash(), s.Named > last
	}
	for last >= 0 && elements[last].Hash() == s.unused {
		last--
	}
	return last
}

// excuse reports whether an index beyond an array explains why the expression had no value, and records that.
func (g *gauges) excuse() (excused bool) {
	g.lock.Lock()
	defer g.lock.Unlock()
	for _, s := range g.short {
		s.Missing = s.beyondArray
		excused = excused || s.Missing
	}
	return excused
}

func (g *gauges) outOfRange() (numbers []answer.Number) {
	g.lock.Lock()
	defer g.lock.Unlock()
	for _, s := range g.short {
		if s.Of != "" {
			numbers = append(numbers, s.Number)
		}
	}
	return numbers
}

// reached returns the greatest value that was seen of the named quantity.
func (g *gauges) reached(of string) int {
	g.lock.Lock()
	defer g.lock.Unlock()
	for _, s := range g.all {
		if s.Of == of {
			return s.Reached
		}
	}
	return math.MinInt
}
