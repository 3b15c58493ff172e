package pbft

import (
	"fmt"
	"iter"
	"os"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/spec"
)

// The explicit adversary: the same protocol, in which faulty replicas have to send
// what others are to receive. They may send, at any time, whatever they can sign.
// That is the adversary of the textbooks; it shows that the one of
// the model, which sends nothing and has always sent everything, is the same.

// vote is a pre-prepare, prepare or commit of a faulty replica.
type vote struct {
	from    Replica
	log     func(*State) *Log
	view    View
	seq     int
	request Request
}

func (c Config) faultyVotes() iter.Seq[vote] {
	logs := []func(*State) *Log{
		func(s *State) *Log { return &s.PrePrepare },
		func(s *State) *Log { return &s.Prepare },
		func(s *State) *Log { return &s.Commit },
	}
	return func(yield func(vote) bool) {
		for _, log := range logs {
			for v, n := range c.slots() {
				for r := range c.replicas().All() {
					for x := range c.votable(v) {
						if !yield(vote{r, log, v, n, x}) {
							return
						}
					}
				}
			}
		}
	}
}

// votable iterates over what correct replicas may vote for in view v. With one sequence
// number there are no gaps, so that this is the null request only where a new-view of a
// liar has it. What the faulty could say about others proves nothing.
func (c Config) votable(v View) iter.Seq[Request] {
	if v > 0 && (c.Bug == UnverifiedClaims || c.Bug == UnverifiedNewView) {
		return c.orderable()
	}
	return c.Requests.All()
}

// faultyVote: of the primary only its pre-prepare counts, and of the others only
// their prepares.
func (c Config) faultyVote(s *State, m vote) bool {
	log := m.log(s)
	sent := log.at(m.view, m.seq).For(m.request)
	primary := m.from == s.primary(m.view)
	if !s.Faulty.Has(m.from) || sent.Has(m.from) || log == &s.PrePrepare && !primary || log == &s.Prepare && primary {
		return false
	}
	sent.Add(m.from)
	return true
}

// faultyViewChanges yields every view-change that others would accept from a faulty
// replica, with any set of the certificates that exist.
func (c Config) faultyViewChanges(s *State) iter.Seq[ViewChange] {
	return func(yield func(ViewChange) bool) {
		for r := range s.Faulty.All() {
			for w := View(1); w < c.Views; w++ {
				all := []ViewChange{{View: w, From: r}}
				for n := 1; n <= c.Seqs; n++ {
					for _, cert := range c.formable(s, w, n) {
						for _, m := range all {
							m.P = spec.SetOf(slices.Collect(m.P.All())...)
							m.P.Add(cert)
							all = append(all, m)
						}
					}
				}
				for _, m := range all {
					if !yield(m) {
						return
					}
				}
			}
		}
	}
}

func (c Config) faultyViewChange(s *State, m ViewChange) bool { return s.ViewChanges.Add(m) }

func (c Config) faultyNewView(s *State, w View, o Orders) bool {
	return s.Faulty.Has(s.primary(w)) && c.acceptable(s, w, o) && s.NewViews.Add(NewView{View: w, O: o})
}

func (c Config) explicitModel() spec.Model[State] {
	c.explicit = true
	m := c.Model()
	m.Actions = append(m.Actions,
		spec.ForAll("FaultyVote", c.faultyVotes(), c.faultyVote),
		spec.ForEach("FaultyViewChange", c.faultyViewChanges, c.faultyViewChange),
		spec.ForAll2("FaultyNewView", spec.Product(slices.Values([]View{1, 2, 3}[:c.Views-1]), c.orders()), c.faultyNewView),
	)
	return m
}

// honest returns the state without what faulty replicas have sent.
func (c Config) honest(s *State) State {
	correct := *s
	for _, log := range []*Log{&correct.PrePrepare, &correct.Prepare, &correct.Commit} {
		for v, n := range c.slots() {
			for x := range c.orderable() {
				votes := log.at(v, n).For(x)
				*votes = s.correct(*votes)
			}
		}
	}
	correct.ViewChanges, correct.NewViews = spec.Set[ViewChange]{}, spec.Set[NewView]{}
	for m := range s.ViewChanges.All() {
		if !s.Faulty.Has(m.From) {
			correct.ViewChanges.Add(m)
		}
	}
	for m := range s.NewViews.All() {
		if !s.Faulty.Has(s.primary(m.View)) {
			correct.NewViews.Add(m)
		}
	}
	return correct
}

// TestAdversary certifies that the messages of faulty replicas need not be state: with
// the explicit adversary the correct replicas reach the same states, and the same is
// violated, in the correct protocol and with each bug, but for what is named below.
func TestAdversary(t *testing.T) {
	for _, size := range []Config{
		{Faults: 1, Views: 1, Seqs: 1, Requests: spec.NewDomain[Request](2)},
		{Faults: 1, Views: 2, Seqs: 1, Requests: spec.NewDomain[Request](1)},
	} {
		for _, bug := range append([]catalog.Bug{{}}, Protocol.Bugs...) {
			c := size
			c.Bug = bug.Name
			t.Run(fmt.Sprintf("%d views %s", c.Views, bug.Name), func(t *testing.T) {
				if c.Views > 1 && (c.Bug == UnverifiedClaims || c.Bug == UnverifiedNewView) {
					t.Skip("too large: up to twelve million states")
				}
				if c.Views > 1 && os.Getenv("MCHECK_FULL") == "" {
					t.Skip("large: set MCHECK_FULL to run it")
				}
				t.Parallel()
				// Without a prepare phase a liar can commit and keep its prepare back: the certificate can be formed, and is
				// not. The model has fewer behaviours, all of them real.
				if err := modeltest.Adversary(t, c.Model(), c.explicitModel(), c.honest); (err != nil) != (c.Bug == NoPreparePhase) {
					t.Error(err)
				}
			})
		}
	}
}
