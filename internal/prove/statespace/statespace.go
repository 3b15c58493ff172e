// Package statespace provides the type-correct states of any model, for induction. If the model declares none, they
// are derived: from the type invariant of a TLA+ module, or from the type of a Go model's state and the values that
// its fields have in reachable states.
package statespace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Options selects a space and lemmas. The zero value selects the defaults.
type Options struct {
	// Type names the type invariant of a module. By default it is found by its name.
	Type string
	// Lemmas names definitions of a module, or lemmas and invariants of a Go model. The default is the model's
	// declared lemmas, or else its invariants.
	Lemmas []string
	// Implies names the invariants that the lemmas must imply. If it is nil, they are those of Implied.
	Implies []string
	// MaxReachable limits the reachable states from which values are taken; 0 means 20,000, or 5,000 for a module.
	MaxReachable int
}

const (
	defaultReachable = 20_000
	moduleReachable  = 5_000
	maxSeeds         = 2_000
)

// Of returns the declared or derived space of a model, and the lemmas that the options select. Pass both, or other
// lemmas, to Model.CompileLemmas.
func Of(ctx context.Context, m *machine.Model, opts Options) (*machine.Space, []*machine.Lemma, error) {
	if err := m.Enumerable(); err != nil {
		return nil, nil, fmt.Errorf("model %s: %w", m.Name, err)
	}
	if space := m.DeclaredSpace(); space != nil {
		lemmas, err := selected(m, opts.Lemmas)
		return space, lemmas, err
	}
	compiled, err := m.Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, nil, err
	}
	limit := defaultReachable
	if m.Interpreted != nil {
		limit = moduleReachable
	}
	seen := sync.OnceValue(func() *reachable { return reach(ctx, compiled, cmp.Or(opts.MaxReachable, limit)) })
	space, lemmas, err := derive(m, opts, seen)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, nil, err
	}
	if len(seen().states) == 0 {
		return nil, nil, fmt.Errorf("model %s: %w", m.Name, cmp.Or(seen().err, errors.New("no initial state")))
	}
	return complete(space, m, seen()), lemmas, nil
}

// Compile prepares the proof of a model on its declared or derived space, without the named lemmas.
func Compile(ctx context.Context, m *machine.Model, opts Options, without ...string) (*machine.Inductive, error) {
	space, lemmas, err := Of(ctx, m, opts)
	if err != nil {
		return nil, err
	}
	var known []string
	for _, l := range lemmas {
		known = append(known, l.Name)
	}
	for _, name := range without {
		if !slices.Contains(known, name) {
			return nil, &SelectionError{&UnknownLemmaError{Name: name, Known: known, Omitted: true}}
		}
	}
	if len(lemmas)+len(space.Lemmas) == 0 && space.Type == "" {
		return nil, &SelectionError{fmt.Errorf("model %s: %w", m.Name, ErrNoLemmas)}
	}
	lemmas = slices.DeleteFunc(lemmas, func(l *machine.Lemma) bool { return slices.Contains(without, l.Name) })
	if len(lemmas)+len(space.Lemmas) == 0 && space.Derived() {
		lemmas = []*machine.Lemma{{Name: "TRUE"}}
	}
	if opts.Implies == nil {
		opts.Implies = Implied(m)
	}
	return m.CompileLemmas(space, lemmas, opts.Implies)
}

// ErrNoLemmas says that there is nothing to check.
var ErrNoLemmas = errors.New("the model has no invariants or lemmas")

// Widened returns the same proof on a derived space that also has the given states, or nil.
func Widened(n *machine.Inductive, states []unsafe.Pointer) *machine.Inductive {
	if n.Space == nil || n.Space.Widen == nil {
		return nil
	}
	space := n.Space.Widen(states)
	if space == nil {
		return nil
	}
	var lemmas []*machine.Lemma
	for _, l := range n.Given {
		l = l.Copy()
		l.Cases = slices.Clone(l.Cases)
		for k, c := range l.Cases {
			if c.After > 0 { // the fields keep their order, but a set may have more variables
				field, _, _ := strings.Cut(n.Space.States[min(c.After, len(n.Space.States))-1].Name, "{")
				l.Cases[k].After = Needs(space, []string{field})
			}
		}
		lemmas = append(lemmas, l)
	}
	implied := []string{}
	for _, p := range n.Machine.Properties {
		implied = append(implied, p.Name)
	}
	wider, _ := n.Model.CompileLemmas(space, lemmas, implied) // it compiled before
	return wider
}

func derive(m *machine.Model, opts Options, seen func() *reachable) (*machine.Space, []*machine.Lemma, error) {
	if m.Interpreted != nil {
		if m.Interpreted.Space == nil {
			return nil, nil, fmt.Errorf("model %s: cannot derive its type-correct states", m.Name)
		}
		searched := false
		space, lemmas, err := m.Interpreted.Space(machine.SpaceRequest{
			Type: opts.Type, Lemmas: opts.Lemmas,
			Reachable: func() []unsafe.Pointer { searched = true; return seen().states },
		})
		if err != nil && !searched {
			err = &SelectionError{err}
		}
		return space, lemmas, err
	}
	lemmas, err := selected(m, opts.Lemmas)
	if err != nil || len(seen().states) == 0 {
		return nil, nil, err
	}
	space := fromType(m, seen())
	return space, placed(lemmas, space), nil
}

// complete adds the model's constraints and the seeds to a derived space, and to those that widen it.
func complete(space *machine.Space, m *machine.Model, seen *reachable) *machine.Space {
	space.Within = m.Constraints
	for k := 0; k < len(seen.states); k += 1 + len(seen.states)/maxSeeds {
		if choices := make([]int, len(space.States)); space.Locate(seen.states[k], choices) == nil {
			space.Seeds = append(space.Seeds, choices)
		}
	}
	if widen := space.Widen; widen != nil {
		space.Widen = func(states []unsafe.Pointer) *machine.Space {
			if wider := widen(states); wider != nil {
				return complete(wider, m, seen)
			}
			return nil
		}
	}
	return space
}

// Size returns the number of states in a space, or nil if its variables depend on each other.
func Size(space *machine.Space) *big.Int {
	size := big.NewInt(1)
	for _, v := range space.States {
		if v.Fixed == nil {
			return nil
		}
		size.Mul(size, big.NewInt(int64(v.Fixed())))
	}
	return size
}
