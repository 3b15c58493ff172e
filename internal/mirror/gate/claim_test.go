package gate_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/tla"
)

func reach(text string) asking.Question { return asking.Question{Reach: []string{text}} }

func always(text string) asking.Question { return asking.Question{Invariants: []string{text}} }

func pose(t *testing.T, e catalog.Entry, q asking.Question, at map[string]int) (*catalog.Entry, catalog.Constants) {
	t.Helper()
	q.Method = asking.Latest
	asked, err := question.Ask(new(builtin.Mark(e)), q)
	if err != nil {
		t.Fatal(err)
	}
	c, err := asked.Constants(at, "")
	if err != nil {
		t.Fatal(err)
	}
	return asked, c
}

func claimRequest(t *testing.T) gate.ClaimRequest {
	t.Helper()
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	return gate.ClaimRequest{Request: allsizes.Request{Solver: "z3", Cache: t.TempDir()}, Load: tla.Load}
}

func TestClaims(t *testing.T) {
	req := claimRequest(t)
	for _, c := range []struct {
		entry    *catalog.Entry
		question asking.Question
		want     string // matches the module and the grounds, or the error
	}{
		{
			&twopc.Protocol, reach(`rmState[r1] = committed && rmState[r2] = aborted`),
			`^TwoPhaseRecoveryProof \[(TCConsistent|CommitNeedsAllPrepared)\] \[\] map\[RM:\[r1 r2\]\]$`,
		},
		// A successor may abort what the first coordinator has committed, if no participant has heard of that.
		{&twopc.Protocol, reach(`tmState = committed /\ rmState[r1] = aborted`), `^TwoPhaseProof `},
		// These are false only with four participants, and where r1 and r2 differ.
		{&twopc.Protocol, always(`Cardinality(tmPrepared) < 4`), "did not derive"},
		{&twopc.Protocol, always(`tmState = committed => tmPrepared = {r1, r2, r3}`), "did not derive"},
		{&twopc.Protocol, always(`rmState[r1] = rmState[r2]`), "did not derive"},
		{&twopc.Protocol, reach(`tmState = aborted /\ tmState' = committed`), `^TwoPhaseRecoveryProof \[\] \[\]`},
		{&twopc.Protocol, always(`msgs.commit => tmState = committed`), `^TwoPhaseRecoveryProof \[\] \[\]`}, // by induction
		{&twopc.Protocol, reach(`rmState[CHOOSE r \in RM : TRUE] = committed`), "cannot read CHOOSE"},
		// This repeats a theorem word for word, and must still name it.
		{&twopc.Protocol, always(`\A a, b \in RM : ~(rmState[a] = aborted /\ rmState[b] = committed)`), `\[TCConsistent\]`},
		{&paxos.Protocol, reach(`Chosen(v1) /\ Chosen(v2)`), `^PaxosProof \[Agreement\] \[\]`},
		{&paxos.Protocol, always(`\A a \in Acceptor : maxVal[a] = v1 => \E b \in DOMAIN msgs : Proposed(b, v1)`), `^Paxos`},
		{&paxos.Protocol, reach(`\A b \in DOMAIN msgs : msgs[b].phase1b[a1].noVote`), "did not derive"},
		{
			&raft.Protocol,
			reach(`server[s1].role = leader /\ server[s2].role = leader /\ server[s1].currentTerm = server[s2].currentTerm`),
			`^RaftSafetyProof \[ElectionSafety\] \[\]`,
		},
		{&raft.Protocol, reach(`server[s1].log[1].term > 0 /\ server[s1].commitIndex < 0`), "may have no value"},
		{&raft.Protocol, reach(`server[s1].log[1].term = 9 /\ server[s1].currentTerm = 8`), `\[TermsOrdered\] \[\]`},
		{
			&raft.Protocol,
			always(`server[s1].role = leader => IsQuorum({j \in Server : server[j].currentTerm >= server[s1].currentTerm})`),
			`^RaftSafetyProof .*OnceElected`,
		},
		{&raft.Protocol, reach(`leaderOf[1] = s1`), "leaderOf has no definition"},
		{&raft.Protocol, asking.Question{Given: []string{"server[s1].currentTerm = 1"}}, "given state"},
	} {
		t.Run(fmt.Sprint(c.question.Reach, c.question.Invariants), func(t *testing.T) {
			if c.entry != &twopc.Protocol || strings.Contains(c.want, "derive") { // a failure uses up the time
				slowtest.Skip(t)
			}
			asked, at := pose(t, *c.entry, c.question, nil)
			p, err := gate.ProveClaim(t.Context(), asked, at, req)
			got := fmt.Sprint(err)
			if err == nil {
				got = fmt.Sprintf("%s %v %v %v", p.Module, p.Theorems, p.Lemmas, p.Named)
			}
			if !regexp.MustCompile(c.want).MatchString(got) {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

// A successor's Abort is not in msgs, so this claim is true exactly without recovery.
func TestClaimWithoutRecovery(t *testing.T) {
	slowtest.Skip(t)
	req, claim := claimRequest(t), always(`rmState[r1] = prepared && rmState'[r1] = aborted => msgs.abort`)
	asked, at := pose(t, twopc.Protocol, claim, map[string]int{"coordinator-crashes": 1})
	p, err := gate.ProveClaim(t.Context(), asked, at, req)
	if err != nil || p.Scope != "without recovery" {
		t.Fatalf("got %+v, %v; expected a proof without recovery", p, err)
	}
	req.Repeat = p
	if _, err := gate.ProveClaim(t.Context(), asked, at, req); err != nil {
		t.Errorf("the proof is not repeated: %v", err)
	}
	if _, err := gate.ProveClaim(t.Context(), asked, at.With("recovery", 1), req); err == nil {
		t.Error("the proof is accepted with recovery")
	}
}

func TestClaimsAreOnlyAboutTheBuiltInModel(t *testing.T) {
	goal := reach(`rmState[r1] = committed /\ rmState[r2] = aborted`)
	asked, at := pose(t, twopc.Protocol, goal, nil)
	if err := gate.Claimable(asked, at); err != nil {
		t.Fatal(err)
	}
	if err := gate.Claimable(asked, at.WithBug(twopc.LostVote)); err == nil {
		t.Error("a claim about a bug is accepted")
	}
	unmarked, err := question.Ask(&twopc.Protocol, goal)
	if err != nil || gate.Claimable(unmarked, at) == nil {
		t.Errorf("a claim about a program's own entry is accepted; %v", err)
	}
}

// A search and a solver read a question independently. No goal that the one reaches may be excluded by the other.
func TestReachedGoalsAreNeverExcluded(t *testing.T) {
	slowtest.Skip(t)
	req := claimRequest(t)
	req.Timeout = 2 * time.Second
	for _, c := range []struct {
		entry *catalog.Entry
		at    map[string]int
		atoms string
	}{
		{&twopc.Protocol, map[string]int{"rms": 2, "coordinator-crashes": 1, "recovery": 1}, `rmState[r@] = committed;
			rmState[r@] = aborted; rmLog[r@] = prepared; r@ \in tmPrepared; msgs.abort; msgs.commit; tmDown;
			successors[1].state = aborted; msgs.prepared = RM; rmState'[r@] # rmState[r@]; tmState = committed`},
		{&paxos.Protocol, map[string]int{"acceptors": 2, "ballots": 3}, `maxVal[a@] = v@; maxVal[a@] = nil; Chosen(v@);
			maxBal[a@] > maxVBal[a@]; Accepted(a@, @, v@); v@ \in msgs[@].phase2a; msgs[@].phase1b[a@].noVote;
			IsQuorum({a \in Acceptor : maxBal[a] = @}); maxVal'[a@] # maxVal[a@]`},
		{&raft.Protocol, map[string]int{"nodes": 2, "terms": 2, "log": 1}, `server[s@].role = leader;
			server[s@].votedFor = s@; server[s@].log[1].term = @; Terms(s@) = <<@>>; server[s@].commitIndex = 1;
			server[s@].currentTerm > server[s@].currentTerm; IsQuorum(server[s@].votesGranted);
			\E m \in messages : m.from = s@ /\ m.granted; server'[s@].votedFor = nil`},
	} {
		t.Run(c.entry.Name, func(t *testing.T) {
			random, atoms := rand.New(rand.NewPCG(10, 9)), strings.Split(c.atoms, ";")
			for reached := 0; reached < 6; {
				goal := randomGoal(random, atoms)
				asked, at := pose(t, *c.entry, reach(goal), c.at)
				opts := explorer.CheckOptions{Options: explorer.Options{MaxStates: 2000, Workers: 1}, Show: asking.Goal}
				r, err := search.Once(t.Context(), asked, at, opts)
				if err != nil {
					t.Fatal(goal, err)
				}
				if r.Witness == nil {
					continue
				}
				reached++
				_, err = gate.ProveClaim(t.Context(), asked, at, req)
				unproved, ok := errors.AsType[*gate.UnprovedError](err)
				if !ok || !strings.Contains(unproved.Why, "did not derive") {
					t.Errorf("a search reaches %s, but the solver's error is %v", goal, err)
				}
			}
		})
	}
}

// randomGoal returns a conjunction of three atoms or their negations, with 1 or 2 for each @.
func randomGoal(random *rand.Rand, atoms []string) string {
	var literals []string
	for range 3 {
		atom := strings.TrimSpace(atoms[random.IntN(len(atoms))])
		for strings.Contains(atom, "@") {
			atom = strings.Replace(atom, "@", fmt.Sprint(1+random.IntN(2)), 1)
		}
		literals = append(literals, []string{"", "", "~"}[random.IntN(3)]+"("+atom+")")
	}
	return strings.Join(slices.Compact(literals), ` /\ `)
}
