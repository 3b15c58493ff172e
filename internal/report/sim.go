package report

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/figure"
)

// Sim describes a failing run of a simulation test.
type Sim struct {
	Title, Subtitle string
	Failure         string              // one line
	Story           *explorer.Behaviour // or nil if the run has no events
	Text            string              // what the command prints
	Output          string              // what the test has printed
	Log             string              // the content of log.txt; there is no such file if it is empty
}

// SaveSim writes the report on a failing run into a directory, which it creates. It returns the paths of the files that
// it wrote, the PDF first.
func SaveSim(dir string, s Sim) ([]string, error) {
	texts := []*string{&s.Subtitle, &s.Failure, &s.Text, &s.Output, &s.Log}
	if s.Story != nil { // it quotes what the test has logged
		s.Story = new(*s.Story)
		s.Story.Trace, texts = slices.Clone(s.Story.Trace), append(texts, &s.Story.Message)
		for k := range s.Story.Trace {
			texts = append(texts, &s.Story.Trace[k].Label, &s.Story.Trace[k].Sentence)
		}
	}
	for _, text := range texts {
		*text = withoutHome(*text)
	}
	d := &document{files: map[string][]byte{}}
	d.Title, d.Subtitle = safe.Line(s.Title), safe.Line(s.Subtitle)
	blocks := []doc.Block{sentence("%s", period(safe.Line(s.Failure)))}
	if s.Story != nil {
		options := figure.Options{Ending: safe.Line(s.Failure)}
		blocks = append(blocks, d.spaceTime(s.Story, options, "The faults, the stalls and the last events of the run.")...)
	}
	d.add("why", "What went wrong", blocks...)
	d.add("again", "Result", doc.Code(s.Text))
	if s.Output != "" {
		d.detail("output", "Output of the test", doc.Code(safe.Text(s.Output)))
	}
	if s.Log != "" {
		d.files["log.txt"] = []byte(s.Log)
	}
	return d.save(context.Background(), dir)
}
