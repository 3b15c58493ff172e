package membership_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/membership"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(fromLeader, joint bool) spec.Model[membership.State] {
	return membership.Config{Servers: spec.NewDomain[membership.Server](3), MaxTerm: 2, MaxLog: 2, FromLeader: fromLeader, Joint: joint}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(false, false), "Membership.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &membership.Protocol) }

func TestLaws(t *testing.T) {
	spectest.Check(t, config(false, false))
	spectest.Check(t, config(true, true))
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &membership.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &membership.Protocol, "Membership.tla") }

// A row of spaces.txt shows that commit-old-term violates LeaderCompleteness.
func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &membership.Protocol, "LeaderCompleteness")
}

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &membership.Protocol, map[string]int{"nodes": 3}, map[string]int{"nodes": 3, "from-leader": 1},
		map[string]int{"nodes": 3, "log": 2, "joint": 1})
}
