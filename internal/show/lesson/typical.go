package lesson

import (
	"context"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// maxTypical is the number of steps of a typical run that fit on a page.
const maxTypical = 30

// Typical returns the run that the entry declares as typical, or nil if there is none at these constants.
func Typical(ctx context.Context, e *catalog.Entry, c catalog.Constants) *explorer.Behaviour {
	t := e.Typical
	if t == nil {
		return nil
	}
	if t.Witness != "" {
		r, err := search.FindRun(ctx, e, c, explorer.CheckOptions{
			Options: explorer.Options{Workers: 1, MaxStates: MaxStates, From: t.Steps}, Show: t.Witness,
		})
		if err != nil {
			return nil
		}
		return r.Witness
	}
	g := display.Guide(e, c)
	if g == nil {
		return nil
	}
	path, _, err := g.Follow(t.Steps, nil, nil)
	if err != nil {
		return nil
	}
	if path = settle(g, path, t.Only); len(path) < 2 {
		return nil
	}
	trace, err := g.Trace(path)
	if err != nil {
		return nil
	}
	return &explorer.Behaviour{Kind: explorer.Reached, Trace: trace}
}

// settle continues a path until the protocol has nothing left to do. It always takes the step that has been enabled
// longest, and of the environment's steps only a first request. It returns nil if the path gets too long.
func settle(g *behaviour.Guide, path behaviour.Path, only func(label string) bool) behaviour.Path {
	n := explorer.NewNavigator(g.Machine)
	visited, since, requested := map[string]bool{}, map[string]int{}, false
	event := func(p *explorer.Place) spec.EventKind { return g.Machine.Actions[p.Action].Environment }
	for _, p := range path[1:] {
		requested = requested || event(p) == spec.Request
	}
	for len(path) <= maxTypical {
		at := path[len(path)-1]
		visited[at.Key()] = true
		ahead, err := n.Ahead(at)
		if err != nil {
			return nil
		}
		var next *explorer.Place
		for _, p := range ahead.Places {
			wanted := event(p) == "" || event(p) == spec.Request && !requested
			selected := only == nil || only(p.Label)
			if !wanted || !selected || visited[p.Key()] || p.Excluded != "" {
				continue
			}
			if since[p.Label] == 0 {
				since[p.Label] = len(path)
			}
			if next == nil || since[p.Label] < since[next.Label] {
				next = p
			}
		}
		if next == nil {
			return path
		}
		delete(since, next.Label)
		requested = requested || event(next) == spec.Request
		path = append(path, next)
	}
	return nil
}

// Given returns the run that has exactly these steps, or nil if there is none or they do not identify one.
func Given(e *catalog.Entry, c catalog.Constants, steps []string) *explorer.Behaviour {
	if len(steps) == 0 {
		return nil
	}
	g := display.Guide(e, c)
	if g == nil {
		return nil
	}
	path, runs, err := g.Follow(steps, nil, nil)
	if err != nil || runs > 1 {
		return nil
	}
	trace, err := g.Trace(path)
	if err != nil {
		return nil
	}
	return &explorer.Behaviour{Kind: explorer.Reached, Trace: trace}
}
