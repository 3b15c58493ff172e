package bully_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/bully"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(processes int) spec.Model[bully.State] {
	return bully.Config{Processes: spec.NewDomain[bully.Process](processes), Crashes: 2, Recoveries: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2), "Bully.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &bully.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &bully.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &bully.Protocol, "Bully.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &bully.Protocol) }
