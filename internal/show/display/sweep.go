package display

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Swept is a run of a sweep, or a combination of constants at which there is no run.
type Swept struct {
	Run
	Values     map[string]int           // of the constants
	Assumption *machine.AssumptionError // on the constants, which fails; then there is no result

	recorded *Suite // replaces Run.Suite for a run from a SweptRecord, which has no traces
}

// SweepWarnings returns what the summary of a passing run says beyond the word "holds". The other caveats of a Go
// model do not depend on the command line, and would repeat in every row.
func SweepWarnings(run Run) (texts []string) {
	r, l := run.Result, &run.Result.Ledger
	switch {
	case r.Verdict != explorer.Holds:
		return nil
	case len(held(l)) == 0 && NoDeadlock(l):
		texts = append(texts, "no property was checked, only the absence of deadlock")
	case len(held(l)) == 0:
		texts = append(texts, "no property was checked, so this proves nothing")
	}
	if size := ProgressSize(run); size != "" {
		texts = append(texts, "progress was checked with "+size)
	}
	if isModule(r) {
		for _, text := range unchecked(run, run.Result.Ledger.Unchecked) {
			texts = append(texts, "not checked: "+text)
		}
		texts = slices.Concat(texts, activeConstraints(l), l.Notes.Texts())
	}
	return texts
}

// SweepTable writes runs of one model with different constants, as they are made.
type SweepTable struct {
	p        *Printer
	entry    *catalog.Entry
	bug      string
	names    []string // of the constants that are shown
	widths   []int
	runs     []Swept
	planned  int
	asObject bool
}

// NewSweep begins a table of so many runs, with columns for the named constants. As JSON
// it is one object, which is written at the end.
func NewSweep(w io.Writer, e *catalog.Entry, bug string, names []string, planned int, asJSON bool) *SweepTable {
	t := &SweepTable{p: NewPrinter(w), entry: e, bug: bug, names: names, planned: planned, asObject: asJSON}
	for _, p := range e.Params {
		if slices.Contains(names, p.Name) {
			width := len(p.Name)
			low, high := p.Range()
			for _, value := range append([]string{fmt.Sprint(p.Value(low)), fmt.Sprint(p.Value(high))}, p.Choices...) {
				width = max(width, utf8.RuneCountInString(value))
			}
			t.widths = append(t.widths, width)
		}
	}
	return t
}

// head writes the title, with the constants of the first run. A row that has others lists them.
func (t *SweepTable) head(others []Constant) {
	title := t.entry.Name
	if l := t.entry.Liveness; l != nil && slices.Contains(t.names, l.Down) { // a row may have two forms
		others = slices.DeleteFunc(others, func(c Constant) bool { return slices.Contains(l.Form, c.Name) })
	}
	if len(others) > 0 {
		title += " with " + Run{Constants: others}.constants()
	}
	if t.bug != "" {
		title += ", and the bug " + t.bug
	}
	t.p.Hanging("", title, 2)
	t.p.Linef("")
	t.row(t.names, "distinct", "generated", "depth", "time", "verdict")
}

func (t *SweepTable) row(values []string, distinct, generated, depth, took, verdict string) {
	var b strings.Builder
	for k, v := range values {
		fmt.Fprintf(&b, "%*s  ", t.widths[k], v)
	}
	t.p.Linef("%s%13s  %15s  %5s  %8s  %s", &b, distinct, generated, depth, took, verdict)
}

// Add writes a run.
func (t *SweepTable) Add(s Swept) error {
	t.runs = append(t.runs, s)
	if t.asObject {
		return nil
	}
	var values []string
	shown, others := t.split(&s)
	if len(t.runs) == 1 {
		t.head(others)
	}
	for _, c := range shown {
		values = append(values, fmt.Sprint(c.Value))
	}
	if r := s.Result; r == nil {
		t.row(values, "", "", "", "", fmt.Sprint(s.Assumption))
	} else {
		depth, counted := "", s.searched()
		if counted.Depth > 0 {
			depth = fmt.Sprint(counted.Depth)
		}
		t.row(values, Group(counted.Distinct), Group(counted.Generated), depth, Brief(r.Elapsed), s.verdict(t.entry))
		if differing := t.unlikeFirst(&s); differing != nil {
			t.p.Hanging("  with ", Run{Constants: differing}.constants(), 7)
		}
		if s.origin != nil {
			t.p.Hanging("  ", "the run was built from one with "+s.origin.constants()+", whose counts these are", 2)
		}
		reserved := BesideReason(s.Run).Unrequested().Without(reservation.NoProperty, reservation.EditFailsElsewhere).Texts()
		if reserved != nil {
			t.p.Hanging("  but ", strings.Join(reserved, ", and "), 6)
		}
		for _, warning := range r.Warnings {
			if !slices.Contains(reserved, warning) {
				t.p.Hanging("  warning: ", warning, 11)
			}
		}
	}
	return t.p.Err
}

// searched returns the result whose counts describe a run: that of its search, and not that of a replay.
func (s *Swept) searched() *explorer.Result {
	if s.origin != nil {
		return s.origin.Result
	}
	return s.Result
}

// split parts the constants that have columns from the others.
func (t *SweepTable) split(s *Swept) (shown, others []Constant) {
	for _, p := range t.entry.Params { // a run omits an optional constant that has its default
		if slices.Contains(t.names, p.Name) {
			shown = append(shown, s.constant(p))
		}
	}
	hasColumn := func(c Constant) bool { return slices.Contains(t.names, c.Name) }
	return shown, slices.DeleteFunc(slices.Clone(s.Constants), hasColumn)
}

// unlikeFirst returns the constants without a column in which a run differs from the heading.
func (t *SweepTable) unlikeFirst(s *Swept) (differing []Constant) {
	for _, p := range t.entry.Params {
		if !slices.Contains(t.names, p.Name) && s.Values[p.Name] != t.runs[0].Values[p.Name] {
			differing = append(differing, s.constant(p))
		}
	}
	return differing
}

func (s *Swept) constant(p catalog.Param) Constant {
	if k := slices.IndexFunc(s.Constants, func(c Constant) bool { return c.Name == p.Name }); k >= 0 {
		return s.Constants[k]
	}
	return Constant{Name: p.Name, Value: p.Value(s.Values[p.Name])}
}

// Brief is a duration in at most eight characters.
func Brief(d time.Duration) string {
	if d < time.Minute {
		return fmt.Sprintf("%.2f s", d.Seconds())
	}
	return d.Round(time.Second).String()
}

// verdict says in a few words what was found.
func (s *Swept) verdict(e *catalog.Entry) string {
	switch r := WithModuleQuestion(Run{Result: s.Result, entry: e}).Result; {
	case r == nil:
		return "none"
	case s.failsElsewhere():
		return "violated: " + Reservations(s.Run).Of(reservation.Failure).Clauses()
	case r.Verdict == explorer.Violated && s.onlySupports(e):
		return Headline(r.Violations[0]) + "; safety is undecided"
	case r.Verdict == explorer.Violated:
		return Headline(r.Violations[0])
	case r.Verdict == explorer.Incomplete && r.Reason != "":
		return "incomplete: " + r.Reason
	default:
		return string(r.Verdict)
	}
}

// failsElsewhere reports whether the violation of a row is at other constants than its own.
func (s *Swept) failsElsewhere() bool { return Reservations(s.Run).Has(reservation.EditFailsElsewhere) }

// onlySupports reports whether a copy violates only properties that support its promises.
func (s *Swept) onlySupports(e *catalog.Entry) bool {
	at := catalog.Constants{Values: s.Values, Bug: s.Bug}
	return Run{entry: e, values: at}.safetyIsOpen(s.Result.Violations)
}

// End writes the smallest constants at which a run fails, and the largest at which one holds: runs are compared only
// if one has no number larger than the other.
func (t *SweepTable) End() error {
	if t.asObject {
		return t.json()
	}
	t.p.Linef("")
	t.extremes("smallest failing: ", explorer.Violated)
	t.extremes("largest passing: ", explorer.Holds)
	holds := func(s Swept) bool { return s.Result != nil && s.Result.Verdict == explorer.Holds }
	passes := func(s Swept) bool { return holds(s) && s.settled() }
	if slices.ContainsFunc(t.runs, holds) && !slices.ContainsFunc(t.runs, passes) {
		t.p.Linef("no run holds without a reservation")
	}
	if left := t.planned - len(t.runs); left > 0 {
		t.p.Linef("%s skipped", Count(uint64(left), "run"))
	}
	return t.p.Err
}

// JUnit writes the runs as JUnit XML, a test suite each.
func (t *SweepTable) JUnit(w io.Writer) error { return outcome.JUnit(w, SweepSuites(t)...) }

// SweepSuites returns a test suite for each run, and one with an error if runs were skipped.
func SweepSuites(t *SweepTable) (suites []Suite) {
	for _, s := range t.runs {
		if s.recorded != nil {
			suites = append(suites, *s.recorded)
			continue
		}
		if s.Result == nil {
			s.Result = &explorer.Result{Model: t.entry.Name, Verdict: explorer.Incomplete, Reason: s.Assumption.Error()}
		}
		suites = append(suites, s.Suite())
	}
	if left := t.planned - len(t.runs); left > 0 {
		s := Suite{Name: t.entry.Name}
		s.Err("every run made", Count(uint64(left), "run")+" skipped")
		suites = append(suites, s)
	}
	return suites
}

func (t *SweepTable) extremes(head string, verdict explorer.Verdict) {
	for k := range t.runs {
		if s := &t.runs[k]; s.Result != nil && s.Result.Verdict == verdict && t.mark(s) != "" {
			shown, _ := t.split(s)
			line := head + Run{Constants: shown}.constants()
			if verdict == explorer.Violated {
				line += ": " + s.verdict(t.entry)
			} else if len(s.Result.Warnings) > 0 {
				line += " (see the warning above)"
			}
			t.p.Hanging("", line, 2)
			head = strings.Repeat(" ", len(head))
		}
	}
}

// settled reports whether a run has a result that answers its row: one that holds must have no reservation, apart from
// those that restate the command.
func (s *Swept) settled() bool {
	return s.Result != nil && !s.failsElsewhere() &&
		(s.Result.Verdict != explorer.Holds || Reservations(s.Run).Unrequested() == nil)
}

// mark says what stands out about a run, or nothing.
func (t *SweepTable) mark(s *Swept) string {
	if !s.settled() {
		return ""
	}
	mark, beyond := "", func(*Swept) bool { return false }
	switch s.Result.Verdict {
	case explorer.Violated:
		mark, beyond = "smallest that fails", func(o *Swept) bool { return t.within(o, s) }
	case explorer.Holds:
		mark, beyond = "largest that holds", func(o *Swept) bool { return t.within(s, o) }
	}
	for k := range t.runs {
		if o := &t.runs[k]; o != s && o.settled() && o.Result.Verdict == s.Result.Verdict && beyond(o) {
			return ""
		}
	}
	return mark
}

// within reports whether no number of s is larger than that of o, and all else is the
// same.
func (t *SweepTable) within(s, o *Swept) bool {
	for k := range t.entry.Params {
		p := &t.entry.Params[k]
		if !slices.Contains(t.names, p.Name) { // it follows from those that were typed
			continue
		}
		a, b, number := s.Values[p.Name], o.Values[p.Name], p.Choices == nil && !p.Switch
		if p.Choices != nil { // as the constants of a module are
			x, errX := strconv.Atoi(p.Choices[a])
			y, errY := strconv.Atoi(p.Choices[b])
			if errX == nil && errY == nil && x != y {
				a, b, number = x, y, true
			}
		}
		if a > b || a != b && !number {
			return false
		}
	}
	return true
}

type sweepObject struct {
	Model string        `json:"model"`
	Bug   string        `json:"bug"`
	Runs  []sweptObject `json:"runs"`
	Left  int           `json:"not_made"` // runs that were asked for
}

type sweptObject struct {
	Params     Params           `json:"params"`
	Verdict    explorer.Verdict `json:"verdict"`              // "" if an assumption fails
	Assumption string           `json:"assumption,omitempty"` // that fails
	Reason     string           `json:"reason,omitempty"`     // why the run is incomplete
	Violated   []string         `json:"violated"`             // properties
	Distinct   uint64           `json:"distinct"`
	Generated  uint64           `json:"generated"`
	Depth      int              `json:"depth"`
	ElapsedS   float64          `json:"elapsed_s"`
	Mark       string           `json:"mark"` // "smallest that fails", "largest that holds" or ""
	Warnings   []string         `json:"warnings,omitempty"`

	Reservations reservation.List `json:"reservations,omitempty"`
}

func (t *SweepTable) json() error {
	all := sweepObject{Model: t.entry.Name, Bug: t.bug, Runs: []sweptObject{}, Left: t.planned - len(t.runs)}
	for k := range t.runs {
		s := &t.runs[k]
		o := sweptObject{Params: Params(s.Constants), Violated: []string{}, Mark: t.mark(s)}
		if r := s.Result; r == nil {
			o.Assumption = s.Assumption.Error()
		} else {
			counted := s.searched()
			o.Verdict, o.Reason, o.ElapsedS = r.Verdict, r.Reason, r.Elapsed.Seconds()
			o.Distinct, o.Generated, o.Depth = counted.Distinct, counted.Generated, counted.Depth
			o.Warnings, o.Reservations = r.Warnings, Reservations(s.Run)
			for _, v := range r.Violations {
				o.Violated = append(o.Violated, v.Property)
			}
		}
		all.Runs = append(all.Runs, o)
	}
	return WriteJSON(t.p.W, all)
}
