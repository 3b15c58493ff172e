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
	for _, c := range []struct {
		test  func(testing.TB)
		fails bool
		want  string
	}{
		{func(t testing.TB) { checktest.Mirror(t, counter(9), module, renamed) }, false, "4 distinct states on each side"},
		{func(t testing.TB) { checktest.Mirror(t, counter(2), module, renamed) }, true, "After 2 steps, Below is violated"},
		{func(t testing.TB) { checktest.Mirror(t, counter(9), module, checktest.MirrorOptions{}) }, true, "field Actions"},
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
