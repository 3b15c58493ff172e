package numbered

import (
	"math/bits"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file computes the fingerprints of the parent's successors. Each takes a chain of look-ups in tables that are
// larger than the processor's caches. So one look-up is made for all successors before the next, and the waits overlap.

type batch struct {
	Expansion
	successors []successor
	rows       []uint32   // of each successor
	questions  []question // likewise
	messages   []uint32   // likewise
	news       []uint32
	received   []uint32                               // the moves of the handlers
	positions  []int                                  // of their messages
	asked      [codec.MaxIndex * codec.MaxIndex]uint8 // by link: 1 while answer has a question about it
}

type successor struct {
	move        move
	step        steps.Instance
	changed     uint32 // the nodes
	judged      bool   // and facts are set
	facts       facts
	row         int32  // where it begins
	asked       int32  // where its questions end
	from, to    int32  // its messages
	key         uint64 // of the step, and then of the state
	fingerprint uint64
}

// question asks for the outcome of a link that a step has changed. The other links are reduced already.
type question struct {
	key  uint64
	link uint8
}

func (w *Worker) rowOf(s *successor) []uint32 { return w.batch.rows[s.row:][:w.Nodes+1] }

// resolve gives the successors their fingerprints.
func (w *Worker) resolve() {
	p, b := &w.parent, &w.batch
	b.questions, b.messages = b.questions[:0], b.messages[:0]
	for k := range b.successors {
		s := &b.successors[k]
		switch {
		case s.judged:
		case s.move.stays:
			s.judged, s.facts = true, p.facts
		case w.notes[s.move.local].entry == nil:
			s.judged = true
			require(w.try(func() { s.facts = w.arrive(w.rowOf(s), w.take(s)) }))
		default:
			s.key = w.stepKey(&s.move)
			w.edges.Prefetch(s.key)
		}
		if w.Reduces {
			w.ask(s)
		}
	}
	asked := int32(0)
	for k := range b.successors {
		s := &b.successors[k]
		row := w.rowOf(s)
		if !s.judged {
			s.facts = w.judged(s, row)
		}
		s.from = int32(len(b.messages))
		if w.Reduces {
			w.answer(s, b.questions[asked:s.asked], row)
		} else {
			b.messages = append(append(b.messages, p.messages...), w.news(s.move.sent)...)
		}
		messages := w.distinct(b.messages[s.from:])
		asked, s.to = s.asked, s.from+int32(len(messages))
		b.messages = b.messages[:s.to]
		s.key = w.key(row, messages, w.sorting(row, messages))
		w.known.Prefetch(s.key)
	}
	for k := range b.successors {
		s := &b.successors[k]
		s.fingerprint = w.fingerprint(s.key, w.rowOf(s), b.messages[s.from:s.to], s.facts)
	}
}

// ask lists the links that a step changes.
func (w *Worker) ask(s *successor) {
	p, b, row := &w.parent, &w.batch, w.rowOf(s)
	first := len(b.questions)
	for changed := s.changed; changed != 0; changed &= changed - 1 {
		node := bits.TrailingZeros32(changed)
		peers := w.notes[row[node]].peers
		for other, local := range row[:w.Nodes] {
			link := linkOf(uint8(node), uint8(other))
			listed := other < node && s.changed>>other&1 != 0
			if !listed && (p.sums[link] != 0 || (peers>>other|w.notes[local].peers>>node)&1 != 0) {
				b.questions = append(b.questions, question{link: link})
			}
		}
	}
	for _, sent := range w.news(s.move.sent) { // the key holds the sum of the new hashes for now
		f := &w.facts[sent]
		k := first
		for k < len(b.questions) && b.questions[k].link != f.link {
			k++
		}
		if k == len(b.questions) {
			b.questions = append(b.questions, question{link: f.link})
		}
		b.questions[k].key += f.key
	}
	for k := first; k < len(b.questions); k++ {
		q := &b.questions[k]
		q.key = linkKey(q.link, p.sums[q.link]+q.key, row)
		w.links.Prefetch(q.key)
	}
	s.asked = int32(len(b.questions))
}

// answer appends the messages of a successor to those of the batch, some perhaps twice.
func (w *Worker) answer(s *successor, questions []question, row []uint32) {
	p, b := &w.parent, &w.batch
	kept := len(b.messages)
	b.messages, w.settling.pending = append(b.messages, p.messages...), w.settling.pending[:0]
	for _, q := range questions {
		b.asked[q.link] = 1
	}
	for _, m := range p.messages {
		b.messages[kept] = m
		kept += int(1 - b.asked[w.facts[m].link])
	}
	b.messages = b.messages[:kept]
	for _, q := range questions {
		b.asked[q.link] = 0
	}
	for _, q := range questions {
		b.messages = w.contentsOf(w.link(q, row, s.move.sent), b.messages, &w.settling.pending)
	}
	if len(w.settling.pending) > 0 {
		b.messages = w.close(b.messages, row)
	}
}

// link answers a question about the parent's messages, those that the step has sent, and those that can be sent then.
func (w *Worker) link(q question, row []uint32, sent set) outcome {
	word, known := w.links.Get(q.key)
	if !known {
		w.batch.news = w.unpack(w.batch.news[:0], sent)
		a, b := w.notes[row[q.link/codec.MaxIndex]].entry, w.notes[row[q.link%codec.MaxIndex]].entry
		word = uint64(w.findLink(q.link, row, w.parent.messages, w.batch.news, a.pure, b.pure))
		w.links.Put(q.key, word)
	}
	w.sync()
	return outcome(word)
}
