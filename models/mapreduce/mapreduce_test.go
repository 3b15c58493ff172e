package mapreduce_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/mapreduce"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(workers, maps, reduces, crashes int) spec.Model[mapreduce.State] {
	return mapreduce.Config{Workers: spec.NewDomain[mapreduce.Worker](workers), Maps: maps, Reduces: reduces, Crashes: crashes}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 1, 1, 1), "MapReduce.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &mapreduce.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 1, 1, 1)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &mapreduce.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &mapreduce.Protocol, "MapReduce.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &mapreduce.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &mapreduce.Protocol, nil, map[string]int{"machines": 3, "maps": 1})
}
