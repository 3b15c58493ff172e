package checktest_test

import (
	"os"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
)

type stateDriver = checktest.Driver[*State, State]

// driverOf drives a system that is a State.
func driverOf(actions map[string]any) stateDriver {
	return stateDriver{
		New: func(testing.TB) *State { return new(State) }, Read: func(s *State) State { return *s }, Actions: actions,
	}
}

func modelOf(actions ...spec.Action[State]) spec.Model[State] {
	return spec.Model[State]{Name: "model", Init: spec.Only(State{}), Actions: actions}
}

func driving[T, V any](model spec.Checkable, driver checktest.Driver[T, V]) func(testing.TB) {
	return func(t testing.TB) { checktest.Drive(t, model, driver) }
}

// jump is an action that leads from one value to another.
func jump(name string, from, to int32) spec.Action[State] {
	return spec.Do(name, func(s *State) bool {
		if s.X != from {
			return false
		}
		s.X = to
		return true
	})
}

func increment(s *State) { s.X++ }

func TestDriveExpect(t *testing.T) {
	expecting := func(expect any) func(testing.TB) {
		return driving(tank(3), checktest.Driver[*State, int32]{
			New: func(testing.TB) *State { return new(State) }, Read: func(s *State) int32 { return 10 * s.X },
			Actions: map[string]any{"Fill": increment, "Drain": func(s *State) { s.X-- }}, Expect: expect,
		})
	}
	driven(t, false, expecting(func(s *State) int32 { return 10 * s.X }), "6 of 6 transitions")
	driven(t, false, expecting(func(s struct{ X uint8 }) int32 { return 10 * int32(s.X) }), "6 of 6 transitions")
	driven(t, true, expecting(func(s *State) int32 { return 10 * min(s.X, 2) }), "In step 3,")
	driven(t, true, expecting(func(*State) string { return "" }), "expected a function from the model's state to int32")
	driven(t, true, expecting(func(struct{ Y int }) int32 { return 0 }), `the model has no "Y"`)
	driven(t, true, expecting(func(*State) int32 { panic("lost") }), "Expect panics", "lost")
}

func TestDriveInit(t *testing.T) {
	model := modelOf(jump("A", 0, 1), jump("B", 5, 6))
	model.Init = spec.Only(State{0}, State{5})
	driver := driverOf(map[string]any{"A": increment, "B": increment})
	driven(t, false, driving(model, driver), "1 of 2 transitions", "never taken  B")
	driver.Init = func(s, initial *State) { *s = *initial }
	driven(t, false, driving(model, driver), "2 of 2 transitions")
	driver.Actions["B"] = func(*State) {}
	driven(t, true, driving(model, driver), "In step 1,", "\"Init#2\",\n\t\t\"B\",")
	driven(t, true, func(t testing.TB) { checktest.Drive(t, model, driver, "Init#2", "B") }, "In step 1,")
	driver.Init = func(_, _ *State) {}
	driven(t, true, driving(model, driver), "In step 0,")
	driver.Init = func(*State) {}
	driven(t, true, driving(model, driver), "expected a function of the system and a state")
}

func TestDriveSkip(t *testing.T) {
	driven(t, false, driving(tank(3), driverOf(map[string]any{"Fill": increment, "Drain": checktest.Skip})),
		"3 of 3 transitions", "skipped      Drain")
	driven(t, true, driving(tank(3), driverOf(map[string]any{"Fill": checktest.Skip, "Drain": increment})),
		"nothing was tested")
	driven(t, true, driving(tank(3), driverOf(map[string]any{"Fill|Drain": checktest.Automatic})),
		"do not come to an end")
	driven(t, true, driving(tank(3), checktest.Driver[*State, struct{}]{
		New: driverOf(nil).New, Read: func(*State) struct{} { return struct{}{} },
		Actions: map[string]any{"Fill": increment, "Drain": increment},
	}), "never changed")
}

// TestDriveFaultyModel has a correct system, which must not be blamed for an update before a guard in the model.
func TestDriveFaultyModel(t *testing.T) {
	fill := spec.Do("Fill", func(s *State) bool {
		s.X++
		return s.X <= 1
	})
	driver := driverOf(map[string]any{"Fill": increment, "Drain": func(s *State) { s.X-- }})
	driven(t, true, driving(modelOf(fill, tank(1).Actions[1]), driver),
		"the model fails", "disabled Fill changed the state")
}

func TestDriveAlternatives(t *testing.T) {
	model := modelOf(jump("Hit", 0, 1), jump("Miss", 0, 2))
	choosing := func(outcomes ...int32) stateDriver {
		n := 0
		return driverOf(map[string]any{"Hit|Miss": func(s *State) {
			n++
			s.X = outcomes[n%len(outcomes)]
		}})
	}
	driven(t, false, driving(model, choosing(1, 1, 2)), "2 of 2 transitions")
	driven(t, false, driving(model, choosing(1)), "1 of 2 transitions", "never taken  Miss")
	driven(t, true, driving(model, choosing(3)), "none of those", `"Hit|Miss",`)
	driven(t, true, driving(model, driverOf(map[string]any{"Hit|Miss": increment, "Hit": increment})), "two entries")
	driven(t, true, driving(model, driverOf(map[string]any{"Hit|Mis": increment})), `no action "Mis"`)
}

// TestDriveBounds has a system without a limit, which must be neither called at the bound nor expected to refuse there.
func TestDriveBounds(t *testing.T) {
	count := func(s *State) bool {
		s.X++
		return true
	}
	bounded := modelOf(spec.Do("Count", count).Bound("x < 3", func(s *State) bool { return s.X < 3 }))
	constrained := modelOf(spec.Do("Count", count))
	constrained.Constraints = []spec.Constraint[State]{{Name: "x <= 3", Holds: func(s *State) bool { return s.X <= 3 }}}
	driver := driverOf(map[string]any{"Count": count})
	driver.Refuses = []string{"Count"}
	for _, model := range []spec.Model[State]{bounded, constrained} {
		driven(t, false, driving(model, driver), "3 of 3 transitions", "1 call not made")
	}
	driver.Budget = 10
	driven(t, false, driving(modelOf(spec.Do("Count", count)), driver), " of at least ", "budget of 10 steps")
}

// TestDriveHiddenState tosses a coin that the view does not show until it is revealed.
func TestDriveHiddenState(t *testing.T) {
	model := modelOf(jump("Heads", 0, 1), jump("Tails", 0, 2), jump("ShowHeads", 1, 10), jump("ShowTails", 2, 20))
	tossing := func(show any) func(testing.TB) {
		n := int32(0)
		driver := driverOf(map[string]any{"ShowHeads|ShowTails": show, "Heads|Tails": func(s *State) {
			n++
			s.X = 1 + n%2
		}})
		driver.Read = func(s *State) State {
			if s.X == 2 {
				return State{1}
			}
			return *s
		}
		driver.Expect = driver.Read
		return driving(model, driver)
	}
	driven(t, false, tossing(func(s *State) { s.X *= 10 }), "4 of 4 transitions")
	driven(t, false, tossing(func(s *State) { s.X = 20 }), "2 of 4 transitions", "Heads 0/1", "never taken  ShowHeads")
	driven(t, false, tossing(checktest.Skip), "0 of 2 transitions", "actions      Heads 0/1, Tails 0/1")
	driven(t, true, tossing(func(s *State) { s.X = 30 }), "In step 2,", "none of those")
}

// TestDriveRarestFirst has 1,000 transitions of one action in every state, and one of another, 5 steps from the start.
func TestDriveRarestFirst(t *testing.T) {
	model := tank(5)
	model.Actions = []spec.Action[State]{
		spec.ForAll("Look", spec.Range(1, 1000), func(*State, int) bool { return true }),
		model.Actions[0], jump("Burst", 5, 0),
	}
	for seed := range uint64(2) {
		driver := driverOf(map[string]any{
			"Look": func(*State, int) {}, "Fill": increment, "Burst": func(s *State) { s.X = 0 },
		})
		driver.Budget, driver.Seed = 6, seed
		driven(t, false, driving(model, driver), "Burst 1/1, Fill 5/5", "never taken  Look")
		driver.Budget = 8
		if c := checktest.Drive(t, model, driver); c.Actions["Look"].Covered != 1 || c.Steps != 8 || c.Complete() {
			t.Errorf("seed %d: %+v; expected one transition of Look in 8 steps", seed, c)
		}
	}
}

// TestDriveShrinksFlakyFailure has a bug that shows in every third system. It first needs 12 drains, so that there is
// something to shrink, and from then on 3, which take 6 steps.
func TestDriveShrinksFlakyFailure(t *testing.T) {
	systems, drains, needed := 0, 0, 12
	driver := driverOf(map[string]any{"Fill": increment, "Drain": func(s *State) {
		drains++
		if drains < needed || systems%3 != 0 {
			s.X--
		} else {
			needed = 3
		}
	}})
	driver.New = func(testing.TB) *State {
		systems++
		drains = 0
		return new(State)
	}
	driven(t, true, driving(tank(8), driver), "shrunk from", "In step 6,", "do not always fail")
}

func TestDriveCleanups(t *testing.T) {
	var order, want []string
	var dir string
	driver := driverOf(map[string]any{"Fill": increment, "Drain": func(s *State) { s.X-- }})
	driver.New = func(t testing.TB) *State {
		if _, err := os.Stat(dir); err == nil {
			t.Error("the last system's directory is left")
		}
		dir = t.TempDir()
		order, want = append(order, "new"), append(want, "new", "second", "first")
		t.Cleanup(func() { order = append(order, "first") })
		t.Cleanup(func() {
			if t.Context().Err() != nil {
				order = append(order, "second")
			}
		})
		return new(State)
	}
	for _, fails := range []bool{false, true} {
		driven(t, fails, driving(tank(2), driver), "tank")
		if len(order) <= 3 || !slices.Equal(order, want) {
			t.Errorf("the order is %q; expected %q", order, want)
		}
		driver.Actions["Drain"] = func(*State) { panic("burst") }
	}
	driver.Actions["Drain"] = func(s *State) { s.X-- }
	driver.New = func(t testing.TB) *State {
		s := new(State)
		t.Log("opened")
		t.Cleanup(func() {
			if s.X == 2 {
				t.Fatal("still full")
			}
		})
		return s
	}
	driven(t, true, driving(tank(2), driver), "In step 2, the driver's cleanup fails the test", "still full", "opened")
}
