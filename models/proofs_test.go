package models_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// proved are the models that have a full proof. Every other write-up is a sketch.
var proved = []string{"crdt", "paxos", "pbft", "raft", "twopc"}

func sketched(e *catalog.Entry) bool { return e.Proof != nil && !slices.Contains(proved, e.Name) }

// TestProofsGolden: the steps of each written proof that a machine can check hold, and the
// write-up says what was found. With -update it is made to say so. Without MCHECK_FULL
// what takes long is believed.
func TestProofsGolden(t *testing.T) {
	slowtest.Skip(t)
	each(t, func(t *testing.T, e *catalog.Entry) {
		switch {
		case sketched(e):
			checkSketch(t, e, checkProof(t, e))
		case e.Proof != nil:
			checkProof(t, e)
		}
	})
}

func checkProof(t *testing.T, e *catalog.Entry) *proof.Result {
	t.Helper()
	r, err := proof.Check(context.Background(), e, proof.Options{Quick: os.Getenv("MCHECK_FULL") == ""})
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range r.Defects {
		t.Errorf("%s: %s", r.WriteUp, d)
	}
	for _, row := range r.Rows {
		if row.Verdict != proof.Holds {
			t.Errorf("%s, %s in %s: %s, %s", row.Step, row.Obligation, row.Scope, row.Verdict, row.Reason)
		}
	}
	if golden.Updating(t) {
		update(t, e, r)
		return r
	}
	for _, s := range r.Stale {
		t.Errorf("%s, %s: %s says %q, found was %q", s.Step, s.Obligation, r.WriteUp, s.Says, s.Found)
	}
	return r
}

// checkSketch checks that the run left nothing of a sketch to belief: each lemma was seen to hold in the correct model,
// and each bug was seen to violate a property of the lemma that its section names.
func checkSketch(t *testing.T, e *catalog.Entry, r *proof.Result) {
	t.Helper()
	d, err := proof.Open(e)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(strings.ToLower(d.Title+d.Intro), "sketch") {
		t.Errorf("%s does not call itself a sketch", r.WriteUp)
	}
	if d.Sketch == nil || !strings.Contains(d.Sketch.Text, "**Rules.**") {
		t.Errorf("%s does not state the rules of its protocol", r.WriteUp)
	}
	holds, broken := map[string][]string{}, map[string]bool{} // the properties by step, and the obligations
	for _, row := range r.Rows {
		switch {
		case row.Verdict != proof.Holds || row.Witness:
		case row.Claim == catalog.ClaimViolated:
			broken[row.Obligation] = true
		default:
			holds[row.Step] = append(holds[row.Step], row.Obligation)
		}
	}
	lemmas := 0
	for _, claim := range d.Claims {
		if strings.HasPrefix(claim.Name, "Lemma") {
			lemmas++
			if len(holds[claim.Name]) == 0 {
				t.Errorf("no property of %s was checked", claim.Name)
			}
		}
	}
	if lemmas < 3 || lemmas > 6 {
		t.Errorf("%s has %d lemmas; expected 3 to 6", r.WriteUp, lemmas)
	}
	for _, b := range d.Bugs { // checkProof has reported a bug without a section
		if !slices.ContainsFunc(holds[b.FailsAt], func(p string) bool { return broken[p+" under "+b.Bug] }) {
			t.Errorf("%s was not seen to break %s", b.Bug, b.FailsAt)
		}
	}
}

// update writes what was found into the write-up.
func update(t *testing.T, e *catalog.Entry, r *proof.Result) {
	t.Helper()
	d, err := proof.Open(e)
	if err != nil {
		t.Fatal(err)
	}
	golden.Compare(t, filepath.Join("..", "docs", "proofs", e.Proof.File), string(d.Compose(r.Found)))
}
