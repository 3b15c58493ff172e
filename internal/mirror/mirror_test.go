package mirror_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

type counter struct{ N, Last int }

// counting adds 1 or 2 to a number of at most 4, and resets it at 4. No guard reads Last.
func counting() spec.Model[counter] {
	add := func(c *counter, k int) bool {
		c.N, c.Last = c.N+k, k
		return true
	}
	reset := func(c *counter) bool {
		if c.N != 4 {
			return false
		}
		*c = counter{}
		return true
	}
	untrue := map[bool]error{false: errors.New("not so")}
	return spec.Model[counter]{
		Name: "counting", Init: spec.Only(counter{}),
		Actions: []spec.Action[counter]{
			spec.ForAll("Add", spec.Range(1, 2), add).Bound("Max", func(c *counter, k int) bool { return c.N+k <= 4 }),
			spec.Do("Reset", reset),
			spec.Do("Never", func(*counter) bool { return false }),
		},
		Properties: []spec.Property[counter]{
			spec.Invariant("Small", func(c *counter) error { return untrue[c.N < 4] }),
			spec.StepInvariant("Grows", func(old, next *counter, _ spec.Step) error { return untrue[next.N >= old.N] }),
			spec.Invariant("OnlyInGo", func(*counter) error { return nil }),
		},
	}
}

const countingModule = `---- MODULE M ----
EXTENDS Integers
VARIABLES n, last
Init == n = 0 /\ last = 0
Set(x, k) == n' = x /\ last' = k
Add(k) == Set(n + k, k)
Reset == n = 4 /\ Set(0, 0)
Next == (\E k \in 1..2 : Add(k)) \/ Reset
Max == n <= 4
Small == n < 4
GrowsProp == [][n' >= n]_n
====
`

// module returns countingModule with replacements, which are pairs of old and new text.
func module(t *testing.T, replace ...string) spec.Checkable {
	t.Helper()
	text := strings.NewReplacer(replace...).Replace(countingModule)
	m, err := tla.Model("M.tla", tla.Options{FS: fstest.MapFS{
		"M.tla": {Data: []byte(text)},
		"M.cfg": {Data: []byte("INIT Init NEXT Next CONSTRAINT Max INVARIANT Small PROPERTY GrowsProp")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func compare(t *testing.T, model, module spec.Checkable, opts mirror.Options) *mirror.Result {
	t.Helper()
	r, err := mirror.Compare(t.Context(), model, module, opts)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func text(t *testing.T, r *mirror.Result) string {
	t.Helper()
	var b strings.Builder
	if err := r.Text(&b, "both"); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

const next = `Next == (\E k \in 1..2 : Add(k)) \/ Reset`

func TestEquivalentModulesAgree(t *testing.T) {
	// The states are n = 0, n = 1 after Add(1), and n = 2, 3 or 4 after either step.
	const want = `AGREE: both
Both have the same steps in all reachable states (8 distinct states on each side).

Actions compared with all arguments:
  Add, Reset
Actions not compared, because they never changed the state on either side:
  Never
Properties compared:
  Small, Grows
Properties not compared, because the other side has none of that name and kind:
  OnlyInGo (model)
`
	for name, form := range map[string]string{
		"plain":      next,
		"guard":      `Next == (n < 4 /\ \E k \in 1..2 : Add(k)) \/ Reset`,
		"conjunct":   `Next == ((\E k \in 1..2 : Add(k)) \/ Reset) /\ last' \in 0..2`,
		"if":         `Next == IF n = 4 THEN Reset ELSE IF n > 4 THEN FALSE ELSE Add(1) \/ Add(2)`,
		"case":       `Next == CASE n = 4 -> Reset [] OTHER -> \E k \in 1..2 : Add(k)`,
		"let":        `Next == LET Both(k) == Add(k) \/ Add(k + 1) IN Both(1) \/ Reset`,
		"wrapper":    `Guarded(A) == n >= 0 /\ A  Next == Guarded(Reset) \/ \E k \in 1..2 : Guarded(Add(k))`,
		"operator":   `Each(A(_)) == A(1) \/ A(2)  Next == Each(Add) \/ Reset`,
		"duplicates": next + ` \/ Add(1)`,
	} {
		t.Run(name, func(t *testing.T) {
			if got := text(t, compare(t, counting(), module(t, next, form), mirror.Options{})); got != want {
				t.Errorf("got\n%s\nexpected\n%s", got, want)
			}
		})
	}
}

func TestDifferences(t *testing.T) {
	for _, c := range []struct{ name, old, new, want string }{
		{"stuttering", next, `Done == UNCHANGED <<n, last>>  ` + next + ` \/ Done`, "either side:\n  Never, Done\n"},
		{"weaker guard", "n = 4 /", "n >= 2 /", "After 1 step, the module has the step Reset, and the model does not."},
		{"dropped action", `\/ Reset`, "", "After 2 steps, the model has the step Reset, and the module does not."},
		{"smaller domain", "1..2", "{1}", "In an initial state, the model has the step Add(2), and the module does not."},
		{"bound", "n <= 4", "n <= 5", "After 2 steps, the module has the step Add("},
		{"update", "Set(0, 0)", "Set(1, 0)", "After 5 steps, Small is violated in the module, but not in the model."},
		{"invariant", "n < 4", "n < 5", "After 2 steps, Small is violated in the model, but not in the module.\n  not so"},
		{"undefined invariant", "n < 4", "n < 4 /\\ <<1>>[n] = 1", "in the module, but not in the model.\n  it cannot be"},
		{"step property", "n' >= n", "n' > n + 1", "Step 1 violates Grows in the module, but not in the model."},
		{"unread variable", "Set(n + k, k)", "Set(n + k, 1)", "lead the model to two states and the module to one."},
		{"second initial state", "last = 0", `last \in {0, 7}`, "lead the module to two states and the model to one."},
		{"endless states", "last' = k", "last' = last + 1", "to two states and the"},
	} {
		t.Run(c.name, func(t *testing.T) {
			model, module := counting(), module(t, c.old, c.new)
			if got := text(t, compare(t, model, module, mirror.Options{MaxStates: 300})); !strings.Contains(got, c.want) {
				t.Errorf("got\n%s\nexpected %q", got, c.want)
			}
		})
	}
}

func TestIgnoreCounts(t *testing.T) {
	r := compare(t, counting(), module(t, "last' = k", "last' = 0"), mirror.Options{IgnoreCounts: true})
	if r.Verdict != mirror.Agree || r.ModelStates != 8 || r.ModuleStates != 5 {
		t.Errorf("got\n%s", text(t, r))
	}
}

func TestEarlyDifferenceEndsAnEndlessSearch(t *testing.T) {
	changed := module(t, "last' = k", "last' = last + 1", "n = 4 /", "n >= 3 /")
	if r := compare(t, counting(), changed, mirror.Options{}); r.Verdict != mirror.Differ || r.Difference.Step != "Reset" {
		t.Errorf("got\n%s", text(t, r))
	}
}

func TestArguments(t *testing.T) {
	reversed := module(t, "Set(n + k, k)", "Set(n + 3 - k, k)")
	r := compare(t, counting(), reversed, mirror.Options{})
	if r.Verdict != mirror.Differ || !slices.Equal(r.Difference.ByName, []string{"Add"}) {
		t.Errorf("got %+v", r.Difference)
	}
	shifted := module(t, "Set(n + k, k)", "Set(n + k + 1, k)", "1..2", "0..1")
	for _, r := range []*mirror.Result{
		compare(t, counting(), reversed, mirror.Options{ByName: []string{"Add"}}),
		compare(t, counting(), shifted, mirror.Options{}),
	} {
		if got := text(t, r); r.Verdict != mirror.Agree || !strings.Contains(got, "by name only:\n  Add\n") {
			t.Errorf("got\n%s", got)
		}
	}
}

func TestNames(t *testing.T) {
	renamed := module(t, "Reset", "Clear")
	_, err := mirror.Compare(t.Context(), counting(), renamed, mirror.Options{})
	const want = "the module has no action for the model's step Reset, which is enabled after Add(2); Add(2) " +
		"(unmatched in the module: Clear)"
	if _, ok := errors.AsType[*mirror.NameError](err); !ok || err.Error() != want {
		t.Errorf("got error %v, expected %s", err, want)
	}
	for _, c := range []struct {
		module  spec.Checkable
		actions map[string][]string
	}{
		{renamed, map[string][]string{"Reset": {"Clear"}}},
		{module(t, next, `A == Add(1)  B == Add(2)  Next == A \/ B \/ Reset`), map[string][]string{"Add": {"A", "B"}}},
		{module(t), map[string][]string{"Add": {"Next"}, "Reset": {"Next"}}},
	} {
		if r := compare(t, counting(), c.module, mirror.Options{Actions: c.actions}); r.Verdict != mirror.Agree {
			t.Errorf("with %v, got\n%s", c.actions, text(t, r))
		}
	}
	for _, opts := range []mirror.Options{
		{Actions: map[string][]string{"Reset": {"Typo"}}}, {Actions: map[string][]string{"Typo": {"Clear"}}},
		{ByName: []string{"Typo"}},
	} {
		_, err := mirror.Compare(t.Context(), counting(), renamed, opts)
		if e, ok := errors.AsType[*mirror.OptionError](err); !ok || e.Name != "Typo" {
			t.Errorf("with %+v, got error %v", opts, err)
		}
	}
}

func TestLimitsAreNeverSuccess(t *testing.T) {
	// The levels have 1, 2, 4 and 1 states.
	for _, c := range []struct {
		opts          mirror.Options
		want          mirror.Verdict
		depth, states int
	}{
		{mirror.Options{MaxDepth: 2}, mirror.Incomplete, 2, 7},
		{mirror.Options{MaxDepth: 3}, mirror.Agree, 3, 8},
		{mirror.Options{MaxStates: 6}, mirror.Incomplete, 1, 3},
		{mirror.Options{MaxStates: 8}, mirror.Agree, 3, 8},
	} {
		r := compare(t, counting(), module(t), c.opts)
		if r.Verdict != c.want || r.Depth != c.depth || r.ModelStates != c.states {
			t.Errorf("with %+v, got depth %d and\n%s", c.opts, r.Depth, text(t, r))
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	r, err := mirror.Compare(ctx, counting(), module(t), mirror.Options{})
	if err != nil || !strings.HasPrefix(text(t, r), "INCOMPLETE: both\nNothing was compared: interrupted.\n") {
		t.Errorf("got %+v, error %v", r, err)
	}
}

func TestFaults(t *testing.T) {
	_, err := mirror.Compare(t.Context(), counting(), module(t, "Set(0, 0)", "Set(0, <<>>[1])"), mirror.Options{})
	if err == nil || !strings.HasPrefix(err.Error(), "the module failed in Reset after Add(2); Add(2): M.tla:7:") {
		t.Errorf("got error %v", err)
	}
	broken := counting()
	broken.Actions[2] = spec.Do("Never", func(c *counter) bool { return 1/(c.N-1) > 1 })
	_, err = mirror.Compare(t.Context(), broken, module(t), mirror.Options{})
	if f, ok := errors.AsType[*mirror.Fault](err); !ok || f.Side != mirror.Model || len(f.Path) != 2 {
		t.Errorf("got error %v", err)
	}
	_, err = mirror.Compare(t.Context(), counting(), module(t, "n = 0", "n = 5"), mirror.Options{})
	if err == nil || !strings.Contains(err.Error(), "the module has no initial state") {
		t.Errorf("got error %v", err)
	}
}

// A long chain of states takes one round for each state, so rounds must not visit all of them.
func TestLongChain(t *testing.T) {
	chain := func(length int) spec.Model[counter] {
		up := spec.Do("Up", func(c *counter) bool { c.N++; return true })
		return spec.Model[counter]{
			Name: "chain", Init: spec.Only(counter{}),
			Actions: []spec.Action[counter]{up.Bound("End", func(c *counter) bool { return c.N < length })},
		}
	}
	const length = 30_000
	if d := compare(t, chain(length), chain(length+1), mirror.Options{}).Difference; len(d.Behaviour) != length+1 {
		t.Errorf("got a behaviour of %d states", len(d.Behaviour))
	}
}
