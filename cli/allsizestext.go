package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/job"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/display"
)

// maxUndecided is how many obligations that are not proved the text lists for one module.
const maxUndecided = 8

// show prints, for each module, the matrix, the obligations that are not proved, the verdict and its ledger. Then it
// names the steps of the written proof that are stale, and those whose invariants are proved.
func (u *unbounded) show(w io.Writer, s *job.Unbounded) error {
	p := display.NewPrinter(w)
	for k, r := range s.Proofs {
		if k > 0 {
			p.Linef("")
		}
		if r.Violation != nil {
			for line := range strings.Lines(r.Violation.Trace) {
				p.Linef("%s", strings.TrimSuffix(line, "\n"))
			}
		} else {
			showMatrix(p, r)
		}
		showFailures(p, r)
		p.Linef("")
		showVerdict(p, r, s)
		if r.Verdict == allsizes.Proved || k == len(s.Proofs)-1 {
			showFindings(p, s.Mirror.Findings())
		}
		showDifferences(p, r)
		u.showLedger(p, r, s.SpecificationOnly)
	}
	if s.Mirror != nil {
		showComparison(p, s.Mirror)
	}
	if s.Violates != "" {
		p.Linef("")
		p.Hanging("note: ", "bug "+s.Bug+" violates "+s.Violates+" in the model; this proof does not rule that out", 6)
	}
	if len(s.Stale)+len(s.Steps) > 0 {
		p.Linef("")
	}
	for _, stale := range s.Stale {
		p.Hanging("STALE: ", stale, 7)
	}
	if s.Steps != nil {
		p.Hanging("", "Steps of "+u.entry.Proof.File+" whose invariants this proves: "+strings.Join(s.Steps, ", "), 2)
	}
	return p.Err
}

// showFindings prints what tests have shown of the Go model, below a verdict about its module.
func showFindings(p *display.Printer, sentences []string) {
	label := "Go model"
	for _, text := range sentences {
		p.Hanging(fmt.Sprintf("  %-15s", label), withoutCode(text), 17)
		label = ""
	}
}

// showComparison says where a Go model agrees with its module, or why that is not known.
func showComparison(p *display.Printer, tied *tie.Result) {
	p.Linef("")
	if tied.ValuesDiffer {
		p.Hanging("", "Correct the Go model or its TLA+ module: "+withoutCode(tied.Reason), 2)
		return
	}
	if tied.Uncompared {
		p.Hanging("", "The Go model cannot be compared with its TLA+ module: "+withoutCode(tied.Reason), 2)
		return
	}
	p.Linef("The Go model and its TLA+ module agree in:")
	for _, clause := range tied.Compared {
		p.Hanging("  ", withoutCode(clause), 4)
	}
}

// showMatrix has a row for the initial states and for each action, and a column for each lemma.
func showMatrix(p *display.Printer, r *allsizes.Result) {
	marks := map[allsizes.Status]string{allsizes.Proved: "+", allsizes.Refuted: "X", allsizes.Unknown: "?"}
	legendText := "+ proved, X refuted, ? unknown"
	mark := func(o allsizes.Obligation) string {
		if o.Cause == allsizes.NotTried {
			return "."
		}
		return marks[o.Status]
	}
	if r.Has(allsizes.NotTried) {
		legendText += ", . not tried"
	}
	type cell struct {
		kind          allsizes.Kind
		action, lemma string
	}
	cells := map[cell]string{}
	for _, o := range r.Obligations {
		c := cell{o.Kind, o.Action, o.Lemma}
		if o.Kind == allsizes.Initial {
			c.action = r.Init
		}
		if old := cells[c]; old == "" || old == marks[allsizes.Proved] || o.Status == allsizes.Refuted {
			cells[c] = mark(o)
		}
	}
	head, legend := []string{""}, []string(nil)
	for k, lemma := range r.Lemmas {
		head = append(head, strconv.Itoa(k+1))
		legend = append(legend, fmt.Sprintf("%d=%s", k+1, lemma))
	}
	rows := [][]string{head}
	add := func(kind allsizes.Kind, action string) {
		row := []string{"  " + action}
		for _, lemma := range r.Lemmas {
			row = append(row, cmp.Or(cells[cell{kind, action, lemma}], marks[allsizes.Unknown]))
		}
		rows = append(rows, row)
	}
	add(allsizes.Initial, r.Init)
	for _, action := range r.Actions {
		add(allsizes.Preserved, action)
	}
	p.Hanging("", "Lemmas of "+r.Module+": "+strings.Join(legend, ", "), 2)
	p.Linef("")
	p.Columns(rows)
	p.Linef("")
	for _, o := range r.Obligations {
		if o.Kind == allsizes.Step || o.Kind == allsizes.Implication {
			p.Linef("  %s %s", mark(o), o.Statement())
		}
	}
	for _, name := range r.ActionProperties {
		worst := marks[allsizes.Proved]
		for _, action := range r.Actions {
			if m := cells[cell{allsizes.Satisfied, action, name}]; m != marks[allsizes.Proved] && worst != "X" {
				worst = m
			}
		}
		p.Linef("  %s every step satisfies %s", worst, name)
	}
	p.Linef("  (%s)", legendText)
}

// showFailures prints the first counterexample, and names the other obligations that are not proved.
func showFailures(p *display.Printer, r *allsizes.Result) {
	failed := slices.DeleteFunc(slices.Clone(r.Obligations), func(o allsizes.Obligation) bool {
		return o.Status == allsizes.Proved || o.Cause == allsizes.NotTried
	})
	if o := r.Undefined(); o != nil && r.Stopped == "" {
		failed = append(failed, *o)
	}
	if len(failed) > 0 {
		p.Linef("")
	}
	explained := false
	for _, o := range failed[:min(len(failed), maxUndecided)] {
		text := o.Statement()
		if o.Reason != "" {
			text += " (" + o.Reason + ")"
		}
		p.Hanging(string(o.Status)+": ", text, 9)
		if !explained && len(o.Model) > 0 {
			explained = true
			p.Linef("  counterexample:")
			for _, line := range o.Model {
				p.Hanging("    ", line, 8)
			}
		}
	}
	if more := len(failed) - maxUndecided; more > 0 {
		p.Linef("and %d more; --json lists all", more)
	}
}

func showVerdict(p *display.Printer, r *allsizes.Result, of *job.Unbounded) {
	total := display.Count(uint64(len(r.Obligations)), "obligation")
	say := func(word, format string, args ...any) {
		p.Hanging(word+": ", fmt.Sprintf(format, args...), utf8.RuneCountInString(word)+2)
	}
	switch unknown := r.Count(allsizes.Unknown); {
	case r.Verdict == allsizes.Proved:
		names := r.Properties
		if len(names) == 0 {
			names = r.Lemmas
		}
		names = slices.Concat(names, r.ActionProperties)
		word, subject := "PROVED", strings.Join(names, ", ")
		if of.SpecificationOnly && of.Mirror.ValuesDiffer {
			word, subject = "NOT PROVED", "the Go model differs from its module, as shown below. The solver proved only "+subject
		} else if of.SpecificationOnly {
			word, subject = "UNKNOWN", "only the specification is proved, and not the Go model: "+subject
		}
		say(word, "%s in module %s, %s (%s)%s", subject, r.Module, r.Range(), total, r.Caveat())
	case r.Violation != nil:
		steps := display.Count(uint64(len(r.Violation.Steps)), "step")
		where := "of the configured instance"
		if r.Violation.Constants != "" {
			where = "with " + r.Violation.Constants
		}
		say("NOT PROVED", "%s of module %s is false after %s %s, as the trace shows. Either the "+
			"protocol or the lemma is wrong.", r.Violation.Lemma, r.Module, steps, where)
	case r.Stopped != "" && r.Verdict != allsizes.Refuted:
		say("INCOMPLETE", "%s; %d of %s of module %s proved so far", r.Stopped, r.Count(allsizes.Proved), total, r.Module)
	case r.History != nil && r.History.Fault != "" && r.Verdict != allsizes.Refuted:
		say("UNKNOWN", "module %s may not have all behaviours of its instance %s: %s",
			r.Module, r.History.Of, r.History.Fault)
	case r.Undefined() != nil:
		o := r.Undefined()
		say("UNKNOWN", "the lemmas of module %s are inductive, but %s may have no value, which would stop a search "+
			"with an error", r.Module, cmp.Or(o.Operation, o.Lemma))
	case r.Uncovered != nil:
		say("UNKNOWN", "the proof does not cover the configured instance of module %s: %s",
			r.Module, strings.Join(r.Uncovered, "; "))
	case r.Verdict == allsizes.Refuted:
		say("NOT PROVED", "%d of %s of module %s refuted, %d unknown. A counterexample need not be reachable: "+
			"either the protocol is wrong, or a lemma or an ASSUME is missing.",
			r.Count(allsizes.Refuted), total, r.Module, unknown)
	case r.Consistent == allsizes.Refuted:
		say("NOT PROVED", "the assumptions and %s of module %s contradict each other, so they imply anything",
			r.Init, r.Module)
	case unknown == 0:
		say("UNKNOWN", "all %s of module %s are proved, but the solver could not show that the assumptions and %s "+
			"are satisfiable", total, r.Module, r.Init)
	case unknown == untried(r):
		say("INCOMPLETE", "the selection is proved: %d of %s of module %s. A proof needs all.",
			r.Count(allsizes.Proved), total, r.Module)
	default:
		say("UNKNOWN", "%d of %s of module %s undecided; nothing is proved", unknown, total, r.Module)
	}
}

func untried(r *allsizes.Result) (n int) {
	for _, o := range r.Obligations {
		if o.Cause == allsizes.NotTried {
			n++
		}
	}
	return n
}

// showDifferences names the Go lemmas that the proof is not about, and shows a state for the first.
func showDifferences(p *display.Printer, r *allsizes.Result) {
	if r.Comparison == nil {
		return
	}
	for k, d := range r.Comparison.Differences {
		p.Hanging("DIFFER: ", fmt.Sprintf("%s of the Go model is not proved. In %s it is %t, and %s!%[1]s is %[5]t.",
			d.Lemma, display.Count(uint64(d.States), "sampled state"), d.InModel, r.Module, !d.InModel), 8)
		if k == 0 {
			p.Hanging("  for example    ", d.State, 17)
		}
	}
}

// repairLines says how the lemmas of a proof differ from those in its module, or why no others were found.
func repairLines(r *allsizes.Result) (lines []string) {
	if r.Repair == nil {
		return []string{r.Unrepaired}
	}
	for _, name := range r.Repair.Dropped {
		lines = append(lines, "dropped "+name+", which is false in a reachable state")
	}
	for _, l := range r.Repair.Found {
		lines = append(lines, "added "+l.Name+" == "+l.Formula)
	}
	return append(lines, "no file was changed; report stores these lemmas in its evidence")
}

// coverage says how the configured instance relates to a proof that covers it.
func coverage(r *allsizes.Result) string {
	text := "The configured constants satisfy the assumptions."
	if r.Renamed != nil {
		text += " The proof also covers the numbers or strings in " + strings.Join(r.Renamed, ", ") +
			", because it compares them with no value that they could equal."
	}
	if r.Searched != nil {
		text += " The proof is about the module without " + strings.Join(r.Searched, ", ") +
			". With these bounds, a complete search of the configured instance finds no violation."
	}
	if r.Overrides != nil {
		text += " The proof holds both without and with " + strings.Join(r.Overrides, ", ") + "."
	}
	return text
}

func (u *unbounded) showLedger(p *display.Printer, r *allsizes.Result, specificationOnly bool) {
	entry := func(label string, texts ...string) {
		for _, text := range texts {
			if text != "" {
				p.Hanging(fmt.Sprintf("  %-15s", label), text, 17)
				label = ""
			}
		}
	}
	entry("scope", r.Scope)
	entry("repair", repairLines(r)...)
	if one := r.Verdict == allsizes.Proved && r.Sizes == allsizes.OneSize; one && len(r.Given) > 0 {
		entry("sizes", "No constant that the actions use is left free, given "+strings.Join(r.Given, " and ")+".")
	} else if one {
		entry("sizes", "The module has no size parameter. To prove more, declare its numbers and sets as CONSTANT.")
	} else if r.Verdict == allsizes.Proved && r.Sizes == allsizes.AllValues {
		entry("sizes", "No set in the type invariant and the actions is known to grow without limit with these constants.")
	} else if r.Verdict == allsizes.Proved {
		entry("sizes", "Numbers and sets that the module writes out do not vary.")
	}
	entry("inferred types", r.Inferred...)
	entry("assumptions", r.Assumptions...)
	entry("history", r.History.Sentence())
	if r.Violation != nil {
		entry("search bounds", r.Violation.Bounds)
		return
	}
	declared := tlafiles.Of(u.entry) == nil
	if !declared {
		entry("not assumed", strings.Join(r.Ignored, ", "))
		if r.Verdict == allsizes.Proved {
			entry("instance", coverage(r))
		}
	}
	entry("Go lemmas", r.Comparison.Sentences()...)
	entry("not covered", strings.Join(r.NotCovered, ", "))
	if b := u.bug.value; b != "" {
		for _, bug := range u.entry.Bugs {
			if bug.Name == b {
				entry("bug", b+", which violates "+bug.Violates)
			}
		}
	}
	entry("trusted", "mcheck's translation to SMT-LIB, and the solver ("+strings.Join(r.Solvers, ", ")+")")
	if declared && !specificationOnly {
		entry("", "that the module specifies the Go model, which can be tested only on finite instances")
	}
	if r.Reused > 0 {
		entry("", "the cache, for "+display.Count(uint64(r.Reused), "answer")+"; --no-cache asks the solver again")
	}
	if r.Stopped != "" && !u.noCache.value {
		entry("next", "run the command again; the answers so far are in the cache")
	} else if r.Uncovered != nil {
		entry("next", "run mcheck on the module to check that instance. For a proof, state the types of the constants "+
			"with ASSUME, or use --config with distinct model values and no overrides; a proof needs no bounds.")
	} else if r.Undefined() != nil {
		entry("next", "run mcheck on the module to see whether it reaches such a state. If so, guard the expression; "+
			"if not, exclude the state with --lemma NAME.")
	} else if !declared && r.Verdict == allsizes.Refuted && u.lemmas == nil {
		entry("next", "name the lemmas of an inductive invariant with --lemma NAME")
	} else if r.Has(allsizes.OutOfTime) {
		entry("next", `name the lemmas that the obligation needs with \* @uses in the configuration, name an `+
			"intermediate step with --step NAME, or raise --solver-timeout")
	} else if r.Has(allsizes.Crashed) {
		entry("next", "try another --solver, or another version of it; --queries DIR saves its input")
	} else if r.Has(allsizes.GaveUp) {
		entry("next", "add a lemma, or name an intermediate step with --step NAME; more time would not help")
	}
}
