package cap_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/cap"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(keeps cap.Keeps) spec.Model[cap.State] {
	return cap.Config{Nodes: spec.NewDomain[cap.Node](3), Writes: 2, Keeps: keeps}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(cap.Consistency), "CAP.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &cap.Protocol) }

func TestLaws(t *testing.T) {
	for keeps, name := range cap.Choices {
		t.Run(name, func(t *testing.T) { spectest.Check(t, config(cap.Keeps(keeps))) })
	}
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &cap.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &cap.Protocol, "CAP.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &cap.Protocol) }
