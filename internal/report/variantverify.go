package report

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/prune"
	"github.com/mcheck/mcheck/spec"
)

// changesField lists, in the evidence's result, the changed lines of a copy. Earlier releases ignore it there.
const changesField = "changes"

// withChanges adds the changed lines, if they are known, to a JSON object that has fields.
func withChanges(object []byte, s *Subject) ([]byte, error) {
	files := variant.Of(s.Entry)
	if files == nil || s.Blind {
		return object, nil
	}
	changes, err := json.Marshal(append([]variant.Change{}, files.Changes...))
	open := bytes.TrimSuffix(bytes.TrimSpace(object), []byte("}"))
	if how := s.moduleDifference(); how != "" {
		quoted, _ := json.Marshal(how) // of a string
		open = fmt.Appendf(open, ",%q:%s", differenceField, quoted)
	}
	return fmt.Appendf(open, ",%q:%s}", changesField, changes), err
}

// changes compares the changed lines of a report with those of the program, and lists them for the grader.
func (v *Verifier) changes(ctx context.Context, c *claim) []Finding {
	files := variant.Of(c.entry)
	if files == nil || c.Hidden != "" {
		return nil
	}
	source, known := copiedFrom(c.entry)
	f := Finding{What: "changed lines", Note: "the report lists every difference from " + source}
	compare := func(changes []variant.Change) []string {
		raw, _ := json.Marshal(append([]variant.Change{}, changes...)) // of strings and numbers
		now, _ := tree(raw)
		now = withoutLaterFields(changesField, c.result[changesField], now, c.sameBuild)
		return differences("result."+changesField, c.result[changesField], now)
	}
	wrong := compare(files.Changes)
	if len(wrong) > 0 && c.predates(classedVerdictFormat) {
		wrong = compare(files.ChangesWithIgnored())
	}
	if len(wrong) > 0 {
		return []Finding{f.wrong(c, wrong...)}
	}
	for line := range strings.Lines(string(changedLines(files.Changes))) {
		if line[0] != ' ' && line[0] != '\n' {
			f.Remarks = append(f.Remarks, strings.TrimSpace(line))
		}
	}
	if c.verdict() == explorer.Holds && !v.Quick && variant.Assessable(c.entry) &&
		variant.OnlyRemoves(ctx, c.entry) != nil {
		f.Note += "; they only remove steps in the states that were compared"
	}
	if !known {
		f = f.skip("not confirmed: the copy's unedited files are not those that this version or an earlier release writes")
	}
	return append([]Finding{f}, c.moduleDifference()...)
}

// copiedFrom names the original of a copy, and reports whether the copy's unedited files are known to be that model's.
func copiedFrom(e *catalog.Entry) (source string, known bool) {
	if q := catalog.AskedOf(e); q != nil { // the original of a question has that question too
		e = q.Base
	}
	unedited := variant.Of(e).Unedited
	modules, _ := prune.Modules(e.Original) // without them, the files differ
	if fresh, err := fork.New(e.Original, e.Name, modules); err == nil && maps.Equal(fresh.Sources(), unedited) {
		return e.Original.Name, true
	}
	if release := fork.Release(e.Original.Name, e.Name, unedited); release != "" {
		return e.Original.Name + " of release " + release, true
	}
	return e.Original.Name, false
}

// useRecordedWitnesses makes a copy require the witnesses that the report's run required, since releases differ in
// that. It returns a finding if today's check requires one that the report has not reached.
func (c *claim) useRecordedWitnesses() []Finding {
	if !c.predates(declaredWorkFormat) {
		return nil
	}
	if variant.Of(c.entry) == nil || !variant.Assessable(c.entry) || c.recordedProperties() == nil {
		return nil
	}
	today := variant.Build(c.entry, c.constants)
	if today == nil { // the search reports the error
		return nil
	}
	required, reached := map[string]bool{}, map[string]bool{}
	for _, w := range listAt(c.result, "ledger", "witnesses") {
		required[textAt(w, "name")] = at(w, "required") == true
		reached[textAt(w, "name")] = at(w, "found") == true
	}
	whole, earlier := c.entry, *c.entry
	earlier.New = func(k catalog.Constants) (spec.Checkable, error) {
		model, err := whole.New(k)
		if err != nil {
			return nil, err
		}
		return witnessedModel{model, whole, required}, nil
	}
	var waived []string
	for _, p := range today.Properties {
		if p == nil || p.Kind != machine.KindReachable || p.OnRequest {
			continue
		}
		was, listed := required[p.Name]
		if !listed || was == p.Unmet {
			c.entry = &earlier
		}
		if !p.Unmet && !was && !reached[p.Name] && c.verdict() == explorer.Holds {
			waived = append(waived, p.Name)
		}
	}
	if waived == nil {
		return nil
	}
	return []Finding{Finding{What: "work"}.skip("not confirmed: today's check also requires the variant to reach " +
		strings.Join(waived, ", ") + ", and the report does not show that it does")}
}

// witnessedModel is a copy with the witnesses that a report lists, each with whether it was required.
type witnessedModel struct {
	spec.Checkable
	entry    *catalog.Entry
	required map[string]bool
}

// Untyped implements spec.Checkable.
func (w witnessedModel) Untyped() *machine.Model {
	m := *w.Checkable.Untyped()
	m.Properties = slices.Clone(m.Properties)
	for k, p := range m.Properties {
		if p == nil || p.Kind != machine.KindReachable {
			continue
		}
		required, listed := w.required[p.Name]
		m.Properties[k] = p.Copy()
		m.Properties[k].OnRequest = !listed
		if !p.Unmet || p.Needs == variant.Waiver(w.entry) { // otherwise it needs other constants
			m.Properties[k].Unmet = !required
		}
	}
	return &m
}
