package follow

import (
	"encoding/json"
	"slices"
	"strconv"
)

// This file explains lines about batches: a batch is one message of the system and several messages of the model. See
// catalog.Batch.

// unknown is the count of a line that does not say how many messages of the model it stands for.
const unknown = -1

// count returns how many messages of the model a line stands for.
func (l *Line) count(name string) int {
	k := slices.IndexFunc(l.Facts, func(f Fact) bool { return f.Name == name })
	if k < 0 {
		return unknown
	}
	return size(l.Facts[k].Value)
}

// size returns a number, or the length of a JSON array, or else unknown.
func size(value string) int {
	if n, err := strconv.Atoi(value); err == nil {
		return n
	}
	var elems []json.RawMessage
	if json.Unmarshal([]byte(value), &elems) == nil {
		return len(elems)
	}
	return unknown
}

// isBatch reports whether a line may be about several messages of the model.
func (g *locals) isBatch(line *Line) bool {
	return g.batch != nil && g.s.Local && !slices.ContainsFunc(line.Kinds, func(k *Kind) bool { return k.Action != g.batch.Action || k.After })
}

// batches finds the steps from a state that match a line about a batch.
func (g *locals) batches(l *local, line *Line) *likeness {
	k, known := l.likeness[line], len(g.messagesTo(l.node))
	if k != nil && (g.closed || k.seen[2] == known) {
		return k
	}
	k = &likeness{seen: [3]int{2: known}}
	l.likeness[line] = k
	for _, kind := range line.Kinds {
		a := g.action(kind)
		for _, received := range g.hears(line, l) {
			first := g.receive(l, a, received)
			if first == nil {
				m := &move{idle: true, action: a, node: g.nodes[l.node], received: received, from: l, to: l}
				if g.handles(a, received) && g.hasAll(m, kind.Facts) && g.hasAll(m, line.Facts) {
					k.ignored = append(k.ignored, m)
				}
				continue
			}
			for _, m := range g.following(first, line.count(g.batch.Count)) {
				if g.matches(m, kind, line) {
					k.moves = append(k.moves, m)
				}
			}
		}
	}
	return k
}

// following lists the sequences of the model's steps that begin with first and that the system may take as one step,
// in which it receives a batch of count messages, or of any size if count is unknown.
func (g *locals) following(first *move, count int) (all []*move) {
	if empty := g.fieldsOf(first.received)[g.batch.Part] == "none"; empty || count == 0 {
		if empty && count <= 0 {
			return []*move{first}
		}
		return nil
	}
	last := []*move{first}
	for n := 1; len(last) > 0; n++ {
		if n == count || count == unknown {
			all = append(all, last...)
		}
		if n == count {
			break
		}
		var longer []*move
		for _, m := range last {
			end := m.parts[max(0, len(m.parts)-1):]
			at := m.received
			if len(end) > 0 {
				at = end[0].received
			}
			for _, received := range g.after(at) {
				next := g.receive(m.to, m.action, received)
				if next == nil || !g.batch.Joins(g.fieldsOf(at), g.fieldsOf(received)) {
					continue
				}
				one := *m
				one.to, one.sent, one.parts = next.to, next.sent, append(slices.Clip(m.parts), next)
				longer = append(longer, &one)
			}
		}
		last = longer
	}
	return all
}

// after lists the messages that may follow a message in the same batch.
func (g *locals) after(message int) []int {
	node := slices.Index(g.nodes, g.s.Messages[message].To)
	for _, m := range g.messagesTo(node)[g.filed[node]:] {
		fields := g.fieldsOf(m)
		if index, err := strconv.Atoi(fields[g.batch.Index]); err == nil && fields[g.batch.Part] != "none" {
			at := batched{fields["type"], fields["from"], fields["to"], fields["term"], index}
			g.batched[at] = append(g.batched[at], m)
		}
	}
	g.filed[node] = len(g.messagesTo(node))
	fields := g.fieldsOf(message)
	index, _ := strconv.Atoi(fields[g.batch.Index])
	return g.batched[batched{fields["type"], fields["from"], fields["to"], fields["term"], index + 1}]
}

// batched is the position of a message in a batch.
type batched struct {
	of, from, to, term string
	index              int
}
