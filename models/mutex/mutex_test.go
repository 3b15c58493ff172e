package mutex_test

import (
	"context"
	"os"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/mutex"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(processes, clock int) spec.Model[mutex.State] {
	return mutex.Config{Processes: spec.NewDomain[mutex.Process](processes), MaxClock: clock}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 2), "LamportMutex.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &mutex.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &mutex.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &mutex.Protocol, "LamportMutex.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &mutex.Protocol) }

// TestPublishedCount: the module in tlaplus/Examples bounds the clocks themselves, and its
// manifest says that it has 724,274 states then, in a depth of 61.
func TestPublishedCount(t *testing.T) {
	if os.Getenv("MCHECK_FULL") == "" {
		t.Skip("large: set MCHECK_FULL to run it")
	}
	m := config(3, mutex.MaxClock)
	m.Constraints = append(m.Constraints, spec.Constraint[mutex.State]{Name: "clock <= 6", Holds: func(s *mutex.State) bool {
		for p := range spec.NewDomain[mutex.Process](3).All() {
			if s.Processes.At(p).Clock > 6 {
				return false
			}
		}
		return true
	}})
	r, err := explorer.Check(context.Background(), m, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != explorer.Holds || r.Distinct != 724274 || r.Depth != 61 {
		t.Errorf("%s, %d states in a depth of %d", r.Verdict, r.Distinct, r.Depth)
	}
}
