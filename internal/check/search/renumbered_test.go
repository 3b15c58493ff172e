package search

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/audit"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
)

// A difference here would make the progress of every edit undecided. The edits of internal/dev/edits test the converse.
func TestTheOriginalRulesDoNotDependOnNumbers(t *testing.T) {
	slowtest.Skip(t)
	for e, sizes := range map[*catalog.Entry][]values{
		&raft.Protocol: {
			{"down": 1}, {"down": 1, "late": 1}, {"down": 1, "crashes": 1}, {"nodes": 5, "down": 2},
			{"nodes": 2, "timers": int(raft.SettlingTimers)}, raft.Protocol.Liveness.Livelock.Values,
		},
		&paxos.Protocol: {{"down": 1}, {"proposers": 2}, {"proposers": 2, "elect": 1}},
	} {
		for _, given := range sizes {
			at, err := e.Current().Constants(given, "")
			if err != nil || variant.Build(e, at) == nil || variant.Build(e, at).Ranks == nil {
				t.Fatalf("%s has no ranks with %v: %v", e.Name, given, err)
			}
			if got := dependenceOnNumbers(t.Context(), e, at, audit.Renumbered); got != "" {
				t.Errorf("%s with %v: %s", e.Name, given, strings.SplitN(got, ",", 3)[1])
			}
		}
	}
}

func TestTheOriginalRulesDoNotDependOnHighNumbers(t *testing.T) {
	for _, e := range []*catalog.Entry{&raft.Protocol, &paxos.Protocol} {
		at, err := e.Constants(e.Liveness.Livelock.Values, "")
		if err != nil {
			t.Fatal(err)
		}
		if got := dependenceOnNumbers(t.Context(), e, at, audit.Climbing); got != "" {
			t.Errorf("%s: %s", e.Name, got)
		}
	}
}
