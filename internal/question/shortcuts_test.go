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
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

// posedAt is a question about a model at some constants.
type posedAt struct {
	entry     *catalog.Entry
	constants catalog.Constants
	model     catalog.Checkable
}

func poseAt(t *testing.T, e *catalog.Entry, at sizes, q asking.Question) (p posedAt) {
	t.Helper()
	var err error
	if p.entry, err = question.Ask(e, q); err != nil {
		t.Fatal(err)
	}
	if q.Situation != "" {
		if _, at, err = question.Pose(t.Context(), e, q, question.Setting{Typed: at}); err != nil {
			t.Fatal(err)
		}
	}
	if p.constants, err = p.entry.Constants(at, ""); err != nil {
		t.Fatal(err)
	}
	if p.model, err = search.Make(p.entry, p.constants); err != nil {
		t.Fatal(err)
	}
	return p
}

func (p posedAt) check(t *testing.T, o explorer.CheckOptions) *explorer.Result {
	t.Helper()
	if q := catalog.AskedOf(p.entry).Question; q.HasOneGoal() {
		o.Show = asking.Goal
	} else {
		o.Properties = q.Properties()
	}
	r, err := search.Once(t.Context(), p.entry, p.constants, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// decidedBy reports whether some steps reach a goal, or violate an invariant, as it was asked.
func (p posedAt) decidedBy(property string, labels []string) bool {
	m, err := p.model.Untyped().Compile(machine.CompileOptions{Properties: []string{property}})
	if err != nil {
		return false
	}
	f, err := explorer.NewNavigator(m).Find(labels, nil)
	return err == nil && len(f.Ends[0].Shown)+len(f.Ends[0].Violated) > 0
}

// summary has what reductions must preserve.
func (p posedAt) summary(t *testing.T, r *explorer.Result) string {
	t.Helper()
	text := fmt.Sprint(r.Verdict)
	for _, b := range r.Behaviours() {
		var labels []string
		for _, step := range b.Trace {
			labels = append(labels, step.Label)
		}
		if labels != nil && !p.decidedBy(b.Property, labels[1:]) {
			t.Errorf("%v does not decide %+v", labels, catalog.AskedOf(p.entry).Question)
		}
		text += fmt.Sprintf(", %s in %d states", b.Property, len(labels))
	}
	return text
}

// randomConjunction joins n atoms, in which @ becomes a number up to nodes, and $ becomes 1 or 2.
func randomConjunction(random *rand.Rand, atoms []string, n, nodes int) string {
	var chosen []string
	for range n {
		chosen = append(chosen, atoms[random.IntN(len(atoms))])
	}
	return strings.Map(func(r rune) rune {
		if most, ok := map[rune]int{'@': nodes, '$': 2}[r]; ok {
			return '1' + rune(random.IntN(most))
		}
		return r
	}, strings.Join(chosen, ` /\ `))
}

// biasedRaft declares a symmetry that it lacks: s2 stays a follower.
func biasedRaft(original *catalog.Entry) *catalog.Entry {
	e := &catalog.Entry{Name: "biased", Params: raft.Protocol.Params, Small: raft.Protocol.Small, Original: original}
	second := slices.Collect(spec.NewDomain[raft.Server](2).All())[1]
	e.New = func(c catalog.Constants) (catalog.Checkable, error) {
		built, err := raft.Protocol.New(c)
		if err != nil {
			return nil, err
		}
		m := built.(spec.Model[raft.State])
		m.Constraints = []spec.Constraint[raft.State]{{Name: "not s2", Holds: func(s *raft.State) bool {
			return s.Server.At(second).Role == raft.Follower
		}}}
		return m, nil
	}
	return e
}

var raftAtoms = []string{
	"server[s@].role = leader", "server[s@].role = candidate", "server[s@].votedFor = s@", "server[s@].commitIndex = 1",
	"Len(server[s@].log) = 1", "server[s@].currentTerm = $",
}

func TestNamedNodesAgreeWithNoReduction(t *testing.T) {
	paxosAtoms := []string{
		"maxVal[a@] = v$", "maxVBal[a@] = $ - 1", "Chosen(v$)", "maxVal'[a@] # maxVal[a@]", "maxBal[a@] < maxVBal[a@]",
		`maxBal[CHOOSE a \in Acceptor : TRUE] = 0`,
	}
	atoms := append([]string{`(\E m \in messages : m.from = s@)`, "server'[s@].role # server[s@].role"}, raftAtoms...)
	pair := sizes{"nodes": 2, "terms": 1, "log": 1, "crashes": 0}
	for name, c := range map[string]struct {
		entry     *catalog.Entry
		at        sizes
		atoms     []string
		nodes     int
		symmetric bool
	}{
		"paxos":            {&paxos.Protocol, sizes{"ballots": 2}, paxosAtoms, 3, true},
		"raft":             {&raft.Protocol, pair, atoms, 2, true},
		"asymmetric model": {biasedRaft(nil), pair, atoms, 2, false},
		"asymmetric copy":  {biasedRaft(&raft.Protocol), pair, atoms, 2, false},
	} {
		t.Run(name, func(t *testing.T) {
			random, verdicts := rand.New(rand.NewPCG(1, 2)), map[explorer.Verdict]bool{}
			expression := func() string { return randomConjunction(random, c.atoms, 2+random.IntN(2), c.nodes) }
			for k := range 24 {
				q := []asking.Question{
					reach(expression()), {Invariants: []string{"~(" + expression() + ")"}},
					{Reach: []string{expression(), expression()}},
				}[k%3]
				q.Method = asking.Checked
				p := poseAt(t, c.entry, c.at, q)
				fast, plain := p.check(t, explorer.CheckOptions{}), p.check(t, explorer.CheckOptions{NoReduction: true})
				if got, want := p.summary(t, fast), p.summary(t, plain); got != want {
					t.Errorf("%+v: got %s, want %s", q, got, want)
				}
				if len(fast.Ledger.Symmetry) > 0 != c.symmetric {
					t.Errorf("%+v: symmetry over %v", q, fast.Ledger.Symmetry)
				}
				verdicts[plain.Verdict] = true
			}
			if len(verdicts) < 3 {
				t.Errorf("the questions gave only %v", verdicts)
			}
		})
	}
}

func TestStoredQuestionKeepsItsSearch(t *testing.T) {
	q := reach(`server[s1].role = leader /\ server[s2].role = leader`)
	q.Method = asking.Assigned
	p := poseAt(t, &raft.Protocol, sizes{"nodes": 2, "terms": 1, "log": 1}, q)
	if r := p.check(t, explorer.CheckOptions{}); r.Verdict != explorer.NotShown || len(r.Ledger.Symmetry) > 0 {
		t.Errorf("got %s with symmetry over %v", r.Verdict, r.Ledger.Symmetry)
	}
}

func TestPerNodeAgreesWithSearch(t *testing.T) {
	type solver interface {
		SolvePerNode(context.Context) catalog.Solution
	}
	random, logs := rand.New(rand.NewPCG(1, 2)), []string{"1; 1; -", "1; -; -", "1; 2; 2"}
	no, yes := 0, 0
	for k := range 18 {
		q := reach(randomConjunction(random, raftAtoms, 2, 3))
		q.Situation, q.Method = logs[k%len(logs)], asking.Checked
		p := poseAt(t, &raft.Protocol, sizes{"log": 1, "crashes": 0}, q)
		switch s := p.model.(entries.Questioned).Checkable.(solver).SolvePerNode(t.Context()); {
		case s.Impossible != "":
			no++
			exact := explorer.CheckOptions{Options: explorer.Options{Exact: true}}
			if r := p.check(t, exact); r.Verdict != explorer.NotShown || r.Solution != nil {
				t.Errorf("%+v: impossible, but a search gives %s", q, r.Verdict)
			}
		case s.Phases != nil:
			yes++
			if !p.decidedBy(asking.Goal, s.Phases[0].Steps) {
				t.Errorf("%+v: %v does not reach the goal", q, s.Phases[0].Steps)
			}
		}
	}
	if no < 3 || yes < 3 {
		t.Errorf("only %d goals were ruled out, and %d reached", no, yes)
	}
}

// The Raft paper says of Figure 8(e) that S5 cannot win an election, and of (c) that it can overwrite index 2.
func TestFigure8WithoutRestrictions(t *testing.T) {
	for _, c := range []struct {
		logs, goal string
		want       explorer.Verdict
	}{
		{"1 2 4; 1 2 4; 1 2 4; 1; 1 3", "server[s5].role = leader", explorer.NotShown},
		{"1 2 4; 1 2; 1 2; 1; 1 3", `\A i \in Server : server[i].log[2].term = 3`, explorer.Shown},
	} {
		q := asking.Question{Situation: c.logs, Reach: []string{c.goal}, Method: asking.Checked}
		limited := explorer.CheckOptions{Options: explorer.Options{MaxStates: 10_000}}
		if r := poseAt(t, &raft.Protocol, sizes{"crashes": 0}, q).check(t, limited); r.Verdict != c.want {
			t.Errorf("%s: got %s, want %s", c.logs, r.Verdict, c.want)
		}
	}
}
