package edits

import (
	"cmp"
	"encoding/json"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// largerCommands has, for each model, commands that allow every run of its plain check: none of them gives a bound.
var largerCommands = map[string][]string{
	"raft": {
		"--nodes 5", "--nodes 4 --down 1", "--nodes 5 --down 2", "--down 1 --checkpoint DIR",
		"--nodes 5 --down 2 --checkpoint DIR", "sweep --nodes 3..5 --down 1", lawReport,
	},
	"paxos": {
		"--acceptors 5", "--acceptors 5 --down 2", "--down 1 --checkpoint DIR", "sweep --acceptors 3..5 --down 1", lawReport,
	},
	"twopc": {"--rms 5", "--checkpoint DIR", "sweep --rms 3..5", lawReport},
	"pbft":  {"--nodes 7", "--checkpoint DIR", lawReport},
}

const lawReport = "report" + short

// refutedEdits has, for each model, edits that the plain check refutes.
var refutedEdits = map[string][]string{
	"raft": {
		"any-log", "yield-slip", "follower-commits", "both-greater", "append-clears-vote",
		"commits-old-term", "longer-log", "index-first", "raft-vote-unrecorded", "match-length",
	},
	"paxos": {"consecutive-slip", "unrecorded", "misreported"},
	"twopc": {"all-prepared", "twopc-three-prepared"},
	"pbft":  {"commit-quorum", "any-proposer"},
}

// lawResult is a JSON result, or one row of a sweep.
type lawResult struct {
	Verdict      string
	Mark         string
	Reservations reservation.List
	Runs         []lawResult
}

// TestNoCommandHoldsForARefutedEdit tests the seventh law of docs/design.md. Without MCHECK_FULL, it takes a sample.
func TestNoCommandHoldsForARefutedEdit(t *testing.T) {
	slowtest.Skip(t)
	var cases [][2]string // the edit and the command
	for _, model := range []string{"raft", "paxos", "twopc", "pbft"} {
		for _, name := range refutedEdits[model] {
			for _, args := range largerCommands[model] {
				cases = append(cases, [2]string{name, args})
			}
		}
	}
	if os.Getenv("MCHECK_FULL") == "" {
		random := rand.New(rand.NewPCG(1, 7))
		random.Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
		cases = append(cases[:4], [2]string{"longer-log", "--nodes 5 --down 2"}) // the README's edit
		cases = append(cases, [2]string{"twopc-three-prepared", lawReport})
	}
	cases = slices.DeleteFunc(cases, func(c [2]string) bool { return !affected(t, c[0]) })
	var names []string
	for _, c := range cases {
		names = append(names, c[0])
	}
	slices.Sort(names)
	for names := range slices.Chunk(slices.Compact(names), perProgram) {
		program := build(t, filepath.Join(cmp.Or(*keep, t.TempDir()), "law-"+names[0]), names)
		for _, c := range cases {
			if slices.Contains(names, c[0]) {
				t.Run(c[0]+" "+c[1], func(t *testing.T) { expectNoPlainHolds(t, program, c[0], c[1]) })
			}
		}
	}
}

func expectNoPlainHolds(t *testing.T, program, name, args string) {
	t.Helper()
	// If the run does not stretch, the search of a large cluster may not end. A limit must not hide the run either.
	args = strings.Replace(args, "DIR", t.TempDir(), 1) + " --json --quiet --max-states 1500000"
	out, failure := exec.CommandContext(t.Context(), program, append([]string{name}, strings.Fields(args)...)...).Output()
	var result lawResult
	if err := json.Unmarshal(out, &result); err != nil {
		t.Fatalf("%v, %v:\n%s", failure, err, out)
	}
	rows := result.Runs
	if rows == nil {
		rows = []lawResult{result}
	}
	for _, r := range rows {
		marksOtherSize := r.Reservations.Has(reservation.EditFailsElsewhere) && r.Mark != ""
		if r.Verdict != "violated" || marksOtherSize {
			t.Errorf("got %+v; want a violation, which marks a row only if it has that size", r)
		}
	}
}
