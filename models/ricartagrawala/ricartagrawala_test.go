package ricartagrawala_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/ricartagrawala"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(processes, sequence int) spec.Model[ricartagrawala.State] {
	return ricartagrawala.Config{Processes: spec.NewDomain[ricartagrawala.Process](processes), MaxSequence: sequence}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 2), "RicartAgrawala.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &ricartagrawala.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &ricartagrawala.Protocol, nil) }

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &ricartagrawala.Protocol, "RicartAgrawala.tla")
}

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &ricartagrawala.Protocol) }
