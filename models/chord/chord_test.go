package chord_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/chord"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(changes int) spec.Model[chord.State] {
	return chord.Config{Nodes: spec.NewDomain[chord.Node](5), Base: 3, Changes: changes}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2), "Chord.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &chord.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &chord.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &chord.Protocol, "Chord.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &chord.Protocol) }
