package report_test

import (
	"bytes"
	"reflect"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	searches "github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/report"
)

// answerVerifier also repeats the further searches that an answer cites.
func answerVerifier() *report.Verifier {
	v := realVerifier()
	v.Check = searches.Once
	return v
}

// verifierWithNewConstant has models with one more constant. Its default is not 0, which is what a map gives for a name
// that it lacks.
func verifierWithNewConstant() *report.Verifier {
	v := answerVerifier()
	added := catalog.Param{Name: "added", Max: 3, Default: 2, Optional: true}
	for k := range v.Entries {
		v.Entries[k].Params = append(slices.Clone(v.Entries[k].Params), added)
	}
	return v
}

// Both answers cite larger sizes. If the partition begins later, the first is the same and the second differs.
func TestNewConstantChangesNoAnswer(t *testing.T) {
	for _, name := range []string{"partition-same", "partition-no"} {
		raw := released.Read(t, "6eec7609/reports/"+name+"/evidence.json")
		want := wantOutcome(t, answerVerifier(), raw, report.Verified)
		if got := wantOutcome(t, verifierWithNewConstant(), raw, report.Verified); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v\nwant %+v", name, got, want)
		}
	}
}

// A default fills only a gap: the search without the partition must still be at the report's own size.
func TestStatedConstantIsNotReplaced(t *testing.T) {
	raw := released.Read(t, "6eec7609/reports/partition-same/evidence.json")
	before, same, _ := bytes.Cut(raw, []byte(`"same"`))
	same = bytes.Replace(same, []byte(`"rms"`), []byte(`"added": 1, "rms"`), 1)
	wantOutcome(t, verifierWithNewConstant(), slices.Concat(before, []byte(`"same"`), same), report.Mismatch)
}
