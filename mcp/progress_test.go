package mcp

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/multipaxos"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/paxoscommit"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/vsr"
)

func TestAllWaysAgreeOnProgress(t *testing.T) {
	oneDown := map[string]int{"down": 1}
	for name, c := range map[string]struct {
		entry *catalog.Entry
		inquiry
	}{
		"correct":             {polling.Entry(), inquiry{constants: oneDown}},
		"too many failures":   {polling.Entry(), inquiry{constants: map[string]int{"down": 2}, run: true, blocks: true}},
		"a bug of safety":     {polling.Entry(), inquiry{constants: oneDown, bug: polling.Retried, run: true}},
		"an edit that blocks": {polling.Copy(polling.Unanimous), inquiry{constants: oneDown, run: true, blocks: true}},
		"a harmless edit":     {polling.Copy(polling.Tidy), inquiry{constants: oneDown}},
	} {
		c.model = c.entry.Name
		program := &cli.Program{Models: []catalog.Entry{*c.entry, paxos.Protocol}}
		t.Run(name, func(t *testing.T) { doors{T: t, program: program, inquiry: c.inquiry}.compare() })
	}
}

// TestDownHidesNoBug asks for a sample of the bugs in every way, and checks all the others.
func TestDownHidesNoBug(t *testing.T) {
	slowtest.Skip(t)
	program := &cli.Program{Models: []catalog.Entry{
		raft.Protocol, paxos.Protocol, multipaxos.Protocol, paxoscommit.Protocol, vsr.Protocol,
	}}
	sample := []string{"raft/forget-vote", "raft/stale-response", "paxoscommit/commit-some"}
	for _, e := range program.Models {
		for _, bug := range e.Bugs {
			name := e.Name + "/" + bug.Name
			t.Run(name, func(t *testing.T) {
				asked := inquiry{model: e.Name, bug: bug.Name, constants: map[string]int{"down": 1}, run: true}
				d := doors{T: t, program: program, inquiry: asked}
				if slices.Contains(sample, name) {
					d.compare()
					d.compareSingleSearches()
				} else if out, status := d.command(append([]string{e.Name}, d.flags()...)...); status != 12 && status != 13 {
					t.Errorf("status %d, expected a violation: %s", status, out)
				}
			})
		}
	}
}

// compareSingleSearches asks for a bug of safety with the commands that stay at their constants.
func (d doors) compareSingleSearches() {
	if out, status := d.command(append([]string{"sweep", d.model}, d.flags()...)...); status != 12 {
		d.Errorf("sweep has status %d: %s", status, out)
	}
	dir := d.TempDir()
	d.command(append([]string{d.model, "--checkpoint", dir, "--max-states=10"}, d.flags()...)...)
	if out, status := d.command("resume", dir, "--max-states=1000000"); status != 12 {
		d.Errorf("resume has status %d: %s", status, out)
	}
}
