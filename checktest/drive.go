package checktest

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/base/safe"
	words "github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/conform/drive"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// Driver connects a system of type T to a model, for [Drive]. V is the part of the state that is compared.
//
// Arguments and variables of the model are converted to the types that the driver declares. A record becomes a struct,
// whose fields are matched by name in any case, or by a tag such as model:"votedFor". A function becomes a map, a
// sequence a slice, and a set a map to bool or a slice in any order. A name such as s2 becomes a string, or the
// number 2.
type Driver[T, V any] struct {
	// New creates a system in its initial state, once for each behaviour. Cleanups and temporary directories of t last
	// until the end of that behaviour, and a failure of t is reported with its step.
	New func(t testing.TB) T
	// Actions has an entry for each action of the model: [Automatic], [Skip], or a function that performs it, such as
	//
	//	func(sys T, from, to Account) error
	//
	// Its parameters after the system are those of the action. The system chooses the values of those that are left out
	// at the end, or have the type [Any]. The function may return an error or a bool; an error or false means that the
	// system has refused. A key such as "Hit|Miss" names one call for which the system chooses among several actions.
	// Each call gets its own deep copy of the arguments.
	Actions map[string]any
	// Read returns the system's state. It is called after every step, and must not change the system.
	Read func(T) V
	// Expect returns what Read should return in a state of the model. It is a func(*S) V for a Go model with states of
	// type S, or a func(X) V for any struct X whose fields name variables of the model. If Expect is nil, the fields of
	// V itself name variables.
	Expect any
	// Init, if set, puts a new system into an initial state of the model: it is a func(T, X), with X as for Expect.
	// Without it, the system may start in any of them.
	Init any
	// Refuses lists actions that are also called where the model does not enable them. The state must then stay the
	// same, and a function that has a result must return an error or false.
	Refuses []string

	// Budget limits the number of steps. The default is 20,000.
	Budget int
	// Timeout is the time after which a function of the driver counts as hung. The default is 10 seconds.
	Timeout time.Duration
	// Seed selects other behaviours.
	Seed uint64
}

// These stand in [Driver.Actions] for actions that have no function.
const (
	// Automatic marks an action that the system takes on its own as soon as it is enabled. The state is compared when
	// no such action is left.
	Automatic = drive.Automatic
	// Skip marks an action that never happens in the test.
	Skip = drive.Skip
)

// Any is the type of a parameter of a function in [Driver.Actions] whose value the system chooses.
type Any = drive.Any

// Coverage says what [Drive] has tested. Its method Complete reports whether that is every transition.
type Coverage = drive.Coverage

// Drive fails the test unless a system does what a model does, on behaviours that cover every transition of the model.
// If the driver's budget is too small for that, every action and the rarest cases come first. The model is a Go model
// or a TLA+ module; its properties are not checked.
//
//	checktest.Drive(t, model, checktest.Driver[*Lock, view]{
//		New:     func(testing.TB) *Lock { return NewLock() },
//		Actions: map[string]any{"Acquire": (*Lock).Acquire, "Release": (*Lock).Release},
//		Read:    func(l *Lock) view { return view{Holder: l.Holder()} },
//	})
//
// A test that passes logs its coverage. One that fails shows a short behaviour, the difference, and the steps with
// which to repeat it: if steps are given, Drive runs only those, up to 50 times.
func Drive[T, V any](t testing.TB, model spec.Checkable, driver Driver[T, V], steps ...string) *Coverage {
	t.Helper()
	if model == nil || driver.New == nil || driver.Read == nil {
		t.Fatal("Drive needs a model, and a driver with the functions New and Read")
	}
	return driveUntyped(t, model, steps, drive.Config{
		System: reflect.TypeFor[T](), View: reflect.TypeFor[V](),
		New: func(t testing.TB) reflect.Value {
			system := driver.New(t)
			return reflect.ValueOf(&system).Elem()
		},
		Read:    func(system reflect.Value) any { return driver.Read(*system.Addr().Interface().(*T)) },
		Actions: driver.Actions, Expect: driver.Expect, Init: driver.Init, Refuses: driver.Refuses,
		Budget: driver.Budget, Timeout: driver.Timeout, Seed: driver.Seed,
	})
}

func driveUntyped(t testing.TB, model spec.Checkable, steps []string, c drive.Config) *Coverage {
	t.Helper()
	if left := timeLeft(t); left > 0 {
		c.Deadline = time.Now().Add(left - left/10)
	}
	m := model.Untyped()
	r, err := drive.Run(t, m, c, steps)
	switch {
	case err != nil:
		t.Fatalf("%s\n%s", safe.Text(err.Error()), tlafiles.Excerpt(err))
	case r.Failure != nil:
		t.Attr(violatedAttribute, "Conformance to "+m.Name)
		t.Fatalf("%s", safe.Text(failureText(m.Name, r.Failure)))
	case len(steps) > 0:
		t.Logf("the system agrees with %s on the given steps, in %s", m.Name, count(r.Behaviours, "run"))
	default:
		t.Logf("%s", safe.Text(coverageText(m.Name, r)))
	}
	return &r.Coverage
}

func count(n int, noun string) string { return words.Count(uint64(n), noun) }

func coverageText(model string, r *drive.Result) string {
	var b strings.Builder
	share := func(c drive.Count) string {
		of := " of "
		if r.Partial {
			of = " of at least "
		}
		return words.Group(uint64(c.Covered)) + of + words.Group(uint64(c.Total))
	}
	row := func(name, text string) { fmt.Fprintf(&b, "\n  %-12s %s", name, text) }
	fmt.Fprintf(&b, "the system agrees with %s on %s transitions", model, share(r.Transitions))
	row("ran", count(r.Steps, "step")+" in "+count(r.Behaviours, "behaviour"))
	if r.Refusals.Total > 0 {
		row("refusals", share(r.Refusals))
	}
	var taken, untaken []string
	for _, name := range slices.Sorted(maps.Keys(r.Actions)) {
		if c := r.Actions[name]; c.Covered > 0 || r.Possible[name] {
			taken = append(taken, fmt.Sprintf("%s %d/%d", name, c.Covered, c.Total))
		} else {
			untaken = append(untaken, name)
		}
	}
	list := func(name string, items []string) {
		if items != nil {
			row(name, strings.Join(items, ", "))
		}
	}
	list("actions", taken)
	list("never taken", untaken)
	list("skipped", r.Skipped)
	if r.Excluded > 0 {
		row("bounds", count(r.Excluded, "call")+" not made: an outcome is beyond the model's bounds")
	}
	switch {
	case r.Stopped != "":
		row("not covered", r.Stopped+"; use smaller constants, or allow more")
	case r.Partial:
		row("not covered", "the model is too large to build whole; use smaller constants")
	case !r.Complete():
		row("not covered", "the system did not choose the rest, or the compared state does not show that it did")
	}
	return b.String()
}

func failureText(model string, f *drive.Failure) string {
	var b strings.Builder
	last := len(f.Steps) - 1
	fmt.Fprintf(&b, "the system does not conform to %s", model)
	if f.Found > last {
		fmt.Fprintf(&b, " (shrunk from %s)", count(f.Found, "step"))
	}
	width := 0
	for _, s := range f.Steps {
		width = max(width, len(s.Name))
	}
	var repeat strings.Builder
	for k, s := range f.Steps {
		line := fmt.Sprintf("\n%3d  %-*s  %s", k, width, s.Name, strings.Join(s.Words, "; "))
		b.WriteString(strings.TrimRight(line, " "))
		if k > 0 {
			for _, c := range display.Changes(s.Before, s.After) {
				fmt.Fprintf(&b, "\n       %v", c)
			}
		} else if s.After.Fields != nil {
			fmt.Fprintf(&b, "\n       %v", s.After)
		}
		if k > 0 || last == 0 || s.Label != "Init" {
			fmt.Fprintf(&repeat, "\t\t%q,\n", s.Label)
		}
	}
	fmt.Fprintf(&b, "\n\nIn step %d, %s", last, f.Summary)
	if detail := strings.TrimRight(f.Detail, "\n"); detail != "" {
		// Package cmp varies its spaces on purpose.
		fmt.Fprintf(&b, ":\n%s", strings.ReplaceAll(detail, "\u00a0", " "))
	}
	if f.Log != "" {
		fmt.Fprintf(&b, "\n\nThe driver logged:\n%s", strings.TrimRight(f.Log, "\n"))
	}
	if f.Flaky {
		b.WriteString("\n\nThe same steps do not always fail.")
	}
	fmt.Fprintf(&b, "\n\nTo repeat it, with your model and driver:\n\nfunc TestRepeat(t *testing.T) {\n"+
		"\tchecktest.Drive(t, model, driver,\n%s\t)\n}", &repeat)
	return b.String()
}
