package display

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/builtin"
)

// Repeats says which states of a lasso are repeated for ever.
func Repeats(v *explorer.Behaviour) string {
	switch first, last := v.Lasso.Loop, len(v.Trace)-1; {
	case v.Lasso.Back == nil:
		return fmt.Sprintf("the system stays in state %d forever", last)
	case first == last:
		return fmt.Sprintf("state %d repeats forever", last) + upTo(v.Lasso.View)
	default:
		return fmt.Sprintf("states %d to %d repeat forever", first, last) + upTo(v.Lasso.View)
	}
}

// upTo qualifies a loop that closes only in a view. It is empty if there is none.
func upTo(view string) string {
	if view == "" {
		return ""
	}
	return ", up to the " + view
}

// lasso writes how a behaviour continues forever, and why that is fair. The run may be the zero value.
func (p *Printer) lasso(run Run, v *explorer.Behaviour) {
	r, l := run.Result, v.Lasso
	if l.Back == nil {
		p.Linef("  *  no further step is taken")
	} else {
		back := fmt.Sprintf("back to state %d by %s", l.Loop, l.Back.Name())
		if l.Back.Sentence != "" && l.Back.Origin == nil {
			back += ": " + l.Back.Sentence
		}
		p.title("  *  ", back, uncited(v.Trace, l.Back))
		p.effects(&v.Trace[len(v.Trace)-1], l.Back, l.Back.Name())
		p.note(l.Back)
		if l.Raised > 0 {
			p.Linef("       (%s)", Growth(l))
		}
		if l.Turns > 0 {
			p.Linef("     The counters keep their order; %d turns of the loop were replayed with real values.", l.Turns)
		}
	}
	switch {
	case len(l.Fair) == 0:
		return
	case l.Bounded:
		p.Linef("     This behaviour is fair only because of the bounds:")
	case !p.cites && builtin.OrCopy(run.entry): // the reader has not written the conditions
		p.Hanging("     ", "No step is unfairly postponed in this run; --ledger says which steps must eventually happen.", 5)
		return
	case r != nil && !p.cites && !isModule(r): // the formulas are for the ledger, and for those who wrote them
		p.Hanging("     ", strings.TrimSpace(Assumed(r)+" The run satisfies every fairness condition."), 5)
		return
	default:
		p.Linef("     This behaviour satisfies every fairness condition:")
	}
	for _, f := range Fulfilled(v) {
		p.Hanging("     - ", f, 7)
	}
}

// Growth says what goes on while the states of a lasso are repeated: that of the numbers
// that are stored as ranks.
func Growth(l *explorer.Lasso) string { return fmt.Sprintf("%s +%d per iteration", l.Ranks, l.Raised) }

// fewInstances is how many instances of a conjunct of fairness are named one by one.
const fewInstances = 8

// Fulfilled says how a loop meets each fairness condition, those that it meets in
// the same way together.
func Fulfilled(v *explorer.Behaviour) []string {
	var ways []string
	met := map[string][]explorer.FairOnLoop{}
	for _, f := range v.Lasso.Fair {
		way := wayOf(f)
		if met[way] == nil {
			ways = append(ways, way)
		}
		met[way] = append(met[way], f)
	}
	for k, way := range ways {
		ways[k] = strings.Join(conditions(v, met[way]), ", ") + ": " + way
	}
	return ways
}

func wayOf(f explorer.FairOnLoop) string {
	switch f.How {
	case explorer.Taken:
		return fmt.Sprintf("taken from state %d", f.At)
	case explorer.Disabled:
		return fmt.Sprintf("not enabled in state %d", f.At)
	case explorer.CutOff:
		return "requires a step that a bound or constraint excludes"
	}
	return "not enabled in any repeated state"
}

// conditions names conditions; of many about instances of the same action, it tells
// the number.
func conditions(v *explorer.Behaviour, met []explorer.FairOnLoop) (names []string) {
	number := map[string]int{}
	for _, f := range met {
		number[f.Conjunct]++
	}
	for k, f := range met {
		switch n := number[f.Conjunct]; {
		case n <= fewInstances && f.Condition == "Fair() of all":
			names = append(names, unowned(v))
		case n <= fewInstances:
			names = append(names, strings.Replace(f.Condition, "Fair() of ", "steps of ", 1))
		case k == 0 || met[k-1].Conjunct != f.Conjunct:
			names = append(names, fmt.Sprintf("%s for %d instances", f.Conjunct, n))
		}
	}
	return names
}

// unowned names the steps that Fair treats as one more process, with those actions of the trace that are among them.
func unowned(v *explorer.Behaviour) string {
	steps := slices.Clone(v.Trace[1:])
	if v.Lasso.Back != nil {
		steps = append(steps, *v.Lasso.Back)
	}
	var actions []string
	for _, s := range steps {
		ownerless := s.Action != "" && s.Node == "" && len(s.Args) == 0 && s.Event == ""
		if ownerless && !slices.Contains(actions, s.Action) {
			actions = append(actions, s.Action)
		}
	}
	if actions == nil {
		return "steps that name no process"
	}
	return "steps that name no process (such as " + series(actions, "and") + ")"
}

// closing writes the arrow of a drawing that closes the loop.
func (p *Printer) closing(v *explorer.Behaviour, all *lanes) {
	last := len(v.Trace)
	if v.Lasso.Back == nil {
		p.Linef("  s%d -> s%d [color=%q, style=dashed, penwidth=2, label=<%s>];",
			last, last, alarm.back, edgeText("no further step", ""))
		return
	}
	b, title := v.Lasso.Back, "back by "+v.Lasso.Back.Name()
	if v.Lasso.Raised > 0 {
		title += ", " + Growth(v.Lasso)
	}
	p.Linef("  s%d -> s%d [color=%q, penwidth=2.5, label=<%s>];", last, v.Lasso.Loop+1, all.colour(b.Node).back,
		edgeText(title, b.Rule))
}

// lassoObject is how JSON shows the end of a lasso.
type lassoObject struct {
	// Back is the step from the last state to that at violation.loop; null if nothing
	// more happens.
	Back *stepObject     `json:"back"`
	Fair []fairnessProof `json:"fair"`
	// Ranks names the numbers that are stored as ranks, and Raised tells by how much
	// they grow in each round.
	Ranks  string `json:"ranks,omitempty"`
	Raised int    `json:"raised,omitempty"`
	// Turns is how often the loop was replayed with real values, if it changes counters.
	Turns int `json:"turns,omitempty"`
}

type fairnessProof struct {
	Condition string              `json:"condition"`
	Conjunct  string              `json:"conjunct"`
	How       explorer.Fulfilment `json:"how"`
	At        int                 `json:"at"` // a position in the trace
}

func lassoOf(v *explorer.Behaviour) *lassoObject {
	if v.Lasso == nil {
		return nil
	}
	out := &lassoObject{Ranks: v.Lasso.Ranks, Raised: v.Lasso.Raised, Turns: v.Lasso.Turns}
	out.Fair = Convert(v.Lasso.Fair, func(f explorer.FairOnLoop) fairnessProof {
		return fairnessProof{f.Condition, f.Conjunct, f.How, f.At}
	})
	if v.Lasso.Back != nil {
		back := stepOf(v.Lasso.Back, &v.Trace[len(v.Trace)-1])
		out.Back = &back
	}
	return out
}

type temporalObject struct {
	Name    string           `json:"name"`
	Kind    string           `json:"kind"`
	Formula string           `json:"formula"`
	Verdict explorer.Verdict `json:"verdict"` // "" if it was not checked
	Why     string           `json:"why"`
}

type fairnessObject struct {
	Name       string `json:"name"`
	Conditions int    `json:"conditions"`
	Enabled    bool   `json:"enabled"`
}

type graphObject struct {
	States     uint64 `json:"states"`
	Steps      uint64 `json:"steps"`
	StateBytes uint64 `json:"state_bytes"`
	StepBytes  uint64 `json:"step_bytes"`
}

func graphOf(g explorer.GraphSize) *graphObject {
	if g.States == 0 {
		return nil
	}
	return &graphObject{g.States, g.Steps, g.StateBytes, g.StepBytes}
}

// liveness writes the lines of the ledger about temporal properties, if there are
// any.
func (p *Printer) liveness(l *explorer.Ledger) {
	for k, t := range l.Temporal {
		label := ""
		if k == 0 {
			label = "liveness"
		}
		p.Entry(label, temporal(t))
	}
	for k, f := range l.Fairness {
		label := ""
		if k == 0 {
			label = "fairness"
		}
		p.Entry(label, fairness(f))
	}
	if g := l.Graph; g.States > 0 {
		p.Entry("state graph", fmt.Sprintf("%s, %s", Count(g.States, "state"), Count(g.Steps, "non-stuttering step")))
	}
}

func temporal(t explorer.TemporalStatus) string {
	text := fmt.Sprintf("%s (%v, %s): ", t.Name, t.Kind, t.Formula)
	switch {
	case t.Verdict == "":
		return text + "not checked: " + t.Why
	case t.Why != "":
		return text + string(t.Verdict) + "; " + t.Why
	}
	return text + string(t.Verdict)
}

func fairness(f explorer.FairnessStatus) string {
	switch {
	case !f.Enabled:
		return f.Name + ": has no effect, because its actions are never enabled"
	case f.Process:
		return fmt.Sprintf("%s: assumed for each process (%d)", f.Name, f.Conditions)
	case f.Conditions > 1:
		return fmt.Sprintf("%s: assumed for each of %d instances", f.Name, f.Conditions)
	}
	return f.Name + ": assumed"
}
