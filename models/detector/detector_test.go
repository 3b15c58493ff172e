package detector_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/detector"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestTable(t *testing.T) {
	modeltest.Table(t, detector.Config{Delay: 2}.Model(), "FailureDetector.tla")
}

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &detector.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, detector.Config{Delay: 3}.Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &detector.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &detector.Protocol, "FailureDetector.tla") }
