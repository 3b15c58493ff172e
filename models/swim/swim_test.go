package swim_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/swim"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(members, losses int) spec.Model[swim.State] {
	return swim.Config{Members: spec.NewDomain[swim.Member](members), Losses: losses}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 1), "SWIM.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &swim.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 1)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &swim.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &swim.Protocol, "SWIMPaper.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &swim.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &swim.Protocol, map[string]int{"losses": 1})
}
