package report

// This file records and verifies the run that a report draws, where that is not the trace of its search.

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/prove/inherit"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/lesson"
)

// drawnEvidence has the fields of a result that identify a counterexample. The model and the bug are the search's.
type drawnEvidence struct {
	Params    json.RawMessage `json:"params"`
	Violation json.RawMessage `json:"violation"`
}

func drawnEvidenceOf(run display.Run, v *explorer.Behaviour) (*drawnEvidence, error) {
	run.Result = new(*run.Result)
	run.Result.Violations = []*explorer.Behaviour{v}
	var b bytes.Buffer
	if err := display.JSON(&b, display.AsStored(run)); err != nil {
		return nil, err
	}
	e := &drawnEvidence{}
	return e, json.Unmarshal(b.Bytes(), e)
}

// drawnEvidence returns the counterexample that the document relies on, or nil if its search has it or there is none.
func (d *document) drawnEvidence() (*drawnEvidence, error) {
	if d.shown != nil {
		return d.shown.evidence, nil
	}
	found := d.subject.assessed
	if found == nil {
		return nil, nil
	}
	// The search of a copy holds, but the title may say "not safe" or "can block".
	b := found.Blocks
	if found.Answer == inherit.Unsafe {
		b = found.Broken
	}
	if b == nil || b.Result == nil {
		return nil, nil
	}
	run := display.Run{Result: b.Result, Constants: display.Constants(d.subject.Entry, b.Constants)}
	return drawnEvidenceOf(run, b.Result.Violation())
}

// claimsDrawnRun reports whether the title rests on the drawn run, and not on the search.
func (c *claim) claimsDrawnRun() bool { return c.Drawn != nil && c.verdict() == explorer.Holds }

// told returns the claim as the pages state it: with the property and the constants of the drawn run. It returns c if
// those are the search's.
func (c *claim) told() *claim {
	if c.Drawn == nil || c.verdict() != explorer.Violated {
		return c
	}
	own, err := c.atDrawnConstants()
	violation, _ := tree(c.Drawn.Violation)
	if err != nil || violation == nil { // drawnRun rejects it
		return c
	}
	own.result = maps.Clone(c.result)
	own.result["violation"] = violation
	if own.verdictText() == c.verdictText() && own.command() == c.command() {
		return c
	}
	return own
}

// drawnRun checks the drawn run at its own constants. It never confirms the search's verdict.
func (v *Verifier) drawnRun(ctx context.Context, c *claim) []Finding {
	if c.Drawn == nil {
		return nil
	}
	f := Finding{What: "drawn run", drawn: true}
	violation, _ := tree(c.Drawn.Violation) // replay rejects nil
	own, err := c.atDrawnConstants()
	if err != nil {
		return []Finding{f.wrong(c, "drawn.params: "+err.Error())}
	}
	if hasNoRun(violation) {
		f = v.neverReached(ctx, own, textAt(violation, "property"), f)
	} else {
		f = replay(own, violation, f)
	}
	f.decisive = false
	if !f.rechecked || len(f.Wrong) > 0 {
		return []Finding{f}
	}
	if isLasso(violation) {
		labels, _, _ := stepsOf(violation) // they were just replayed
		property, loop := textAt(violation, "property"), int(countAt(violation, "loop"))
		f.Note = fmt.Sprintf("%d steps replayed; the loop is fair and violates %s", len(labels)-1, pathElement(property))
		if !lesson.Refutes(ctx, own.entry, own.constants, property, labels[1:], loop) {
			f = f.skip("its steps were replayed, but it was not confirmed to be fair and to violate " + pathElement(property))
		}
	}
	other := maps.Clone(own.constants.Values)
	maps.DeleteFunc(other, func(name string, value int) bool { return c.constants.Values[name] == value })
	where := ""
	if len(other) > 0 {
		where = " with " + search.Flags(c.entry, other)
	}
	if c.claimsDrawnRun() && where != "" { // otherwise the first finding has these constants
		f.Note = strings.TrimSpace(where) + ", " + f.Note
	}
	if c.claimsDrawnRun() && !f.Skipped {
		f.Answer = []string{refutation(violation) + where}
	}
	return []Finding{f}
}

// refutation says what a counterexample shows of a copy, beginning with the words of the title.
func refutation(violation any) string {
	property := pathElement(textAt(violation, "property"))
	switch explorer.BehaviourKind(textAt(violation, "kind")) {
	case explorer.Safety:
		return "not safe: " + property + " is violated"
	case explorer.Deadlock:
		return "can block: there is a deadlock"
	case explorer.Unreachable:
		return "can block: no run reaches " + property
	}
	return "can block: " + property + " is violated"
}

// hasNoRun reports whether a violation is of a witness that is unreachable, which only a full search shows.
func hasNoRun(violation any) bool {
	return textAt(violation, "kind") == string(explorer.Unreachable) && len(listAt(violation, "trace")) == 0
}

// neverReached searches the claim's model again, and expects a witness to be unreachable.
func (v *Verifier) neverReached(ctx context.Context, c *claim, witness string, f Finding) Finding {
	if v.Quick {
		return f.skip("not re-checked with --quick")
	}
	r, err := v.Check(ctx, c.entry, c.constants, explorer.CheckOptions{})
	if err != nil || ctx.Err() != nil {
		f, _ = searchFailed(ctx, c, f, err) // the next search reports that ctx has ended
		return f
	}
	unreached := func(b *explorer.Behaviour) bool { return b.Kind == explorer.Unreachable && b.Property == witness }
	if !slices.ContainsFunc(r.Violations, unreached) {
		return f.wrong(c, "drawn.violation: the search does not show that "+brief(witness)+" is unreachable")
	}
	f.Note, f.rechecked = "searched again; no run reaches "+pathElement(witness), true
	return f
}

// atDrawnConstants returns a copy of the claim with the constants of the drawn run.
func (c *claim) atDrawnConstants() (*claim, error) {
	parsed, _ := tree(c.Drawn.Params) // nil if they are missing
	params, ok := parsed.(fields)
	if !ok {
		return nil, fmt.Errorf("found %s; expected an object", brief(parsed))
	}
	given := map[string]string{}
	for name, value := range params {
		given[name] = fmt.Sprint(value)
	}
	values, err := c.entry.Parse(given)
	if err != nil {
		return nil, err
	}
	own := *c
	own.constants, err = c.entry.Constants(values, c.constants.Bug)
	return &own, err
}
