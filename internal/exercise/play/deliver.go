package play

// This file decides which message an arrow means, and delivers it.

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

func (p *player) deliver(r run, c cue) ([]run, error) {
	from, to := p.script.ToModel(c.nodes[0]), p.script.ToModel(c.nodes[1])
	if link := (spec.Envelope{From: from, To: to}); r.cut.Blocks(link) {
		return nil, &impossibleError{why: r.cut.Obstacle(link)}
	}
	letters := p.meant(r, from, to, c.selectors)
	copies := filter(between(r.pending, from, to), func(l letter) bool { return l.cause == broadcast })
	if len(copies) > 0 {
		letters = copies
	}
	if o, ok := p.omission(r, from, to, c.selectors); ok && !slices.ContainsFunc(letters, r.isNew) {
		return []run{r.omit(c, o, from, to)}, nil
	}
	if len(letters) == 0 && p.declared.Sends == nil && r.hasRestart() { // nodes then repeat what they have sent
		letters = p.selected(r, from, to, c.selectors)
	}
	if len(letters) == 0 {
		if refused, ok := p.refusing(r, from, to, c.selectors); ok {
			return p.deliver(refused, c)
		}
		return nil, p.nothingToDeliver(r, from, to, c.selectors)
	}
	if p.stage.model.Network == nil && len(textsOf(letters)) > 1 && p.removesOnDelivery(r) {
		if ready := filter(letters, r.canTake); len(ready) > 0 { // such as the head of the model's own queue
			letters = ready
		}
	}
	if r.isDown(to) { // none of them arrives, so the story need not say which it means
		letters = letters[len(letters)-1:]
	}
	if texts := textsOf(letters); len(texts) > 1 {
		return nil, fmt.Errorf("%s -> %s is ambiguous; add a colon and first, last, or words of one of: %s",
			from, to, strings.Join(texts, "; "))
	}
	m := letters[0].message
	if p.ordered() && !r.canTake(letters[0]) { // a bug may let messages overtake
		if earlier := between(r.pending, from, to); len(earlier) > 0 && earlier[0].message != m {
			return nil, &impossibleError{why: m.Text + " cannot overtake " + earlier[0].message.Text, overtakes: true}
		}
	}
	var sendings []*position
	for _, l := range letters {
		if l.sending == nil {
			return p.handle(r.receive(m), m)
		}
		sendings = append(sendings, l.sending)
	}
	r.needed.sends = true
	sent, err := p.branch(r, sendings, implied)
	var all []run
	for _, r := range sent {
		handled, failed := p.handle(p.broadcast(r, m, c).receive(m), m)
		all = append(all, handled...)
		err = cmp.Or(err, failed)
	}
	return all, err
}

// refusing returns the run in which a node has voted no or aborted, if the label of its arrow says so. An arrow without
// a label never stands for that.
func (p *player) refusing(r run, from, to string, selectors []string) (after run, ok bool) {
	isLabel := func(word string) bool { return asDeclared(word) != "first" && asDeclared(word) != "last" }
	if !p.literal || !slices.ContainsFunc(selectors, isLabel) {
		return r, false
	}
	for _, phrase := range p.phrases(from, "aborts") {
		for _, q := range r.at().where(p.matcher(strings.ReplaceAll(phrase.Step, anyNode, from))) {
			if !q.moves() || q.step().Received != nil {
				continue
			}
			after = r.take(q, delivery) // so that the next line may name the step
			if o, _ := p.omission(after, from, to, selectors); o.Refusal || len(p.meant(after, from, to, selectors)) > 0 {
				return after, true
			}
		}
	}
	return r, false
}

// broadcast also sends m, which was just sent for c, to the nodes that the following arrows take it to. Otherwise the
// later copies would show what the sender has learned from the first replies.
func (p *player) broadcast(r run, m spec.Envelope, c cue) run {
	if p.declared.Sends == nil {
		return r
	}
	reached, heard := map[string]bool{m.To: true}, map[string]bool{}
	for _, later := range p.cues[c.index+1:] {
		if !later.isArrow() {
			break
		}
		from, to := p.script.ToModel(later.nodes[0]), p.script.ToModel(later.nodes[1])
		if to == m.From {
			heard[from] = true
		}
		if from != m.From {
			continue
		}
		if reached[to] { // the next round begins
			break
		}
		reached[to] = true
		letters := p.meant(r, from, to, later.selectors)
		isNew := !heard[to] && len(letters) == 1 && letters[0].sending != nil
		if isNew && letters[0].message.Text == story.Renamer([]string{m.To}, []string{to})(m.Text) {
			r = r.take(letters[0].sending, broadcast)
			r.needed.broadcast = true
		}
	}
	return r
}

func (r run) hasRestart() bool {
	return slices.ContainsFunc(r.way, func(e story.Event) bool { return e.After.(*position).step().Event == spec.Recover })
}

func textsOf(letters []letter) (texts []string) {
	for _, l := range letters {
		if !slices.Contains(texts, l.message.Text) {
			texts = append(texts, l.message.Text)
		}
	}
	return texts
}

// These errors rule out a run. If all are ruled out, the story may only be incomplete or mistyped.
var (
	errUnlisted  = errors.New("list the steps that this needs before this line")
	errUnmatched = errors.New("matches no message")
)

// mislabelledError means that one node has messages for another, but none with the words of an arrow.
type mislabelledError struct{ error }

// nothingToDeliver calls a story impossible only if the model declares all that an arrow implies.
func (p *player) nothingToDeliver(r run, from, to string, selectors []string) error {
	if others := p.selected(r, from, to, nil); len(selectors) > 0 && len(others) > 0 {
		return &mislabelledError{fmt.Errorf("no message matches %q; %s has for %s: %s%s",
			strings.Join(selectors, " "), from, to, strings.Join(textsOf(others), "; "), p.hint(r, from, to, selectors))}
	}
	why := fmt.Sprintf("%s has no undelivered message for %s", from, to)
	if r.isDown(from) {
		return fmt.Errorf("%s, and is down; if it has sent one before its crash, list that step there", why)
	}
	if p.declared.Sends == nil {
		return fmt.Errorf("%s; %w%s", why, errUnlisted, p.hint(r, from, to, selectors))
	}
	if from == to { // exercises may draw a node's own vote as a message
		return fmt.Errorf("%s sends no message to itself; list only the other receivers", from)
	}
	return &impossibleError{why: why + ", and cannot send one now" + p.hint(r, from, to, nil)}
}

// hint names a step that the story may have left out, after which a node has a message for another.
func (p *player) hint(r run, from, to string, selectors []string) string {
	isOwn := func(q *position) bool { return q.step().Node == from && q.step().Received == nil && q.moves() }
	for _, q := range r.at().where(isOwn) {
		after := p.prompt(r.take(q, named))
		if _, isOmitted := p.omission(after, from, to, selectors); isOmitted || len(p.meant(after, from, to, selectors)) > 0 {
			return "; it could after " + q.Label() + ", if you list that first"
		}
	}
	return ""
}

func (p *player) ordered() bool { return p.stage.channel() == steps.Links }

// removesOnDelivery reports whether a message leaves the network when it is delivered. A model that keeps its own
// queues does not declare that, so the steps that it has taken and can take now must show it.
func (p *player) removesOnDelivery(r run) bool {
	if kind := p.stage.channel(); kind != 0 {
		return kind != steps.GrowingSet
	}
	taken := func(e story.Event) bool { return e.After.(*position).removesMessage() }
	return slices.ContainsFunc(r.way, taken) || slices.ContainsFunc(r.at().next(), (*position).removesMessage)
}

// canTake reports whether the receiver of a letter has a step for it now, or once it is sent.
func (r run) canTake(l letter) bool {
	receives := func(q *position) bool { return slices.Contains(q.step().Received, l.message) }
	return slices.ContainsFunc(cmp.Or(l.sending, r.at()).next(), receives)
}

func between(letters []letter, from, to string) []letter {
	return filter(letters, func(l letter) bool { return l.message.From == from && l.message.To == to })
}

// meant returns the messages that an arrow may stand for.
func (p *player) meant(r run, from, to string, selectors []string) []letter {
	pending := between(r.pending, from, to)
	switch {
	case len(selectors) > 0:
		return p.selected(r, from, to, selectors)
	case slices.Contains(p.stage.actions(), p.declared.Cumulative):
		return r.newest(from, to)
	case len(pending) > 0 && p.ordered():
		return pending[:1]
	case len(pending) > 0 && p.declared.Sends == nil:
		return pending
	case p.declared.Sends == nil:
		return p.sendable(r, from, to)
	}
	// The rest of a broadcast that the story has never mentioned gives way to any other message.
	letters := filter(pending, func(l letter) bool { return l.cause != implied })
	if !slices.ContainsFunc(letters, func(l letter) bool { return l.cause == named }) {
		fresh := p.sendable(r, from, to)
		for _, l := range fresh[:min(1, len(fresh))] {
			letters = append(letters, filter(pending, func(old letter) bool { return old.message == l.message })...)
			letters = append(letters, l)
		}
	}
	if len(letters) == 0 {
		return pending
	}
	isCurrent := func(l letter) bool {
		return l.cause != delivery || p.declared.Outdated == nil || !p.declared.Outdated(r.at().state(), l.message)
	}
	if current := filter(letters, isCurrent); len(current) > 0 {
		return current
	}
	return letters
}

// newest returns the last message that one node has sent another, even if it has arrived before.
func (r run) newest(from, to string) []letter {
	for q := r.at(); q.before != nil; q = q.before {
		for _, m := range q.sent() {
			if m.From == from && m.To == to {
				return []letter{{message: m}}
			}
		}
	}
	return nil
}

// selected returns the messages that have some words. If no other does, it may be a duplicate of a delivered one.
func (p *player) selected(r run, from, to string, selectors []string) []letter {
	words := strings.Fields(strings.ToLower(p.script.ToModel(strings.Join(selectors, " "))))
	matches := func(l letter) bool {
		return !slices.ContainsFunc(words, func(word string) bool {
			if beginning, ok := p.declared.Synonyms[asDeclared(word)]; ok {
				return !strings.HasPrefix(l.message.Text, beginning)
			}
			if strings.Contains(word, "=") { // term=1 is not term=12
				return !slices.Contains(strings.Fields(strings.ToLower(l.message.Text)), word)
			}
			return word != "first" && word != "last" && !strings.Contains(strings.ToLower(l.message.Text), word)
		})
	}
	fresh := filter(p.sendable(r, from, to), matches)
	if p.declared.Sends != nil {
		fresh = fresh[:min(1, len(fresh))]
	}
	letters := append(filter(between(r.pending, from, to), matches), fresh...)
	if len(letters) == 0 {
		for _, m := range r.arrived {
			if slices.Contains(r.at().step().InFlight, m) {
				letters = append(letters, letter{message: m})
			}
		}
		letters = filter(between(letters, from, to), matches)
	}
	switch {
	case len(letters) > 0 && slices.Contains(words, "first"):
		return letters[:1]
	case len(letters) > 0 && slices.Contains(words, "last"):
		return letters[len(letters)-1:]
	}
	return letters
}

// sendable returns the messages that one step of the protocol can send now, in the declared order of preference.
func (p *player) sendable(r run, from, to string) (letters []letter) {
	if r.isDown(from) {
		return nil
	}
	var sendings []*position
	for _, label := range p.declared.Sends {
		label = strings.NewReplacer("{from}", from, "{to}", to).Replace(label)
		sendings = append(sendings, r.at().where(func(q *position) bool { return q.Label() == label })...)
	}
	if p.declared.Sends == nil {
		sendings = r.at().where(func(q *position) bool { return q.step().Event == "" && r.hasInputs(q) })
	}
	for _, q := range sendings {
		for _, m := range q.sent() {
			letters = append(letters, letter{message: m, sending: q})
		}
	}
	return between(letters, from, to)
}

// hasInputs reports whether all messages that a step receives have arrived.
func (r run) hasInputs(q *position) bool {
	return !slices.ContainsFunc(q.step().Received, func(m spec.Envelope) bool {
		return m.From != m.To && !slices.Contains(r.arrived, m)
	})
}

// handle takes the steps by which a node receives a message: any bookkeeping, and then one other.
func (p *player) handle(r run, m spec.Envelope) ([]run, error) {
	receives := func(q *position) bool {
		// Describing a step is slow, and the label of a handler has its message, if that has a String method.
		a := p.stage.model.Actions[q.place.Action]
		handles := a.Receives != nil &&
			(!a.Receives.Message.Implements(reflect.TypeFor[fmt.Stringer]()) || strings.Contains(q.Label(), m.Text))
		if !handles && a.Mailbox == nil && a.Received == nil {
			return false
		}
		return slices.Contains(q.step().Received, m) && q.step().Event == "" && r.hasInputs(q)
	}
	if r.isDown(m.To) {
		return []run{r.refuse(m)}, nil
	}
	if after, ok := p.tally(r, m); ok {
		return []run{after}, nil
	}
	before := r.at()
	if first := before.where(func(q *position) bool { return receives(q) && q.step().Bookkeeping }); len(first) > 0 {
		r = r.take(first[0], delivery)
	}
	if rest := r.at().where(func(q *position) bool { return receives(q) && !q.step().Bookkeeping }); len(rest) > 0 {
		return p.branch(r, rest, delivery)
	}
	if r.at() != before {
		return []run{r}, nil
	}
	if p.removesOnDelivery(r) { // so m, which stays in flight, has not arrived
		if ahead := filter(between(r.pending, m.From, m.To), r.canTake); len(ahead) > 0 {
			return nil, fmt.Errorf("%s cannot receive %s now, but can receive %s; %w",
				m.To, m.Text, ahead[0].message.Text, errUnlisted)
		}
		return nil, fmt.Errorf("%s cannot receive %s now; %w", m.To, m.Text, errUnlisted)
	}
	return []run{r.refuse(m)}, nil
}

// refuse returns the run in which a message has had no effect.
func (r run) refuse(m spec.Envelope) run {
	sentence := m.To + " ignores " + m.Text
	if r.looksDown(m.To) {
		sentence = m.To + " is down, and does not receive " + m.Text
	}
	return r.record(story.Event{After: r.at(), Refused: &m, Sentence: sentence})
}
