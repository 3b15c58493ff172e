package reasons_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/reasons"
	"github.com/mcheck/mcheck/internal/show/sketch"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/threepc"
	"github.com/mcheck/mcheck/models/twopc"
)

// protocols has constants at which each action can have all of its effects.
var protocols = map[*catalog.Entry]map[string]int{
	&raft.Protocol:  {"nodes": 3, "terms": 3, "log": 2, "crashes": 2},
	&paxos.Protocol: {"acceptors": 3, "ballots": 2, "crashes": 1},
	&twopc.Protocol: {"rms": 2, "coordinator-crashes": 2, "participant-crashes": 1, "recovery": 1, "false-suspicions": 1},
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestArgumentsIncludeWhatTheyUse(t *testing.T) {
	direct, supporting := must(reasons.Read(raft.Protocol.Proof)).ArgumentsFor("Complete", "TopSafe", "Fresh")
	if len(direct) != 2 || direct[1].Statement() != "At most one leader is elected in a term." {
		t.Errorf("got %+v; expected Leader Completeness once, and Election Safety", direct)
	}
	if len(supporting) != 1 || supporting[0].Names[0] != "LogMatching" {
		t.Errorf("got %+v; expected only Log Matching", supporting)
	}
}

func TestTheRuleOfAChangingVariableComesFirst(t *testing.T) {
	rules := must(reasons.Read(raft.Protocol.Proof)).RulesFor(`server[s1].role = leader /\ server'[s1].commitIndex = 0`)
	if len(rules) != 2 || rules[0].Names[0] != "commitIndex" || rules[1].Names[0] != "role" {
		t.Errorf("got %+v; expected commitIndex, then role", rules)
	}
}

// reasonsAt returns a model's reasons at some flags, and the constants that these select.
func reasonsAt(e *catalog.Entry, flags map[string]string) (reasons.File, catalog.Constants) {
	c := must(e.Constants(must(e.Parse(flags)), ""))
	return must(reasons.Read(e.Proof)).At(e.Params, c), c
}

func TestReasonsAreChosenByTopicAndProperty(t *testing.T) {
	byzantine, _ := reasonsAt(&pbft.Protocol, nil)
	consensus, _ := reasonsAt(&paxos.Protocol, nil)
	for want, got := range map[string][]*reasons.Reason{
		"PreparedUnique":             byzantine.ArgumentsAbout(`Prepared(r1, 0, 1, x1) /\ Prepared(r2, 0, 1, x2)`),
		"Agreement":                  byzantine.ArgumentsAbout(`ExecutedAt(r1, 1, x1) /\ ExecutedAt(r2, 1, x2)`),
		"":                           byzantine.ArgumentsAbout(`replica[r1].view > 0`),
		"Agreement EveryOneAccepted": byzantine.ArgumentsAgainst("Agreement", "OneAccepted"),

		"Agreement LaterProposalsAgree": consensus.ArgumentsAgainst("Agreement", "ProposalSafe"),
	} {
		var names []string
		for _, r := range got {
			names = append(names, r.Names[0])
		}
		if strings.Join(names, " ") != want {
			t.Errorf("got %v; expected %s", names, want)
		}
	}
}

// An edit can violate any property, and a question can be about any type.
func TestEveryPropertyHasOneArgument(t *testing.T) {
	check := func(e *catalog.Entry, flags map[string]string) reasons.File {
		written, c := reasonsAt(e, flags)
		for _, p := range must(e.New(c)).Untyped().Properties {
			direct, _ := written.ArgumentsFor(p.Name)
			if len(direct) != 1 && p.Name != "TypeOK" && p.Kind != machine.KindReachable {
				t.Errorf("%s %v: %s has %d arguments", e.Name, flags, p.Name, len(direct))
			}
		}
		return written
	}
	for _, e := range []*catalog.Entry{&raft.Protocol, &paxos.Protocol, &twopc.Protocol, &pbft.Protocol} {
		check(e, nil)
	}
	check(&twopc.Protocol, map[string]string{"log-recovery": "true"})
	for _, typ := range crdt.Types {
		written := check(&crdt.Protocol, map[string]string{"type": typ.Name})
		if n := len(written.RulesFor("Read(r1) = 0 /\\ replica[r1].seen = {}")); n != 2 {
			t.Errorf("%s: got %d rules; expected one for the payload, and one for the seen updates", typ.Name, n)
		}
	}
}

func TestMainRulesAreMarked(t *testing.T) {
	for e, want := range map[*catalog.Entry]string{
		&raft.Protocol: "role votedFor log commitIndex", &paxos.Protocol: "maxBal phase2a phase2b",
		&twopc.Protocol: "rmState tmState", &threepc.Protocol: "rmState coordinators suspects",
	} {
		written, _ := reasonsAt(e, nil)
		var names []string
		for _, rule := range written.MainRules() {
			if names = append(names, rule.Names[0]); !strings.HasPrefix(rule.Text, "**") {
				t.Errorf("%s: the rule for %s is %q", e.Name, rule.Names[0], rule.Text)
			}
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%s: got %s; expected %s", e.Name, got, want)
		}
	}
}

func TestACopyWithoutASwitchHasTheRulesWithoutIt(t *testing.T) {
	rules := must(reasons.Read(twopc.Protocol.Proof)).At(nil, catalog.Constants{}).RulesFor("tmDown")
	if len(rules) != 1 || slices.Contains(rules[0].ChangedBy, "TMRestart") {
		t.Errorf("got %+v; expected only the rule of a coordinator that stays down", rules)
	}
}

func TestEveryLemmaHasAnArgument(t *testing.T) {
	lists := regexp.MustCompile(`(?ms)^(?:Inv ==|Steps ==|INVARIANTS?)(.*?)\n\r?\n`)
	for e := range protocols {
		written, _ := reasonsAt(e, nil)
		module := e.Module()
		var names []string
		for name, p := range module.Proofs {
			if p.Meanings == nil {
				continue
			}
			text := append(must(fs.ReadFile(module.Files, name+".tla")), must(fs.ReadFile(module.Files, name+".cfg"))...)
			for _, list := range lists.FindAllStringSubmatch(string(text), -1) {
				names = append(names, strings.Fields(strings.ReplaceAll(list[1], `/\`, ""))...)
			}
		}
		if len(names) < len(written.Arguments) {
			t.Errorf("%s: found only the lemmas %v", e.Name, names)
		}
		for _, r := range written.Arguments {
			names = append(names, r.Uses...)
			if r.Figure != "" && sketch.Figure(r.Figure) == nil {
				t.Errorf("%s: unknown figure %s", e.Name, r.Figure)
			}
		}
		for _, name := range names {
			if direct, _ := written.ArgumentsFor(name); len(direct) != 1 && name != "TypeOK" {
				t.Errorf("%s: %s has %d arguments", e.Name, name, len(direct))
			}
		}
	}
}

func TestEveryVariableHasARule(t *testing.T) {
	constant := []string{"Server", "Acceptor", "Value", "RM", "IsQuorum(S)"}
	field := regexp.MustCompile(`(?m)^ +\w+ +\|->`)
	for e := range protocols {
		written, _ := reasonsAt(e, nil)
		for _, p := range e.Module().Proofs {
			if p.Meanings == nil {
				continue
			}
			for _, d := range p.Meanings.Names {
				names := []string{d.Head}
				if d.Head == "server" {
					names = field.FindAllString(d.Body, -1)
				}
				for _, name := range names {
					if len(written.RulesFor(name)) != 1 && !slices.Contains(constant, name) {
						t.Errorf("%s: expected one rule for %s", e.Name, name)
					}
				}
			}
		}
	}
}

// A report says that no other step changes a variable.
func TestRulesListTheActionsThatChangeTheirVariables(t *testing.T) {
	slowtest.Skip(t)
	all := maps.Clone(protocols)
	all[&pbft.Protocol] = map[string]int{"views": 2, "seqs": 1, "requests": 1}
	all[&crdt.Protocol] = nil
	all[&threepc.Protocol] = map[string]int{"rms": 2, "crashes": 2, "false-suspicions": 1, "independent-recoveries": 1}
	all[new(twopc.Protocol)] = map[string]int{"rms": 2, "log-recovery": 1}
	for e, at := range all {
		walks := 60
		if e == &pbft.Protocol || e == &crdt.Protocol { // these have no rare steps
			walks = 8
		}
		changers := changersOnWalks(e, at, walks)
		if e == &threepc.Protocol { // a walk from the start seldom lets a new coordinator find a committed participant
			maps.Copy(changers["coordinators"], changersOnWalks(e, at, walks, "RMPrepare(r1)", "RMPrepare(r2)", "TMPreCommit",
				"RMRcvPreCommit(r1, c1)", "RMRcvPreCommit(r2, c1)", "Commit(c1)", "RMRcvCommit(r1, c1)", "TMCrash",
			)["coordinators"])
		}
		if e == &pbft.Protocol { // its messages have such a field too; waiting has the same rule
			changers["view"] = changers["waiting"]
		}
		for _, rule := range must(reasons.Read(e.Proof)).At(e.Params, must(e.Constants(at, ""))).Rules {
			for k, name := range rule.Names {
				got := slices.Sorted(maps.Keys(changers[name]))
				isDefinition := k > 0 && got == nil
				if !isDefinition && !slices.Equal(got, slices.Sorted(slices.Values(rule.ChangedBy))) {
					t.Errorf("%s: %s is changed by %v, but its rule lists %v", e.Name, name, got, rule.ChangedBy)
				}
			}
		}
	}
}

// changersOnWalks returns, for each variable and field, the actions that change it on some random walks. These begin
// after the steps of from.
func changersOnWalks(e *catalog.Entry, at map[string]int, walks int, from ...string) map[string]map[string]bool {
	model := must(e.New(must(e.Constants(at, ""))))
	n := explorer.NewNavigator(must(model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})))
	show := func(p *explorer.Place) (action string, fields map[string]string) {
		step, fields := must(n.Show(p, nil)), map[string]string{}
		var state any
		must(0, json.Unmarshal(must(json.Marshal(step.State)), &state))
		collect(fields, state)
		return step.Action, fields
	}
	random, changers := rand.New(rand.NewPCG(1, 2)), map[string]map[string]bool{}
	for range walks {
		place := must(n.Initial())[0]
		if from != nil {
			place = must(n.Find(from, nil)).Ends[0]
		}
		_, before := show(place)
		// Faults pause for a while, or else they would use up their bounds before anything is committed.
		calmUntil, taken := random.IntN(60), map[string]bool{}
		for k := range calmUntil + 15 {
			ahead := slices.DeleteFunc(must(n.Ahead(place)).Places, func(p *explorer.Place) bool {
				return taken[p.Label] && random.IntN(8) > 0 // most repetitions change nothing
			})
			if calm := slices.DeleteFunc(slices.Clone(ahead), isFault); k > 1 && k < calmUntil && len(calm) > 0 {
				ahead = calm
			}
			if len(ahead) == 0 {
				continue
			}
			place = ahead[random.IntN(len(ahead))]
			taken[place.Label] = true
			action, after := show(place)
			for name := range after {
				if changers[name] == nil {
					changers[name] = map[string]bool{}
				}
				if after[name] != before[name] {
					changers[name][action] = true
				}
			}
			before = after
		}
	}
	return changers
}

var fault = regexp.MustCompile(`^(Timeout|ViewChange|Restart|TMAbort|RMChooseToAbort|TMCrash|TakeOverEarly)`)

func isFault(p *explorer.Place) bool { return fault.MatchString(p.Label) }

// collect concatenates the values of all fields that have the same name.
func collect(fields map[string]string, v any) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			collect(fields, element)
		}
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			fields[name] += fmt.Sprintln(v[name])
			collect(fields, v[name])
		}
	}
}
