package display

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/machine"
)

// Width is that of a terminal's line.
const Width = 100

// Text writes what fits on a screen: the counterexamples, what the verdict rests on in a
// few lines, and the verdict.
func Text(w io.Writer, run Run) error {
	p := &Printer{W: w}
	p.counterexamples(run)
	p.basis(run)
	p.Linef("")
	p.verdict(run)
	return p.Err
}

// FullText writes the same with the whole ledger, and with the rules that the steps cite.
func FullText(w io.Writer, run Run) error {
	p := &Printer{W: w, cites: true}
	p.counterexamples(run)
	p.ledger(run)
	p.Linef("")
	p.verdict(run)
	return p.Err
}

// Counterexamples writes the violations of a run: each with its trace, and what is wrong
// with it.
func Counterexamples(w io.Writer, run Run) error {
	p := &Printer{W: w, cites: true}
	p.counterexamples(run)
	p.violations(run)
	return p.Err
}

// Trace writes a behaviour: numbered states, each with the action that led to it, and what
// that changed. The rule that an action cites stands where the action comes first.
func Trace(w io.Writer, steps []explorer.Step) error {
	p := &Printer{W: w, cites: true}
	p.trace(steps)
	return p.Err
}

// Summary writes the verdict, and what it rests on in a few lines.
func Summary(w io.Writer, run Run) error {
	p := &Printer{W: w}
	p.basis(run)
	p.Linef("")
	p.verdict(run)
	return p.Err
}

// took tells in a line what the run cost, if that is known.
func (p *Printer) took(r *explorer.Result) {
	if r.Elapsed == 0 {
		return
	}
	precision := time.Millisecond
	if r.Elapsed >= 10*time.Second {
		precision = 100 * time.Millisecond
	}
	p.Entry("took", fmt.Sprintf("%v, %s generated a second, %s MB of memory, %s", r.Elapsed.Round(precision),
		Group(uint64(float64(r.Generated)/r.Elapsed.Seconds())), Group(r.PeakRSS>>20), Count(uint64(r.Workers), "worker")))
}

// Printer remembers the first error, so that the code above it reads like the
// text that it writes.
type Printer struct {
	W     io.Writer
	cites bool // steps name the rules that their actions cite
	Err   error
}

func (p *Printer) Linef(format string, args ...any) {
	if p.Err == nil {
		_, p.Err = fmt.Fprintf(p.W, format+"\n", args...)
	}
}

// Hanging writes text after head, its further lines indented by indent.
func (p *Printer) Hanging(head, text string, indent int) {
	for k, l := range Lines(text, max(Width-indent, 40)) {
		if k > 0 {
			head = strings.Repeat(" ", indent)
		}
		p.Linef("%s%s", head, l)
	}
}

// counterexamples writes the behaviours that were found, one after the other.
func (p *Printer) counterexamples(run Run) {
	all := run.Result.Behaviours()
	for k, v := range all {
		if len(all) > 1 {
			p.Linef("%d of %d: %s", k+1, len(all), Headline(v))
		}
		if len(v.Trace) > 0 {
			p.steps(run, v)
			p.Linef("")
		}
	}
}

// Behaviour writes a behaviour, and in the end what it violates or shows.
func Behaviour(w io.Writer, v *explorer.Behaviour) error {
	p := &Printer{W: w, cites: true}
	p.behaviour(v)
	return p.Err
}

func (p *Printer) behaviour(v *explorer.Behaviour) {
	p.steps(Run{}, v)
	switch {
	case v.Lasso != nil:
		p.Hanging("!! ", Repeats(v)+": "+v.Message, 3)
	case len(v.Trace) > 0:
		p.Hanging(fmt.Sprintf("%s state %d: ", mark(v), len(v.Trace)), Headline(v)+": "+v.Message, 12)
	default:
		p.Hanging("!! ", v.Message, 3)
	}
}

// mark is what stands before what a behaviour ends in.
func mark(v *explorer.Behaviour) string {
	if v.Kind == explorer.Reached {
		return "=>"
	}
	return "!!"
}

// steps writes the steps of a behaviour that was found.
func (p *Printer) steps(run Run, v *explorer.Behaviour) {
	wrong := -1
	if d := run.Divergences[v]; d != nil {
		wrong = d.At
	}
	for k := range v.Trace {
		if v.Lasso != nil && v.Lasso.Back != nil && k == v.Lasso.Loop {
			p.Linef("  *  the loop begins: %s", Repeats(v))
		}
		p.step(v.Trace, k, k == wrong)
		p.abstract(v.Trace, k, v.Abstract)
	}
	if v.Lasso != nil {
		p.lasso(v)
	}
}

func (p *Printer) trace(steps []explorer.Step) {
	for k := range steps {
		p.step(steps, k, false)
	}
}

// step writes the k-th step of a behaviour, with a mark if it is a wrong one.
func (p *Printer) step(steps []explorer.Step, k int, wrong bool) {
	s := &steps[k]
	head := fmt.Sprintf("%3d  ", k+1)
	if wrong {
		head = fmt.Sprintf("%3d> ", k+1)
	}
	if k == 0 {
		p.Hanging(head, "initially "+Whole(s.State), 9)
	} else {
		p.title(head, s.Label, uncited(steps[:k], s))
		p.Changes(steps[k-1].State, s.State)
	}
	p.note(s)
}

// title writes what is done, and the rule that it cites if the reader is to know, on the
// same line if there is room.
func (p *Printer) title(head, title, rule string) {
	if rule != "" && p.cites {
		rule = "(" + rule + ")"
		if len([]rune(head+title+"  "+rule)) <= Width {
			title, rule = title+"  "+rule, ""
		}
	}
	p.Hanging(head, title, 9)
	if rule != "" && p.cites {
		p.Hanging("     ", rule, 6)
	}
}

// uncited returns the rule that a step cites, unless an earlier one cites it.
func uncited(before []explorer.Step, s *explorer.Step) string {
	if slices.ContainsFunc(before, func(b explorer.Step) bool { return b.Action == s.Action && b.Rule == s.Rule }) {
		return ""
	}
	return s.Rule
}

// stepTitle names the k-th step of a trace, which begins with an initial state.
func stepTitle(k int, s explorer.Step) string {
	if k == 0 {
		return "initial state"
	}
	return s.Label
}

func (p *Printer) note(s *explorer.Step) {
	if s.Note != "" {
		p.Linef("       (%s)", s.Note)
	}
}

// Changes writes what has changed from one state to the next.
func (p *Printer) Changes(from, to machine.Value) {
	changes := Changes(from, to)
	if len(changes) == 0 {
		p.Linef("       (nothing changes)")
		return
	}
	p.Hanging("       ", SideBySide(changes, to), 9)
}

// Columns writes rows whose columns are as wide as they need.
func (p *Printer) Columns(rows [][]string) {
	for _, row := range rows {
		var b strings.Builder
		for k, cell := range row {
			width := 0
			for _, other := range rows {
				width = max(width, len([]rune(other[k])))
			}
			fmt.Fprintf(&b, "%-*s  ", width, cell)
		}
		p.Linef("%s", strings.TrimRight(b.String(), " "))
	}
}
