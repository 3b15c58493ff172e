package report

// This file presents, records and verifies the search for progress that has followed a search for safety.

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/lesson"
	"github.com/mcheck/mcheck/internal/show/pdf"
)

// ofProgress returns the subject of the search for progress alone.
func (s *Subject) ofProgress() *Subject {
	live := s.Live.Result
	return &Subject{
		Entry: s.Entry, Constants: live.Constants, Options: live.Options, Version: s.Version, Blind: s.Blind,
		Build: s.Build,
	}
}

// checkedProgress returns the search in which temporal properties hold under the model's premises, or nil.
func (d *document) checkedProgress() *display.Run {
	live := display.ProgressOf(d.run)
	if live == nil {
		live = &d.run
	}
	e, at := display.SubjectOf(*live)
	if d.run.Result.Verdict != explorer.Holds || display.Premises(*live) == nil || !e.Liveness.Stops(at.Values) {
		return nil
	}
	return live
}

// progresses composes the report of a protocol that makes progress although nodes stop, if no theorem of a
// written proof states that. Otherwise it reports false, and adds nothing.
func (d *document) progresses(ctx context.Context) bool {
	live := d.checkedProgress()
	mayHaveBug := d.run.Bug != "" || d.subject.Blind
	if live == nil || d.subject.ofVariant() || mayHaveBug || d.proofFault() != "" {
		return false
	}
	e, at := display.SubjectOf(*live)
	m, err := compile(e, at, "")
	if d.check(err); err != nil {
		return false
	}
	premises := search.PremisesOf(e, at)
	d.setTitle("at this size, it makes progress if "+premises.Condition(),
		"Checked on the model"+display.ConstantsInWords(e, at, *live))
	var claims []string
	for _, p := range m.Properties {
		if slices.Contains(display.HeldTemporal(*live), p.Name) {
			claims = append(claims, definition(p.Name, p.Doc))
		}
	}
	blocks := []doc.Block{
		labelled("Claim.", "If "+premises.Condition()+", every fair run of this size satisfies "+
			enumerated(display.HeldTemporal(*live))+". "+strings.Join(claims, " ")),
		labelled("Assumptions.", "The check assumes: "+strings.Join(premises.Assumes, "; ")+
			"; and that a step which stays possible is eventually taken."),
	}
	blocks = append(blocks, d.limits()...)
	if run := d.failover(); run != nil {
		blocks = d.withFailover(blocks, run)
	}
	d.add("claim", "The claim", blocks...)
	d.conclude("answer", slices.Concat(d.verdictBesideProof(), d.generality()))
	if d.subject.Short {
		return true
	}
	d.typicalRun(ctx)
	if d.proves() {
		d.sketch()
		d.writtenProof()
	}
	d.detail("proof", "Machine checks of the proof", d.proofChecks()...)
	d.detail("ledger", "Scope and assumptions", d.ledger())
	d.coverage()
	return true
}

// failover returns the model's run in which a node stops and the others make progress. It is nil unless the model
// has one, and nodes could stop in the check.
func (d *document) failover() *explorer.Behaviour {
	e, at := d.subject.Entry, d.subject.Constants
	if live := d.subject.Live; live != nil {
		at = live.Result.Constants
	}
	if !e.Liveness.Stops(at.Values) || e.Liveness.Failover == nil {
		return nil
	}
	return lesson.Given(e, at, e.Liveness.Failover(at))
}

const failoverCaption = "A failover: the nodes that keep running make progress. " +
	"This example may exceed the checked bounds."

// withFailover draws the states of a failover into a sketch of progress, after its claim and its assumptions.
func (d *document) withFailover(sketch []doc.Block, v *explorer.Behaviour) []doc.Block {
	const claimParagraphs = 2
	options := figure.Options{Unfinished: true, MaxHeight: pdf.MaxFigureHeight}
	states := d.drawn("states", failoverCaption, figure.Panels(v, options)...)
	return slices.Insert(sketch, min(claimParagraphs, len(sketch)), states...)
}

// checkedFailures says for which size and failures a claim of progress was checked. It is nil if no node could stop.
func (d *document) checkedFailures() []doc.Block {
	live := d.checkedProgress()
	if live == nil {
		return nil
	}
	e, at := display.SubjectOf(*live)
	return []doc.Block{labelled("Checked.", "A complete search confirms the claim for the model"+
		display.ConstantsInWords(e, at, *live)+". It assumes: "+strings.Join(search.PremisesOf(e, at).Assumes, "; ")+".")}
}

// failoverMessages adds the space-time diagram of a failover, and reports whether there is one.
func (d *document) failoverMessages() bool {
	v := d.failover()
	if v != nil {
		d.add("typical", "The messages of a failover", d.spaceTime(v, figure.Options{Unfinished: true}, failoverCaption)...)
	}
	return v != nil
}

// progressEvidence returns the evidence of the search for progress, or nil if there was none.
func (s *Subject) progressEvidence(ctx context.Context) (json.RawMessage, error) {
	if s.Live == nil {
		return nil, nil
	}
	return evidenceOf(ctx, *s.ofProgress(), s.Live.Result.Result)
}

// progress repeats the search for progress, if the report has one. The entry has all of the model's properties.
func (v *Verifier) progress(ctx context.Context, c *claim, entry *catalog.Entry) ([]Finding, error) {
	if c.Progress == nil {
		return nil, nil
	}
	const what = "progress"
	live, err := c.progressClaim(entry)
	if err != nil {
		c.progressOpen = true
		return []Finding{Finding{What: what}.wrong(c, what+": "+err.Error())}, nil
	}
	live.useRecordedProperties()
	f, err := v.run(ctx, live)
	f.What = what
	f.Note = search.Flags(entry, entries.Given(entry, live.constants)) + ": " + f.Note
	// The verdict needs both searches, so this one can only add to what the first has confirmed.
	c.progressOpen = !f.decisive || len(f.Wrong) > 0
	f.decisive = false
	for _, name := range live.checked {
		c.checked = including(c.checked, name)
	}
	return []Finding{f}, err
}

// progressClaim reads the evidence of the search for progress, and checks that it belongs to the claim.
func (c *claim) progressClaim(entry *catalog.Entry) (*claim, error) {
	live, err := readClaim(c.Progress)
	if err != nil {
		return nil, err
	}
	live.entry, live.changed, live.sameBuild = entry, c.changed, c.sameBuild
	if err := live.resolve(); err != nil {
		return nil, err
	}
	switch {
	case textAt(live.result, "model") != entry.Name || live.constants.Bug != c.constants.Bug:
		return nil, fmt.Errorf("it is about another model or bug than %s", c.command())
	case c.verdict() != explorer.Holds || live.verdict() != explorer.Holds:
		return nil, fmt.Errorf("the verdicts are %s and %s; expected both to hold", brief(c.verdict()), brief(live.verdict()))
	case live.heldTemporal() == nil:
		return nil, fmt.Errorf("%s checks no temporal property", live.command())
	}
	return live, nil
}

// heldTemporal names the temporal properties that are claimed to hold.
func (c *claim) heldTemporal() (names []string) {
	for _, t := range listAt(c.result, "ledger", "temporal") {
		if textAt(t, "verdict") == string(explorer.Holds) {
			names = append(names, pathElement(textAt(t, "name")))
		}
	}
	return names
}

// progressText returns the clause that states the claim of a search for progress, or "" if the report has none.
func (c *claim) progressText() string {
	if c.Progress == nil {
		return ""
	}
	live, err := c.progressClaim(c.entry)
	if err != nil { // Verifier.progress reports it
		return "; and progress"
	}
	return "; and progress (" + strings.Join(live.heldTemporal(), ", ") + ") for " + live.command()
}
