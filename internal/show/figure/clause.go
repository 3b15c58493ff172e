package figure

import (
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/show/display"
)

// longestOutcome is the length up to which a clause lists the changes of a step.
const longestOutcome = 60

// Clause describes step k in running text, which has no arrows beside it. For a step of a Go model without a sentence,
// it adds to the label what the step receives or sends, or else what it changes.
func Clause(trace []explorer.Step, k int) string {
	step, label := &trace[k], Sentence(trace, k)
	if k == 0 || step.Sentence != "" || step.Origin != nil || step.Action == "" {
		return label
	}
	switch {
	case step.Node == "" || len(step.Received) == 0:
	case step.Event == "" && len(step.Received) == 1:
		return step.Node + " receives " + step.Received[0].Text
	default:
		return step.Node + " takes " + step.Action // its label has the whole message
	}
	if sends := sending(trace, k); sends != "" {
		return label + ", in which " + display.WithNodes(sends)
	}
	if outcome := display.Outcome(&trace[k-1], step); outcome != "" && len(outcome) <= longestOutcome {
		return label + " (" + outcome + ")"
	}
	return label
}

// sending says what step k sends, if that is one message, to one or more nodes.
func sending(trace []explorer.Step, k int) string {
	var first *behaviour.Message
	var receivers []string
	for _, m := range behaviour.Messages(trace[:k+1]) {
		if m.Sent != k || m.Unsent {
			continue
		}
		if first == nil {
			first = m
		}
		if m.From == "" || m.From != first.From || m.Text != first.Text {
			return ""
		}
		receivers = append(receivers, m.To)
	}
	if first == nil {
		return ""
	}
	return first.From + " sends " + first.Text + " to " + strings.Join(receivers, " and ")
}
