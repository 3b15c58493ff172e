package display

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/conform/follow"
)

// conflicting prints two lines that contradict an invariant by themselves.
func (p *Printer) conflicting(f Followed) {
	c := f.Conflict
	p.Linef("%5d  %s", c.Earlier.Number, shortened(c.Earlier.Text, maxLogLine))
	p.Linef("%5d> %s", c.Later.Number, shortened(c.Later.Text, maxLogLine))
	p.Linef("")
	lines := fmt.Sprintf("lines %d and %d of %s", c.Earlier.Number, c.Later.Number, f.Name)
	switch {
	case f.Suspected():
		text := fmt.Sprintf("%s appear to violate an invariant of %s, but %s", lines, f.Model, f.Undecided)
		p.Hanging("SUSPECTED: ", text, 11)
	case f.Undecided != "":
		p.Hanging("NOT DECIDED: ", fmt.Sprintf("%s may contradict each other, but %s", lines, f.Undecided), 13)
	default:
		p.Hanging("REFUSED: ", fmt.Sprintf("%s violate an invariant of %s, even if lines are missing", lines, f.Title), 9)
	}
	p.Entry("reason", shortened(c.Why, maxLogLine))
	p.Entry("invariant", c.Invariant)
}

// checked returns a sentence for each invariant that the statements of the log were found to satisfy.
func (f Followed) checked() (sentences []string) {
	if f.Conflict != nil || f.Refusal != nil && f.Undecided == "" {
		return nil
	}
	add := func(n int, noun, finding string) {
		if n > 0 {
			sentences = append(sentences, Count(uint64(n), noun)+", "+finding)
		}
	}
	c := f.Evidence.Checked
	add(c.Elections, "election", "no term with two leaders")
	add(c.Votes, "vote", "no server with two votes in a term")
	add(c.Entries, "applied log position", "none with two different entries")
	return sentences
}

// logEvidence prints what was checked, what was not, and how a map file would settle the rest.
func (p *Printer) logEvidence(f Followed) {
	e := f.Evidence
	if checked := f.checked(); checked != nil {
		p.Entry("checked", checked...)
	}
	if len(e.Steps) > 0 && f.Refusal == nil {
		p.Entry("steps", countsByName(e.Steps))
	}
	if len(e.Assumed) > 0 && f.Refusal == nil {
		p.Entry("assumed", "steps that are not in the log: "+countsByName(e.Assumed))
	}
	if len(e.Nodes) > 0 && f.Refusal == nil {
		p.Entry("read as", shortened(safe.Line(strings.Join(e.Nodes, ", ")), 2*maxLogLine))
	}
	if e.Reordered > 0 && f.Refusal == nil {
		p.Entry("reordered", Count(uint64(e.Reordered), "line")+" moved before earlier lines of other nodes")
	}
	if len(e.Ignored) > 0 && f.Refusal == nil {
		keys := Convert(slices.Sorted(maps.Keys(e.Ignored)), func(key string) string {
			if len(e.Ignored[key]) == len(e.Steps) && len(e.Steps) > 1 {
				return key + " (all events)"
			}
			return key + " (" + strings.Join(e.Ignored[key], ", ") + ")"
		})
		p.Entry("ignored keys", shortened(safe.Line(strings.Join(keys, ", ")), 2*maxLogLine))
	}
	if e.Guessed > 0 && f.Refusal == nil {
		p.Entry("guessed", "the meaning of "+Count(uint64(e.Guessed), "line"))
	}
	if e.Unsearched != "" {
		p.Entry("steps skipped", shortened(e.Unsearched, maxLogLine))
	}
	if f.Log.ZeroBased {
		p.Entry("indexes", "the log counts entries from 0; the model, and this output, count from 1")
	}
	for _, fault := range f.Log.Faults {
		p.Entry("not read", fmt.Sprintf("line %d %s", fault.Line.Number, safe.Line(fault.Problem)))
	}
	if more := f.Log.Faulty - len(f.Log.Faults); more > 0 {
		p.Entry("not read", Count(uint64(more), "more line")+" of these kinds")
	}
	if s := f.Log.Silent; s != nil && f.Refusal == nil && f.Starter == nil {
		text := shortened(strings.TrimSpace(s.Text), maxLogLine)
		p.Entry("skipped", fmt.Sprintf("line %d, and possibly others, did not match an event: %s", s.Number, text),
			"use --map FILE to add patterns for such lines")
	}
	var confirm []string
	for _, g := range f.Guesses {
		p.Entry("guess", fmt.Sprintf("line %d: %s", g.Line.Number, shortened(strings.TrimSpace(g.Line.Text), maxLogLine)),
			"read as: "+shortened(g.Reading, maxLogLine))
		if !slices.Contains(confirm, g.Map) {
			confirm = append(confirm, g.Map)
		}
	}
	p.mapFile("To confirm a guess, put its line in a file for --map. To reject it, end the line at =>.", confirm)
	p.mapFile("Starter file for --map, with the commonest unread lines:", f.Starter)
}

// mapFile prints lines of a map file. They are not wrapped, so that they can be copied.
func (p *Printer) mapFile(heading string, lines []string) {
	if len(lines) == 0 {
		return
	}
	p.Linef("")
	p.Linef("%s", heading)
	for _, line := range lines {
		p.Linef("  %s", safe.Line(line))
	}
}

// countsByName formats counts as "2 leader, 5 vote".
func countsByName(counts map[string]int) string {
	return strings.Join(Convert(slices.Sorted(maps.Keys(counts)), func(name string) string {
		return Group(uint64(counts[name])) + " " + name
	}), ", ")
}

// logEvidenceObject holds the JSON keys that describe what the verdict on a log rests on.
type logEvidenceObject struct {
	Steps      map[string]int     `json:"steps,omitempty"`       // validated lines, by action
	Statements map[string]int     `json:"statements,omitempty"`  // checked against the invariants, by kind
	StatedOnly int                `json:"stated_only,omitempty"` // lines whose steps were not validated
	Unsearched string             `json:"steps_skipped,omitempty"`
	Reordered  int                `json:"reordered,omitempty"`
	ReadAs     []string           `json:"read_as,omitempty"`
	Guessed    int                `json:"guessed,omitempty"`
	ZeroBased  bool               `json:"zero_based,omitempty"`
	Checked    *follow.Checked    `json:"checked,omitempty"` // without a contradiction
	Suspected  bool               `json:"suspected,omitempty"`
	Conflict   *logConflictObject `json:"conflict,omitempty"`
	Guesses    []guessObject      `json:"guesses,omitempty"`
	NotRead    []faultObject      `json:"not_read,omitempty"`
	Starter    []string           `json:"starter_map,omitempty"`

	Assumed map[string]int      `json:"assumed_steps,omitempty"` // unlogged steps, by action
	Ignored map[string][]string `json:"ignored_keys,omitempty"`  // each with its events
}

type logConflictObject struct {
	Lines     [2]int    `json:"lines"`
	Text      [2]string `json:"text"`
	Invariant string    `json:"invariant"`
	Why       string    `json:"why"`
}

type guessObject struct {
	Line    int    `json:"line"`
	Reading string `json:"reading"`
	Map     string `json:"map"`
}

type faultObject struct {
	Line    int    `json:"line"`
	Problem string `json:"problem"`
}

func (f Followed) logEvidenceObject() logEvidenceObject {
	e := f.Evidence
	out := logEvidenceObject{
		Steps: e.Steps, Statements: e.Statements, StatedOnly: e.StatedOnly, Unsearched: e.Unsearched, Guessed: e.Guessed,
		ZeroBased: f.Log.ZeroBased, Starter: f.Starter, Assumed: e.Assumed, Ignored: e.Ignored, Reordered: e.Reordered,
		ReadAs:  e.Nodes,
		Guesses: Convert(f.Guesses, func(g follow.Guess) guessObject { return guessObject{g.Line.Number, g.Reading, g.Map} }),
		NotRead: Convert(f.Log.Faults, func(x follow.Fault) faultObject { return faultObject{x.Line.Number, x.Problem} }),
	}
	if c := f.Conflict; c != nil {
		numbers, text := [2]int{c.Earlier.Number, c.Later.Number}, [2]string{c.Earlier.Text, c.Later.Text}
		out.Conflict, out.Suspected = &logConflictObject{numbers, text, c.Invariant, c.Why}, f.Suspected()
	}
	if f.checked() != nil {
		out.Checked = &e.Checked
	}
	return out
}
