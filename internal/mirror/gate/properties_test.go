package gate_test

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/models/twopc"
)

func TestProveProperties(t *testing.T) {
	req := claimRequest(t)
	builtIn, changed := builtin.Mark(twopc.Protocol), twopc.Protocol
	changed.Symbol = ""
	recovery := map[string]int{"recovery": 1, "coordinator-crashes": 1}
	for name, c := range map[string]struct {
		entry         *catalog.Entry
		at            map[string]int
		bug, property string
		want          string
	}{
		"correct":      {&builtIn, map[string]int{"rms": 9}, "", "TCConsistent", "^TwoPhaseProof$"},
		"recovery":     {&builtIn, recovery, "", "TCConsistent", "RecoveryProof$"},
		"only crashes": {&builtIn, map[string]int{"coordinator-crashes": 1}, "", "TCConsistent", "does not cover"},
		"unproved":     {&builtIn, nil, "", "Termination", "does not prove Termination"},
		"a bug":        {&builtIn, nil, "abort-prepared", "TCConsistent", "about the built-in model"},
		"changed":      {&changed, nil, "", "TCConsistent", "about the built-in model"},
	} {
		at, err := c.entry.Constants(c.at, c.bug)
		if err != nil {
			t.Fatal(err)
		}
		theorem, err := gate.ProveProperties(t.Context(), c.entry, at, []string{c.property}, req)
		got := fmt.Sprint(err)
		if err == nil {
			got = theorem.Module
		}
		if !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: got %q; want %q", name, got, c.want)
		}
	}
}
