package inherit

import (
	"testing"

	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/models/twopc"
)

// Theorem 4 says that two-phase commit blocks. Consistency with recovery relies on Lemma 7, but not on that theorem.
func TestLemmasOfSafetyAreBlamedFirst(t *testing.T) {
	d, err := proof.Open(&twopc.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	rows := safetyFirst(&twopc.Protocol, d, []proof.Row{{Step: "Theorem 4 ⟨1⟩2"}, {Step: "Lemma 7 ⟨1⟩2"}})
	if len(rows) != 2 || rows[0].Step != "Lemma 7 ⟨1⟩2" {
		t.Errorf("got %v, want the row of Lemma 7 first", rows)
	}
}
