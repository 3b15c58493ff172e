package report

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/draw"
	"github.com/mcheck/mcheck/internal/ui/render"
)

// SaveLabHistory writes the report on a course test whose history is not linearizable into a directory, which it
// creates. It returns the paths of the files that it wrote, the PDF first.
func SaveLabHistory(ctx context.Context, dir string, l render.LabTests) ([]string, error) {
	h := render.LabHistory(l)
	if h.Result == nil {
		return nil, errors.New("the run has no history to report")
	}
	d := &document{files: map[string][]byte{}}
	d.Title = "The history is not linearizable"
	d.Subtitle = fmt.Sprintf("Package %s, %s with seed %d", l.Package, l.Failure.Test, l.Failure.Seed)
	d.add("why", "What went wrong",
		sentence("Each operation must appear to take effect once, between its invocation and its response. "+
			"No such order explains the responses below, whether or not the other operations took effect."),
		doc.Code(d.printed(func(b *bytes.Buffer) error { return display.HistoryText(b, h) })))
	d.labDiagram(ctx, h)
	return d.save(ctx, dir)
}

// SaveLabStore is SaveLabHistory for a failing random run of a key-value lab. The Result of h may be nil.
func SaveLabStore(ctx context.Context, dir string, l render.Lab, h display.History) ([]string, error) {
	f := l.Failure
	d := &document{files: map[string][]byte{}}
	d.Title = "The service stops answering"
	d.Subtitle = fmt.Sprintf("Package %s with seed %d", l.Package, f.Seed)
	var blocks []doc.Block
	if found := f.Verdict.Violations; len(found) > 0 {
		d.Title = "The history is not linearizable"
		blocks = append(blocks, sentence("%s", period(safe.Line(found[0].Text))))
	}
	text := d.printed(func(b *bytes.Buffer) error { return render.LabText(b, l) })
	d.add("why", "What went wrong", append(blocks, doc.Code(text))...)
	d.labDiagram(ctx, h)
	return d.save(ctx, dir)
}

// labDiagram adds the diagram of the operations that contradict each other, if there is one.
func (d *document) labDiagram(ctx context.Context, h display.History) {
	if h.Result != nil && h.Drawable() {
		f := &doc.Figure{Path: figureDir + "/history", Caption: "The operations of each client. Time runs to the right."}
		dot := d.file(f.Path+".dot", func(w io.Writer) error { return display.HistoryDOT(w, h) })
		f.SVG = d.file(f.Path+".svg", func(w io.Writer) error { return draw.Render(ctx, w, dot, draw.SVG) })
		d.file(f.Path+".png", func(w io.Writer) error { return draw.Render(ctx, w, dot, draw.PNG) })
		d.detail("diagram", "Diagram", f)
	}
}
