package display

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/history"
)

// transactionText is the number of characters of a transaction that are shown.
const transactionText = 90

func transactionName(index int) string { return fmt.Sprint("T", index+1) }

// transactionEvents is like events, but marks a transaction that failed.
func transactionEvents(o *history.Operation) string {
	if o.Refused {
		return fmt.Sprintf("%d, failed", o.Call+1)
	}
	return events(o)
}

// accesses returns the steps of a transaction.
func accesses(o history.Operation) string {
	if o.Refused {
		o.Refused = false
		return strings.TrimSuffix(o.String(), " -> ?")
	}
	return o.String()
}

// anomaly writes the transactions of an anomaly, and the edges of its cycle.
func (p *Printer) anomaly(a *history.Anomaly) {
	rows := [][]string{{"  txn", "client", "events", "operations"}}
	for k, o := range a.Transactions[:min(len(a.Transactions), maxConflict)] {
		client, text := shortened(o.Client, operationText), shortened(accesses(o), transactionText)
		rows = append(rows, []string{"  " + transactionName(k), OneLine(client), transactionEvents(&o), OneLine(text)})
	}
	p.Columns(rows)
	p.Linef("")
	for _, d := range a.Cycle[:min(len(a.Cycle), maxConflict)] {
		head := fmt.Sprintf("  %s -> %s  %-8s  ", transactionName(d.From), transactionName(d.To), d.Kind)
		p.Hanging(head, OneLine(shortened(d.Reason, 3*transactionText)), len(head))
	}
	if len(a.Transactions) > maxConflict {
		p.Linef("  ... use --json to list all %d transactions", len(a.Transactions))
	}
	if len(a.Cycle) > 0 {
		p.Linef("")
	}
}

func (p *Printer) anomalyEntries(a *history.Anomaly) {
	p.Entry("anomaly", a.Name+": "+OneLine(shortened(a.Explanation, 3*transactionText)))
	if len(a.Cycle) > 0 {
		p.Entry("cycle", Count(uint64(len(a.Cycle)), "transaction")+", each of which must precede the next")
	}
	if a.Longer {
		p.Entry("note", "a shorter cycle may exist; the search for one stopped early")
	}
}

type anomalyObject struct {
	Name         string              `json:"name"`
	Explanation  string              `json:"explanation"`
	Transactions []transactionObject `json:"transactions"`
	Cycle        []dependencyObject  `json:"cycle,omitempty"`
}

type transactionObject struct {
	Name string `json:"name"`
	operationObject
	Failed bool `json:"failed,omitempty"`
}

type dependencyObject struct {
	From   string `json:"from"`
	To     string `json:"to"`
	Kind   string `json:"kind"`
	Key    string `json:"key,omitempty"`
	Reason string `json:"reason"`
}

func anomalyJSON(a *history.Anomaly) *anomalyObject {
	if a == nil {
		return nil
	}
	out := &anomalyObject{Name: a.Name, Explanation: a.Explanation}
	for k, o := range a.Transactions {
		one := operationObject{Client: o.Client, Operation: accesses(o), Call: o.Call + 1}
		if o.Answered() {
			one.Return = o.Return + 1
		}
		out.Transactions = append(out.Transactions, transactionObject{transactionName(k), one, o.Refused})
	}
	for _, d := range a.Cycle {
		from, to := transactionName(d.From), transactionName(d.To)
		out.Cycle = append(out.Cycle, dependencyObject{from, to, d.Kind, d.Key, d.Reason})
	}
	return out
}

// anomalyDOT draws the transactions of an anomaly, with an arrow and its reason for each dependency.
func (p *Printer) anomalyDOT(a *history.Anomaly) {
	p.Linef("digraph history {")
	p.Linef("  graph [fontname=%q, fontsize=12, labelloc=t, pad=0.2, nodesep=0.6, label=<<B>%s</B>%s%s>];",
		font, a.Name, left, wrappedDOT(a.Explanation, 70))
	p.Linef("  node [fontname=%q, fontsize=11, shape=plain];", font)
	p.Linef("  edge [fontname=%q, fontsize=10];", font)
	for k, o := range a.Transactions {
		title := fmt.Sprintf("<B>%s, client %s, events %s</B>",
			transactionName(k), dotText(shortened(o.Client, operationText)), transactionEvents(&o))
		var steps strings.Builder
		for i := range o.Steps {
			if i == maxConflict {
				steps.WriteString("..." + left)
				break
			}
			one := o
			one.Steps = o.Steps[i : i+1]
			steps.WriteString(strings.ReplaceAll(dotText(shortened(accesses(one), operationText)), "-&gt;", "→") + left)
		}
		p.Linef(`  t%d [label=<<TABLE BORDER="0" CELLSPACING="0" CELLPADDING="5"><TR>%s</TR><TR>%s</TR></TABLE>>];`,
			k, cellOf(1, "#D9E8F5", title), cellOf(1, "#FFFFFF", steps.String()))
	}
	for _, d := range a.Cycle {
		colour, style := "#333333", "solid"
		switch d.Kind {
		case "rw":
			colour = alarm.back
		case "process", "realtime":
			style = "dashed"
		}
		p.Linef("  t%d -> t%d [color=%q, style=%s, label=<<TABLE BORDER=\"0\" CELLPADDING=\"6\"><TR><TD>"+
			"<B>%s</B>%s%s</TD></TR></TABLE>>];", d.From, d.To, colour, style, d.Kind, left, wrappedDOT(d.Reason, 36))
	}
	p.Linef("}")
}

// wrappedDOT returns text for a label, in left-aligned lines of about width characters.
func wrappedDOT(text string, width int) string {
	var lines []string
	for _, word := range strings.Fields(shortened(text, 3*transactionText)) {
		if n := len(lines); n > 0 && len(lines[n-1])+len(word) < width {
			lines[n-1] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	for k := range lines {
		lines[k] = dotText(lines[k]) + left
	}
	return strings.Join(lines, "")
}
