package vsr_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/vsr"
	"github.com/mcheck/mcheck/spec/spectest"
)

var config = vsr.Config{Views: 2, Length: 1, Crashes: 1}

func TestTable(t *testing.T) { modeltest.Table(t, config.Model(), "VSR.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &vsr.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config.Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &vsr.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &vsr.Protocol, "VSR.tla", vsr.LoneViewChange) }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &vsr.Protocol) }

// TestLoneViewChange: a replica sends its log to the new primary when another one changes to the view, too. It could do so at once: what
// it has sent before a crash is ignored, whoever knew of the view.
func TestLoneViewChange(t *testing.T) { modeltest.Harmless(t, &vsr.Protocol, nil, vsr.LoneViewChange) }
