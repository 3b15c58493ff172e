package ir

import (
	"math/big"
	"slices"
)

// Analysis computes and remembers the Info of expressions. Create it after the configuration has been bound, because
// overrides change the answers. The zero value is ready to use. It is not safe for concurrent use.
type Analysis struct {
	// Volatile, if it is set, tells which library operators have effects or results that vary between calls.
	Volatile func(*Def) bool
	// Stateful, if it is set, tells which library operators count as state functions.
	Stateful func(*Def) bool

	exprs map[Expr]Info
	defs  map[*Def]*summary

	// Recursive definitions are summarized in rounds, until nothing changes.
	round           int
	open            []*summary
	cyclic, changed bool
}

type summary struct {
	info         Info
	round        int
	active, done bool
}

// Level returns the level of e.
func (a *Analysis) Level(e Expr) Level { return a.Info(e).Level }

// Info returns what e depends on.
func (a *Analysis) Info(e Expr) Info {
	if len(a.open) > 0 {
		return a.compute(e)
	}
	n, known := a.exprs[e]
	if !known {
		if a.exprs == nil {
			a.exprs = map[Expr]Info{}
		}
		n = a.compute(e)
		a.exprs[e] = n
	}
	return n
}

// Def returns the Info of the body of d, in which the parameters of d are free. A library operator and a constant
// without a value are taken to use all their parameters.
func (a *Analysis) Def(d *Def) Info {
	s := a.defs[d]
	if s != nil && s.done {
		return s.info
	}
	outermost := len(a.open) == 0
	if s == nil {
		if a.defs == nil {
			a.defs = map[*Def]*summary{}
		}
		s = &summary{}
		a.defs[d] = s
		a.open = append(a.open, s)
	}
	if !outermost {
		a.summarize(d, s)
		return s.info
	}
	for again := true; again; again = a.cyclic && a.changed {
		a.round++
		a.cyclic, a.changed = false, false
		a.summarize(d, s)
	}
	for _, s := range a.open {
		s.done = true
	}
	a.open = a.open[:0]
	return s.info
}

func (a *Analysis) summarize(d *Def, s *summary) {
	if s.round == a.round {
		a.cyclic = a.cyclic || s.active
		return
	}
	s.round, s.active = a.round, true
	n := s.info
	n.add(a.Info(d.Body))
	if d.Library || d.Body == nil {
		m := Info{Volatile: d.Library && a.Volatile != nil && a.Volatile(d)}
		if d.Library && a.Stateful != nil && a.Stateful(d) {
			m.Level = StateLevel
		}
		for _, p := range d.Params {
			m.Free = append(m.Free, plain(p, TemporalLevel))
		}
		n.add(m)
	}
	a.changed = a.changed || !n.equal(s.info)
	s.info, s.active = n, false
}

func plain(p *Param, limit Level) Use { return Use{Param: p, Plain: true, Raises: true, Max: limit} }

func (a *Analysis) compute(e Expr) (n Info) {
	switch e := e.(type) {
	case *VarRef:
		n.Level = StateLevel
		if i := e.Var.Index; i >= 0 {
			n.Reads = VarSet{new(big.Int).SetBit(new(big.Int), i, 1)}
		}
	case *Mapped:
		n = a.Info(e.Expr).through(plain(nil, StateLevel))
	case *ParamRef:
		n.Free = []Use{plain(e.Param, TemporalLevel)}
		for _, x := range e.Args {
			n.add(a.Info(x))
		}
	case *Apply:
		n = a.apply(e)
	case *Operator:
		n = a.Def(e.Def).without(e.Def.Params...)
	case *Builtin:
		n = a.builtin(e)
	case *Binder:
		n = a.Info(e.Body)
		if e.Kind != ForAll && e.Kind != Exists && e.Kind != Function {
			n = n.through(plain(nil, ActionLevel))
		}
		for _, b := range slices.Backward(e.Bounds) {
			n = n.without(b.Params...)
			n.add(a.Info(b.Set).through(plain(nil, ActionLevel)))
		}
	case *Except:
		Children(e, func(x Expr) { n.add(a.Info(x)) })
		for _, u := range e.Updates {
			// @ is a part of the base, so @' reads the base in the next state.
			if old, _ := n.Use(u.Old); old.Primed {
				n.add(n.through(Use{Primed: true, Max: TemporalLevel}))
			}
			n = n.without(u.Old)
		}
	case *Let:
		n = a.Info(e.Body)
	case *Enabled:
		n = a.Info(e.Action).through(Use{Plain: true, Max: ActionLevel})
		n.Level = StateLevel
	case *Fair:
		n = a.Info(e.Action).through(plain(nil, ActionLevel))
		n.add(a.Info(e.Sub).through(Use{Plain: true, Primed: true, Max: StateLevel}))
		n.Level = TemporalLevel
	case *Refused:
		n.Level = e.Level
	default:
		Children(e, func(x Expr) { n.add(a.Info(x)) })
	}
	return n
}

func (a *Analysis) apply(e *Apply) Info {
	body := a.Def(e.Def)
	n := body.without(e.Def.Params...)
	primes := false
	for i, x := range e.Args {
		u, used := body.Use(e.Def.Params[i])
		if !used {
			continue
		}
		n.add(a.Info(x).through(u))
		if op, ok := x.(*Operator); ok {
			primes = primes || slices.ContainsFunc(a.Def(op.Def).Free, func(u Use) bool { return u.Primed })
		}
	}
	if primes {
		// An operator argument that primes its own arguments may be applied to anything here.
		n.add(n.through(Use{Primed: true, Max: TemporalLevel}))
	}
	return n
}

func (a *Analysis) builtin(e *Builtin) (n Info) {
	for i, x := range e.Args {
		u := plain(nil, e.Op.MaxLevel(i))
		if u.Max == StateLevel {
			u.Plain, u.Primed, u.Raises = e.Op != Prime, true, false
		}
		m := a.Info(x)
		if u != plain(nil, TemporalLevel) {
			m = m.through(u)
		}
		n.add(m)
	}
	switch e.Op {
	case Compose:
		// The second action starts in a state that the first one chooses.
		n.add(n.through(Use{Primed: true, Max: TemporalLevel}))
		n.Level = max(n.Level, ActionLevel)
	case Prime, Unchanged, Square, Angle:
		n.Level = max(n.Level, ActionLevel)
	case Always, Eventually, LeadsTo:
		n.Level = TemporalLevel
	}
	return n
}
