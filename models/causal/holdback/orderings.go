package holdback

// This file decides which orders the deliveries would have if nothing were held back.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/events"
)

// ordering is a guarantee, and whether the arrivals satisfy it.
type ordering struct {
	Name  string   `json:"order"`
	Holds bool     `json:"holds"`
	Pair  []string `json:"pair,omitempty"` // of messages that violate it
	why   string
}

// deliveries has the messages of each process, in the order of their sends and arrivals.
type deliveries struct {
	d         *events.Diagram
	byProcess [][]int
}

// orderings is given the events with each after its causes.
func orderings(d *events.Diagram, order []int) []ordering {
	all := deliveries{d, make([][]int, len(d.Processes))}
	past := make([]uint64, len(d.Events))
	for _, event := range order {
		e := d.Events[event]
		all.byProcess[e.Process] = slices.Concat(all.byProcess[e.Process], e.Sends, e.Receives)
		for _, cause := range d.Causes(event) {
			past[event] |= past[cause] | 1<<cause
		}
	}
	causes := func(a, b events.Message) bool { return past[b.From]&(1<<a.From) != 0 }
	sameSender := func(a, b events.Message) bool { return d.Events[a.From].Process == d.Events[b.From].Process }
	return []ordering{
		all.respect("FIFO", func(a, b events.Message) bool { return causes(a, b) && sameSender(a, b) }),
		all.respect("causal", causes),
		all.agree(),
	}
}

// respect checks that no process delivers a message before one that must precede it, or without that.
func (all deliveries) respect(name string, precedes func(a, b events.Message) bool) ordering {
	for p, delivered := range all.byProcess {
		for k, second := range delivered {
			for first, a := range all.d.Messages {
				b := all.d.Messages[second]
				if !precedes(a, b) || slices.Contains(delivered[:k], first) {
					continue
				}
				relation := "before"
				if !slices.Contains(delivered, first) {
					relation = "without"
				}
				why := fmt.Sprintf("%s is sent before %s, but %s delivers %[2]s %[4]s %[1]s",
					a.Name, b.Name, all.d.Processes[p].Name, relation)
				return ordering{Name: name, Pair: []string{a.Name, b.Name}, why: why}
			}
		}
	}
	return ordering{Name: name, Holds: true}
}

// agree checks that no two processes deliver two messages in opposite orders.
func (all deliveries) agree() ordering {
	for p, own := range all.byProcess {
		for q, other := range all.byProcess {
			for k, first := range own {
				for _, second := range own[k+1:] {
					if at := slices.Index(other, second); at >= 0 && at < slices.Index(other, first) {
						a, b := all.d.Messages[first].Name, all.d.Messages[second].Name
						why := fmt.Sprintf("%s delivers %s before %s, but %s delivers %[3]s before %[2]s",
							all.d.Processes[p].Name, a, b, all.d.Processes[q].Name)
						return ordering{Name: "total", Pair: []string{a, b}, why: why}
					}
				}
			}
		}
	}
	return ordering{Name: "total", Holds: true}
}

func (o ordering) word() string {
	if o.Holds {
		return "yes"
	}
	return "no"
}

func (r *run) orderingSentence() string {
	var parts []string
	for _, o := range r.OnArrival {
		parts = append(parts, o.Name+": "+o.word())
	}
	return "If each message were delivered on arrival: " + strings.Join(parts, ", ") + "."
}

func (r *run) orderingSection() worked.Section {
	s := worked.Section{Title: "If each message is delivered on arrival", Paragraphs: []string{
		"FIFO keeps the order of each sender, and causal keeps happened-before between sends. Total means that no two " +
			"processes deliver two messages in opposite orders. A sender delivers its own message when it sends it.",
	}}
	s.Table.Head = []string{"Order", "Holds", "Reason"}
	for _, o := range r.OnArrival {
		s.Table.Rows = append(s.Table.Rows, []string{o.Name, o.word(), o.why})
	}
	return s
}
