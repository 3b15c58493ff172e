package crdt

import (
	"fmt"
	"iter"
	"slices"

	"github.com/mcheck/mcheck/invariants"
	"github.com/mcheck/mcheck/spec"
)

// maxSent is how many messages the states of the induction have at most. A step
// receives one, a lemma is about one and demands no other, and Convergence compares
// two.
const maxSent = 2

// induction is why replicas converge: whatever the order in which versions were merged,
// a payload is the join of the updates that are in it.
func (g gossip) induction(r ranged) *spec.Induction[State] {
	replicas, sent := g.Replicas.All(), spec.Range(1, maxSent)
	lemmas := []spec.Lemma[State]{
		spec.LemmaForAll("SentClosed", sent, g.sentClosed).Reads("history", "sent").
			Doc("a message that includes an update also includes that update's causal past"),
		spec.LemmaForAll("SentIsJoin", sent, g.sentIsJoin).Reads("history", "sent").
			Doc("the payload of a message is the join of its updates"),
		spec.LemmaForAll("SeenClosed", replicas, g.seenClosed).Reads("history", "seen").
			Doc("a replica that has an update also has that update's causal past"),
		spec.LemmaForAll("ReplicaIsJoin", replicas, g.replicaIsJoin).Reads("history", "seen", "payload").
			Doc("the payload of a replica is the join of its updates"),
	}
	switch r.Reliance() {
	case onCausality:
		lemmas = append(lemmas, spec.NewLemma("PastClosed", g.pastClosed).Reads("history").
			Doc("the causal past of an update is transitively closed"))
	case onOwnUpdates:
		lemmas = append(lemmas,
			spec.NewLemma("OwnPast", g.ownPast).Reads("history").
				Doc("an update has seen all earlier updates of its replica"),
			spec.LemmaForAll("OwnSeen", replicas, g.ownSeen).Reads("history", "seen").
				Doc("a replica has its own updates"))
	}
	return &spec.Induction[State]{
		States: g.typeCorrect(r),
		Within: []spec.Constraint[State]{{
			Name: fmt.Sprintf("Cardinality(sent) <= %d", maxSent), Holds: func(s *State) bool { return s.Sent.Len() <= maxSent },
		}},
		Lemmas:  lemmas,
		Implies: []string{"TypeOK", "QueryMeetsSpec", "StrongConvergence"},
	}
}

// typeCorrect makes the states that TypeOK allows, with payloads and messages that
// speak of updates that were made.
func (g gossip) typeCorrect(r ranged) []spec.Variable[State] {
	vars := []spec.Variable[State]{
		spec.Choose("history", g.histories(r), func(s *State, h History) { s.History = h }),
	}
	for k := range maxSent {
		vars = append(vars, spec.ChooseFromAt("sent", k+1, g.nextSent(r, k),
			func(s *State, _ int, sent spec.Set[Message]) { s.Sent = sent }))
	}
	for i := range g.Replicas.All() {
		vars = append(vars,
			spec.ChooseFromAt("seen", i, func(s *State) iter.Seq[Dots] { return s.History.Dots().subsets() },
				func(s *State, i Replica, seen Dots) { s.Replica.At(i).Seen = seen }),
			spec.ChooseFromAt("payload", i, func(s *State) iter.Seq[Value] { return slices.Values(r.Payloads(&s.History)) },
				func(s *State, i Replica, p Value) { s.Replica.At(i).Payload = p }))
	}
	return vars
}

// histories iterates over those of at most MaxUpdates updates, of which each has seen
// some that were made before it. There are millions at the largest constants, so they are
// generated only when the sequence is iterated, and the iteration can stop early.
func (g gossip) histories(r ranged) iter.Seq[History] {
	return func(yield func(History) bool) {
		all := []History{{}}
		known := map[History]bool{{}: true}
		for k := 0; k < len(all) && yield(all[k]); k++ {
			if all[k].Len() == g.MaxUpdates {
				continue
			}
			for i, op := range spec.Product(g.Replicas.All(), slices.Values(r.Ops())) {
				for past := range all[k].Dots().subsets() {
					longer := all[k]
					longer.Record(i, op, past)
					if !known[longer] {
						known[longer] = true
						all = append(all, longer)
					}
				}
			}
		}
	}
}

// nextSent returns the sets of messages that add the k-th, counted from 0, to those
// before it in their order, or nothing.
func (g gossip) nextSent(r ranged, k int) func(*State) iter.Seq[spec.Set[Message]] {
	return func(s *State) iter.Seq[spec.Set[Message]] {
		return func(yield func(spec.Set[Message]) bool) {
			if !yield(s.Sent) || s.Sent.Len() < k {
				return
			}
			sent := slices.Collect(s.Sent.All())
			for p, seen := range spec.Product(slices.Values(r.Payloads(&s.History)), s.History.Dots().subsets()) {
				m := Message{Version: Version{Payload: p, Seen: seen}}
				more := spec.SetOf(append(slices.Clone(sent), m)...)
				if x, ok := nth(&more, k+1); ok && *x == m && !yield(more) {
					return
				}
			}
		}
	}
}

// nth returns the n-th member, if there are so many.
func nth(s *spec.Set[Message], n int) (*Message, bool) {
	for x := range s.All() {
		if n--; n == 0 {
			return &x, true
		}
	}
	return nil, false
}

// subsets iterates over the subsets of d.
func (d Dots) subsets() iter.Seq[Dots] {
	all := []Dots{{}}
	for x := range d.All() {
		for _, without := range all {
			with := without
			with.Add(x)
			all = append(all, with)
		}
	}
	return slices.Values(all)
}

// joined merges what each update has made of the join of its past.
func (g gossip) joined(h *History, seen Dots) Value {
	p := g.data.Initial()
	for d := range seen.All() {
		e := h.At(d)
		updated := g.joined(h, e.Past)
		g.data.Update(&updated, e.Op, d)
		g.data.Merge(&p, &updated)
	}
	return p
}

func (g gossip) isJoin(h *History, v *Version) error {
	if want := g.joined(h, v.Seen); v.Payload != want {
		return invariants.Errorf("%v is the payload with %v, whose join is %v", v.Payload, v.Seen, want)
	}
	return nil
}

func (g gossip) replicaIsJoin(s *State, i Replica) error {
	return g.isJoin(&s.History, s.Replica.At(i))
}

func (g gossip) sentIsJoin(s *State, k int) error {
	if m, ok := nth(&s.Sent, k); ok {
		return g.isJoin(&s.History, &m.Version)
	}
	return nil
}

func (g gossip) pastClosed(s *State) error {
	for d := range s.History.Dots().All() {
		if err := s.History.closed(s.History.At(d).Past); err != nil {
			return err
		}
	}
	return nil
}

func (g gossip) seenClosed(s *State, i Replica) error {
	return s.History.closed(s.Replica.At(i).Seen)
}

func (g gossip) sentClosed(s *State, k int) error {
	if m, ok := nth(&s.Sent, k); ok {
		return s.History.closed(m.Seen)
	}
	return nil
}

// closed returns an error if one of the given updates has seen another that is not
// among them.
func (h *History) closed(seen Dots) error {
	for d := range seen.All() {
		if past := h.At(d).Past; !seen.Contains(past) {
			return &notClosed{seen, d, past}
		}
	}
	return nil
}

// notClosed is the error of a set of updates that lacks some of a member's past.
type notClosed struct {
	seen Dots
	has  Dot
	past Dots
}

func (e *notClosed) Error() string {
	return fmt.Sprintf("%v includes %v but not %v, which that update had seen", e.seen, e.has, e.past.Minus(e.seen))
}

func (g gossip) ownPast(s *State) error {
	for d := range s.History.Dots().All() {
		if past := s.History.At(d).Past; past.Count(d.By) < int(d.N)-1 {
			return invariants.Errorf("%v has seen %v, but not all earlier updates of its replica", d, past)
		}
	}
	return nil
}

func (g gossip) ownSeen(s *State, i Replica) error {
	if seen, made := s.Replica.At(i).Seen, s.History.Dots(); seen.Count(i) < made.Count(i) {
		return invariants.Errorf("%v has %v, but not all of its own updates", i, seen)
	}
	return nil
}
