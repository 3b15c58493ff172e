package checktest

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/spec"
)

// MirrorOptions configures [Mirror]. The zero value suits a module with the same names and variables as the model.
type MirrorOptions struct {
	// Actions maps an action of the model to the operators that stand for it, if they have other names.
	Actions map[string][]string
	// ByName lists the actions whose arguments are not compared.
	ByName []string
	// IgnoreCounts accepts different numbers of distinct states, as when one side has a history variable.
	IgnoreCounts bool
	// IgnoreValues lists the variables whose values differ on purpose.
	IgnoreValues []string
}

// Mirror fails the test unless a model and its TLA+ module have the same steps in all reachable states, agree on the
// properties and the variables that both have, and have equally many states. The module's invariants must also be
// false where those of the model are. It uses no reductions, so keep the constants small.
//
//	module, err := tla.Model("Election.tla", tla.Options{})
//	if err != nil {
//		t.Fatal(err)
//	}
//	checktest.Mirror(t, model, module, checktest.MirrorOptions{})
func Mirror(t testing.TB, model, module spec.Checkable, opts MirrorOptions) {
	t.Helper()
	pair := mirror.Pair{Entry: entryOf(model), Module: entryOf(module), Actions: opts.Actions}
	compare(t, model, module, pair, mirror.Options{
		Actions: opts.Actions, ByName: opts.ByName, IgnoreCounts: opts.IgnoreCounts, IgnoreValues: opts.IgnoreValues,
	})
}

func entryOf(m spec.Checkable) *catalog.Entry {
	return &catalog.Entry{Name: m.Untyped().Name, New: func(catalog.Constants) (spec.Checkable, error) { return m, nil }}
}

// MirrorEntry is [Mirror] for the module that an entry declares. Both sides get the constants, which are completed as
// by Entry.Constants, and the bug. Pass tla.Load as load.
//
//	checktest.MirrorEntry(t, &entry, catalog.Constants{Values: map[string]int{"servers": 2}}, tla.Load)
func MirrorEntry(t testing.TB, entry *catalog.Entry, constants catalog.Constants, load tlafiles.Loader) {
	t.Helper()
	constants, err := entry.Constants(constants.Values, constants.Bug)
	if err != nil {
		t.Fatal(err)
	}
	model, err := entry.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	loaded, err := mirror.Load(load, entry, constants)
	if err != nil {
		t.Fatalf("%s\n%s", safe.Text(err.Error()), tlafiles.Excerpt(err))
	}
	module, err := loaded.New(catalog.Constants{})
	if err != nil {
		t.Fatal(err)
	}
	pair := mirror.Pair{Entry: entry, At: constants, Load: load}
	compare(t, model, module, pair, mirror.Options{}.Declared(entry, constants))
}

func compare(t testing.TB, model, module spec.Checkable, pair mirror.Pair, opts mirror.Options) {
	t.Helper()
	ctx := t.Context()
	if left := timeLeft(t); left > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, left)
		defer cancel()
	}
	opts.Values, opts.Converted = true, func(field string) bool { return opts.Converts(module, field) }
	r, err := mirror.Compare(ctx, model, module, opts)
	if err == nil {
		err = mirror.CompareInvariants(ctx, pair, r)
	}
	if _, ok := errors.AsType[*mirror.NameError](err); ok {
		t.Fatalf("%s; if only the names differ, map them in the field Actions", safe.Text(err.Error()))
	} else if err != nil {
		t.Fatalf("%s\n%s", safe.Text(err.Error()), tlafiles.Excerpt(err))
	}
	var text strings.Builder
	if err := r.Text(&text, model.Untyped().Name+" and "+module.Untyped().Name); err != nil {
		t.Fatal(err)
	}
	if d := r.Difference; d != nil && d.ByName != nil {
		t.Fatalf("%s\nOnly arguments differ. If they are meant to, list %q in the field ByName.", &text, d.ByName)
	}
	if r.Values.Differ() {
		t.Fatalf("%s\nIf they are meant to differ, list %q in the field IgnoreValues.", &text, r.Values.Differing())
	}
	if r.Verdict != mirror.Agree {
		t.Fatalf("got verdict %q, expected %q\n%s", r.Verdict, mirror.Agree, &text)
	}
	t.Logf("%s", &text)
}
