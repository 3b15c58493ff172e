package lockstep

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// atoms compares the values without parts, which Go and TLA+ spell differently.
type atoms struct {
	numbers  map[string]int64 // that may stand for a word: the position in an enumeration, or the number of a node
	zeros    map[string]bool  // the words for zero values
	elements []string         // of the index types
}

func newAtoms(model *machine.Model, module *Module) *atoms {
	a := &atoms{numbers: map[string]int64{}, zeros: map[string]bool{"": true, "0": true, "none": true}}
	govalue.StateOf(model, value.NewNames(nil)).Walk(func(t *govalue.Type) {
		for k, word := range t.Words {
			a.numbers[word] = int64(k)
			a.zeros[word] = a.zeros[word] || k == 0
		}
	})
	for _, d := range model.Domains {
		first := module.firstNumber(d.Type.Name())
		for k := range d.Size {
			word := model.View(codec.IndexOf(d.Type, k+1)).String()
			a.elements = append(a.elements, word)
			a.numbers[word] = first + int64(k)
			a.zeros[word] = false
		}
	}
	return a
}

// firstNumber returns the number from which the module counts the elements of a set.
func (m *Module) firstNumber(set string) int64 {
	if defined := m.defined(set); defined != nil && m.initial != nil {
		v, err := defined(m.initial[0])
		isZero := func(x value.Value) bool { return value.Same(x, value.Int(0)) }
		if err == nil && v.Kind() == value.KindSet && !v.IsLazy() && slices.ContainsFunc(v.Elems(), isZero) {
			return 0
		}
	}
	return 1
}

func isWord(v value.Value) bool { return v.Kind() == value.KindString || v.Kind() == value.KindModel }

// isNamed reports whether a value of the module is the name that a number has in the model's source.
func isNamed(ours *machine.Value, theirs value.Value) bool {
	return ours.Constant != "" && isWord(theirs) && strings.EqualFold(ours.Constant, theirs.Text())
}

// isZero reports whether a value of the module mirrors the zero value of a Go type.
func isZero(v value.Value) bool {
	switch {
	case isWord(v):
		return mirror.MeansNothing(v.Text())
	case v.Kind() == value.KindSet:
		return len(v.Elems()) == 0
	case v.Kind() == value.KindFunc:
		isRecord := len(v.Vals()) > 0 && v.KeyAt(0).Kind() == value.KindString
		nonzero := func(x value.Value) bool { return !isZero(x) }
		return len(v.Vals()) == 0 || isRecord && !slices.ContainsFunc(v.Vals(), nonzero)
	}
	return v.Kind() == value.KindBool && !v.Bool() || v.IsInt() && v.Int() == 0
}

// same compares an atom of the model with a value of the module. If the module has none, the atom must be zero: a Go
// struct has the fields of all types of message, and an array has room for the largest constants.
func (a *atoms) same(ours any, theirs value.Value) bool {
	absent := theirs.IsZero()
	switch ours := ours.(type) {
	case bool:
		return absent && !ours || theirs.Kind() == value.KindBool && theirs.Bool() == ours
	case int64:
		return absent && ours == 0 || theirs.IsInt() && theirs.Int() == ours
	case uint64:
		return absent && ours == 0 || theirs.IsInt() && theirs.Int() == int64(ours)
	case string:
		return absent && a.zeros[ours] || a.sameWord(ours, theirs) || ours == "" && isWord(theirs) && isZero(theirs)
	}
	return absent || a.isNil(theirs)
}

func (a *atoms) sameWord(word string, theirs value.Value) bool {
	if !theirs.IsInt() {
		return isWord(theirs) && strings.EqualFold(word, theirs.Text())
	}
	if n, known := a.numbers[word]; known {
		return n == theirs.Int()
	}
	return word == strconv.FormatInt(theirs.Int(), 10)
}

// isNil reports whether a value can stand for nil: it is an atom, but no element.
func (a *atoms) isNil(v value.Value) bool {
	element := slices.ContainsFunc(a.elements, func(word string) bool { return a.sameWord(word, v) })
	return (isWord(v) || v.IsInt()) && !element
}
