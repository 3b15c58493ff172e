package cli

import (
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/ballot"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// editEvidence writes the evidence of one report into a new directory, with a text replaced.
func editEvidence(t *testing.T, from, to, old, now string) {
	t.Helper()
	text := expectFile(t, filepath.Join(from, report.EvidenceFile), old)
	if err := os.Mkdir(to, 0o700); err != nil {
		t.Fatal(err)
	}
	edited := strings.Replace(text, old, now, 1)
	if err := os.WriteFile(filepath.Join(to, report.EvidenceFile), []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestReportsOfAClassShareTheirProof(t *testing.T) {
	withSolver(t)
	if err := os.WriteFile("one.md", []byte(oneOutcome), 0o600); err != nil {
		t.Fatal(err)
	}
	class := editedCopy{entry: builtin.Mark(ballot.Entry(ballot.Edit{}))}
	class.expect(t, "report --write-up one.md --out a", 0)
	class.expect(t, "report --write-up one.md --members 4 --out b", 0)
	editEvidence(t, "a", "same", `"format"`, `"format"`)
	editEvidence(t, "a", "forged", `"VoteProof!OneOutcome"`, `"VoteProof!Unanimous"`)

	verify := func(want int, dirs ...string) (loads int32, text string) {
		var count atomic.Int32
		var out strings.Builder
		p := Program{Models: []catalog.Entry{class.entry}, TLA: func(m string, o tlafiles.Options) (*catalog.Entry, error) {
			count.Add(1)
			return tla.Load(m, o)
		}}
		if status := p.Run(t.Context(), append([]string{"mine", "verify"}, dirs...), nil, &out, &out); status != want {
			t.Errorf("%v: status %d, want %d:\n%s", dirs, status, want, &out)
		}
		return count.Load(), out.String()
	}
	one, _ := verify(0, "a")
	all, text := verify(16, "a", "forged", "b", "same")
	expectAll(t, text, "a VERIFIED", "forged NOT VERIFIED", "b VERIFIED", "same VERIFIED", "1 of 4 reports failed")
	if one == 0 || all != one {
		t.Errorf("modules were loaded %d times for four reports, and %d times for one", all, one)
	}

	// Any other model might read its surroundings, which can change between two reports.
	class.entry = ballot.Entry(ballot.Edit{})
	class.expect(t, "report --write-up one.md --out c", 0)
	class.expect(t, "report --write-up one.md --members 4 --out d", 0)
	one, _ = verify(0, "c")
	if both, _ := verify(0, "c", "d"); both != 2*one {
		t.Errorf("an own model's modules were loaded %d times for two reports, and %d times for one", both, one)
	}
}

func TestTheTimeLimitIsForEachReport(t *testing.T) {
	slowtest.Skip(t)
	t.Chdir(t.TempDir())
	var stalls atomic.Bool
	own := editedCopy{entry: catalog.Entry{
		Name: "count", Params: []catalog.Param{{Name: "size", Min: 1, Max: 1000, Default: 1}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			step := spec.Do("Up", func(n *int) bool {
				if stalls.Load() && c.Int("size") > 1 {
					time.Sleep(50 * time.Millisecond)
				}
				*n = (*n + 1) % (c.Int("size") + 1)
				return true
			})
			holds := spec.Invariant("Always", func(*int) error { return nil })
			return spec.Model[int]{
				Name: "count", Init: spec.Only(0), Actions: []spec.Action[int]{step}, Properties: []spec.Property[int]{holds},
			}, nil
		},
	}}
	own.expect(t, "report --size 1000 --short --out slow", 0)
	own.expect(t, "report --short --out fast", 0)
	stalls.Store(true)
	own.expect(t, "verify slow fast --timeout 2s", 3, "slow NOT VERIFIED", "fast VERIFIED")
}
