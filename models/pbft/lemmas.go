package pbft

import (
	"cmp"
	"fmt"
	"iter"

	"github.com/mcheck/mcheck/quorum"
	"github.com/mcheck/mcheck/spec"
)

// lemmas are the steps of docs/proofs/pbft.md that are invariants, for all views and
// sequence numbers. They speak of what the protocol does without mistakes: a mistake is
// to show in them, and not to change what they say.
func (c Config) lemmas() []spec.Property[State] {
	return []spec.Property[State]{
		spec.Invariant("QuorumsMeet", func(s *State) error { return c.meet(s, c.voteQuorum(), c.voteQuorum()) }).
			Doc("two sets of voters have a correct replica in common"),
		spec.Invariant("ViewChangeQuorumsMeet", c.viewChangeQuorumsMeet).
			Doc("a set of voters and a set of view-change senders have a correct replica in common"),
		spec.Invariant("CertificatesCorrect", c.certificatesCorrect).
			Doc("f + 1 correct replicas have accepted each prepared request, and have committed " +
				"to each committed request, in that view"),
		spec.StepInvariant("NothingTakenBack", c.nothingTakenBack).
			Doc("views never decrease, and messages and executions are never undone"),
		spec.StepInvariant("VotesInView", c.votesInView).
			Doc("a correct replica votes only in its current view, and not during a view change"),
		spec.Invariant("EveryOneAccepted", c.everyOneAccepted).
			Doc("a correct replica accepts at most one request per view and sequence number"),
		spec.Invariant("CommitsPrepared", c.commitsPrepared).
			Doc("a correct replica sends a commit only for a request that it has accepted and that has prepared"),
		spec.Invariant("ViewChangesTrue", c.viewChangesTrue).
			Doc("a correct replica's view-change reports exactly the requests that it prepared in earlier views"),
		spec.Invariant("ClaimsPrepared", c.claimsPrepared).
			Doc("every certificate in a valid view-change is for a prepared request"),
		spec.Invariant("EnteredJustified", c.enteredJustified).
			Doc("a replica that votes in a later view has accepted the proposals that follow from 2f + 1 view-changes"),
		spec.Invariant("AcceptedSafe", c.laterAcceptedSafe).
			Doc("once a request is committed in a view, correct replicas accept no other request in later views"),
		spec.Invariant("PreparedSafe", c.preparedSafe).
			Doc("once a request is committed in a view, no other request prepares in that view or later"),
		spec.Invariant("AllExecutedCommitted", c.allExecutedCommitted).
			Doc("every request that a correct replica executes is committed in some view"),
		spec.Invariant("AcceptedRequested", c.acceptedRequested).
			Doc("a correct replica accepts only client requests and the null request"),
		spec.Invariant("NullFillsGap", c.nullFillsGap).
			Doc("the null request is accepted only if a client request with a higher sequence number prepared earlier"),
	}
}

// viewChangeQuorumsMeet is about all quorums. Its message prefers two that the run has formed.
func (c Config) viewChangeQuorumsMeet(s *State) error {
	if err := c.meet(s, c.voteQuorum(), c.viewChangeQuorum()); err != nil {
		return cmp.Or(c.viewChangesMeetCommits(s), err)
	}
	return nil
}

// meet: any set of a and any of b have a correct replica in common.
func (c Config) meet(s *State, a, b quorum.System[Replica]) error {
	for p := range a.Minimal() {
		for q := range b.Minimal() {
			if s.correct(p.Intersect(q)).Len() == 0 {
				return fmt.Errorf("%v and %v have no correct replica in common", p, q)
			}
		}
	}
	return nil
}

// Ballot is a request in a view with a sequence number.
type Ballot struct {
	View    View
	Seq     int
	Request Request
}

// String formats the ballot as certificates are.
func (b Ballot) String() string {
	return Certificate{View: b.View, Seq: uint8(b.Seq), Request: b.Request}.String()
}

// text describes the ballot in words.
func (b Ballot) text() string {
	return fmt.Sprintf("%s as number %d in view %d", b.Request.text(), b.Seq, b.View)
}

func (c Config) ballots() iter.Seq[Ballot] {
	return func(yield func(Ballot) bool) {
		for v, n := range c.slots() {
			for x := range c.orderable() {
				if !yield(Ballot{v, n, x}) {
					return
				}
			}
		}
	}
}

// acceptors are the correct replicas that have accepted b.
func acceptors(s *State, b Ballot) spec.Subset[Replica] {
	return s.PrePrepare.at(b.View, b.Seq).For(b.Request).Union(*s.Prepare.at(b.View, b.Seq).For(b.Request))
}

// committers are the correct replicas that have committed to b.
func committers(s *State, b Ballot) spec.Subset[Replica] {
	return *s.Commit.at(b.View, b.Seq).For(b.Request)
}

func (c Config) certificatesCorrect(s *State) error {
	for b := range c.ballots() {
		if c.prepared(s, b.View, b.Seq, b.Request) && acceptors(s, b).Len() <= c.Faults {
			return fmt.Errorf("in the prepare phase, %s has enough votes, but of the correct replicas only %v accepted it",
				b.text(), acceptors(s, b))
		}
		if c.committed(s, b.View, b.Seq, b.Request) && committers(s, b).Len() <= c.Faults {
			return fmt.Errorf("in the commit phase of view %d, %s has enough commits for number %d, "+
				"but of the correct replicas only %v sent one", b.View, b.Request.text(), b.Seq, committers(s, b))
		}
	}
	return nil
}

func (c Config) nothingTakenBack(old, new *State, _ spec.Step) error {
	for r := range c.replicas().All() {
		was, is := old.Replica.At(r), new.Replica.At(r)
		if is.View < was.View || is.View == was.View && is.Waiting && !was.Waiting || is.Executed.Len() < was.Executed.Len() {
			return fmt.Errorf("%v changed from %+v to %+v", r, *was, *is)
		}
	}
	for b := range c.ballots() {
		if !acceptors(new, b).Contains(acceptors(old, b)) || !committers(new, b).Contains(committers(old, b)) {
			return fmt.Errorf("a vote for %v was withdrawn", b.text())
		}
	}
	for m := range old.ViewChanges.All() {
		if !new.ViewChanges.Has(m) {
			return fmt.Errorf("%v was withdrawn", m)
		}
	}
	return nil
}

func (c Config) votesInView(old, new *State, _ spec.Step) error {
	for b := range c.ballots() {
		before, after := acceptors(old, b), acceptors(new, b)
		for r := range after.Union(committers(new, b)).All() {
			voted := after.Has(r) && !before.Has(r) || committers(new, b).Has(r) && !committers(old, b).Has(r)
			switch l := new.Replica.At(r); {
			case voted && l.Waiting:
				return fmt.Errorf("%v votes for %s while it waits for view %d", r, b.text(), l.View)
			case voted && l.View != b.View:
				return fmt.Errorf("%v votes for %s but is in view %d", r, b.text(), l.View)
			}
		}
	}
	return nil
}

func (c Config) everyOneAccepted(s *State) error {
	for v, n := range c.slots() {
		var all spec.Subset[Replica]
		for x := range c.orderable() {
			some := acceptors(s, Ballot{v, n, x})
			if twice := all.Intersect(some); twice.Len() > 0 {
				return fmt.Errorf("%v accepted both %v and another request as number %d in view %d", twice, x.text(), n, v)
			}
			all = all.Union(some)
		}
	}
	return nil
}

func (c Config) commitsPrepared(s *State) error {
	for b := range c.ballots() {
		done := committers(s, b)
		if !acceptors(s, b).Contains(done) {
			return fmt.Errorf("%v sent a commit for %s, but only %v accepted it", done, b.text(), acceptors(s, b))
		}
		if done.Len() > 0 && !c.prepared(s, b.View, b.Seq, b.Request) {
			return fmt.Errorf("%v sent a commit for %s, which has no prepared certificate", done, b.text())
		}
	}
	return nil
}

func (c Config) viewChangesTrue(s *State) error {
	for m := range s.ViewChanges.All() {
		if s.Replica.At(m.From).View < m.View {
			return fmt.Errorf("%v has asked for view %d, but is in view %d", m.From, m.View, s.Replica.At(m.From).View)
		}
		for b := range c.ballots() {
			told := m.P.Has(Certificate{View: b.View, Seq: uint8(b.Seq), Request: b.Request})
			switch done := b.View < m.View && committers(s, b).Has(m.From); {
			case done && !told:
				return fmt.Errorf("%v prepared %s, but its view-change for view %d omits that", m.From, b.text(), m.View)
			case told && !done:
				return fmt.Errorf("%v's view-change for view %d reports %s, which it had not prepared",
					m.From, m.View, b.text())
			}
		}
	}
	return nil
}

func (c Config) claimsPrepared(s *State) error {
	for w := range c.Views {
		for r := range c.replicas().All() {
			for _, m := range c.viewChanges(s, w, r) {
				for cert := range m.P.All() {
					if cert.View >= w || !c.prepared(s, cert.View, int(cert.Seq), cert.Request) {
						return fmt.Errorf("%v can report %s, which has not prepared before view %d",
							r, Ballot{cert.View, int(cert.Seq), cert.Request}.text(), w)
					}
				}
			}
		}
	}
	return nil
}

func (c Config) enteredJustified(s *State) error {
	for b := range c.ballots() {
		for r := range acceptors(s, b).All() {
			if b.View > 0 && !c.entersWith(s, r, b.View) {
				return fmt.Errorf("%v has accepted %s, but not the proposals that follow from any quorum of view-changes",
					r, b.text())
			}
		}
	}
	return nil
}

// entersWith: r has accepted, in view w, all of an O that follows by the rules.
func (c Config) entersWith(s *State, r Replica, w View) bool {
	rules := c
	rules.Bug = ""
	for o := range c.orders() {
		all := true
		for n, x := range o.All() {
			all = all && accepted(s, r, w, n, x)
		}
		if all && rules.justified(s, w, o, Replica{}) {
			return true
		}
	}
	return false
}

// chosenIn: b is committed.
func (c Config) chosenIn(s *State, b Ballot) bool { return c.committed(s, b.View, b.Seq, b.Request) }

func (c Config) laterAcceptedSafe(s *State) error {
	return c.safeFrom(s, func(b, d Ballot) bool { return b.View < d.View && acceptors(s, d).Len() > 0 })
}

func (c Config) preparedSafe(s *State) error {
	return c.safeFrom(s, func(b, d Ballot) bool { return b.View <= d.View && c.prepared(s, d.View, d.Seq, d.Request) })
}

// safeFrom: if b is committed, nothing else is taken up with the same sequence number.
func (c Config) safeFrom(s *State, taken func(b, d Ballot) bool) error {
	for b := range c.ballots() {
		if !c.chosenIn(s, b) {
			continue
		}
		for d := range c.ballots() {
			if d.Seq == b.Seq && d.Request != b.Request && taken(b, d) {
				return fmt.Errorf("%v is committed, but %v conflicts with it", b.text(), d.text())
			}
		}
	}
	return nil
}

func (c Config) allExecutedCommitted(s *State) error {
	for r := range c.replicas().All() {
		for n, x := range s.Replica.At(r).Executed.All() {
			found := false
			for v := range c.Views {
				found = found || c.chosenIn(s, Ballot{v, n, x})
			}
			if !found {
				return fmt.Errorf("%v has executed %v with sequence number %d, which is not committed", r, x, n)
			}
		}
	}
	return nil
}

func (c Config) acceptedRequested(s *State) error {
	for b := range c.ballots() {
		if acceptors(s, b).Len() > 0 && !spec.None(b.Request) && !s.Requested.Has(b.Request) {
			return fmt.Errorf("%v is accepted, but no client has requested it", b.text())
		}
	}
	return nil
}

func (c Config) nullFillsGap(s *State) error {
	for b := range c.ballots() {
		if spec.None(b.Request) && acceptors(s, b).Len() > 0 && !c.gapBefore(s, b) {
			return fmt.Errorf("%s is accepted, but no higher number has prepared in an earlier view", b.text())
		}
	}
	return nil
}

func (c Config) gapBefore(s *State, b Ballot) bool {
	for d := range c.ballots() {
		if d.Seq > b.Seq && d.View < b.View && !spec.None(d.Request) && c.prepared(s, d.View, d.Seq, d.Request) {
			return true
		}
	}
	return false
}

// stages are what RequestExecuted consists of: from a request on, it is answered at
// last, or all correct replicas go to the last view, and enter it.
func (c Config) stages() []spec.Property[State] {
	inLast := func(name string, waiting bool) spec.Formula[State] {
		return spec.Pred("executed or "+name, func(s *State) bool { return c.answered(s) || c.allInLast(s, waiting) })
	}
	return []spec.Property[State]{
		spec.Temporal("LastViewReached", spec.LeadsTo(c.requested(), inLast("last view reached", true))).
			Doc("the requests are answered, or all correct replicas reach the last view"),
		spec.Temporal("LastViewEntered", spec.LeadsTo(c.requested(), inLast("last view entered", false))).
			Doc("the requests are answered, or all correct replicas enter the last view"),
	}
}

func (c Config) allInLast(s *State, waiting bool) bool {
	for r := range c.replicas().All() {
		l := s.Replica.At(r)
		if !s.Faulty.Has(r) && (l.View+1 < c.Views || l.Waiting && !waiting) {
			return false
		}
	}
	return true
}
