package display

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Followed is what a model says of a log.
type Followed struct {
	*follow.Answer
	Name   string // of the log
	Title  string // of the model, with its constants
	Model  string
	Params []Constant // all constants
	Next   []Command
}

// around is how many lines are shown before one that is refused, and after it.
const around = 4

// FollowedText writes which line is the first that the model does not explain, and why.
func FollowedText(w io.Writer, f Followed) error {
	p := NewPrinter(w)
	switch {
	case f.Conflict != nil && !f.Drawable():
		p.conflicting(f)
	case !f.Stopped && f.Undecided != "" && f.Refusal == nil && f.Evidence.StatedOnly > 0 && f.checked() != nil:
		p.Hanging("NOT DECIDED: ", fmt.Sprintf("no violation was found in %s, but only a part was checked", f.Name), 13)
		p.Entry("reason", f.Undecided)
	case f.Stopped, f.Undecided != "" && f.Refusal == nil:
		p.Hanging("NOT DECIDED: ", fmt.Sprintf("could not validate %s against %s", f.Name, f.Title), 13)
		p.Entry("reason", f.Undecided)
	case f.Refusal == nil && f.Evidence.StatedOnly > 0:
		text := fmt.Sprintf("the terms, leaders, votes and entries that %s states satisfy the invariants of %s",
			f.Name, f.Model)
		p.Hanging("EXPLAINED: ", text, 11)
	case f.Refusal == nil:
		p.Hanging("EXPLAINED: ", fmt.Sprintf("%s is a valid behaviour of %s", f.Name, f.Title), 11)
	default:
		p.unexplained(f)
	}
	if f.Lines > 0 || f.Log.Other > 0 {
		p.Entry("lines", f.lineCounts())
	}
	p.logEvidence(f)
	if f.Undecided != "" && len(f.Log.Lines) > 0 && !f.Log.OneProgram && f.Log.Faulty == 0 {
		p.Entry("hint", `if all nodes run the same program, start the log with the line {"program": "NAME"}; `+
			"this narrows the search")
	}
	p.Next(f.Next)
	return p.Err
}

// maxLogLine is the number of characters that are shown of a line.
const maxLogLine = 400

// unexplained prints the first line that could not be validated, with its context and the reason.
func (p *Printer) unexplained(f Followed) {
	r := f.First
	at := slices.Index(f.Log.Lines, r.Line)
	for k := max(0, at-around); k < min(len(f.Log.Lines), at+1+around/2); k++ {
		mark := " "
		if k == at {
			mark = ">"
		}
		p.Linef("%5d%s %s", f.Log.Lines[k].Number, mark, shortened(f.Log.Lines[k].Text, maxLogLine))
	}
	p.Linef("")
	if f.Undecided != "" {
		text := fmt.Sprintf("could not validate %s from line %d on: %s", f.Name, r.Line.Number, f.Undecided)
		p.Hanging("NOT DECIDED: ", text, 13)
	} else {
		unless := "unless earlier lines are missing"
		if f.Sure {
			unless = "even if lines are missing"
		} else if f.Late > 0 {
			unless += fmt.Sprintf(" or delayed by %s or more", Count(uint64(f.Late), "line"))
		}
		text := fmt.Sprintf("line %d of %s is not a valid step of %s, %s", r.Line.Number, f.Name, f.Title, unless)
		p.Hanging("REFUSED: ", text, 9)
	}
	p.reason(f, r)
	if r != f.Refusal {
		p.Entry("consequence", fmt.Sprintf("line %d is invalid: %s", f.Refusal.Line.Number, f.why(f.Refusal)))
	} else if i := f.Ignored(r.Line.Node); i != nil {
		p.Entry("ignored", fmt.Sprintf("the protocol ignores the message in line %d: %s", i.Line.Number, f.why(i)))
	}
	if c := f.Conflict; c != nil {
		p.Entry("invariant", fmt.Sprintf("%s: %s", c.Invariant, shortened(c.Why, maxLogLine)))
	}
	for _, m := range f.Mistakes {
		p.Entry("possible bug", strings.TrimSuffix(fmt.Sprintf("%s matches the whole log: %s", m.Name, m.Doc), ": "))
		if rule := cmp.Or(m.Rule, m.Violates); rule != "" {
			p.Entry("violates", rule)
		}
	}
	if f.BugsUnchecked != "" {
		p.Entry("known bugs", "not all were tried: "+f.BugsUnchecked)
	} else if len(f.Mistakes) == 0 && f.Undecided == "" && !strings.HasSuffix(f.Model, tlafiles.ModuleExt) {
		p.Entry("known bugs", "none matches the whole log")
	}
}

// why returns the reason for a rejection, with the node names of the log.
func (f Followed) why(r *follow.Refusal) string {
	return shortened(f.Names.Text(r.Why), 6*operationText)
}

// reason prints why a line is rejected.
func (p *Printer) reason(f Followed, r *follow.Refusal) {
	p.Entry("step", shortened(f.Names.Text(r.Step), maxLogLine))
	p.Entry("reason", f.why(r))
	if r.Rule != "" {
		p.Entry("rule", r.Rule)
	}
	var variables []string
	for _, v := range r.Before {
		if text := v.Value.String(); !slices.Contains([]string{"0", "nil", "{}", "<<>>", "false"}, text) {
			variables = append(variables, v.Name+": "+shortened(f.Names.Text(text), 2*operationText))
		}
	}
	if len(variables) > 0 {
		p.Entry("state before", "["+strings.Join(variables, ", ")+"]")
	}
	if len(r.Possible) > 0 {
		steps := f.Names.Text(strings.Join(r.Possible[:min(len(r.Possible), around)], ", "))
		p.Entry("enabled steps", shortened(steps, 2*maxLogLine))
	}
}

// lineCounts summarises how the lines of the log were used.
func (f Followed) lineCounts() string {
	text := fmt.Sprintf("%s validated", Group(uint64(f.Explained)))
	if left := f.Lines - f.Explained; left > 0 {
		text += fmt.Sprintf(", %s remaining", Group(uint64(left)))
	}
	if f.Log.Other > 0 {
		text += fmt.Sprintf(", %s skipped (not events)", Group(uint64(f.Log.Other)))
	}
	if f.Evidence.StatedOnly > 0 {
		text += fmt.Sprintf(", %s checked against the invariants only", Group(uint64(f.Evidence.StatedOnly)))
	}
	if f.LeftOut > 0 {
		text += fmt.Sprintf(", %s skipped (too ambiguous to validate)", Group(uint64(f.LeftOut)))
	}
	return text
}

// drawn is how many steps before a line are drawn.
const drawn = 12

// Excerpt is the end of a validated log, prepared for drawing.
type Excerpt struct {
	Behaviour *explorer.Behaviour
	Numbers   []string // the line of each step
	Ending    string
	Rename    func(string) string // replaces the model's names of nodes by the log's
}

// Excerpt returns the last steps that explain the log, and the rejected step if there is one.
func (f Followed) Excerpt() (Excerpt, error) {
	trace, lines, err := f.Last(drawn)
	if err != nil {
		return Excerpt{}, err
	}
	e := Excerpt{Behaviour: &explorer.Behaviour{Kind: explorer.Reached, Trace: trace}, Ending: "all lines are valid"}
	switch {
	case f.Undecided != "":
		e.Ending = "not decided: " + f.Undecided
	case f.Refusal != nil:
		e.Behaviour, e.Ending = &explorer.Behaviour{Trace: trace}, "invalid step: "+shortened(f.Refusal.Why, 6*operationText)
	}
	for _, l := range lines {
		number := "not logged"
		if l != nil {
			number = fmt.Sprintf("line %d", l.Number)
		}
		e.Numbers = append(e.Numbers, number)
	}
	e.Rename = func(text string) string {
		return node.ReplaceAllStringFunc(text, func(name string) string {
			return shortened(f.Names.Text(name), operationText)
		})
	}
	return e, nil
}

// node matches what may be a node's name.
var node = regexp.MustCompile(`\b[A-Za-z]+\d+\b`)
