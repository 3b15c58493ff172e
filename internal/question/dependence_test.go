package question_test

import (
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

type token int

type issuer struct{ Last token }

// A search stores no token above 2, but every token is issued in some run.
func TestCountersGetNoFlatNo(t *testing.T) {
	e := &catalog.Entry{Name: "issuer", New: func(catalog.Constants) (catalog.Checkable, error) {
		issue := func(s *issuer) bool {
			s.Last++
			return true
		}
		return spec.Model[issuer]{
			Name: "issuer", Init: spec.Only(issuer{}), Actions: []spec.Action[issuer]{spec.Do("Issue", issue)},
			Counters: []spec.Counter{spec.NewCounter[token](2)},
		}, nil
	}}
	for goal, want := range map[string]string{
		"last = 1":    "yes (1)",
		"last = 1234": "no, in a model that renumbers counters",
	} {
		if got := headline(t, e, nil, reach(goal)); got != want {
			t.Errorf("%s: got %q, want %q", goal, got, want)
		}
	}
}
