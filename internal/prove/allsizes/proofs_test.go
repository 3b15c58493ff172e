package allsizes_test

import (
	"errors"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/multipaxos"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/models/voting"
	"github.com/mcheck/mcheck/tla"
)

var provable = []*catalog.Entry{
	&twopc.Protocol, &voting.Protocol, &raft.Protocol, &paxos.Protocol, &pbft.Protocol, &crdt.Protocol,
	&multipaxos.Protocol,
}

func onlyInFull(t *testing.T) {
	t.Helper()
	if os.Getenv("MCHECK_FULL") == "" {
		t.Skip("slow: set MCHECK_FULL to run it")
	}
}

func prove(
	t *testing.T, e *catalog.Entry, proofs []allsizes.Declaration, bug string, req allsizes.Request,
) *allsizes.Summary {
	t.Helper()
	slowtest.Skip(t)
	req.StopAtFailure = true
	req.Cache = allsizes.UserCache() // by the text of each query; the tests of the commands ask many of the same
	s, err := allsizes.Model(t.Context(), tla.Load, e.Name, proofs, bug, req)
	if errors.Is(err, allsizes.ErrNoSolver) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	return s
}

// The mark ALL SIZES in a write-up is true, and no obligation needs the solver's whole time.
func TestWriteUpsAreProved(t *testing.T) {
	for _, e := range provable {
		t.Run(e.Name, func(t *testing.T) {
			if e.Name == "crdt" {
				onlyInFull(t)
			}
			s := prove(t, e, allsizes.Related(e), "", allsizes.Request{Timeout: time.Minute})
			for _, r := range s.Proofs {
				if k := slices.IndexFunc(r.Obligations, failed); r.Verdict != allsizes.Proved {
					t.Errorf("%s is %s: %+v", r.Module, r.Verdict, r.Obligations[max(k, 0)])
				}
				for _, o := range slices.Concat(r.Obligations, r.Evaluations) {
					if o.Slow {
						t.Errorf("%s.cfg needs a hint: %s", r.Module, o.Statement())
					}
				}
			}
			if e.Proof == nil {
				return
			}
			d, err := proof.Open(e)
			if err != nil || len(d.AllSizes()) == 0 {
				t.Fatalf("no step is marked: %v", err)
			}
			for _, step := range d.AllSizes() {
				if !step.ProvedBy(s.Proves()) {
					t.Errorf("%s cites %v, which is not proved", step.Path(), step.AllSizes)
				}
			}
		})
	}
}

func failed(o allsizes.Obligation) bool { return o.Status != allsizes.Proved }

// A proof that survives a bug which violates its property proves nothing.
func TestBugsAreNotProved(t *testing.T) {
	violating := map[string][]string{
		"twopc": {"TCConsistent", "CommitNeedsAllPrepared", "DecisionsStable"},
		"raft":  {"ElectionSafety"}, "paxos": {"Agreement", "Validity"},
		"voting": {"Agreement", "VotesSafe", "OneValuePerBallot", "Stability"},
	}
	for _, e := range provable {
		for _, bug := range e.Bugs {
			if !slices.Contains(violating[e.Name], bug.Violates) {
				continue
			}
			t.Run(e.Name+"/"+bug.Name, func(t *testing.T) {
				if bug.Name == "send-before-log" { // no proof covers recovery from the log
					_, err := allsizes.Model(t.Context(), tla.Load, e.Name, elections(e), bug.Name, allsizes.Request{})
					if !errors.Is(err, allsizes.ErrNoSuchBug) {
						t.Fatalf("got %v; expected a refusal", err)
					}
					return
				}
				slow := e.Name == "raft" || e.Name == "paxos"
				if slow && bug.Name != "minority-quorum" {
					onlyInFull(t)
				}
				s := prove(t, e, elections(e), bug.Name, allsizes.Request{Timeout: time.Second})
				r := s.Proofs[0]
				k := slices.IndexFunc(r.Obligations, failed)
				if s.Verdict == allsizes.Proved || k < 0 || s.Proves() != nil {
					t.Fatalf("got %s, which proves %v", s.Verdict, s.Proves())
				}
				t.Log(r.Obligations[k].Status, r.Obligations[k].Statement())
			})
		}
	}
}

// elections returns the proofs of an entry, without that of Raft's logs, which has a test of its own.
func elections(e *catalog.Entry) []allsizes.Declaration {
	logs := func(d allsizes.Declaration) bool { return d.Module == "RaftSafetyProof" }
	return slices.DeleteFunc(allsizes.Declared(e), logs)
}

// Each bug makes an obligation fail that is proved without it.
func TestBugsBreakAnObligation(t *testing.T) {
	onlyInFull(t)
	for _, c := range []struct {
		entry           *catalog.Entry
		module          string
		bug, obligation string
	}{
		{&raft.Protocol, "RaftSafetyProof", "double-vote", "OneVote/Vote"},
		{&raft.Protocol, "RaftSafetyProof", "forget-vote", "VoteKept/Restart"},
		{&raft.Protocol, "RaftSafetyProof", "stale-response", "VotesGiven/CountVote"},
		{&raft.Protocol, "RaftSafetyProof", "minority-quorum", "VotersMeet"},
		{&raft.Protocol, "RaftSafetyProof", "forget-log", "Kept/Restart"},
		{&raft.Protocol, "RaftSafetyProof", "no-log-check", "Passed/Vote"},
		{&raft.Protocol, "RaftSafetyProof", "commit-old-term", "TopOwn/Commit"},
		{&raft.Protocol, "RaftSafetyProof", "no-prevlog-check", "Response/Store"},
		{&raft.Protocol, "RaftSafetyProof", "truncate-always", "Kept/Store"},
		{&raft.Protocol, "RaftSafetyProof", "stale-append", "Response/Store"},
		{&raft.Protocol, "RaftSafetyProof", "blind-commit", "Applied/Store"},
		{&pbft.Protocol, "PBFTProof", "small-quorum", "QuorumsMeet"},
		{&pbft.Protocol, "PBFTProof", "small-view-change-quorum", "QuorumsMeet"},
		{&pbft.Protocol, "PBFTProof", "accept-twice", "AcceptedOnce/Accept"},
		{&pbft.Protocol, "PBFTProof", "no-prepare-phase", "CommitPrepared/Commit"},
		{&pbft.Protocol, "PBFTProof", "no-commit-phase", "ExecutedCommitted/Execute"},
		{&pbft.Protocol, "PBFTProof", "unverified-claims", "AcceptedSafe/Accept"},
		{&multipaxos.Protocol, "MultiPaxosProof", "skip-phase1", "ChoosableFilled/BecomeLeader"},
		{&multipaxos.Protocol, "MultiPaxosProof", "accept-below", "ReportLatest/Phase2b"},
		{&multipaxos.Protocol, "MultiPaxosProof", "noop-over-vote", "ChoosableAdopted/BecomeLeader"},
		{&multipaxos.Protocol, "MultiPaxosProof", "latest-ballot-only", "ChoosableFilled/BecomeLeader"},
		{&multipaxos.Protocol, "MultiPaxosProof", "lowest-vote", "ChoosableAdopted/BecomeLeader"},
		{&multipaxos.Protocol, "MultiPaxosProof", "most-votes", "ChoosableFilled/BecomeLeader"},
		{&multipaxos.Protocol, "MultiPaxosProof", "learn-minority", "LearnedVoted/Learn"},
		{&multipaxos.Protocol, "MultiPaxosProof", "learn-gap", "LearnedVoted/Learn"},
		{&multipaxos.Protocol, "MultiPaxosProof", "learn-across-ballots", "LearnedVoted/Learn"},
		{&crdt.Protocol, "GCounterProof", "merge-adds", "Merge"},
		{&crdt.Protocol, "GSetProof", "overwrite", "Merge"},
		{&crdt.Protocol, "TwoPSetProof", "re-add", "Update"},
		{&crdt.Protocol, "ORSetProof", "no-tombstones", "Update"},
	} {
		t.Run(c.entry.Name+"/"+c.bug, func(t *testing.T) {
			proofs := slices.DeleteFunc(allsizes.Declared(c.entry), func(d allsizes.Declaration) bool {
				return d.Module != c.module
			})
			req := allsizes.Request{Timeout: time.Second, Select: []string{c.obligation}}
			r := prove(t, c.entry, proofs, c.bug, req).Proofs[0]
			if !slices.ContainsFunc(r.Obligations, func(o allsizes.Obligation) bool {
				return failed(o) && o.Cause != allsizes.NotTried
			}) {
				t.Errorf("%s is proved", c.obligation)
			}
		})
	}
}

func TestBugOutsideTheModuleIsRefused(t *testing.T) {
	basic := slices.DeleteFunc(allsizes.Declared(&twopc.Protocol), func(d allsizes.Declaration) bool {
		return d.Module != "TwoPhaseProof"
	})
	_, err := allsizes.Model(t.Context(), tla.Load, "twopc", basic, twopc.LostVote, allsizes.Request{})
	if !errors.Is(err, allsizes.ErrNoSuchBug) {
		t.Errorf("got %v, expected %v", err, allsizes.ErrNoSuchBug)
	}
}

func TestNothingIsNotProved(t *testing.T) {
	proved := &allsizes.Result{Module: "A", Verdict: allsizes.Proved, Lemmas: []string{"L"}}
	unknown := &allsizes.Result{Module: "B", Verdict: allsizes.Unknown, Lemmas: []string{"L"}}
	if s := allsizes.Summarize("m", ""); s.Verdict != allsizes.Unknown {
		t.Errorf("without proofs: got %s", s.Verdict)
	}
	s := allsizes.Summarize("m", "", proved, unknown)
	if s.Verdict != allsizes.Unknown || !slices.Equal(s.Proves(), []string{"A!L"}) {
		t.Errorf("got %s, which proves %v", s.Verdict, s.Proves())
	}
}
