package behaviour

import (
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// mostDeliveries bounds the deliveries after one step, since requests and replies may answer each other forever.
const mostDeliveries = 20

// NeedsCut reports whether a finite behaviour depends on the messages that are withheld between some nodes and the
// others, from step first to step last. It does not if its steps still reach its end when each of those messages is
// delivered as soon as it is sent.
func NeedsCut(g *Guide, v *explorer.Behaviour, nodes []string, first, last int) (bool, error) {
	path, err := g.Along(v.Trace)
	if err != nil {
		return false, err
	}
	crosses := func(m spec.Envelope) bool { return slices.Contains(nodes, m.From) != slices.Contains(nodes, m.To) }
	at := path[first-1]
	for k := first; k < len(path); k++ {
		if at, err = g.step(at, path[k].Label); at == nil || err != nil {
			return true, err
		}
		if k <= last && k < len(path)-1 {
			if at, err = g.deliver(at, crosses); err != nil {
				return false, err
			}
		}
	}
	reached, err := g.GoalOf(v)(at)
	return !reached && !slices.Contains(at.Shown, v.Property), err
}

// deliver returns the position after the steps that receive a chosen message and change the state.
func (g *Guide) deliver(at *explorer.Place, chosen func(spec.Envelope) bool) (*explorer.Place, error) {
	for range mostDeliveries {
		ahead, err := g.nav.Ahead(at)
		if err != nil {
			return nil, err
		}
		k := slices.IndexFunc(ahead.Places, func(p *explorer.Place) bool {
			step, err := g.nav.Show(p, nil)
			return err == nil && step.Event == "" && p.Key() != at.Key() && slices.ContainsFunc(step.Received, chosen)
		})
		if k < 0 {
			break
		}
		at = ahead.Places[k]
	}
	return at, nil
}
