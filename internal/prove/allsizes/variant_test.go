package allsizes_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/multipaxos"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/tla"
)

func TestProofsCoverOnlyTheirVariants(t *testing.T) {
	for _, c := range []struct {
		entry              *catalog.Entry
		param, value, want string
	}{
		{&crdt.Protocol, "type", "g-set", "GSetProof"},
		{&crdt.Protocol, "type", "rga", ""},
		{&raft.Protocol, "crashes", "1", "RaftProof RaftSafetyProof"},
		{&raft.Protocol, "timers", "settling", ""},
		{&paxos.Protocol, "crashes", "1", "PaxosProof VotingProof"},
		{&paxos.Protocol, "proposers", "1", ""},
		{&twopc.Protocol, "recovery", "true", "TwoPhaseProof TwoPhaseRecoveryProof"},
		{&pbft.Protocol, "faulty-primaries", "true", "PBFTProof"},
		{&multipaxos.Protocol, "slots", "1", "MultiPaxosProof"},
	} {
		given, unparsed := c.entry.Parse(map[string]string{c.param: c.value})
		constants, err := c.entry.Constants(given, "")
		if err := errors.Join(unparsed, err); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(allsizes.Modules(allsizes.Covering(c.entry, constants)), " "); got != c.want {
			t.Errorf("%s --%s %s: got %q, want %q", c.entry.Name, c.param, c.value, got, c.want)
		}
	}
}

func TestProofsCoverOnlyTheirBugs(t *testing.T) {
	for e, bugs := range map[*catalog.Entry]map[string]string{
		&crdt.Protocol: {
			"deliver-twice": "", "local-ties": "", "no-skip": "", "unfair-gossip": "",
			"merge-adds": "GCounterProof PNCounterProof", "re-add": "TwoPSetProof",
		},
		&raft.Protocol:       {"same-timeout": "", "reset-always": "", "keep-vote": "RaftProof RaftSafetyProof"},
		&pbft.Protocol:       {"earliest-view": "", "accept-twice": "PBFTProof"},
		&twopc.Protocol:      {twopc.CommitBeforeLog: "TwoPhaseRecoveryProof"},
		&paxos.Protocol:      {"forget-vote": "PaxosProof"},
		&multipaxos.Protocol: {"learn-gap": "MultiPaxosProof"},
	} {
		for bug, want := range bugs {
			var modules []string
			for _, d := range allsizes.Declared(e) {
				if _, _, err := d.Load(tla.Load, bug); err == nil {
					modules = append(modules, d.Module)
				} else if !errors.Is(err, allsizes.ErrNoSuchBug) {
					t.Fatal(err)
				}
			}
			if got := strings.Join(modules, " "); got != want {
				t.Errorf("%s --bug %s: got %q, want %q", e.Name, bug, got, want)
			}
		}
	}
}
