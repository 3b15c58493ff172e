package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// traces replays every counterexample and witness of the evidence.
func traces(c *claim) (out []Finding) {
	for k, b := range behaviours(c.result) {
		if hasNoRun(b) {
			continue
		}
		f := replay(c, b, Finding{What: fmt.Sprintf("trace %d", len(out)+1)})
		f.decisive = f.decisive && k == 0 // the verdict names the first
		if k == 0 && c.Drawn != nil && f.rechecked {
			f.Note += besideDrawn(c, b)
		}
		out = append(out, f)
	}
	return out
}

// besideDrawn says how the trace of the search relates to the drawn run.
func besideDrawn(c *claim, found any) string {
	violation, _ := tree(c.Drawn.Violation) // the drawn run has its own finding if it cannot be read
	drawn, _, _ := stepsOf(violation)
	labels, _, _ := stepsOf(found)
	slices.Sort(drawn)
	slices.Sort(labels)
	if slices.Equal(drawn, labels) {
		return " (the steps of the drawn run, in the search's order)"
	}
	return " (found by the search; not drawn)"
}

// behaviours lists the violations, the witness and the bounded lassos of a result.
func behaviours(result any) list {
	all := listAt(result, "violations") // starts with the violation
	if len(all) == 0 {
		all = list{at(result, "violation")}
	}
	all = slices.Concat(all, list{at(result, "witness")}, listAt(result, "bounded"))
	return slices.DeleteFunc(all, func(b any) bool { return b == nil })
}

// replay takes the steps of one trace on the model.
func replay(c *claim, violation any, f Finding) Finding {
	labels, states, err := stepsOf(violation)
	if err != nil {
		f.Wrong = []string{err.Error()}
		return f
	}
	m, err := compileFor(c, violation)
	if err != nil {
		return f.failed(c, err)
	}
	if err := closes(m, violation, labels, states); err != nil {
		f.Wrong = []string{err.Error()}
		return f
	}
	// Only a deadlock is a claim about the steps after the trace, which the search need not have been able to evaluate.
	// No step has the empty label, so Replay then reports those that are enabled.
	asked := labels
	if textAt(violation, "kind") == string(explorer.Deadlock) {
		asked = append(slices.Clone(labels), "")
	}
	follow := func(same func(int, machine.Value) bool) (*explorer.Replayed, error) {
		return explorer.Replay(m, asked, unshown(m, states[0]), same)
	}
	step := func(k int) string { return fmt.Sprintf("step %d, %s", k, pathElement(labels[k])) }
	near := map[int][]string{} // by step, how the model's state differs
	replayed, err := follow(func(k int, state machine.Value) bool {
		found, err := treeOf(state)
		if err != nil {
			return false
		}
		near[k] = differences(step(k)+": state", states[k], found)
		return len(near[k]) == 0
	})
	if err != nil {
		return f.failed(c, err)
	}
	k := len(replayed.Steps)
	if k == len(labels) {
		f.Note, f.rechecked = fmt.Sprintf("%d steps replayed", k-1), true
		if c.story() != "" {
			f.Note = fmt.Sprintf("the story and %d further steps replayed", k-1)
		}
		return f.conclude(c, violation, replayed)
	}
	if len(near[k]) == 0 {
		return f.wrong(c, step(k)+": this step is not enabled")
	}
	if c.changed { // the states differ, but the steps may still be possible
		replayed, err := follow(func(int, machine.Value) bool { return true })
		if err == nil && len(replayed.Steps) == len(labels) {
			if loose := f.conclude(c, violation, replayed); len(loose.Wrong) == 0 {
				f.Remarks = []string{"the same steps replay on the current model with different states" + loose.Note}
			}
		}
	}
	return f.wrong(c, near[k]...)
}

// compileFor compiles the model in which a trace is replayed. It has only the properties that the trace is about. The
// others need not have a value in its states, and a refinement can take far too long to evaluate at large constants.
func compileFor(c *claim, violation any) (*machine.Machine, error) {
	m, err := compile(c.entry, c.constants, c.Options.Show)
	if err != nil {
		return nil, err
	}
	of, property := machine.CompileOptions{Properties: []string{}, Show: c.Options.Show}, textAt(violation, "property")
	switch {
	case of.Show != "":
	case property == explorer.AssertProperty: // which may be in any property that was checked
		of.Properties = c.Options.Properties
	case slices.ContainsFunc(m.Properties, func(p machine.PropertyInfo) bool { return p.Name == property }):
		of.Properties = []string{property}
	}
	model, err := build(c.entry, c.constants)
	if err != nil {
		return nil, err
	}
	return model.Untyped().Compile(of)
}

// conclude checks that the end of a replayed trace shows what the report claims.
func (f Finding) conclude(c *claim, violation any, replayed *explorer.Replayed) Finding {
	property := textAt(violation, "property")
	message := replayed.Violated[property]
	switch explorer.BehaviourKind(textAt(violation, "kind")) {
	case explorer.Safety:
		if message == "" {
			return f.wrong(c, fmt.Sprintf("property %s is not violated in the last state", brief(property)))
		}
		f.Note += "; the last state violates " + property + ": " + message
		f.decisive = true
	case explorer.Reached:
		if message == "" || property != c.Options.Show {
			return f.wrong(c, fmt.Sprintf("witness %s is not reached in the last state", brief(property)))
		}
		f.Note += "; the last state satisfies " + property
		f.decisive = true
	case explorer.Deadlock:
		if property != "" {
			return f.wrong(c, fmt.Sprintf("property = %s, but the trace is of a deadlock", brief(property)))
		}
		if at(violation, "hang") != nil {
			f.Note += "; only the repeated run checks that the last state hangs"
			return f
		}
		if len(replayed.Enabled) > 0 {
			return f.wrong(c, "the last state is not a deadlock: "+replayed.Enabled[0].Label+" is enabled")
		}
		if !replayed.Stuck {
			return f.wrong(c, "the last state is not a deadlock: it is terminal, or only a bound blocks further steps")
		}
		f.Note += "; the last state is a deadlock"
		f.decisive = true
	case explorer.Liveness:
		f.Note += "; only the repeated run checks that the lasso is fair and violates " + pathElement(property)
	default:
		f.Wrong = []string{fmt.Sprintf("kind = %s: a trace cannot have this kind", brief(at(violation, "kind")))}
	}
	return f
}

// stepsOf reads the trace of a violation.
func stepsOf(violation any) (labels []string, states []any, err error) {
	fields, ok := violation.(map[string]any)
	if !ok {
		return nil, nil, fmt.Errorf("violation = %s; expected an object", brief(violation))
	}
	trace := listAt(fields, "trace")
	if len(trace) == 0 {
		return nil, nil, fmt.Errorf("trace = %s; expected a list of steps", brief(fields["trace"]))
	}
	back, err := backOf(fields, trace)
	if err != nil {
		return nil, nil, err
	}
	for k, s := range append(slices.Clone(trace), back...) {
		step, _ := s.(map[string]any)
		label, ok := step["action"].(string)
		if !ok {
			return nil, nil, fmt.Errorf("trace[%d].action = %s; expected a label", k, brief(step["action"]))
		}
		labels, states = append(labels, label), append(states, step["state"])
	}
	return labels, states, nil
}

// backOf returns the step that closes a lasso; none if there is none.
func backOf(violation map[string]any, trace []any) ([]any, error) {
	lasso, _ := violation["lasso"].(map[string]any)
	back, ok := lasso["back"].(map[string]any)
	if !ok {
		return nil, nil
	}
	n, _ := violation["loop"].(json.Number)
	loop, err := n.Int64()
	if err != nil || loop < 0 || loop >= int64(len(trace)) {
		return nil, fmt.Errorf("loop = %s; expected a position in the trace", brief(violation["loop"]))
	}
	return []any{back}, nil
}

// closes returns an error unless the last of the steps of a lasso leads back to the state at which its loop begins.
func closes(m *machine.Machine, violation any, labels []string, states []any) error {
	lasso, _ := at(violation, "lasso").(map[string]any)
	if _, returns := lasso["back"].(map[string]any); !returns || has(lasso, "turns") {
		return nil // with turns, counters have other values; the repeated run checks the lasso
	}
	n, _ := at(violation, "loop").(json.Number)
	loop, _ := n.Int64() // backOf has checked it
	last := len(states) - 1
	wrong := differences("lasso.back.state", states[last], states[loop])
	if len(wrong) == 0 {
		return nil
	}
	if m.Interpreted == nil || m.Interpreted.View == "" {
		return errors.New(wrong[0])
	}
	known := make([]json.RawMessage, last)
	for k := range known {
		known[k], _ = json.Marshal(states[k]) // it was read from JSON
	}
	g := behaviour.NewGuide(m)
	path, _, err := g.Follow(labels[1:last], known, nil)
	if err == nil {
		_, err = g.Returns(path, int(loop), labels[last])
	}
	return err
}

// unshown lists the history variables that a trace does not show.
func unshown(m *machine.Machine, state any) []string {
	fields, _ := state.(map[string]any)
	return slices.DeleteFunc(slices.Clone(m.History), func(name string) bool { return has(fields, name) })
}
