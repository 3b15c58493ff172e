package play

// This file accepts what textbooks show, but what is no step of the model.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

// omissions records what a run has accepted without an effect.
type omissions struct {
	messages []string // their names
	weighty  []string // quote the lines that could have changed the outcome in the protocol
}

func including(all []string, text string) []string {
	if slices.Contains(all, text) {
		return all
	}
	return append(slices.Clip(all), text)
}

// ignoring returns the run in which a cue is known to have more effect in the protocol than in the model.
func (r run) ignoring(c cue) run {
	quote := fmt.Sprintf("'%s' in line %d", strings.Join(strings.Fields(c.line.Whole), " "), c.line.Number)
	r.omitted.weighty = including(r.omitted.weighty, quote)
	return r
}

// omission returns the message that the model leaves out, and for which an arrow stands. Of several, it prefers one
// that has not arrived yet.
func (p *player) omission(r run, from, to string, selectors []string) (found catalog.Omission, ok bool) {
	for _, o := range p.declared.Omitted {
		isNamed := func(word string) bool { return slices.Contains(o.Words, asDeclared(word)) }
		if len(selectors) > 0 && !slices.ContainsFunc(selectors, isNamed) || !o.Sent(r.at().state(), from, to) {
			continue
		}
		if found, ok = o, true; !slices.Contains(r.arrived, envelopeOf(o, from, to)) {
			break
		}
	}
	return found, ok
}

// asDeclared spells the name of a message as models declare it, so that VOTE_REQUEST is vote-request.
func asDeclared(word string) string { return strings.ReplaceAll(strings.ToLower(word), "_", "-") }

// envelopeOf gives an omitted message a label that is short enough for a diagram.
func envelopeOf(o catalog.Omission, from, to string) spec.Envelope {
	label := o.Name
	if len(o.Words) > 0 {
		label = o.Words[0]
	}
	return spec.Envelope{From: from, To: to, Text: label}
}

// isNew reports whether a letter is more than a duplicate of a message that has arrived.
func (r run) isNew(l letter) bool {
	isSame := func(other letter) bool { return other.message == l.message }
	return l.sending != nil || slices.ContainsFunc(r.pending, isSame)
}

// omit returns the run after the arrow of a cue has carried a message that the model leaves out.
func (r run) omit(c cue, o catalog.Omission, from, to string) run {
	m := envelopeOf(o, from, to)
	r.omitted.messages = including(r.omitted.messages, o.Name)
	if r = r.receive(m); r.looksDown(to) {
		return r.refuse(m)
	}
	if o.Matters {
		r = r.ignoring(c)
	}
	sentence := fmt.Sprintf("%s receives %s from %s", to, o.Name, from)
	return r.record(story.Event{After: r.at(), Refused: &m, Sentence: sentence})
}

// tally returns the run in which a reply has arrived, if its receiver only counts it for now.
func (p *player) tally(r run, m spec.Envelope) (after run, ok bool) {
	if p.declared.Tallied == nil || p.declared.Tallied(m) == "" || r.looksDown(m.To) {
		return r, false
	}
	sentence := fmt.Sprintf("%s receives %s from %s", m.To, p.declared.Tallied(m), m.From)
	return r.record(story.Event{After: r.at(), Refused: &m, Sentence: sentence, Tallied: true}), true
}

// restartOutside accepts the restart of a node that the model keeps down.
func (r run) restartOutside(c cue, node string) ([]run, error) {
	if !r.looksDown(node) {
		return nil, &impossibleError{why: node + " has not crashed"}
	}
	return []run{r.ignoring(c).record(story.Event{After: r.at(), Idle: node, Sentence: c.otherwise})}, nil
}

// noteOmissions says what a run has accepted without an effect.
func (p *player) noteOmissions(r run) {
	if names := r.omitted.messages; names != nil {
		p.script.Notes = append(p.script.Notes,
			"these messages have no effect, because the model leaves them out: "+text.Series(names, "and"))
	}
	p.script.Ignored = r.omitted.weighty
}

// keptDown returns the nodes that are down at the end of a story, and the steps by which they would restart.
func keptDown(s *stage, declared catalog.Stories, end story.Position) (nodes, restarts []string) {
	p := player{declared: declared}
	for _, row := range end.Picture().Rows {
		phrases := p.phrases(row.Name, restartsVerb)
		if !declared.StaysDown || !row.Down || len(phrases) == 0 {
			continue
		}
		label := strings.ReplaceAll(phrases[0].Step, anyNode, row.Name)
		if action, _, _ := strings.Cut(label, "("); slices.Contains(s.actions(), action) {
			nodes, restarts = append(nodes, row.Name), append(restarts, label)
		}
	}
	return nodes, restarts
}
