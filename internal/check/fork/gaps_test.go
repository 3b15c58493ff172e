package fork

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// form is a form of a copy. Its shapes are those of the built-in model, so no copy is compiled.
type form struct {
	entry     *catalog.Entry
	constants map[string]int
	released  string // the directory of an earlier release's copy, or "" for a new one
}

var (
	paxosLive = form{entry: &paxos.Protocol, constants: map[string]int{"proposers": 1}}
	paxosDown = form{entry: &paxos.Protocol, constants: map[string]int{"down": 1}}
	recovery  = form{entry: &twopc.Protocol, constants: map[string]int{"recovery": 1}}
	raftLive  = form{entry: &raft.Protocol, constants: map[string]int{"timers": int(raft.SettlingTimers)}}
	raftDown  = form{entry: &raft.Protocol, constants: map[string]int{"down": 1}}
	pbftLive  = form{entry: &pbft.Protocol, constants: map[string]int{"faulty-primaries": 1, "requests": 1}}
	crdtFirst = form{entry: &crdt.Protocol, constants: map[string]int{"type": 0}}
)

func (f form) of(released string) form { f.released = released; return f }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var copies = map[*catalog.Entry]map[string]string{}

func (f form) sources(t *testing.T) map[string]string {
	if f.released != "" {
		return must(texts(released.Files(t, strings.Replace(f.released, "/", "/programs/", 1))))
	}
	if copies[f.entry] == nil {
		copies[f.entry] = must(New(f.entry, "mine", nil)).Sources()
	}
	return maps.Clone(copies[f.entry])
}

func (f form) shapes() (main, other shape) {
	at := func(values map[string]int) shape {
		return shapeOf(variant.Build(f.entry, must(f.entry.Constants(values, ""))))
	}
	return at(nil), at(f.constants)
}

func places(found []variant.Gap) string {
	var names []string
	for _, gap := range found {
		names = append(names, gap.Place)
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), " ")
}

// Each function of a copy is edited in turn. The form calls all rules but the listed ones.
func TestEveryEditReachesEveryForm(t *testing.T) {
	slowtest.Skip(t)
	proposer := map[string]string{
		"phase1a": "livePhase1a", "initial": "liveInitial", "ballots": "chosen", "someChosen": "chosen", "chosenIn": "chosen",
	}
	restated := map[string]string{
		"phase1b": "livePhase1b", "phase2b": "livePhase2b", "add": "livePhase1b", "sent": "livePhase2a",
		"phase2a": "livePhase2a", "latest": "livePhase2a", "chosenAt": "chosen", "learners": "chosen", "votersFor": "chosen",
	}
	maps.Copy(restated, proposer)
	restated["ballots"] = "chosen livePhase2a"
	for name, test := range map[string]struct {
		form
		lacks map[string]string // by edited function, the places to edit
		added string            // where an added action is missing
	}{
		"paxos":          {paxosLive, proposer, "Model"},
		"paxos down":     {paxosDown, proposer, "model"},
		"paxos released": {paxosLive.of("88116df6/mypaxos"), restated, "Model"},
		"twopc":          {recovery, map[string]string{}, "Model"},
		"twopc released": {recovery.of("4e825de2/mytwopc"), map[string]string{
			"rmChooseToAbort": "rmChooseToAbort", "rmRcvAbortMsg": "rmRcvAbortMsg", "rmRcvCommitMsg": "rmRcvCommitMsg",
		}, "Model"},
		"raft":          {raftLive, map[string]string{}, "LiveModel"},
		"raft released": {raftLive.of("b0b143c2/myraft"), map[string]string{"sendable": "liveAppendEntries"}, "LiveModel"},
		"raft down":     {raftDown, map[string]string{}, "FailoverModel"},
		"pbft":          {pbftLive, map[string]string{}, "Model"},
		"crdt":          {crdtFirst, map[string]string{}, ""}, // all types share one list of actions
	} {
		t.Run(name, func(t *testing.T) {
			before, after := must(newGraph(test.sources(t))), must(newGraph(test.sources(t)))
			main, other := test.shapes()
			lacks := map[string]string{}
			for _, u := range after.units {
				if u.isType || strings.Contains(u.key, "/") {
					continue
				}
				text := u.text
				u.text += " edited"
				if found := gaps(before, after, main, main, other); found != nil {
					lacks[u.name] = places(found)
				}
				u.text = text
			}
			if diff := cmp.Diff(test.lacks, lacks); diff != "" {
				t.Errorf("edits that the form lacks (-want +got):\n%s", diff)
			}
			extended := shape{main.state, maps.Clone(main.updates)}
			extended.updates["Extra"] = "main.Config.extra"
			if got := places(gaps(before, after, main, extended, other)); got != test.added {
				t.Errorf("an added action is missing in %q; want %q", got, test.added)
			}
			other.updates["Extra"] = "main.Config.extra"
			if got := gaps(before, after, main, extended, other); got != nil {
				t.Errorf("an action that both forms have is missing: %v", got)
			}
		})
	}
}

func TestGaps(t *testing.T) {
	slowtest.Skip(t)
	type edit struct{ file, old, new string }
	proposal := edit{"actions.go", "if m.Phase2a.Len() > 0 {", "if m.Phase2a.Len() > 0 || b > 0 {"}
	prepare := edit{"actions.go", "Phase1a = true", "Phase1a = b > 0"}
	field := func(file, of string) edit {
		return edit{file, " " + of + " struct {", " " + of + " struct {\nBusy bool"}
	}
	variable := field("state.go", "State")
	handler := edit{"model.go", "c.updateTerm)", "func(n *ServerState, m Message, out *spec.Outbox[Message]) bool {\n" +
		"return !m.Granted && c.updateTerm(n, m, out)\n})"}
	for name, test := range map[string]struct {
		form
		edits []edit
		want  string
	}{
		"the proposer":  {paxosDown, []edit{prepare}, "livePhase1a"},
		"both versions": {paxosDown, []edit{prepare, {"liveness.go", "c.top(s) + 1", "c.top(s) + 2"}}, ""},
		"another rule of the form": {
			paxosLive, []edit{prepare, {"liveness.go", "if t.Proposed ||", "if t.Bal > 0 ||"}}, "livePhase1a",
		},
		"a comment in the form": {
			paxosLive, []edit{prepare, {"liveness.go", "c.top(s) + 1", "c.top(s) + /* as before */ 1"}}, "livePhase1a",
		},
		"comments and layout": {paxosLive, []edit{{"actions.go", "Phase1a = true", "Phase1a = // why\ntrue"}}, ""},
		"a renamed variable": {paxosLive, []edit{
			{"actions.go", "phase1a(s *State, b Ballot)", "phase1a(s *State, next Ballot)"},
			{"actions.go", "s.Msgs[b].Phase1a = true", "s.Msgs[next].Phase1a = true"},
		}, ""},
		"a citation": {paxosLive, []edit{{"model.go", "a proposer sends a prepare", "it sends a prepare"}}, ""},
		"a bug switch": {
			paxosLive, []edit{{"actions.go", "Phase1a = true", "Phase1a = true\nif c.Bug == \"twice\" {\nreturn false\n}"}}, "",
		},
		"a rule that the form calls": {paxosDown, []edit{proposal}, ""},
		"a variable":                 {paxosLive, []edit{variable}, "LiveState"},
		"a variable in both":         {paxosDown, []edit{variable, field("liveness.go", "LiveState")}, ""},
		"a variable of a server":     {raftDown, []edit{field("state.go", "ServerState")}, ""},
		"a wrapped handler":          {raftDown, []edit{handler}, "handle"},
		"a wrapped fair action": {pbftLive, []edit{{"model.go", "c.execute)",
			"func(s *State, r Replica, x Request) bool { return s.Faulty.Empty() && c.execute(s, r, x) })"}}, "live"},
		"a removed action": {
			recovery, []edit{{"model.go", `spec.ForAll("RMChooseToAbort", rms, c.rmChooseToAbort),`, ""}}, "rmChooseToAbort",
		},
	} {
		t.Run(name, func(t *testing.T) {
			edited := test.sources(t)
			for _, e := range test.edits {
				if !strings.Contains(edited[e.file], e.old) {
					t.Fatalf("%s lacks %q", e.file, e.old)
				}
				edited[e.file] = strings.Replace(edited[e.file], e.old, e.new, 1)
			}
			main, other := test.shapes()
			before, after := must(newGraph(test.sources(t))), must(newGraph(withoutBugs(edited)))
			if got := places(gaps(before, after, main, main, other)); got != test.want {
				t.Errorf("the places to edit are %q; want %q", got, test.want)
			}
		})
	}
}
