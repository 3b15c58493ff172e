package lab

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// A violation that nothing explains quotes how the servers came to it, as possible causes.
func TestCandidates(t *testing.T) {
	p := &Program{module: t.TempDir()}
	writeFile(t, filepath.Join(p.module, "raft.go"), "log = x\ncommitIndex = x\nrole = x\nsend\n")
	var applies, leads recording
	for node, command := range []string{"a", "b"} {
		applies.set(node, "", "0", "0 0 0")
		stores, commits := applies.set(node, "1:"+command, "0", "0 0 0"), applies.set(node, "1:"+command, "1", "0 0 0")
		applies.Run[stores].Site, applies.Run[commits].Site = "raft.go:1", "raft.go:2"
		applies.Run[stores].At, applies.Run[commits].At = 1, 1
	}
	applies.disagree(1, "a", "b")
	leads.state("1", "0", "1")
	leads.state("1", "0", "2")
	first, second := leads.add(simnet.Sent, 0, 1, nil), leads.add(simnet.Sent, 1, 2, nil)
	leads.Run[1].Site, leads.Run[first].Site, leads.Run[second].Site = "raft.go:3", "raft.go:4", "raft.go:4"
	leads.Verdict.Violations = []figure2.Finding{{Mistake: figure2.ElectionSafety, At: second, Because: []int{first}}}
	for want, r := range map[string]*recording{"raft.go:1 raft.go:2": &applies, "raft.go:3 raft.go:4": &leads} {
		var got []string
		for _, q := range p.blame(&r.Failure) {
			if got = append(got, q.Place); !strings.HasPrefix(q.What, "possible cause: ") {
				t.Errorf("%q is stated as a fact", q.What)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%v is quoted, expected %s", got, want)
		}
	}
}

// A snapshot is blamed for a command at the wrong index only if the log keeps a command that it covers.
func TestKeptCoveredEntry(t *testing.T) {
	for log, blamed := range map[string]bool{"1:a": true, "": false} {
		var r recording
		set := func(log, covered string) int {
			return r.add(simnet.Effect, 1, 0, figure2.Variables{
				{Name: "log", Slice: true, Items: strings.Fields(log)}, {Name: "lastIncludedIndex", Text: covered},
			})
		}
		r.add(simnet.Effect, 0, 0, figure2.Proposed{Index: 1, Term: 1, Command: "a"})
		r.add(simnet.Effect, 0, 0, figure2.Proposed{Index: 3, Term: 1, Command: "c"})
		set("1:a", "0")
		installs := set("1:a", "2")
		r.Run[installs].At = 1
		set(log, "2")
		r.disagree(3, "c", "a")
		if got := positions(misplaced(r.Run, r.Verdict.Violations[0])); slices.Equal(got, []int{installs}) != blamed {
			t.Errorf("with the log %q, events %v are blamed", log, got)
		}
	}
}

// A leader that starts an election without giving up its role does not count too few votes.
func TestLeaderStartsElection(t *testing.T) {
	var r recording
	r.state("1", "0", "1")
	r.state("1", "0", "2")
	r.add(simnet.Sent, 0, 1, figure2.AppendEntries{Term: 1})
	r.state("2", "0", "2")
	at := r.add(simnet.Sent, 0, 2, figure2.AppendEntries{Term: 2})
	r.Run[at-1].At, r.Run[at].At = 1, 1
	r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.NoMajority, At: at}}
	got := positions(confirm(&r.Failure))
	if d := r.Verdict.Departures[0]; d.Mistake != figure2.Unelected || !slices.Equal(got, []int{at - 1}) {
		t.Errorf("%+v, and events %v are blamed", d, got)
	}
}
