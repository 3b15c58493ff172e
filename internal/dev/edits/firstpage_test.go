package edits

import (
	"cmp"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// firstPages holds the flags of a report, and what page 1 of its PDF says, in that order.
var firstPages = map[string]command{
	"match-length": {"", 12, []string{
		"What the change breaks", "s1's matchIndex for s2 is 2", "commits entry 2", "becomes leader of term 2", "Outcome.",
	}, "votes only for a candidate"},
	"all-prepared": {"", 12, []string{
		"one participant commits and another aborts", "is the faulty step", "aborts on the coordinator's decision",
		"Outcome.",
	}, "several parts"},
	"ask-peer": {"", 3, []string{
		"no violation with 3 participants", "the edit is missing from the model", "What is new.", "RMAskPeer(r2)",
		"right after r1 commits", "Is it safe? No violation was found with 3 participants",
		"leads to no new state", "288 distinct states",
		"no participant commits while another aborts", "Does it make progress? Yes, at the same size",
		"eventually arrives", "Does the proof still apply? mcheck has not tested", "For safety, messages may be lost",
	}, "undecided"},
	"twopc-resume-voting": {"--proof none", 0, []string{
		"has another result if tmLog is init", "does not send Abort", "finds no decision in its log, and sends Abort",
		"In all, mcheck searched", "may still be unsafe",
	}, "Is it safe? Yes"},
	"threepc-all-precommitted": {"--proof none", 0, []string{
		"TerminateCommit only if some entry of coordinators[3].reports is committed", "decides to commit",
		"in which no entry of coordinators[3].reports is committed",
	}, "from false to true"},
	"mapreduce-backup": {"", 0, []string{
		"assigns map 1 to w2 if maps[1] is idle", "maps[1] is running", "right after the coordinator assigns map 1 to w1",
		"Is it safe? No violation was found", "Does it make progress? Yes", "Does the proof still apply? Yes, as far as",
		"Assumptions.",
	}, "task.kind"},
	"mapreduce-in-order": {"", 0, []string{
		"loses a step of Assign", "maps[1] is idle", "Is it safe? No violation was found", "only removes steps",
		"Does the proof still apply? Yes for safety",
	}, "new step"},
	"percolator-bypass": {"", 0, []string{
		"but the proof needs repair", "k2's lock is t1", "Is it safe? No violation was found", "Does it make progress? Yes",
		"Does the proof still apply? No, it needs repair. ReadsWait",
	}, "can still write"},
	"commit-quorum": {"", 12, []string{"in the commit phase of view 0", "What went wrong", "Outcome."}, "prepare phase"},
	"view-quorum": {"", 12, []string{
		"{r3, r4} form a committed certificate", "{r2} form a view-change quorum",
		"commits from {r1, r3, r4}", "view-changes from {r1, r2}", "Outcome.",
	}, "prepare phase"},
	"any-proposer": {"", 12, []string{"from Byzantine r2, not from the primary r1", "Outcome."}, "without receiving"},
	"two-reports": {"", 12, []string{
		"no request carried over", "reports x1 as prepared", "Outcome.",
	}, "without receiving"},
	"one-count": {"--type g-counter", 12, []string{
		"instead of", "faulty step", "r2 now stores", "Outcome.",
	}, "more changes"},

	"any-tombstone": {"", 12, []string{"tombstones {r1.1}", "Outcome."}, "An element is in the set if"},
	"unrecorded":    {"", 12, []string{"stored promise", "but its maxBal is -1", "Outcome."}, "takes part in no ballot"},
	"misreported": {"", 12, []string{
		"v1 with ballot 1, although it accepted it in ballot 0", "Outcome.",
	}, "not report"},
	// The logs are equal, but the requests understate them.
	"no-last-term": {"--proof none", 13, []string{
		"left without a working leader", "LastLogTerm: n.lastTerm()", "sends lastLogTerm 0 instead of 1",
		"the request claims a last term of 0", "the loop is repeated", "Why it never ends.",
	}, "more up to date"},
	"stops-at-two": {"--proof none", 13, []string{
		"s3 rejects s1's AppendEntries", "keeps its nextIndex[s3] at 2", "sets s1's nextIndex[s3] to 1",
		"recurs in every turn",
	}, "from exchange"},
	"five-replicas": {"--nodes 5 --views 1", 3, []string{"5 replicas, quorum 4"}, "quorum of 2f + 1"},
}

func TestFirstPages(t *testing.T) {
	slowtest.Skip(t)
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("pdftotext is not installed")
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(firstPages)), func(name string) bool { return !affected(t, name) })
	if len(names) == 0 {
		t.Skip("none of these models has changed")
	}
	program := build(t, filepath.Join(cmp.Or(*keep, t.TempDir()), "firstpages"), names)
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			want, dir := firstPages[name], t.TempDir()
			command{args: "report --out DIR " + want.args, status: want.status}.run(t, program, name, dir)
			pdf := filepath.Join(dir, "report.pdf")
			out, err := exec.CommandContext(t.Context(), "pdftotext", "-l", "1", pdf, "-").Output()
			if err != nil {
				t.Fatal(err)
			}
			page := strings.Join(strings.Fields(string(out)), " ") + " "
			rest := page
			if strings.Contains(rest, want.neverSay) {
				t.Errorf("did not expect %q in:\n%s", want.neverSay, page)
			}
			if strings.Contains(page, "What is new.") {
				expectEachAnswerOnce(t, page)
			}
			for _, text := range want.says {
				var found bool
				if _, rest, found = strings.Cut(rest, text); !found {
					t.Fatalf("%q is missing or out of order in:\n%s", text, page)
				}
			}
		})
	}
}

// expectEachAnswerOnce fails unless the first page of a correct edit has each answer once, and no other account.
func expectEachAnswerOnce(t *testing.T, page string) {
	t.Helper()
	_, body, _ := strings.Cut(page, "What is new.") // the title sums up the answers
	answers := []string{"Is it safe?", "Does it make progress?", "Does the proof still apply?", "distinct states"}
	for _, text := range answers {
		if n := strings.Count(body, text); n != 1 {
			t.Errorf("%q occurs %d times; expected once in:\n%s", text, n, page)
		}
	}
	for _, text := range []string{"no new state", "only removes steps", "needs repair", "no coordinator crashes"} {
		if n := strings.Count(body, text); n > 1 {
			t.Errorf("%q occurs %d times in:\n%s", text, n, page)
		}
	}
	for _, text := range []string{"Answer:", "HOLDS", "no violation", "not requested", "Explored:"} {
		if strings.Contains(body, text) {
			t.Errorf("%q belongs to another account of the result:\n%s", text, page)
		}
	}
}
