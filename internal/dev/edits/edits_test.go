package edits

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// command is a command line for a copy, in which DIR is a directory that its commands share. The output includes the
// report in that directory.
type command struct {
	args     string
	status   int
	says     []string
	neverSay string
}

const short = " --proof none --short --out DIR"

const ofReadme = "--nodes 3 --terms 3"

const oneDown = "--nodes 3 --terms 1 --log 1 --crashes 0 --down 1 --property EventuallyCommitted"

var verdicts = map[string][]command{
	// Two leaders of one term are never leaders at the same time.
	"yield-slip": {
		{"", 12, []string{"VIOLATED: ElectionSafety", "was already elected in that term"}, ""},
		// The module has the safe edit yield, which the solver proves.
		{"prove --all-sizes", 12, []string{"NOT PROVED: the Go model violates ElectionSafety"}, "obligations)"},
	},
	"yield": {
		{"--nodes 3 --terms 2 --log 1", 0, []string{"HOLDS"}, "earlier release"},
		{"mirror --nodes 2 --terms 2 --log 1", 0, []string{"AGREE"}, ""},
	},
	"leader-as-vote": {
		{"mirror --nodes 3 --terms 1 --log 0", 0, []string{"AGREE"}, ""},
		{"", 0, []string{"so far: no violation", "no run blocks if at most 1 server fails", "VotesUpToDate"}, "INCOMPLETE"},
	},
	// A handler cannot write history, which must not count against it.
	"elected-by-handler": {{"--nodes 3 --terms 2 --log 1 --crashes 0", 3, []string{"disables every step"}, "VIOLATED"}},
	"no-op": {
		{"--nodes 3 --terms 2 --log 1", 0, []string{"HOLDS", "only states with Len(log) <= 1"}, "TypeOK is"},
		// The blank entry fills so short a log, so the search for progress stops at that bound.
		{"report --nodes 2 --terms 2 --log 1" + short, 3, []string{
			"no violation with 2 servers", "progress is undecided",
		}, "not safe"},
		{"verify DIR", 0, []string{"VERIFIED"}, ""},
		{oneDown, 0, []string{"HOLDS"}, ""},
	},
	// An exchange that never ends starves nothing.
	"eager-resend": {{oneDown, 0, []string{"HOLDS"}, ""}},
	// This blocks only if a reply is lost.
	"silent-duplicate": {{oneDown, 13, []string{"VIOLATED: EventuallyCommitted", "reply to", "is lost"}, ""}},
	// This blocks only if the leader counts two replies before it tries to commit.
	"exact-majority": {{oneDown, 13, []string{"VIOLATED: EventuallyCommitted"}, ""}},
	// The original elects s1 before any server stops, so the stop is not the faulty step.
	"unanimous": {{oneDown, 13, []string{"a step that this copy lacks: s1 becomes leader"}, "faulty step"}},

	"skips-a-term": {
		{"--nodes 3 --terms 2 --log 0 --property ElectionSafety", 0, []string{"only states with currentTerm <= 2"}, ""},
	},
	// The leader and one follower are a majority of three, and meet every majority of four.
	"follower-commits": {
		{"", 12, []string{"VIOLATED: LeaderCompleteness", "--nodes 5 --terms 2 --log 1"}, ""},
		{ofReadme, 12, []string{"VIOLATED: LeaderCompleteness", "--nodes 5 --terms 2 --log 1"}, ""},
	},
	"commits-old-term": {
		{"", 12, []string{"VIOLATED: LeaderCompleteness", "--terms 4 --log 1"}, ""},
		{ofReadme, 12, []string{"--terms 4 --log 1 to find this, since your size (" + ofReadme + ") holds"}, ""},
	},
	// The guide shows this verdict.
	"longer-log": {
		{"", 12, []string{"after 25 steps", "lacks entry 1 of term 2, which s2 knows", "step 23, s3"}, ""},
	},
	// The form in which nodes stop renumbers terms, so only the other can answer this.
	"index-first": {{"--down 1 --reach " + strings.Join([]string{
		"server[s1].role=leader", "server[s1].currentTerm=3", "server[s1].log[1].term=1", "server[s2].commitIndex=1",
		"server[s2].log[1].term=2",
	}, "&&"), 0, []string{"SHOWN: yes", "terms = 3"}, ""}},
	// These two are safe with three nodes, and unsafe with five.
	"most-frequent": {
		{"", 3, []string{"INCOMPLETE: the edit was not seen to change any step", "next copies --acceptors 5"}, ""},
		{"prove", 3, []string{"next copies --acceptors 5"}, ""},
	},
	// Two servers are a majority of three, so only a walk in a larger cluster finds this.
	"two-copies": {
		{"", 12, []string{"VIOLATED: LeaderCompleteness", "--nodes 5", "random walk"}, ""},
		{"--nodes 5 --down 2", 12, []string{"VIOLATED: LeaderCompleteness"}, "is safe"},
	},
	"keep-match": {{"", 3, []string{"the property MatchInTerm needs an update"}, "VIOLATED"}},
	"give-up": {
		{"--terms 2 --log 1 --liveness=false", 0, []string{"its role from candidate to follower"}, "as a vote"},
		{"--max-states 1000", 3, []string{"the edit disables 5 reductions", "copies --terms 2 --log 1"}, ""},
	},
	"both-greater": {{"", 12, []string{"VIOLATED: LeaderCompleteness"}, ""}},
	"append-clears-vote": {
		{"", 12, []string{"VIOLATED: ElectionSafety"}, ""},
		{"report" + short, 12, []string{"majorities share a server", "change its vote in a term. After step"}, ""},
	},
	"consecutive-slip": {
		{"report" + short, 12, []string{"ballots = 4", "the variant is not safe", "What went wrong"}, ""},
	},
	// Only in Go does half of an even number of acceptors choose a value.
	"half-learner-slip": {{"prove --all-sizes", 3, []string{"NOT PROVED", "no definition that the properties"}, ""}},
	// The edit is in the form with recovery, so no other form is worth suggesting.
	"early-abort": {{"", 0, []string{"HOLDS", "--recovery=true"}, "--recovery=false"}},
	// The other forms call these rules.
	"prepared-aborts": {{"--coordinator-crashes 1 --recovery", 12, []string{"VIOLATED", "recovery = true"}, ""}},
	"promises-once":   {{"--proposers 2 --elect --liveness", 13, []string{"can hang", "EventuallyChosen"}, ""}},
	// The form for liveness has its own list of actions.
	"proposes-early": {{"--proposers 1 --down 1 --property EventuallyChosen", 3, []string{
		"INCOMPLETE", "AskAgain: add it in model (down.go)",
	}, "HOLDS"}, {"fairness --proposers 1 --down 1 --property EventuallyChosen", 3, []string{"INCOMPLETE"}, "holds in"}},
	"compact": {
		{"--replicas 2", 3, []string{"INCOMPLETE: the property MergeIdempotent needs an update", "needs repair"}, "not safe"},
		{"--replicas 2 --property MergeIdempotent", 12, []string{"VIOLATED: MergeIdempotent"}, ""},
		{"report --replicas 2" + short, 3, []string{"MergeIdempotent needs an update"}, "not safe"},
		{"verify DIR", 0, []string{"MergeIdempotent"}, "not safe"},
	},
	"purge": {
		{"--replicas 2", 12, []string{"VIOLATED: QueryMeetsSpec", "MergeIdempotent fails too"}, ""},
		{"report --replicas 2" + short, 12, []string{"a replica reads a wrong value", "the variant is not safe"}, ""},
		{"verify DIR", 0, []string{"QueryMeetsSpec"}, ""},
	},
}

// perProgram is the number of copies in one program. Each copy type-checks its whole program, so one program for all
// would take longer than linking several.
const perProgram = 6

// weekly has edits of Raft whose checks take long, and test what that of another edit tests too. Only MCHECK_FULL and
// -update run them.
var weekly = strings.Fields(`
	prevote-silent leader-timer commit-with-entry below-commit inflight no-truncate no-heartbeat commit-once
	sticky pipeline safe-decrement prevote exact-majority both-greater raft-wipe
	raft-vote-not-persisted raft-torn-write`)

// sample has the edits that CI checks unless their model has changed. The journals of all but the last line have every
// combination of a purpose and a result, and every status. The last line adds cheap edits with other sentences.
var sample = strings.Fields(`
	abstain all-but-one any-proposer compact consecutive-slip keep-match mapreduce-count-reduces pbft-stays-waiting
	raft-index-zero raft-newer-append raft-torn-vote raft-vote-unrecorded ricartagrawala-same-number threepc-always-abort
	threepc-no-acks twopc-commit-early twopc-restart-aborts twopc-three-prepared
	append-clears-vote ask-coordinator early-abort longer-log prefer-commit purge`)

// affected reports whether the change that CI tests can affect an edit, or the first of a pair.
func affected(t *testing.T, name string) bool {
	first, _, _ := strings.Cut(name, together)
	return slowtest.Affected(allEdits(t)[first].Model)
}

func allVerdicts() map[string][]command {
	all := maps.Clone(verdicts)
	for _, more := range []map[string][]command{
		progressVerdicts, answerVerdicts, recoveryVerdicts, listedVerdicts, searchedVerdicts,
	} {
		maps.Copy(all, more)
	}
	return all
}

func TestVerdicts(t *testing.T) {
	slowtest.Skip(t)
	all := allVerdicts()
	if !wantsAllJournals() {
		for name, e := range allEdits(t) {
			if slices.Contains(sample, name) && affected(t, name) {
				all[name] = slices.Clone(all[name]) // even without commands, it has a journal
			} else if !slowtest.Changed(e.Model) || slices.Contains(weekly, name) {
				delete(all, name)
			}
		}
	} else {
		for name, e := range allEdits(t) {
			all[name] = slices.Clone(all[name])
			if e.Missed != "" && !*update {
				all[name] = append(all[name], command{e.Missed, 12, []string{"VIOLATED"}, ""})
			}
		}
	}
	shared := cmp.Or(*keep, t.TempDir())
	for names := range slices.Chunk(slices.Sorted(maps.Keys(all)), perProgram) {
		program := ""
		for _, name := range names {
			t.Run(name, func(t *testing.T) {
				if program == "" {
					program = build(t, filepath.Join(shared, names[0]), names)
				}
				dir := t.TempDir()
				isRecorded := func(c command) bool { return c.args == journalArgs[name] }
				needsJournal := wantsAllJournals() || slices.Contains(sample, name)
				if needsJournal && !slices.ContainsFunc(all[name], isRecorded) {
					execute(t, program, name, journalArgs[name], dir)
				}
				for _, c := range all[name] {
					c.run(t, program, name, dir)
				}
			})
		}
	}
}

func TestSampleHasOnlyRecordedEdits(t *testing.T) {
	for _, name := range sample {
		if _, ok := allEdits(t)[name]; !ok {
			t.Errorf("no edit is named %s", name)
		}
	}
}

func (c command) run(t *testing.T, program, name, dir string) {
	t.Helper()
	out, status := execute(t, program, name, c.args, dir)
	if status != c.status {
		t.Errorf("%q: got status %d; expected %d:\n%s", c.args, status, c.status, out)
		return
	}
	if strings.HasPrefix(c.args, "report") {
		out += string(read(t, filepath.Join(dir, "report.md")))
	}
	text := strings.Join(strings.Fields(out), " ")
	for _, want := range c.says {
		if !strings.Contains(text, want) {
			t.Errorf("%q: expected %q in:\n%s", c.args, want, out)
		}
	}
	if c.neverSay != "" && strings.Contains(text, c.neverSay) {
		t.Errorf("%q: did not expect %q in:\n%s", c.args, c.neverSay, out)
	}
}
