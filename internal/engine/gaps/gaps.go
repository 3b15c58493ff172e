// Package gaps reads and changes the distances between the counters of a state.
//
// The values that a state has of one counter type, together with zero, lie on a line. A gap is the distance between two
// neighbours on that line. Changing the widths of gaps keeps zero in place and preserves the order of all values.
package gaps

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"
)

// Counter declares that only the order of the values of an integer type matters, and their gaps up to Cap.
type Counter struct {
	Type reflect.Type
	Cap  int
}

// Name returns the name of the type.
func (c Counter) Name() string { return c.Type.Name() }

// Gap is the distance between two neighbouring values of a counter.
type Gap struct {
	Counter  int // its position in the list of counters
	Width    uint64
	Negative bool // it is below zero
}

// Validate returns an error unless the counters are distinct named integer types that occur in the state.
func Validate(state reflect.Type, counters []Counter) error {
	for k, c := range counters {
		switch {
		case c.Type == nil:
			return fmt.Errorf("counter %d of %d is the zero value; use spec.NewCounter", k+1, len(counters))
		case c.Type.PkgPath() == "":
			return fmt.Errorf("counter %s: expected a type of its own; declare one, such as \"type Token %[1]s\"", c.Type)
		case c.Cap < 1 || uint64(c.Cap) > limit(c.Type)/4:
			return fmt.Errorf("counter %s: the cap is %d; expected 1 to %d", c.Name(), c.Cap, limit(c.Type)/4)
		case slices.ContainsFunc(counters[:k], func(d Counter) bool { return d.Type == c.Type }):
			return fmt.Errorf("counter %s is declared twice", c.Name())
		case !Occurs(c.Type, state):
			return fmt.Errorf("counter %s: the state has no value of this type", c.Name())
		}
	}
	return nil
}

// Ruler measures and changes the gaps of one state after another, for one goroutine.
type Ruler struct {
	counters []Counter
	walker   *walker
	state    unsafe.Pointer
	// By counter, as positions on the line: the sorted values with zero, and what Set replaces them with.
	values, renamed [][]uint64
	gaps            []Gap
}

// NewRuler returns a ruler for states of a type. The counters must be valid.
func NewRuler(state reflect.Type, counters []Counter) *Ruler {
	return &Ruler{
		counters: counters, walker: newWalker(state, counters),
		values: make([][]uint64, len(counters)), renamed: make([][]uint64, len(counters)),
	}
}

// Measure returns the gaps of a state, counter by counter in ascending order. They are valid until the next call.
func (r *Ruler) Measure(state unsafe.Pointer) []Gap {
	r.state, r.gaps = state, r.gaps[:0]
	for k, c := range r.counters {
		r.values[k] = append(r.values[k][:0], zero(c.Type))
	}
	r.walker.walk(state, func(counter int, at uint64) uint64 {
		r.values[counter] = append(r.values[counter], at)
		return at
	})
	for k, c := range r.counters {
		slices.Sort(r.values[k])
		r.values[k] = slices.Compact(r.values[k])
		for i, at := range r.values[k][1:] {
			r.gaps = append(r.gaps, Gap{k, at - r.values[k][i], at <= zero(c.Type)})
		}
	}
	return r.gaps
}

// Set changes the state that was just measured so that it has the given gaps, which differ from its own in width only.
// Unless its type has references (codec.IsGraph), no two of its slices may share memory.
func (r *Ruler) Set(gaps []Gap) {
	for k, c := range r.counters {
		own, at := gaps[:len(r.values[k])-1], zero(c.Type)
		gaps = gaps[len(own):]
		for _, g := range own {
			if g.Negative {
				at -= g.Width
			}
		}
		r.renamed[k] = append(r.renamed[k][:0], at)
		for _, g := range own {
			at += g.Width
			r.renamed[k] = append(r.renamed[k], at)
		}
	}
	r.walker.walk(r.state, func(counter int, at uint64) uint64 {
		i, _ := slices.BinarySearch(r.values[counter], at)
		return r.renamed[counter][i]
	})
}

// Cap narrows the gaps of a state that exceed their cap.
func (r *Ruler) Cap(state unsafe.Pointer) {
	gaps, changed := r.Measure(state), false
	for i, g := range gaps {
		if most := uint64(r.counters[g.Counter].Cap); g.Width > most {
			gaps[i].Width, changed = most, true
		}
	}
	if changed {
		r.Set(gaps)
	}
}

// Capped reports whether a gap has reached its cap, and so stands for all wider ones.
func (r *Ruler) Capped(g Gap) bool { return g.Width >= uint64(r.counters[g.Counter].Cap) }

// Fits reports whether the values that have these gaps are well within the range of their types.
func (r *Ruler) Fits(gaps []Gap) bool {
	var sum uint64
	for i, g := range gaps {
		if i > 0 && (g.Counter != gaps[i-1].Counter || g.Negative != gaps[i-1].Negative) {
			sum = 0
		}
		if g.Width > limit(r.counters[g.Counter].Type)-sum {
			return false
		}
		sum += g.Width
	}
	return true
}

// Values returns the positions of the values that the state measured last has of a counter, in ascending order and with
// zero. Positions have the order and the distances of the values. They are valid until the next call of Measure.
func (r *Ruler) Values(counter int) []uint64 { return r.values[counter] }

// Leap looks for a value that the state measured last has of a counter, and that no increment or decrement up to the
// cap explains. before holds the positions that the previous state has.
func (r *Ruler) Leap(counter int, before []uint64) (value string, found bool) {
	c := r.counters[counter]
	all := slices.Concat(before, r.values[counter])
	slices.Sort(all)
	all = slices.Compact(all)
	for i, at := range all {
		if _, old := slices.BinarySearch(before, at); old || at == zero(c.Type) {
			continue
		}
		near := func(j int) bool { return max(all[j], at)-min(all[j], at) <= uint64(c.Cap) }
		known := func(j int) bool { return j >= 0 && j < len(all) && slices.Contains(before, all[j]) && near(j) }
		inner, outer := i-1, i+1
		if at < zero(c.Type) {
			inner, outer = outer, inner
		}
		if near(inner) || known(outer) {
			continue
		}
		if signed(c.Type) {
			return fmt.Sprint(int64(at - zero(c.Type))), true
		}
		return fmt.Sprint(at), true
	}
	return "", false
}

func signed(t reflect.Type) bool { return t.Kind() <= reflect.Int64 }

// zero returns the position of zero on the line of a type.
func zero(t reflect.Type) uint64 {
	if signed(t) {
		return 1 << 63
	}
	return 0
}

// limit returns the largest magnitude that is not near the end of a type's range.
func limit(t reflect.Type) uint64 {
	bits := t.Bits()
	if signed(t) {
		bits--
	}
	return 7<<(bits-3) - 1
}
