package report_test

import (
	"bytes"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models/chain"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/ricartagrawala"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

func TestOwnModelIsIntroducedAndQuoted(t *testing.T) {
	e := catalog.Single(spec.Model[bool]{
		Name: "lamp", Doc: "a lamp with a switch", Init: spec.Only(false),
		Actions: []spec.Action[bool]{spec.Do("Flip", func(on *bool) bool { *on = !*on; return true })},
		Properties: []spec.Property[bool]{spec.Temporal("Lights", spec.LeadsTo(
			spec.Pred("it is dark", func(on *bool) bool { return !*on }),
			spec.Pred("it is lit", func(on *bool) bool { return *on })))},
	})
	files := savedRun(t, report.Subject{
		Entry: &e, Constants: must(e.Constants(nil, "")), Options: explorer.CheckOptions{Liveness: true}, Short: true,
	})
	for _, want := range []string{"a lamp with a switch.", "“it is dark” is true in state 0, but “it is lit” is never"} {
		if !bytes.Contains(files["report.md"], []byte(want)) {
			t.Errorf("the report lacks %q:\n%s", want, files["report.md"])
		}
	}
}

// A short report fits one page, and explains the violation without Go or temporal logic.
func TestShortReportIsPlain(t *testing.T) {
	slowtest.Skip(t)
	live := explorer.CheckOptions{Liveness: true}
	for _, c := range []struct {
		entry   *catalog.Entry
		bug     string
		options explorer.CheckOptions
		want    string
	}{
		{&twopc.Protocol, "vote-before-log", explorer.CheckOptions{}, "In the correct protocol, "},
		{&paxos.Protocol, "forget-vote", explorer.CheckOptions{}, "is the faulty step"},
		{&raft.Protocol, "no-log-check", explorer.CheckOptions{}, "Figure 3 of the protocol's paper"},
		{&chain.Protocol, "forget-version", explorer.CheckOptions{Properties: []string{"Linearizable"}}, "no node can take"},
		{&crdt.Protocol, "unfair-gossip", live, "no step is guaranteed ever to be taken"},
		{&ricartagrawala.Protocol, "own-first", live, "forever: a request is never granted"},
	} {
		s := report.Subject{Entry: c.entry, Constants: must(c.entry.Constants(nil, c.bug)), Options: c.options, Short: true}
		files := savedRun(t, s)
		if !bytes.Contains(files["report.md"], []byte(c.want)) {
			t.Errorf("%s: the report lacks %q", c.bug, c.want)
		}
		for _, name := range []string{"report.md", "sequence.svg"} {
			for _, jargon := range []string{"Model.Terminal", "Model.Fairness", "~>", "~&gt;", `~\>`} {
				if bytes.Contains(files[name], []byte(jargon)) {
					t.Errorf("%s: %s contains %q", c.bug, name, jargon)
				}
			}
		}
		if n := pageCount(files["report.pdf"]); n != 1 {
			t.Errorf("%s: the PDF has %d pages; want 1", c.bug, n)
		}
	}
}
