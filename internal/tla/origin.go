package tla

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Limits of a sentence: the number of chosen values, and the size of each. Origin.Chosen has them all.
const (
	maxWith     = 12
	maxWithSize = 2000
)

// narrator is a session that describes its steps. It implements machine.Narrator.
type narrator struct {
	session
	nodes func() *nodes
	owner func(*eval.Action) string // in a PlusCal algorithm
	once  bool                      // an action must not be evaluated again, because it may set registers

	// The choices of the steps of the latest action and state, by the key of the step.
	action  int
	from    []uint64
	choices map[string][]eval.Choice
}

// stepKey identifies a step among those of one action from one state.
func stepKey(args []any, to []uint64) string { return fmt.Sprintf("%q%x", args, to) }

// choicesOf returns the first way to take a step, or nil if that is not known.
func (n *narrator) choicesOf(action int, args []any, from, to []uint64) []eval.Choice {
	if n.once {
		return nil
	}
	f, variables := n.frame(), n.ev.variables
	if n.ev.levelled {
		variables--
	}
	if n.choices == nil || n.action != action || !slices.Equal(n.from, from) {
		n.action, n.from, n.choices = action, slices.Clone(from), map[string][]eval.Choice{}
		for f.Sample = 0; f.Sample < uint64(n.ev.samples); f.Sample++ {
			// After an error there are no steps, and the trace shows only their positions.
			steps, choices, _ := f.Choices(n.actions[action], n.ev.decode(f.cur, f.next, from))
			for k, step := range slices.Backward(steps) {
				next := slices.Clone(from[:variables])
				for _, c := range step.Changes {
					next[c.Var] = c.Value.Hash()
				}
				n.choices[stepKey(boxed(step.Args), next)] = choices[k]
			}
		}
	}
	return n.choices[stepKey(args, to[:variables])]
}

// Origin describes a step.
func (n *narrator) Origin(action int, label string, args []any, from, to []uint64) *machine.Origin {
	a, choices := n.actions[action], n.choicesOf(action, args, from, to)
	o, at := &machine.Origin{Definition: a.Name}, a.At
	shown := args // the values that need not be repeated
	inner := n.innermost(choices)
	if inner >= 0 {
		c := choices[inner]
		o.Definition, at = c.Def.Prefix+c.Def.Name, c.Def.At
		o.Via, o.With = application(c, args)
		args = boxed(slices.DeleteFunc(slices.Clone(c.Args), value.Value.IsZero))
		shown = slices.Concat(shown, args)
	}
	o.Args = textsOf(args)
	if among := n.nodes().among(args); among != nil {
		o.Node = among[0]
	}
	for k, c := range choices {
		if c.Def != nil {
			continue
		}
		view := viewOf(c.Value)
		if c.Read {
			o.Read = append(o.Read, view)
		}
		if c.Name == "" {
			continue
		}
		o.Chosen = append(o.Chosen, machine.Field{Name: c.Name, Value: view})
		with := c.Name + " = " + inFull(c.Value)
		if passed := (c.Outer || k < inner) && hasValue(shown, c.Value); !passed && !slices.Contains(o.With, with) {
			o.With = append(o.With, with)
		}
	}
	if more := len(o.With) - maxWith; more > 1 {
		o.With = append(o.With[:maxWith], fmt.Sprintf("and %d more values", more))
	}
	if at.File != nil {
		o.File = filepath.Base(at.File.Name)
		o.Line, o.Column = at.LineColumn()
	}
	if owner := n.owner(a); owner != "" {
		label += " in " + owner
	}
	o.Sentence = sentenceOf(label, o)
	return o
}

func sentenceOf(label string, o *machine.Origin) string {
	if o.Via != "" {
		label += " via " + o.Via
	}
	if o.With != nil {
		label += " with " + strings.Join(o.With, ", ")
	}
	if o.File != "" {
		label += fmt.Sprintf(" (%s:%d)", o.File, o.Line)
	}
	return label
}

// innermost returns the position of the operator that describes a step better than its action does, or -1. That is
// the last one that assigns as many variables as the action. If the next-state relation is not split into actions,
// as in Next == (A \/ B) /\ history' = e, it is enough to assign most of them.
func (n *narrator) innermost(choices []eval.Choice) int {
	inner, least := -1, n.ev.variables
	if n.ev.levelled {
		least--
	}
	if len(n.actions) == 1 {
		least = least/2 + 1
	}
	for k, c := range choices {
		if c.Def == nil || c.Assigns < max(least, 2) || c.Def.Name == ir.Lambda {
			continue
		}
		if b, ok := c.Def.Body.(*ir.Builtin); !ok || b.Op != ir.Unchanged {
			inner, least = k, c.Assigns
		}
	}
	return inner
}

// application writes an operator with its arguments. A long one, such as a message, is written by name, and its value
// is in with unless the label has it.
func application(c eval.Choice, labelled []any) (text string, with []string) {
	const long = 24
	var args []string
	for k, v := range c.Args {
		arg := c.Def.Params[k].Name
		switch {
		case v.IsZero():
		case len(v.Brief()) <= long:
			arg = v.Brief()
		case !hasValue(labelled, v):
			with = append(with, arg+" = "+inFull(v))
		}
		args = append(args, arg)
	}
	if text = c.Def.Prefix + c.Def.Name; args != nil {
		text += "(" + strings.Join(args, ", ") + ")"
	}
	return text, with
}

func hasValue(args []any, v value.Value) bool { return slices.Contains(textsOf(args), inFull(v)) }

func textsOf(args []any) (all []string) {
	for _, arg := range args {
		all = append(all, inFull(arg.(value.Value)))
	}
	return all
}

// inFull returns the text of a value, or its beginning if it would fill a page.
func inFull(v value.Value) string {
	if v.Fits(maxWithSize, maxShownDepth) {
		return v.String()
	}
	return v.Brief()
}
