package explorer_test

import (
	"errors"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// design has the random choices from which a small model is generated.
type design struct {
	servers int
	phases  int  // that each server goes through
	delay   int  // steps before anything else happens
	harmful bool // otherwise the model has a correct rule in place of the slip
}

// slips lists the mistakes that a shortcut of the search could hide. Each generates a model in which the mistake
// matters only in a late state. A check may end with an error that contains blamed, if that is set.
var slips = []struct {
	name, blamed string
	generate     func(design) spec.Checkable
}{
	{name: "repeated message", generate: func(d design) spec.Checkable { return canvass(d, d.harmful) }},
	{name: "first node", generate: func(d design) spec.Checkable { return rollout(d, false) }},
	{name: "last node", generate: func(d design) spec.Checkable { return rollout(d, true) }},
	{name: "first node, with a reduced network", generate: func(d design) spec.Checkable { return deputing(d, false) }},
	{name: "last node, with a reduced network", generate: func(d design) spec.Checkable { return deputing(d, true) }},
}

// checkDesign checks a generated model by default, as a command does whose entry has three servers as its Small.
func checkDesign(t *testing.T, generate func(design) spec.Checkable, d design) (*explorer.Result, error) {
	t.Helper()
	defer explorer.SetStrictStates(explorer.SetStrictStates(8)) // so that a small model has late states
	small := d
	small.servers = min(3, d.servers)
	return explorer.Check(t.Context(), generate(d), explorer.CheckOptions{Small: generate(small), SmallName: "three"})
}

func TestNoShortcutHidesASlip(t *testing.T) {
	models := 300
	if testing.Short() {
		models = 60
	}
	defer explorer.SetStrictStates(explorer.SetStrictStates(math.MaxUint32)) // for the plain search
	exposed := map[string]bool{}
	for seed := range models {
		random, slip := rand.New(rand.NewPCG(uint64(seed), 179)), slips[seed%len(slips)]
		d := design{2 + random.IntN(4), 1 + random.IntN(2), 130 + random.IntN(70), random.IntN(4) > 0}
		plain, plainErr := explorer.Check(t.Context(), slip.generate(d), explorer.CheckOptions{NoReduction: true})
		got, err := checkDesign(t, slip.generate, d)
		exposed[slip.name] = exposed[slip.name] || plainErr != nil || plain.Verdict == explorer.Violated
		switch {
		case err != nil && d.harmful && slip.blamed != "" && strings.Contains(err.Error(), slip.blamed):
		case err != nil || plainErr != nil:
			t.Errorf("%s, %+v: got the error %v, and %v in the plain search", slip.name, d, err, plainErr)
		case got.Verdict != plain.Verdict || !d.harmful && got.Verdict != explorer.Holds:
			t.Errorf("%s, %+v: got %s, and %s in the plain search", slip.name, d, got.Verdict, plain.Verdict)
		case !d.harmful && len(got.Ledger.Symmetry) == 0:
			t.Errorf("%s, %+v: a true symmetry was dropped: %s", slip.name, d, got.Ledger.Asymmetric)
		}
	}
	for _, slip := range slips {
		if !exposed[slip.name] {
			t.Errorf("%s: no generated model is broken", slip.name)
		}
	}
}

type host struct{ spec.Index }

func (h host) String() string { return spec.Name("h", h) }

// waiting returns the action that lets the delay of a design pass.
func waiting[S any](d design, clock func(*S) *int) spec.Action[S] {
	return spec.Do("Wait", func(s *S) bool {
		if *clock(s) == d.delay {
			return false
		}
		*clock(s)++
		return true
	})
}

// firstOrLast picks a host by its position among the eligible ones.
func firstOrLast(hosts spec.Domain[host], last bool, eligible func(host) bool) (pick host) {
	for h := range hosts.All() {
		if eligible(h) && (last || spec.None(pick)) {
			pick = h
		}
	}
	return pick
}

type rolloutState struct {
	Clock          int
	Phase          spec.Fn[host, uint8, [5]uint8]
	Wiped, Primary host
}

// rollout upgrades all hosts, of which one may lose its data on the way. Then the first or the last becomes primary.
func rollout(d design, last bool) spec.Model[rolloutState] {
	hosts := spec.NewDomain[host](d.servers)
	busy := func(s *rolloutState, h host) bool { return int(s.Phase.Get(h)) < d.phases }
	return spec.Model[rolloutState]{
		Name: "rollout", Init: spec.Only(rolloutState{}), AllowDeadlock: true,
		Domains: []spec.AnyDomain{hosts}, Symmetry: []spec.AnyDomain{hosts},
		Actions: []spec.Action[rolloutState]{
			waiting(d, func(s *rolloutState) *int { return &s.Clock }),
			spec.ForAll("Advance", hosts.All(), func(s *rolloutState, h host) bool {
				if s.Clock < d.delay || !busy(s, h) {
					return false
				}
				*s.Phase.At(h)++
				return true
			}),
			spec.ForAll("Wipe", hosts.All(), func(s *rolloutState, h host) bool {
				if s.Clock < d.delay || !busy(s, h) || !spec.None(s.Wiped) {
					return false
				}
				s.Wiped = h
				return true
			}),
			spec.Do("Appoint", func(s *rolloutState) bool {
				ready := spec.None(firstOrLast(hosts, false, func(h host) bool { return busy(s, h) }))
				if !ready || !spec.None(s.Primary) {
					return false
				}
				s.Primary = firstOrLast(hosts, last, func(h host) bool { return d.harmful || h != s.Wiped })
				return true
			}),
		},
		Properties: []spec.Property[rolloutState]{spec.Invariant("PrimaryHasData", func(s *rolloutState) error {
			if !spec.None(s.Primary) && s.Primary == s.Wiped {
				return errors.New("the primary has lost its data")
			}
			return nil
		})},
	}
}

type (
	tallier struct {
		Stands, Leads, Deputy bool
		VotedFor              host
		Heard                 spec.Subset[host]
		Votes                 uint8
	}
	tallyMessage struct {
		Vote     bool
		From, To host
	}
	tallyState struct {
		Clock, Candidates int
		Nodes             spec.Fn[host, tallier, [5]tallier]
		Messages          spec.Messages[tallyMessage]
	}
)

// canvass is an election with up to two candidates. To count a vote twice is harmless with up to three servers, where
// one vote wins the election.
func canvass(d design, twice bool) spec.Model[tallyState] {
	hosts := spec.NewDomain[host](d.servers)
	net := &spec.Network[tallyState, host, tallier, tallyMessage]{
		Channel:  func(s *tallyState) spec.Channel[tallyMessage] { return &s.Messages },
		Node:     func(s *tallyState, h host) *tallier { return s.Nodes.At(h) },
		From:     func(m *tallyMessage) host { return m.From },
		To:       func(m *tallyMessage) host { return m.To },
		Possible: func(m *tallyMessage, from, to *tallier) bool { return m.Vote && to.Stands || !m.Vote && from.Stands },
		Reductions: []spec.Reduction[tallier, tallyMessage]{
			{Name: "late request", Drop: func(m *tallyMessage, _, to *tallier) bool {
				return !m.Vote && !spec.None(to.VotedFor)
			}},
			{Name: "known vote", Drop: func(m *tallyMessage, _, to *tallier) bool {
				return m.Vote && (to.Leads || to.Heard.Has(m.From))
			}},
		},
	}
	return spec.Model[tallyState]{
		Name: "canvass", Init: spec.Only(tallyState{}), AllowDeadlock: true, Network: net,
		Domains: []spec.AnyDomain{hosts}, Symmetry: []spec.AnyDomain{hosts},
		Actions: []spec.Action[tallyState]{
			waiting(d, func(s *tallyState) *int { return &s.Clock }),
			spec.ForAll("Stand", hosts.All(), func(s *tallyState, h host) bool {
				n := s.Nodes.At(h)
				if s.Clock < d.delay || s.Candidates == d.phases || !spec.None(n.VotedFor) {
					return false
				}
				s.Candidates++
				n.Stands, n.VotedFor, n.Votes = true, h, 1
				for other := range hosts.Others(h) {
					s.Messages.Send(tallyMessage{From: h, To: other})
				}
				return true
			}),
			spec.Handle("Grant", net, func(n *tallier, m tallyMessage, out *spec.Outbox[tallyMessage]) bool {
				if m.Vote || !spec.None(n.VotedFor) {
					return false
				}
				n.VotedFor = m.From
				out.Send(tallyMessage{Vote: true, From: m.To, To: m.From})
				return true
			}),
			spec.Handle("Count", net, func(n *tallier, m tallyMessage, _ *spec.Outbox[tallyMessage]) bool {
				if !m.Vote || n.Leads || n.Heard.Has(m.From) && !twice {
					return false
				}
				n.Heard.Add(m.From)
				n.Votes++
				n.Leads = 2*int(n.Votes) > d.servers
				return true
			}),
		},
		Properties: []spec.Property[tallyState]{spec.Invariant("Legitimate", func(s *tallyState) error {
			for h := range hosts.All() {
				if n := s.Nodes.At(h); n.Leads && 2*(n.Heard.Len()+1) <= d.servers || n.Deputy && spec.None(n.VotedFor) {
					return errors.New("a leader lacks a majority, or its deputy has not voted")
				}
			}
			return nil
		})},
	}
}

// deputing is a correct election, after which the first or the last follower that was not counted becomes deputy. That
// happens when at most one host has not voted, and is wrong if it picks this host while there is another.
func deputing(d design, last bool) spec.Model[tallyState] {
	d.phases = 1
	m, hosts := canvass(d, false), spec.NewDomain[host](d.servers)
	m.Actions = append(m.Actions, spec.Do("Depute", func(s *tallyState) bool {
		leader, silent := firstOrLast(hosts, false, func(h host) bool { return s.Nodes.At(h).Leads }), 0
		for h := range hosts.All() {
			if s.Nodes.At(h).Deputy {
				return false
			} else if spec.None(s.Nodes.At(h).VotedFor) {
				silent++
			}
		}
		if spec.None(leader) || silent > 1 {
			return false
		}
		deputy := firstOrLast(hosts, last, func(h host) bool {
			uncounted := h != leader && !s.Nodes.At(leader).Heard.Has(h)
			return uncounted && (d.harmful || !spec.None(s.Nodes.At(h).VotedFor))
		})
		if spec.None(deputy) {
			deputy = leader
		}
		s.Nodes.At(deputy).Deputy = true
		return true
	}))
	return m
}
