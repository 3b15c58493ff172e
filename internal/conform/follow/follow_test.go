package follow_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/models/raft"
)

// compile makes the entry's model.
func compile(t testing.TB, e *catalog.Entry, given map[string]int, bug string) *machine.Machine {
	t.Helper()
	c, err := e.Constants(given, bug)
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(c)
	if err != nil {
		t.Fatal(err)
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// walk takes steps at random from an initial state of the entry's model.
func walk(t testing.TB, e *catalog.Entry, given map[string]int, bug string, random *rand.Rand, length int) []explorer.Step {
	t.Helper()
	n := explorer.NewNavigator(compile(t, e, given, bug))
	places, err := n.Initial()
	var at *explorer.Place
	for k := 0; err == nil && len(places) > 0 && k <= length; k++ {
		at = pick(places, random)
		var ahead *explorer.Ahead
		if ahead, err = n.Ahead(at); err == nil {
			// A step that changes nothing would make most of a walk.
			places = slices.DeleteFunc(ahead.Places, func(p *explorer.Place) bool { return p.Key() == at.Key() })
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	trace, err := n.Trace(at.Path(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return trace
}

// pick chooses an action at random, and then a step of it. Elections and crashes are rare, or no leader would last.
func pick(places []*explorer.Place, random *rand.Rand) *explorer.Place {
	byAction := map[string][]*explorer.Place{}
	var actions []string
	for _, p := range places {
		name, _, _ := strings.Cut(p.Label, "(")
		if byAction[name] == nil {
			actions = append(actions, name)
		}
		byAction[name] = append(byAction[name], p)
	}
	for {
		name := actions[random.IntN(len(actions))]
		if rare := name == "Timeout" || name == "Restart"; rare && len(actions) > 1 && random.IntN(20) > 0 {
			continue
		}
		return byAction[name][random.IntN(len(byAction[name]))]
	}
}

// told says which steps a system logs, and of which it tells the variables of the node.
type told struct{ steps, variables func(s explorer.Step) bool }

// lines writes the log of a behaviour.
func (l told) lines(trace []explorer.Step) (lines []string) {
	for k, s := range trace {
		if k == 0 || !l.steps(s) {
			continue
		}
		line := map[string]any{"event": s.Action, "node": s.Node}
		for _, m := range s.Received {
			line["from"] = m.From
			for word := range strings.FieldsSeq(m.Text) {
				if name, value, ok := strings.Cut(word, "="); ok {
					line[name] = value
				}
			}
		}
		for _, m := range s.InFlight { // the reply, if it is the first like it
			if len(s.Received) > 0 && !slices.Contains(trace[k-1].InFlight, m) {
				for word := range strings.FieldsSeq(m.Text) {
					if name, value, ok := strings.Cut(word, "="); ok && name != "term" {
						line[name] = value
					}
				}
			}
		}
		if s.Action == "AppendEntries" {
			line["to"] = s.Args[1]
		}
		if l.variables(s) {
			for _, f := range s.State.Fields[0].Value.Fields {
				if f.Name == s.Node {
					for _, v := range f.Value.Fields {
						if slices.Contains([]string{"currentTerm", "votedFor", "role", "log", "commitIndex", "votesGranted"}, v.Name) {
							line[v.Name] = v.Value
						}
					}
				}
			}
		}
		text, err := json.Marshal(line)
		if err != nil {
			panic(err)
		}
		lines = append(lines, string(text))
	}
	return lines
}

func explain(t testing.TB, e *catalog.Entry, lines []string, given map[string]int) *follow.Answer {
	t.Helper()
	a, err := follow.Explain(e, strings.NewReader(strings.Join(lines, "\n")), nil, given, "")
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func isMessage(s explorer.Step) bool {
	return strings.HasPrefix(s.Action, "Handle") || s.Action == "RequestVote" || s.Action == "AppendEntries"
}

func always(explorer.Step) bool { return true }
func never(explorer.Step) bool  { return false }
func ofS1(s explorer.Step) bool { return s.Node == "s1" }

var (
	everything = told{always, always}
	actions    = told{always, never}
	// messages tells what is sent and received, and all of one server.
	messages = told{func(s explorer.Step) bool { return isMessage(s) || ofS1(s) }, ofS1}
)

// TestCorrect: logs of the correct protocol are never refused, whatever they tell.
func TestCorrect(t *testing.T) {
	slowtest.Skip(t)
	seeds, crashes := 25, 0
	if os.Getenv("MCHECK_FULL") != "" {
		seeds, crashes = 3400, 2
	}
	for name, log := range map[string]told{"everything": everything, "actions": actions, "messages": messages} {
		t.Run(name, func(t *testing.T) {
			seeds := seeds
			if name == "messages" && crashes == 0 {
				seeds = 5 // much is left to find out
			}
			undecided := 0
			for seed := range seeds {
				trace := walk(t, &raft.Protocol, map[string]int{"terms": 3, "log": 3, "crashes": crashes}, "", rand.New(rand.NewPCG(uint64(seed), 1)), 80)
				a := explain(t, &raft.Protocol, log.lines(trace), map[string]int{"nodes": 3})
				if a.Undecided != "" {
					undecided++
				} else if a.Refusal != nil {
					t.Errorf("seed %d: line %d of %d is refused: %s, %s", seed, a.Refusal.Line.Number, a.Lines, a.Refusal.Step, a.Refusal.Why)
				}
			}
			if 20*undecided > seeds {
				t.Errorf("%d of %d are not decided", undecided, seeds)
			}
		})
	}
}

// wrong returns the first step of a trace that the correct protocol does not take, or -1.
func wrong(t testing.TB, given map[string]int, trace []explorer.Step) int {
	t.Helper()
	d, err := behaviour.Diverge(compile(t, &raft.Protocol, given, ""), trace)
	if err != nil {
		t.Fatal(err)
	}
	if d == nil {
		return -1
	}
	return d.At
}

// TestMistakes: each mistake is found at the step that the correct protocol does not take, in a log that tells
// messages and the state of s1 only. README.md has the table.
func TestMistakes(t *testing.T) {
	slowtest.Skip(t)
	doc, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	for name, seed := range map[string]uint64{
		raft.DoubleVote: 6, raft.ForgetVote: 22, raft.NoLogCheck: 59, raft.CommitOldTerm: 137, raft.NoPrevLogCheck: 172, raft.TruncateAlways: 0,
		raft.MinorityQuorum: 8, raft.StaleResponse: 19, raft.StaleAppend: 5, raft.BlindCommit: 24,
		raft.KeepVote: 0,
	} {
		t.Run(name, func(t *testing.T) {
			given := maps.Clone(raft.Protocol.Bugs[slices.IndexFunc(raft.Protocol.Bugs, func(b catalog.Bug) bool { return b.Name == name })].Exposed)
			given["timers"] = int(raft.AnyTimers)
			given["nodes"], given["terms"], given["log"] = 3, max(given["terms"], 2), max(given["log"], 1)
			trace := walk(t, &raft.Protocol, given, name, rand.New(rand.NewPCG(seed, 2)), 40)
			line := len(messages.lines(trace[:wrong(t, given, trace)+1]))
			if name == raft.KeepVote {
				line = 11 // the step that keeps a vote is in no line: this is the first that denies another for it
			}
			a := explain(t, &raft.Protocol, messages.lines(trace), map[string]int{"nodes": 3})
			if a.Refusal == nil || a.Undecided != "" || a.First.Line.Number != line {
				t.Fatalf("%+v, %q, want a refusal of line %d", a.First, a.Undecided, line)
			}
			if !slices.ContainsFunc(a.Mistakes, func(m follow.Mistake) bool { return m.Name == name }) {
				t.Errorf("%v, want %s among them", a.Mistakes, name)
			}
			if row := fmt.Sprintf("| %s | %d | %s |\n", name, line, a.First.Why); !strings.Contains(string(doc), row) {
				t.Errorf("README.md has no row %s", row)
			}
		})
	}
}
