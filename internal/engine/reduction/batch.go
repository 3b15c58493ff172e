package reduction

import (
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// This file reduces the networks of several states together. To reduce one takes a chain of look-ups in tables that
// are larger than the processor's caches. Each look-up is made for all states before the next, so the waits overlap.

// Aside is a state whose network is to be reduced later, before another state is loaded.
type Aside struct {
	State   unsafe.Pointer // without messages, until PutInto
	Settled uint64         // what Messages.Settled returns for it; set by SettleAll

	mem  *codec.Scratch
	hand *hand
}

// SetAside copies s, the state at hand, which has been stripped, to a. Afterwards no state is at hand.
func (r *Messages) SetAside(a *Aside, s unsafe.Pointer) {
	if a.hand == nil {
		a.State, a.mem, a.hand = r.Layout.New(), r.Layout.NewScratch(), new(hand)
	}
	a.mem.Copy(a.State, s)
	a.hand, r.hand = r.hand, a.hand
}

// SettleAll is Settled for each of the states.
func (r *Messages) SettleAll(all []Aside) {
	defer func(own *hand) { r.hand = own }(r.hand)
	if r.sends != nil {
		for k := range all {
			r.controls.Prefetch(all[k].hand.control)
		}
	}
	for k := range all {
		r.hand = all[k].hand
		r.ask(all[k].State)
	}
	for k := range all {
		for _, q := range all[k].hand.asked {
			r.ofLinks.Prefetch(q.situation)
		}
	}
	r.ahead = r.ahead[:0]
	for k := range all {
		r.hand = all[k].hand
		r.lookAhead(all[k].State)
	}
	for _, situation := range r.ahead {
		r.known.Prefetch(situation)
	}
	for k := range all {
		r.hand = all[k].hand
		all[k].Settled = r.answer(all[k].State)
	}
}

// lookAhead looks up the links of s, the state at hand. Of those that are not cached, it adds the situations of the
// messages to ahead.
func (r *Messages) lookAhead(s unsafe.Pointer) {
	for k := range r.asked {
		q := &r.asked[k]
		if q.word, q.known = r.ofLinks.Get(q.situation); q.known {
			if uint32(q.word) > 1 {
				r.touched = r.lists[q.word>>32]
			}
			continue
		}
		for _, m := range r.given {
			if r.facts[m].link == q.link {
				r.ahead = append(r.ahead, r.situation(s, m))
			}
		}
	}
}

// PutInto is Put for a state that SettleAll has reduced.
func (r *Messages) PutInto(a *Aside) {
	a.hand, r.hand = r.hand, a.hand
	r.Put(a.State)
	a.hand, r.hand = r.hand, a.hand
}
