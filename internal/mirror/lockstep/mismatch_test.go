package lockstep_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// The state before the step differs in two parts, and the state after it in four, but those are of one variable.
func TestMismatchBlamesNoEqualField(t *testing.T) {
	type state struct {
		Sent bool
		List []int
	}
	send := func(s *state) bool {
		s.Sent, s.List = true, []int{1, 2, 3, 4}
		return true
	}
	model := spec.Model[state]{Name: "m", Init: spec.Only(state{}), Actions: []spec.Action[state]{spec.Do("Send", send)}}
	e := catalog.Single(model)
	e.TLA = &catalog.TLAModule{Module: "M", Files: fstest.MapFS{
		"M.cfg": {Data: []byte("INIT Init NEXT Send")},
		"M.tla": {Data: []byte(`---- MODULE M ----
VARIABLES sent, list
Init == sent = FALSE /\ list = <<>>
Send == sent' = TRUE /\ list' = <<4, 3, 2, 1>>
====`)},
	}}
	module, err := lockstep.Load(tla.Load, &e, catalog.Constants{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := lockstep.Run(t.Context(), model.Untyped(), module, lockstep.Options{Steps: 2})
	if err != nil || r.Mismatch == nil {
		t.Fatalf("got %v, %v; want a mismatch", r, err)
	}
	if got := r.Mismatch.Encoding(); !strings.HasPrefix(got, "list[0] differs") {
		t.Errorf("got %q", got)
	}
}
