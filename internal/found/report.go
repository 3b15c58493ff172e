package found

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/induct"
	"github.com/mcheck/mcheck/internal/display"
	"github.com/mcheck/mcheck/internal/infer"
	"github.com/mcheck/mcheck/internal/machine"
)

// A Verdict is the answer of a search for lemmas.
type Verdict string

// The verdicts. Only the checker's own verdict makes a result Proved.
const (
	Proved     Verdict = "proved"
	Violated   Verdict = "violated"
	Incomplete Verdict = "incomplete"
)

// A Report is the result of a search. It is also the JSON object.
type Report struct {
	Model      string         `json:"model"`
	Params     display.Params `json:"params"`
	Bug        string         `json:"bug"`
	Verdict    Verdict        `json:"verdict"`
	Outcome    infer.Outcome  `json:"outcome"`
	Reason     string         `json:"reason,omitempty"`
	Properties []string       `json:"properties"`
	// Conjuncts names the properties that are part of the inductive invariant. The others follow from the lemmas.
	Conjuncts []string        `json:"conjuncts"`
	Lemmas    []Lemma         `json:"lemmas"`
	Open      *Counterexample `json:"open"`
	Violated  string          `json:"violated,omitempty"`
	Trace     []Step          `json:"trace,omitempty"`
	Reachable int             `json:"reachable"`
	Sampled   int             `json:"sampled"`
	Checked   *Checked        `json:"checked"`
	NextSize  *NextSize       `json:"next_size"`
	TLA       string          `json:"tla,omitempty"`
	Go        string          `json:"go,omitempty"`
	Size      []string        `json:"size,omitempty"` // how the constants were chosen
	ElapsedS  float64         `json:"elapsed_s"`

	Title string   `json:"-"`
	Next  []string `json:"-"` // what the user can do now
}

// A Lemma is a lemma that was found.
type Lemma struct {
	Name     string          `json:"name"`
	Sentence string          `json:"sentence"`
	TLA      string          `json:"tla"`
	Removes  *Counterexample `json:"removes"`
}

// A Counterexample is a step that falsifies a lemma or a property.
type Counterexample struct {
	From     machine.Value `json:"from"`
	Label    string        `json:"label"`
	To       machine.Value `json:"to"`
	Violates string        `json:"violates"`
}

// A Step is a state of a trace and the step that leads to it.
type Step struct {
	Label string        `json:"label"`
	State machine.Value `json:"state"`
}

// Checked describes the confirmation by the checker of inductive invariants.
type Checked struct {
	Satisfying uint64   `json:"satisfying"`
	Steps      uint64   `json:"steps"`
	Refused    uint64   `json:"refused"`
	Within     []string `json:"within"`
	// DerivedFrom says where the type-correct states come from. It is empty if the model declares them.
	DerivedFrom string `json:"derived_from"`
	// Limited describes the fields that have only the values that were observed.
	Limited []string `json:"limited"`
}

// NextSize is the result of the trial on a larger instance.
type NextSize struct {
	Constants      string          `json:"constants"`
	Sampled        int             `json:"sampled"`
	Counterexample *Counterexample `json:"counterexample"`
	Skipped        string          `json:"skipped,omitempty"`
	Violated       string          `json:"violated,omitempty"` // a property that a reachable state violates
}

// TypeCorrect is the name of the obligation that steps do not leave the type-correct states.
const TypeCorrect = "type-correct"

// Surplus takes the place of a property in a counterexample that is only a state, and is excluded so that the checker
// has fewer states to generate.
const Surplus = "surplus"

// Report describes a result. The caller fills in the model, its constants and the time.
func (s *Subject) Report(r *infer.Result) *Report {
	out := &Report{
		Verdict: Incomplete, Outcome: r.Outcome, Properties: s.Properties, Conjuncts: s.Properties, Lemmas: []Lemma{},
		Reachable: r.Reachable, Sampled: r.Sampled, Violated: r.Violated,
	}
	if r.Outcome == infer.Unsafe {
		out.Verdict = Violated
		for k, step := range r.Trace {
			if k > 0 && s.Label != nil {
				step.Label = s.Label(r.Trace[k-1].State, step.State)
			}
			out.Trace = append(out.Trace, Step{step.Label, s.View(step.State)})
		}
		return out
	}
	names := s.Names(r.Lemmas)
	for k, l := range r.Lemmas {
		out.Lemmas = append(out.Lemmas, Lemma{Name: names[k], Sentence: s.Sentence(l), TLA: s.TLA(l)})
		if k < len(r.Removes) {
			out.Lemmas[k].Removes = s.counterexample(r.Removes[k], names)
		}
	}
	out.Open = s.counterexample(r.Open, names)
	if t := r.Larger; t != nil {
		out.NextSize = &NextSize{s.Larger, t.Sampled, s.counterexample(t.Counterexample, names), t.Skipped, t.Violated}
	}
	switch {
	case r.Outcome == infer.Stuck:
		out.Reason = "no candidate lemma excludes the counterexample above"
	case r.Outcome == infer.Stopped:
		out.Reason = "the search was stopped"
	case !r.Exhaustive:
		out.Reason = "the lemmas were tested only on samples"
	default:
		out.Verdict = Proved
	}
	if s.Checked != nil && r.Outcome == infer.Found {
		if c := s.Checked(); c != nil && c.Verdict == induct.Proved && r.Exhaustive {
			out.Checked = &Checked{c.Satisfying, c.Steps, c.Refused, append([]string{}, c.Within...), c.Source, []string{}}
			if c.Source == "" && len(c.Within) > 0 {
				// That such bounds hide no counterexample must be argued for each set of lemmas: see package induct.
				out.Verdict = Incomplete
				out.Reason = "the lemmas are inductive within the bounds of Induction.Within and on samples beyond them, " +
					"but nothing shows that these bounds suffice for them"
			}
			for _, field := range c.Coverage {
				if field.Seen {
					out.Checked.Limited = append(out.Checked.Limited, field.Field+": "+field.Values)
				}
			}
		} else if c != nil && c.Reason != "" && !r.Exhaustive {
			out.Reason += " (" + c.Reason + ")"
		}
	}
	return out
}

func (s *Subject) counterexample(x *infer.Counterexample, names []string) *Counterexample {
	if x == nil {
		return nil
	}
	out := &Counterexample{From: s.View(x.From), Label: x.Label, To: s.View(x.To), Violates: x.Property}
	if s.Label != nil {
		out.Label = cmp.Or(s.Label(x.From, x.To), x.Label)
	}
	if x.Property == "" && x.Lemma >= 0 && x.Lemma < len(names) {
		out.Violates = names[x.Lemma]
	}
	return out
}

// Definitions returns the lemmas and their conjunction as TLA+ definitions.
func (r *Report) Definitions() string {
	var b strings.Builder
	all := slices.Clone(r.Conjuncts)
	for _, l := range r.Lemmas {
		for _, line := range display.Lines(display.OneLine(l.Sentence), display.Width) {
			b.WriteString(`\* ` + line + "\n")
		}
		b.WriteString(l.Name + " ==\n    " + display.OneLine(l.TLA) + "\n\n")
		all = append(all, l.Name)
	}
	b.WriteString("FoundInvariant ==\n    /\\ " + strings.Join(all, "\n    /\\ ") + "\n")
	return b.String()
}

// Text writes the lemmas with their counterexamples, what the answer rests on, and the verdict.
func (r *Report) Text(w io.Writer) error {
	p := &display.Printer{W: w}
	if r.Verdict == Violated {
		r.trace(p)
		return p.Err
	}
	for k, l := range r.Lemmas {
		p.Linef("%d. %s", k+1, l.Name)
		p.Hanging("   ", l.Sentence, 3)
		if x := l.Removes; x != nil && x.Violates == Surplus {
			p.Linef("   It reduces the number of states to check, and excludes this one:")
			variables(p, x.From)
		} else if x != nil {
			l.Removes.text(p, "   Without it, a step from this state violates %s:")
		}
		p.Linef("")
	}
	if r.Open != nil {
		r.Open.text(p, "No candidate lemma excludes this state, from which a step violates %s:")
		p.Linef("")
	}
	if r.NextSize != nil && r.NextSize.Counterexample != nil {
		r.NextSize.Counterexample.text(p, "At the next size, this step violates %s:")
		p.Linef("")
	}
	r.ledger(p)
	p.Linef("")
	properties, lemmas := strings.Join(r.Properties, ", "), display.Count(uint64(len(r.Lemmas)), "lemma")
	switch {
	case r.Verdict != Proved:
		p.Hanging("INCOMPLETE: ", r.Reason+", so nothing is proved about "+properties, 12)
	case len(r.Lemmas) == 0:
		p.Hanging("PROVED: ", "no lemma is needed; "+strings.Join(r.Properties, " and ")+" is already inductive", 8)
	case len(r.Conjuncts) == 0:
		p.Hanging("PROVED: ", "found an inductive invariant of "+lemmas+" that implies "+properties, 8)
	default:
		p.Hanging("PROVED: ", "found an inductive invariant of "+lemmas+" together with "+properties, 8)
	}
	if n := r.NextSize; n != nil && n.Violated != "" {
		p.Hanging("warning: ", n.Violated+" is violated at the next size: "+n.Constants, 9)
	} else if n != nil && n.Counterexample != nil {
		p.Hanging("warning: ", "the invariant is not inductive at the next size: "+n.Constants, 9)
	}
	p.Entry("model", r.Title)
	if c := r.Checked; r.Verdict == Proved && c != nil {
		if len(c.Limited) > 0 {
			p.Entry("covers", `only the states with the values under "limited to" above`)
		}
		if len(c.Within) > 0 {
			p.Entry("covers", "only the states within the constraints "+strings.Join(c.Within, ", "))
		}
	}
	p.Verbatim("next", r.Next...)
	return p.Err
}

func (r *Report) ledger(p *display.Printer) {
	p.Linef("Scope and assumptions")
	p.Entry("model", r.Title+"; nothing is proved for other sizes")
	p.Entry("size", r.Size...)
	p.Entry("searched", fmt.Sprintf("%s; took %.1fs", display.Count(uint64(r.Reachable), "reachable state"), r.ElapsedS))
	if c := r.Checked; c != nil {
		p.Entry("checked", fmt.Sprintf("every type-correct state that satisfies the invariant: %s and %s",
			display.Count(c.Satisfying, "state"), display.Count(c.Steps, "step")))
		if c.DerivedFrom != "" {
			p.Entry("derived from", c.DerivedFrom)
			p.Entry("limited to", c.Limited...)
		}
		if len(c.Within) > 0 {
			p.Entry("bounds", "states: "+strings.Join(c.Within, ", "))
		}
		if c.Refused > 0 {
			p.Entry("bounds", "actions: "+display.Count(c.Refused, "step")+" beyond a bound, not checked")
		}
	} else if r.Sampled > 0 {
		p.Entry("sampled", display.Count(uint64(r.Sampled), "state"))
	}
	switch n := r.NextSize; {
	case n == nil:
	case n.Skipped != "":
		p.Entry("next size", "not tried: "+n.Skipped)
	case n.Counterexample != nil:
		p.Entry("next size", n.Constants+": the invariant is NOT inductive there; search at that size")
	default:
		p.Entry("next size", n.Constants+": no counterexample in "+display.Count(uint64(n.Sampled), "sampled state"))
	}
}

func (x *Counterexample) text(p *display.Printer, format string) {
	if x.Violates == TypeCorrect {
		p.Linef(strings.Replace(format, "violates", "leaves the", 1), TypeCorrect+" states")
	} else {
		p.Linef(format, x.Violates)
	}
	variables(p, x.From)
	if x.Label != "" {
		p.Hanging("     ", x.Label, 9)
		p.Changes(x.From, x.To)
	}
}

func variables(p *display.Printer, state machine.Value) {
	for _, v := range display.Variables(state) {
		p.Hanging("       "+v.Name+" = ", v.Value, 11)
	}
}

func (r *Report) trace(p *display.Printer) {
	for k, step := range r.Trace {
		p.Hanging(fmt.Sprintf("%3d  ", k), cmp.Or(step.Label, "initial state"), 9)
		if k == 0 {
			variables(p, step.State)
		} else {
			p.Changes(r.Trace[k-1].State, step.State)
		}
	}
	p.Linef("")
	p.Hanging("VIOLATED: ", fmt.Sprintf("%s is false after %s, so no inductive invariant implies it",
		r.Violated, display.Count(uint64(max(0, len(r.Trace)-1)), "step")), 10)
	p.Entry("model", r.Title)
	p.Verbatim("next", r.Next...)
}
