package consistency

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/base/worked"
)

// picture draws the history with its conflict, or with the place of each operation in the orders of one solution.
func (h *history) picture(f *finding) worked.Picture {
	p := worked.Picture{Lanes: h.clients, Marks: h.marks(f), Caption: "The history."}
	switch f.verdict() {
	case violated:
		p.Caption = "Not " + f.model.adjective + ": no order explains the red operations."
		if f.culprit != 0 {
			p.Caption = "Not " + f.model.adjective + ": no order explains the red read together with the other responses."
		}
		for k := range cmp.Or(f.culprit, f.conflict).each() {
			p.Marks[k].Tone = worked.Bad
		}
	case holds:
		s := f.solutions[0]
		p.Caption = capital(f.model.adjective)
		if h.blanks() != 0 {
			p.Caption += " with the result " + s.String()
		}
		p.Caption += ": the numbers give the order."
		for n, k := range slices.Collect(h.blanks().each()) {
			p.Marks[k].Notes = []string{"returns " + shown(s.responses[n])}
			p.Marks[k].Tone = worked.Good
		}
		for _, v := range s.views {
			for place, k := range v.order {
				note := fmt.Sprint(place + 1)
				if v.client != everybody {
					note += " for " + h.clients[v.client]
				}
				p.Marks[k].Notes = append(p.Marks[k].Notes, note)
			}
		}
	}
	if !h.timed {
		p.Caption += " Positions are not real time."
	}
	return p
}

// marks places the operations: in real time if there is any, or else in the one order that explains them.
func (h *history) marks(f *finding) (marks []worked.Mark) {
	end := 0
	for _, o := range h.operations {
		end = max(end, o.from+1)
		if o.to != never {
			end = max(end, o.to+1)
		}
	}
	for k, o := range h.operations {
		m := worked.Mark{Lane: o.client, Label: o.text}
		switch {
		case h.timed:
			m.Shape = worked.Bar
			m.At, m.Until = o.from, min(o.to, end)
		case f.verdict() == holds && !f.model.perClient:
			m.At = slices.Index(f.solutions[0].views[0].order, k)
		default:
			m.At = (h.ofClient(o.client) & (only(k) - 1)).size()
		}
		if o.to == never {
			m.Label += " ..."
		}
		marks = append(marks, m)
	}
	return marks
}

// graph draws the precedence graph, with one arrow for all items of a pair of transactions.
func (s *schedule) graph(edges []fact, cycle []int) worked.Picture {
	p := worked.Picture{Caption: "The precedence graph has no cycle."}
	nodes := slices.Collect(s.surviving().each())
	for _, txn := range nodes {
		p.Marks = append(p.Marks, worked.Mark{Label: s.transactions[txn]})
	}
	for k, e := range edges {
		link := worked.Link{From: slices.Index(nodes, e.from), To: slices.Index(nodes, e.to), Label: e.why}
		at := slices.IndexFunc(p.Links, func(l worked.Link) bool { return l.From == link.From && l.To == link.To })
		if at < 0 {
			at = len(p.Links)
			p.Links = append(p.Links, link)
		} else {
			p.Links[at].Label += ", " + e.why
		}
		if slices.Contains(cycle, k) {
			p.Links[at].Tone = worked.Bad
			p.Caption = "The precedence graph, with a cycle in red."
		}
	}
	return p
}

func (s *schedule) timeline() worked.Picture {
	p := worked.Picture{Caption: "The schedule.", Lanes: s.transactions}
	for k, t := range s.steps {
		p.Marks = append(p.Marks, worked.Mark{Lane: t.txn, At: k, Label: t.text})
	}
	return p
}
