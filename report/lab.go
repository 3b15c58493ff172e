package report

import (
	"bytes"
	"context"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/lab"
	"github.com/mcheck/mcheck/render"
)

// WriteLab writes the page of a failing run of a lab's Raft into a directory, which it makes: the
// verdict, the messages as a sequence diagram, and the story to step through.
func WriteLab(ctx context.Context, dir string, l render.Lab) error {
	story, _ := lab.Story(l.Failure.Servers, l.Failure.Run, l.Failure.Verdict)
	d := &document{Title: l.Package, violation: story, run: render.Run{Result: &explorer.Result{
		Verdict: explorer.Violated, Violations: []*explorer.Behaviour{story},
	}}}
	verdict, err := written(func(b *bytes.Buffer) error { return render.LabVerdict(b, l) })
	if err != nil {
		return err
	}
	var dot bytes.Buffer
	if err := render.LabDOT(&dot, l.Failure); err != nil {
		return err
	}
	d.Figures = []*figure{{
		Name: "sequence", dot: dot.Bytes(),
		Caption: "The run from top to bottom, with one lane per server and one arrow per relevant message.",
	}}
	d.add(section{ID: "why", Title: "Explanation", Text: code(verdict), Figures: d.Figures})
	text, err := written(func(b *bytes.Buffer) error { return render.LabText(b, l) })
	if err != nil {
		return err
	}
	d.add(section{ID: "trace", Title: "Trace", Text: code(text), Trace: true})
	return d.save(ctx, dir, map[string][]byte{})
}
