package events

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/worked"
)

// Inset is a mark that is no event. It follows a number of events in its lane.
type Inset struct {
	Mark  worked.Mark
	After int
}

// Picture draws the diagram. Its marks are the events, and then the insets.
func (d *Diagram) Picture(caption string, insets []Inset) worked.Picture {
	p := worked.Picture{Caption: caption + " Time runs to the right.", Lanes: d.ProcessNames()}
	for _, e := range d.Events { // the position remains the time if the events have no order
		p.Marks = append(p.Marks, worked.Mark{Lane: e.Process, At: e.Position, Label: e.Label})
	}
	for _, inset := range insets {
		p.Marks = append(p.Marks, inset.Mark)
	}
	now := make([]int, len(d.Processes))
	placeInsets := func(lane, after int) {
		for k, inset := range insets {
			if inset.Mark.Lane == lane && inset.After == after {
				now[lane]++
				p.Marks[len(d.Events)+k].At = now[lane]
			}
		}
	}
	for lane := range d.Processes {
		placeInsets(lane, 0)
	}
	order, _ := d.Order()
	for _, event := range order {
		e := d.Events[event]
		for _, cause := range d.Causes(event) {
			now[e.Process] = max(now[e.Process], p.Marks[cause].At)
		}
		now[e.Process]++
		p.Marks[event].At = now[e.Process]
		placeInsets(e.Process, e.Position+1)
	}
	p.Links = d.links()
	return p
}

func (d *Diagram) links() (links []worked.Link) {
	for _, m := range d.Messages {
		for _, to := range m.To {
			l := worked.Link{From: m.From, To: to}
			if m.Named {
				l.Label = m.Name
			}
			links = append(links, l)
		}
	}
	return links
}

// Names returns the names of events. It is never nil, for the sake of JSON.
func (d *Diagram) Names(events []int) []string {
	names := []string{}
	for _, event := range events {
		names = append(names, d.Events[event].Name)
	}
	return names
}

// Impossible is the answer to a diagram with a cycle.
func (d *Diagram) Impossible(cycle []int) *worked.Answer {
	p := d.Picture("Each red event would have to happen before itself.", nil)
	for k, event := range cycle {
		p.Marks[event].Tone = worked.Bad
		next := cycle[(k+1)%len(cycle)]
		if i := slices.IndexFunc(p.Links, func(l worked.Link) bool { return l.From == event && l.To == next }); i >= 0 {
			p.Links[i].Tone = worked.Bad
		}
	}
	names := d.Names(cycle)
	return &worked.Answer{
		Reading: d.Reading, Revised: d.Revised,
		Title: "Can this run happen?", Exercise: d.Title, Class: outcome.Unreachable, Pictures: []worked.Picture{p},
		Headline: fmt.Sprintf("This run cannot happen: %s would happen before itself.", names[0]),
		Sections: []worked.Section{{Title: "The cycle", Paragraphs: []string{
			"An event happens before the next one of its process, and a message is sent before it is received:",
			strings.Join(names, " -> ") + " -> " + names[0],
		}}},
		Facts: struct {
			Cycle []string `json:"cycle"`
		}{names},
	}
}
