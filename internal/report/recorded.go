package report

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/question"
	"github.com/mcheck/mcheck/spec"
)

// recordedProperties names the properties and witnesses that the model had when the report was written. It returns nil
// if the report does not list them all, because its run selected some.
func (c *claim) recordedProperties() (names []string) {
	if c.Options.Properties != nil || c.Options.Show != "" {
		return nil
	}
	ledger := c.result["ledger"]
	for _, name := range slices.Concat(listAt(ledger, "properties"), listAt(ledger, "unchecked")) {
		names = append(names, textAt(name))
	}
	evaluated := listAt(c.result, "coverage", "evaluations")
	for _, item := range slices.Concat(listAt(ledger, "temporal"), listAt(ledger, "witnesses"), evaluated) {
		names = append(names, textAt(item, "name"))
	}
	return names
}

// useRecordedProperties makes a changed model check the properties that the report's run checked. It lists in c.added
// those that the model has gained since: one of them could end the repeated search earlier, or keep it from using a
// reduction.
func (c *claim) useRecordedProperties() {
	recorded := recordedModel{names: c.recordedProperties()}
	model, err := build(c.entry, c.constants)
	if !c.changed || recorded.names == nil || err != nil { // the search reports the error
		return
	}
	for _, p := range model.Untyped().Properties {
		if p == nil || p.OnRequest && slices.Contains(c.entry.Work, p.Name) { // no report lists such a witness
			continue
		}
		if !slices.Contains(recorded.names, p.Name) {
			c.added = append(c.added, p.Name)
		}
	}
	// A wrapper would hide the start and the story of a question from the search.
	if _, isQuestion := model.(entries.Questioned); isQuestion {
		c.entry = question.Omitting(c.entry, c.added)
		return
	}
	for _, name := range listAt(c.result, "ledger", "properties") {
		recorded.checked = append(recorded.checked, textAt(name))
	}
	whole, reduced := c.entry, *c.entry
	reduced.New = func(k catalog.Constants) (spec.Checkable, error) {
		model, err := whole.New(k)
		if err != nil || !maps.Equal(k.Values, c.constants.Values) { // the report lists the properties at its own only
			return model, err
		}
		return recordedModel{model, recorded.names, recorded.checked}, nil
	}
	c.entry = &reduced
}

// recordedModel is a model with only the named properties. Those in checked are checked without being requested.
type recordedModel struct {
	spec.Checkable
	names, checked []string
}

// Untyped implements spec.Checkable.
func (r recordedModel) Untyped() *machine.Model {
	m := *r.Checkable.Untyped()
	all := m.Properties
	m.Properties = nil
	for _, p := range all {
		if p != nil && p.OnRequest && slices.Contains(r.checked, p.Name) {
			p = p.Copy()
			p.OnRequest = false
		}
		if p == nil || slices.Contains(r.names, p.Name) { // compiling reports a nil property
			m.Properties = append(m.Properties, p)
		}
	}
	return &m
}
