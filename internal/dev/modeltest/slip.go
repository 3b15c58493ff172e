package modeltest

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// Refutes checks the entry's model as that of an edited copy. Its default properties must hold under the unedited
// rules, and the given one must be the first to fail with the slip, apart from other supporting ones. The slip replaces
// the action of its name, if there is one, and is added otherwise.
func Refutes[S any](t *testing.T, entry *catalog.Entry, given map[string]int, property string, slip spec.Action[S]) {
	t.Helper()
	m := Model(t, entry, catalog.AsEdited(Constants(t, entry, given, ""))).(spec.Model[S])
	var opts explorer.CheckOptions
	check := func() *explorer.Result {
		r, err := explorer.Check(t.Context(), m, opts)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	if r := check(); r.Verdict != explorer.Holds {
		t.Errorf("with the unedited rules: %s", Found(r))
	}
	for _, p := range m.Untyped().Properties {
		if p.Name == property || !p.OnRequest && !p.Supporting && !p.Kind.Temporal() {
			opts.Properties = append(opts.Properties, p.Name)
		}
	}
	isReplaced := func(a spec.Action[S]) bool { return a.Name() == slip.Name() }
	m.Actions = append(slices.DeleteFunc(slices.Clone(m.Actions), isReplaced), slip)
	if r := check(); r.Violation() == nil || r.Violation().Property != property {
		t.Errorf("with the slip in %s: %s; want a violation of %s", slip.Name(), Found(r), property)
	}
}
