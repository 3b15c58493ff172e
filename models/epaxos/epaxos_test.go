package epaxos_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/epaxos"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(commands int) spec.Model[epaxos.State] {
	return epaxos.Config{Commands: spec.NewDomain[epaxos.Command](commands), Recoveries: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2), "EPaxos.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &epaxos.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(1)) }

// TestBugs gives the first steps for the bugs that take a long search.
func TestBugs(t *testing.T) {
	modeltest.Bugs(t, &epaxos.Protocol, map[string][]string{
		epaxos.OneBallot: {"Propose(r1, c1)", "Propose(r2, c2)", "PreAccept(r3, c1, r1)", "FastPath(r1, c1, {r1, r3})"},
		epaxos.IndirectDeps: {
			"Propose(r2, c2)", "Propose(r3, c3)", "PreAccept(r1, c2, r2)",
			"Propose(r1, c1)", "PreAccept(r1, c3, r3)", "FastPath(r2, c2, {r1, r2})",
		},
		epaxos.NoSlowPath: {
			"Propose(r1, c1)", "Propose(r2, c2)", "PreAccept(r2, c1, r1)",
			"PreAccept(r3, c1, r1)", "PreAccept(r3, c2, r2)", "FastPath(r1, c1, {r1, r2, r3})",
		},
		epaxos.NoSeq: {
			"Propose(r2, c2)", "Propose(r3, c3)", "PreAccept(r3, c2, r2)",
			"FastPath(r2, c2, {r2, r3})", "Propose(r1, c1)", "PreAccept(r1, c3, r3)",
		},
	})
}

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &epaxos.Protocol, "EPaxosPaper.tla") }

// TestEveryPropertyFails exempts a violation that is too deep for its search. spaces.txt has two rows with it.
func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &epaxos.Protocol, "abstract Agreement")
}
