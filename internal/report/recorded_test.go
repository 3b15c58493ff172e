package report_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

// stricter is a model with a further invariant, which no state satisfies. It checks TypeOK only on request.
type stricter struct{ spec.Checkable }

func (s stricter) Untyped() *machine.Model {
	never := spec.Model[bool]{
		Properties: []spec.Property[bool]{spec.Invariant("Added", func(*bool) error { return errors.New("violated") })},
	}
	m := *s.Checkable.Untyped()
	m.Properties = slices.Concat(m.Properties, never.Untyped().Properties)
	for k, p := range m.Properties {
		if p.Name == "TypeOK" {
			m.Properties[k] = p.Copy()
			m.Properties[k].OnRequest = true
		}
	}
	return &m
}

// TestVerifyChecksRecordedProperties verifies released reports after their model has gained a property, a constant and
// other defaults.
func TestVerifyChecksRecordedProperties(t *testing.T) {
	e := twopc.Protocol
	e.Sources = fstest.MapFS{"model.go": {Data: []byte("changed")}}
	e.Params = append(slices.Clone(e.Params), catalog.Param{Name: "rewritten", Switch: true})
	e.Preferred = map[string]int{"rewritten": 1}
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Bool("rewritten") {
			return nil, errors.New("the report is about the earlier variant")
		}
		model, err := twopc.Protocol.New(c)
		return stricter{model}, err
	}
	for _, dir := range []string{"d54c5a79/reports/holds", "d95bc500/reports/holds", "d95bc500/reports/violated"} {
		v := realVerifier()
		v.Entries = []catalog.Entry{*e.Current()}
		findings := wantOutcome(t, v, released.Read(t, dir+"/evidence.json"), report.Verified)
		names := func(f report.Finding) bool { return strings.Contains(strings.Join(f.Remarks, ""), "them: Added") }
		if !slices.ContainsFunc(findings, names) {
			t.Errorf("%s: no remark names the property that was left out: %+v", dir, findings)
		}
	}
}
