package cli

import (
	"errors"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// light is a model of one's own: a lamp that is switched on and off.
func light(bug string) spec.Model[bool] {
	m := spec.Model[bool]{
		Name: "light", Init: spec.Only(false), Fairness: []spec.Fairness{spec.Fair()},
		Actions: []spec.Action[bool]{
			spec.Do("On", func(on *bool) bool { was := *on; *on = true; return !was }),
			spec.Do("Off", func(on *bool) bool { was := *on; *on = false; return was && bug != "stuck" }),
		},
		Properties: []spec.Property[bool]{
			spec.Invariant("Fine", func(*bool) error { return nil }),
			spec.AlwaysEventually("Shines", func(on *bool) bool { return *on }),
		},
	}
	if bug == "stuck" {
		m.Actions = m.Actions[:1]
	}
	return m
}

// receiver is a model whose only step has a struct as its argument, and violates an invariant.
func receiver() catalog.Entry {
	type replica struct{ spec.Index }
	type message struct {
		From replica
		Term int8
	}
	return catalog.Single(spec.Model[int8]{
		Name: "light", Init: spec.Only[int8](0), AllowDeadlock: true,
		Actions: []spec.Action[int8]{
			spec.ForAll("Deliver", spec.Only(message{Term: 2}), func(term *int8, m message) bool {
				*term = m.Term
				return true
			}),
		},
		Properties: []spec.Property[int8]{spec.Invariant("Early", func(term *int8) error {
			if *term > 1 {
				return errors.New("too late")
			}
			return nil
		})},
	})
}

func TestPrintedFieldNamesReplay(t *testing.T) {
	var printed, replayed strings.Builder
	Run(t.Context(), []string{"light", "--quiet"}, nil, &printed, &printed, receiver())
	in := strings.NewReader(printed.String())
	Run(t.Context(), []string{"light", "replay", "-"}, in, &replayed, &replayed, receiver())
	if !strings.Contains(replayed.String(), "too late") {
		t.Errorf("the replay of\n%s\ndoes not reach the violation:\n%s", &printed, &replayed)
	}
}

// TestOwnModel: what the program of a new model says of what is often wrong with one.
func TestOwnModel(t *testing.T) {
	entry := func(bugs []catalog.Bug, params ...catalog.Param) catalog.Entry {
		return catalog.Entry{Name: "light", Params: params, Bugs: bugs, New: func(c catalog.Constants) (spec.Checkable, error) { return light(c.Bug), nil }}
	}
	stuck := func(violates string) []catalog.Bug {
		return []catalog.Bug{{Name: "stuck", Doc: "it stays on", Violates: violates}}
	}
	anyBug := receiver()
	anyBug.Bugs = stuck("")
	for name, tt := range map[string]struct {
		entry  catalog.Entry
		args   string
		status int
		want   string
	}{
		"a bug leads to a deadlock": {entry(stuck("")), "--bug stuck", statusDeadlock, "VIOLATED: deadlock"},
		"and is listed so":          {entry(stuck("")), "list light", statusHolds, "a property or causes a deadlock"},
		"a bug names no property":   {anyBug, "--bug stuck", statusSafety, "1 Deliver({From: nil, Term: 2})"},
		"a deadlock may be the end": {entry(stuck("")), "--bug stuck", statusDeadlock, "Terminal: func(s *State) bool"},
		"a bug does something else": {
			entry(stuck("Fine")), "--bug stuck", statusDeadlock,
			"bug stuck is declared to violate Fine, but this violation was found first",
		},
		"a bug names a deadlock": {entry(stuck("deadlock")), "--bug stuck", statusFailed, "leave Violates empty"},
		"a bug is misspelt": {
			entry([]catalog.Bug{{Name: "stuk", Violates: "Fine"}}), "--bug stuk", statusIncomplete,
			"check that the model tests for this bug name",
		},
		"a constant has no range": {
			entry(nil, catalog.Param{Name: "lamps", Default: 2}), "", statusFailed,
			"model light: constant lamps has the default 2; expected 0..0",
		},
		"one temporal property is all": {entry(nil), "fairness --quiet", statusHolds, "Shines holds in light"},
		"a walk is taken again":        {entry(stuck("")), "--bug stuck --simulate --walks 7 --quiet", statusDeadlock, "light explain --bug stuck --simulate --walks 7"},
		"a witness has a long name": {
			catalog.Single(spec.Model[bool]{Name: "lamp", Init: spec.Only(false), Actions: light("").Actions, Properties: []spec.Property[bool]{spec.Reachable("it shines", func(on *bool) bool { return *on })}}),
			"--quiet", statusHolds, "next light --show 'it shines'",
		},
		"a model has no end of states": { // of which an estimate would say nothing
			catalog.Single(spec.Model[int32]{Name: "ticks", Init: spec.Only(int32(0)), Actions: []spec.Action[int32]{spec.Do("Tick", func(n *int32) bool { *n++; return true })}}),
			"--max-states 1000 --quiet", statusIncomplete,
			`give Tick a Bound, such as .Bound("the state < 4", ...) next light --max-states 1000 --ledger`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			status := Run(t.Context(), append([]string{"light"}, strings.Fields(tt.args)...), strings.NewReader(""), &out, &out, tt.entry)
			if text := strings.Join(strings.Fields(out.String()), " "); status != tt.status || !strings.Contains(text, tt.want) {
				t.Errorf("status %d, want %d, and %q in\n%s", status, tt.status, tt.want, &out)
			}
		})
	}
}
