package cli

import (
	"errors"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// seatsEntry is a model in which each node and each guest takes a seat, and there are three seats. With the bug
// "leave", somebody leaves, which the step invariant forbids. The bug "idle" changes nothing.
func seatsEntry() catalog.Entry {
	return catalog.Entry{
		Name: "seats",
		Params: []catalog.Param{
			{Name: "guests", Min: 0, Max: 3, Default: 0}, {Name: "nodes", Min: 1, Max: 4, Default: 2},
		},
		Bugs: []catalog.Bug{{Name: "leave", Violates: "Stays"}, {Name: "idle", Violates: "Fits"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			require := func(ok bool) error {
				if !ok {
					return errors.New("no")
				}
				return nil
			}
			people := c.Int("nodes") + 2*c.Int("guests")
			move := func(n *int, by int, enabled bool) bool {
				if enabled {
					*n += by
				}
				return enabled
			}
			return spec.Model[int]{
				Name: "seats", Init: spec.Only(0),
				Actions: []spec.Action[int]{
					spec.Do("Sit", func(n *int) bool { return move(n, 1, *n < people) }),
					spec.Do("Leave", func(n *int) bool { return move(n, -1, *n > 0 && c.Bug == "leave") }),
				},
				Properties: []spec.Property[int]{
					spec.Invariant("Fits", func(n *int) error { return require(*n <= 3) }),
					spec.StepInvariant("Stays", func(old, n *int, _ spec.Step) error { return require(*n >= *old) }),
				},
			}, nil
		},
	}
}

func TestFindLooksForBugs(t *testing.T) {
	for _, tt := range []struct {
		args   string
		status int
		want   string
	}{
		{"--nodes 1", statusHolds, "--nodes 2: none in all 3 reachable states"},
		{"--nodes 1", statusHolds, "not proved Stays"},
		{"--nodes 3", statusSafety,
			"Fits is false after 4 steps at a larger size (--nodes 4), so no invariant is given model seats with " +
				"guests = 0, nodes = 4"},
		{"--nodes 3 --print go", statusSafety, "use --this-size"},
		{"--nodes 3 --json", statusSafety, `"violated_at": "--nodes 4"`},
		{"--nodes 3 --this-size", statusHolds, "PROVED"},
		{"", statusHolds, "warning: Fits is violated with --guests 1"},
		{"--bug idle", statusSafety, "at a larger size (--guests 1)"},
		{"--nodes 1 --bug leave", statusSafety, "Stays is false after 2 steps"},
		{"--nodes 1 --bug leave --goal Fits", statusHolds, "PROVED"},
		{"--nodes 1 --print tla", statusHolds, `\* UNCHECKED`},
	} {
		t.Run(tt.args, func(t *testing.T) {
			status, out := runFind(t, seatsEntry(), strings.Fields("--find "+tt.args)...)
			if status != tt.status || !strings.Contains(strings.Join(strings.Fields(out), " "), tt.want) {
				t.Errorf("status %d; expected %d, and %q in\n%s", status, tt.status, tt.want, out)
			}
			if status == statusSafety && strings.Contains(out, "func lemmas") {
				t.Errorf("a violated model got lemmas:\n%s", out)
			}
		})
	}
}
