package report

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/ui/render"
)

// SaveLab writes the report of a failing run of a lab's Raft into a directory, which it creates: the explanation,
// the pictures, and the trace to step through. It returns the paths of the files, the PDF first.
func SaveLab(dir string, l render.Lab) ([]string, error) {
	f := l.Failure
	story, faulty := lab.Story(f.Servers, f.Run, f.Verdict)
	if story == nil {
		return nil, errors.New("the run has no violation or deviation to report")
	}
	stall := f.Verdict.Stall
	if stall != nil && len(f.Deadlocks) == 0 {
		story.Property = "Liveness" // the name of a stall is its cause
	}
	d := &document{violation: story, files: map[string][]byte{}, run: display.Run{Result: &explorer.Result{
		Verdict: explorer.Violated, Violations: []*explorer.Behaviour{story},
	}}}
	d.Title = d.headline()
	d.Subtitle = fmt.Sprintf("Package %s with %s", l.Package, display.Count(uint64(f.Servers), "server"))
	var blocks []doc.Block
	if found := f.Verdict.Violations; len(found) > 0 {
		blocks = append(blocks, sentence("%s In state %d, %s",
			definition(found[0].Name, found[0].Rule), len(story.Trace)-1, period(found[0].Text)))
	}
	if stall != nil && len(f.Deadlocks) > 0 {
		blocks = append(blocks, sentence("In state %d, %s", len(story.Trace)-1, period(stall.Text)))
	} else if stall != nil {
		blocks = append(blocks, labelled("Diagnosis:", period(stall.Name)), labelled("Found:", period(stall.Text)),
			labelled("Rule:", period(stall.Rule)))
	} else if found := f.Verdict.Departures; len(found) > 0 {
		label := "Faulty step:"
		if faulty >= 0 {
			label = fmt.Sprintf("Faulty step %d:", faulty)
		}
		blocks = append(blocks, labelled(label, period(found[0].Text)),
			labelled("Broken rule"+ofPaper(found[0].Rule)+":", period(found[0].Rule)))
	}
	options := figure.Options{Faulty: max(faulty, 0)}
	d.add("why", "What went wrong", append(blocks, d.spaceTime(story, options, "The relevant events of the run.")...)...)
	d.add("states", "The states", d.panels(story, options)...)
	d.add("again", "Result", doc.Code(d.printed(func(b *bytes.Buffer) error { return render.LabVerdict(b, l) })))
	d.detail(traceSection, "Trace", doc.Code(d.printed(func(b *bytes.Buffer) error { return render.LabText(b, l) })))
	return d.save(context.Background(), dir)
}
