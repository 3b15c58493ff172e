package render

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Lab is what runs of a lab's Raft have shown.
type Lab struct {
	Package string        // as the user has named it
	Took    time.Duration // real time; not shown if it is 0
	Result  *lab.Result
	Failure *lab.Failure // the failure that is told, or nil
	Stopped string       // why the work ended early, if it did
	Store   bool         // the package is a key-value lab
	Next    []display.Command
}

// LabText writes the story of a failure, or how much was run without one.
func LabText(w io.Writer, l Lab) error {
	p := newPrinter(w)
	switch {
	case l.Result.Trouble != nil:
		p.labTrouble(l)
	case l.Result.Store != nil:
		p.labStore(l)
	case l.Result.Failure == nil && (l.Failure == nil || l.Result.Runs > 0):
		p.labQuiet(l)
	default:
		p.labFailure(l.Package, l.Failure)
	}
	p.labOthers(l)
	p.labLimits(l)
	if l.Stopped != "" && l.Result.Runs > 0 {
		p.Entry("stopped early", l.Stopped)
	}
	p.Next(l.Next)
	return p.Err
}

func (p *printer) labTrouble(l Lab) {
	if f := l.Result.TroubleRun; f != nil {
		p.labFailure(l.Package, f)
		return
	}
	t := l.Result.Trouble
	p.Hanging("FAILED: ", fmt.Sprintf("%s, in %s", t.Text, l.Package), 8)
	p.frames("at", t.Where)
	p.labQuotes(t.Quotes)
}

// labFailure tells a run in which something is wrong.
func (p *printer) labFailure(name string, f *lab.Failure) {
	story, wrong := p.labStory(f)
	p.labVerdict(name, f, story, wrong)
}

func (p *printer) labStory(f *lab.Failure) (story *explorer.Behaviour, wrong int) {
	if story, wrong = lab.Story(f.Servers, f.Run, f.Verdict); story != nil {
		p.story(story.Trace, wrong)
		p.Linef("")
	}
	return story, wrong
}

// LabVerdict writes what is wrong with a failing run, without its story.
func LabVerdict(w io.Writer, l Lab) error {
	p := newPrinter(w)
	story, wrong := lab.Story(l.Failure.Servers, l.Failure.Run, l.Failure.Verdict)
	p.labVerdict(l.Package, l.Failure, story, wrong)
	return p.Err
}

func (p *printer) labVerdict(name string, f *lab.Failure, story *explorer.Behaviour, wrong int) {
	in := fmt.Sprintf("in %s with %s", name, display.Count(uint64(f.Servers), "server"))
	switch violations := f.Verdict.Violations; {
	case len(violations) > 0:
		p.Hanging("VIOLATED: ", violations[0].Name+", "+in, 10)
		p.Entry("property", violations[0].Rule)
		p.Entry("found", fmt.Sprintf("in state %d, %s", len(story.Trace)-1, violations[0].Text))
	case len(f.Deadlocks) > 0:
		p.Hanging("DEADLOCK: ", "a lock is never released, "+in, 10)
		p.labDeadlock(f)
	case f.Trouble != nil:
		p.Hanging("FAILED: ", fmt.Sprintf("%s, in %s", f.Trouble.Text, name), 8)
		p.frames("at", f.Trouble.Where)
	case f.Failed || f.Fatal != "":
		p.Hanging("FAILED: ", cmp.Or(f.Fatal, "the test failed"), 8)
		p.labStall(f)
	case f.Verdict.Stall != nil:
		p.Hanging("VIOLATED: ", "Liveness, "+in, 10)
		p.Entry("property", fmt.Sprintf("once all servers are up and the network is reliable, every server applies "+
			"a new command within %v", f.Plan.Recovery))
		p.labStall(f)
	default:
		p.Hanging("DEPARTURE: ", "a rule of Figure 2 was broken without a safety violation, "+in, 11)
	}
	unrelated := len(f.Verdict.Violations) == 0 && (f.Verdict.Stall != nil || len(f.Deadlocks) > 0)
	if departures := f.Verdict.Departures; len(departures) > 0 && unrelated {
		p.Entry("also found", "a deviation from Figure 2: "+departures[0].Text)
	} else if len(departures) > 0 {
		d := departures[0]
		at := d.Text
		if wrong >= 0 {
			at = fmt.Sprintf("%d, %s", wrong, d.Text)
		}
		p.Entry("faulty step", at)
		p.Entry("broken rule", d.Rule)
		if d.Bug != "" {
			p.Entry("in the model", "mcheck raft --bug "+d.Bug)
		}
	}
	if f.Times > 0 {
		p.Entry("reproduced", fmt.Sprintf("%d of %d times", f.Again, f.Times))
	}
	p.labQuotes(f.Quotes)
}

// frames writes where a goroutine is.
func (p *printer) frames(label string, frames []lab.Frame) {
	for _, f := range frames {
		p.Entry(label, f.Place+"  "+f.Function)
		label = ""
	}
}

// Story writes what lab.Story tells: the wrong step has a mark.
func Story(w io.Writer, story *explorer.Behaviour, wrong int) error {
	p := newPrinter(w)
	p.story(story.Trace, wrong)
	p.Linef("")
	p.Hanging("VIOLATED: ", story.Property+": "+story.Message, 10)
	return p.Err
}

// story writes a step in a line, what it changes in another, and what its server has logged.
func (p *printer) story(trace []explorer.Step, wrong int) {
	for k, s := range trace {
		head := fmt.Sprintf("%3d  ", k)
		if k == wrong {
			head = fmt.Sprintf("%3d> ", k)
		}
		if k == 0 {
			p.Linef("%sinitial state", head)
			for _, v := range display.Variables(s.State) {
				if v.Value == "[]" {
					continue // no variables are known
				}
				servers := strings.TrimSuffix(strings.TrimPrefix(v.Name, "servers["), "]")
				p.Hanging("       ", servers+" = "+v.Value, 9)
			}
			continue
		}
		p.Hanging(head, s.Label, 9)
		if changes := display.Changes(trace[k-1].State, s.State); len(changes) > 0 {
			p.Hanging("       ", display.SideBySide(changes, s.State), 9)
		}
		for line := range strings.Lines(s.Note) {
			p.Hanging("       | ", strings.TrimSpace(line), 9)
		}
	}
}

// labQuiet says that nothing was violated, tells the first departure from Figure 2, and lists all.
func (p *printer) labQuiet(l Lab) {
	r := l.Result
	if r.Runs == 0 {
		reason := cmp.Or(l.Stopped, "the time limit was reached")
		p.Hanging("INCOMPLETE: ", fmt.Sprintf("%s before any run of %s finished; nothing was checked", reason, l.Package), 12)
		return
	}
	if l.Failure != nil {
		p.labStory(l.Failure)
	}
	if n := len(r.Departures); n > 0 {
		p.Hanging("DEVIATION: ", fmt.Sprintf("%s breaks %s of Figure 2", l.Package, display.Count(uint64(n), "rule")), 11)
	}
	took := ""
	if l.Took > 0 {
		took = fmt.Sprintf(" in %v", l.Took.Round(time.Second))
	}
	p.Hanging("", fmt.Sprintf("No violation of Figure 3 in %s of %s: %v of simulated time%s. This is not a proof.",
		display.Count(uint64(r.Runs), "run"), l.Package, r.Simulated.Round(time.Second), took), 0)
	for i, d := range r.Departures {
		if f := l.Failure; f != nil && len(f.Verdict.Departures) > 0 && i == 0 { // the trace above is of the first
			d.Name, d.Finding, d.Quotes = f.Verdict.Departures[0].Name, &f.Verdict.Departures[0], f.Quotes
		}
		p.labDeparture(d, r.Runs)
		p.labQuotes(d.Quotes)
	}
}

func (p *printer) labDeparture(d lab.Departure, runs int) {
	f := d.Finding
	if f == nil {
		i := slices.IndexFunc(d.First.Verdict.Departures, func(f figure2.Finding) bool { return f.Name == d.Name })
		f = &d.First.Verdict.Departures[i]
	}
	p.Linef("")
	p.Hanging("", fmt.Sprintf("Deviation from Figure 2 in %d of %s: %s",
		d.Runs, display.Count(uint64(runs), "run"), deviationTitle(d.Name)), 0)
	p.Entry("found", fmt.Sprintf("with seed %d, %s", d.First.Seed, f.Text))
	p.Entry("broken rule", f.Rule)
	if f.Bug != "" {
		p.Entry("why it matters", "mcheck raft --bug "+f.Bug+" shows how Raft fails without this rule")
	}
}

// deviationTitle returns the text for the name of a deviation. The names are fixed, since programs match on them.
func deviationTitle(name string) string {
	return strings.NewReplacer("behind a snapshot", "after a snapshot", "goes on", "does not step down").Replace(name)
}

// labLimits says what was not run or not understood.
func (p *printer) labLimits(l Lab) {
	r := l.Result
	if r.Runs+r.Abandoned == 0 {
		return
	}
	if r.Calm && !r.Leads && len(r.Unread) == 0 {
		p.Entry("note", "no leader was seen: in a run without faults, no AppendEntries was recognized "+
			"within 20 election timeouts; if yours has another name, use --field to name its PrevLogIndex, "+
			"PrevLogTerm and Entries")
	}
	p.labBusy(r.Busy)
	for _, gap := range r.Unobserved {
		p.Entry("not checked", gap)
	}
	if len(r.Inferred) > 0 {
		p.Entry("inferred", strings.Join(r.Inferred, ", ")+"; use --field if that is wrong")
	}
	if r.ElectionsOnly() {
		p.Entry("not tested", "log replication and liveness, because no leader was seen to send a client's command")
	}
	if r.Runs > 0 && r.Trouble == nil && !r.Persists && !r.DiskUnobserved && !l.Store {
		p.Entry("not tested", "crashes and restarts, because the code persists nothing yet")
	}
	p.labFields(r)
}

// labFields says which fields of messages were not understood. A solution that only holds elections so far needs no
// fields about the log.
func (p *printer) labFields(r *lab.Result) {
	missing := slices.Concat(slices.Collect(maps.Values(r.Unread))...)
	for _, field := range slices.Sorted(maps.Keys(r.Unclear)) {
		matters := r.Failure == nil && !r.ElectionsOnly() && !slices.Contains(missing, field)
		if matters && 2*r.Unclear[field] > r.Runs {
			p.Entry("not compared", field+" with entry indexes: most runs do not show whether it starts at 0 or 1")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Unread)) {
		fields := strings.Join(r.Unread[name], ", ")
		switch {
		case !slices.Contains(r.FullyRead, name):
			p.Entry("missing field", fmt.Sprintf("cannot identify the fields of %s that Figure 2 calls %s; "+
				"use --field %s=NAME", name, fields, r.Unread[name][0]))
		case !r.ElectionsOnly() || slices.ContainsFunc(r.Unread[name], isForElections):
			p.Entry("missing field", fmt.Sprintf("%s has no field for what Figure 2 calls %s", name, fields))
		}
	}
}

// isForElections reports whether even the first part of the lab needs a field of Figure 2.
func isForElections(field string) bool { return field == "Term" || field == "VoteGranted" }

// LabTests is what the course's own tests have shown.
type LabTests struct {
	Package string
	Results []lab.TestResult
	Failure *lab.Failure // the worst run, repeated, or nil
	Stopped string       // why the work ended early, if it did
	Next    []display.Command

	History *history.Result // why the history of Failure is not linearizable, or nil
}

// LabTestsText writes a line for each test, and the story of the worst run.
func LabTestsText(w io.Writer, l LabTests) error {
	p := newPrinter(w)
	rows := [][]string{{"test", "runs", "failed", "deviations from Figure 2", "seed"}}
	for _, r := range l.Results {
		broke, seed := "-", "-"
		if names := slices.Sorted(maps.Keys(r.Departures)); len(names) > 0 {
			broke = strings.Join(display.Convert(names, deviationTitle), ", ")
		}
		if r.Broken > 0 {
			broke = fmt.Sprintf("Figure 3 violated in %s that passed; %s", display.Count(uint64(r.Broken), "run"), broke)
		}
		if r.First != nil {
			seed = fmt.Sprint(r.First.Seed)
		}
		rows = append(rows, []string{r.Name, fmt.Sprint(r.Runs), fmt.Sprint(r.Failed), broke, seed})
	}
	p.Columns(rows)
	var open, gaps, busy []string
	skipped := map[string][]string{} // tests, by reason
	for _, r := range l.Results {
		gaps, busy = append(gaps, r.Unobserved...), append(busy, r.Busy...)
		if r.Skipped != "" {
			skipped[r.Skipped] = append(skipped[r.Skipped], r.Name)
		}
		if r.Open > 0 {
			open = append(open, fmt.Sprintf("%s (%s)", r.Name, display.Count(uint64(r.Open), "run")))
		}
	}
	if len(l.Next) == 0 {
		p.Linef("")
		if open == nil && l.Stopped == "" && len(skipped) == 0 {
			p.Linef("All runs passed, with no deviation from Figure 2. This is not a proof.")
		}
	}
	for _, why := range slices.Sorted(maps.Keys(skipped)) {
		p.Entry("skipped", strings.Join(skipped[why], ", ")+": "+why)
	}
	for _, gap := range slices.Compact(slices.Sorted(slices.Values(gaps))) {
		p.Entry("not checked", gap)
	}
	p.labBusy(busy)
	if open != nil {
		p.Entry("not checked", "linearizability, because the check took too long: "+strings.Join(open, ", "))
	}
	for _, r := range l.Results {
		if l.Failure == nil && r.Failed == 1 { // it has not failed again
			p.Entry("failed once", r.Name+": "+r.Text)
		} else if r.Failed > 0 && (l.Failure == nil || l.Failure.Test != r.Name) {
			p.Entry("failed", r.Name+": "+cmp.Or(r.Text, "the test failed"))
		}
	}
	if l.Failure != nil {
		p.Linef("")
		p.Linef("%s with seed %d", l.Failure.Test, l.Failure.Seed)
		p.labFailure(l.Package, l.Failure)
		p.labHistory(l)
	}
	p.Next(l.Next)
	if l.Stopped != "" {
		p.Hanging("INCOMPLETE: ", l.Stopped+"; only the runs listed above finished", 12)
	}
	return p.Err
}
