package swim_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/swim"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestPaperTable(t *testing.T) { modeltest.Table(t, paperModel(), "SWIMPaper.tla") }

func TestPaperLaws(t *testing.T) { spectest.Check(t, paperModel()) }

// check checks the model as the command line does, and returns the violated property or else the verdict.
func check(t *testing.T, given map[string]int, bug string) string {
	t.Helper()
	entry := swim.Protocol.Current()
	r := modeltest.Check(t, entry, modeltest.Constants(t, entry, given, bug), explorer.CheckOptions{})
	if v := r.Violation(); v != nil {
		return v.Property
	}
	return string(r.Verdict)
}

func paperModel() spec.Model[swim.PaperState] {
	return swim.Config{Members: spec.NewDomain[swim.Member](3), Losses: 1, Timeout: 1}.PaperModel()
}

// TestFalsePositive: a false death takes one failed probe to start the suspicion, and one for each count of the timer.
// Each costs one lost message if no other member can relay the ping.
func TestFalsePositive(t *testing.T) {
	slowtest.Skip(t)
	for members := 2; members <= 3; members++ {
		for suspicion := 1; suspicion <= 2; suspicion++ {
			for losses, want := range map[int]string{0: "holds", suspicion: "holds", suspicion + 1: "NoFalseDeath"} {
				given := map[string]int{"members": members, "suspicion": suspicion, "losses": losses}
				if got := check(t, given, ""); got != want {
					t.Errorf("%v: %s, want %s", given, got, want)
				}
			}
		}
	}
}

// TestRefutationIsNeeded: with real timers, a refutation that has no effect is a safety bug.
func TestRefutationIsNeeded(t *testing.T) {
	for _, bug := range []string{swim.SameIncarnation, swim.SilentRefutation} {
		if got := check(t, map[string]int{"variant": 1}, bug); got != "NoFalseDeath" {
			t.Errorf("%s: %s, want NoFalseDeath", bug, got)
		}
	}
}
