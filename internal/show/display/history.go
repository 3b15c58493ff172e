package display

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/history"
)

// History is what was found out about a history.
type History struct {
	File   string // as the user has named it
	Spec   history.Specification
	Result *history.Result
	Next   []Command
	// Input says how the file was read, such as how many lines were skipped.
	Input []string
	// Initial is an initial value of the registers, as JSON, that removes the violation; empty if none is known.
	Initial string
	// Explanation is the result of history.Explain, if that was called.
	Explanation history.Explanation
}

// instead returns responses that the impossible operation of the conflict could have had.
func (h *History) instead() []string {
	if h.Explanation.Complete {
		return h.Explanation.Responses
	}
	return h.Result.Conflict.Instead
}

// Drawable reports whether there is an order or a conflict of so few operations that a picture of them helps.
func (h *History) Drawable() bool {
	if len(h.Explanation.Order) > 0 {
		return true
	}
	if a := h.Result.Anomaly; a != nil {
		return len(a.Transactions) <= maxConflict
	}
	return h.Result.Conflict != nil && len(h.Result.Conflict.Operations) <= maxConflict
}

// HistoryText writes the verdict, after the operations that contradict each other.
func HistoryText(w io.Writer, h History) error {
	p := NewPrinter(w)
	r := h.Result
	var details []string
	if h.Spec.Name != "" {
		details = append(details, "specification "+h.Spec.Name)
	}
	if r.Operations > 0 {
		details = append(details, Count(uint64(r.Operations), "operation"))
	}
	about := adjective[r.Consistency]
	if len(details) > 0 {
		about += " (" + strings.Join(details, ", ") + ")"
	}
	switch r.Verdict {
	case history.Holds:
		p.Hanging("HOLDS: ", fmt.Sprintf("%s is %s", h.File, about), 7)
		label := "order"
		for k, o := range h.Explanation.Order {
			p.Entry(label, fmt.Sprintf("%d. %s", k+1, describeOperation(&o, operationText)))
			label = ""
		}
	case history.Unknown:
		p.Hanging("UNKNOWN: ", fmt.Sprintf("could not determine whether %s is %s", h.File, about), 9)
		p.Entry("reason", shortened(r.Limit, 6*operationText))
	case history.Violated:
		if r.Anomaly != nil {
			p.anomaly(r.Anomaly)
		} else if h.Drawable() {
			p.conflict(r.Conflict)
			p.Linef("")
		}
		p.Hanging("VIOLATED: ", fmt.Sprintf("%s is not %s", h.File, about), 10)
		p.contradiction(&h)
		if r.Note != "" {
			p.Entry("note", r.Note)
		}
		if h.Initial != "" {
			value := shortened(h.Initial, operationText)
			p.Entry("initial value", fmt.Sprintf("the history holds if registers start at %s; use --initial", value))
		}
	}
	for _, note := range h.Input {
		p.Entry("input", note)
	}
	p.Next(h.Next)
	return p.Err
}

// adjective is how a sentence calls a consistency.
var adjective = map[history.Consistency]string{
	history.Linearizable: "linearizable", history.Sequential: "sequentially consistent", history.Serializable: "serializable",
	history.Snapshot: "consistent with snapshot isolation", history.Causal: "causally consistent",
	"fifo":                  "FIFO consistent", // if a limit is reached while a text is read
	history.Eventual:        "eventually consistent",
	history.ReadCommitted:   "consistent with read committed",
	history.ReadUncommitted: "consistent with read uncommitted",

	history.SessionSnapshot:        "consistent with strong session snapshot isolation",
	history.StrongSnapshot:         "consistent with strong snapshot isolation",
	history.SessionReadCommitted:   "consistent with strong session read committed",
	history.SessionReadUncommitted: "consistent with strong session read uncommitted",
}

func (p *Printer) contradiction(h *History) {
	r := h.Result
	if r.Anomaly != nil {
		p.anomalyEntries(r.Anomaly)
		return
	}
	c := r.Conflict
	found := Count(uint64(len(c.Operations)), "operation") + " contradict each other"
	if len(c.Operations) == 1 {
		found = "1 operation has an impossible response"
	}
	if len(c.Operations) < r.Operations {
		found += ", whether or not the others took effect"
	}
	p.Entry("conflict", cmp.Or(shortened(c.Cause, 4*operationText), found))
	if c.Impossible >= 0 {
		p.Entry("impossible", describeOperation(&c.Operations[c.Impossible], 4*operationText))
	}
	if instead := h.instead(); len(instead) > 0 {
		text := shortened(strings.Join(instead, " or "), 4*operationText)
		if !h.Explanation.Complete {
			text += " (not all values were tried)"
		}
		p.Entry("could return", text)
	}
	if c.Source != nil {
		p.Entry("value from", describeOperation(c.Source, operationText))
	}
	if c.Longer {
		p.Entry("note", "a smaller conflict may exist; the search for one stopped early")
	}
}

// describeOperation returns an operation, in at most about width characters, with its client and position.
func describeOperation(o *history.Operation, width int) string {
	client := shortened(o.Client, operationText)
	return fmt.Sprintf("%s (client %s, events %s)", shortened(o.String(), width), client, events(o))
}

// scale tells where the calls and returns of operations are on a line on which nothing else happens.
type scale []int

func scaleOf(operations []history.Operation) (s scale) {
	for _, o := range operations {
		s = append(s, o.Call, o.Return)
	}
	slices.Sort(s)
	return slices.Compact(s)
}

func (s scale) span(o *history.Operation) (from, to int) {
	from, _ = slices.BinarySearch(s, o.Call)
	to, _ = slices.BinarySearch(s, o.Return)
	return from, to
}

const (
	maxConflict   = 30 // operations that fit on a screen
	operationText = 40 // characters of one
	timeline      = 30 // characters that show when operations were under way
)

// conflict writes a line for each operation, with the time that it took.
func (p *Printer) conflict(c *history.Conflict) {
	times := scaleOf(c.Operations)
	length := min(timeline, 5*len(times))
	rows := [][]string{{"  client", "operation", "events", "time"}}
	for k, o := range c.Operations {
		from, to := times.span(&o)
		from, to = from*length/len(times), to*length/len(times)
		end := "|"
		if !o.Answered() {
			end = ">"
		}
		bar := strings.Repeat(" ", from) + "|" + strings.Repeat("-", max(0, to-from-1)) + end
		if k == c.Impossible && len(c.Operations) > 1 {
			bar += " impossible"
		}
		client, operation := OneLine(shortened(o.Client, operationText)), OneLine(shortened(o.String(), operationText))
		rows = append(rows, []string{"  " + client, operation, events(&o), bar})
	}
	p.Columns(rows)
}

func shortened(text string, to int) string {
	if r := []rune(text); len(r) > to {
		return string(r[:to/2]) + "..." + string(r[len(r)-to/2:])
	}
	return text
}

// events says where the call and the return of an operation are in the history.
func events(o *history.Operation) string {
	if !o.Answered() {
		return fmt.Sprintf("%d-", o.Call+1)
	}
	return fmt.Sprintf("%d-%d", o.Call+1, o.Return+1)
}

type historyObject struct {
	Verdict     history.Verdict     `json:"verdict"`
	Consistency history.Consistency `json:"consistency"`
	Spec        string              `json:"spec"`
	Operations  int                 `json:"operations"`
	Limit       string              `json:"limit,omitempty"`
	Conflict    []operationObject   `json:"conflict,omitempty"`
	Instead     []string            `json:"instead,omitempty"`
	Complete    bool                `json:"instead_complete,omitempty"`
	Order       []operationObject   `json:"order,omitempty"`
	Cause       string              `json:"cause,omitempty"`
	Note        string              `json:"note,omitempty"`
	Input       []string            `json:"input_notes,omitempty"`
	Anomaly     *anomalyObject      `json:"anomaly,omitempty"`
	Initial     json.RawMessage     `json:"holds_with_initial,omitempty"`
}

type operationObject struct {
	Client     string `json:"client"`
	Operation  string `json:"operation"`
	Call       int    `json:"call"`             // the number of its event, from 1
	Return     int    `json:"return,omitempty"` // 0 without an answer
	Impossible bool   `json:"impossible,omitempty"`
}

// HistoryJSON writes the same as one object.
func HistoryJSON(w io.Writer, h History) error {
	r := h.Result
	out := historyObject{Verdict: r.Verdict, Consistency: r.Consistency, Spec: h.Spec.Name, Operations: r.Operations, Limit: r.Limit}
	out.Anomaly, out.Initial, out.Input = anomalyJSON(r.Anomaly), json.RawMessage(h.Initial), h.Input
	if c := r.Conflict; c != nil {
		out.Instead, out.Cause, out.Note = h.instead(), c.Cause, r.Note
		out.Complete = h.Explanation.Complete
		out.Conflict = operationObjects(c.Operations, c.Impossible)
	}
	out.Order = operationObjects(h.Explanation.Order, -1)
	return WriteJSON(w, out)
}

func operationObjects(operations []history.Operation, impossible int) (all []operationObject) {
	for k, o := range operations {
		one := operationObject{Client: o.Client, Operation: o.String(), Call: o.Call + 1, Impossible: k == impossible}
		if o.Answered() {
			one.Return = o.Return + 1
		}
		all = append(all, one)
	}
	return all
}

// HistoryDOT draws the operations that contradict each other as a table, with a row for each client and time from left
// to right. In grey it has the operation that the impossible answer comes from. For a history that holds, it numbers
// the operations of the order.
func HistoryDOT(w io.Writer, h History) error {
	p, c := NewPrinter(w), h.Result.Conflict
	if a := h.Result.Anomaly; a != nil {
		p.anomalyDOT(a)
		return p.Err
	}
	operations, impossible := h.Explanation.Order, -1
	if c != nil {
		operations, impossible = c.Operations, c.Impossible
	}
	if c != nil && c.Source != nil {
		operations, impossible = slices.Concat([]history.Operation{*c.Source}, operations), impossible+1
	}
	times := scaleOf(operations)
	var rows []row
	for k, o := range operations {
		text := strings.ReplaceAll(dotText(shortened(o.String(), operationText)), "-&gt;", "→")
		text += left + "events " + events(&o) + left
		one := drawnOperation{colour: "#FFFFFF", text: text}
		one.from, one.to = times.span(&o)
		one.to = max(one.to, one.from+1)
		if c == nil {
			one.text = fmt.Sprintf("<B>%d.</B> %s", k+1, text)
		} else if k == impossible {
			one.colour, one.text = alarmPale, text+fmt.Sprintf("<B>"+inColour(alarm.back)+"</B>", "impossible")+left
		} else if k == 0 && c.Source != nil {
			one.text = fmt.Sprintf(inColour("#777777"), text)
		}
		rows = place(rows, o.Client, one)
	}
	p.Linef("digraph history {")
	p.Linef("  node [fontname=%q, fontsize=11, shape=plain];", font)
	p.Linef(`  conflict [label=<<TABLE BORDER="0" CELLBORDER="0" CELLSPACING="0" CELLPADDING="5">`)
	for _, r := range rows {
		line, at := cellOf(1, "#D9E8F5", "<B>client "+dotText(shortened(r.client, operationText))+"</B>"), 0
		for _, o := range r.operations {
			line += blank(o.from-at) + cellOf(o.to-o.from, o.colour, o.text)
			at = o.to
		}
		p.Linef("    <TR>%s</TR>", line+blank(len(times)-at))
	}
	p.Linef("  </TABLE>>];")
	p.Linef("}")
	return p.Err
}

// left ends a line of a cell.
const left = `<BR ALIGN="LEFT"/>`

// row has operations of a client that do not overlap.
type row struct {
	client     string
	operations []drawnOperation
}

type drawnOperation struct {
	from, to     int // columns
	colour, text string
}

// place puts an operation into a row of its client where there is room, or into a new one below.
func place(rows []row, client string, o drawnOperation) []row {
	below := len(rows)
	for k, r := range rows {
		if r.client != client {
			continue
		}
		at, _ := slices.BinarySearchFunc(r.operations, o.from, func(other drawnOperation, from int) int { return other.from - from })
		if (at == 0 || r.operations[at-1].to <= o.from) && (at == len(r.operations) || o.to <= r.operations[at].from) {
			rows[k].operations = slices.Insert(r.operations, at, o)
			return rows
		}
		below = k + 1
	}
	return slices.Insert(rows, below, row{client, []drawnOperation{o}})
}

func blank(columns int) string {
	return strings.Repeat(`<TD WIDTH="12"></TD>`, max(0, columns))
}

func cellOf(columns int, colour, text string) string {
	return fmt.Sprintf(`<TD BORDER="1" COLSPAN="%d" BGCOLOR="%s">%s</TD>`, columns, colour, text)
}
