package lesson_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/lesson"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/models/raft"
)

// fromFlags reads the constants of a recommended command.
func fromFlags(e *catalog.Entry, flags string) catalog.Constants {
	given := map[string]string{}
	for pair := range slices.Chunk(strings.Fields(strings.ReplaceAll(flags, "=", " ")), 2) {
		given[strings.TrimPrefix(pair[0], "--")] = pair[1]
	}
	return must(e.Constants(must(e.Parse(given)), ""))
}

// The check of liveness that is recommended for a model finishes and holds, and that of its livelock fails.
func TestAdviceOnLiveness(t *testing.T) {
	slowtest.Skip(t)
	for _, e := range models.All() {
		t.Run(e.Name, func(t *testing.T) {
			e := e.Current()
			options := explorer.CheckOptions{Liveness: true, Options: explorer.Options{MaxStates: 100_000}}
			if slices.Contains([]string{"bigtable", "merkle", "shardkv"}, e.Name) {
				if options.MaxStates = 1_500_000; os.Getenv("MCHECK_FULL") == "" {
					t.Skip("needs MCHECK_FULL")
				}
			}
			c := fromFlags(e, "")
			temporal := func(p *machine.Property) bool { return p != nil && p.Kind.Temporal() && !p.OnRequest }
			if other := search.TemporalElsewhere(e, c); other != nil {
				c = fromFlags(e, other.Flags)
			} else if !slices.ContainsFunc(must(e.New(c)).Untyped().Properties, temporal) {
				return
			}
			if e.Liveness.Stops(c.Values) { // as on the command line
				options.LiveSymmetry, options.MaxStates = 3, 300_000
			}
			r := must(search.Once(t.Context(), e, c, options))
			held := func(s explorer.TemporalStatus) bool { return s.Verdict == explorer.Holds }
			if r.Verdict != explorer.Holds || !slices.ContainsFunc(r.Ledger.Temporal, held) {
				t.Errorf("at %v: %s %s, %+v", c.Values, r.Verdict, r.Reason, r.Ledger.Temporal)
			}
			if l := search.Livelock(e, c); l != nil {
				c = fromFlags(e, search.Flags(e, l.Values))
				v := must(search.Once(t.Context(), e, c, options)).Violation()
				if v == nil || lesson.Livelock(t.Context(), e, c, v) == nil {
					t.Errorf("at %v, the search or the declared run does not violate %s", c.Values, l.Property)
				}
			}
		})
	}
}

func classic(t *testing.T, e *catalog.Entry, flags string) *explorer.Behaviour {
	t.Helper()
	v := &explorer.Behaviour{Kind: explorer.Liveness, Property: e.Liveness.Livelock.Property, Lasso: &explorer.Lasso{}}
	return lesson.Livelock(t.Context(), e, fromFlags(e, flags), v)
}

func sentencesOf(v *explorer.Behaviour) (text string) {
	for _, s := range v.Trace {
		text += s.Sentence + "\n"
	}
	return text
}

func TestLivelocksTakeTwoTurns(t *testing.T) {
	for _, c := range []struct {
		model, flags string
		turn         int
		want         string
	}{
		{"paxos", "--proposers 2", 8, "refused by a1 and a2, a majority\np2 gives up ballot 3 and starts ballot 5"},
		{"paxos", "--proposers 2 --acceptors 4", 10, "p1 gives up ballot 2 and starts ballot 4"},
		{"raft", "--nodes 2 --timers restless", 4, "s2 refuses to vote for s1 in term 2: it has voted for itself"},
		{"raft", "--timers restless", 9, "s2 times out and votes for itself in term 3"},
		{"twopc", "--rms 2 --coordinator-crashes 1", 0, "coordinator counts r2 as prepared\nthe coordinator crashes"},
	} {
		e := entry(c.model)
		v := classic(t, e, c.flags)
		if v == nil {
			t.Fatalf("%s %s: no livelock", c.model, c.flags)
		}
		shown := lesson.Order(t.Context(), blamed(t, e, fromFlags(e, c.flags), v), v)
		if text := sentencesOf(shown.Behaviour); shown.Turn != c.turn || !strings.Contains(text, c.want) {
			t.Errorf("%s %s: turns of %d steps; want %d, and %q in%s", c.model, c.flags, shown.Turn, c.turn, c.want, text)
		}
	}
}

func TestLivelocksAreChecked(t *testing.T) {
	for model, flags := range map[string]string{
		"paxos": "--proposers 2 --elect=true",
		"raft":  "--nodes 2 --timers settling",
		"twopc": "--coordinator-crashes 1 --recovery=true",
	} {
		if classic(t, entry(model), flags) != nil {
			t.Errorf("%s %s: an unfair run is shown", model, flags)
		}
	}
	for why, run := range map[string][2][]string{
		"terminates":     {{"RMChooseToAbort(r1)", "TMCrash(TM)"}, nil},
		"does not close": {{"RMPrepare(r1)"}, {"TMCrash(TM)"}},
		"is impossible":  {{"TMCommit"}, nil},
	} {
		e := entry("twopc")
		e.Liveness = &catalog.Liveness{Livelock: &catalog.Livelock{
			Property: "Termination", Run: func(catalog.Constants) (_, _ []string) { return run[0], run[1] },
		}}
		if classic(t, e, "--rms 1 --coordinator-crashes 1") != nil {
			t.Errorf("a run that %s is shown", why)
		}
	}
}

func TestTypicalRuns(t *testing.T) {
	slowtest.Skip(t)
	decisions := map[string]string{
		"hotstuff": "decides x1", "tendermint": "decide", "pbft": "r1 executes x1", "raft": "commits entry 1",
		"epaxos": "r3 executes c1", "twopc": "r3 commits", "threepc": "r3 becomes committed", "percolator": "commits",
	}
	for _, e := range models.All() {
		if e.Typical == nil && decisions[e.Name] == "" {
			continue
		}
		v := lesson.Typical(t.Context(), e.Current(), fromFlags(e.Current(), ""))
		if v == nil {
			t.Errorf("%s: no typical run", e.Name)
		} else if text := sentencesOf(v); !strings.Contains(text, decisions[e.Name]) {
			t.Errorf("%s: no %q in%s", e.Name, decisions[e.Name], text)
		}
	}
}

// The report of an edit may rest on a property that only the proof's model has.
func TestRefutesALemma(t *testing.T) {
	e := raft.Protocol.Current()
	c := fromFlags(e, "--nodes 3 --terms 1 --log 0 --timers settling --down 2")
	alone := []string{"Stop(s2)", "Stop(s3)", "Settle", "Timeout(s1)", "Lose", "Timeout(s1)", "Lose"}
	for property, want := range map[string]bool{"EventuallyLeader": true, "MajorityFollows": true, "Unknown": false} {
		if got := lesson.Refutes(t.Context(), e, c, property, alone, 5); got != want {
			t.Errorf("a server that stands alone forever refutes %s: %t, want %t", property, got, want)
		}
	}
}
