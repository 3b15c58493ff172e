package lockstep

// This file converts a state of the model to the module's, which is the reverse of what the walks do. It imitates how
// the module has spelled other states. That is a guess, so the matcher has the last word.

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// spellings has the values of the module that have matched those of the model.
type spellings struct {
	values  map[spelling]value.Value
	words   map[string]value.Value // by their lower case
	surplus map[*place]bool        // the module's records have further fields here, or further within
	// mirrored has the variables that hold a field of the model, and nothing else.
	mirrored map[*ir.Var]bool
}

// spelling names a value of the model at a place. Without a key, it stands for any value of its kind and depth.
type spelling struct {
	at    *place
	kind  machine.ValueKind
	depth int
	key   string
}

func (m *matcher) spellingOf(at *place, ours *machine.Value) (exact, alike spelling) {
	alike = spelling{at: at, kind: ours.Kind, depth: len(m.keys) + m.sets}
	exact = alike
	exact.key = ours.Key()
	return exact, alike
}

// learn records a pair of equal values.
func (m *matcher) learn(at *place, ours *machine.Value, theirs value.Value) {
	s := m.spellings
	exact, alike := m.spellingOf(at, ours)
	s.values[exact] = theirs
	if old := s.values[alike]; old.IsZero() || isZero(old) && !isZero(theirs) { // Nil and <<>> say little of the form
		s.values[alike] = theirs
	}
	if isWord(theirs) {
		s.words[strings.ToLower(theirs.Text())] = theirs
	}
	for k := 0; ours.Kind == machine.RecordValue && theirs.Kind() == value.KindFunc && k < len(theirs.Vals()); k++ {
		for p := at; p != nil && fieldNamed(ours, theirs.KeyAt(k)) == nil; p = p.parent {
			s.surplus[p] = true
		}
	}
}

func fieldNamed(record *machine.Value, name value.Value) *machine.Field {
	for k, f := range record.Fields {
		if isWord(name) && strings.EqualFold(f.Name, name.Text()) {
			return &record.Fields[k]
		}
	}
	return nil
}

// convert returns the module's state that equals one of the model, or nil. The variables that the model lacks keep the
// values that they have in base.
func (m *matcher) convert(ours machine.Value, base eval.State) eval.State {
	state := slices.Clone(base)
	failed := value.Try(func() { m.assign(m.root, &ours, state) }) != nil
	m.keys, m.sets, m.err = nil, 0, nil
	if failed || !m.fits(ours, state) {
		return nil
	}
	return state
}

// assign sets the variables that hold the fields within ours: server[i].log may be log[i].
func (m *matcher) assign(at *place, ours *machine.Value, state eval.State) {
	if ours.Kind != machine.RecordValue {
		m.eachEntry(ours, func(_, part *machine.Value) { m.assign(at, part, state) })
		return
	}
	for k, f := range ours.Fields {
		p, part := at.part(f.Name, m.module), &ours.Fields[k].Value
		if v := m.module.variable(f.Name); v != nil && !m.module.Converts(f.Name) {
			state[v.Index] = m.replace(p, state[v.Index], slices.Clone(m.keys), m.spell(p, part))
			m.spellings.mirrored[v] = !m.spellings.surplus[p]
		} else {
			m.assign(p, part, state)
		}
	}
}

func (m *matcher) eachEntry(f *machine.Value, visit func(argument, part *machine.Value)) {
	for k := range len(f.Fields) + len(f.Elems) {
		selector, part := selectorOf(f, k)
		m.keys = append(m.keys, selector)
		visit(&selector.Value, part)
		m.keys = m.keys[:len(m.keys)-1]
	}
}

// replace returns f with x at the end of a path of keys, or f itself if it lacks that path.
func (m *matcher) replace(at *place, f value.Value, keys []key, x value.Value) value.Value {
	if len(keys) == 0 {
		return x
	}
	k := m.position(at, f, &keys[0])
	if k < 0 {
		return f
	}
	return f.Replace(k, m.replace(at, f.Vals()[k], keys[1:], x))
}

// spell returns the value that probably mirrors ours. It fails if the module has had no such value at that place.
func (m *matcher) spell(at *place, ours *machine.Value) value.Value {
	if links := (spelling{at: at, kind: machine.FunctionValue, depth: len(m.keys) + m.sets}); mirror.IsFIFO(*ours) {
		ours = byLinkIf(ours, m.spellings.values[links])
	}
	exact, alike := m.spellingOf(at, ours)
	if known, ok := m.spellings.values[exact]; ok {
		return known
	}
	like := m.spellings.values[alike]
	switch {
	case like.IsZero():
		value.Fail("no example")
	case ours.Kind == machine.AtomValue:
		return m.spellAtom(ours, like)
	case ours.Kind == machine.RecordValue:
		for k := range like.Vals() {
			if f := fieldNamed(ours, like.KeyAt(k)); f != nil {
				like = like.Replace(k, m.spell(at.part(f.Name, m.module), &f.Value))
			}
		}
		return like
	case like.Kind() == value.KindSet && ours.Kind == machine.FunctionValue:
		return m.spellMembers(at, asSet(ours), like)
	case ours.Kind == machine.SetValue || ours.Kind == machine.BagValue:
		return m.spellMembers(at, ours, like)
	}
	return m.spellFunction(at, ours, like)
}

func (m *matcher) spellAtom(ours *machine.Value, like value.Value) value.Value {
	if literal := govalue.Of(*ours, m.module.names); !isWord(literal) && (!isWord(like) || isZero(like)) {
		return literal
	}
	word, known := m.spellings.words[strings.ToLower(ours.String())]
	if !known { // no action of the module has this word, so it is outside the module's types
		value.Fail("no such word")
	}
	return word
}

func (m *matcher) spellMembers(at *place, ours *machine.Value, like value.Value) value.Value {
	m.sets++
	var all []value.Value
	for k := range ours.Elems {
		all = append(all, m.spell(at, &ours.Elems[k]))
	}
	m.sets--
	if like.Kind() == value.KindSet {
		return value.Set(all...).Norm()
	}
	return govalue.Bag(all)
}

func (m *matcher) spellFunction(at *place, ours *machine.Value, like value.Value) value.Value {
	var keys, parts []value.Value
	listed := isSequence(like) && ours.Kind != machine.FunctionValue
	m.eachEntry(ours, func(argument, part *machine.Value) {
		if parts = append(parts, m.spell(at, part)); !listed {
			keys = append(keys, m.spell(at, argument))
		}
	})
	if listed {
		return value.Tuple(parts...)
	}
	f := value.FromPairs(keys, parts)
	if zero := slices.IndexFunc(like.Vals(), isZero); ours.GoMap && zero >= 0 { // the module has every key
		f = value.Merge(f, value.Func(like.Domain(), slices.Repeat(like.Vals()[zero:zero+1], len(like.Vals()))...))
	}
	return f
}
