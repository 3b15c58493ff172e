package audit

// This file finds a node that handles a message although it has crashed.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// CrashedNode is a run in which a node handles a message between its crash and its recovery, just as it does while it
// runs. Any other reaction shows that the model knows of the crash: it may discard the message, refuse a connection, or
// start the node again.
type CrashedNode struct {
	At             *State // after the step of the handler
	Crash, Handler int    // actions
	// Node is empty if the crash names no sender or receiver of a message. Every node then handles some after it.
	Node string
}

// outage is the time after a step of a crash action, until any step that might revive the node.
type outage struct {
	crash int
	node  string // to which Fair would attribute the crash; may be empty
	// handled has the first step in which each node has handled a message since.
	handled map[string]*State
}

// name identifies the node that is down. It is empty only if o is nil.
func (o *outage) name() string {
	if o == nil {
		return ""
	}
	return "node " + o.node
}

type crashCheck struct {
	*sampler
	nodes   roster
	outages []*outage // those in which a message has been handled
	// running has the first few reactions to each message in runs without a crash.
	running map[receipt][]reaction
}

// receipt is a handler and the hash of a message that it accepts.
type receipt struct {
	action  int
	message uint64
}

// reaction has the encodings of the states before and after a receipt.
type reaction struct{ before, after []byte }

const keptReactions = 16

func (c *crashCheck) receiptOf(v *view, by step) receipt {
	return receipt{by.id.Action(), c.mailOf(v).Key(by.receives)}
}

// sent returns a hash of what a reaction does to the messages in flight.
func (c *crashCheck) sent(r reaction) uint64 {
	sum := func(raw []byte) (all uint64) {
		mail := c.mailOf(&view{State: &State{Raw: raw}})
		for k := range mail.Len() {
			all += mail.Key(k)
		}
		return all
	}
	return sum(r.after) - sum(r.before)
}

// isAsUsual reports whether a node that has not crashed was seen to answer a message as it does in a step.
func (c *crashCheck) isAsUsual(v *view, by step) bool {
	usual, sent := c.running[c.receiptOf(v, by)], c.sent(reaction{v.Raw, by.to})
	return slices.ContainsFunc(usual, func(r reaction) bool { return c.sent(r) == sent })
}

// mayRevive reports whether a node that is down reacts to a message in a way that may bring it back.
func (c *crashCheck) mayRevive(v *view, by step) bool {
	return v.mail[by.receives].link.To.Name == v.outage.node && c.handles(v, by) && !c.isAsUsual(v, by)
}

// after returns the outage after a step. Only the latest crash of a run is followed.
func (c *crashCheck) after(v *view, by step) *outage {
	crashes := by.event == machine.Crash && v.moves(by)
	switch {
	case crashes:
		return &outage{crash: by.id.Action(), node: c.processOf(v, by)}
	case v.outage == nil, by.event == machine.Recover, by.event == machine.Restart:
		return nil
	case by.receives >= 0 && c.mayRevive(v, by):
		return nil
	case by.receives >= 0, by.event == machine.Request, by.event == machine.Loss, by.event == machine.Crash:
		return v.outage
	}
	// The model need not declare the step that revives a node, so any counts that is not clearly about others.
	down, process := v.outage.node, c.processOf(v, by)
	isDown := func(arg any) bool { return codec.Name(arg) == down }
	if down == "" || process == "" || process == down || slices.ContainsFunc(c.worker.Args(by.id), isDown) {
		return nil
	}
	return v.outage
}

// processOf loads the state, and names the node that takes a step from it.
func (c *crashCheck) processOf(v *view, by step) (name string) {
	defer func() { _ = recover() }() // no search for safety calls the model's By, and a step is then nobody's
	c.worker.LoadRaw(v.Raw)
	name, _ = machine.ProcessOf(c.worker, by.id)
	return name
}

func (c *crashCheck) examine(v *view) {
	if c == nil {
		return
	}
	c.nodes.add(v)
	o := v.outage
	for _, by := range v.steps {
		if by.receives >= 0 && !v.hasCrashed {
			if key := c.receiptOf(v, by); len(c.running[key]) < keptReactions {
				c.running[key] = append(c.running[key], reaction{v.Raw, by.to})
			}
		}
		if o == nil || by.receives < 0 {
			continue
		}
		receiver := v.mail[by.receives].link.To.Name
		isOther := receiver != o.node && c.nodes.count(o.node) > 0
		if isOther || o.handled[receiver] != nil || !c.handles(v, by) || !c.isAsUsual(v, by) {
			continue
		}
		if o.handled == nil {
			o.handled, c.outages = map[string]*State{}, append(c.outages, o)
		}
		o.handled[receiver] = &State{Raw: by.to, Before: v.State, Step: by.id}
	}
}

// finding decides at the end, when it is known which names belong to exactly one node.
func (c *crashCheck) finding() *CrashedNode {
	if c == nil {
		return nil
	}
	for _, o := range c.outages {
		at, node := o.handled[o.node], o.node
		stopsNobody := c.nodes.count(o.node) == 0 && len(o.handled) == len(c.nodes.ends)
		if stopsNobody {
			at, node = o.handled[c.nodes.ends[0].Name], ""
		}
		if at != nil && c.nodes.count(o.node) <= 1 {
			return &CrashedNode{At: at, Crash: o.crash, Handler: at.Step.Action(), Node: node}
		}
	}
	return nil
}
