package export

import (
	"errors"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/traffic"
)

// errSilent says why there is nothing to show for ShiViz.
var errSilent = errors.New("no step receives a message from a declared network, so events of different nodes " +
	"cannot be ordered")

// clock is a vector clock: how many events of each node happened before or at a point.
type clock map[string]int

func (c clock) merge(o clock) {
	for node, n := range o {
		c[node] = max(c[node], n)
	}
}

// shiViz writes a log for ShiViz: its parser's regular expression, the empty delimiter
// of executions, and two lines an event. An event is a step of a node; a receipt
// happens after the step that sent the message.
func shiViz(c *Counterexample) (string, error) {
	trace, _ := traffic.Infer(c.Behaviour.Trace)
	if !slices.ContainsFunc(trace, func(s explorer.Step) bool { return len(s.Received) > 0 }) {
		return "", errSilent
	}
	p := &printer{}
	p.linef(`(?<host>\S+) (?<clock>{.*})\n(?<event>.*)`)
	p.linef("")
	for k, now := range clocks(trace) {
		if k == 0 {
			continue
		}
		stamp, err := marshal(now)
		if err != nil {
			return "", err
		}
		event := []string{trace[k].Name()}
		for _, change := range display.LocalChanges(&trace[k-1], &trace[k]) {
			event = append(event, change.String())
		}
		if k == len(trace)-1 {
			event = append(event, c.shows())
		}
		p.linef("%s %s", host(trace, k), stamp)
		p.linef("%s", strings.Join(strings.Fields(display.OneLine(strings.Join(event, "; "))), " "))
	}
	return p.String(), nil
}

// host names the node of step k in a word.
func host(trace []explorer.Step, k int) string {
	if trace[k].Node == "" {
		return behaviour.Heading(trace, behaviour.Elsewhere)
	}
	return strings.Join(strings.Fields(display.OneLine(trace[k].Node)), "_")
}

// clocks returns the vector clock of each step but the initial state.
func clocks(trace []explorer.Step) []clock {
	out := make([]clock, len(trace))
	sent := map[int][]int{} // by receipt: the steps that sent what is received
	for _, m := range behaviour.Messages(trace) {
		for _, at := range m.Received {
			sent[at] = append(sent[at], m.Sent)
		}
	}
	own := map[string]clock{}
	for k := 1; k < len(trace); k++ {
		node := host(trace, k)
		now := clock{}
		now.merge(own[node])
		for _, from := range sent[k] {
			now.merge(out[from])
		}
		now[node]++
		own[node], out[k] = now, now
	}
	return out
}
