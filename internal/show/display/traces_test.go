package display_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// traceShapes change bothEnter, and the run that has it.
var traceShapes = []struct {
	name   string
	change func(*display.Run, *explorer.Behaviour)
}{
	{"a faulty step", func(run *display.Run, v *explorer.Behaviour) {
		run.Bug, run.Breaks, v.Trace[1].Note = "rude", "knock first", "without a knock"
		run.Divergences = map[*explorer.Behaviour]*behaviour.Divergence{v: {At: 1, Step: &v.Trace[1]}}
	}},
	{"a witness", func(run *display.Run, v *explorer.Behaviour) {
		v.Kind, v.Property, v.Claim = explorer.Reached, "Full", ""
		run.Result.Verdict, run.Result.Violations, run.Result.Witness = explorer.Shown, nil, v
	}},
	{"a loop", func(run *display.Run, v *explorer.Behaviour) {
		l := loop(v)
		l.Ranks, l.Raised, l.Turns = "tickets", 1, 3
		l.Starved = []explorer.Starved{{Action: "Leave", Label: "Leave(a)", Always: true}, {Action: "Lock"}}
		l.Fair = append(l.Fair, explorer.FairOnLoop{Condition: "Fair() of all", How: explorer.Disabled, At: 1})
		run.Result.Ledger.Fairness = []explorer.FairnessStatus{{Name: "WF(Enter)", Enabled: true}}
	}},
	{"a halt", func(_ *display.Run, v *explorer.Behaviour) {
		*loop(v) = explorer.Lasso{Loop: 2, Starved: []explorer.Starved{{Action: "Leave"}}}
	}},
	{"a refinement", func(_ *display.Run, v *explorer.Behaviour) {
		v.Abstract = "lock"
		v.Trace[0].Abstract = &machine.AbstractView{Kind: machine.AbstractInitial, State: rec("n", 0)}
		v.Trace[1].Abstract = &machine.AbstractView{Kind: machine.AbstractStutter, State: rec("n", 0)}
		v.Trace[2].Abstract = &machine.AbstractView{Kind: machine.AbstractNone, State: rec("n", 2)}
	}},
	{"a module", func(_ *display.Run, v *explorer.Behaviour) {
		v.Trace[1].Origin = &machine.Origin{File: "Room.tla", Line: 7, With: []string{"k = 1", "and j = 2"}}
		v.Trace[2].Origin, v.Trace[2].State = &machine.Origin{Via: "Wait"}, v.Trace[1].State
	}},
}

func TestTracesInEveryFormGolden(t *testing.T) {
	s := newSheet(t, "traces")
	for _, form := range []struct {
		name  string
		write func(display.Run, *explorer.Behaviour) error
	}{
		{"text", func(run display.Run, v *explorer.Behaviour) error {
			s.say("starvation", display.Starvation(run, v))
			return display.Text(s, run)
		}},
		{"with rules", func(_ display.Run, v *explorer.Behaviour) error { return display.Behaviour(s, v) }},
		{"DOT", func(run display.Run, v *explorer.Behaviour) error { return display.TraceDOT(s, run, v) }},
		{"JSON", func(run display.Run, _ *explorer.Behaviour) error { return display.JSON(s.dense(), run) }},
	} {
		v := bothEnter()
		s.whole(form.name, form.write(display.Run{Result: roomResult(v)}, v))
		for _, shape := range traceShapes {
			v := bothEnter()
			run := display.Run{Result: roomResult(v)}
			shape.change(&run, v)
			s.changed(shape.name, form.write(run, v))
		}
	}

	first, second, drawn := bothEnter(), bothEnter(), bothEnter()
	second.Property, second.Trace, drawn.Trace = "Quiet", second.Trace[:1], drawn.Trace[:2]
	run := display.Run{Result: roomResult(first, second), Constants: []display.Constant{{Name: "n", Value: 2}}}
	s.whole("two violations", display.Counterexamples(s, run.Brief()))
	shown := display.Run{Result: roomResult(drawn), Constants: []display.Constant{{Name: "n", Value: 3}}}
	s.whole("a report draws another run", display.Summary(s, display.Told(display.AsPictured(run, shown, drawn, true))))
	first.Trace[0].State = rec("log", seq(make([]any, 10_000)...))
	s.whole("too large after a limit", display.Text(s, run.Brief()), display.JSON(s.dense(), run.Brief()))
}

// Fairness for each instance does not work if a message holds a counter, so the verdict must not suggest it.
func TestStarvedLink(t *testing.T) {
	v := bothEnter()
	loop(v).Starved = []explorer.Starved{{Action: "Get", Label: "Get(7)", Link: "from a to b", Always: true}}
	var text strings.Builder
	if err := display.Text(&text, display.Run{Result: roomResult(v)}); err != nil {
		t.Fatal(err)
	}
	const want = "starved Get for a message from a to b stays enabled forever, but is not taken " +
		"ruled out by spec.WF of a separate action for the messages from a to b in Model.Fairness"
	if !strings.Contains(strings.Join(strings.Fields(text.String()), " "), want) {
		t.Errorf("the verdict does not say %q:\n%s", want, &text)
	}
}

func TestPrintedTracesAreReadBack(t *testing.T) {
	ends := map[string]string{"a loop": "1 Evict Empties", "a halt": "2  Empties"}
	for _, shape := range traceShapes {
		v := bothEnter()
		v.Trace[1].Sentence, v.Trace[2].Sentence = "", ""
		run := display.Run{Result: roomResult(v)}
		shape.change(&run, v)
		var text, object strings.Builder
		if err := errors.Join(display.Text(&text, run), display.JSON(&object, run)); err != nil {
			t.Fatal(err)
		}
		for _, file := range []string{text.String(), object.String()} {
			expectText(t, file, readBack(file), "[Enter(a) Enter(b)]"+ends[shape.name])
		}
	}
}

// readBack returns the labels and the loop of a saved trace, or the error.
func readBack(file string) string {
	saved, err := display.ReadTrace(strings.NewReader(file))
	switch {
	case err != nil:
		return strings.TrimPrefix(err.Error(), "trace: ")
	case saved.Loop != nil:
		return fmt.Sprintf("%s%d %s %s", saved.Labels, *saved.Loop, saved.Back, saved.Property)
	}
	return fmt.Sprint(saved.Labels)
}

func TestWrittenTracesAreRead(t *testing.T) {
	const start = `{"violation": {"trace": [{}]`
	const loop, verdict = "  1  A\n  *  back to state 0 by ", "\nVIOLATED: P (states 0 to 1 repeat forever)\n"
	for _, c := range [][2]string{
		{loop + "B: it waits,\n         again: twice" + verdict, "[A]0 B P"},
		{loop + "B([to: a]): it waits (again)" + verdict, "[A]0 B([to: a]) P"},
		{loop + "B  (rule 2: wait)" + verdict, "[A]0 B P"},
		{"Init\n# why\nA\n\nB(1)\r\n", "[A B(1)]"},
		{"  1  A(1,\n         2)\n     a remark\nB\n", "[A(1, 2) B]"},
		{`{"#meta": {}, "states": [{}, {"#meta": {"action": "A"}}]}`, "[A]"},
		{`{"#meta": {}, "states": [{}]}`, "the ITF file does not name its steps"},
		{"A\x01", `the label of step 1, "A\x01", is not plain text`},
		{strings.Repeat("A", 4097), "the label of step 1 has 4097 bytes"},
		{strings.Repeat("A", 70_000), "a line is longer than the limit"},
		{`{}`, "the JSON contains no counterexample"},
		{`{"model"`, "invalid JSON"},
		{`{"model": 1}`, "field model: unexpected JSON number"},
		{`{"violation": {"trace": [{}, {}]}}`, "step 1 has no label"},
		{start + `, "loop": 1}}`, "violation.loop = 1; expected a position in the trace, 0..0"},
		{start + `, "lasso": {"back": {}}}}`, "violation.lasso has a closing step, but violation.loop is missing"},
		{start + `, "loop": 0, "lasso": {"back": {}}}}`, "step 1 has no label"},
	} {
		if got := readBack(c[0]); !strings.HasPrefix(got, c[1]) {
			t.Errorf("%.80q: got %.200s, want %s", c[0], got, c[1])
		}
	}
	const witness = `{"params": {"n": 1e21}, "witness": {"property": "W", "trace": [{}]}}`
	saved, err := display.ReadTrace(strings.NewReader(witness))
	if err != nil || saved.Witness != "W" || saved.Constants["n"] != "1"+strings.Repeat("0", 21) {
		t.Errorf("got %+v, %v", saved, err)
	}
}

func TestExplanationsOfOneTraceGolden(t *testing.T) {
	type (
		explanation = behaviour.Explanation
		point       = behaviour.PointOfNoReturn
		fault       = behaviour.Divergence
	)
	s, run := newSheet(t, "explanations"), display.Run{Result: roomResult(), Bug: "rude", Why: "The room is small."}
	write := func(e explanation) error {
		if e.Behaviour == nil {
			e.Behaviour = bothEnter()
		}
		e.Before, e.Environment = max(e.Before, 2), []spec.EventKind{"", spec.Request, ""}
		return errors.Join(display.Explanation(s, run, &e), display.ExplanationJSON(s.dense(), run, &e))
	}
	waits := &explorer.Step{Label: "Wait(b)", Sentence: "b waits", State: doors(true, false)}
	s.whole("minimal", write(explanation{}))
	s.changed("shortened", write(explanation{Before: 5, Moved: 2, Same: "the steps are correct"}))
	for _, p := range []point{
		{At: 0}, {At: 1, Environment: true}, {At: 1, Sibling: "Lock", Undecided: []int{0}}, {At: -1},
		{At: -1, Undecided: []int{0, 1}, Cut: true, States: 9},
	} {
		s.changed("point of no return", write(explanation{PointOfNoReturn: &p}))
	}
	for _, d := range []fault{
		{At: 0}, {At: 2, Expected: "b knocks"}, {At: 2, Right: waits}, {At: 2, Instead: waits},
		{At: 2, Ahead: []string{"Wait(b)"}},
	} {
		trace := bothEnter().Trace
		d.Step = &trace[d.At]
		s.say("contrast", display.Contrast(trace, &d))
		s.changed("faulty step", write(explanation{Divergence: &d}))
	}
	lasso, missing := bothEnter(), &behaviour.Missing{At: 1, Steps: []string{"Leave(a)"}, Sentences: []string{"a leaves"}}
	loop(lasso)
	s.say("lacking", display.Lacking(missing))
	s.changed("a loop", write(explanation{
		Behaviour: lasso, Whole: "it loops", Missing: missing, Divergence: &fault{At: 3},
	}))

	run.Result.Model, lasso = "Room.tla", bothEnter()
	lasso.Kind, lasso.Property = explorer.Reached, "_Goal2"
	s.changed("a module's goal", write(explanation{Behaviour: lasso, PointOfNoReturn: &point{At: 1}}))
}

func TestReplayAndNeededFairnessGolden(t *testing.T) {
	s, run := newSheet(t, "replay"), display.Run{Result: roomResult()}
	r := &display.Replay{
		Title: "room", Trace: bothEnter().Trace, Enabled: [][]string{{"Enter(a)", "Enter(b)"}, {"Enter(b)"}, nil},
		Violated: []map[string]string{nil, {"Used": "a is in"}, {"Alone": "both are in"}}, Witness: "Used",
	}
	s.whole("JSON", display.ReplayJSON(s.dense(), run, r))
	s.whole("text", r.Text(s))
	r.Loop = new(2)
	s.changed("a halt", r.Text(s))
	r.Loop, r.Back, r.Property, r.Enabled[2] = new(1), "Evict", "Empties", []string{"Evict"}
	s.changed("a loop", r.Text(s))
	r.Loop, r.Excluded = nil, "Small"
	s.changed("excluded", r.Text(s))

	v := bothEnter()
	loop(v).Fair = slices.Repeat([]explorer.FairOnLoop{{Conjunct: "WFEach(Ring)", How: explorer.Never}}, 9)
	needs := &explorer.FairnessNeeds{Property: "Empties", Result: run.Result, Minimal: []explorer.FairnessSet{{}}}
	s.whole("no fairness is needed", display.Fairness(s, run, needs), display.FairnessJSON(s.dense(), run, needs))
	needs.Unneeded, needs.Minimal[0].Conjuncts = []string{"WFEach(Ring)"}, []string{"SF(Leave)"}
	needs.Minimal[0].Without = []explorer.FairnessDropped{{Conjunct: "SF(Leave)", Instead: "WF(Leave)", Violation: v}}
	s.whole("one set", display.Fairness(s, run, needs))
	needs.Minimal = append(needs.Minimal, explorer.FairnessSet{Conjuncts: []string{"WF(Close)", "WF(Sweep)"}})
	s.changed("two sets", display.Fairness(s, run, needs))
}

// Two actions lead from each word to the next. The third letter violates Short and Early, and nothing follows it.
func TestGraphOfAWordGolden(t *testing.T) {
	s, model := newSheet(t, "graph"), word(letters(3))
	model.AllowDeadlock = false
	model.Actions = append(model.Actions, spec.Do("Paste", func(s *note) bool {
		if s.Text == ">xxx" {
			return false
		}
		s.Text += "x"
		return true
	}))
	model.Properties = append(model.Properties, spec.StepInvariant("Early", func(old, _ *note, _ spec.Step) error {
		if old.Text == ">xx" {
			return errors.New("too late")
		}
		return nil
	}))
	draw := func(limit int) error {
		m, err := model.Untyped().Compile(machine.CompileOptions{})
		s.must(err)
		g, err := display.Graph(m, limit)
		if err != nil {
			return err
		}
		return g.DOT(s)
	}
	s.whole("four states", draw(0))
	s.say("error", draw(2))
	s.changed("a limit")
	model.Constraints = []spec.Constraint[note]{{Name: "short", Holds: func(s *note) bool { return s.Text != ">xxx" }}}
	s.changed("a constraint", draw(0))
}
