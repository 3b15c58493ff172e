package behaviour

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Guide follows behaviours of a model.
type Guide struct {
	Machine *machine.Machine // compiled without reductions
	nav     *explorer.Navigator
}

// NewGuide returns a guide of the machine, which must be compiled without
// reductions.
func NewGuide(m *machine.Machine) *Guide { return &Guide{Machine: m, nav: explorer.NewNavigator(m)} }

// Path is a behaviour: an initial state, and the places that steps lead to.
type Path []*explorer.Place

// Follow finds a behaviour that has the labelled steps, the states that are known (see
// explorer.Navigator.Find) and an end that the goal accepts; nil accepts all, and prefers one
// that violates something. It also tells how many behaviours have these steps. If none ends
// as it should the error is ErrElsewhere.
func (g *Guide) Follow(labels []string, states []json.RawMessage, goal Goal) (Path, int, error) {
	f, err := g.nav.Find(labels, states)
	if err != nil {
		return nil, 0, err
	}
	if goal == nil {
		return f.Path(), f.Ways, nil
	}
	for _, end := range f.Ends {
		if ok, err := goal(end); ok || err != nil {
			return end.Path(), f.Ways, err
		}
	}
	return nil, 0, ErrElsewhere
}

// ErrElsewhere says that a trace is a behaviour of the model, but does not end as it
// should.
var ErrElsewhere = errors.New("the steps of the trace are enabled, but do not lead to the expected state")

// Stuck reports whether a place is a deadlock.
func (g *Guide) Stuck(p *explorer.Place) (bool, error) {
	ahead, err := g.nav.Ahead(p)
	if err != nil {
		return false, err
	}
	return ahead.Stuck, nil
}

// Returns makes sure that the labelled step leads from the end of a path back to its
// state at the given position. If it does so only in the VIEW of a TLA+ module, Returns names that.
func (g *Guide) Returns(path Path, to int, label string) (view string, err error) {
	ahead, err := g.nav.Ahead(path[len(path)-1])
	if err != nil {
		return "", err
	}
	if labelled(ahead.Places, label) == nil {
		return "", g.nav.Astray(path[len(path)-1], len(path), label)
	}
	closes := func(p *explorer.Place) bool { return p.Label == label && g.nav.Recurs(path[to], p) }
	if !slices.ContainsFunc(ahead.Places, closes) {
		return "", fmt.Errorf("the loop of the trace does not close: %s does not lead back to state %d", label, to)
	}
	isExact := func(p *explorer.Place) bool { return p.Label == label && p.Key() == path[to].Key() }
	if in := g.Machine.Interpreted; in != nil && !slices.ContainsFunc(ahead.Places, isExact) {
		view = in.View
	}
	return view, nil
}

func labelled(places []*explorer.Place, label string) *explorer.Place {
	if k := slices.IndexFunc(places, func(p *explorer.Place) bool { return p.Label == label }); k >= 0 {
		return places[k]
	}
	return nil
}

// Enabled lists, for each state of a path, the steps that are possible there.
func (g *Guide) Enabled(path Path) ([][]string, error) {
	out := make([][]string, len(path))
	for k, p := range path {
		ahead, err := g.nav.Ahead(p)
		if err != nil {
			return nil, err
		}
		out[k] = ahead.Labels()
	}
	return out, nil
}

// Names maps the labels of the steps that are possible along a path to their [explorer.Step.Name].
func (g *Guide) Names(path Path) (map[string]string, error) {
	names := map[string]string{}
	for _, p := range path {
		ahead, err := g.nav.Ahead(p)
		if err != nil {
			return nil, err
		}
		for _, next := range ahead.Places {
			names[next.Label] = g.nav.Name(next)
		}
	}
	return names, nil
}

// Trace shows a path as a search would, without those history variables that nothing was
// written to.
func (g *Guide) Trace(path Path) ([]explorer.Step, error) {
	trace, err := g.nav.Trace(path, nil)
	if err == nil {
		explorer.HideUnusedHistory(g.Machine, trace)
	}
	return trace, err
}
