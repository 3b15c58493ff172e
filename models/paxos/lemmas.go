package paxos

import (
	"fmt"
	"iter"

	"github.com/mcheck/mcheck/quorum"
	"github.com/mcheck/mcheck/spec"
)

// lemmas are what docs/proofs/paxos.md says of Paxos for any number of acceptors, values
// and ballots. What a learner or a step of a bug may do is compared with the protocol's
// quorums, not with those of the bug.
func (c Config) lemmas() []spec.Property[State] {
	acceptors, seats := c.Acceptors.All(), c.seats()
	return []spec.Property[State]{
		spec.Invariant("QuorumsMeet", c.quorumsMeet).Doc("any two quorums have an acceptor in common"),
		spec.StepInvariant("NothingTakenBack", c.nothingTakenBack).
			Doc("messages are never removed, and an acceptor's ballot never decreases"),
		spec.StepInvariant("VotesPermitted", c.votesPermitted).Doc("an acceptor never votes below its current ballot"),
		spec.StepInvariant("ShownStays", c.shownStays).
			Doc("once a majority's promises and votes allow a proposal, they always do"),
		spec.StepInvariant("SafeStays", c.safeStays).
			Doc("a value stays safe in a ballot, which means that no other can be chosen in a lower one"),
		spec.Invariant("ShownSafe", c.shownSafe).
			Doc("if a majority's promises and votes allow a proposal, no other value can be chosen in a lower ballot"),
		spec.Invariant("LatestVote", everywhere(acceptors, c.latestVote)).
			Doc("an acceptor's stored vote is the latest vote that it has sent"),
		spec.Invariant("VotePromised", everywhere(acceptors, c.votePromised)).
			Doc("a vote also raises the acceptor's stored promise"),
		spec.Invariant("PromiseKept", everywhere(seats, c.promiseKept)).
			Doc("an acceptor's stored promise, maxBal, is at least every ballot that it has promised"),
		spec.Invariant("ReportTrue", everywhere(seats, c.reportTrue)).
			Doc("a promise reports the acceptor's latest vote below that ballot"),
		spec.Invariant("OneProposal", everywhere(c.ballots(), c.oneProposal)).Doc("at most one value is proposed per ballot"),
		spec.Invariant("VoteProposed", everywhere(seats, c.voteProposed)).Doc("every vote is for the proposed value"),
		spec.Invariant("ProposalShown", c.proposalShown).
			Doc("for each proposal, some majority has promised its ballot or a higher one, " +
				"and that majority's highest earlier vote, if any, is for the proposed value"),
		spec.Invariant("ProposalSafe", everywhere(c.ballots(), c.proposalSafe)).
			Doc("no value other than the proposed one was or will be chosen in a lower ballot"),
		spec.Invariant("LearnedChosen", c.learnedChosen).
			Doc("a learner treats a value as chosen only if a quorum has voted for it"),
	}
}

// everywhere is the claim that check returns nil for each element of the domain.
func everywhere[I any](domain iter.Seq[I], check func(*State, I) error) func(*State) error {
	return func(s *State) error {
		for i := range domain {
			if err := check(s, i); err != nil {
				return err
			}
		}
		return nil
	}
}

func (c Config) quorumsMeet(*State) error {
	if q := c.quorums(); !q.Meets(q) {
		return fmt.Errorf("two quorums of %d acceptors do not intersect", c.Acceptors.Len())
	}
	return nil
}

func (c Config) nothingTakenBack(old, new *State, _ spec.Step) error {
	for b := range c.ballots() {
		if !new.Msgs[b].contains(&old.Msgs[b]) {
			return fmt.Errorf("messages of ballot %d are lost", b)
		}
	}
	for a := range c.Acceptors.All() {
		if was, is := old.MaxBal.Get(a), new.MaxBal.Get(a); is < was {
			return fmt.Errorf("the ballot of %v changed from %d to %d", a, was, is)
		}
	}
	return nil
}

// contains reports whether all messages of t are in s.
func (s *Sent) contains(t *Sent) bool {
	for a := range everyone.All() {
		r, q := s.Phase1b.At(a), t.Phase1b.At(a)
		for b, vals := range q.Votes {
			if !r.Votes[b].Contains(vals) {
				return false
			}
		}
		if q.NoVote && !r.NoVote || !s.Phase2b.Get(a).Contains(t.Phase2b.Get(a)) {
			return false
		}
	}
	return s.Phase2a.Contains(t.Phase2a) && (s.Phase1a || !t.Phase1a)
}

func (c Config) votesPermitted(old, new *State, _ spec.Step) error {
	for at := range c.seats() {
		a, b := at.Acceptor, at.Ballot
		if new.voted(a, b) != old.voted(a, b) && b < old.MaxBal.Get(a) {
			return fmt.Errorf("%v votes in ballot %d, but its current ballot is %d", a, b, old.MaxBal.Get(a))
		}
	}
	return nil
}

// proposals iterates over what could be proposed.
func (c Config) proposals() iter.Seq2[Ballot, Value] {
	return spec.Product(c.ballots(), c.Values.All())
}

// showsSafeAt is ShowsSafeAt(Q, b, v) of Voting: no acceptor in Q votes below b any more, and
// the latest votes that there are in Q below b, if any, are for v.
func (s *State) showsSafeAt(q spec.Subset[Acceptor], b Ballot, v Value) bool {
	for a := range q.All() {
		if s.MaxBal.Get(a) < b {
			return false
		}
	}
	for lower := b - 1; lower > NoBallot; lower-- {
		var voted spec.Subset[Value]
		for a := range q.All() {
			voted = voted.Union(s.voted(a, lower))
		}
		if voted.Len() > 0 {
			return voted.Has(v)
		}
	}
	return true
}

// shown reports whether a majority shows v to be safe in b.
func (c Config) shown(s *State, b Ballot, v Value) bool {
	for q := range quorum.Majority(c.Acceptors).Minimal() {
		if s.showsSafeAt(q, b, v) {
			return true
		}
	}
	return false
}

// safe is SafeAt(b, v).
func (c Config) safe(s *State, b Ballot, v Value) bool {
	for lower := range b {
		if !c.noneOtherChoosableAt(s, lower, v) {
			return false
		}
	}
	return true
}

func (c Config) shownStays(old, new *State, _ spec.Step) error {
	for b, v := range c.proposals() {
		for q := range quorum.Majority(c.Acceptors).Minimal() {
			if old.showsSafeAt(q, b, v) && !new.showsSafeAt(q, b, v) {
				return fmt.Errorf("the promises and votes of %v no longer allow %v in ballot %d", q, v, b)
			}
		}
	}
	return nil
}

func (c Config) safeStays(old, new *State, _ spec.Step) error {
	for b, v := range c.proposals() {
		if c.safe(old, b, v) && !c.safe(new, b, v) {
			return fmt.Errorf("%v is no longer safe in ballot %d", v, b)
		}
	}
	return nil
}

func (c Config) shownSafe(s *State) error {
	for b, v := range c.proposals() {
		if c.shown(s, b, v) && !c.safe(s, b, v) {
			return fmt.Errorf("a majority allows %v in ballot %d, but a lower ballot can choose another value", v, b)
		}
	}
	return nil
}

func (c Config) proposalShown(s *State) error {
	for b, v := range c.proposals() {
		if s.Msgs[b].Phase2a.Has(v) && !c.shown(s, b, v) {
			return fmt.Errorf("%v is proposed in ballot %d, but no majority's promises and votes allow that", v, b)
		}
	}
	return nil
}

func (c Config) learnedChosen(s *State) error {
	for b, v := range c.proposals() {
		var voters spec.Subset[Acceptor]
		for a := range c.Acceptors.All() {
			if s.voted(a, b).Has(v) {
				voters.Add(a)
			}
		}
		if c.chosenAt(s, b, v) && !c.quorums().Has(voters) {
			return fmt.Errorf("a learner treats %v as chosen in ballot %d, but only %v has voted for it", v, b, voters)
		}
	}
	return nil
}

// stages are what it takes that a value is chosen eventually, where there is a single
// proposer in the end.
func (c LiveConfig) stages() []spec.Property[LiveState] {
	return []spec.Property[LiveState]{
		spec.EventuallyAlways("LastBallot", func(s *LiveState) bool { return c.unrivalled(s) != nil }).
			Doc("the distinguished proposer eventually has a ballot that is never superseded"),
		spec.EventuallyAlways("Proposes", func(s *LiveState) bool { t := c.unrivalled(s); return t != nil && t.Proposed }).
			Doc("the distinguished proposer eventually proposes in a ballot that is never superseded"),
	}
}

// unrivalled is the attempt of the only proposer that may begin ballots, unless it has not
// begun or its ballot is overtaken.
func (c LiveConfig) unrivalled(s *LiveState) *Attempt {
	for p := range c.Proposers.All() {
		t := s.Proposer.At(p)
		if (s.Leader.Has(p) || c.Proposers.Len() == 1) && t.Bal != NoBallot && !c.overtaken(s, t.Bal) {
			return t
		}
	}
	return nil
}
