package hashring_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/hashring"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config() spec.Model[hashring.State] {
	return hashring.Config{Nodes: spec.NewDomain[hashring.Node](4), Copies: 2, Changes: 2}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(), "HashRing.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &hashring.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &hashring.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &hashring.Protocol, "HashRing.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &hashring.Protocol) }
