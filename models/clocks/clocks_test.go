package clocks_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/clocks"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(processes, events int) spec.Model[clocks.State] {
	return clocks.Config{Processes: spec.NewDomain[clocks.Process](processes), Events: events, Time: 2}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 2), "LogicalClocks.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &clocks.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 3)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &clocks.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &clocks.Protocol, "LogicalClocks.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &clocks.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &clocks.Protocol, map[string]int{"events": 4})
}
