package variant_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/spec"
)

func TestEffectsOfEdits(t *testing.T) {
	for name, test := range map[string]struct {
		edit        motion.Edit
		kind        variant.Kind // with three members
		states      int          // ten tallies, three rejections, and those in which the motion has passed
		onlyRemoves bool
		newStepsAt  int // the number of members that is ranked first for that reason
	}{
		"the same rule":    {motion.Edit{Passes: motion.Majority}, variant.None, 16, false, 0},
		"a stronger guard": {motion.Edit{Passes: motion.Patient}, variant.Removes, 15, true, 0},
		"and a property":   {motion.Edit{Passes: motion.Patient, Redefines: true}, variant.Removes, 15, false, 0},
		"another result":   {motion.Edit{Passes: motion.Forgets}, variant.Adds, 14, false, 0},
		"weaker with four": {motion.Edit{Passes: motion.Half}, variant.None, 16, false, 4},
		"weaker with six":  {motion.Edit{Passes: motion.Three}, variant.Removes, 14, false, 6},
	} {
		for _, test.edit.NewField = range []bool{false, true} {
			t.Run(fmt.Sprint(name, " ", test.edit.NewField), func(t *testing.T) {
				ctx, e, states := variant.WithComparer(t.Context()), motion.Copy(test.edit), test.states
				if test.edit.NewField {
					states *= 2
				}
				f := variant.Look(ctx, e, variant.Defaults(e))
				if f.Kind != test.kind || f.States != states || !f.Exhaustive {
					t.Errorf("got %+v, want %s in all %d states", f, test.kind, states)
				}
				if slices.Contains(f.Redefined, "Close") != test.edit.Redefines || f.NewFields != nil != test.edit.NewField {
					t.Errorf("redefined %v, new fields %v", f.Redefined, f.NewFields)
				}
				if got := variant.OnlyRemoves(ctx, e) != nil; got != test.onlyRemoves {
					t.Errorf("only removes steps: %v", got)
				}
				members := 0
				if x := variant.Next(ctx, e, f.Constants); x != nil && x.Rank == variant.NewSteps {
					members = x.Constants.Int("nodes")
				}
				if members != test.newStepsAt {
					t.Errorf("new steps with %d members, want %d", members, test.newStepsAt)
				}
			})
		}
	}
}

func check(t *testing.T, e *catalog.Entry) *explorer.Behaviour {
	t.Helper()
	model, err := e.New(variant.Defaults(e))
	if err != nil {
		t.Fatal(err)
	}
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return r.Violation()
}

func TestRequiredWitnesses(t *testing.T) {
	never := func(*motion.State, int8) bool { return false }
	for name, test := range map[string]struct {
		passes    func(*motion.State, int8) bool
		work      []string
		unreached string
	}{
		"a corner case may go":        {motion.Unanimous, []string{"Carried"}, ""},
		"work on request is required": {never, []string{"Carried"}, "Carried"},
		"no work is declared":         {motion.Unanimous, nil, "Close"},
		"an earlier copy lacks it":    {never, []string{"Newer"}, "Close"},
	} {
		e, got := motion.Copy(motion.Edit{Passes: test.passes}), ""
		e.Original.Work = test.work
		if v := check(t, e); v != nil {
			got = v.Property
		}
		if got != test.unreached {
			t.Errorf("%s: unreached %q, want %q", name, got, test.unreached)
		}
	}
}

// Both keys lead to the same state, but the original's sentence is true only of the key that it accepts.
func TestSentenceNeedsTheSameArguments(t *testing.T) {
	type lock struct{ Open bool }
	accepting := func(key int) *catalog.Entry {
		turn := func(s *lock, k int) bool {
			s.Open = s.Open || k == key
			return k == key
		}
		return new(catalog.Single(spec.Model[lock]{
			Name: "lock", Init: spec.Only(lock{}), Actions: []spec.Action[lock]{spec.ForAll("Turn", spec.Range(1, 2), turn)},
			Sentences: map[string]string{"Turn": "the right key turns"},
			Properties: []spec.Property[lock]{spec.Invariant("Shut", func(s *lock) error {
				if s.Open {
					return fmt.Errorf("open with key %d", key)
				}
				return nil
			})},
		}))
	}
	for key, want := range map[int]string{1: "the right key turns", 2: "Turn(2)"} {
		e := accepting(key)
		e.Original = accepting(1)
		e.New = variant.Adapt(new(*e), e.New, func(c variant.Changed) string { return c.Label })
		if got := check(t, e).Trace[1].Sentence; got != want {
			t.Errorf("key %d: got %q, want %q", key, got, want)
		}
	}
}

type mailbox[M any] struct{ Sent spec.Set[M] }

func sending[M any](messages ...M) *catalog.Entry {
	send := func(s *mailbox[M], k int) bool {
		s.Sent.Add(messages[k])
		return true
	}
	return new(catalog.Single(spec.Model[mailbox[M]]{
		Name: "mail", Init: spec.Only(mailbox[M]{}),
		Actions: []spec.Action[mailbox[M]]{spec.ForAll("Send", spec.Range(0, len(messages)-1), send)},
	}))
}

func TestFieldAddedToMessages(t *testing.T) {
	type (
		plain   struct{ Term int8 }
		hinted  struct{ Hint, Term int8 }
		renamed struct{ Epoch int8 }
	)
	for want, e := range map[variant.Kind]*catalog.Entry{
		variant.None:         sending(hinted{1, 2}, hinted{2, 1}, hinted{3, 2}), // in another order, and one twice
		variant.Removes:      sending(hinted{1, 2}),
		variant.Adds:         sending(hinted{1, 3}),
		variant.Incomparable: sending(renamed{1}, renamed{2}),
	} {
		e.Original = sending(plain{1}, plain{2})
		if f := variant.Look(t.Context(), e, variant.Defaults(e)); f.Kind != want {
			t.Errorf("got %+v, want %s", f, want)
		}
	}
}

// The sentence of an action may state what its guard guarantees, which is false for a step that only the edit allows.
func TestNewStepLacksTheUsualSentence(t *testing.T) {
	type vote struct {
		Yes    int8
		Passed bool
	}
	needing := func(yes int8) *catalog.Entry {
		pass := func(s *vote) bool {
			s.Passed = s.Yes >= yes
			return s.Passed
		}
		return new(catalog.Single(spec.Model[vote]{
			Name: "vote", Init: spec.Only(vote{}), Actions: []spec.Action[vote]{spec.Do("Pass", pass)},
			Sentences: map[string]string{"Pass": "the motion has a majority, and passes"},
			Properties: []spec.Property[vote]{spec.Invariant("Backed", func(s *vote) error {
				if s.Passed {
					return fmt.Errorf("passed with %d votes", s.Yes)
				}
				return nil
			})},
		}))
	}
	e := needing(0)
	e.Original = needing(2)
	e.New = variant.Adapt(new(*e), e.New, func(c variant.Changed) string { return c.Label + ": " + c.Own })
	if got := check(t, e).Trace[1].Sentence; !strings.HasPrefix(got, "Pass") || strings.Contains(got, "majority") {
		t.Errorf("the step is described as %q", got)
	}
}
