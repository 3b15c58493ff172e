package examrows

// This file says which rules of Paxos have led to the findings of a story.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/story"
)

// reasons explains, for each proposal, where its value comes from and whether it is chosen.
func (s *search) reasons() (all []string) {
	p, anyChosen := &s.complete[0], false
	majority := fmt.Sprintf("a majority (%d of %d)", len(s.x.rows)/2+1, len(s.x.rows))
	for ballot, number := range s.x.names.numbers {
		if !p.prepared[ballot] {
			continue
		}
		if isAsked := s.x.valuesOf(number) == nil; ballot > 0 || isAsked {
			all = append(all, s.inUserNames(s.whyCarried(ballot))...)
		}
		if voters := p.voters(ballot); p.choosers(ballot) != nil {
			anyChosen = true
		} else if voters != nil {
			text := fmt.Sprintf("proposal %d has not chosen its value, because it is accepted only by %s",
				ballot, text.Series(voters, "and"))
			all = append(all, s.x.names.toUser(text)+", and not by "+majority)
		}
	}
	if anyChosen {
		all = append(all, "a value is chosen once "+majority+" has accepted the same proposal. Every higher proposal "+
			"must then carry that value, because its majority of promises includes one of these acceptors")
	}
	return all
}

// refusals names the messages that are refused in the part of a story that can happen, and then the rule for that.
func (s *search) refusals(way story.Way) (all []string) {
	for _, e := range way {
		if e.Refused != nil {
			all = added(all, s.x.names.toUser(e.Sentence))
		}
	}
	return append(all, "an acceptor refuses a message with a lower number than it has promised, and accepting a proposal "+
		"counts as a promise too. A refused value is not stored, so no later promise reports it. A proposer needs the "+
		"promises of a majority, and must take the value of the highest proposal that they report")
}

// whyCarried says which promises leave a proposer free, and which bind it.
func (s *search) whyCarried(ballot int) (all []string) {
	var free, bound []string
	_, sent := s.complete[0].carried(ballot, unknown)
	for _, p := range s.complete {
		offers := p.proposed
		if !sent {
			offers = s.x.offersAt(p.way.End(), ballot)
		}
		for _, o := range offers {
			if o.ballot == ballot && o.voter == "" {
				free = added(free, o.quorum)
			} else if o.ballot == ballot {
				bound = added(bound, fmt.Sprintf("the one that %s accepted in proposal %d", o.voter, p.reported(o)))
			}
		}
	}
	if free != nil {
		all = append(all, fmt.Sprintf("with the promises of %s, the proposer of %d is free to choose its value, because "+
			"none of them reports an accepted one", text.Series(free, "or"), ballot))
	}
	if bound != nil {
		all = append(all, fmt.Sprintf("if its promises report accepted values, the proposer of %d must take that of "+
			"the highest proposal: %s", ballot, text.Series(bound, "or")))
	}
	if promised := s.complete[0].promised[ballot]; all == nil && bound == nil && promised != nil {
		all = append(all, fmt.Sprintf("the proposer of %d needs the promises of a majority, and has only those of %s",
			ballot, text.Series(promised, "and")))
	}
	return all
}

// voters returns the acceptors that have accepted a proposal.
func (p *progress) voters(ballot int) (names []string) {
	for _, e := range p.way {
		arguments, accepts := strings.CutPrefix(e.After.Label(), "Phase2b(")
		if acceptor, rest, _ := strings.Cut(arguments, ", "); accepts && strings.HasPrefix(rest, fmt.Sprint(ballot, ",")) {
			names = added(names, acceptor)
		}
	}
	slices.Sort(names)
	return names
}
