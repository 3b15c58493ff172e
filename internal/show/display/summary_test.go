package display_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/internal/show/display"
)

func summary(t *testing.T, r *explorer.Result) string {
	t.Helper()
	var out strings.Builder
	if err := display.Summary(&out, display.Run{Result: r}); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func withoutCaveats() *explorer.Result {
	return &explorer.Result{Model: "m", Verdict: explorer.Holds, Distinct: 1234, Ledger: explorer.Ledger{
		Exhausted: true, Properties: []string{"P"}, Witnesses: []explorer.Witness{{Name: "W", Found: true}},
	}}
}

func TestSummaryWithoutCaveatsGolden(t *testing.T) {
	golden.Compare(t, "testdata/plain.txt", summary(t, withoutCaveats()))
}

// TestCaveatsAreVisible checks that the summary mentions whatever limits a verdict.
func TestCaveatsAreVisible(t *testing.T) {
	type ledger = explorer.Ledger
	for want, change := range map[string]func(*ledger){
		"A, B only while n < 2": func(l *ledger) {
			l.Bounds = []explorer.Cut{{Action: "A", Name: "n < 2", Steps: 1}, {Action: "B", Name: "n < 2", Steps: 1}}
		},
		"not checked    steps of Crash, which the bounds exclude": func(l *ledger) {
			l.Bounds, l.NeverEnabled = []explorer.Cut{{Action: "Crash", Name: "n < 0", Steps: 1}}, []string{"Crash"}
		},
		"never enabled  Crash": func(l *ledger) {
			l.Bounds, l.NeverEnabled = []explorer.Cut{{Action: "Crash", Name: "n < 0"}}, []string{"Crash"}
		},
		"only states with n < 9": func(l *ledger) { l.Constraints = []explorer.Cut{{Name: "n < 9", Steps: 1}} },
		"similar states were merged (certified at --n 1 only)": func(l *ledger) {
			l.Reductions = []explorer.ReductionStatus{{Name: "r", Used: true, Basis: "certified at --n 1 only"}}
		},
		"Slow (not requested)": func(l *ledger) { l.Unchecked = []string{"Slow"} },
		"Live (not requested)": func(l *ledger) {
			l.Temporal = []explorer.TemporalStatus{{Name: "Live", Why: explorer.NotAsked}}
		},
		"Live: holds; vacuous": func(l *ledger) {
			l.Temporal = []explorer.TemporalStatus{{Name: "Live", Verdict: explorer.Holds, Why: "vacuous"}}
		},
		"assumes that steps of A are not postponed forever": func(l *ledger) {
			l.Temporal = []explorer.TemporalStatus{{Name: "Live", Verdict: explorer.Holds}}
			l.Fairness = []explorer.FairnessStatus{{Name: "WF(A)", Enabled: true}}
		},
		"bit-state hashing":                  func(l *ledger) { l.Bitstate = &explorer.Bitstate{} },
		"at most 3.0e-02":                    func(l *ledger) { l.CollisionChance = 0.03 },
		"after 2 given steps":                func(l *ledger) { l.From = []string{"A", "B"} },
		"only because nothing happens":       func(l *ledger) { l.Witnesses = nil },
		"note           a remark":            func(l *ledger) { l.Notes.Add(reservation.Method, "a remark") },
		"INCOMPLETE: neither a property nor": func(l *ledger) { l.Properties, l.Witnesses = nil, nil },
		"HOLDS: no property was checked, only the absence of deadlock": func(l *ledger) {
			l.Properties, l.Deadlock = nil, true
		},
	} {
		r := withoutCaveats()
		change(&r.Ledger)
		if got := summary(t, r); !strings.Contains(got, want) || strings.Contains(got, "< 0") {
			t.Errorf("expected %q in\n%s", want, got)
		}
	}
}

func TestFairnessInWords(t *testing.T) {
	for _, tt := range []struct{ model, conditions, want string }{
		{"m", "Fair()", "that no process stops while it can take a step; exactly: Fair()"},
		{"m", "WF(Next)", "that the system does not stop"},
		{"m", "WF(A, B);WFEach(B, C);Fair(D, E)", "that steps of A, B, C and 2 more are not postponed forever;"},
		{"m", "Fair();SFEach(A)", "a step; steps of A are not postponed forever, even if possible only now and then"},
		{"M.tla", "WF_v(A(c));SF_v(B)", "assumes WF_v(A(c)), SF_v(B)"},
	} {
		r := &explorer.Result{Model: tt.model, Verdict: explorer.Holds}
		r.Ledger.Temporal = []explorer.TemporalStatus{{Name: "Live", Verdict: explorer.Holds}}
		for name := range strings.SplitSeq(tt.conditions, ";") {
			r.Ledger.Fairness = append(r.Ledger.Fairness, explorer.FairnessStatus{Name: name, Enabled: true})
		}
		if got := strings.Join(strings.Fields(summary(t, r)), " "); !strings.Contains(got, tt.want) {
			t.Errorf("%s: expected %q in\n%s", tt.conditions, tt.want, got)
		}
	}
}

func TestSelectedProperties(t *testing.T) {
	r := &explorer.Result{Verdict: explorer.Holds, Ledger: explorer.Ledger{Properties: []string{"P"}}}
	var out strings.Builder
	err := display.Summary(&out, display.Run{Result: r, Selected: true})
	if err != nil || !strings.Contains(out.String(), "not checked    any property that was not selected\n") {
		t.Errorf("got %v and\n%s", err, &out)
	}
}

func TestWarningsFollowTheVerdict(t *testing.T) {
	r := written(t, "").Result
	r.Warnings, r.Witness, r.Ledger.Witnesses = []string{"n may overflow"}, r.Violation(), []explorer.Witness{{}}
	for _, r.Verdict = range []explorer.Verdict{
		explorer.Holds, explorer.Violated, explorer.Incomplete, explorer.Shown, explorer.NotShown,
	} {
		if lines := strings.Split(summary(t, r), "\n"); lines[1] != "warning: n may overflow" {
			t.Errorf("%s: the second line is %q", r.Verdict, lines[1])
		}
	}
}

func TestStepNLeadsToStateN(t *testing.T) {
	var out strings.Builder
	if err := display.Text(&out, written(t, "")); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"  0  initial state: ", "\n  1  Write(v)\n", "after 1 step ", "in state 1, got"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("expected %q in\n%s", want, &out)
		}
	}
}
