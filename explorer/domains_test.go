package explorer_test

import (
	"iter"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type gallery struct{ spec.Index }

// pew is a state that mentions peers wherever a state can.
type pew struct {
	Seats  spec.Fn[peer, uint8, [4]uint8]
	First  peer
	Hall   gallery
	Guests spec.Subset[peer]
	Rows   spec.Seq[spec.Fn[peer, uint8, [4]uint8]]
	Bench  spec.Vec[spec.Fn[peer, uint8, [4]uint8], [2]spec.Fn[peer, uint8, [4]uint8]]
}

// A state that has something to do with an element beyond the declared domain is refused, wherever it comes from: the encoding would
// lose the values of functions, and symmetry take one element for another.
func TestNothingBeyondTheDomain(t *testing.T) {
	two, halls := spec.NewDomain[peer](2), spec.NewDomain[gallery](2)
	var last peer
	for p := range spec.NewDomain[peer](4).All() {
		last = p
	}
	var seats spec.Fn[peer, uint8, [4]uint8]
	seats.Set(last, 1)
	for name, put := range map[string]func(*pew){
		"a function":               func(s *pew) { s.Seats = seats },
		"an element":               func(s *pew) { s.First = last },
		"a subset":                 func(s *pew) { s.Guests.Add(last) },
		"a function in a sequence": func(s *pew) { s.Rows.Append(seats) },
		"a function in a vector":   func(s *pew) { s.Bench.Append(seats) },
	} {
		var full pew
		put(&full)
		for from, init := range map[string]iter.Seq[pew]{"Init": spec.Only(full), "an action": spec.Only(pew{})} {
			for _, symmetry := range [][]spec.AnyDomain{nil, {two}, {two, halls}} {
				m := spec.Model[pew]{
					Name: "pew", Domains: []spec.AnyDomain{two, halls}, Symmetry: symmetry, Init: init, AllowDeadlock: true,
					Actions: []spec.Action[pew]{spec.Do("Sit", func(s *pew) bool { *s = full; return true })},
				}
				if _, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err == nil ||
					!strings.Contains(err.Error(), "produced an invalid state") {
					t.Errorf("%s from %s, symmetry over %d domains: error %v, want that it is no state", name, from, len(symmetry), err)
				}
			}
		}
	}
}

// page is an element with parts that a state may leave out: what a function has beyond the domain, and a vector beyond its length.
type page struct {
	By    spec.Fn[peer, uint8, [4]uint8]
	Notes spec.Vec[uint8, [4]uint8]
	First peer
	Size  uint16
}

type book struct{ Pages spec.Vec[page, [2]page] }

// books writes up to four pages, in a vector that has room for two.
func books() spec.Model[book] {
	two := spec.NewDomain[peer](2)
	return spec.Model[book]{
		Name: "books", Domains: []spec.AnyDomain{two}, Init: spec.Only(book{}), AllowDeadlock: true,
		Actions: []spec.Action[book]{spec.ForAll("Write", two.All(), func(s *book, p peer) bool {
			if s.Pages.Len() == 4 {
				return false
			}
			s.Pages.Grow(page{First: p})
			return true
		})},
	}
}

// Sequences longer than their arrays stay apart, and can be mapped to an abstract model.
func TestLongSequencesOfPartialValues(t *testing.T) {
	m := books()
	m.Properties = []spec.Property[book]{spec.Refines("Same", books(), func(s *book) book { return *s })}
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != explorer.Holds || r.Distinct != 1+2+4+8+16 {
		t.Errorf("%s, %d states, want holds and 31", r.Verdict, r.Distinct)
	}
}

// An abstract model with fewer elements than the mapping mentions says nothing of the others.
func TestMappingBeyondTheAbstractDomain(t *testing.T) {
	model := func(peers int, step func(s *pew, p peer) bool) spec.Model[pew] {
		d := spec.NewDomain[peer](peers)
		return spec.Model[pew]{
			Name: "pews", Domains: []spec.AnyDomain{d, spec.NewDomain[gallery](1)}, Init: spec.Only(pew{}), AllowDeadlock: true,
			Actions: []spec.Action[pew]{spec.ForAll("Sit", d.All(), step)},
		}
	}
	m := model(3, func(s *pew, p peer) bool {
		if spec.Name("", p) != "3" {
			return false
		}
		s.Seats.Set(p, 7)
		return true
	})
	none := model(2, func(*pew, peer) bool { return false })
	m.Properties = []spec.Property[pew]{spec.Refines("Empty", none, func(s *pew) pew { return *s })}
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err == nil || !strings.Contains(err.Error(), "beyond the declared domain") {
		t.Errorf("%+v, error %v, want that the mapping returned no state", r, err)
	}
}
