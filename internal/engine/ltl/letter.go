package ltl

// Letter is a set of atoms of any size. Equal sets are equal values.
type Letter struct {
	First uint64 // atoms 0 to 63, as bits
	More  string // the others, eight to a byte, without trailing zeros
}

// Has reports whether the atom is in the set.
func (l Letter) Has(atom int) bool {
	if atom < MaxAtoms {
		return l.First>>atom&1 != 0
	}
	atom -= MaxAtoms
	return atom/8 < len(l.More) && l.More[atom/8]>>(atom%8)&1 != 0
}

// With returns the set with one more atom.
func (l Letter) With(atom int) Letter {
	var b Speller
	b.Add(atom)
	return l.Union(b.Letter())
}

// Union returns the atoms that are in either set.
func (l Letter) Union(m Letter) Letter {
	if len(l.More) < len(m.More) {
		l, m = m, l
	}
	if l.First |= m.First; m.More != "" {
		more := []byte(l.More)
		for k := range len(m.More) {
			more[k] |= m.More[k]
		}
		l.More = string(more)
	}
	return l
}

// Speller builds letters, and allocates only for those that it has not built recently. The zero value is ready for
// use.
type Speller struct {
	first uint64
	more  []byte
	known map[string]string
}

// Add adds an atom to the letter that is being built.
func (s *Speller) Add(atom int) {
	if atom < MaxAtoms {
		s.first |= 1 << atom
		return
	}
	atom -= MaxAtoms
	for atom/8 >= len(s.more) {
		s.more = append(s.more, 0)
	}
	s.more[atom/8] |= 1 << (atom % 8)
}

// Letter returns the letter, and begins an empty one.
func (s *Speller) Letter() Letter {
	l := Letter{First: s.first}
	if len(s.more) > 0 {
		if l.More = s.known[string(s.more)]; l.More == "" {
			if s.known == nil || len(s.known) >= 1<<16 {
				s.known = map[string]string{}
			}
			l.More = string(s.more)
			s.known[l.More] = l.More
		}
	}
	s.first, s.more = 0, s.more[:0]
	return l
}

// Of reports whether a formula without temporal operators is true of a letter.
func (f *Formula) Of(l Letter) bool {
	switch f.Op {
	case Atom:
		return l.Has(f.Atom)
	case Not:
		return !f.L.Of(l)
	case And:
		return f.L.Of(l) && f.R.Of(l)
	case Or:
		return f.L.Of(l) || f.R.Of(l)
	}
	return true
}
