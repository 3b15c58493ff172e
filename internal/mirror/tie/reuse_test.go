package tie_test

import (
	"sync"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/reuse"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/tla"
)

func TestOnlyAnAgreementIsReused(t *testing.T) {
	for verdict, e := range map[string]*catalog.Entry{"agree": toyEntry(nil), "differ": toyEntry(nil, longer)} {
		var memory sync.Map
		var session *reuse.Session
		for range 2 {
			session = &reuse.Session{Memory: &memory, Entry: e, Reads: true}
			expect(t, tie.Own(reuse.With(t.Context(), session), tla.Load, solved(e), ""), verdict)
		}
		if reused := session.Reused()[reuse.Comparisons] > 0; reused != (verdict == "agree") {
			t.Errorf("%s: reused %t", verdict, reused)
		}
	}
}
