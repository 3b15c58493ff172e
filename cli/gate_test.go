package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/ballot"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/spec"
)

const oneOutcome = "# One outcome\n\nINSTANCE: `vote --members 3`\n\n## Theorem 1 (OneOutcome)\n\n" +
	"No motion is both accepted and rejected.\n\nPROOF: Two majorities intersect.\n\n" +
	"CHECKED: `OneOutcome`: true in all 41 states of `vote --members 3`.\n\nALL SIZES: `VoteProof!OneOutcome`.\n"

func TestCommandsAgreeOnTheProofOfAnOwnModel(t *testing.T) {
	slowtest.Skip(t)
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("one.md", []byte(oneOutcome), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name          string
		edit          ballot.Edit
		status        int
		prove, report string
		earlierStatus int
		earlier       string
	}{
		{
			"same", ballot.Edit{}, 0, "PROVED: TypeOK, OneOutcome in module", "Proved for module VoteProof, for all sizes:",
			0, "proved again",
		},
		{
			"unsafe", ballot.Edit{Enough: func(k, n int) bool { return k >= (n+1)/2 }}, 12,
			"NOT PROVED: the Go model violates OneOutcome in vote --members 4", "OneOutcome",
			16, "violates OneOutcome",
		},
		{
			"encoded", ballot.Edit{Module: []string{"accepted", "carried"}}, 3,
			"UNKNOWN: only the specification is proved, and not the Go model",
			"Proved only for the TLA+ specification, for all sizes:", 0, "VERIFIED IN PART",
		},
	} {
		own := editedCopy{entry: ballot.Entry(test.edit)}
		own.expect(t, "prove --all-sizes", test.status, test.prove)
		if test.name == "encoded" { // the check holds, and the report says what is proved
			test.status = 0
		}
		own.expect(t, "report --write-up one.md --out "+test.name, test.status)
		text, err := os.ReadFile(filepath.Join(test.name, "report.md"))
		if err != nil {
			t.Fatal(err)
		}
		expectAll(t, string(text), test.report)
		if test.name != "same" && strings.Contains(string(text), "Proved for ") {
			t.Errorf("%s is marked as proved:\n%s", test.name, text)
		}
		var out strings.Builder
		status := Run(t.Context(), []string{"mine", "verify", test.name}, nil, &out, &out, own.entry)
		if status != 0 || strings.Contains(out.String(), "IN PART") {
			t.Errorf("verify %s: status %d\n%s", test.name, status, &out)
		}

		// Earlier releases treated such a model like a built-in one.
		unchecked := editedCopy{entry: builtin.Mark(own.entry)}
		unchecked.expect(t, "report --write-up one.md --out earlier-"+test.name, 0)
		own.expect(t, "verify earlier-"+test.name, test.earlierStatus, test.earlier)
	}
}

func TestMirrorOfTheOnlyModel(t *testing.T) {
	t.Chdir(t.TempDir())
	own := editedCopy{entry: ballot.Entry(ballot.Edit{})}
	if err := os.CopyFS(".", own.entry.Sources); err != nil {
		t.Fatal(err)
	}
	own.expect(t, "mirror", 0, "AGREE") // the configuration has only one line
	own.expect(t, "mirror --module Vote.tla", 0, "AGREE")
	own.expect(t, "mirror --strict --module Vote.tla", 0, "Every field has the same value")
}

func TestStrictMirrorComparesPayloads(t *testing.T) {
	type post struct {
		Count uint8
		Sent  [3]uint8 // by the number of the message
	}
	e := catalog.Single(spec.Model[post]{Name: "post", Init: spec.Only(post{}), Actions: []spec.Action[post]{
		spec.Do("Send", func(s *post) bool {
			if s.Count == 3 {
				return false
			}
			s.Sent[s.Count] = s.Count + 1
			s.Count++
			return true
		}),
	}})
	sent := map[string]string{"Sent": `[k \in 0..2 |-> IF k < count THEN (CHOOSE m \in msgs : m.seq = k).val ELSE 0]`}
	for _, test := range []struct {
		payload string
		fields  map[string]string
		status  int
		says    string
	}{
		{"count + 1", sent, 0, "Every field has the same value"},
		{"count + 2", sent, 15, "sent[0] Go: 1 TLA+: 2"},
		{"count + 2", nil, 0, "Not every field was compared"},
	} {
		e.TLA = &catalog.TLAModule{Module: "Post", Fields: test.fields, Files: fstest.MapFS{
			"Post.cfg": {Data: []byte("INIT Init NEXT Send")},
			"Post.tla": {Data: []byte("---- MODULE Post ----\nEXTENDS Naturals\nVARIABLES count, msgs\n" +
				"Init == count = 0 /\\ msgs = {}\nSend == count < 3 /\\ count' = count + 1 /\\ " +
				"msgs' = msgs \\cup {[seq |-> count, val |-> " + test.payload + "]}\n====\n")},
		}}
		own := editedCopy{entry: e}
		own.expect(t, "mirror", test.status)
		own.expect(t, "mirror --strict", test.status, test.says)
	}
}

// Two acceptors are a majority of three. The edit changes no step, and the properties differ only with five.
func TestCopyThatACheckRefutesIsNotProved(t *testing.T) {
	slowtest.Skip(t)
	c := copyOfModel(t, &paxos.Protocol)
	c.entry.New = func(k catalog.Constants) (spec.Checkable, error) {
		if k.Int("acceptors") >= 5 && k.Int("proposers") == 0 {
			k = k.WithBug(paxos.LearnMinority)
		}
		return paxos.Protocol.New(k)
	}
	c.replace(t, "actions.go", "\treturn c.quorums()\n", "\treturn quorum.Threshold(c.Acceptors, 2)\n")
	c.replace(t, "tla/Paxos.tla", "LearnQuorum == Quorum", `LearnQuorum == OfSize((Cardinality(Acceptor) + 1) \div 2)`)
	c.expect(t, "", 12, "--acceptors 5")
	c.expect(t, "prove --all-sizes", 12, "the Go model violates Agreement", "--acceptors 5")
}

// Theorem 2 is true of three members, which is the proof's only instance, and false of four.
func TestNothingStillHoldsOfAnUnsafeCopy(t *testing.T) {
	var out strings.Builder
	half := motion.Copy(motion.Edit{Passes: motion.Half})
	status := Run(t.Context(), []string{"mine", "prove"}, nil, &out, &out, *half)
	text := strings.Join(strings.Fields(out.String()), " ")
	expectAll(t, text, "VIOLATED Theorem 2: OneOutcome", "false Lemma 1: Backed", "--nodes 4")
	if status != 12 || strings.Contains(text, "still holds") {
		t.Errorf("status %d:\n%s", status, &out)
	}
}

// A motion that needs all votes is safe, but the module lets a majority decide.
func TestTitleNamesAnOwnModelThatDiffers(t *testing.T) {
	slowtest.Skip(t)
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("one.md", []byte(oneOutcome), 0o600); err != nil {
		t.Fatal(err)
	}
	own := editedCopy{entry: ballot.Entry(ballot.Edit{Enough: func(k, n int) bool { return k == n }})}
	var out strings.Builder
	Run(t.Context(), []string{"mine", "report", "--write-up", "one.md", "--out", "r"}, nil, &out, &out, own.entry)
	text, err := os.ReadFile(filepath.Join("r", "report.md"))
	if err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
	title, _, _ := strings.Cut(string(text), "\n")
	expectAll(t, title, "all checked properties hold, but the Go model differs from its specification")
}
