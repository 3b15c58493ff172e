package play

// This file finds the messages that arrive after the crash of their sender. A crash may lose such a message, so an
// answer that needs one must say so.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// lateArrival is a message of a crashed node, and the position in which it arrives.
type lateArrival struct {
	message spec.Envelope
	at      *position
}

// lateIn returns those that have an effect in a way. A tallied reply may have arrived at any earlier time.
func (p *player) lateIn(way story.Way) (all []lateArrival) {
	var arrived []spec.Envelope
	for k, e := range way[1:] {
		q, before := e.After.(*position), way[k].After.(*position)
		if q == before || !q.moves() {
			continue
		}
		for _, m := range q.step().Received {
			isSender := func(row picture.Row) bool { return row.Name == m.From && row.Down }
			isDown := slices.Contains(way[k].Down, m.From) || slices.ContainsFunc(before.Picture().Rows, isSender)
			isTallied := p.declared.Tallied != nil && p.declared.Tallied(m) != ""
			if isDown && !isTallied && m.From != m.To && !slices.Contains(arrived, m) {
				all = append(all, lateArrival{m, before})
			}
			arrived = append(arrived, m)
		}
	}
	return all
}

func (p *player) fewestLate(runs []run) int {
	fewest := len(p.lateIn(runs[0].way))
	for _, r := range runs[1:] {
		fewest = min(fewest, len(p.lateIn(r.way)))
	}
	return fewest
}

// addLate says which messages of crashed nodes the first way needs; no other way needs fewer. If the model knows what
// their loss would mean, that follows the first result, so that the headline has it.
func (a *Account) addLate(p *player) {
	var sentences []string
	for _, late := range p.lateIn(a.Outcome.Ways[0]) {
		m, effect := late.message, late.message.To+" does not take that step"
		if p.declared.IfLost != nil {
			effect = p.declared.IfLost(p.stage.constants, late.at.state(), m)
		}
		name, _, _ := strings.Cut(m.Text, " ")
		text := fmt.Sprintf("%s needs the %s that %s sent before its crash: if that is lost, %s", m.To, name, m.From, effect)
		sentences = including(sentences, a.Script.ToUser(text))
	}
	if p.declared.IfLost == nil {
		a.Script.Notes = append(a.Script.Notes, sentences...)
	} else {
		a.Results = slices.Insert(a.Results, min(1, len(a.Results)), sentences...)
	}
}
