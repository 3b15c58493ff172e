package display

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/follow"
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
	p := &Printer{W: w}
	if f.Refusal == nil {
		p.Hanging("EXPLAINED: ", fmt.Sprintf("%s is a behaviour of %s", f.Name, f.Title), 11)
	} else {
		p.unexplained(f)
	}
	p.Entry("lines", f.told())
	if s := f.Log.Silent; s != nil && f.Refusal == nil {
		p.Entry("not read", fmt.Sprintf("line %d and maybe others, for which there is no pattern: %s", s.Number, strings.TrimSpace(s.Text)), "--map FILE says what they mean; until then they are left out")
	}
	if f.Undecided != "" && !f.Log.OneProgram {
		p.Entry("hint", `if all nodes run one program, a first line {"program": "NAME"} says so: then they log the same kinds of steps, and this may be decided`)
	}
	p.Entry("next", LineUp(f.Next)...)
	return p.Err
}

// unexplained tells of a line that has no explanation.
func (p *Printer) unexplained(f Followed) {
	r := f.First
	at := slices.Index(f.Log.Lines, r.Line)
	for k := max(0, at-around); k < min(len(f.Log.Lines), at+1+around/2); k++ {
		mark := " "
		if k == at {
			mark = ">"
		}
		p.Linef("%5d%s %s", f.Log.Lines[k].Number, mark, f.Log.Lines[k].Text)
	}
	p.Linef("")
	if f.Undecided != "" {
		p.Hanging("NOT DECIDED: ", fmt.Sprintf("from line %d of %s on: %s", r.Line.Number, f.Name, f.Undecided), 13)
	} else {
		unless := ", unless lines are missing before it"
		if f.Sure {
			unless = ", even if lines are missing"
		} else if f.Late > 0 {
			unless += fmt.Sprintf(", or late by %s or more", Count(uint64(f.Late), "line"))
		}
		p.Hanging("REFUSED: ", fmt.Sprintf("line %d of %s is no step of %s%s", r.Line.Number, f.Name, f.Title, unless), 9)
	}
	p.reason(f, r)
	if r != f.Refusal {
		p.Entry("hence", fmt.Sprintf("line %d is not possible: %s", f.Refusal.Line.Number, f.Names.Text(f.Refusal.Why)))
	} else if i := f.Ignored(r.Line.Node); i != nil {
		p.Entry("ignored", fmt.Sprintf("line %d, whose message has no effect: %s", i.Line.Number, f.Names.Text(i.Why)))
	}
	for _, m := range f.Mistakes {
		p.Entry("mistake", fmt.Sprintf("%s explains the whole log: %s", m.Name, m.Doc))
		p.Entry("breaks", m.Rule)
	}
	if len(f.Mistakes) == 0 {
		p.Entry("mistake", "none that is known explains the whole log")
	}
}

// reason tells why a line is refused.
func (p *Printer) reason(f Followed, r *follow.Refusal) {
	p.Entry("the step", f.Names.Text(r.Step))
	p.Entry("not possible", f.Names.Text(shortened(r.Why, 6*operationText)))
	if r.Rule != "" {
		p.Entry("rule", r.Rule)
	}
	var variables []string
	for _, v := range r.Before {
		if text := v.Value.String(); !slices.Contains([]string{"0", "nil", "{}", "<<>>", "false"}, text) {
			variables = append(variables, v.Name+": "+shortened(text, 2*operationText))
		}
	}
	if len(variables) > 0 {
		p.Entry("before it", f.Names.Text("["+strings.Join(variables, ", ")+"]"))
	}
	if len(r.Possible) > 0 {
		p.Entry("possible", f.Names.Text(strings.Join(r.Possible[:min(len(r.Possible), around)], ", ")))
	}
}

// told says how many lines tell of steps.
func (f Followed) told() string {
	text := fmt.Sprintf("%s explained", Group(uint64(f.Explained)))
	if left := f.Lines - f.Explained; left > 0 {
		text += fmt.Sprintf(", %s after them", Group(uint64(left)))
	}
	if f.Log.Other > 0 {
		text += fmt.Sprintf(", and %s about other things", Count(uint64(f.Log.Other), "line"))
	}
	if f.LeftOut > 0 {
		text += fmt.Sprintf("; %s left out of account, with which there are too many explanations", Count(uint64(f.LeftOut), "line"))
	}
	return text
}

// drawn is how many steps before a line are drawn.
const drawn = 12

// FollowedDOT draws the last steps that explain the log, and the one that is refused, if one is.
func FollowedDOT(w io.Writer, f Followed) error {
	trace, lines, err := f.Last(drawn)
	if err != nil {
		return err
	}
	var b bytes.Buffer
	s := &sequence{Printer: &Printer{W: &b}, trace: trace, reached: true, wrong: -1, loop: -1, end: "every line is explained"}
	switch {
	case f.Undecided != "":
		s.end = "not decided: " + f.Undecided
	case f.Refusal != nil:
		s.reached, s.end = false, "not possible: "+f.Refusal.Why
	}
	for _, l := range lines {
		head := "not logged"
		if l != nil {
			head = fmt.Sprintf("line %d", l.Number)
		}
		s.heads = append(s.heads, head)
	}
	if err := s.draw(); err != nil {
		return err
	}
	_, err = w.Write(node.ReplaceAllFunc(b.Bytes(), func(name []byte) []byte { return []byte(escape(f.Names.Text(string(name)))) }))
	return err
}

// node matches what may be a node's name.
var node = regexp.MustCompile(`\b[A-Za-z]+\d+\b`)
