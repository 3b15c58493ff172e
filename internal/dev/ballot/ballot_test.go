package ballot

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
)

// Three members have 27 tallies. Seven have a majority for the motion and seven against it, and each of these also
// occurs with its decision.
func TestStateCount(t *testing.T) {
	e := Entry(Edit{})
	c, err := e.Constants(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(c)
	if err != nil {
		t.Fatal(err)
	}
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{NoReduction: true})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != explorer.Holds || r.Distinct != 27+7+7 {
		t.Errorf("got %s with %d states, expected holds with 41", r.Verdict, r.Distinct)
	}
}
