package display

import (
	"io"
	"slices"

	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// followedObject is the object that FollowedJSON writes.
type followedObject struct {
	Model     string          `json:"model"`
	Params    Params          `json:"params"`
	Bug       string          `json:"bug"`
	Verdict   string          `json:"verdict"`          // explained, refused or undecided
	Reason    string          `json:"reason,omitempty"` // why it is not decided
	Lines     int             `json:"lines"`            // that tell of steps
	Explained int             `json:"explained"`        // from the first one on
	Refusal   *refusalObject  `json:"refusal"`
	Sure      bool            `json:"sure"`            // the line is wrong whatever lines are missing, and not only if none is
	Late      int             `json:"late,omitempty"`  // if some lines are so late, or later, it may be right
	Hence     *refusalObject  `json:"hence,omitempty"` // the line that shows that the one of the refusal is wrong, if it is another
	Mistakes  []mistakeObject `json:"mistakes"`        // that explain the whole log
	// BugsUnchecked is the reason why not all known bugs were tried.
	BugsUnchecked string `json:"bugs_unchecked,omitempty"`
	logEvidenceObject
	// Nodes has the log's names of the nodes by the model's, which the behaviour uses.
	Nodes     map[string]string `json:"nodes"`
	Behaviour wayObject         `json:"behaviour"` // that explains the lines: replay and --from read it
}

type refusalObject struct {
	Line     int                      `json:"line"` // from 1
	Text     string                   `json:"text"`
	Step     string                   `json:"step"` // that it tells of
	Why      string                   `json:"why"`  // the step is not possible
	Rule     string                   `json:"rule"`
	Before   map[string]machine.Value `json:"before"`   // the variables of the node
	Possible []string                 `json:"possible"` // steps of the node
}

type mistakeObject struct {
	Name   string `json:"name"`
	Doc    string `json:"doc"`
	Breaks string `json:"breaks"`
}

type wayObject struct {
	Trace []lineObject `json:"trace"`
}

type lineObject struct {
	Action string `json:"action"`
	Line   int    `json:"line,omitempty"` // that tells the step, if one does
}

// FollowedJSON writes the same as FollowedText as one object, and the behaviour that explains the lines.
func FollowedJSON(w io.Writer, f Followed) error {
	out := followedObject{
		Model: f.Model, Params: f.Params, Bug: f.Constants.Bug, Verdict: "explained", Reason: f.Undecided, Lines: f.Lines, Explained: f.Explained, Sure: f.Sure, Late: f.Late,
		Mistakes: Convert(f.Mistakes, func(m follow.Mistake) mistakeObject { return mistakeObject{m.Name, m.Doc, m.Rule} }),
		Nodes:    f.Names.All(), BugsUnchecked: f.BugsUnchecked,
		Behaviour: wayObject{Trace: []lineObject{{Action: "Init"}}},
	}
	out.logEvidenceObject = f.logEvidenceObject()
	switch {
	case f.Undecided != "":
		out.Verdict = "undecided"
	case f.Refusal != nil:
		out.Verdict = "refused"
	}
	if f.Refusal != nil {
		out.Refusal = f.refusal(f.First)
		if f.First != f.Refusal {
			out.Hence = f.refusal(f.Refusal)
		}
	}
	for _, s := range f.Steps {
		step := lineObject{Action: s.Label}
		if s.Line != nil {
			step.Line = s.Line.Number
		}
		out.Behaviour.Trace = append(out.Behaviour.Trace, step)
	}
	return WriteJSON(w, out)
}

func (f Followed) refusal(r *follow.Refusal) *refusalObject {
	out := &refusalObject{
		Line: r.Line.Number, Text: r.Line.Text, Step: f.Names.Text(r.Step), Why: f.Names.Text(r.Why), Rule: r.Rule,
		Before: map[string]machine.Value{}, Possible: Convert(r.Possible, f.Names.Text),
	}
	for _, v := range r.Before {
		out.Before[v.Name] = f.named(v.Value)
	}
	return out
}

// named returns a value with the log's names of nodes.
func (f Followed) named(v machine.Value) machine.Value {
	if text, ok := v.Atom.(string); ok {
		v.Atom = f.Names.Text(text)
	}
	v.Text, v.Fields, v.Elems = f.Names.Text(v.Text), slices.Clone(v.Fields), slices.Clone(v.Elems)
	for k, field := range v.Fields {
		v.Fields[k] = machine.Field{Name: f.Names.Text(field.Name), Value: f.named(field.Value)}
	}
	for k, e := range v.Elems {
		v.Elems[k] = f.named(e)
	}
	return v
}
