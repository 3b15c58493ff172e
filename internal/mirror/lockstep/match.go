package lockstep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// matcher compares a state of the model, as a trace shows it, with states of the module. The model's value leads: each
// of its parts is looked up in the module. The zero value.Value stands for a part that the module does not have.
type matcher struct {
	module *Module
	atoms  *atoms
	root   *place
	err    error // the first *ConversionError

	state eval.State
	trial int   // counts the states that were tried
	keys  []key // of the functions around the current part
	sets  int   // around the current part
	// partners has, by the text of a set's member, the values that last matched.
	partners map[string]*pair
	// explanation is nil unless the comparison goes on after a difference, to list them all.
	explanation *explanation
	// spellings is nil unless states of the model are converted. It grows while learning is set.
	spellings *spellings
	learning  bool
}

// key selects a part of a Go value.
type key struct {
	machine.Value
	position, length int // in an array or a slice; both are 0 otherwise
}

func newMatcher(model, original *machine.Model, module *Module) *matcher {
	m := &matcher{
		module: module, atoms: newAtoms(model, module), root: &place{inherited: true}, partners: map[string]*pair{},
	}
	if original != nil {
		m.root.inherit(govalue.StateOf(original, value.NewNames(nil)), module)
	}
	return m
}

// fitting returns the candidates that equal the model's state.
func (m *matcher) fitting(ours machine.Value, candidates []eval.State) (all []eval.State) {
	for _, theirs := range candidates {
		if m.fits(ours, theirs) {
			all = append(all, theirs)
		}
	}
	return all
}

func (m *matcher) fits(ours machine.Value, theirs eval.State) bool {
	m.state = theirs
	m.trial++
	return m.match(m.root, &ours, value.Value{}) && m.err == nil
}

// match reports whether the comparison goes on: the values are equal, or their differences were listed.
func (m *matcher) match(at *place, ours *machine.Value, theirs value.Value) bool {
	ours = byLinkIf(ours, theirs)
	if m.explanation != nil && mirror.HasLinks(*ours) && !m.quietly(at, ours, theirs) {
		m.explanation.advice = mirror.LinksAdvice
		return m.differ(at, ours, theirs) // as a whole, since its messages may only be in another order
	}
	goOn := m.matchByKind(at, ours, theirs)
	if goOn && m.learning && !theirs.IsZero() {
		m.learn(at, ours, theirs)
	}
	return goOn
}

// byLinkIf returns a FIFO as a function from its links, if the module has a function that is no sequence for it.
func byLinkIf(ours *machine.Value, theirs value.Value) *machine.Value {
	if mirror.IsFIFO(*ours) && theirs.Kind() == value.KindFunc && !theirs.IsSeq() {
		return new(mirror.ByLink(*ours))
	}
	return ours
}

func (m *matcher) matchByKind(at *place, ours *machine.Value, theirs value.Value) bool {
	mayBeMap := ours.Kind == machine.FunctionValue || ours.Kind == machine.AtomValue && ours.Atom == nil
	if mayBeMap && theirs.Kind() == value.KindSet {
		ours = asSet(ours)
	}
	if ours.Kind == machine.AtomValue {
		return m.atoms.same(ours.Atom, theirs) || isNamed(ours, theirs) || m.differ(at, ours, theirs)
	}
	if isWord(theirs) && m.atoms.isNil(theirs) { // Go has the zero value in the place of Nil
		theirs = value.Value{}
	}
	kind := value.KindFunc
	if ours.Kind == machine.SetValue || ours.Kind == machine.BagValue && theirs.Kind() == value.KindSet {
		kind = value.KindSet
	}
	if !theirs.IsZero() && theirs.Kind() != kind {
		return m.differ(at, ours, theirs)
	}
	switch ours.Kind {
	case machine.RecordValue:
		return m.record(at, ours, theirs)
	case machine.SetValue, machine.BagValue:
		return m.collection(at, ours, theirs)
	}
	return m.function(at, ours, theirs)
}

// asSet returns the keys at which a function is true, since Go writes a set as a map[T]bool. A function with other
// values is returned as it is.
func asSet(f *machine.Value) *machine.Value {
	set := &machine.Value{Kind: machine.SetValue}
	for k := range f.Fields {
		key, part := entry(f, k)
		member, boolean := part.Atom.(bool)
		if !boolean {
			return f
		}
		if member {
			set.Elems = append(set.Elems, key)
		}
	}
	return set
}

// quietly matches without listing differences.
func (m *matcher) quietly(at *place, ours *machine.Value, theirs value.Value) bool {
	explanation := m.explanation
	m.explanation = nil
	equal := m.match(at, ours, theirs)
	m.explanation = explanation
	return equal
}

// record ignores the fields that only the module has: like its other variables, they may serve the proof alone.
func (m *matcher) record(at *place, ours *machine.Value, theirs value.Value) bool {
	for k := range ours.Fields {
		f := &ours.Fields[k]
		p := at.part(f.Name, m.module)
		p.keys, p.member = len(m.keys), m.sets > 0
		part := lookUp(theirs, func(key value.Value) bool { return isWord(key) && strings.EqualFold(key.Text(), f.Name) })
		if part.IsZero() && p.source != nil && !p.member {
			part = m.fromSource(p)
		}
		p.found = p.found || !part.IsZero()
		if !m.match(p, &f.Value, part) {
			return false
		}
	}
	return true
}

// fromSource returns the value of a field that the module keeps on its own: server[i].log is log[i].
func (m *matcher) fromSource(p *place) value.Value {
	if p.trial != m.trial {
		v, err := p.source(m.state)
		if err != nil {
			m.err = &ConversionError{fmt.Errorf("field %s: %w", p.Path, err)}
			return value.Value{}
		}
		p.value, p.trial = v, m.trial
	}
	v := p.value
	for k := range m.keys {
		v = m.apply(p, v, &m.keys[k])
	}
	return v
}

func lookUp(f value.Value, wanted func(key value.Value) bool) value.Value {
	if f.Kind() == value.KindFunc {
		for k, v := range f.Vals() {
			if wanted(f.KeyAt(k)) {
				return v
			}
		}
	}
	return value.Value{}
}

func (m *matcher) apply(at *place, f value.Value, k *key) value.Value {
	if n := m.position(at, f, k); n >= 0 {
		return f.Vals()[n]
	}
	return value.Value{}
}

// position returns where a function of the module has the value for a key, or -1.
func (m *matcher) position(at *place, f value.Value, k *key) int {
	if k.length > 0 && isSequence(f) && len(f.Vals()) == k.length { // Go counts from 0, and a sequence from 1
		return k.position
	}
	for n := 0; f.Kind() == value.KindFunc && n < len(f.Vals()); n++ {
		if m.quietly(at, &k.Value, f.KeyAt(n)) {
			return n
		}
	}
	return -1
}

func isSequence(v value.Value) bool { return v.Kind() == value.KindFunc && v.IsSeq() }

// function matches a function, an array or a sequence.
func (m *matcher) function(at *place, ours *machine.Value, theirs value.Value) bool {
	unmatched := 0
	if !theirs.IsZero() {
		unmatched = len(theirs.Vals())
		hasLength := ours.Kind == machine.SequenceValue || ours.Resizable && isSequence(theirs)
		if hasLength && len(ours.Elems) != unmatched {
			return m.differ(at, ours, theirs)
		}
		for k := 0; ours.GoMap && k < len(theirs.Vals()); k++ {
			if isZero(theirs.Vals()[k]) { // Go reads an absent key as the zero value
				unmatched--
			}
		}
	}
	for k := range len(ours.Fields) + len(ours.Elems) {
		selector, own := selectorOf(ours, k)
		m.keys = append(m.keys, selector)
		last := len(m.keys) - 1
		part := m.apply(at, theirs, &m.keys[last])
		goOn := m.match(at, own, part)
		m.keys = m.keys[:last]
		if !goOn {
			return false
		}
		if counted := ours.GoMap && isZero(part); !part.IsZero() && !counted {
			unmatched--
		}
	}
	return unmatched == 0 || m.differ(at, ours, theirs)
}

func selectorOf(f *machine.Value, k int) (selector key, part *machine.Value) {
	if selector.Value, part = entry(f, k); f.Kind == machine.ArrayValue {
		selector.position, selector.length = k, len(f.Elems)
	}
	return selector, part
}

func entry(f *machine.Value, k int) (key machine.Value, part *machine.Value) {
	switch {
	case f.Kind == machine.SequenceValue:
		return machine.Value{Atom: int64(k + 1)}, &f.Elems[k]
	case f.Kind == machine.ArrayValue:
		return machine.Value{Atom: int64(k)}, &f.Elems[k]
	case f.Keys != nil:
		return f.Keys[k], &f.Fields[k].Value
	}
	return machine.Value{Atom: f.Fields[k].Name}, &f.Fields[k].Value
}

// members lists the members of a set, or those of a bag with their repetitions.
func members(v value.Value) (all []value.Value) {
	if v.IsZero() {
		return nil
	}
	if v.Kind() == value.KindSet {
		return slices.Clone(v.Elems())
	}
	for k, copies := range v.Vals() {
		for n := int64(0); copies.IsInt() && n < copies.Int(); n++ {
			all = append(all, v.KeyAt(k))
		}
	}
	return all
}

// collection pairs the members of two sets or bags.
func (m *matcher) collection(at *place, ours *machine.Value, theirs value.Value) bool {
	m.sets++
	defer func() { m.sets-- }()
	left := members(theirs)
	var unpaired []*machine.Value
	for k := range ours.Elems {
		if partner := m.partner(at, &ours.Elems[k], left); partner >= 0 {
			left = slices.Delete(left, partner, partner+1)
			continue
		}
		if m.explanation == nil {
			return false
		}
		unpaired = append(unpaired, &ours.Elems[k])
	}
	if ours.Kind == machine.SetValue { // members may differ in a field that only the module has
		left = slices.DeleteFunc(left, func(v value.Value) bool {
			return slices.ContainsFunc(ours.Elems, func(own machine.Value) bool { return m.quietly(at, &own, v) })
		})
	}
	return len(unpaired)+len(left) == 0 || m.differInMembers(at, unpaired, left)
}

// pair is two members of a field that match. That depends on nothing else in their states.
type pair struct {
	at     *place
	ours   []machine.Field
	theirs value.Value
}

// is reports whether these are the same members again. Views share their fields only if they are of the same message.
func (p *pair) is(at *place, ours *machine.Value, theirs value.Value) bool {
	sameView := len(ours.Fields) > 0 && len(ours.Fields) == len(p.ours) && &ours.Fields[0] == &p.ours[0]
	return p.at == at && sameView && value.Same(theirs, p.theirs)
}

func (m *matcher) partner(at *place, ours *machine.Value, among []value.Value) int {
	if last := m.partners[ours.Text]; last != nil {
		hash := last.theirs.Hash()
		k := slices.IndexFunc(among, func(v value.Value) bool { return v.Hash() == hash })
		if k >= 0 && (last.is(at, ours, among[k]) || m.quietly(at, ours, among[k])) {
			return k
		}
	}
	k := slices.IndexFunc(among, func(v value.Value) bool { return m.quietly(at, ours, v) })
	if k >= 0 {
		m.partners[ours.Text] = &pair{at, ours.Fields, among[k]}
	}
	return k
}
