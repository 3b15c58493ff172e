package raft_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/models/raft"
)

// The bug refutes a reduction. Both certificates are large enough for the workers to divide them.
func TestCertificateDoesNotDependOnWorkers(t *testing.T) {
	for _, bug := range []string{"", raft.ForgetVote} {
		at := map[string]int{"nodes": 3, "terms": 2, "log": 2, "crashes": 0}
		if bug != "" {
			at = map[string]int{"nodes": 3, "terms": 1, "log": 2, "crashes": 1}
		}
		c, err := raft.Protocol.Constants(at, bug)
		if err != nil {
			t.Fatal(err)
		}
		certify := func(workers int) []explorer.ReductionStatus {
			o := explorer.CheckOptions{Certify: true, Properties: []string{}, Options: explorer.Options{Workers: workers}}
			r, err := search.Once(t.Context(), &raft.Protocol, c, o)
			if err != nil {
				t.Fatal(err)
			}
			return r.Ledger.Reductions
		}
		one, three := certify(1), certify(3)
		refuted := slices.ContainsFunc(one, func(s explorer.ReductionStatus) bool {
			return strings.HasPrefix(s.Basis, "refuted")
		})
		if pairs := one[0].Evidence.Pairs; refuted != (bug != "") || pairs < 2000 {
			t.Errorf("bug %q: refuted is %v, with %d pairs", bug, refuted, pairs)
		}
		if !reflect.DeepEqual(one, three) {
			t.Errorf("bug %q: one worker gives %v, and three give %v", bug, one, three)
		}
	}
}
