package display

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/explorer"
)

// Replay is a behaviour with what was possible in each of its states.
type Replay struct {
	Title    string
	Trace    []explorer.Step
	Enabled  [][]string          // by state: the labels of the steps that are possible there
	Violated []map[string]string // by state: the messages of the properties that are violated
	// Loop is the position of the state that the behaviour returns to by the step
	// Back after the last one, nil if it does not; an empty Back means that nothing
	// more happens.
	Loop *int
	Back string
	// Ranks names numbers, such as terms, that may be higher after Back. It is empty if the state recurs exactly.
	Ranks string
	// View names the VIEW in which the state recurs, if it does not recur exactly.
	View string
	// Excluded names the constraint that excludes the last state; empty if none does.
	Excluded string
	// Witness is a property that is shown where Violated names it.
	Witness string
	// Property is the property that the trace was saved as a counterexample to; it may be empty.
	Property string
	// Names maps labels to the names that the text has in their place. It may be nil.
	Names map[string]string
}

func (r *Replay) name(label string) string { return cmp.Or(r.Names[label], label) }

// Text writes the behaviour from beginning to end.
func (r *Replay) Text(w io.Writer) error {
	p := NewPrinter(w)
	p.Hanging("", r.Title, 2)
	p.Linef("")
	for k := range r.Trace {
		p.replayed(r, k)
		p.Linef("")
	}
	if r.Loop != nil && r.Property != "" {
		p.Hanging("", "This behaviour was saved as a counterexample to "+r.Property+
			". To check the property and the fairness of the loop, use explain --from.", 0)
	}
	return p.Err
}

// ReplayJSON writes a replay of the run's model as one JSON object. The lists have an element for each state.
func ReplayJSON(w io.Writer, run Run, r *Replay) error {
	return WriteJSON(w, struct {
		Model    string     `json:"model"`
		Params   Params     `json:"params"`
		Bug      string     `json:"bug"`
		Trace    any        `json:"trace"`
		Enabled  [][]string `json:"enabled"`
		Violated [][]string `json:"violated"`
		Loop     *int       `json:"loop,omitempty"`
		Back     string     `json:"back,omitempty"`
		Excluded string     `json:"excluded,omitempty"`
	}{
		run.Result.Model, Params(run.Constants), run.Bug, TraceObjects(r.Trace),
		Convert(r.Enabled, func(labels []string) []string { return Convert(labels, Same) }),
		Convert(r.Violated, func(messages map[string]string) []string {
			names := Convert(slices.Sorted(maps.Keys(messages)), Same)
			return slices.DeleteFunc(names, func(name string) bool { return name == r.Witness })
		}),
		r.Loop, r.Back, r.Excluded,
	})
}

// replayed writes the k-th step of a replay.
func (p *Printer) replayed(r *Replay, k int) {
	p.step(r.Trace, k, false)
	for _, name := range slices.Sorted(maps.Keys(r.Violated[k])) {
		shown := &explorer.Behaviour{Property: name}
		if name == r.Witness {
			shown.Kind = explorer.Reached
		}
		p.Hanging("     "+mark(shown)+" ", Headline(shown)+": "+r.Violated[k][name], 8)
	}
	last := k == len(r.Trace)-1
	next := ""
	if !last {
		next = r.Trace[k+1].Label
	} else if r.Loop != nil {
		next = r.Back
	}
	if last && r.Excluded != "" {
		p.Hanging("     ", fmt.Sprintf("the constraint %q excludes this state, so a search stops here", r.Excluded), 5)
		return
	}
	p.choices(Convert(r.Enabled[k], r.name), r.name(next))
	if last && r.Loop != nil {
		if r.Back == "" {
			p.Linef("  *  no further step is taken")
		} else {
			back := fmt.Sprintf("back to state %d by %s", *r.Loop, r.name(r.Back))
			if r.Ranks != "" {
				back += "; the " + r.Ranks + " may grow in each round"
			}
			p.Hanging("  *  ", back+upTo(r.View), 9)
		}
	}
}

// choices writes the steps that are possible, the one that is taken first.
func (p *Printer) choices(enabled []string, taken string) {
	others := slices.DeleteFunc(slices.Clone(enabled), func(l string) bool { return l == taken })
	head := "enabled:"
	if len(others) < len(enabled) {
		p.Hanging("     > ", taken, 9)
		head = "also enabled:"
	}
	switch {
	case len(enabled) == 0:
		p.Linef("     no step is enabled")
	case len(others) > 0:
		p.Linef("     %s", head)
	}
	for _, l := range others {
		p.Hanging("       ", l, 9)
	}
}
