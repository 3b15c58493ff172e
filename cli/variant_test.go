package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/tla/prune"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

// editedCopy is a copy whose edit is made twice: in the text of its files, and in the compiled model.
type editedCopy struct {
	entry catalog.Entry
	files fstest.MapFS
}

func copyOfModel(t *testing.T, from *catalog.Entry) *editedCopy {
	t.Helper()
	modules, err := prune.Modules(from)
	if err != nil {
		t.Fatal(err)
	}
	written, err := fork.New(from, from.Name, modules)
	if err != nil {
		t.Fatal(err)
	}
	c := &editedCopy{entry: *from, files: fstest.MapFS{}}
	for name, text := range written.Files {
		c.files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	e := &c.entry
	e.Original, e.Sources, e.Symbol, e.Bugs, e.TLA, e.Correct = from, c.files, "", nil, nil, nil
	return c
}

// copyTwopc returns a copy in which the function edit has changed the model without failures.
func copyTwopc(t *testing.T, edit func(m *spec.Model[twopc.State], rms int)) *editedCopy {
	t.Helper()
	c := copyOfModel(t, &twopc.Protocol)
	edited := func(construct func(catalog.Constants) (spec.Checkable, error)) *catalog.Proof {
		return &catalog.Proof{New: func(k catalog.Constants) (spec.Checkable, error) {
			model, err := construct(k)
			if m, basic := model.(spec.Model[twopc.State]); basic && edit != nil {
				edit(&m, k.Int("rms"))
				return m, nil
			}
			return model, err
		}}
	}
	e := &c.entry
	e.New, e.Proof = edited(e.New).New, edited(e.Proof.New)
	if edit != nil {
		c.replace(t, "actions.go", "s.TMState = TMAborted", "s.TMState = edited")
	}
	return c
}

func (c *editedCopy) replace(t *testing.T, name, from, to string) {
	t.Helper()
	text := string(c.files[name].Data)
	if !strings.Contains(text, from) {
		t.Fatalf("%s lacks %q", name, from)
	}
	c.files[name].Data = []byte(strings.Replace(text, from, to, 1))
}

func (c *editedCopy) expect(t *testing.T, args string, status int, wanted ...string) {
	t.Helper()
	var out strings.Builder
	got := Run(t.Context(), strings.Fields("mine "+args), nil, &out, &out, c.entry)
	if got != status {
		t.Errorf("%q: status %d, want %d:\n%s", args, got, status, &out)
	}
	expectAll(t, out.String(), wanted...)
}

func expectAll(t *testing.T, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("expected %q in:\n%s", want, text)
		}
	}
}

// abortingIf replaces the guard of TMAbort. The guard may also change the state.
func abortingIf(guard func(s *twopc.State, rms int) bool) func(*spec.Model[twopc.State], int) {
	return func(m *spec.Model[twopc.State], rms int) {
		abort := spec.Do("TMAbort", func(s *twopc.State) bool {
			if !guard(s, rms) {
				return false
			}
			s.TMState, s.Msgs.Abort = twopc.TMAborted, true
			return true
		})
		for k, a := range m.Untyped().Actions {
			if a.Name == "TMAbort" {
				m.Actions[k] = abort
			}
		}
	}
}

var (
	abortsUnlessAllPrepared = abortingIf(func(s *twopc.State, rms int) bool {
		return s.TMState == twopc.TMInit && s.TMPrepared.Len() < rms
	})
	abortsLateWithFour = abortingIf(func(s *twopc.State, rms int) bool { return s.TMState == twopc.TMInit || rms == 4 })
	// This is harmless, but the lemma that a counted vote was sent is false.
	countsAllOnAbort = abortingIf(func(s *twopc.State, rms int) bool {
		for r := range spec.NewDomain[twopc.RM](rms).All() {
			if s.TMState == twopc.TMInit {
				s.TMPrepared.Add(r)
			}
		}
		return s.TMState == twopc.TMInit
	})
)

func TestVerdictAboutAnEdit(t *testing.T) {
	slowtest.Skip(t)
	copyTwopc(t, nil).expect(t, "", 0, "the edit is empty")
	copyTwopc(t, abortsUnlessAllPrepared).expect(t, "", 0, "only removes steps at these constants (compared in all",
		"progress no run blocks", "next mine prove")
	copyTwopc(t, abortsUnlessAllPrepared).expect(t, "--ledger", 0, "next size --rms 4")
	copyTwopc(t, abortsUnlessAllPrepared).expect(t, "--liveness=false", 0, "progress not checked")
	copyTwopc(t, countsAllOnAbort).expect(t, "", 0, "adds steps", ", and also adds r1 to tmPrepared")
	late := copyTwopc(t, abortsLateWithFour)
	late.expect(t, "--rms 3", 12, "mcheck chose --rms 4 to find this, since your size (--rms 3) holds")
	late.expect(t, "", 12, "mcheck chose --rms 4", "changes its decision from committed to aborted", "report --rms 4")
}

func TestChangedStepReceivesOnlyWhatWasSent(t *testing.T) {
	c := copyTwopc(t, func(m *spec.Model[twopc.State], rms int) {
		commit := func(s *twopc.State, r twopc.RM) bool { s.RMState.Set(r, twopc.Committed); return true }
		declared := func(_ *twopc.State, r twopc.RM) []spec.Envelope {
			return []spec.Envelope{{From: "TM", To: r.String(), Text: "Phantom"}}
		}
		m.Actions = append(m.Actions, spec.ForAll("Guess", spec.NewDomain[twopc.RM](rms).All(), commit).Receives(declared))
	})
	svg := filepath.Join(t.TempDir(), "run.svg")
	c.expect(t, "--picture space-time --svg "+svg, 12, "without receiving Phantom")
	if text, err := os.ReadFile(svg); err != nil || strings.Count(string(text), "Phantom") != 1 {
		t.Errorf("expected the message only in the sentence: %v\n%s", err, text)
	}
}

func TestOnlyWitnessesOfProgressStayRequired(t *testing.T) {
	slowtest.Skip(t)
	for name, status := range map[string]int{"Blocked": 0, "AllCommit": 14} {
		c := copyTwopc(t, nil)
		c.entry.New = func(k catalog.Constants) (spec.Checkable, error) {
			model, err := twopc.Protocol.New(k)
			if m, ok := model.(spec.Model[twopc.RecoveryState]); ok {
				for k, p := range m.Untyped().Properties {
					if p.Name == name {
						m.Properties[k] = spec.Reachable(name, func(*twopc.RecoveryState) bool { return false })
					}
				}
				return m, nil
			}
			return model, err
		}
		c.expect(t, "--rms 2 --coordinator-crashes 1", status, name)
	}
}

func TestInheritedProof(t *testing.T) {
	slowtest.Skip(t)
	copyTwopc(t, abortsUnlessAllPrepared).expect(t, "prove", 0, "still holds Theorem 2", "only removes steps",
		"not checked Lemma 7", "not checked Theorem 8") // which are about recovery
	copyTwopc(t, countsAllOnAbort).expect(t, "prove", 3, "needs repair Lemma 1", "state 1: CountedSent is violated",
		"CountedSent: the coordinator counts a participant", "run prove again: proof_induction.go:")
	// All instances of the proof have at most three RMs.
	copyTwopc(t, abortsLateWithFour).expect(t, "prove", 12, "The variant is not safe", "--rms 4")
}

func TestLemmasAreSearchedAfterAVariableIsAdded(t *testing.T) {
	slowtest.Skip(t)
	c := copyTwopc(t, countsAllOnAbort)
	other := twopc.Protocol
	other.New = visit(false, true).New // its state has other variables
	c.entry.Original = &other
	c.expect(t, "prove", 3, "needs repair Lemma 1", "still holds Theorem 2")
}

func TestOneSidedEditIsNotProved(t *testing.T) {
	slowtest.Skip(t)
	const prove, abort, guard = "prove --all-sizes", "\nTMAbort ==\n", "  /\\ tmPrepared # RM\n"
	c := copyTwopc(t, nil)
	c.replace(t, "tla/TwoPhase.tla", abort, abort+guard)
	c.expect(t, prove, 15, "but the Go model was not")

	c = copyTwopc(t, abortsLateWithFour)
	c.expect(t, prove, 15, "but its TLA+ module was not", "TMAbort (tla/TwoPhase.tla:")
	c.replace(t, "tla/TwoPhase.tla", abort, abort+"  /\\ TRUE\n")
	c.expect(t, prove, 15, "differ in twopc --rms 4")

	// Both sides have the edit, but the rules that the proof restates do not.
	c = copyOfModel(t, &pbft.Protocol)
	c.entry.New = func(k catalog.Constants) (spec.Checkable, error) {
		return pbft.Protocol.New(k.WithBug(pbft.NoCommitPhase))
	}
	c.replace(t, "actions.go", "!c.committed(s, v, n, x)", "false")
	c.replace(t, "tla/PBFT.tla", `/\ Committed(v, n, x)`, "")
	c.expect(t, prove, 15, "as tla/PBFTProof.tla restates them")

	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("the rest needs z3")
	}
	c = copyTwopc(t, abortsUnlessAllPrepared)
	c.replace(t, "tla/TwoPhase.tla", abort, abort+guard)
	c.expect(t, prove, 0, "PROVED: TCConsistent")
}

// The edit changes only the contents of a message, which matters many steps later and with three acceptors.
func TestEditedMessageIsNotProved(t *testing.T) {
	slowtest.Skip(t)
	c := copyOfModel(t, &paxos.Protocol)
	c.entry.New = func(k catalog.Constants) (spec.Checkable, error) {
		model, err := paxos.Protocol.New(k)
		m, ok := model.(spec.Model[paxos.State])
		if !ok {
			return model, err
		}
		ballots := slices.Values([]paxos.Ballot{0, 1, 2, 3, 4}[:k.Int("ballots")])
		acceptors := spec.NewDomain[paxos.Acceptor](k.Int("acceptors")).All()
		promise := func(s *paxos.State, a paxos.Acceptor, b paxos.Ballot) bool {
			if !s.Msgs[b].Phase1a || b <= s.MaxBal.Get(a) {
				return false
			}
			s.MaxBal.Set(a, b)
			if report := s.Msgs[b].Phase1b.At(a); s.MaxVBal.Get(a) == paxos.NoBallot {
				report.NoVote = true
			} else {
				report.Votes[0].Add(s.MaxVal.Get(a))
			}
			return true
		}
		m.Actions[1] = spec.ForAll2("Phase1b", spec.Product(acceptors, ballots), promise)
		return m, nil
	}
	c.replace(t, "actions.go", "add(s.MaxVBal.Get(a), ", "add(min(s.MaxVBal.Get(a), 0), ")
	c.replace(t, "tla/Paxos.tla", "mbal |-> maxVBal[a]", "mbal |-> maxVBal[a] + 0")
	c.expect(t, "prove --all-sizes", 15, "The module cannot take the last step", ".phase1b[a")
	c.replace(t, "tla/Paxos.tla", "maxVBal[a] + 0", "IF maxVBal[a] > 0 THEN 0 ELSE maxVBal[a]")
	c.expect(t, "prove --all-sizes", 12, "the Go model violates Agreement")
}

func TestReportOfAVariant(t *testing.T) {
	slowtest.Skip(t)
	for _, test := range []struct {
		copy   *editedCopy
		status int
		wanted []string
	}{
		{copyTwopc(t, abortsLateWithFour), 12, []string{"the variant is not safe", "is false of the variant"}},
		{copyTwopc(t, countsAllOnAbort), 0, []string{
			"but the proof needs repair", "The proof needs repair here", "inherited from the original",
		}},
	} {
		c, dir := test.copy, t.TempDir()
		c.replace(t, "proof/argument.md", "-->", "-->\nMy own words")
		c.expect(t, "report --out "+dir, test.status)
		text, err := os.ReadFile(filepath.Join(dir, "report.md"))
		if err != nil {
			t.Fatal(err)
		}
		expectAll(t, string(text), append(test.wanted, "# A variant of", "+ s.TMState = edited", "My own words")...)
		c.expect(t, "verify "+dir, 0, "the report lists every difference from twopc")
		c.replace(t, "actions.go", "= edited", "= other")
		c.expect(t, "verify "+dir, 17, "result.changes")
	}
}

// The selected property holds, and only the report's further searches find the violation.
func TestReportBeginsWithTheVerdictOfItsPDF(t *testing.T) {
	slowtest.Skip(t)
	var out strings.Builder
	args := []string{"mine", "report", "--property", "TypeOK", "--short", "--out", t.TempDir()}
	status := Run(t.Context(), args, nil, &out, t.Output(), copyTwopc(t, abortsLateWithFour).entry)
	if status != 12 || !strings.HasPrefix(out.String(), "VIOLATED: ") || strings.Contains(out.String(), "HOLDS") {
		t.Errorf("status %d:\n%s", status, &out)
	}
	expectAll(t, out.String(), "--rms 4", "which does not expose this")
}

func TestSafeVariantThatBlocks(t *testing.T) {
	slowtest.Skip(t)
	// An RM that aborts on its own never votes, and the TM then waits forever.
	c, dir := copyTwopc(t, abortingIf(func(*twopc.State, int) bool { return false })), t.TempDir()
	c.expect(t, "prove", 13, "only removes steps", "can block")
	c.expect(t, "report --proof none --short --out "+dir, 13)
	text, err := os.ReadFile(filepath.Join(dir, "report.md"))
	if err != nil {
		t.Fatal(err)
	}
	expectAll(t, string(text), "a participant waits forever", "Why it never ends.",
		"continue: the coordinator decides to abort",
		"samples of sizes with rms ≤ 6", "An undecided coordinator can always abort")
}

func TestReportThatRequiredFewerWitnesses(t *testing.T) {
	slowtest.Skip(t)
	c, dir := copyTwopc(t, nil), t.TempDir()
	c.entry.Original = new(*c.entry.Original)
	c.entry.New = func(k catalog.Constants) (spec.Checkable, error) {
		model, err := twopc.Protocol.New(k)
		if m, ok := model.(spec.Model[twopc.State]); ok {
			m.Properties = append(m.Properties, spec.Reachable("Later", func(*twopc.State) bool { return false }).OnRequest())
			return m, nil
		}
		return model, err
	}
	c.expect(t, "report --rms 2 --proof none --short --out "+dir, 0)
	c.entry.Original.Work = []string{"Later"}
	c.expect(t, "--rms 2", 14, "Later")
	c.expect(t, "verify "+dir, 16, "NOT VERIFIED")

	file := filepath.Join(dir, "evidence.json")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	earlier := strings.Replace(string(text), input.EvidenceFormat, "mcheck evidence 3", 1)
	if err := os.WriteFile(file, []byte(earlier), 0o600); err != nil {
		t.Fatal(err)
	}
	removePDF(t, dir)
	c.expect(t, "verify "+dir, 0, "VERIFIED IN PART", "requires the variant to reach Later")
}

// removePDF lets a test edit the evidence of a report. The PDF would show that it was written with other evidence.
func removePDF(t *testing.T, dir string) {
	t.Helper()
	if err := os.Remove(filepath.Join(dir, "report.pdf")); err != nil {
		t.Fatal(err)
	}
}

func TestReportThatProvedOtherInstances(t *testing.T) {
	slowtest.Skip(t)
	c, dir := copyTwopc(t, countsAllOnAbort), t.TempDir()
	c.expect(t, "report --out "+dir, 0)
	file := filepath.Join(dir, "evidence.json")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	before, checks, _ := strings.Cut(string(text), `"checks"`)
	earlier := before + `"checks"` + strings.Replace(checks, `"instance": "`, `"instance": "earlier `, 1)
	if err := os.WriteFile(file, []byte(earlier), 0o600); err != nil {
		t.Fatal(err)
	}
	removePDF(t, dir)
	c.expect(t, "verify "+dir, 0, "VERIFIED IN PART", "does not choose the instances")
}

func TestReportOfTwoEditsThatDiffer(t *testing.T) {
	slowtest.Skip(t)
	for _, test := range []struct {
		copy   *editedCopy
		status int
		wanted []string
	}{
		{copyTwopc(t, abortsLateWithFour), 12, []string{"the Go model takes the step TMAbort"}},
		{copyTwopc(t, countsAllOnAbort), 0, []string{"no run violates these properties: TC", "after the new step TMAbort"}},
	} {
		c, dir := test.copy, t.TempDir()
		c.replace(t, "tla/TwoPhase.tla", "tmPrepared = RM", "RM = tmPrepared")
		c.expect(t, "report --out "+dir, test.status)
		text, err := os.ReadFile(filepath.Join(dir, "report.md"))
		if err != nil {
			t.Fatal(err)
		}
		expectAll(t, string(text), append(test.wanted, "RM = tmPrepared", "The answer is about the rule in Go")...)
		c.expect(t, "verify "+dir, 0, "the report says that Go and TLA+ differ")
	}
}

func TestReportOfAnAddedChoice(t *testing.T) {
	slowtest.Skip(t)
	c, dir := copyOfModel(t, &crdt.Protocol), t.TempDir()
	e := &c.entry
	e.Params, e.Proof = slices.Clone(e.Params), nil
	e.Params[0].Choices = slices.Concat(e.Params[0].Choices, []string{"tally"})
	e.New = func(k catalog.Constants) (spec.Checkable, error) { // the new type has the rules of the first
		return crdt.Protocol.New(k.With("type", k.Int("type")%len(crdt.Types)))
	}
	e.Network = func(k catalog.Constants) string { return crdt.Protocol.Network(k.With("type", 0)) }
	c.replace(t, "catalogue.go", "var Types = []Type{", "var Types = []Type{\n\ttally,")
	c.expect(t, "report --out "+dir, 0, "type = tally", "No proof of crdt covers the new --type tally")
	c.expect(t, "verify "+dir, 0, "lists every difference", "makes no claim about crdt.md")
}
