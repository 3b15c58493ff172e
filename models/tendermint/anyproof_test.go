package tendermint

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// TestAnyProofBreaksAccountability shows the limit of TestAnyProof: a correct process that releases its lock because
// of prevotes of the current round cannot be told from one that forgot the lock.
func TestAnyProofBreaksAccountability(t *testing.T) {
	slowtest.Skip(t)
	c := modeltest.Constants(t, &Protocol, map[string]int{"suspects": 1}, "")
	c.Bug = AnyProof
	r := modeltest.Check(t, &Protocol, c, explorer.CheckOptions{})
	if v := r.Violation(); v == nil || v.Property != "Innocence" {
		t.Errorf("%s, want a violation of Innocence", modeltest.Found(r))
	}
}
