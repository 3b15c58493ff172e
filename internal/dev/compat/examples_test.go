// Package compat tests that the programs of the manual keep compiling, and that the programs of earlier releases verify
// their reports.
package compat

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	// The programs import these, so a change in them must invalidate the cached result of this test.
	_ "github.com/mcheck/mcheck/checktest"
	_ "github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	_ "github.com/mcheck/mcheck/models"
	_ "github.com/mcheck/mcheck/replicated"
	_ "github.com/mcheck/mcheck/simnet"
)

// copiedRaft holds the Go files that "mcheck new myraft --from raft" wrote in release 09c773e6.
const copiedRaft = "./09c773e6/myraft"

// editedPaxos holds a copy of paxos from release 88116df6, in which an acceptor accepts only the ballot that it has
// promised. Its directory reports has what it wrote with that release.
const editedPaxos = "./88116df6/mypaxos"

// editedTwoPhase holds a copy of twopc from release 4e825de2, in which a participant aborts on its own only before the
// first vote. Its directory reports has what it wrote with that release.
const editedTwoPhase = "./4e825de2/mytwopc"

// provedTwoPhase holds a copy of twopc from release 88116df6, in which a participant that aborts sends a message. Its
// report also claims the proof of the form with crashes, which lacks the edit.
const provedTwoPhase = "./88116df6/provedtwopc"

// doubleVoting holds a copy of raft from release b0b143c2, in which a server may vote twice in a term. It lacks the
// constant down. Its directory reports has what it wrote with that release.
const doubleVoting = "./b0b143c2/myraft"

// enterModule changes to a new module that requires this tree. It has a directory for the programs of each release.
func enterModule(t *testing.T, releases ...string) {
	t.Helper()
	const mcheck = "github.com/mcheck/mcheck"
	root, err := filepath.Abs("../../..")
	must(t, err)
	t.Chdir(t.TempDir())
	for _, release := range releases {
		must(t, os.CopyFS(release, released.Files(t, release+"/programs")))
	}
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	must(t, err)
	must(t, os.WriteFile("go.sum", sums, 0o600))
	text, err := os.ReadFile(filepath.Join(root, "go.mod"))
	must(t, err)
	text = bytes.Replace(text, []byte(mcheck), []byte("programs"), 1)
	text = fmt.Appendf(text, "\nrequire %s v0.0.0\nreplace %[1]s => %q\n", mcheck, root)
	must(t, os.WriteFile("go.mod", text, 0o600))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestOverstatedProofAccusesNoOne(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "88116df6")
	run := []string{"run", "-ldflags=-s -w", provedTwoPhase, "verify", provedTwoPhase + "/reports/proved"}
	out, err := exec.CommandContext(t.Context(), "go", run...).CombinedOutput()
	text := string(out)
	if !strings.Contains(text, "not about the edit") || !strings.Contains(text, "exit status 3\n") {
		t.Errorf("%v\n%s", err, out)
	}
}

// Release b825f81d proved both programs for all sizes: a copy of twopc whose coordinator aborts only while a vote is
// missing, and a model that was written from scratch. Release b0b143c2 proved that model too, and a copy of paxos in
// which an acceptor accepts only the ballot that it has promised.
func TestReleasedProofsVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "b825f81d", "b0b143c2")
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip(err)
	}
	bin := t.TempDir() + string(filepath.Separator)
	build(t, bin, "./b825f81d/mytwopc", "./b825f81d/vote", "./b0b143c2/mypaxos")
	for _, program := range []string{"b825f81d/mytwopc", "b825f81d/vote", "b0b143c2/vote", "b0b143c2/mypaxos"} {
		report := program + "/reports/proved"
		out, err := exec.CommandContext(t.Context(), bin+filepath.Base(program), "verify", report).CombinedOutput()
		text := string(out)
		if err != nil || !strings.Contains(text, "proved again") || !strings.Contains(text, "\nVERIFIED\n") {
			t.Errorf("%s: %v\n%s", program, err, out)
		}
	}
}

func build(t *testing.T, dir string, programs ...string) {
	t.Helper()
	args := append([]string{"build", "-ldflags=-s -w", "-o", dir}, programs...)
	if out, err := exec.CommandContext(t.Context(), "go", args...).CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
}

// The original has gained a constant since the copy was made.
func TestOldCopyOnlyVerifies(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "b0b143c2")
	bin := t.TempDir() + string(filepath.Separator)
	build(t, bin, doubleVoting)
	wantRefusal(t, bin+"myraft", "--terms", "1", "--log", "0")
	out, err := exec.CommandContext(t.Context(), bin+"myraft", "verify", doubleVoting+"/reports/violated").CombinedOutput()
	if err != nil || !strings.Contains(string(out), "\nVERIFIED\n") {
		t.Errorf("verify: %v\n%s", err, out)
	}
}

// Release 87561458 wrote a copy of raft whose leader commits only what all servers have stored, and one of twopc whose
// coordinator aborts only while a vote is missing.
func TestReleasedReportsOfCopiesVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "87561458")
	const dir = "./87561458/"
	bin := t.TempDir() + string(filepath.Separator)
	build(t, bin, dir+"myraft", dir+"mytwopc")
	for _, c := range []struct{ program, report, want string }{
		{"myraft", "blocks", "VIOLATED (EventuallyCommitted) confirmed"}, // --terms 1 --log 1 --liveness
		{"myraft", "holds", "can block"},                                 // --terms 1 --log 1
		{"mytwopc", "proved", "proved again"},                            // --rms 2
	} {
		t.Run(c.report, func(t *testing.T) {
			verifyReport(t, bin+c.program, dir+c.program+"/reports/"+c.report, c.want)
		})
	}
}

// Release 46b9b1c0 wrote a copy of raft whose servers do not answer when they refuse a vote, one of twopc whose
// coordinator aborts only while a vote is missing, and the set of "mcheck new myset --crdt".
func TestReleasedReportsOfHarmlessEditsAndDataTypeVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "46b9b1c0")
	const dir = "./46b9b1c0/"
	bin := t.TempDir() + string(filepath.Separator)
	build(t, bin, dir+"myraft", dir+"mytwopc", dir+"myset")
	for _, c := range []struct{ program, report, want string }{
		{"myraft", "holds", "HOLDS confirmed"}, // --terms 1 --log 1
		{"myraft", "live", "and progress"},     // --terms 1 --log 1 --liveness
		{"mytwopc", "proved", "proved again"},  // --rms 2
		{"myset", "holds", "HOLDS confirmed"},  // --replicas 2 --updates 3
	} {
		t.Run(c.program+"/"+c.report, func(t *testing.T) {
			verifyReport(t, bin+c.program, dir+c.program+"/reports/"+c.report, c.want)
		})
	}
}

// Release 21337234 wrote six edited copies. Three of them violate only a lemma, or have a deadlock.
func TestReleasedReportsOfLemmasAndDeadlockVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "21337234")
	bin := t.TempDir() + string(filepath.Separator)
	const dir = "./21337234/"
	build(t, bin, dir+"myraft", dir+"mypaxos", dir+"mytwopc", dir+"mymutex", dir+"myricart", dir+"mythreepc")
	for _, c := range []struct{ program, report, want string }{
		{"myraft", "holds", corrected},          // --terms 1 --log 1; a function is extracted, which changes no step
		{"mypaxos", "holds", "HOLDS confirmed"}, // --ballots 2; acceptors send refusals
		{"mytwopc", "proved", "proved again"},   // --rms 2; the edit of the earlier releases
		{"mymutex", "lemma", "VIOLATED (AcksCurrent) confirmed"},
		{"myricart", "lemma", "VIOLATED (DefersLater) confirmed"},
		{"mythreepc", "deadlock", "VIOLATED (deadlock) confirmed"},
	} {
		t.Run(c.program, func(t *testing.T) {
			verifyReport(t, bin+c.program, dir+c.program+"/reports/"+c.report, c.want)
		})
	}
}

// Release 6eec7609 wrote three copies with the edits of the same names in 21337234.
func TestReleasedReportsWithThreeAnswersVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "6eec7609")
	bin := t.TempDir() + string(filepath.Separator)
	const dir = "./6eec7609/"
	build(t, bin, dir+"myraft", dir+"mytwopc", dir+"mymutex")
	for _, c := range []struct{ program, report, want string }{
		{"myraft", "holds", corrected},        // --terms 1 --log 1 --proof none
		{"mytwopc", "proved", "proved again"}, // --rms 2
		{"mymutex", "lemma", "needs repair"},  // --proof none
	} {
		t.Run(c.program, func(t *testing.T) {
			verifyReport(t, bin+c.program, dir+c.program+"/reports/"+c.report, c.want)
		})
	}
}

// The releases of one row wrote the same program for a template of "mcheck new", so only the first is built.
func TestReleasedReportsOfTemplatesVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, released.Since("21337234")...)
	for _, c := range []struct{ program, releases string }{
		{"mylock", "21337234 6eec7609 aa94685f 4d877989"},
		{"mycounter", "aa94685f"},
		{"mycounter", "4d877989"},
		{"myset", "aa94685f 4d877989"}, // --replicas 2 --updates 3
	} {
		releases := strings.Fields(c.releases)
		t.Run(releases[0]+"/"+c.program, func(t *testing.T) {
			bin, built := t.TempDir()+string(filepath.Separator), "./"+releases[0]+"/"+c.program
			build(t, bin, built)
			for _, release := range releases {
				dir := release + "/" + c.program
				if !maps.Equal(programFiles(t, dir), programFiles(t, built)) {
					t.Errorf("%s differs from %s, so it needs its own row", dir, built)
				}
				verifyReport(t, bin+c.program, dir+"/reports/holds", "HOLDS confirmed")
			}
		})
	}
}

// programFiles returns the files from which a template is built.
func programFiles(t *testing.T, dir string) map[string]string {
	entries, err := os.ReadDir(dir)
	must(t, err)
	files := map[string]string{}
	for _, entry := range entries {
		if name := entry.Name(); !entry.IsDir() && !strings.HasSuffix(name, "_test.go") {
			text, err := os.ReadFile(filepath.Join(dir, name))
			must(t, err)
			files[name] = string(text)
		}
	}
	return files
}

// Each of these releases wrote a copy of twopc with the edit of the earlier ones. Unlike an older copy, it still runs
// new checks.
func TestReleasedCopiesVerifyAndCheck(t *testing.T) {
	slowtest.Skip(t)
	for _, release := range released.Since("aa94685f") {
		t.Run(release, func(t *testing.T) {
			enterModule(t, release)
			bin, dir := t.TempDir()+string(filepath.Separator), "./"+release+"/mytwopc"
			build(t, bin, dir)
			out, err := exec.CommandContext(t.Context(), bin+"mytwopc", "--rms", "2", "--quiet").CombinedOutput()
			if err != nil || !strings.HasPrefix(string(out), "HOLDS") {
				t.Errorf("%v; want HOLDS\n%s", err, out)
			}
			verifyReport(t, bin+"mytwopc", dir+"/reports/proved", "proved again") // --rms 2
		})
	}
}

// corrected is what verify prints if it confirms a report's search, of which a check would be in doubt today.
const corrected = "\nCORRECTED: the report says HOLDS, but today it is INCOMPLETE"

// verifyReport expects a program to verify a report in full, and to print want. A report named proved needs a solver.
func verifyReport(t *testing.T, program, report, want string) {
	t.Helper()
	if _, err := exec.LookPath("z3"); err != nil && filepath.Base(report) == "proved" {
		t.Skip(err)
	}
	status, ending := 0, "\nVERIFIED\n"
	if strings.HasPrefix(want, corrected) {
		status, ending = 3, "as an earlier release wrote it"
	}
	cmd := exec.CommandContext(t.Context(), program, "verify", report)
	out, err := cmd.CombinedOutput()
	text := string(out)
	if cmd.ProcessState.ExitCode() != status || !strings.Contains(text, want) || !strings.Contains(text, ending) {
		t.Errorf("%v; want %q\n%s", err, want, out)
	}
}

// Release 46b9b1c0 knew no clocks, so its register holds, although it is now in doubt.
func TestReleasedReportsOfDataTypesVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "46b9b1c0")
	const dir = "./46b9b1c0/crdts"
	bin := t.TempDir() + string(filepath.Separator)
	build(t, bin, dir)
	verifyReport(t, bin+"crdts", dir+"/reports/register", corrected+": MergeCommutes is violated if clocks tie or lag")
	verifyReport(t, bin+"crdts", dir+"/reports/counter", "3 steps replayed")
}

func TestReportsOfTheFirstCopiesVerify(t *testing.T) {
	slowtest.Skip(t)
	enterModule(t, "09c773e6", "88116df6", "4e825de2")
	bin := t.TempDir()
	build(t, bin+string(filepath.Separator), copiedRaft, editedPaxos, editedTwoPhase)
	for _, c := range []struct{ program, report string }{
		{editedPaxos, "holds"}, {editedPaxos, "question"}, {editedTwoPhase, "holds"},
	} {
		dir := c.program + "/reports/" + c.report
		cmd := exec.CommandContext(t.Context(), filepath.Join(bin, filepath.Base(c.program)), "verify", dir)
		if out, err := cmd.CombinedOutput(); err != nil || strings.Contains(string(out), "IN PART") {
			t.Errorf("verify %s: %v\n%s", dir, err, out)
		}
	}
	// This copy is so old that it has not kept its unedited files.
	wantRefusal(t, filepath.Join(bin, "myraft"), "--nodes", "3", "--terms", "1", "--log", "1")
}

// wantRefusal expects an old copy of raft to run no check, and to say how it is created again.
func wantRefusal(t *testing.T, program string, args ...string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
	exit, _ := errors.AsType[*exec.ExitError](err)
	if exit == nil || exit.ExitCode() != 1 || !strings.Contains(string(out), "mcheck new NAME --from raft") {
		t.Errorf("%v; want status 1, and the command that recreates the copy\n%s", err, out)
	}
}
