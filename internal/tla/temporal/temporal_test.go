package temporal_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla"
)

func module(name string, lines ...string) string {
	return "---- MODULE " + name + " ----\nEXTENDS Naturals\n" + strings.Join(lines, "\n") + "\n====\n"
}

func load(files map[string]string) (*tla.Module, error) {
	fsys := fstest.MapFS{}
	for name, text := range files {
		fsys[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return tla.Load(fsys, "M.tla", tla.Options{})
}

func check(files map[string]string, opts explorer.CheckOptions) (*explorer.Result, error) {
	m, err := load(files)
	if err != nil {
		return nil, err
	}
	opts.Workers = max(1, opts.Workers)
	return explorer.Check(context.Background(), m, opts)
}

// ring is a counter modulo n, and a bit that may flip when the counter is 0.
func ring(n int, spec, property, config string) map[string]string {
	return map[string]string{
		"Clock.tla": module("Clock", "VARIABLE h", "Init == h = 0", "Tick == h' = 1 - h",
			`Spec == Init /\ [][Tick]_h /\ WF_h(Tick)`),
		"M.tla": module("M", "VARIABLES x, b", "vars == <<x, b>>", fmt.Sprint("N == ", n),
			`Init == x = 0 /\ b = 0`, `Step(i) == x = i /\ x' = (i + 1) % N /\ b' = b`,
			`Flip == x = 0 /\ b' = 1 - b /\ x' = x`, `Next == Flip \/ \E i \in 0..N-1 : Step(i)`,
			`Safe == Init /\ [][Next]_vars`, `Turns == \A i \in 0..N-1 : WF_vars(Step(i))`,
			`C(e) == INSTANCE Clock WITH h <- e`, `Low == x < 2`, `Counter == x`,
			`RECURSIVE Visits(_)`, `Visits(i) == IF i = N THEN TRUE ELSE <>(x = i) /\ Visits(i + 1)`,
			"Spec == "+spec, "P == "+property),
		"M.cfg": "SPECIFICATION Spec\nPROPERTY P\n" + config,
	}
}

// outcome is the verdict with its explanation.
func outcome(r *explorer.Result) string {
	if v := r.Violation(); v != nil {
		return fmt.Sprintf("violated %s in %d states: %s", v.Property, len(v.Trace), v.Message)
	}
	text := string(r.Verdict)
	for _, t := range r.Ledger.Temporal {
		text += "; " + t.Why
	}
	return text
}

func TestVerdicts(t *testing.T) {
	const turns = `Safe /\ Turns`
	for _, tt := range []struct {
		n                            int
		spec, property, config, want string
	}{
		{4, "Safe", "x = 0", "", "holds"},
		{4, "Safe", "x = 1", "", "violated P in 1 states: P is false in the initial state: M.tla:18:6: x = 1 is"},
		{4, "Safe", `\A i \in 2..3 : [](x # i)`, "", "violated P in 3 states: x # 2 is false"},
		{4, "Safe", `b = 0 /\ [][x' >= x]_x`, "", "violated P (steps) in 5 states: [x' >= x]_x is false for the last"},
		{4, "Safe", `[][x' = x]_b`, "", "holds"},
		{4, "Safe", "<>(x = 1)", "", "violated P in 1 states: <>(x = 1) is false: x = 1 is never true"},
		{4, "Safe", "x = 0 => <>(x = 1)", "", "violated P in 1 states: x = 0 => <>(x = 1) is false: its premise is true"},
		{4, turns, "[](x = 1 => []Low)", "", "violated P in 4 states: [](x = 1 => []Low) is false: x = 1 => []Low is"},
		{4, turns, "Visits(0)", "", "holds"},
		{4, turns, `\A i \in 0..N : x = 0 ~> x = i`, "", "violated P in 4 states: x = 0 ~> x = 4 is false: x = 0 is true"},
		{4, turns, `\A i \in 0..N : i < N => []<>(x = i)`, "", "holds"},
		{4, turns, `\A <<i, j>> \in {<<1, 2>>, <<3, 0>>} : LET Q == x = j IN x = i ~> Q`, "", "holds"},
		{4, turns, "x = 9 ~> FALSE", "", "incomplete; vacuous: its premise x = 9 is never true"},
		{4, turns, "<>(x = 9) => <>FALSE", "", "incomplete; vacuous: its premise <>(x = 9) is never true"},
		{4, `Safe /\ [](Turns)`, "[]<>(x = 3)", "", "holds"},
		{4, `Safe /\ WF_vars(Next)`, "<>(x = 1)", "", "violated P in 2 states"},
		{4, `Safe /\ WF_x(Next)`, "<>(x = 1)", "", "holds"},
		{4, turns + ` /\ WF_vars(Flip)`, "[]<><<Flip>>_b", "", "violated P in 4 states"},
		{4, turns + ` /\ SF_vars(Flip)`, "[]<><<Flip>>_b", "", "holds"},
		{4, turns + ` /\ <>[](b = 1)`, "<>[][b' = b]_vars", "", "holds"},
		{4, turns, "SF_vars(Flip)", "", "violated P in 4 states: SF_vars(Flip) is false: <<Flip>>_vars is enabled in some"},

		// Refinement. Tick is always enabled in Clock, although Flip is not.
		{4, turns, "C(x % 2)!Spec", "", "holds"},
		{4, turns, "C(x + 1)!Spec", "", "violated P (initial states) in 1 states: Init in C!Spec is false"},
		{4, turns, "C(x)!Spec", "", "violated P (steps) in 3 states: [Tick]_h in C!Spec is false"},
		{4, turns + ` /\ WF_vars(Flip)`, "C(b)!Spec", "", "violated P (liveness) in 4 states: WF_h(Tick) in C!Spec is false"},

		// Fairness that cannot be met, constraints and views.
		{4, `Safe /\ WF_x(x' = x + 7)`, "<>FALSE", "", "incomplete; vacuous: no behaviour satisfies the fairness"},
		{4, turns, "<>(x = 3)", "CONSTRAINT Low", "incomplete; vacuous: no behaviour within the constraints is fair"},
		{4, `Safe /\ WF_vars(Next)`, "[]<>(b = 1)", "CONSTRAINT Low", "incomplete; only for behaviours that stay within"},
		{4, turns, "[]<>(x = 3)", "VIEW Counter", "holds"},
		{4, `Safe /\ WF_vars(Next)`, "<>(x = 1)", "VIEW Counter", "incomplete; the VIEW hides a step"},

		// More than 64 atoms and conditions.
		{70, turns, `\A i \in 0..N-1 : x = i ~> x = (i + 2) % N`, "", "holds"},
		{70, turns, `\E i \in 0..N-1 : <>[](x # i)`, "", "violated P in 70 states"},
		{70, turns, `\E i \in 0..N : <>[](x # i)`, "", "holds"},
		{70, "Safe", `Turns => []<>(x = 69)`, "", "holds"},
		{70, `Safe /\ \A i \in 0..N-2 : SF_vars(Step(i))`, "Turns", "", "violated P in 70 states: WF_vars(Step(69)) is"},
	} {
		r, err := check(ring(tt.n, tt.spec, tt.property, tt.config), explorer.CheckOptions{})
		if err != nil {
			t.Errorf("%s => %s: %v", tt.spec, tt.property, err)
		} else if got := outcome(r); !strings.HasPrefix(got, tt.want) {
			t.Errorf("%s => %s:\ngot  %s\nwant %s", tt.spec, tt.property, got, tt.want)
		}
	}
}

func TestRefusals(t *testing.T) {
	for _, tt := range []struct {
		spec, property, want string
		unsupported          bool
	}{
		{"Safe", `\EE z : [](z = x)`, `\EE`, true},
		{"Safe", `[](x = 0) -+-> [](b = 0)`, "-+->", true},
		{"Safe", `\A i \in 0..x : <>(b = i)`, "set depends on the state", true},
		{"Safe", `\E i : <>(b = i)`, "unbounded quantifier", true},
		{`Safe /\ \A i \in 0..x : WF_vars(Step(i))`, "<>(x = 1)", "set depends on the state", true},
		{`Safe /\ \EE z : [](z = x)`, "TRUE", `\EE`, true},
		{`Safe /\ []Low`, "TRUE", "use CONSTRAINT", true},
		{`Safe /\ [][x' > x]_x`, "TRUE", "a second conjunct", true},
		{"Safe", "Flip", "is an action", false},
		{"Init", "TRUE", "no conjunct of the form [][Next]_vars", false},
		{"[][Next]_vars", "TRUE", "no initial predicate", false},
	} {
		_, err := load(ring(4, tt.spec, tt.property, ""))
		e, ok := errors.AsType[*source.Error](err)
		if !ok || !strings.Contains(e.Message, tt.want) || e.Unsupported != tt.unsupported || e.Pos.File == nil {
			t.Errorf("%s => %s: got %v, expected %q with a position", tt.spec, tt.property, err, tt.want)
		}
	}
}

// As in TLC, fairness is not looked at unless a liveness property is checked.
func TestUnusedFairnessIsNotExpanded(t *testing.T) {
	r, err := check(ring(4, `Safe /\ \A i \in Nat : WF_vars(Step(i))`, "[](x < N)", ""), explorer.CheckOptions{})
	if err != nil || r.Verdict != explorer.Holds {
		t.Errorf("%v, %v", r, err)
	}
}

func TestPropertyNameSelectsItsParts(t *testing.T) {
	files := ring(4, "Safe", `x = 0 /\ <>(x = 1)`, "INVARIANT Low")
	r, err := check(files, explorer.CheckOptions{Properties: []string{"P"}})
	if err != nil {
		t.Fatal(err)
	}
	if got := outcome(r); !strings.HasPrefix(got, "violated P (liveness)") {
		t.Error(got)
	}
}

func TestMinimalFairness(t *testing.T) {
	m, err := load(ring(20, `Safe /\ Turns /\ SF_vars(Flip)`, `x = 0 /\ []<>(x = 1)`, ""))
	if err != nil {
		t.Fatal(err)
	}
	needs, err := explorer.MinimalFairness(context.Background(), m, "P", explorer.Options{Workers: 2})
	if err != nil {
		t.Fatal(err)
	}
	if len(needs.Minimal) != 1 || fmt.Sprint(needs.Minimal[0].Conjuncts, needs.Unneeded) !=
		"[WF_vars(Step(i))] [SF_vars(Flip)]" {
		t.Errorf("%+v", needs)
	}
}

// The counterexample of a property with more than 64 atoms does not depend on how the states are searched.
func TestSearchOptions(t *testing.T) {
	files := ring(70, `Safe /\ \A i \in 0..N-2 : WF_vars(Step(i))`, `\A i \in 0..N-1 : x = i ~> x # i`, "")
	dir := t.TempDir()
	for _, tt := range []struct {
		opts explorer.Options
		want string
	}{
		{explorer.Options{Workers: 2}, "violated P in 70 states: x = 69 ~> x # 69"},
		{explorer.Options{Exact: true}, "violated P in 70 states: x = 69 ~> x # 69"},
		{explorer.Options{MaxStates: 100, Checkpoints: &explorer.Checkpoints{Dir: dir}}, "incomplete"},
		{explorer.Options{Checkpoints: &explorer.Checkpoints{Dir: dir, Resume: true}}, "violated P in 70 states: x = 69"},
	} {
		r, err := check(files, explorer.CheckOptions{Options: tt.opts})
		if err != nil {
			t.Fatal(err)
		}
		if got := outcome(r); !strings.HasPrefix(got, tt.want) {
			t.Errorf("%+v: got %s, want %s", tt.opts, got, tt.want)
		}
		if kept, _ := os.ReadDir(dir); (len(kept) > 0) != (r.Verdict == explorer.Incomplete) {
			t.Errorf("%+v: %d checkpoints are left", tt.opts, len(kept))
		}
	}
}

// An option that rules out liveness checking must not turn a violated property into a success.
func TestUncheckedPropertyIsIncomplete(t *testing.T) {
	for _, opts := range []explorer.Options{{Dir: t.TempDir(), Memory: 1 << 30}, {Exact: true}} {
		r, err := check(ring(4, "Safe", "<>(x = 1)", "VIEW Counter"), explorer.CheckOptions{Options: opts})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != explorer.Incomplete || !strings.HasPrefix(r.Reason, "P: it cannot be checked with --") {
			t.Errorf("%+v: %s, %q", opts, r.Verdict, r.Reason)
		}
	}
}
