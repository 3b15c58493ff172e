package question_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

func during(sides, goal string) asking.Question {
	return asking.Question{Partition: sides, Reach: []string{goal}, Method: asking.Latest}
}

// expectReach checks an answer with and without reductions, and per node where that applies.
func expectReach(t *testing.T, e *catalog.Entry, at sizes, q asking.Question, want bool) {
	t.Helper()
	p, verdict := poseAt(t, e, at, q), explorer.NotShown
	if want {
		verdict = explorer.Shown
	}
	for _, plain := range []bool{false, true} {
		if r := p.check(t, explorer.CheckOptions{NoReduction: plain}); r.Verdict != verdict {
			t.Errorf("%s, %+v, without reductions %v: got %s; want %s", e.Name, q, plain, r.Verdict, verdict)
		}
	}
	if want && p.ruledOut(t.Context()) != "" {
		t.Errorf("%+v is impossible per node", q)
	}
}

// ruledOut returns the reason why the goal is impossible per node, or "".
func (p posedAt) ruledOut(ctx context.Context) string {
	s := p.model.(entries.Questioned).Checkable.(interface {
		Separable() bool
		SolvePerNode(context.Context) catalog.Solution
	})
	if !s.Separable() {
		return ""
	}
	return s.SolvePerNode(ctx).Impossible
}

// TestRandomPartitions expects what follows from counting the nodes on the side of the first.
func TestRandomPartitions(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 4))
	for range 8 {
		n := 3 + random.IntN(2)
		order, cut := random.Perm(n), 1+random.IntN(n-1)
		sides := func(prefix string) string {
			var names []string
			for _, k := range order {
				names = append(names, fmt.Sprint(prefix, k+1))
			}
			return strings.Join(slices.Insert(names, cut, "|"), " ")
		}
		own, isFirst := order[cut:], slices.Contains(order[:cut], 0)
		if isFirst {
			own = order[:cut]
		}
		majority := 2*len(own) > n
		elected := during(sides("s"), "server[s1].role = leader")
		elected.Never = []string{"AppendEntries"}
		expectReach(t, &raft.Protocol, sizes{"nodes": n, "terms": 1, "log": 0}, elected, majority)
		expectReach(t, &paxos.Protocol, sizes{"acceptors": n, "ballots": 2, "values": 1},
			during(sides("a"), "maxVal[a1] = v1"), majority)
		expectReach(t, &twopc.Protocol, sizes{"rms": n}, during("TM "+sides("r"), `r1 \in tmPrepared`), isFirst)
		if n == 3 {
			expectReach(t, &crdt.Protocol, sizes{"updates": 1},
				during(sides("r"), `replica[r1].seen \cap replica[r2].seen # {}`), slices.Contains(own, 1))
		}
	}
}

func TestPromisesBeforeAPartitionCount(t *testing.T) {
	for _, c := range []struct {
		sides, goal string
		want        bool
	}{
		{"a1 leader of 0 | others", "maxVBal[a1] = 0", true},
		{"a1 leader of 0 | others", "maxVBal[a2] = 0", false},
		{"a1 | others", "maxVBal[a1] = 0", true},
		{"a1 | others", "maxVBal[a2] = 0", true},
		{"a1 | others", `maxVBal[a1] = 0 /\ maxVBal[a2] = 0`, false},
	} {
		q := during(c.sides, c.goal)
		q.After = []string{"Phase1a(0)", "Phase1b(a1, 0)", "Phase1b(a2, 0)"}
		expectReach(t, &paxos.Protocol, sizes{"ballots": 1}, q, c.want)
	}
}

// A reduction of Raft erases the sender of a refusal.
func TestRefusalWaitsForTheHealing(t *testing.T) {
	q, at := during("", "server[s1].currentTerm = 2"), sizes{"terms": 2, "log": 0}
	q.Story, q.Never = "Timeout(s1)\nTimeout(s3)\nTimeout(s3)\ns1 -> s3\npartition s1 s2 | s3\n", []string{"Timeout"}
	expectReach(t, &raft.Protocol, at, q, false)
	q.Story += "heal"
	expectReach(t, &raft.Protocol, at, q, true)
}

func TestPartitionHasNoTemporalProperty(t *testing.T) {
	m := poseAt(t, &twopc.Protocol, nil, during("r1 | others", "TRUE")).model.Untyped()
	if slices.ContainsFunc(m.Properties, func(p *machine.Property) bool { return p.Kind.Temporal() }) {
		t.Error("a temporal property could hold vacuously")
	}
}

type greeting struct{ N uint8 }

func (greeting) Ends() (from, to any) { return "client", "server" }

func TestPartitionOfMailboxes(t *testing.T) {
	type state struct {
		Net spec.Messages[greeting]
		Got bool
	}
	nodes := func(catalog.Constants) []string { return []string{"client", "server", "store"} }
	e := &catalog.Entry{Name: "greeting", Questions: &catalog.Questions{Links: &catalog.Links{Nodes: nodes}}}
	e.New = func(catalog.Constants) (catalog.Checkable, error) {
		return spec.Model[state]{Name: e.Name, Init: spec.Only(state{}), Actions: []spec.Action[state]{
			spec.Do("Send", func(s *state) bool { s.Net.Send(greeting{}); return true }),
			spec.Receive("Get", func(s *state) spec.Channel[greeting] { return &s.Net },
				func(s *state, _ greeting) bool { s.Got = true; return true }),
		}}, nil
	}
	expectReach(t, e, nil, during("client | others", "got"), false)
	expectReach(t, e, nil, during("store | others", "got"), true)
	if !poseAt(t, e, nil, during("client | others", "got")).model.Untyped().AllowDeadlock {
		t.Error("a node that waits for another side counts as a deadlock")
	}

	e.Questions.Links.Nodes = func(catalog.Constants) []string { return []string{"server", "store"} }
	p := poseAt(t, e, nil, during("store | server", "got"))
	r, err := explorer.Check(t.Context(), p.model, explorer.CheckOptions{})
	if !strings.Contains(fmt.Sprint(err), "Links.Nodes has only") {
		t.Errorf("an undeclared sender: got %+v, %v", r, err)
	}
}

// Only s2 and s3 can lead. Each goal names s1, and reads the other side in another way.
func TestSidesThatAGoalReads(t *testing.T) {
	const leads = "L(i) == server[i].role = leader "
	for _, goal := range []string{
		`IN L(s1) \/ L(s2)`,
		`IN L(s2) \/ L(s1)`,
		`IN \E j \in {s1, s3} : L(j)`,
		`IN L(s1) \/ \E j \in Server : L(j)`,
		`IN \E j \in Server \ {s1} : L(j)`,
		`IN L(s1) \/ L(IF L(s1) THEN s1 ELSE s2)`,
		`IN L(s1) \/ SelectSeq(<<s2>>, L) # <<>>`,
		`IN \E <<j, k>> \in {<<s1, s2>>} : L(j) \/ L(k)`,
		`IN \E j \in Server \cap Server : L(j)`,
		`peer == s2 IN L(s1) \/ L(peer)`,
		`all == server IN L(s1) \/ all[s2].role = leader`,
	} {
		expectReach(t, &raft.Protocol, sizes{"terms": 1, "log": 0}, during("s1 | others", "LET "+leads+goal), true)
	}
	for _, goal := range []string{"server[s1].role = leader", `\E i \in {s1, s2} : Terms(i)=<<1>>`} {
		p := poseAt(t, &raft.Protocol, sizes{"nodes": 5, "crashes": 1}, during("s1 s2 | others", goal))
		if why := p.ruledOut(t.Context()); !strings.Contains(why, "on a side that the question names") {
			t.Errorf("%s: got %q; want a search of one side", goal, why)
		}
	}
}

func TestOneSideAgreesWithTheFullSearch(t *testing.T) {
	random, narrowed := rand.New(rand.NewPCG(2, 3)), 0
	tests := []string{"role = leader", "votedFor = s2", "commitIndex = 1", "currentTerm = 1", "log # <<>>"}
	atom := func() string { return fmt.Sprintf("server[s%d].%s", 1+random.IntN(3), tests[random.IntN(len(tests))]) }
	for range 20 {
		q := during(fmt.Sprintf("s%d | others", 1+random.IntN(3)), atom()+" && "+atom())
		crashes := random.IntN(2)
		p := poseAt(t, &raft.Protocol, sizes{"terms": 1, "log": 1 - crashes, "crashes": crashes}, q)
		if strings.Contains(p.ruledOut(t.Context()), "the question names") {
			narrowed++
			if r := p.check(t, explorer.CheckOptions{NoReduction: true}); r.Witness != nil || !r.Ledger.Exhausted {
				t.Errorf("%+v is impossible per node, but the search ends with %s", q, r.Verdict)
			}
		}
	}
	if narrowed == 0 {
		t.Error("no side was left out")
	}
}

func TestPartitionKeepsOnlyValidReductions(t *testing.T) {
	p := poseAt(t, &raft.Protocol, nil, during("s1 | others", "TRUE"))
	asked, m := p.model.(entries.Questioned), p.model.Untyped()
	if !asked.Uncertified {
		t.Error("the certificate of the unrestricted handlers is reused")
	}
	renaming := asked.Checkable.(interface {
		CheckSymmetric(context.Context, explorer.CheckOptions) *explorer.Result
	})
	if renaming.CheckSymmetric(t.Context(), explorer.CheckOptions{Show: asking.Goal}) != nil {
		t.Error("servers of different sides count as symmetric")
	}
	if first := m.Network.Reductions[0].Name; len(m.Symmetry) > 0 || !strings.Contains(first, "partition") {
		t.Errorf("got the symmetry %v, and first the reduction %q", m.Symmetry, first)
	}
}

func TestPosePartition(t *testing.T) {
	afterStory := asking.Question{Partition: "a1 | others", Story: "A: p1", Method: asking.Latest}
	for _, c := range []struct {
		q     asking.Question
		typed sizes
		want  string
	}{
		{during("a5 | others", "TRUE"), nil, "map[acceptors:5] <nil>"},
		{during("a5 | others", "TRUE"), sizes{"acceptors": 3}, "map[] <nil>"},
		{during("", "TRUE"), sizes{"down": 1, "crashes": 1}, "cannot combine --down with --crashes 1"},
		{afterStory, nil, "begins after the story"},
	} {
		_, fitted, err := question.Pose(t.Context(), &paxos.Protocol, c.q, question.Setting{Typed: c.typed})
		if got := fmt.Sprint(fitted, err); !strings.Contains(got, c.want) {
			t.Errorf("%+v at %v: got %s; want %s", c.q, c.typed, got, c.want)
		}
	}
}

func TestOneSideIsSearchedAtLargerBounds(t *testing.T) {
	at := sizes{"nodes": 5, "log": 0, "crashes": 0}
	p := poseAt(t, &raft.Protocol, at, during("s1 s2 | others", "server[s1].currentTerm = 5"))
	req := search.Request{Options: explorer.CheckOptions{Show: asking.Goal}, Fixed: at}
	if r, err := search.Decide(t.Context(), p.entry, p.constants, req); err != nil || r.Verdict != explorer.Shown {
		t.Errorf("got %+v, %v; want a run with five terms", r, err)
	}
}

// The second step of s2 writes marked[s1], which is not part of the local state of s1.
func TestAnySideMayWriteAnotherVariable(t *testing.T) {
	type message struct{ To raft.Server }
	type state struct {
		Count  raft.PerServer[uint8]
		Marked raft.PerServer[bool]
		Net    spec.Messages[message]
	}
	domain := spec.NewDomain[raft.Server](2)
	servers, to := slices.Collect(domain.All()), func(m *message) raft.Server { return m.To }
	net := &spec.Network[state, raft.Server, uint8, message]{
		Channel: func(s *state) spec.Channel[message] { return &s.Net },
		Node:    func(s *state, i raft.Server) *uint8 { return s.Count.At(i) },
		From:    to, To: to,
	}
	m := spec.Model[state]{Name: "marks", Init: spec.Only(state{}), Domains: []spec.AnyDomain{domain}, Network: net}
	m.Actions = []spec.Action[state]{
		spec.Handle("Ignore", net, func(*uint8, message, *spec.Outbox[message]) bool { return false }),
		spec.Do("Step", func(s *state) bool {
			*s.Marked.At(servers[0]) = *s.Count.At(servers[1]) == 1
			*s.Count.At(servers[1]) = 1
			return true
		}),
	}
	e := &catalog.Entry{Name: m.Name, Questions: &catalog.Questions{Local: true}}
	e.New = func(catalog.Constants) (catalog.Checkable, error) { return m, nil }
	expectReach(t, e, nil, during("s1 | s2", "marked[s1]"), true)
	expectReach(t, e, nil, during("s1 | s2", "marked[s1] && count[s1] = 0"), true)
}
