package value

import (
	"cmp"
	"math"
	"strings"
	"unsafe"
)

// atom is the object of a string or a model value.
type atom struct {
	header
	text  string
	rank  int  // the position in TLC's order, or unranked
	class byte // the type of a typed model value, such as 'A' for A_1; otherwise 0
}

const unranked = math.MaxInt

func (v Value) atom() *atom { return (*atom)(unsafe.Pointer(v.p)) }

// Names makes the strings and model values of one specification. It is immutable.
//
// TLC orders both by the time at which it first saw their text. Text that is computed during a search has no such
// time that is independent of scheduling, so it sorts after all listed text, by length and then by bytes.
type Names struct{ listed map[string]*[2]Value }

// NewNames returns the names that sort in the given order. Repeated names keep their first position.
func NewNames(order []string) *Names {
	n := &Names{listed: make(map[string]*[2]Value, len(order))}
	for rank, text := range order {
		if n.listed[text] == nil {
			n.listed[text] = &[2]Value{newAtom(KindString, text, rank), newAtom(KindModel, text, rank)}
		}
	}
	return n
}

// String returns a string.
func (n *Names) String(text string) Value {
	if pair := n.listed[text]; pair != nil {
		return pair[0]
	}
	return newAtom(KindString, text, unranked)
}

// Model returns a model value.
func (n *Names) Model(name string) Value {
	if pair := n.listed[name]; pair != nil {
		return pair[1]
	}
	return newAtom(KindModel, name, unranked)
}

func newAtom(kind Kind, text string, rank int) Value {
	a := &atom{header: header{kind: kind}, text: text, rank: rank}
	if kind == KindModel {
		a.flags = hasModel
		if len(text) > 2 && text[1] == '_' {
			a.class = text[0]
		}
	}
	hash := mix(uint64(kind) + keyFactor)
	for i := range len(text) {
		hash = mix(hash + uint64(text[i]))
	}
	return Value{&a.header, hash}
}

// Text returns the characters of a string or the name of a model value.
func (v Value) Text() string {
	if k := v.Kind(); k != KindString && k != KindModel {
		v.expected("a string")
	}
	return v.atom().text
}

func (a *atom) compare(b *atom) int {
	switch {
	case a.rank < b.rank:
		return -1
	case a.rank > b.rank:
		return 1
	case len(a.text) != len(b.text):
		return cmp.Compare(len(a.text), len(b.text))
	}
	return strings.Compare(a.text, b.text)
}
