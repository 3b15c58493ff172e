package checktest_test

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

var counterFiles = fstest.MapFS{
	"Counter.tla": {Data: []byte(`---- MODULE Counter ----
EXTENDS Naturals
CONSTANT Limit
VARIABLE x
Init == x = 0
Increment == x < 3 /\ x' = x + 1
Next == Increment
Below == x < Limit
====`)},
	"Counter.cfg": {Data: []byte("INIT Init\nNEXT Next\nCONSTANT Limit = 9\nINVARIANT Below\n")},
}

func TestMirror(t *testing.T) {
	module, err := tla.Model("Counter.tla", tla.Options{FS: counterFiles})
	if err != nil {
		t.Fatal(err)
	}
	renamed := checktest.MirrorOptions{Actions: map[string][]string{"Step": {"Increment"}}}
	entry := &catalog.Entry{
		Name: "counter", Params: []catalog.Param{{Name: "limit", Min: 1, Max: 9, Default: 9}},
		New: func(c catalog.Constants) (spec.Checkable, error) { return counter(int32(c.Int("limit"))), nil },
		TLA: &catalog.TLAModule{
			Module: "Counter", Files: counterFiles, Actions: renamed.Actions,
			Constants: map[string]catalog.TLAConstant{"limit": catalog.AsValue("Limit")},
		},
	}
	// This module takes the same steps, but counts from 10.
	shifted := func(definitions string, opts checktest.MirrorOptions) func(testing.TB) {
		text := strings.NewReplacer("x = 0", "x = 10", "x < 3", "x < 13", "x < Limit", "x < 10 + Limit"+definitions).
			Replace(string(counterFiles["Counter.tla"].Data))
		module, err := tla.Model("Counter.tla", tla.Options{FS: fstest.MapFS{
			"Counter.tla": {Data: []byte(text)}, "Counter.cfg": counterFiles["Counter.cfg"],
		}})
		if err != nil {
			t.Fatal(err)
		}
		return func(t testing.TB) { checktest.Mirror(t, counter(9), module, opts) }
	}
	// This invariant is true in all reachable states, but also where the model's is false.
	weakFiles := fstest.MapFS{"Counter.cfg": counterFiles["Counter.cfg"], "Counter.tla": {
		Data: []byte(strings.Replace(string(counterFiles["Counter.tla"].Data), "x < Limit", "x < Limit \\/ x > 0", 1)),
	}}
	weak, err := tla.Model("Counter.tla", tla.Options{FS: weakFiles})
	if err != nil {
		t.Fatal(err)
	}
	weakEntry := *entry
	weakEntry.TLA = new(*entry.TLA)
	weakEntry.TLA.Files = weakFiles
	excused := checktest.MirrorOptions{Actions: renamed.Actions, IgnoreValues: []string{"x"}}
	for _, c := range []struct {
		test  func(testing.TB)
		fails bool
		want  string
	}{
		{func(t testing.TB) { checktest.Mirror(t, counter(9), module, renamed) }, false, "4 distinct states on each side"},
		{func(t testing.TB) { checktest.Mirror(t, counter(2), module, renamed) }, true, "After 2 steps, Below is violated"},
		{func(t testing.TB) { checktest.Mirror(t, counter(9), module, checktest.MirrorOptions{}) }, true, "field Actions"},
		{func(t testing.TB) { checktest.Mirror(t, counter(9), weak, renamed) }, true, "INCOMPLETE"},
		{func(t testing.TB) { checktest.MirrorEntry(t, &weakEntry, catalog.Constants{}, tla.Load) }, true, "INCOMPLETE"},
		{shifted("", renamed), true, `list ["x"] in the field IgnoreValues`},
		{shifted("", excused), false, "differ on purpose"},
		{shifted("\nGoX == x - 10", renamed), false, "AGREE"},
		{func(t testing.TB) {
			checktest.MirrorEntry(t, entry, catalog.Constants{Values: map[string]int{"limit": 2}}, tla.Load)
		}, false, "AGREE: counter and Counter.tla"},
	} {
		r := &recorder{TB: t}
		func() {
			defer func() {
				if cause, _ := recover().(error); cause != nil && !errors.Is(cause, errStopped) {
					panic(cause)
				}
			}()
			c.test(r)
		}()
		if r.failed != c.fails || !strings.Contains(r.log.String(), c.want) {
			t.Errorf("failed = %v; expected %v and %q in\n%s", r.failed, c.fails, c.want, &r.log)
		}
	}
}
