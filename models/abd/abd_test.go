package abd_test

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/abd"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(writers, readQuorum, writeQuorum int) spec.Model[abd.State] {
	return abd.Config{
		Servers: spec.NewDomain[abd.Server](3), Writers: writers, Readers: 1, Writes: 1,
		ReadQuorum: readQuorum, WriteQuorum: writeQuorum,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(1, 2, 2), "ABD.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &abd.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &abd.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &abd.Protocol, "ABD.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &abd.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &abd.Protocol, map[string]int{"writers": 1, "writes": 2})
}

// TestQuorums: the register is linearizable if R + W > N, and only then.
func TestQuorums(t *testing.T) {
	for r, w := range spec.Product(spec.Range(1, 3), spec.Range(1, 3)) {
		t.Run(fmt.Sprintf("R=%d,W=%d", r, w), func(t *testing.T) {
			if model := config(1, r, w); r+w > 3 {
				checktest.Run(t, model)
			} else {
				checktest.Refute(t, model, "Linearizable")
			}
		})
	}
}

// TestOneWriter: a single writer knows its last stamp, and need not ask for it.
func TestOneWriter(t *testing.T) {
	modeltest.Harmless(t, &abd.Protocol, map[string]int{"writers": 1, "writes": 2}, abd.SkipQuery)
}
