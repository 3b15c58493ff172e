package render

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Induction is what there is to say about an attempt to establish an inductive
// invariant: its result, and the model's constants.
type Induction struct {
	Result    *induct.Result
	Constants []display.Constant
	Bug       string
	Without   []string // lemmas that were left out
	Size      []string // notes on how the constants, or sampling, were chosen
	Warnings  []string // findings that may invalidate the verdict
}

func (i Induction) title() string {
	title := display.Run{Result: &explorer.Result{Model: i.Result.Model}, Constants: i.Constants, Bug: i.Bug}.Title()
	if len(i.Without) > 0 {
		title += ", without " + strings.Join(i.Without, ", ")
	}
	return title
}

// InductionText writes the counterexamples to induction, the matrix of obligations, what the answer rests on, and the verdict.
func InductionText(w io.Writer, i Induction) error {
	p := newPrinter(w)
	for k, x := range i.Result.Counterexamples {
		if x.Undecided && x.Row != induct.EvaluationRow && i.Result.Verdict != induct.Incomplete {
			p.Hanging(fmt.Sprintf("#%d  ", k+1), failure(x)+": "+x.Message, 4) // the verdict does not rest on its state
			p.Linef("")
			continue
		}
		p.obligationFails(k, x)
	}
	p.matrix(i.Result)
	p.Linef("")
	p.proofLedger(i)
	p.Linef("")
	p.proved(i)
	return p.Err
}

// failure says in a line what a counterexample shows.
func failure(x *induct.Counterexample) string {
	switch {
	case x.Undecided && x.Row == induct.EvaluationRow:
		return "the model cannot be evaluated"
	case x.Undecided:
		return cmp.Or(x.Action, "Init") + " gives " + x.Field + " a value that is not covered"
	case x.Initial:
		return x.Row + " does not hold initially"
	case x.Action == "":
		return x.Row + " does not follow from the lemmas"
	case x.Row == typeRow:
		return x.Action + " leads to a state that is not type-correct"
	}
	return x.Row + " is not preserved by " + x.Action
}

const typeRow = "type-correct"

func (p *printer) obligationFails(k int, x *induct.Counterexample) {
	head := fmt.Sprintf("#%d  %s", k+1, failure(x))
	p.Linef("%s\n%s", head, strings.Repeat("=", len([]rune(head))))
	p.Hanging("     ", reachability(x), 5)
	for _, v := range display.Variables(x.From) {
		p.Hanging("       "+v.Name+" = ", v.Value, 11)
	}
	if x.Label != "" {
		p.Linef("")
		p.Hanging("     ", cmp.Or(x.Named, x.Label), 9)
		if x.Rule != "" {
			p.Hanging("     (", x.Rule+")", 6)
		}
		p.Changes(x.From, x.To)
	}
	p.Hanging("  !! ", x.Message, 5)
	p.Linef("")
}

// reachability says what the state of a counterexample is, and what follows.
func reachability(x *induct.Counterexample) string {
	if x.Initial {
		return "an initial state:"
	}
	text := "a state that satisfies all lemmas"
	if x.Undecided {
		known := map[induct.Reachability]string{
			induct.Reachable: " and is reachable", induct.Unreachable: " but is not reachable",
		}
		return text + known[x.Reachable] + ":"
	}
	switch x.Reachable {
	case induct.Reachable:
		what := x.Row + " is not an invariant"
		if x.Row == typeRow {
			what = "Induction.States is incomplete"
		}
		steps := display.Count(uint64(max(0, x.Depth-1)), "step")
		return fmt.Sprintf("%s and is REACHABLE in %s, so %s:", text, steps, what)
	case induct.Unreachable:
		return text + " but is not reachable, so the lemmas are too weak:"
	case induct.Unreached:
		return text + " and is not reachable within the model's bounds; it may be reachable beyond them:"
	}
	return text + "; its reachability is unknown:"
}

func (p *printer) proved(i Induction) {
	r := i.Result
	var implied []string
	for _, row := range r.Obligations {
		if row.Kind == induct.ImpliedRow {
			implied = append(implied, row.Name)
		}
	}
	what := display.Count(uint64(len(r.Lemmas)), "lemma")
	switch r.Verdict {
	case induct.Proved:
		hold, are, imply := "hold", "are", "imply"
		if len(r.Lemmas) == 1 {
			hold, are, imply = "holds", "is", "implies"
		}
		do := fmt.Sprintf("%s initially and %s preserved by every step", hold, are)
		if len(implied) > 0 {
			do = fmt.Sprintf("%s initially, %s preserved by every step, and %s %s",
				hold, are, imply, strings.Join(implied, ", "))
		}
		if r.Enclosed > 0 {
			do += ", given the ranges of the fields"
		}
		p.Hanging("PROVED: ", what+" "+do, 8)
		p.warnings(i.Warnings)
		p.Entry("model", i.title())
		if r.Source != "" {
			p.Entry("covers", covers(r))
		}
		p.provisos(r)
	case induct.Refuted:
		p.Hanging("REFUTED: ", fmt.Sprintf("%s for the %s of %s", failed(r.Counterexamples), what, i.title()), 9)
		p.warnings(i.Warnings)
		if r.Reason != "" && r.Source != "" && !r.Stopped {
			p.Entry("undecided", r.Reason+"; more obligations may fail")
		} else if r.Reason != "" {
			p.Entry("stopped early", r.Reason+"; more obligations may fail")
		}
		if k := slices.IndexFunc(r.Counterexamples, (*induct.Counterexample).Violates); r.Source != "" && k >= 0 {
			p.Entry("next", fmt.Sprintf("%s is false in a reachable state (#%d), so no further lemma can help; "+
				"fix it or the model", r.Counterexamples[k].Row, k+1))
		} else if r.Source != "" {
			p.Entry("next", "no reachable counterexample was found, so the lemmas may only be too weak; add more, or use --find")
		}
	case induct.Incomplete:
		p.Hanging("INCOMPLETE: ", fmt.Sprintf("%s, so nothing is proved about the %s of %s", r.Reason, what, i.title()), 12)
		p.warnings(i.Warnings)
		if text := advice(r); text != "" {
			p.Entry("next", text)
		}
	}
	if len(i.Size) > 0 {
		p.Entry("size", i.Size...)
	}
}

func failed(all []*induct.Counterexample) string {
	n := len(slices.DeleteFunc(slices.Clone(all), func(x *induct.Counterexample) bool { return x.Undecided }))
	if n == 1 {
		return "1 obligation fails"
	}
	return display.Count(uint64(n), "obligation") + " fail"
}

func examined(r *induct.Result) string {
	text := fmt.Sprintf("%s generated", display.Count(r.Made, "type-correct state"))
	if r.Mode == induct.Sampled {
		text = fmt.Sprintf("%s sampled, %s distinct", display.Count(r.Samples, "state"), display.Group(r.Distinct))
	}
	return fmt.Sprintf("%s; %s checked from the %s that satisfy all lemmas",
		text, display.Count(r.Steps, "step"), display.Group(r.Satisfying))
}

// letter names the k-th lemma in the matrix: a to z, a1 to z1 and so on.
func letter(k int) string {
	name := string(rune('a' + k%26))
	if k >= 26 {
		name += fmt.Sprint(k / 26)
	}
	return name
}

// matrix writes the obligations: a row a lemma, a column an action.
func (p *printer) matrix(r *induct.Result) {
	letters := map[string]string{}
	for k, l := range r.Lemmas {
		letters[l] = letter(k)
	}
	table := [][]string{{"", "", "init"}}
	for a := range r.Actions {
		table[0] = append(table[0], fmt.Sprint(a+1))
	}
	var implied []induct.Row
	for _, row := range r.Obligations {
		if row.Kind == induct.ImpliedRow {
			implied = append(implied, row)
			continue
		}
		line := []string{letters[row.Name], row.Name, cellText(row.Initial, nil)}
		for _, c := range row.Actions {
			if row.Kind == induct.TypeCorrect {
				line = append(line, cellText(c, nil))
			} else {
				line = append(line, cellText(c, letters))
			}
		}
		table = append(table, line)
	}
	p.Linef("Obligations, by lemma and action")
	p.table(table)
	for _, row := range implied {
		p.Hanging("      implied: ", row.Name+"  "+cellText(row.Implied, letters), 15)
	}
	p.Linef("")
	for a, action := range r.Actions {
		taken := display.Count(action.Steps, "step")
		if action.Steps == 0 {
			taken = "NEVER TAKEN from a state that satisfies the lemmas"
		}
		p.Linef("  %3d  %s: %s", a+1, action.Name, taken)
	}
	p.Linef("")
	for _, line := range legend(r) {
		p.Hanging("  ", line, 2)
	}
}

func legend(r *induct.Result) []string {
	out := []string{"ok: holds."}
	if r.Verdict == induct.Incomplete || r.Reason != "" || r.Mode == induct.Sampled {
		out[0] = "ok: no counterexample among the states checked."
	}
	if len(r.Counterexamples) > 0 {
		out[0] += " #N: counterexample N above."
	}
	switch r.Mode {
	case induct.All:
		out = append(out, "Letters: a smallest set of lemmas that proves the obligation; -: no lemma is needed.")
	case induct.Pruned:
		if r.Supported {
			out = append(out, "Letters with +: lemmas that the obligation needs; it may also need others.")
		}
	}
	return out
}

// cellText says how an obligation fares; without letters, whether it holds.
func cellText(c *induct.Cell, letters map[string]string) string {
	switch {
	case !c.Holds:
		return fmt.Sprintf("#%d", c.Counterexample+1)
	case letters == nil:
		return "ok"
	}
	var on []string
	for _, l := range c.Support {
		on = append(on, letters[l])
	}
	text := strings.Join(on, "")
	switch {
	case c.Exact && text == "":
		return "-"
	case c.Exact:
		return text
	case text == "":
		return "ok"
	}
	return text + "+"
}

// table writes rows whose columns are aligned, the first two to the left.
func (p *printer) table(rows [][]string) {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for k, text := range row {
			widths[k] = max(widths[k], len([]rune(text)))
		}
	}
	for _, row := range rows {
		var line strings.Builder
		for k, text := range row {
			width := widths[k]
			if k < 2 {
				width = -width
			}
			fmt.Fprintf(&line, "  %*s", width, text)
		}
		p.Linef("%s", strings.TrimRight(line.String(), " "))
	}
}

func (p *printer) proofLedger(i Induction) {
	r := i.Result
	p.Linef("Scope and assumptions")
	p.Entry("model", i.title())
	p.Entry("explored", examined(r))
	if r.Elapsed > 0 {
		p.Entry("took", fmt.Sprintf("%v, %s generated, %s", r.Elapsed.Round(time.Millisecond),
			display.Count(r.Partial, "partial state"), display.Count(uint64(r.Workers), "worker")))
	}
	p.Entry("states", madeFrom(r)...)
	if r.Source == "" {
		p.Entry("variables", valuesOf(r)...)
	} else {
		p.Entry("derived from", r.Source)
		p.Entry("values", covered(r)...)
	}
	if len(r.Within) > 0 {
		p.Entry("bounds", "states: "+strings.Join(r.Within, ", ")+i.argued())
	}
	if r.Refused > 0 {
		p.Entry("bounds", "actions: "+display.Count(r.Refused, "step")+" beyond a bound, not checked")
	}
	if r.Verdict == induct.Proved && len(r.Lemmas) > 1 {
		p.Entry("lemmas", needed(r)...)
	}
}

// argued says where the model's argument that its bounds on states suffice does not apply: to bugs,
// and without all lemmas.
func (i Induction) argued() string {
	var but []string
	if i.Bug != "" {
		but = append(but, "without the bug")
	}
	if len(i.Without) > 0 {
		but = append(but, "with all lemmas")
	}
	if but == nil || i.Result.Source != "" {
		return ""
	}
	return "; the argument that these bounds suffice applies only to the model " + strings.Join(but, " and ")
}

// needed says whether each lemma is known to be needed.
func needed(r *induct.Result) (out []string) {
	switch {
	case !r.Supported:
		return []string{"not checked for redundancy: too many states (see --max-support)"}
	case len(r.Redundant) > 0:
		out = append(out, "possibly redundant, one at a time: "+strings.Join(r.Redundant, ", "))
	default:
		out = append(out, "each is needed by another lemma or a property")
	}
	if r.Mode == induct.Pruned {
		out = append(out, "based on "+display.Count(r.FailingOne, "state")+" in which one lemma fails for one element")
	}
	return out
}

// madeFrom says how the states were chosen.
func madeFrom(r *induct.Result) []string {
	space := "an unknown number of"
	if r.Space != nil {
		space = induct.Approximately(r.Space)
	}
	switch {
	case r.Mode != induct.Sampled && r.Reason != "" && (r.Source == "" || r.Stopped):
		return []string{fmt.Sprintf("%s of %s type-correct states, reachable or not", display.Group(r.Made), space)}
	case r.Mode == induct.All:
		return []string{fmt.Sprintf("all %s type-correct states, reachable or not", display.Group(r.Made))}
	case r.Mode == induct.Pruned && r.Source != "":
		return []string{fmt.Sprintf("all that satisfy the lemmas, reachable or not, out of %s type-correct states", space)}
	case r.Mode == induct.Pruned:
		return []string{
			fmt.Sprintf("all that satisfy the lemmas, reachable or not, out of %s type-correct states", space),
			fmt.Sprintf("%s pruned because a lemma failed; the lemmas' Reads declarations were tested on a sample of them",
				display.Count(r.Abandoned, "partial state")),
		}
	}
	out := []string{fmt.Sprintf("%s with seed %d (%s distinct), out of %s type-correct states",
		display.Count(r.Samples, "sample"), r.Seed, display.Group(r.Distinct), space)}
	if r.Failed > 0 {
		out = append(out, fmt.Sprintf("%s produced no state", display.Count(r.Failed, "sample")))
	}
	if r.Source != "" {
		return append(out, "not uniform: most are reachable states with some values changed at random")
	}
	return append(out, "not uniform: variables are sampled in the order below")
}

// valuesOf lists the variables, those with as many values in a row together.
func valuesOf(r *induct.Result) []string {
	var out []string
	for k := 0; k < len(r.Variables); {
		same := k
		var names []string
		for ; same < len(r.Variables) && r.Variables[same].Values == r.Variables[k].Values; same++ {
			names = append(names, r.Variables[same].Name)
		}
		each := ""
		if len(names) > 1 {
			each = " each"
		}
		values := display.Count(uint64(max(0, r.Variables[k].Values)), "value")
		if r.Variables[k].Values < 0 {
			values, each = "values depend on earlier variables", ""
		}
		out = append(out, strings.Join(names, ", ")+": "+values+each)
		k = same
	}
	return slices.Clip(out)
}
