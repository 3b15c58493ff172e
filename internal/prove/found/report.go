package found

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/show/display"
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
	// ViolatedAt names the constants that were raised to get the trace, if any were.
	ViolatedAt string `json:"violated_at,omitempty"`
	// Searches are the searches for violations that came first. Unproved names the other safety properties, and
	// the temporal properties of a module.
	Searches  []Search  `json:"searches,omitempty"`
	Unproved  []string  `json:"unproved,omitempty"`
	Trace     []Step    `json:"trace,omitempty"`
	Reachable int       `json:"reachable"`
	Sampled   int       `json:"sampled"`
	Checked   *Checked  `json:"checked"`
	NextSize  *NextSize `json:"next_size"`
	// Further describes the other sizes in whose reachable states the lemmas were tested.
	Further []string `json:"further_sizes,omitempty"`
	// NotInductiveWith is one of them at which the invariant has a counterexample, which need not be reachable.
	NotInductiveWith string `json:"not_inductive_with,omitempty"`
	// AllSizes is nil unless a solver was asked.
	AllSizes *AllSizes `json:"all_sizes,omitempty"`
	TLA      string    `json:"tla,omitempty"`
	// TLAUnchecked says that the TLA+ text is a translation that was not evaluated against a module.
	TLAUnchecked bool     `json:"tla_unchecked,omitempty"`
	Go           string   `json:"go,omitempty"`
	Size         []string `json:"size,omitempty"` // how the constants were chosen
	ElapsedS     float64  `json:"elapsed_s"`

	Title string   `json:"-"`
	Next  []string `json:"-"` // what the user can do now
}

// A Lemma is a lemma that was found.
type Lemma struct {
	Name     string          `json:"name"`
	Sentence string          `json:"sentence"`
	TLA      string          `json:"tla"`
	Removes  *Counterexample `json:"removes"`
	// FalseWith has larger constants at which the lemma is false in a reachable state, if any are known.
	FalseWith string `json:"false_with,omitempty"`
}

// Limit marks the lemmas that fail at other sizes, and adds a warning about each violated property. The command
// returns the command line that checks a property.
func (r *Report) Limit(failures []Failure, command func(property string) string) {
	for _, f := range failures {
		for _, k := range f.Lemmas {
			r.Lemmas[k].FalseWith = cmp.Or(r.Lemmas[k].FalseWith, f.Constants)
		}
		warned := r.NextSize != nil && r.NextSize.Violated != "" ||
			slices.ContainsFunc(r.Searches, func(s Search) bool { return s.Violated == f.Property })
		if f.Property != "" && !warned {
			r.Searches = append(r.Searches, Search{Constants: f.Constants, Violated: f.Property, Command: command(f.Property)})
		}
	}
}

// AllSizes is a solver's answer about the invariant. It has either a Range or a Reason.
type AllSizes struct {
	Range       string `json:"range,omitempty"` // for which it is proved
	Assumptions string `json:"assumptions,omitempty"`
	Reason      string `json:"reason,omitempty"` // why it is not
	// Refuted says that the solver has a counterexample, which need not be reachable. Constants are those that it chose.
	Refuted   bool   `json:"refuted,omitempty"`
	Constants string `json:"constants,omitempty"`
}

// A Counterexample is a step that falsifies a lemma or a property.
type Counterexample struct {
	From     machine.Value `json:"from"`
	Label    string        `json:"label"`
	To       machine.Value `json:"to"`
	Violates string        `json:"violates"`
	// Constants describes the size of the states, if a lemma is needed only at another than the model's own.
	Constants string `json:"constants,omitempty"`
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
	// Messages is set if a bound on the messages was lifted.
	Messages *Messages `json:"messages,omitempty"`
}

// Messages describes a check of all sets of messages.
type Messages struct {
	All int `json:"all"` // the type-correct messages
	// Ambient is how many of them no lemma mentions. They were left out of the states, and were received in all.
	Ambient int `json:"ambient"`
}

// A Search is a breadth-first search for a violation of the safety properties.
type Search struct {
	Constants string `json:"constants"` // those that were changed; empty at the model's own size
	States    uint64 `json:"states"`
	Complete  bool   `json:"complete"`
	Violated  string `json:"violated,omitempty"`
	Command   string `json:"command,omitempty"` // shows the violation
}

// NextSize is the result of the trial on a larger instance.
type NextSize struct {
	Constants      string          `json:"constants"`
	Sampled        int             `json:"sampled"`
	Counterexample *Counterexample `json:"counterexample"`
	Skipped        string          `json:"skipped,omitempty"`
	Violated       string          `json:"violated,omitempty"` // a property that a reachable state violates
	Command        string          `json:"command,omitempty"`  // shows that; a module's configuration must have Constants
}

// TypeCorrect is the name of the obligation that steps do not leave the type-correct states.
const TypeCorrect = "type-correct"

// Surplus takes the place of a property in a counterexample that is only a state, and is excluded so that the checker
// has fewer states to generate.
const Surplus = "surplus"

// Violation returns the report of a trace that violates a property.
func Violation(property string, trace []Step) *Report {
	return &Report{
		Verdict: Violated, Outcome: infer.Unsafe, Properties: []string{}, Conjuncts: []string{}, Lemmas: []Lemma{},
		Violated: property, Trace: trace,
	}
}

func (s *Subject) violation(property string, steps []infer.Step, reachable int) *Report {
	var trace []Step
	for k, step := range steps {
		if k > 0 && s.Label != nil {
			step.Label = s.Label(steps[k-1].State, step.State)
		}
		trace = append(trace, Step{step.Label, s.View(step.State)})
	}
	out := Violation(property, trace)
	out.Properties, out.Reachable = s.Properties, reachable
	return out
}

// Report describes a result. The caller fills in the model, its constants and the time.
func (s *Subject) Report(r *infer.Result) *Report {
	if r.Outcome == infer.Unsafe && r.Violated != s.Unasked {
		return s.violation(r.Violated, r.Trace, r.Reachable)
	}
	names := s.Names(r.Lemmas)
	next := s.nextSize(r.Larger, names)
	if next != nil && next.Violated != "" && s.Intended != nil && s.Intended() {
		out := s.violation(next.Violated, r.Larger.Trace, r.Reachable)
		out.ViolatedAt = s.Larger
		return out
	}
	out := &Report{
		Verdict: Incomplete, Outcome: r.Outcome, Properties: s.Properties, Conjuncts: s.Properties, Lemmas: []Lemma{},
		Reachable: r.Reachable, Sampled: r.Sampled, NextSize: next, NotInductiveWith: s.constantsOf(r.NotInductiveIn),
	}
	for k, l := range r.Lemmas {
		out.Lemmas = append(out.Lemmas, Lemma{Name: names[k], Sentence: s.Sentence(l), TLA: s.TLA(l)})
		if k < len(r.FalseIn) {
			out.Lemmas[k].FalseWith = s.constantsOf(r.FalseIn[k])
		}
		if k < len(r.Removes) && r.Removes[k] != nil {
			out.Lemmas[k].Removes = s.counterexample(r.Removes[k], names)
			out.Lemmas[k].Removes.Constants = s.constantsOf(r.Removes[k].In)
		}
	}
	for _, k := range r.Further {
		out.Further = append(out.Further, s.Further[k])
	}
	out.Open = s.counterexample(r.Open, names)
	switch {
	case r.Outcome == infer.Unsafe:
		out.Reason = "the types come from " + s.Unasked + ", which the configuration does not check and which is " +
			"false after " + display.Count(uint64(len(r.Trace)-1), "step")
		out.Next = []string{"make " + s.Unasked + " true in all reachable states, also in those just beyond a CONSTRAINT"}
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
			out.Checked = &Checked{
				Satisfying: c.Satisfying, Steps: c.Steps, Refused: c.Refused, Within: append([]string{}, c.Within...),
				DerivedFrom: c.Source, Limited: []string{}, Messages: s.Messages,
			}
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

const uncheckedTLA = `\* UNCHECKED: this is a translation from a Go model, with the names of its traces. It was not
\* evaluated against a module. Adapt it, then run: mcheck induct MODULE.tla --lemma FoundInvariant

`

// Unconfirmed is a comment for code whose lemmas were not confirmed.
const Unconfirmed = "INCOMPLETE: these lemmas were not shown to be inductive."

// limit returns a remark to append to the sentence of a lemma that is not general.
func (l Lemma) limit() string {
	if l.FalseWith == "" {
		return ""
	}
	return " (only at this size: it is false with " + l.FalseWith + ")"
}

// Limits returns a line for each reason why the invariant is known not to be general.
func (r *Report) Limits() (lines []string) {
	add := func(what, constants string) {
		lines = append(lines, display.OneLine("ONLY AT THIS SIZE: "+what+" with "+constants+"."))
	}
	for _, l := range r.Lemmas {
		if l.FalseWith != "" {
			add(l.Name+" is false", l.FalseWith)
		}
	}
	for _, s := range r.Searches {
		if s.Violated != "" {
			add(s.Violated+" is violated", s.Constants)
		}
	}
	if n := r.NextSize; n != nil && n.Violated != "" {
		add(n.Violated+" is violated", n.Constants)
	} else if n != nil && n.Counterexample != nil {
		add("the invariant is not inductive", n.Constants)
	}
	if r.NotInductiveWith != "" {
		add("the invariant is not inductive", r.NotInductiveWith)
	}
	if a := r.AllSizes; a != nil && a.Refuted {
		add("the invariant is not inductive", cmp.Or(a.Constants, "unbounded values"))
	}
	return lines
}

// Definitions returns the lemmas and their conjunction as TLA+ definitions.
func (r *Report) Definitions() string {
	var b strings.Builder
	all := slices.Clone(r.Conjuncts)
	if r.TLAUnchecked {
		b.WriteString(uncheckedTLA)
	}
	if r.Verdict != Proved {
		b.WriteString(`\* ` + Unconfirmed + "\n\n")
	}
	for _, l := range r.Lemmas {
		for _, line := range display.Lines(display.OneLine(l.Sentence+l.limit()), display.Width) {
			b.WriteString(`\* ` + line + "\n")
		}
		b.WriteString(l.Name + " ==\n    " + display.OneLine(l.TLA) + "\n\n")
		all = append(all, l.Name)
	}
	for _, line := range r.Limits() {
		b.WriteString(`\* ` + line + "\n")
	}
	b.WriteString("FoundInvariant ==\n    /\\ " + strings.Join(all, "\n    /\\ ") + "\n")
	return b.String()
}
