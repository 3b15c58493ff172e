package ring_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/ring"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(nodes int) spec.Model[ring.State] {
	return ring.Config{Nodes: spec.NewDomain[ring.Node](nodes), AnyOrder: true}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2), "ChangRoberts.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &ring.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &ring.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &ring.Protocol, "ChangRoberts.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &ring.Protocol) }
