package behaviour_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/spec"
)

// TestEndless: what the correct protocol does otherwise may come after the trace: in the step that closes the
// loop, or in one that is missing where the behaviour stays.
func TestEndless(t *testing.T) {
	kindle, rescue, hide := goes("Kindle", safe, smoulders), goes("Rescue", smoulders, rescued), goes("Hide", smoulders, safe)
	saved := spec.Eventually("Saved", func(h *house) bool { return h.Fire == rescued })
	model := func(fair []spec.Fairness, actions ...spec.Action[house]) spec.Model[house] {
		return spec.Model[house]{
			Name: "house", Init: spec.Only(house{}), Actions: actions, Fairness: fair, Properties: []spec.Property[house]{saved},
			Terminal: func(h *house) bool { return h.Fire == rescued },
		}
	}
	fair := []spec.Fairness{spec.Fair()}
	correct := compiled(t, model(fair, kindle, rescue))
	for _, tt := range []struct {
		name     string
		liveness bool
		wrong    spec.Model[house]
		closing  string // the step that closes the loop, if it is the wrong one
		missing  *behaviour.Missing
		same     string
	}{
		{name: "the loop is closed by a wrong step", liveness: true, wrong: model(fair, kindle, hide, rescue), closing: "Hide"},
		{name: "it stays for ever", liveness: true, wrong: model(fair, kindle), missing: &behaviour.Missing{At: 1, Steps: []string{"Rescue"}}},
		{name: "a deadlock", wrong: model(fair, kindle), missing: &behaviour.Missing{At: 1, Steps: []string{"Rescue"}}},
		{name: "nothing need happen", liveness: true, wrong: model(nil, kindle, rescue), same: "fairness"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result, err := explorer.Check(t.Context(), tt.wrong, explorer.CheckOptions{Liveness: tt.liveness})
			if err != nil {
				t.Fatal(err)
			}
			e, err := behaviour.Explain(t.Context(), compiled(t, tt.wrong), correct, result.Violation(), 10)
			if err != nil {
				t.Fatal(err)
			}
			closing := ""
			if d := e.Divergence; d != nil && d.At == len(e.Behaviour.Trace) {
				closing = d.Step.Label
			}
			if diff := cmp.Diff(tt.missing, e.Missing); diff != "" || closing != tt.closing || !strings.Contains(e.Same, tt.same) || (e.Same == "") != (tt.same == "") {
				t.Errorf("closed by the wrong step %q, want %q; the same: %q, want %q; missing (-want +got):\n%s", closing, tt.closing, e.Same, tt.same, diff)
			}
		})
	}
}

// The correct protocol raises the alarm before anything else happens. Without that step, the next is not at fault.
func TestPreemptedStepIsNotFaulty(t *testing.T) {
	model := func(alarms bool, environment spec.Environment, stays func(*house) bool) spec.Model[house] {
		raise := func(h *house) bool {
			due := alarms && !h.Raised
			h.Raised = h.Raised || due
			return due
		}
		kindle := func(h *house) bool {
			if alarmed := *h; h.Fire != safe || raise(&alarmed) || stays(h) {
				return false
			}
			h.Fire = smoulders
			return true
		}
		return spec.Model[house]{
			Name: "house", Init: spec.Only(house{}), AllowDeadlock: true, Environment: environment,
			Actions:    []spec.Action[house]{spec.Do("Raise", raise), spec.Do("Kindle", kindle)},
			Fairness:   []spec.Fairness{spec.WF("Raise"), spec.WF("Kindle")},
			Properties: []spec.Property[house]{spec.Eventually("Alarmed", func(h *house) bool { return h.Raised })},
		}
	}
	never, onceRaised := func(*house) bool { return false }, func(h *house) bool { return h.Raised }
	raise := &behaviour.Missing{At: 0, Steps: []string{"Raise"}}
	for _, tt := range []struct {
		name        string
		environment spec.Environment
		stays       func(*house) bool
		missing     *behaviour.Missing
	}{
		{"it is only postponed", nil, never, raise},
		{"it is the environment's", spec.Environment{"Kindle": spec.Crash}, onceRaised, raise},
		{"the protocol never takes it", nil, onceRaised, nil},
	} {
		t.Run(tt.name, func(t *testing.T) {
			wrong, correct := model(false, tt.environment, tt.stays), model(true, tt.environment, tt.stays)
			result, err := explorer.Check(t.Context(), wrong, explorer.CheckOptions{Liveness: true})
			if err != nil {
				t.Fatal(err)
			}
			e, err := behaviour.Explain(t.Context(), compiled(t, wrong), compiled(t, correct), result.Violation(), 10)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tt.missing, e.Missing); diff != "" || (e.Divergence == nil) != (tt.missing != nil) {
				t.Errorf("the faulty step is %+v; missing (-want +got):\n%s", e.Divergence, diff)
			}
		})
	}
}
