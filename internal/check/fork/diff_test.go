package fork

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/internal/check/variant"
)

func TestSameCode(t *testing.T) {
	const rule = "package main\n\n// vote needs a majority.\nfunc vote(n int) bool { return n > 1 }\n"
	before := map[string]string{"actions.go": rule}
	for edited, want := range map[string]bool{
		"package main\n\n// vote needs two servers.\nfunc vote(n int) bool { return n > 1 }\n":      true,
		"package main\n\nfunc vote(n int) bool {\n\treturn n > 1 // a majority\n}\n":                true,
		"package main\n\n// vote needs a majority.\nfunc vote(n int) bool { return n >= 1 }\n":      false,
		"package main\n\n// vote needs a majority.\nfunc vote(n int) bool { return n > 1 || no }\n": false,
	} {
		after := map[string]string{"actions.go": edited}
		if got := sameCode(changes(before, after), before, after); got != want {
			t.Errorf("sameCode is %t for\n%s", got, edited)
		}
	}
}

func TestATwinThatCallsAnotherFormHasTheEdit(t *testing.T) {
	const declared = "func (c %sConfig) abort(s *State) bool {\n\treturn %s\n}\n"
	files := map[string]string{
		"actions.go": fmt.Sprintf(declared, "", "false"),
		"restart.go": fmt.Sprintf(declared, "restart", "c.RecoveryConfig.abort(s)"),
		"live.go":    fmt.Sprintf(declared, "Live", "true"),
	}
	got := twins([]variant.Change{{Part: variant.Rules, File: "actions.go", Within: "abort"}}, files)
	if len(got) != 1 || got[0] != "abort of live.go" {
		t.Errorf("got the twins %q; want only that of live.go", got)
	}
}
