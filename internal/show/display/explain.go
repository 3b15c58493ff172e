package display

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/spec"
)

// goal names what a behaviour ends in, in the middle of a sentence.
func goal(v *explorer.Behaviour) string {
	if v.Kind == explorer.Reached {
		return v.Property
	}
	return "the violation"
}

// Explanation writes a minimized counterexample of a run.
func Explanation(w io.Writer, run Run, e *behaviour.Explanation) error {
	p := citingPrinter(w)
	if isModule(run.Result) {
		e = new(*e)
		e.Behaviour = withAskedName(e.Behaviour)
	}
	v := e.Behaviour
	head := Headline(v)
	p.Hanging("", head+" in "+run.Title(), 2)
	p.warnings(run.Result)
	p.Hanging("  ", minimized(e), 2)
	if e.Moved > 0 {
		p.Linef("  %d steps were reordered to group them by node.", e.Moved)
	}
	p.Linef("")
	for k := range v.Trace {
		p.stepAs(v.Trace, k, e.Divergence != nil && e.Divergence.At == k, false)
		if e.Environment[k] != "" {
			p.Linef("     [environment: %s]", e.Environment[k])
		}
		if e.Divergence != nil && e.Divergence.At == k {
			p.divergence(e)
		}
		if e.PointOfNoReturn != nil && e.PointOfNoReturn.At == k {
			p.Linef("     ^^^ POINT OF NO RETURN")
			p.Hanging("     ", noReturn(run, e), 5)
		}
	}
	if v.Lasso != nil {
		p.Hanging("  *  ", Repeats(v), 5)
		if v.Lasso.Back != nil {
			p.Hanging("     ", fmt.Sprintf("back to state %d by %s", v.Lasso.Loop, v.Lasso.Back.Name()), 9)
		}
		if e.Divergence != nil && e.Divergence.At == len(v.Trace) {
			p.divergence(e)
		}
	}
	p.Linef("")
	p.Hanging(fmt.Sprintf("%s state %d: ", mark(v), len(v.Trace)-1), head+": "+v.Message, 12)
	p.noPointOfNoReturn(run, e)
	if e.Missing != nil {
		steps := strings.Join(e.Missing.Steps, ", ")
		p.Hanging("", fmt.Sprintf("In state %d, the correct protocol could continue with: %s", e.Missing.At, steps), 2)
	}
	if e.Same != "" {
		p.Hanging("No faulty step: ", e.Same, 2)
	}
	if run.Bug != "" && run.Why != "" {
		p.Hanging("", "Why the rule exists: "+run.Why, 2)
	}
	return p.Err
}

// minimized says what is left of the original.
func minimized(e *behaviour.Explanation) string {
	left := len(e.Behaviour.Trace) - 1
	if e.Whole != "" {
		return fmt.Sprintf("The trace of %s was not minimized: %s.", Count(uint64(left), "step"), e.Whole)
	}
	text := fmt.Sprintf("Minimized from %d to %s.", e.Before, Count(uint64(left), "step"))
	if left == e.Before {
		text = fmt.Sprintf("The trace has %s and is already minimal.", Count(uint64(left), "step"))
	}
	if left > 0 {
		text += " Every step is needed to reach " + goal(e.Behaviour) + "."
	}
	return text
}

// noReturn says what the point of no return is, and how it can be avoided.
func noReturn(run Run, e *behaviour.Explanation) string {
	at := e.PointOfNoReturn.At
	target := goal(e.Behaviour)
	text := "From this state on, every fair behaviour reaches " + target + ", even with no further environment steps."
	if isModule(run.Result) { // which has no environment, and whose own fairness conditions play no part here
		text = "From this state on, every behaviour that keeps taking the enabled steps reaches " + target + "."
	}
	label := e.Behaviour.Trace[at].Name()
	switch {
	case at == 0:
		return text
	case e.PointOfNoReturn.Environment:
		return text + fmt.Sprintf(" Without the environment step %s, %s can be avoided.", label, target)
	case e.PointOfNoReturn.Sibling != "":
		return text + fmt.Sprintf(" In state %d it can still be avoided by taking %s instead of %s.",
			at-1, cmp.Or(e.PointOfNoReturn.SiblingNamed, e.PointOfNoReturn.Sibling), label)
	}
	return text + fmt.Sprintf(" In state %d it can still be avoided.", at-1)
}

// noPointOfNoReturn says why none is marked, or what may come before it.
func (p *Printer) noPointOfNoReturn(run Run, e *behaviour.Explanation) {
	v := e.PointOfNoReturn
	if v == nil {
		return
	}
	if v.At < 0 && len(v.Undecided) == 0 && isModule(run.Result) {
		p.Hanging("", "Only the last step makes "+goal(e.Behaviour)+" certain.", 2)
	} else if v.At < 0 && len(v.Undecided) == 0 {
		p.Hanging("", "Only the last step makes "+goal(e.Behaviour)+" certain: before it, the protocol can still "+
			"avoid that if nothing else goes wrong.", 2)
	}
	if len(v.Undecided) > 0 {
		why := "a bound of the model excludes some steps"
		if v.Cut {
			why = fmt.Sprintf("the search was limited to %s", Count(uint64(v.States), "state"))
		}
		head := "The point of no return may be earlier: "
		if v.At < 0 {
			head = "No point of no return was found: "
		}
		p.Hanging("", fmt.Sprintf("%sit is unknown whether %s is inevitable from %s, because %s.",
			head, goal(e.Behaviour), positions(v.Undecided), why), 2)
	}
}

// positions names states.
func positions(ks []int) string {
	if len(ks) > 1 && ks[len(ks)-1]-ks[0] == len(ks)-1 {
		return fmt.Sprintf("states %d to %d", ks[0], ks[len(ks)-1])
	}
	var names []string
	for _, k := range ks {
		names = append(names, fmt.Sprint(k))
	}
	if len(names) == 1 {
		return "state " + names[0]
	}
	return "states " + strings.Join(names, ", ")
}

// divergence says what the correct protocol does instead of a step.
func (p *Printer) divergence(e *behaviour.Explanation) {
	d := e.Divergence
	p.Linef("     ^^^ FAULTY STEP: the correct protocol behaves differently here")
	if d.Expected != "" {
		p.Hanging("     ", "In the correct protocol, "+d.Expected+".", 5)
	}
	switch {
	case d.Expected != "" && d.Right == nil: // a list of other steps would add nothing
	case d.At == 0:
		p.Linef("     It does not have this initial state.")
	case d.Right != nil:
		p.Linef("     It takes the same step, but makes these changes instead:")
		if d.Right.Sentence != "" && d.Right.Sentence != d.Step.Sentence {
			p.Hanging("       ", d.Right.Sentence, 9)
		}
		p.effects(&e.Behaviour.Trace[d.At-1], d.Right, d.Right.Name())
	case d.Instead != nil:
		p.Linef("     It cannot take this step. It takes this one instead:")
		p.Hanging("       ", captioned(d.Instead, p.width()-hangingIndent), 9)
	case len(d.Ahead) > 0:
		p.Linef("     It cannot take this step. The same node can take these steps instead:")
		for _, l := range d.Ahead {
			p.Hanging("     - ", cmp.Or(d.Names[l], l), 9)
		}
	default:
		p.Linef("     It cannot take this step, or any other step of the same node.")
	}
}

// ExplanationJSON writes the same as an object.
func ExplanationJSON(w io.Writer, run Run, e *behaviour.Explanation) error {
	return WriteJSON(w, explanationOf(run, e))
}

type explanationObject struct {
	Model     string           `json:"model"`
	Params    Params           `json:"params"`
	Bug       string           `json:"bug"`
	Violation *violationObject `json:"violation"`
	Witness   *violationObject `json:"witness,omitempty"` // in its place, if that was to be shown
	// Environment is, by position in the trace, the kind of environment step; "" for
	// the protocol's own.
	Environment []spec.EventKind `json:"environment"`
	Steps       int              `json:"steps_before"` // that the counterexample had
	Moved       int              `json:"moved"`
	Whole       string           `json:"whole,omitempty"` // why it was left as it is
	Pivot       *pivotObject     `json:"pivot"`           // null if the behaviour is endless, so that no moment decides
	Departure   *departureObject `json:"departure"`       // null if there is none
	// Missing are steps that the correct protocol could take where the behaviour stays.
	Missing *behaviour.Missing `json:"missing,omitempty"`
	// Same says why there is neither, though there is a bug.
	Same string `json:"same,omitempty"`
}

type pivotObject struct {
	At          *int   `json:"at"` // a position in the trace; null if none was found
	Undecided   []int  `json:"undecided"`
	States      int    `json:"states"`
	Cut         bool   `json:"cut"`
	Environment bool   `json:"environment"`
	Sibling     string `json:"sibling"`
}

type departureObject struct {
	At    int         `json:"at"`
	Right *stepObject `json:"right"` // what the correct protocol does in this step; null if it has none such
	Ahead []string    `json:"ahead"`
}

func explanationOf(run Run, e *behaviour.Explanation) explanationObject {
	shown := violationOf(e.Behaviour)
	out := explanationObject{
		Model: run.Result.Model, Params: run.Constants, Bug: run.Bug, Environment: e.Environment,
		Steps: e.Before, Moved: e.Moved, Whole: e.Whole, Missing: e.Missing, Same: e.Same,
	}
	if e.Behaviour.Kind == explorer.Reached {
		out.Witness = &shown
	} else {
		out.Violation = &shown
	}
	if p := e.PointOfNoReturn; p != nil {
		out.Pivot = &pivotObject{Undecided: append([]int{}, p.Undecided...), States: p.States, Cut: p.Cut, Environment: p.Environment, Sibling: p.Sibling}
		if p.At >= 0 {
			out.Pivot.At = &p.At
		}
	}
	if d := e.Divergence; d != nil {
		out.Departure = &departureObject{At: d.At, Ahead: append([]string{}, d.Ahead...)}
		if d.Right != nil {
			right := stepOf(d.Right, before(e.Behaviour.Trace, d.At))
			out.Departure.Right = &right
		}
	}
	return out
}

// before returns the step before the k-th, or the first.
func before(trace []explorer.Step, k int) *explorer.Step { return &trace[max(0, k-1)] }
