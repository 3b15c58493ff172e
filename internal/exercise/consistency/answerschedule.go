package consistency

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/base/worked"
)

type scheduleFacts struct {
	Classes    map[string]verdict `json:"classes"`
	Edges      []edgeFacts        `json:"edges"`
	Cycle      []edgeFacts        `json:"cycle,omitempty"`
	Orders     [][]string         `json:"orders,omitempty"` // the first maxSerial
	OrderCount int                `json:"order_count"`
	ViewOrder  []string           `json:"view_order,omitempty"` // only if there is a cycle
	Schedulers schedulerFacts     `json:"schedulers"`

	terminal []worked.Section // see ForTerminal
}

type edgeFacts struct {
	From string `json:"from"`
	To   string `json:"to"`
	Key  string `json:"key"`
}

// maxSerial is the number of serial orders that are listed: all those of four transactions.
const maxSerial = 24

func (s *schedule) names(order []int) (names []string) {
	for _, txn := range order {
		names = append(names, s.transactions[txn])
	}
	return names
}

func (s *schedule) facts(edges []fact, cycle []int) scheduleFacts {
	orders := s.serialOrders(edges)
	facts := scheduleFacts{Classes: map[string]verdict{}, Edges: []edgeFacts{}, OrderCount: len(orders)}
	for _, order := range orders[:min(len(orders), maxSerial)] {
		facts.Orders = append(facts.Orders, s.names(order))
	}
	for _, e := range edges {
		facts.Edges = append(facts.Edges, edgeFacts{s.transactions[e.from], s.transactions[e.to], e.why})
	}
	for _, k := range cycle {
		facts.Cycle = append(facts.Cycle, facts.Edges[k])
	}
	if cycle != nil {
		facts.ViewOrder = s.names(s.viewOrder())
	}
	return facts
}

func (s *schedule) answer(title, asked string) (*worked.Answer, error) {
	if asked != "" && asked != "serializable" {
		return nil, fmt.Errorf("%s does not apply to a schedule of transactions; expected serializable", asked)
	}
	edges := s.precedence()
	cycle := shortestCycle(edges)
	facts := s.facts(edges, cycle)
	schedulers := s.schedulers()
	facts.Schedulers = schedulers.facts
	a := &worked.Answer{
		Title: "Serializability, locking and timestamps", Exercise: title, Class: outcome.Success,
		Headline: facts.headline() + s.caveat(),
		Pictures: []worked.Picture{s.timeline()},
		Sections: []worked.Section{s.classify(&facts), schedulers.summary},
	}
	if cycle != nil {
		a.Class = outcome.Safety
	}
	if s.surviving() != 0 {
		a.Pictures = slices.Insert(a.Pictures, 0, s.graph(edges, cycle))
	}
	if len(edges) > 0 {
		a.Sections = append(a.Sections, s.edgeSection(edges))
	}
	if facts.OrderCount > 1 {
		a.Sections = append(a.Sections, facts.orderSection())
	}
	facts.terminal = slices.Concat(a.Sections[:1], a.Sections[2:], []worked.Section{schedulers.terminal})
	a.Sections = append(a.Sections, schedulers.details...)
	a.Sections = append(a.Sections, worked.Section{Title: "Conventions", Paragraphs: []string{
		"Two steps of different transactions conflict if they access the same item and at least one writes it. " +
			"Serializability ignores transactions that abort, and includes those that have not ended.",
		"In a view-equivalent order, each read returns the same write step, and each item has the same last write.",
	}}, worked.Section{Table: schedulers.brief})
	a.Facts = facts
	return a, nil
}

// ForTerminal returns an answer as a terminal shows it. That of a schedule has each result once, and leaves the
// conventions and the schedulers' steps to the report. Any other is unchanged.
func ForTerminal(a *worked.Answer) *worked.Answer {
	if facts, isSchedule := a.Facts.(scheduleFacts); isSchedule {
		a = new(*a)
		a.Sections = facts.terminal
	}
	return a
}

func (f *scheduleFacts) headline() string {
	if f.Cycle == nil && len(f.Orders[0]) == 0 {
		return "The schedule is conflict serializable only because every transaction aborts."
	}
	if f.Cycle == nil {
		return "The schedule is conflict serializable, in the order " + strings.Join(f.Orders[0], ", ") + "."
	}
	text := "The schedule is not conflict serializable: " + edgeList(f.Cycle) + "."
	if f.ViewOrder != nil {
		text += " It is view serializable."
	}
	return text
}

func edgeList(edges []edgeFacts) string {
	var parts []string
	for _, e := range edges {
		parts = append(parts, fmt.Sprintf("%s -> %s on %s", e.From, e.To, e.Key))
	}
	return strings.Join(parts, ", ")
}

// caveat returns a sentence for the headline if the verdict is about only some of the transactions.
func (s *schedule) caveat() string {
	var aborted []string
	for txn, name := range s.transactions {
		if s.position(txn, aborting) != never {
			aborted = append(aborted, name)
		}
	}
	if len(aborted) == 0 || len(aborted) == len(s.transactions) {
		return ""
	}
	return " This ignores the aborted " + text.Series(aborted, "and") + "."
}

// classify adds the classes of the schedule to the facts, and returns their table.
func (s *schedule) classify(facts *scheduleFacts) worked.Section {
	t := worked.Table{Head: []string{"class", "holds", "reason"}}
	add := func(class string, member bool, yes, no string) {
		v, reason := violated, no
		if member {
			v, reason = holds, yes
		}
		facts.Classes[class] = v
		t.Rows = append(t.Rows, []string{class, v.word(), reason})
	}
	acyclic := facts.Cycle == nil
	add("conflict-serializable", acyclic, "the precedence graph has no cycle", "the precedence graph has a cycle")
	const same = " has the same reads and final writes"
	equivalent := "it is conflict serializable"
	if !acyclic {
		equivalent = "the order " + strings.Join(facts.ViewOrder, ", ") + same
	}
	add("view-serializable", acyclic || facts.ViewOrder != nil, equivalent, "no serial order"+same)
	// Without commits and aborts, the schedule does not specify when transactions end.
	if s.hasEnds() {
		r := s.recovery()
		recoverable := cmp.Or(r.proviso, "no transaction commits before one that it read from")
		add("recoverable", r.unrecoverable == "", recoverable, r.unrecoverable)
		add("cascadeless", r.cascading == "", "no transaction reads another's uncommitted write", r.cascading)
		const strict = "no transaction reads or overwrites another's uncommitted write"
		add("strict", r.lax == "", strict, r.lax)
	}
	var steps []string
	for _, one := range s.steps {
		steps = append(steps, one.text)
	}
	asRead := "The steps, in order: " + strings.Join(steps, ", ") + "."
	return worked.Section{Title: "Classes", Paragraphs: []string{asRead}, Table: t}
}

func (s *schedule) edgeSection(edges []fact) worked.Section {
	t := worked.Table{Head: []string{"edge", "item", "first conflict"}}
	for _, e := range edges {
		conflict := s.steps[e.premises[0]].text + " precedes " + s.steps[e.premises[1]].text
		t.Rows = append(t.Rows, []string{s.transactions[e.from] + " -> " + s.transactions[e.to], e.why, conflict})
	}
	return worked.Section{Title: "Precedence graph", Table: t, Essential: true}
}

func (f *scheduleFacts) orderSection() worked.Section {
	count := fmt.Sprintf("%d serial orders are conflict equivalent to the schedule.", f.OrderCount)
	if f.OrderCount > len(f.Orders) {
		count += fmt.Sprintf(" These are the first %d.", len(f.Orders))
	}
	s := worked.Section{Title: "Serial orders", Paragraphs: []string{count}}
	for _, order := range f.Orders {
		s.Table.Rows = append(s.Table.Rows, []string{strings.Join(order, ", ")})
	}
	return s
}
