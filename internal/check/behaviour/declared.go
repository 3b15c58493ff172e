package behaviour

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Declared completes the result d of [FaultyStep], which may be nil, with what the injected bug declares: its Instead
// and its Decision.
func Declared(e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour, d *Divergence) *Divergence {
	bug := injected(e, c)
	var out Divergence
	switch at := decision(v.Trace, bug.Decision, d); {
	case d == nil && (at == 0 || !causes(bug, v)):
		return nil
	case d != nil && (at == 0 || at == d.At):
		out = *d
	default:
		out = Divergence{At: at, Step: &v.Trace[at]}
	}
	out.Expected = bug.Instead
	return &out
}

// decision returns the last step of the action that differs, or else its first after d. If d is nil, it returns the
// action's last step. The result is 0 if there is none.
func decision(trace []explorer.Step, action string, d *Divergence) (at int) {
	for k := 1; k < len(trace) && action != ""; k++ {
		if trace[k].Action != action {
			continue
		}
		suspect := d == nil || k == d.At || slices.Contains(d.Others, k)
		if suspect || at == 0 && k > d.At {
			at = k
		}
	}
	return at
}

// Alike returns the earlier steps that have the fault of d, where the bug changes only what a state means.
// These are the steps of the same action that the correct protocol describes otherwise.
func Alike(e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour, d *Divergence) (steps []int, err error) {
	if d == nil || d.Right != nil || d.At >= len(v.Trace) || injected(e, c).Decision == "" {
		return nil, nil
	}
	model, err := e.New(c.WithBug(""))
	if err != nil {
		return nil, err
	}
	correct, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, err
	}
	replayed, err := replay(correct, v.Trace, Labels(v.Trace))
	if err != nil || len(replayed.Steps) < len(v.Trace) {
		return nil, err
	}
	for k, step := range v.Trace[:d.At] {
		if step.Action == d.Step.Action && step.Sentence != replayed.Steps[k].Sentence {
			steps = append(steps, k)
		}
	}
	return steps, nil
}

// Declare applies [Declared] to the explanation.
func (e *Explanation) Declare(entry *catalog.Entry, c catalog.Constants) {
	if e.Divergence = Declared(entry, c, e.Behaviour, e.Divergence); e.Divergence != nil {
		e.Same, e.Missing = "", nil
	}
}

// Expected returns the Instead of the injected bug for a behaviour without a faulty step, or "" if the bug is not known
// to cause it.
func Expected(e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour) string {
	if bug := injected(e, c); causes(bug, v) {
		return bug.Instead
	}
	return ""
}

// causes reports whether the behaviour violates the property for which the bug, or its lesson, is listed.
func causes(bug catalog.Bug, v *explorer.Behaviour) bool {
	taught := bug.Lesson != nil && bug.Lesson.Property != "" && bug.Lesson.Property == v.Property
	return taught || v.Property == bug.Violates
}

func injected(e *catalog.Entry, c catalog.Constants) catalog.Bug {
	for _, bug := range e.Bugs {
		if bug.Name == c.Bug {
			return bug
		}
	}
	return catalog.Bug{}
}
