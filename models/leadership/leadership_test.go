package leadership_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/leadership"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(partial bool) spec.Model[leadership.State] {
	return leadership.Config{
		Servers: spec.NewDomain[leadership.Server](3), MaxTerm: 4, MaxLog: 1, Changes: 1, Partial: partial, Transfers: 1,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(false), "Leadership.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &leadership.Protocol) }

func TestLaws(t *testing.T) {
	spectest.Check(t, config(false))
	spectest.Check(t, config(true))
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &leadership.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &leadership.Protocol, "Leadership.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &leadership.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &leadership.Protocol, nil, map[string]int{"partial": 1})
}
