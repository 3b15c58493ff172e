package cli

import (
	"bytes"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/models/twopc"
)

const solverNote = "a solver is proving the answer for all sizes"

// provedEarly returns two-phase commit, of which every search is long. Its tests share the solver's answers.
func provedEarly(t *testing.T) *lawSubject {
	t.Helper()
	slowtest.Skip(t)
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip(err)
	}
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	large, usual := search.LongInLargeCluster, search.LongInUsualCluster
	search.LongInLargeCluster, search.LongInUsualCluster = 2, 2
	t.Cleanup(func() { search.LongInLargeCluster, search.LongInUsualCluster = large, usual })
	return &lawSubject{entry: new(builtin.Mark(twopc.Protocol))}
}

// forTwoPhase translates lawOptions to two-phase commit.
var forTwoPhase = strings.NewReplacer(
	"--nodes=3", "--nodes=2", "--nodes=5", "--nodes=3", "--retries", "--false-suspicions", "--timed", "--recovery",
	"--down=2", "--property=TCommit", "--down", "--participant-crashes",
	"OneEach", "TCConsistent", "Finishes", "Termination", "CanFinish", "AllCommit",
	"--reach=done", "--reach=msgs.commit&&msgs.abort", "--invariant=TRUE", "--invariant=~(msgs.commit&&msgs.abort)",
	"=done", "=msgs.abort", "Vote", "TMCommit", "Stop", "RMPrepare", "n2", "r2",
)

// TestProofKeepsTheVerdictOfOptionPairs extends the laws to the proof that ends a long search. With a crash of the
// coordinator, Termination is violated, which no proof of safety may hide.
func TestProofKeepsTheVerdictOfOptionPairs(t *testing.T) {
	s := provedEarly(t)
	options := []string{"--property=AllCommit", "--invariant=tmState=init", "--reach=msgs.commit"}
	for _, o := range lawOptions {
		if o.args != "--thorough" { // it takes a minute, and TestWhatNeverGetsTheProof has it
			options = append(options, forTwoPhase.Replace(o.args))
		}
	}
	random, proved := rand.New(rand.NewPCG(1, 2)), 0
	for k, a := range options {
		for _, b := range options[:k] {
			// Only a pair that asks for two things needs both forms of the model.
			forms := []string{"--coordinator-crashes=0", "--coordinator-crashes=1"}
			if !asksSomething(a) || !asksSomething(b) {
				forms = forms[random.IntN(2):][:1]
			}
			for _, form := range forms {
				line := strings.Join([]string{"mcheck twopc", form, a, b}, " ")
				status, output := s.run(t, line)
				if !strings.Contains(output, solverNote) {
					continue
				}
				proved++
				searchStatus, searchOutput := s.run(t, line+" --proof=none")
				// A search calls an unreachable goal VIOLATED if other properties were checked beside it.
				sameWord := verdictWord(output) == verdictWord(searchOutput) || status == 14
				if status != searchStatus || !sameWord {
					t.Errorf("%s: status %d\n%s\nwithout the proof, status %d\n%s",
						line, status, output, searchStatus, searchOutput)
				}
			}
		}
	}
	if proved < 50 {
		t.Errorf("only %d pairs got the proof; want at least 50", proved)
	}
}

func asksSomething(option string) bool {
	return slices.ContainsFunc([]string{"--property", "--reach", "--invariant", "--show", "--liveness"},
		func(flag string) bool { return strings.HasPrefix(option, flag) })
}

func verdictWord(output string) string {
	word, _, _ := strings.Cut(lawHeadline.FindString(output), ":")
	return word
}

func TestWhichCommandsGetTheProof(t *testing.T) {
	s := provedEarly(t)
	writeUp := filepath.Join(t.TempDir(), "mine.md")
	if err := os.WriteFile(writeUp, []byte("Nobody commits before all have voted.\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const both = "rmState[r1]=committed&&rmState[r2]=aborted"
	for _, c := range []struct {
		line   string
		status int
		proved bool
	}{
		{"twopc --nodes 4", 0, true},
		{"report twopc --short --out=DIR --write-up " + writeUp, 0, true},
		{"twopc --property TCConsistent --reach " + both, 14, true},
		{"twopc --coordinator-crashes 1 --property Termination --invariant ~(" + both + ")", 13, false},
		{"twopc --coordinator-crashes 1 --participant-crashes 1 --recovery", 0, false}, // it lacks DecisionsStable
		{"twopc --proof none", 0, false},
		{"twopc --json", 0, false},
		{"twopc --junit " + filepath.Join(t.TempDir(), "junit.xml"), 0, false},
		{"twopc --ledger", 0, false},
		{"report twopc --blind --short --out=DIR", 0, false},
	} {
		status, output := s.run(t, "mcheck "+c.line)
		if notes := strings.Count(output, solverNote); status != c.status || (notes == 1) != c.proved || notes > 1 {
			t.Errorf("%s: status %d; want %d, and the proof: %t\n%s", c.line, status, c.status, c.proved, output)
		}
	}
}

func TestAPausedSearchShowsNoProgress(t *testing.T) {
	var stderr bytes.Buffer
	c := newCheck(&app{}, &catalog.Entry{}, false)
	watch := &searchWatch{}
	show := c.showOrAdvise(newProgress(&stderr, false), watch)
	watch.paused.Store(true)
	if show(explorer.Progress{Distinct: 7}); stderr.Len() > 0 {
		t.Errorf("during the proof, the search printed %q", &stderr)
	}
	watch.paused.Store(false)
	if show(explorer.Progress{Distinct: 7}); !strings.Contains(stderr.String(), "7 distinct") {
		t.Errorf("after the proof, the search printed %q", &stderr)
	}
}

func TestGrowthIsMentionedOnce(t *testing.T) {
	var stderr bytes.Buffer
	show := newCheck(&app{}, &catalog.Entry{}, false).showOrAdvise(newProgress(&stderr, false), &searchWatch{})
	for _, note := range []string{"", "acks has grown to 9", "acks has grown to 9", "", "acks has grown to 5"} {
		show(explorer.Progress{Growing: note})
	}
	const want = "note: this search may never end: acks has grown to 9\n"
	if text := stderr.String(); !strings.Contains(text, want) || strings.Count(text, "has grown") != 1 {
		t.Errorf("got %q, want one line %q", text, want)
	}
}
