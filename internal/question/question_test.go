package question_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

type sizes = map[string]int

func ask(t testing.TB, e *catalog.Entry, at sizes, q asking.Question, plain bool) (*explorer.Result, error) {
	asked, err := question.Ask(e, q)
	if err != nil {
		return nil, err
	}
	c, err := asked.Constants(at, "")
	if err != nil {
		return nil, err
	}
	opts := explorer.CheckOptions{Options: explorer.Options{Workers: 1}, NoReduction: plain}
	if q.HasOneGoal() {
		opts.Show = asking.Goal
	}
	return search.Once(t.Context(), asked, c, opts)
}

func reach(text string) asking.Question { return asking.Question{Reach: []string{text}} }

func TestReductionsKeepAnswers(t *testing.T) {
	for _, c := range []struct {
		entry               *catalog.Entry
		at                  sizes
		atoms, given, steps []string
	}{
		{
			&raft.Protocol, sizes{"nodes": 2, "terms": 1, "log": 1},
			[]string{
				"server[s@].role = leader", "server[s@].votedFor = s@", "server[s@].log[1].leader = s@",
				`\E i \in Server : server[i].commitIndex = 1`, `\A i \in Server : server[i].role = candidate`,
				`\E m \in messages : m.from = s@ /\ m.type = RequestVoteResponse /\ ~m.granted`, "Cardinality(messages) = @",
				`server[CHOOSE i \in Server : TRUE].role = leader`, "server'[s@].role # server[s@].role",
			},
			[]string{"server[s@].currentTerm = 1", "server[s@].votedFor = s@"},
			[]string{"Timeout(s@)", "AppendEntries(s@, *, 1)", "UpdateTerm(* s@->*)", "RequestVote(s@)"},
		},
		{
			&paxos.Protocol, sizes{"acceptors": 2, "ballots": 2},
			[]string{"maxVal[a@] = v@", "maxBal[a@] = 1", "Chosen(v@)", `\E a, b \in Acceptor : maxVal[a] # maxVal[b]`},
			[]string{"maxBal[a@] = 1", "Accepted(a@, 0, v@)"},
			[]string{"Phase2b(a@)", "Phase2a(*, v@)"},
		},
		{
			&twopc.Protocol, sizes{"rms": 3},
			[]string{"rmState[r@] = committed", "rmState[r@] = working", `r@ \in tmPrepared`, "msgs.abort"},
			[]string{"rmState[r@] = aborted"},
			[]string{"RMPrepare(r@)", "RMRcvCommitMsg(r@)"},
		},
	} {
		random, verdicts := rand.New(rand.NewPCG(8, 9)), map[explorer.Verdict]int{}
		pick := func(from ...string) string {
			text := from[random.IntN(len(from))]
			for strings.Contains(text, "@") {
				text = strings.Replace(text, "@", fmt.Sprint(1+random.IntN(2)), 1)
			}
			return text
		}
		for k := range 48 {
			q := reach(fmt.Sprintf("(%s) && %s(%s)", pick(c.atoms...), pick("", "!"), pick(c.atoms...)))
			switch k % 6 {
			case 1:
				q.Given = []string{pick(c.given...)}
			case 2:
				q.Only = []string{pick(c.steps...)}
			case 3:
				q.Never = []string{pick(c.steps...)}
			case 4:
				q = asking.Question{Invariants: []string{"~(" + q.Reach[0] + ")"}}
			}
			answer := func(plain bool) string {
				r, err := ask(t, c.entry, c.at, q, plain)
				if err != nil {
					t.Fatalf("%+v: %v", q, err)
				}
				verdicts[r.Verdict]++
				if all := r.Behaviours(); all != nil {
					return fmt.Sprint(r.Verdict, " in ", len(all[0].Trace))
				}
				return string(r.Verdict)
			}
			if reduced, plain := answer(false), answer(true); reduced != plain {
				t.Errorf("%+v: %s with reductions, but %s without", q, reduced, plain)
			}
		}
		if verdicts[explorer.Shown] == 0 || verdicts[explorer.NotShown] == 0 {
			t.Errorf("%s: the questions are one-sided: %v", c.entry.Name, verdicts)
		}
	}
}

func TestMistakesAreErrors(t *testing.T) {
	for want, q := range map[string]asking.Question{
		"did you mean leader?":          reach("server[s1].role = leadr"),
		"did you mean candidate?":       reach(`server[s1].role = "candidat"`),
		"did you mean role?":            reach("server[s1].rol = leader"),
		"did you mean server[s1].role?": reach("role[s1] = leader"),
		"Server is {s1, s2, s3}":        reach("server[s4].role = leader"),
		"did you mean server[s1]?":      reach("server[1].role = leader"),
		"does not match s1":             reach("server[s1].role = s1"),
		"does not match number":         reach("server[s1].votedFor = 2"),
		"does not match s2":             reach(`server[s1].role \in {leader, s2}`),
		"[term, leader] does not match": reach("server[s1].log = <<1, 1>>"),
		"begin at 1":                    reach("server[s1].log[0].term = 1"),
		"did you mean granted?":         reach(`\E m \in messages : m.grantd`),
		"incomplete":                    reach("server[s1].role ="),
		"not a temporal formula":        reach("<>(server[s1].role = leader)"),
		"does not match true | false":   reach("server[s1].currentTerm"),
		"expected assignments":          {Given: []string{"server[s1].currentTerm > 1"}},
		"300 does not fit":              {Given: []string{"server[s1].currentTerm = 300"}},
		"found s1":                      {Given: []string{"server[s1].role = s1"}},
		"did you mean Timeout?":         {Never: []string{"Timout"}},
		`as in "Timeout(s1)"`:           {Only: []string{"Timeout(s4)"}},
		`as in "UpdateTerm(`:            {Never: []string{"UpdateTerm(s2)"}},
	} {
		_, err := ask(t, &raft.Protocol, sizes{"terms": 1, "log": 0}, q, false)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", q, err, want)
		}
	}
}

func TestOrdinaryGoTypes(t *testing.T) {
	type account struct {
		Balance int
		Status  string
	}
	type state struct {
		Accounts map[string]*account
		Paid     []int
	}
	e := catalog.Single(spec.Model[state]{
		Name: "bank", AllowDeadlock: true,
		Init: spec.Only(state{Accounts: map[string]*account{"ann": {2, "open"}}}),
		Actions: []spec.Action[state]{spec.Do("Pay", func(s *state) bool {
			a := s.Accounts["ann"]
			if a.Balance == 0 {
				return false
			}
			s.Paid = append(s.Paid, a.Balance)
			if a.Balance--; a.Balance == 0 {
				a.Status = "empty"
			}
			return true
		})},
	})
	for _, c := range []struct {
		given, goal string
		steps       int // or -1
	}{
		{"accounts[ann].balance = 4", `accounts["ann"].status == "empty"`, 4},
		{"paid = <<7>>", "accounts[ann].status = empty", 2}, // the first question has left the model alone
		{"paid = <<7>>", "paid = <<7, 2>>", 1},
		{"paid = <<>>", "2 in paid and 1 not in paid", 1},
		{"paid = <<>>", "paid[1] = 1", 2},
		{"paid = <<>>", `len(paid) > 2 || 3 \in paid`, -1},
	} {
		r, err := ask(t, &e, nil, asking.Question{Given: []string{c.given}, Reach: []string{c.goal}}, false)
		if err != nil {
			t.Fatal(err)
		}
		steps := -1
		if r.Verdict != explorer.NotShown {
			steps = len(r.Witness.Trace) - 1
		}
		if steps != c.steps {
			t.Errorf("%+v: got %d steps", c, steps)
		}
	}
}

// BenchmarkInvariant compares a search with and without an expression over a few variables.
func BenchmarkInvariant(b *testing.B) {
	const text = `\A r \in RM : rmState[r] = committed => tmState = committed`
	for name, q := range map[string]asking.Question{"without": {}, "with": {Invariants: []string{text}}} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if r, err := ask(b, &twopc.Protocol, sizes{"rms": 7}, q, true); err != nil || r.Verdict != explorer.Holds {
					b.Fatal(r, err)
				}
			}
		})
	}
}
