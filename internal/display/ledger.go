package display

import (
	"fmt"
	"io"
	"math"
	"strings"
	"text/tabwriter"

	"github.com/dustin/go-humanize"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/machine"
)

// fingerprintBits is the width of the fingerprints by which the engine tells
// states apart.
const fingerprintBits = 64

// Ledger writes what the verdict rests on: what was exhausted and what was cut,
// the reductions and the evidence for them, the witnesses that show that the verdict is
// not vacuous, and how often each action and property was tried.
func Ledger(w io.Writer, run Run) error {
	p := &Printer{W: w}
	p.ledger(run)
	return p.Err
}

// sizes tells how much was explored, as TLC counts.
func sizes(r *explorer.Result) string {
	if r.Ledger.Order == explorer.Simulate {
		return fmt.Sprintf("%s, %s", Count(r.Walks, "random behaviour"), Count(r.Generated, "step and initial state"))
	}
	text := fmt.Sprintf("%s generated, %s distinct", Count(r.Generated, "state"), Group(r.Distinct))
	if r.Depth > 0 {
		text += fmt.Sprintf(", depth %d", r.Depth)
	}
	return text
}

// ledgerIndent is where the text of the ledger begins.
const ledgerIndent = 17

// Entry writes one line of the ledger, or several with one label.
func (p *Printer) Entry(label string, texts ...string) {
	for _, t := range texts {
		p.Hanging(fmt.Sprintf("  %-*s", ledgerIndent-2, label), t, ledgerIndent)
		label = ""
	}
}

func (p *Printer) ledger(run Run) {
	r, l := run.Result, &run.Result.Ledger
	p.Linef("What this rests on")
	p.Entry("model", run.Title())
	p.Entry("explored", append(explored(r), sizes(r))...)
	p.Entry("bounds", orNone(cuts(l.Bounds, "refused", "step"))...)
	p.Entry("constraints", orNone(cuts(l.Constraints, "excluded", "successor"))...)
	p.Entry("symmetry", symmetry(r)...)
	p.Entry("reductions", messageReductions(l)...)
	p.Entry("history", historyVariables(r))
	p.Entry("identity", identity(r))
	p.Entry("cache", transitionCache(l)...)
	p.Entry("properties", properties(r)...)
	p.liveness(l)
	p.Entry("refinement", refinements(l)...)
	p.Entry("witnesses", witnesses(l)...)
	p.Entry("never enabled", orNone(l.NeverEnabled)...)
	p.Entry("out-degree", outDegree(r))
	p.took(r)
	if g := l.Graph; r.Elapsed > 0 && g.Steps > 0 {
		p.Entry("", fmt.Sprintf("the state graph %.1f bytes a state and %.1f a step",
			float64(g.StateBytes)/float64(g.States), float64(g.StepBytes)/float64(g.Steps)))
	}
	p.Linef("")
	p.actions(r.Coverage.Actions)
}

func orNone(texts []string) []string {
	if len(texts) == 0 {
		return []string{"none"}
	}
	return texts
}

func explored(r *explorer.Result) []string {
	l := &r.Ledger
	name := map[explorer.Order]string{explorer.BFS: "breadth-first", explorer.DFS: "depth-first", explorer.Simulate: "at random"}[l.Order]
	out := []string{name + "; "}
	switch {
	case l.Exhausted:
		out[0] += "every reachable state was visited"
	case r.Reason != "":
		out[0] += "not exhausted: " + r.Reason
	case r.Verdict == explorer.Violated:
		out[0] += "not exhausted: the search ended with the violation"
	case r.Verdict == explorer.Shown:
		out[0] += "not exhausted: the search ended where it was shown"
	default:
		out[0] += "not exhausted"
	}
	if len(l.From) > 0 {
		out = append(out, "started after "+strings.Join(l.From, ", "))
	}
	return out
}

// transitionCache describes the use of the transition cache.
func transitionCache(l *explorer.Ledger) []string {
	switch m := l.TransitionCache; {
	case m == nil:
		return nil
	case m.Dropped != "":
		return []string{"not used, since " + m.Dropped}
	default:
		return []string{fmt.Sprintf("transitions of states that differ in their messages only; compared with the model's code on %s", Count(m.Compared, "state"))}
	}
}

func cuts(cuts []explorer.Cut, verb, noun string) []string {
	var out []string
	for _, c := range cuts {
		text := fmt.Sprintf("%s: %s %s", c.Name, verb, Count(c.Steps, noun))
		if c.Action != "" {
			text = c.Action + " only if " + text
		}
		if c.Ends > 0 {
			text += fmt.Sprintf("; in %s there was no other way on", Count(c.Ends, "state"))
		}
		out = append(out, text)
	}
	return out
}

func symmetry(r *explorer.Result) []string {
	l := &r.Ledger
	if l.Asymmetric != "" {
		return []string{"not used: " + l.Asymmetric}
	}
	if len(l.Symmetry) == 0 {
		return []string{"none used"}
	}
	evidence := "not compared with permuted images in this run"
	if l.SymmetryImages > 0 {
		evidence = fmt.Sprintf("%s of %s behaved like a permuted image of theirs", Group(l.SymmetryImages), Count(r.Distinct, "state"))
	}
	return []string{
		strings.Join(l.Symmetry, ", "),
		"by type: its elements can only be compared and iterated over; " + evidence,
	}
}

// messageReductions lists the reductions of messages; those with the same status and the same reason for it, together.
func messageReductions(l *explorer.Ledger) []string {
	names := map[explorer.ReductionStatus][]string{}
	var grounds []explorer.ReductionStatus
	for _, r := range l.Reductions {
		name := r.Name
		r.Name = ""
		if names[r] == nil {
			grounds = append(grounds, r)
		}
		names[r] = append(names[r], name)
	}
	var out []string
	for _, g := range grounds {
		out = append(out, grounded(names[g], g)...)
	}
	if out == nil {
		return []string{"none used"}
	}
	return out
}

// grounded tells what became of the named reductions, all of which have the same status.
func grounded(names []string, s explorer.ReductionStatus) []string {
	state := "not used"
	if s.Used {
		state = "used"
	}
	if s.Basis != "" {
		state += ", " + s.Basis
	}
	out := []string{names[0] + ": " + state}
	if len(names) > 1 {
		out[0] = fmt.Sprintf("%d reductions %s", len(names), state)
	}
	if s.Evidence != (explorer.Evidence{}) {
		out = append(out, "by "+evidence(s.Evidence))
	}
	if len(names) > 1 {
		for _, name := range names {
			out = append(out, "- "+name)
		}
	}
	return out
}

func evidence(e explorer.Evidence) string {
	return fmt.Sprintf("%s, %s, %s in %s, %s",
		Count(e.States, "state"), Count(e.Messages, "message"), Count(e.LocalStates, "local state"), Count(e.Pairs, "pair"), Count(e.Steps, "step"))
}

func historyVariables(r *explorer.Result) string {
	l := &r.Ledger
	if len(l.History) == 0 {
		return "no history variables"
	}
	text := strings.Join(l.History, ", ") + ": part of every state's identity"
	if l.StatesWithoutHistory > 0 && l.StatesWithoutHistory == r.Distinct {
		text += "; they cost no states here"
	} else if l.StatesWithoutHistory > 0 {
		text += "; without them there are " + Count(l.StatesWithoutHistory, "distinct state")
	}
	return text
}

func identity(r *explorer.Result) string {
	if r.Ledger.Order == explorer.Simulate {
		return "a simulation does not compare states"
	}
	if r.Ledger.Exact {
		return "exact: full states were compared"
	}
	if r.Ledger.Bitstate != nil {
		return bitstate(r.Ledger.Bitstate)
	}
	if r.Distinct < 2 {
		return fmt.Sprintf("%d-bit fingerprints; there is only one state", fingerprintBits)
	}
	return fmt.Sprintf("%d-bit fingerprints; a collision hid a state with probability at most %.1e",
		fingerprintBits, r.Ledger.CollisionChance)
}

// bitstate tells what bits leave out, as far as it can be estimated.
func bitstate(b *explorer.Bitstate) string {
	var omitted string
	switch {
	case b.Omitted < 0.01:
		omitted = "less than 0.01 states"
	case b.Omitted < 10:
		omitted = fmt.Sprintf("%.2f states", b.Omitted)
	default:
		omitted = Count(uint64(math.Round(b.Omitted)), "state")
	}
	return fmt.Sprintf("bit-state hashing (Holzmann 1998): %d bits a state in an array of %s, in the end %.2g %% full, where a new state is taken "+
		"for a known one with probability %.1e; so %s are expected to be missing, and all states that only they lead to",
		b.Bits, humanize.IBytes(b.Bytes), 100*b.Occupancy, b.Chance, omitted)
}

func properties(r *explorer.Result) []string {
	var out []string
	for _, c := range r.Coverage.Evaluations {
		what := "state"
		if c.Kind != machine.KindInvariant {
			what = "step"
		}
		out = append(out, fmt.Sprintf("%s (%v), evaluated on %s", c.Name, c.Kind, Count(c.Count, what)))
	}
	if len(r.Ledger.Unchecked) > 0 {
		out = append(out, "not checked unless named: "+strings.Join(r.Ledger.Unchecked, ", "))
	}
	return orNone(out)
}

const noWitness = "none declared, so the properties may hold vacuously"

func witnesses(l *explorer.Ledger) []string {
	var out []string
	for _, w := range l.Witnesses {
		out = append(out, w.Name+": "+fate(w, l.Exhausted))
	}
	if out == nil {
		return []string{noWitness}
	}
	return out
}

// fate tells what became of a witness, in a search that may have visited all states.
func fate(w explorer.Witness, exhausted bool) string {
	switch {
	case w.Found && w.Depth > 0:
		return fmt.Sprintf("found at depth %d", w.Depth)
	case w.Found:
		return "found"
	case !w.Required:
		return "not applicable here, needs " + w.Needs
	case !exhausted:
		return "not found in the states that were visited"
	}
	return "MISSING"
}

func outDegree(r *explorer.Result) string {
	c := &r.Coverage
	if c.Expanded == 0 {
		return "no state was expanded"
	}
	var steps uint64
	for _, a := range c.Actions {
		steps += a.Enabled
	}
	return fmt.Sprintf("%d to %d successors a state, %.2f on average", c.MinOut, c.MaxOut, float64(steps)/float64(c.Expanded))
}

// actions writes the table of what each action did.
func (p *Printer) actions(counts []explorer.ActionCount) {
	if p.Err != nil {
		return
	}
	t := tabwriter.NewWriter(p.W, 0, 0, 2, ' ', tabwriter.AlignRight)
	name := len("action")
	for _, a := range counts {
		name = max(name, len([]rune(a.Name)))
	}
	// AlignRight suits the numbers; the names are padded by hand.
	_, _ = fmt.Fprintf(t, "  %-*s\tsteps\tnew states\t\n", name, "action")
	for _, a := range counts {
		_, _ = fmt.Fprintf(t, "  %-*s\t%s\t%s\t\n", name, a.Name, Group(a.Enabled), Group(a.New))
	}
	p.Err = t.Flush()
}
