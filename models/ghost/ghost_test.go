package ghost_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/ghost"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestTable(t *testing.T) { modeltest.Table(t, ghost.Config{Faults: 1}.Model(), "GHOST.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &ghost.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, ghost.Config{Faults: 1}.Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &ghost.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &ghost.Protocol, "GHOST.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &ghost.Protocol) }
