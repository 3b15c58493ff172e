package report

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/behaviour"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/machine"
	"github.com/mcheck/mcheck/render"
)

// wrong shows why the first counterexample is one: in a few sentences, and as a diagram.
func (d *document) wrong() error {
	title := "Explanation"
	if d.violation.Kind == explorer.Reached {
		title = "Witness"
	}
	if len(d.violation.Trace) < 2 { // there is no step to draw
		d.add(section{ID: "why", Title: title, Text: bullets(d.why())})
		return nil
	}
	var dot bytes.Buffer
	if err := render.SequenceDOT(&dot, d.run, d.violation); err != nil {
		return err
	}
	d.add(section{ID: "why", Title: title, Text: bullets(d.why()), Figures: []*figure{{
		Name: "sequence", dot: dot.Bytes(),
		Caption: "The steps from top to bottom, with one lane per node and one arrow per delivered message.",
	}}})
	return nil
}

// counterexamples shows the first state by state and as a graph, and of the others the
// states.
func (d *document) counterexamples() error {
	others := 0
	for _, v := range d.run.Result.Behaviours() {
		text, err := written(func(b *bytes.Buffer) error { return render.Behaviour(b, v) })
		if err != nil {
			return err
		}
		if v != d.violation {
			others++
			d.fold(section{ID: fmt.Sprintf("other-%d", others), Title: "Also found: " + render.Headline(v), Text: code(text)})
			continue
		}
		var dot bytes.Buffer
		if err := render.TraceDOT(&dot, d.run, v); err != nil {
			return err
		}
		d.fold(section{ID: "trace", Title: "Trace", Text: code(text), Trace: true})
		if v.Lasso != nil && len(v.Lasso.Fair) > 0 {
			d.fold(section{ID: "fair", Title: "Fairness", Text: bullets(render.Fulfilled(v))})
		}
		d.fold(section{ID: "graph", Title: "Trace graph", Figures: []*figure{{
			Name: "trace", dot: dot.Bytes(), Caption: "Each state, with the step that led to it and the variables that changed.",
		}}})
	}
	return nil
}

// fair says what the fairness conditions say of a loop, if it is bounded or not.
var fair = map[bool]string{
	false: "The behaviour is fair: it satisfies every fairness condition of the model.",
	true:  "The behaviour is fair only because of the model's bounds, so the property is undecided.",
}

// why says what makes the property false, what it claims, which step is wrong, and what
// rule that breaks.
func (d *document) why() (sentences []string) {
	v := d.violation
	say := func(format string, args ...any) { sentences = append(sentences, fmt.Sprintf(format, args...)) }
	if v.Lasso != nil {
		say("%s: %s.", capital(render.Repeats(v)), v.Message)
	} else {
		say("In state %d, %s.", len(v.Trace)-1, v.Message)
	}
	if v.Claim != "" && v.Claim != v.Message {
		say("Definition of %s: %s.", v.Property, v.Claim)
	}
	if v.Lasso != nil && len(v.Lasso.Fair) > 0 {
		say("%s", fair[v.Lasso.Bounded])
	}
	if left := d.run.Divergences[v]; left != nil {
		say("The faulty step is step %d, %s. %s", left.At, left.Step.Label, instead(left, v.Trace))
	}
	if d.run.Breaks != "" {
		say("Broken rule: %s.", d.run.Breaks)
	}
	for _, bug := range d.subject.Entry.Bugs {
		if bug.Name == d.run.Bug {
			say("Injected bug: %s.", bug.Doc)
		}
	}
	return sentences
}

func capital(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// instead says what the correct protocol does in place of a step.
func instead(l *behaviour.Divergence, trace []explorer.Step) string {
	switch {
	case l.At == 0:
		return "The correct protocol has no such initial state."
	case l.Right != nil:
		return "In the correct protocol, the effect of this step is " +
			strings.Join(changes(trace[l.At-1].State, l.Right.State), "; ") + "."
	case len(l.Ahead) == 0:
		return "In the correct protocol, this node has no enabled step in that state."
	}
	return "In the correct protocol, this node can take only these steps: " + strings.Join(l.Ahead, "; ") + "."
}

func changes(from, to machine.Value) []string {
	if out := inWords(render.Changes(from, to)); out != nil {
		return out
	}
	return []string{"nothing"}
}

func inWords(changes []render.Change) (out []string) {
	for _, c := range changes {
		out = append(out, c.String())
	}
	return out
}
