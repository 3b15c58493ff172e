package report_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/etcdraft"
	"github.com/mcheck/mcheck/models/mutex"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/ring"
	"github.com/mcheck/mcheck/models/shardkv"
	"github.com/mcheck/mcheck/models/twopc"
)

// prose returns the Markdown of a report without its emphasis and escapes.
func prose(files map[string][]byte) string {
	return strings.NewReplacer("*", "", `\`, "").Replace(string(files["report.md"]))
}

// The search stops at CommitNeedsAllPrepared after 4 steps, and the pages show a disagreement after 6.
func TestReportHasOneVerdict(t *testing.T) {
	files := saved(t, report.Subject{Entry: &twopc.Protocol, Short: true}, nil, "lost-vote")
	wantInTextFormats(t, files, true, "VIOLATED: TCConsistent, after 6 steps.")
	wantInTextFormats(t, files, false, "CommitNeedsAllPrepared", "shortest")
	verdict := func(findings []report.Finding) string {
		return findings[slices.IndexFunc(findings, func(f report.Finding) bool { return f.What == "verdict" })].Note
	}
	findings := wantOutcome(t, realVerifier(), files[report.EvidenceFile], report.Verified)
	const want = "VIOLATED (TCConsistent)"
	if first := findings[0].Note; !strings.HasPrefix(first, "claims "+want) || verdict(findings) != want+" confirmed" {
		t.Errorf("got %q and %q, want %s", first, verdict(findings), want)
	}

	var e map[string]any
	must(0, json.Unmarshal(files[report.EvidenceFile], &e))
	set(e, []string{"drawn", "violation", "property"}, "TypeOK")
	findings = wantOutcome(t, realVerifier(), must(json.Marshal(e)), report.Mismatch)
	if got := verdict(findings); got != "VIOLATED (TypeOK) was not confirmed" {
		t.Errorf("the verdict of a false drawn run is %q", got)
	}
}

func TestReportTellsCauseAndHarm(t *testing.T) {
	slowtest.Skip(t)
	for _, c := range []struct {
		entry *catalog.Entry
		bug   string
		want  []string
	}{
		{&ring.Protocol, ring.LateStart, []string{"Step 3 is the faulty step: n1 forwards", "n1 stands for election"}},
		{&mutex.Protocol, mutex.OldAcks, []string{"VIOLATED: Mutex, after 16 steps", "A clock advances only when"}},
		{&crdt.Protocol, crdt.OwnClock, []string{"r2.2 at time 2", "reads r2.2; the write has time 1"}},
		{&crdt.Protocol, crdt.TickOnMerge, []string{`but r2 stores "r1.1 at time 2"`}},
		{&paxos.Protocol, paxos.KeepFirstValue, []string{"a1 accepts v1 in ballot 2", "So a majority answers"}},
		{&paxos.Protocol, paxos.LearnMinority, []string{"Step 10, like step 5, is a faulty step: a3 accepts v2"}},
		{&paxos.Protocol, paxos.ForgetVote, []string{
			"a1 accepts v1 in ballot 0; a2 does the same.", "In the model without the bug.",
		}},
		{&etcdraft.Protocol, etcdraft.TwoPending, []string{"VIOLATED: ElectionSafety"}},
		{&raft.Protocol, raft.TruncateAlways, []string{"sends a heartbeat to s2", "the delayed message of step 7"}},
		{&shardkv.Protocol, shardkv.AnyConfig, []string{"In the correct protocol, the group ignores data"}},
		{&twopc.Protocol, "vote-before-log", []string{"Step 2 is the faulty step"}},
		{&pbft.Protocol, pbft.NoSequenceNumber, []string{"with votes from {r1, r2, r4} (r4's is for number 1)"}},
	} {
		t.Run(c.bug, func(t *testing.T) {
			text := prose(saved(t, report.Subject{Entry: c.entry.Current()}, nil, c.bug))
			for _, want := range c.want {
				if !strings.Contains(text, want) {
					t.Errorf("the report does not say %q:\n%s", want, text)
				}
			}
			for _, passage := range regexp.MustCompile(`(?m)^\(.\) .*`).FindAllString(text, -1) {
				for sentence := range strings.SplitSeq(passage, ". ") {
					if n := len(strings.Fields(sentence)); n > 60 {
						t.Errorf("%d words in %q", n, sentence)
					}
				}
			}
		})
	}
}
