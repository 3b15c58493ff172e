package explore

// This file has the faults that a user adds to a run on the page. The model does not know of them: they only keep some
// of its steps from being taken.

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/spec"
)

// Faults are the partitions, stopped nodes and dropped messages of a run.
type Faults struct {
	Cut  []Outage `json:"cut,omitempty"` // the nodes on one side of a partition
	Down []Outage `json:"down,omitempty"`
	// Dropped has messages in place of nodes: the sender, the receiver and the text, on three lines.
	Dropped []Outage `json:"dropped,omitempty"`
}

// Outage is a fault of a node from one state of a path until another.
type Outage struct {
	Node  string `json:"node"`
	From  int    `json:"from"`
	Until *int   `json:"until,omitempty"` // nil if the fault lasts
}

// Empty reports whether there are no faults.
func (f Faults) Empty() bool { return len(f.Cut)+len(f.Down)+len(f.Dropped) == 0 }

// withheld is what the faults affect in one state, as in page/clock.js.
type withheld struct{ cut, down, dropped []string }

func (f Faults) at(state int) withheld {
	during := func(all []Outage) (nodes []string) {
		for _, o := range all {
			if o.From <= state && (o.Until == nil || state < *o.Until) {
				nodes = append(nodes, o.Node)
			}
		}
		slices.Sort(nodes)
		return nodes
	}
	return withheld{during(f.Cut), during(f.Down), during(f.Dropped)}
}

// UpTo returns the faults of the run up to a state. If lift is set, those that are in force there end there.
func (f Faults) UpTo(state int, lift bool) Faults {
	begun := func(all []Outage) (kept []Outage) {
		for _, o := range all {
			if lasts := o.Until == nil || *o.Until > state; lasts && lift {
				o.Until = &state
			} else if lasts {
				o.Until = nil
			}
			if o.From <= state {
				kept = append(kept, o)
			}
		}
		return kept
	}
	return Faults{begun(f.Cut), begun(f.Down), begun(f.Dropped)}
}

func (h withheld) any() bool { return len(h.cut)+len(h.down)+len(h.dropped) > 0 }

// holds reports whether a message cannot arrive.
func (h withheld) holds(m spec.Envelope) bool {
	crosses := m.From != "" && m.To != "" && slices.Contains(h.cut, m.From) != slices.Contains(h.cut, m.To)
	return crosses || slices.Contains(h.down, m.To) || slices.Contains(h.dropped, m.From+"\n"+m.To+"\n"+m.Text)
}

// forbids reports whether the faults keep a step from being taken. It is the opposite of allowed in page/clock.js.
func (h withheld) forbids(step explorer.Step) bool {
	unknowable := func(m spec.Envelope) bool { return h.holds(m) || slices.Contains(h.down, m.From) }
	return slices.Contains(h.down, step.Node) || slices.ContainsFunc(step.Received, h.holds) ||
		slices.ContainsFunc(behaviour.Learned(&step), unknowable)
}

// sides writes the partition as --partition does. It is empty if there is none.
func (h withheld) sides() string {
	if h.cut == nil {
		return ""
	}
	return strings.Join(h.cut, ", ") + " | others"
}

// assumed returns a further sentence that states the faults under which a search ran, or "".
func (h withheld) assumed() string {
	var parts []string
	if h.cut != nil {
		parts = append(parts, "the partition that cuts off "+text.Series(h.cut, "and")+" never heals")
	}
	for _, node := range h.down {
		parts = append(parts, node+" stays down")
	}
	if h.dropped != nil {
		parts = append(parts, "no dropped message arrives, even if it is sent again")
	}
	if parts == nil {
		return ""
	}
	return " The search kept your faults: " + strings.Join(parts, "; ") + "."
}

// nodesIn lists the nodes that a trace shows.
func nodesIn(trace []explorer.Step) (nodes []string) {
	for _, step := range trace {
		nodes = append(nodes, step.Node)
		for _, m := range step.InFlight {
			nodes = append(nodes, m.From, m.To)
		}
		if step.Picture != nil {
			for _, row := range step.Picture.Rows {
				nodes = append(nodes, row.Name)
			}
		}
		slices.Sort(nodes)
		nodes = slices.Compact(nodes)
	}
	return slices.DeleteFunc(nodes, func(name string) bool { return name == "" })
}

// Mark writes the faults into a trace, and returns the changes of its network. If a node goes down in a step in which
// the model crashes and restarts it, that step is called a crash, as narrate in page/outages.js calls it.
func (f Faults) Mark(trace []explorer.Step) (changes []display.NetworkChange) {
	nodes := nodesIn(trace)
	var before withheld
	for k := range trace {
		step, now := &trace[k], f.at(k)
		events := now.mark(step, before)
		if !slices.Equal(now.cut, before.cut) {
			sides, err := partition.Change{Text: now.sides()}.Read(nodes, nil)
			if err != nil { // a node has no part in the trace, or has a name that --partition cannot read
				events = append(events, "a partition cuts off "+text.Series(now.cut, "and"))
			} else {
				events = append(events, sides.Sentence())
			}
			changes = append(changes, display.NetworkChange{Step: k, Partition: sides})
		}
		if events != nil {
			step.Sentence = figure.Sentence(trace, k) + "; then " + strings.Join(events, ", and ")
		}
		before = now
	}
	return changes
}

// mark shows the nodes that are down in the state of a step, and lists what else has changed but the partition.
func (h withheld) mark(step *explorer.Step, before withheld) (events []string) {
	for _, node := range h.down {
		switch {
		case slices.Contains(before.down, node):
		case step.Event == spec.Restart && step.Node == node:
			step.Sentence = node + " crashes"
		default:
			events = append(events, node+" stops")
		}
	}
	for _, node := range before.down {
		if !slices.Contains(h.down, node) {
			events = append(events, node+" starts again")
		}
	}
	for _, key := range h.dropped {
		from, rest, _ := strings.Cut(key, "\n")
		if to, _, _ := strings.Cut(rest, "\n"); !slices.Contains(before.dropped, key) {
			events = append(events, "a message from "+cmp.Or(from, "outside")+" to "+cmp.Or(to, "all")+" is dropped")
		}
	}
	if step.Picture != nil && h.down != nil {
		step.Picture = new(*step.Picture) // others use the original
		step.Picture.Rows = slices.Clone(step.Picture.Rows)
		for i, row := range step.Picture.Rows {
			step.Picture.Rows[i].Down = row.Down || slices.Contains(h.down, row.Name)
		}
	}
	return events
}
