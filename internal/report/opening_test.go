package report

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/excerpt"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/pdf"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

var mainModels = []*catalog.Entry{&raft.Protocol, &paxos.Protocol, &twopc.Protocol, &crdt.Protocol, &pbft.Protocol}

// Each property that a main model checks by default has a sketch, which cites only claims that its report contains.
func TestEveryPropertyHasASketch(t *testing.T) {
	for _, e := range mainModels {
		d := asIfSolved(t, e, nil)
		sketches, err := excerpt.ReadSketches(e.Proof)
		if err != nil {
			t.Fatal(err)
		}
		m, err := compile(e, d.subject.Constants, "")
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range m.Properties {
			if _, ok := sketches[p.Name]; !ok && p.Name != "TypeOK" && !p.OnRequest && p.Kind != machine.KindReachable {
				t.Errorf("%s: %s has no sketch", e.Name, p.Name)
			}
		}
		for property := range sketches {
			part := excerpt.For(d.writeUp, sketches, []string{property})
			if part == nil || excerpt.Headline(&part.Sketch) == "" || !strings.Contains(part.Sketch.Text, "\n\n") {
				t.Fatalf("%s, %s: want a claim and an argument; got %+v", e.Name, property, part)
			}
			cited := excerpt.Cited(part.Sketch.Text)
			if !slices.Contains(cited, part.Goals[0].Claim.Name) {
				t.Errorf("%s, %s: the sketch does not cite %s", e.Name, property, part.Goals[0].Title)
			}
			for _, name := range cited {
				isCited := func(s *proof.Section) bool { return s.Claim != nil && s.Claim.Name == name }
				if !slices.ContainsFunc(part.Sections, isCited) {
					t.Errorf("%s, %s: the excerpt lacks %s", e.Name, property, name)
				}
			}
		}
	}
}

func TestSketchFitsTheFirstPage(t *testing.T) {
	slowtest.Skip(t)
	for _, e := range mainModels {
		d := asIfSolved(t, e, nil)
		d.run = asIfHeld(t, e)
		d.files, d.Author = map[string][]byte{}, "A. Student"
		sketches, err := excerpt.ReadSketches(e.Proof)
		d.check(err)
		d.open(sketchTitle, d.writeUp.Sketch, mentioned(d.theoremSections(), d.writeUp.Sketch))
		wantOnePage(t, d, e.Name)
		for property := range sketches {
			part := excerpt.For(d.writeUp, sketches, []string{property})
			d.Sections = nil
			d.open(sketchTitle, &part.Sketch, part.Goals)
			wantOnePage(t, d, e.Name+"-"+property)
		}
	}
}

func TestSketchedTheoremFitsTheFirstPage(t *testing.T) {
	slowtest.Skip(t)
	needManyLemmas := []string{"epaxos, Theorem 7", "membership, Theorem 7", "vsr, Theorem 5"}
	for _, e := range models.All() {
		if e.Proof == nil {
			continue
		}
		writeUp, err := proof.Open(&e)
		if err != nil {
			t.Fatal(err)
		}
		d := &document{subject: Subject{Entry: &e}, writeUp: writeUp}
		if !d.onlySketched() {
			continue
		}
		for goals := range slices.Chunk(d.theoremSections(), 1) {
			d.Sections = nil
			d.open(sketchTitle, new(excerpt.Brief(writeUp, writeUp.Sketch, goals)), goals)
			name := e.Name + ", " + goals[0].Claim.Name
			if slices.Contains(needManyLemmas, name) {
				wantPages(t, d, name, 2)
			} else {
				wantOnePage(t, d, name)
			}
		}
	}
}

func TestTheFirstPageOfAProofHasTheAssumptions(t *testing.T) {
	slowtest.Skip(t)
	for _, e := range models.All() {
		if e.Proof == nil {
			continue
		}
		writeUp, err := proof.Open(&e)
		if err != nil {
			t.Fatal(err)
		}
		d := &document{run: asIfHeld(t, &e), writeUp: writeUp, files: map[string][]byte{}}
		d.subject.Entry, d.subject.Constants = display.SubjectOf(d.run)
		d.openWhole()
		wantOnePage(t, d, e.Name)
		page := ""
		for _, block := range d.Sections[0].Blocks {
			if paragraph, ok := block.(doc.Paragraph); ok {
				page += paragraph.Text.String()
			}
		}
		for _, text := range display.MainAssumptions(&e, d.subject.Constants) {
			if !strings.Contains(page, text) {
				t.Errorf("%s: the first page lacks %q", e.Name, text)
			}
		}
	}
}

// asIfHeld returns a run that holds at the default constants and has reached every witness that these allow, so that a
// first page has all that it may say about failures and assumptions.
func asIfHeld(t *testing.T, e *catalog.Entry) display.Run {
	t.Helper()
	at, err := e.Current().Constants(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	m, err := compile(e, at, "")
	if err != nil {
		t.Fatal(err)
	}
	r := &explorer.Result{Verdict: explorer.Holds}
	for _, p := range m.Properties {
		if p.Kind == machine.KindReachable && p.Required {
			r.Ledger.Witnesses = append(r.Ledger.Witnesses, explorer.Witness{Name: p.Name, Found: true})
		}
	}
	run, err := display.Describe(e, &search.Result{Result: r, Constants: at}, display.Setting{})
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func wantOnePage(t *testing.T, d *document, name string) {
	t.Helper()
	wantPages(t, d, name, 1)
}

func wantPages(t *testing.T, d *document, name string, want int) {
	t.Helper()
	content, err := pdf.Render(&d.Document, pdf.Regular)
	if d.check(err); d.err != nil {
		t.Fatal(d.err)
	}
	if n := bytes.Count(content, []byte("<</Type /Page\n")); n != want {
		t.Errorf("%s: the sketch has %d pages; want %d", name, n, want)
	}
}

func TestStatusClaimsOnlyWhatWasProved(t *testing.T) {
	status := func(d *document, property string) string {
		return d.status(excerpt.For(d.writeUp, nil, []string{property}).Goals).Text.String()
	}
	unsolved := asIfSolved(t, &raft.Protocol, nil)
	unsolved.subject.Proof = nil
	tested := asIfSolved(t, &twopc.Protocol, nil)
	result, err := proof.Check(t.Context(), &twopc.Protocol, proof.Options{Obligations: []string{"Termination"}})
	if err != nil {
		t.Fatal(err)
	}
	tested.subject.Proof = &Proved{Result: result}
	solved := asIfSolved(t, &raft.Protocol, nil)
	undecided := asIfSolved(t, &raft.Protocol, nil, "RaftProof", "RaftSafetyProof")
	selected := func(d *document, property string) string {
		own := *d
		own.subject.Options.Properties = []string{property}
		return status(&own, property)
	}
	for _, c := range []struct{ got, want string }{
		{
			selected(asIfSolved(t, &twopc.Protocol, nil), "CommitNeedsAllPrepared"),
			"The claim (CommitNeedsAllPrepared) is proved with Recovery = TRUE, for all sizes " +
				"(by an SMT solver, from the TLA+ module TwoPhaseRecoveryProof).",
		},
		{
			selected(asIfSolved(t, &twopc.Protocol, nil), "TCConsistent"),
			"The claim (TCConsistent) is proved for the protocol without crashes, and also with Recovery = TRUE, " +
				"for all sizes (by an SMT solver, from the TLA+ modules TwoPhaseProof and TwoPhaseRecoveryProof).",
		},
		{selected(undecided, "ElectionSafety"), "Theorem 3 is only argued."},
		{
			selected(asIfSolved(t, &pbft.Protocol, nil), "Agreement"),
			"Theorem 9 is proved for the voting rules, for all sizes (by an SMT solver, from the TLA+ module PBFTProof). " +
				"The solver's proof covers the voting rules, which say when a correct replica may accept, commit and " +
				"execute, without primaries and view-change messages. That PBFT obeys them is tested only for f = 1, " +
				"by module PBFTRules.",
		},
		{
			status(solved, "ElectionSafety"),
			"Theorem 3 is proved for all sizes (by an SMT solver, from the TLA+ modules RaftProof and RaftSafetyProof).",
		},
		{status(solved, "LeaderAppendOnly"), "Theorem 4 is only argued, but an SMT solver proved a part for all sizes."},
		{status(solved, "CommitIndexInLog"), "Lemma 11 is only argued, but an SMT solver proved a part for all sizes."},
		{status(undecided, "ElectionSafety"), "Theorem 3 is only argued."},
		{status(unsolved, "ElectionSafety"), "Theorem 3 is only argued."},
		{status(tested, "Termination"), "Theorem 3 is tested only at fixed sizes."},
	} {
		if !strings.HasSuffix(c.got, "no tool checks its reasoning. "+c.want) {
			t.Errorf("got %q; want %q", c.got, c.want)
		}
	}
}
