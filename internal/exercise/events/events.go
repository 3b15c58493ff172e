// Package events is the event diagram of the textbooks: processes, their events, and messages between them. It has what
// the exercises on logical clocks and on causal delivery share.
package events

import (
	"slices"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// The limits of a diagram. A set of events fits a uint64.
const (
	MaxProcesses   = 8
	MaxEvents      = 64
	MaxCheckpoints = 64
	maxArrows      = 256
)

// Diagram is a given run. Its parts refer to each other by index.
type Diagram struct {
	Title     string
	Reading   string // what was read, in one line
	Ignored   string // the prose that a headline must name
	Revised   bool   // an earlier release may have read the text as another run
	Processes []Process
	Events    []Event // row by row
	Messages  []Message
	Settings  []Setting
}

// Process is a row.
type Process struct {
	Name        string
	Line        rowtext.Line
	Events      []int
	Checkpoints []Checkpoint
}

// Event is an event. If it both receives and sends, it receives first.
type Event struct {
	Label           string // as written
	Name            string // the label, after the name of the process if other events have it too
	Process         int
	Position        int // the number of earlier events in its row
	Sends, Receives []int
}

// Checkpoint is a saved state.
type Checkpoint struct {
	Name  string
	After int // a number of events
}

// Message goes from one event to any number of others.
type Message struct {
	Name  string // its own, or else that of the event that sends it
	Named bool   // by a line such as "m1: a -> b", and not by its events
	From  int
	To    []int
}

// Setting is a line such as "first = 0".
type Setting struct {
	Line   rowtext.Line
	Name   string // in lower case
	Values []string
}

// ProcessNames returns the names of the rows.
func (d *Diagram) ProcessNames() (names []string) {
	for _, p := range d.Processes {
		names = append(names, p.Name)
	}
	return names
}

// Find returns the event with a name. Its error is about the line.
func (d *Diagram) Find(l rowtext.Line, name string) (int, error) {
	var names []string
	for _, e := range d.Events {
		names = append(names, e.Name)
	}
	k := rowtext.Find(names, name)
	if k < 0 {
		return 0, l.Errorf(`unknown event %.40q: expected one that a row lists, as in "P1: a b c"`, name)
	}
	return k, nil
}

// Causes returns the events that directly precede an event.
func (d *Diagram) Causes(event int) (causes []int) {
	e := d.Events[event]
	if e.Position > 0 {
		causes = append(causes, event-1)
	}
	for _, m := range e.Receives {
		causes = append(causes, d.Messages[m].From)
	}
	return causes
}

// Order returns the events with each after its causes. If there is no such order, it returns a cycle instead, in which
// each event directly precedes the next.
func (d *Diagram) Order() (order, cycle []int) {
	var visit func(event int, path []int)
	visit = func(event int, path []int) {
		if cycle != nil || slices.Contains(order, event) {
			return
		}
		if k := slices.Index(path, event); k >= 0 {
			cycle = slices.Clone(path[k:])
			slices.Reverse(cycle)
			return
		}
		for _, cause := range d.Causes(event) {
			visit(cause, append(path, event))
		}
		order = append(order, event)
	}
	for event := range d.Events {
		visit(event, nil)
	}
	if cycle != nil {
		return nil, cycle
	}
	return order, nil
}
