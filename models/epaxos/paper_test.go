package epaxos_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/epaxos"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestPaperTable(t *testing.T) { modeltest.Table(t, paperModel(), "EPaxosPaper.tla") }

func TestPaperLaws(t *testing.T) { spectest.Check(t, paperModel()) }

// check checks the model as the command line does, and returns the violated property or else the verdict.
func check(t *testing.T, given map[string]int, bug string) string {
	t.Helper()
	entry := epaxos.Protocol.Current()
	r := modeltest.Check(t, entry, modeltest.Constants(t, entry, given, bug), explorer.CheckOptions{})
	if v := r.Violation(); v != nil {
		return v.Property
	}
	return string(r.Verdict)
}

func paperModel() spec.Model[epaxos.PaperState] {
	return epaxos.Config{
		Commands: spec.NewDomain[epaxos.Command](2), Replicas: spec.NewDomain[epaxos.Replica](3), Reads: 2,
	}.PaperModel()
}

// TestSizes: the properties hold and the witnesses are found at the defaults, and with more replicas.
func TestSizes(t *testing.T) {
	slowtest.Skip(t)
	for _, given := range []map[string]int{
		nil, {"commands": 1, "recoveries": 0}, {"commands": 1, "recoveries": 1, "replicas": 5},
	} {
		if got := check(t, given, ""); got != "holds" {
			t.Errorf("%v: %s, want holds", given, got)
		}
	}
}

// TestFastMajorityBreaksAgreement: with a second command, the recovery that CommitRecoverable warns of commits other
// attributes.
func TestFastMajorityBreaksAgreement(t *testing.T) {
	entry := epaxos.Protocol.Current()
	c := modeltest.Constants(t, entry, map[string]int{"commands": 2}, epaxos.FastMajority)
	r := modeltest.Check(t, entry, c, explorer.CheckOptions{
		Properties: []string{"Agreement"},
		Options: explorer.Options{MaxStates: 1000, From: []string{
			"Propose(r1, c1)", "Propose(r2, c2)", "PreAccept(r3, c1, r1)", "PreAccept(r4, c1, r1)",
			"FastPath(r1, c1, {r1, r3, r4})", "Execute(r1, c1)", "Recover(r2, c1, {r2, r4, r5})",
			"PreAccept(r3, c1, r2)", "PreAccept(r4, c1, r2)", "SlowPath(r2, c1, {r2, r3, r4})",
			"Accept(r3, c1, r2)", "Accept(r4, c1, r2)",
		}},
	})
	if got, want := modeltest.Found(r), "violated: Agreement after 14 states"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}
