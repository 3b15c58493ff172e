package display

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/search"
)

// maxNames is the length of a shortened list.
const maxNames = 4

// longSearch is the number of states from which a recommended command is shown with its size.
const longSearch = 1_000_000

// uncovered is what the constants of a HOLDS verdict leave out. Its fields are those of the JSON result.
type uncovered struct {
	Bugs      []uncoveredBug `json:"bugs"`
	Witnesses []string       `json:"witnesses"`

	edits bool // the bugs are those of the model's original
	needs []need
}

type uncoveredBug struct {
	Name    string          `json:"name"`
	Status  adequacy.Status `json:"status"`
	Params  Params          `json:"params"`  // at which the bug is found
	Command string          `json:"command"` // checks the correct protocol at Params
	// States is the number of distinct states that Command searches, if it is known.
	States uint64 `json:"states,omitempty"`
}

// Assess records which known bugs and witnesses are out of reach of a run of the correct protocol that holds. command
// is the command line that checks the model, without flags. Set Selected first.
func (r *Run) Assess(e *catalog.Entry, c catalog.Constants, command string) {
	r.addGaps(e, search.GapsOf(e, c, r.Result, r.Selected), command)
}

// addGaps records the gaps of the run's search, which may be nil.
func (r *Run) addGaps(checked *catalog.Entry, gaps *search.Gaps, command string) {
	r.uncovered, r.edited = nil, false
	if gaps == nil {
		return
	}
	r.edited = checked.Original != nil && len(checked.Params) > 0
	e, c := gaps.Entry, gaps.Constants
	u := &uncovered{Bugs: []uncoveredBug{}, Witnesses: []string{}, edits: e != checked}
	for _, gap := range gaps.Bugs {
		line := strings.Join(append([]string{command}, gap.Flags...), " ")
		bug := uncoveredBug{Name: gap.Bug, Status: gap.Status, Params: Constants(e, gap.At), Command: line}
		if e.States != nil {
			bug.States = e.States(gap.At)
		}
		u.Bugs = append(u.Bugs, bug)
		u.needs = append(u.needs, needOf(e, c, gap))
	}
	for _, w := range r.Result.Ledger.Witnesses {
		if !w.Found {
			u.Witnesses = append(u.Witnesses, w.Name)
		}
	}
	if len(u.Bugs)+len(u.Witnesses) > 0 {
		r.uncovered = u
	}
}

// gapPhrases introduce the bugs of each status, in the order in which they are shown.
var gapPhrases = []struct {
	status adequacy.Status
	phrase string
}{
	{adequacy.TooSmall, "too small to expose"},
	{adequacy.Missed, "unable to expose"},
	{adequacy.Unknown, "not known to expose"},
	{adequacy.SwitchedOff, "missing a switch needed by"},
	{adequacy.OtherMode, "in another mode than"},
}

// describe returns a sentence about the gaps, and the commands that cover the bugs.
func (u *uncovered) describe() (text string, commands []Command) {
	if u == nil {
		return "", nil
	}
	var clauses, lines []string
	covered := map[string][]string{}
	for _, g := range gapPhrases {
		var names []string
		for _, b := range u.Bugs {
			if b.Status != g.status {
				continue
			}
			if !slices.Contains(lines, b.Command) {
				lines = append(lines, b.Command)
			}
			names, covered[b.Command] = append(names, b.Name), append(covered[b.Command], b.Name)
		}
		if names != nil {
			one, many := "bug", "bugs"
			if u.edits {
				one, many = "an edit like the original's bug", "edits like the original's bugs"
			}
			clauses = append(clauses, g.phrase+" "+nameList(one, many, names))
		}
	}
	if clauses != nil {
		clauses[0] = "these constants are " + clauses[0]
	}
	if len(u.Witnesses) > 0 {
		verb := " is"
		if len(u.Witnesses) > 1 {
			verb = " are"
		}
		clauses = append(clauses, nameList("witness", "witnesses", u.Witnesses)+verb+" out of reach")
	}
	for _, line := range lines {
		commands = append(commands, Command{Line: line, Tells: "covers " + series(covered[line], "and")})
	}
	return strings.Join(clauses, "; "), commands
}

func nameList(singular, plural string, names []string) string {
	if len(names) == 1 {
		return singular + " " + names[0]
	}
	return plural + " " + series(names, "and")
}

func shortSeries(names []string) string {
	if len(names) > maxNames {
		names = append(slices.Clone(names[:maxNames-1]), fmt.Sprintf("%d more", len(names)-maxNames+1))
	}
	return series(names, "and")
}

// limits reports whether other constants in the same mode could expose a known bug, or reach a witness.
func (u *uncovered) limits() bool {
	inThisMode := func(b uncoveredBug) bool { return b.Status != adequacy.OtherMode }
	return u != nil && (len(u.Witnesses) > 0 || slices.ContainsFunc(u.Bugs, inThisMode))
}

// notCovered writes the gaps of a run, followed by the commands, which are never wrapped.
func (p *Printer) notCovered(run Run) {
	text, commands := run.uncovered.describe()
	if text == "" {
		return
	}
	p.Entry("not covered", text)
	for _, c := range commands {
		line := "run: " + c.Line
		size := run.uncovered.warning(c.Line)
		comment := strings.TrimSuffix(c.Tells+"; "+size, "; ")
		if len(commands) > 1 {
			line += "  # " + comment
		} else if size != "" {
			line += "  # " + size
		}
		p.Verbatim("", line)
	}
}

// warning returns the size of the search that a command starts, if it is known to be long.
func (u *uncovered) warning(command string) string {
	k := slices.IndexFunc(u.Bugs, func(b uncoveredBug) bool { return b.Command == command && b.States >= longSearch })
	if k < 0 {
		return ""
	}
	return fmt.Sprintf("%.0f million states", float64(u.Bugs[k].States)/1e6)
}
