package diagram

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/events"
)

// picture draws the events with their timestamps. A dashed line joins the insets that have a tone.
func (x *exercise) picture(f *facts, caption string, insets []events.Inset) worked.Picture {
	p := x.d.Picture(caption+"Below each event are its Lamport and vector timestamps.", insets)
	for k, e := range f.Events {
		p.Marks[k].Notes = []string{strconv.Itoa(e.Lamport), fmt.Sprint(e.Vector)}
	}
	previous := -1
	for k, m := range p.Marks {
		if m.Tone == worked.Plain {
			continue
		}
		if previous >= 0 {
			p.Links = append(p.Links, worked.Link{From: previous, To: k, Tone: m.Tone, Boundary: true})
		}
		previous = k
	}
	return p
}

func (x *exercise) recoveryPicture(f *facts) worked.Picture {
	var insets []events.Inset
	for p, process := range x.d.Processes {
		for _, state := range x.states(p) {
			m := worked.Mark{Lane: p, Shape: worked.Ring, Label: state.Name}
			saved, onLine := slices.Contains(process.Checkpoints, state), state.Name == f.Recovery.Line[p]
			if saved {
				m.Shape = worked.Square
			}
			if onLine {
				m.Tone = worked.Good
			}
			if saved || onLine {
				insets = append(insets, events.Inset{Mark: m, After: state.After})
			}
		}
	}
	return x.picture(f, "Squares are checkpoints, and the recovery line is dashed. ", insets)
}

func (x *exercise) cutPicture(f *facts, g givenCut, verdict string) worked.Picture {
	tone := worked.Good
	if !g.Consistent {
		tone = worked.Bad
	}
	var insets []events.Inset
	for p, count := range g.Events {
		insets = append(insets, events.Inset{Mark: worked.Mark{Lane: p, Shape: worked.Ring, Tone: tone}, After: count})
	}
	p := x.picture(f, verdict+" It is dashed. ", insets)
	for k, l := range p.Links {
		if slices.ContainsFunc(g.Orphans, func(c crossing) bool { return c.from == l.From && c.to == l.To }) {
			p.Links[k].Tone = worked.Bad
		}
	}
	return p
}
