package ir

import (
	"math/big"
	"slices"
)

// Level tells what the value of an expression depends on.
type Level uint8

// The levels.
const (
	ConstantLevel Level = iota // nothing
	StateLevel                 // a state
	ActionLevel                // a step
	TemporalLevel              // a behavior
)

// String returns a noun phrase for an expression of the level.
func (l Level) String() string {
	return [...]string{"a constant expression", "a state expression", "an action", "a temporal formula"}[l]
}

// MaxLevel returns the highest level that argument i of the operator may have.
func (op Op) MaxLevel(i int) Level {
	switch op {
	case And, Or, Not, Implies, Equiv, If, Always, Eventually, LeadsTo:
		return TemporalLevel
	case Prime, Unchanged:
		return StateLevel
	case Square, Angle:
		if i == 1 {
			return StateLevel
		}
	}
	return ActionLevel
}

// VarSet is an immutable set of indexes of variables. The zero value is empty.
type VarSet struct{ bits *big.Int }

// Has reports whether the set contains the index.
func (s VarSet) Has(index int) bool { return s.bits != nil && s.bits.Bit(index) == 1 }

// Empty reports whether the set has no element.
func (s VarSet) Empty() bool { return s.bits == nil }

// Indexes returns the elements in ascending order.
func (s VarSet) Indexes() []int {
	var out []int
	for i := 0; s.bits != nil && i < s.bits.BitLen(); i++ {
		if s.Has(i) {
			out = append(out, i)
		}
	}
	return out
}

// Union returns the elements of both sets.
func (s VarSet) Union(t VarSet) VarSet {
	switch {
	case s.bits == nil:
		return t
	case t.bits == nil || s.bits == t.bits:
		return s
	}
	return VarSet{new(big.Int).Or(s.bits, t.bits)}
}

func (s VarSet) equal(t VarSet) bool {
	return s.bits == t.bits || s.bits != nil && t.bits != nil && s.bits.Cmp(t.bits) == 0
}

// Info describes what an expression depends on, through all the operators that it applies.
type Info struct {
	// Level is as SANY defines it, with free parameters taken as constants: c' is an action even if c is a constant.
	Level Level
	// Reads and Primed contain at least the variables whose current and next values matter. UNCHANGED x counts for
	// both. Variables primed under ENABLED count for neither.
	Reads, Primed VarSet
	// Free lists the parameters and bound identifiers of enclosing expressions that matter. It must not be modified.
	Free []Use
	// Volatile reports that an operator is applied for which Analysis.Volatile is true.
	Volatile bool
}

// Use tells how an expression uses a parameter.
type Use struct {
	Param         *Param
	Plain, Primed bool  // whether it is evaluated in the current state, and in the next one
	Raises        bool  // whether the level of the expression is at least that of the argument
	Max           Level // the highest level that the argument may have
}

// Constant reports whether the expression always has the same value.
func (n Info) Constant() bool { return n.Level == ConstantLevel && len(n.Free) == 0 && !n.Volatile }

// Use returns how p is used, and whether it is.
func (n Info) Use(p *Param) (Use, bool) {
	for _, u := range n.Free {
		if u.Param == p {
			return u, true
		}
	}
	return Use{Param: p, Max: TemporalLevel}, false
}

// add joins m to n.
func (n *Info) add(m Info) {
	n.Level = max(n.Level, m.Level)
	n.Reads, n.Primed = n.Reads.Union(m.Reads), n.Primed.Union(m.Primed)
	n.Volatile = n.Volatile || m.Volatile
	if len(n.Free) == 0 {
		n.Free = m.Free
		return
	}
	if len(m.Free) == 0 {
		return
	}
	n.Free = slices.Clone(n.Free)
	for _, u := range m.Free {
		i := slices.IndexFunc(n.Free, func(v Use) bool { return v.Param == u.Param })
		if i < 0 {
			n.Free = append(n.Free, u)
			continue
		}
		v := n.Free[i]
		n.Free[i] = Use{u.Param, u.Plain || v.Plain, u.Primed || v.Primed, u.Raises || v.Raises, min(u.Max, v.Max)}
	}
}

// through returns what n contributes to an expression that uses it as u says.
func (n Info) through(u Use) Info {
	out := Info{Volatile: n.Volatile}
	if u.Raises {
		out.Level = n.Level
		out.Primed = n.Primed
	}
	if u.Plain {
		out.Reads = n.Reads
	}
	if u.Primed {
		out.Primed = n.Primed.Union(n.Reads)
	}
	out.Free = slices.Clone(n.Free)
	for i, v := range out.Free {
		w := Use{v.Param, v.Plain && u.Plain, v.Primed && u.Raises || v.Plain && u.Primed, v.Raises && u.Raises, v.Max}
		if v.Raises {
			w.Max = min(v.Max, u.Max)
		}
		out.Free[i] = w
	}
	return out
}

func (n Info) without(params ...*Param) Info {
	bound := func(u Use) bool { return slices.Contains(params, u.Param) }
	if slices.ContainsFunc(n.Free, bound) {
		n.Free = slices.DeleteFunc(slices.Clone(n.Free), bound)
	}
	return n
}

func (n Info) equal(m Info) bool {
	return n.Level == m.Level && n.Volatile == m.Volatile && n.Reads.equal(m.Reads) && n.Primed.equal(m.Primed) &&
		slices.Equal(n.Free, m.Free)
}
