package play_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/ring"
)

// builder makes the models of an entry, and rejects the constants that violate their assumptions.
func builder(e *catalog.Entry) func(catalog.Constants) (catalog.Checkable, error) {
	return func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := e.New(c)
		if err != nil {
			return nil, err
		}
		return model, search.Assumes(e, model)
	}
}

func replay(e *catalog.Entry, q asking.Question) (*play.Account, error) {
	fitted, err := play.Fit(e, q, nil, "", builder(e))
	if err != nil {
		return nil, err
	}
	c, err := e.Constants(fitted, "")
	if err != nil {
		return nil, err
	}
	model, err := e.New(c)
	if err != nil {
		return nil, err
	}
	return play.Replay(e, c, model, q)
}

const elected = "Timeout(s1)\ns1 -> s2\ns2 -> s1\n"

func TestArrows(t *testing.T) {
	const exchange = "s1 -> s2\ns2 -> s1\n"
	for _, c := range []struct{ story, variable, want string }{
		{elected, "s1 role", "leader"},
		{elected + "BecomeLeader(s1)", "s1 role", "leader"},
		{"Timeout(s1)\ns1 -> s5\ns5 -> s1", "s1 role", "candidate"},
		{"\ufeffAn election\r\n1. timeout(B)\r\nB → A, C\r\nc → b\r\n", "s2 role", "leader"},
		{"Timeout(S0)\nS0 -> S2", "s3 votedFor", "s1"},
		{elected + exchange + exchange + "ClientRequest(s1)\n" + exchange + exchange, "s2 commitIndex", "1"},
		{elected + strings.Repeat("ClientRequest(s1)\n"+exchange, 5), "s1 commitIndex", "5"},
		{elected + "s1 -> s3: RequestVote", "s3 votedFor", "s1"},
		{elected + "ClientRequest(s1)\n" + exchange + "s1 -> s3", "s3 commitIndex", "0"}, // one broadcast
		{elected + "ClientRequest(s1)\n" + exchange + "s1 -> s3: append", "s3 commitIndex", "0"},
		{elected + "ClientRequest(s1)\n" + exchange + "s1 -> s2 s3", "s3 commitIndex", "1"},
		{elected + "ClientRequest(s1)\n" + exchange + "AppendEntries(s1, s3, 1)\ns1 -> s3", "s3 commitIndex", "1"},
		{elected + "partition s3 | others\ns1 -> s3", "impossible", "line 5: s1 cannot reach s3"},
		{elected + "partition s3 | others\nheal\ns1 -> s3: vote", "s3 votedFor", "s1"},
		{elected + "partition s5 | others", "s1 role", "candidate"},
		{elected + "partition s3 | others\nUpdateTerm(*)", "impossible", "s1 cannot reach s3"},
		{"(a) partition s1 | s2 s3\n(b) " + elected, "impossible", "line 3: s1 cannot reach s2"},
		{"Scenario 1: (a) split s1 | others\n" + elected, "impossible", "line 3: s1 cannot reach s2"},
		{"## Partition s1 | others\n" + elected, "impossible", "line 3: s1 cannot reach s2"},
		{"cut s1 | s2 s3\n" + elected, "error", "line 1: cannot read the sides"},
		{"Partition A\n" + elected, "s1 role", "leader"},
		{"partition s1..s3 | s4 s5", "s5 role", "follower"},
		{"Timeout(s1)\ns1 -> s2..s4", "s3 votedFor", "s1"},
		{"Timeout(С1)\npartition С3 | others\nheal\nС1 -> С2 С3", "s3 votedFor", "s1"},
		{"Timeout(Σ1)\nΣ1 -> Σ2 Σ3", "s3 votedFor", "s1"},
		{elected + "heal", "error", "line 4: nothing to heal"},
		{elected + "Restart(s1)", "s1 role", "follower"},
		{elected + "Timeout(s3)\nTimeout(s3)\ns1 -> s3\ns3 -> s1: response", "s1 role", "follower"},
		{elected + "Timeout(s3)\ns1 -> s3: vote\ns3 -> s1", "error", "line 6: s3 -> s1 is ambiguous"},
		{elected + "s3 -> s1", "impossible", "line 4: s3 has no undelivered message"},
		{elected + "ClientRequest(s2)", "impossible", "line 4: ClientRequest(s2) cannot happen"},
		{"Timeout(s1)\ns1 -> s2 s3\ns2 s3 -> s1\nBecomeLeader(s1)", "s1 role", "leader"},
		{elected + "Restart(s1)\nBecomeLeader(s1)", "error", "line 5: BecomeLeader(s1) is not enabled here"},
		{elected + "Timeout(s2)\ns2 -> s1\nBecomeLeader(s1)", "error", "is not enabled here"},
		{"ClientRequest s1\ns1 -> s2", "error", `line 1: unknown step "s1"`},
		{"Exercise 2\n1. A goes down\nA -> B", "error", `line 2: cannot read "A goes down"`},
		{"Timeout(s1)\nthe network waits\ns1 -> s2", "error", `line 2: "the network waits" interrupts`},
		{elected + "Then the leader crashes.", "error", "line 4: cannot read"},
		{"Exercise 2: " + elected + "What is the role of s1?", "s1 role", "leader"},
		{"A cluster of five servers\n" + elected, "s1 role", "candidate"},
		{"s1 -> s2", "impossible", "it could after Timeout(s1)"},
		{"Timeout(s1)\ns1 ->", "error", "line 2: expected a name on each side"},
		{"s1 -> s2, s3, s1 -> s2", "error", "line 1: it is ambiguous"},
		{"# Timeout of s1\n" + elected, "s1 role", "leader"},
		{"Timeout(s1)\ns1 -> s1 s2", "error", "no message to itself"},
		{"Timeout(A)\nA -> all\nB -> A", "error", "no node all"},
		{"Timeout(s1)\nUpdateTerm(s2)", "error", "matches no message"},
		{elected + "s1 -> s9", "error", "no node s9"},
		{elected + "AppendEntries(s1, s1)", "error", "no step"},
		{elected + "Timeuot(s2)", "error", "unknown step"},
		{strings.Repeat(exchange, 101), "error", "too long"},
	} {
		a, err := replay(&raft.Protocol, asking.Question{Story: c.story})
		variable, got := c.variable, ""
		switch {
		case err != nil:
			variable, got = "error", err.Error()
		case a.Outcome.Impossible != "":
			variable, got = "impossible", a.Outcome.Impossible
		default:
			got = a.Outcome.Ways[0].End().Value(strings.Fields("server " + variable)...)
		}
		if variable != c.variable || !strings.Contains(got, c.want) {
			t.Errorf("%q: got %s %s, want %s %s", c.story, variable, got, c.variable, c.want)
		}
	}
}

// Random elections of five servers end as a direct count of the votes says.
func TestRandomElections(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 8 {
		var term, vote [6]int
		text, winner := "", false
		candidates := append(random.Perm(4)[:3], 4) // none leads when it times out
		for _, k := range candidates {
			i, votes := k+1, 1
			term[i]++
			vote[i] = i
			asked := term[i]
			text += fmt.Sprintf("Timeout(s%d)\n", i)
			for j := 1; j <= 5; j++ {
				if j == i || random.IntN(3) == 0 {
					continue
				}
				text += fmt.Sprintf("s%d -> s%d: VoteRequest\ns%[2]d -> s%[1]d: VoteResponse\n", i, j)
				if asked > term[j] {
					term[j], vote[j] = asked, 0
				}
				if asked == term[j] && vote[j] == 0 {
					vote[j] = i
					votes++
				}
				if term[j] > term[i] {
					term[i], vote[i] = term[j], 0
				}
			}
			winner = votes >= 3 && term[i] == asked
		}
		a, err := replay(&raft.Protocol, asking.Question{Story: text})
		if err != nil || a.Outcome.Impossible != "" {
			t.Fatalf("%s: %v", text, err)
		}
		end := a.Outcome.Ways[0].End()
		if role := end.Value("server", "s5", "role"); (role == "leader") != winner {
			t.Errorf("%s: s5 is %s", text, role)
		}
		for i := 1; i <= 5; i++ {
			if got := end.Value("server", fmt.Sprint("s", i), "currentTerm"); got != fmt.Sprint(term[i]) {
				t.Errorf("%s: s%d has term %s, want %d", text, i, got, term[i])
			}
		}
	}
}

// A must be an initiator, which leaves 6 orders of identifiers, and 4 choices for the other nodes.
func TestStorySelectsInitialStates(t *testing.T) {
	e := &ring.Protocol
	c, err := e.Constants(map[string]int{"nodes": 3}, "")
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(c)
	if err != nil {
		t.Fatal(err)
	}
	a, err := play.Replay(e, c, model, asking.Question{Story: "Start(A) Start(B)\nA -> B"})
	if err != nil {
		t.Fatal(err)
	}
	if len(a.Ends) != 24 {
		t.Errorf("got %d ways, want 24", len(a.Ends))
	}
}

func FuzzReplay(f *testing.F) {
	f.Add(elected+"ClientRequest(s1)\ns1 -> s2 s3: last", "server[s1].role = leader")
	f.Add("A: p1.1 a1.1(x) reboot p2\nB: p1.1 p2 a2v?\nC:", `Chosen(y) /\ maxBal[A] = 3`)
	f.Fuzz(func(t *testing.T, text, goal string) {
		for _, e := range []*catalog.Entry{&paxos.Protocol, &raft.Protocol} {
			a, err := replay(e, asking.Question{Story: text, Reach: []string{goal}})
			switch {
			case err != nil && strings.Contains(err.Error(), "\n"):
				t.Errorf("an error of several lines: %v", err)
			case err == nil && len(a.Ends) == 0:
				t.Error("neither a state nor an error")
			case err == nil:
				a.Script.ToUser(a.Script.ToModel(goal))
			}
		}
	})
}
