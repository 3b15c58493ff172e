package adequacy_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/spec"
)

// TestSwitchedOff uses a model whose action Jump needs --jumps, and whose switch --strict enables nothing.
func TestSwitchedOff(t *testing.T) {
	e := &catalog.Entry{
		Name:   "jumper",
		Params: []catalog.Param{{Name: "jumps", Switch: true}, {Name: "strict", Switch: true}},
		Bugs: []catalog.Bug{
			{Name: "jump", Violates: "Safe", Exposed: map[string]int{"jumps": 1}},
			{Name: "strict", Violates: "Safe", Exposed: map[string]int{"strict": 1}},
			{Name: "both", Violates: "Safe", Exposed: map[string]int{"jumps": 1, "strict": 1}},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			jump := func(up *bool) bool {
				*up = *up != c.Bool("jumps")
				return c.Bool("jumps")
			}
			return spec.Model[bool]{
				Name: "jumper", Init: spec.Only(false), AllowDeadlock: true,
				MayBeUnused: map[string]bool{"Jump": !c.Bool("jumps")},
				Actions:     []spec.Action[bool]{spec.Do("Jump", jump)},
				Properties:  []spec.Property[bool]{spec.Invariant("Safe", func(*bool) error { return nil })},
			}, nil
		},
	}
	for jumps, want := range []map[string]adequacy.Status{
		{"jump": adequacy.SwitchedOff, "strict": adequacy.OtherMode, "both": adequacy.SwitchedOff},
		{"strict": adequacy.OtherMode, "both": adequacy.OtherMode},
	} {
		c, err := e.Constants(map[string]int{"jumps": jumps}, "")
		if err != nil {
			t.Fatal(err)
		}
		model, err := e.New(c)
		if err != nil {
			t.Fatal(err)
		}
		r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
		if err != nil {
			t.Fatal(err)
		}
		got := map[string]adequacy.Status{}
		for _, gap := range adequacy.Gaps(e, c, r, false) {
			got[gap.Bug] = gap.Status
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("jumps = %d (-want +got):\n%s", jumps, diff)
		}
	}
}
