package report

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	pictures "github.com/mcheck/mcheck/internal/show/solution"
)

// Exercise is an answer that was computed from a given run, with its input. Only mcheck's commands make one.
type Exercise = worked.Exercise

// unbrokenRows is the length up to which a table stays on one page with its heading.
const unbrokenRows = 8

// shortSections is how many sections of an answer a short report has.
const shortSections = 2

// SaveExercise writes the report on an exercise into a directory, which it creates. Of the subject, it uses Version,
// Title, Author, Short, WriteUp and Warn. It returns the paths of the files that it wrote, the PDF first.
func SaveExercise(ctx context.Context, dir string, s Subject, x Exercise) ([]string, error) {
	a := x.Answer
	evidence, err := json.MarshalIndent(exerciseEvidence{
		Format: input.EvidenceFormat, Version: s.Version, Input: x.Input, Result: a.Record(),
	}, "", "  ")
	if err != nil {
		return nil, err
	}
	d := &document{subject: s, files: map[string][]byte{EvidenceFile: append(evidence, '\n')}}
	d.Title = cmp.Or(s.Title, a.Title)
	d.Author = s.Author
	d.Subtitle = a.Exercise
	first, further := d.exerciseFigures(a.Pictures)
	opening := []doc.Block{doc.Para(doc.Styled(doc.Bold, a.Headline))}
	if a.Reading != "" {
		opening = append([]doc.Block{doc.Para(doc.Plain("Read: " + a.Reading + "."))}, opening...)
	}
	for _, section := range a.Sections {
		if section.Title == "" {
			opening = append(opening, exerciseBlocks(section)...)
		}
	}
	d.add("answer", "Answer", append(opening, first...)...)
	for k, section := range a.Sections {
		if omitted := s.Short && k >= shortSections && !section.Essential; omitted || section.Title == "" {
			continue
		}
		d.Sections = append(d.Sections, doc.Section{
			ID: fmt.Sprint("part-", k+1), Title: section.Title, Blocks: exerciseBlocks(section),
			Unbroken: len(section.Table.Rows) <= unbrokenRows,
		})
	}
	if !s.Short {
		d.add("figures", "Further diagrams", further...)
		d.add("input", "The given run", doc.Code(x.Input.Text), doc.Para(
			doc.Plain("Computed from this text by "+strings.TrimSpace("mcheck "+s.Version)+". "),
			doc.WithCode("To compute it again, run `mcheck verify .` in the report's directory.")))
	}
	return d.save(ctx, dir)
}

// exerciseFigures draws the first picture, and the others unless the report is short.
func (d *document) exerciseFigures(all []worked.Picture) (first, further []doc.Block) {
	const legibleWidth = 640 // points, of a figure that is then shrunk to the width of the page
	for k, p := range all {
		parts := pictures.DrawParts(p, legibleWidth)
		if k == 0 {
			first = d.drawn("sequence", p.Caption, parts...)
			continue
		}
		if d.subject.Short {
			break
		}
		for _, part := range parts {
			name := fmt.Sprint("sequence-", len(first)+len(further)+1)
			further = append(further, d.drawn(name, p.Caption, part)...)
		}
	}
	return first, further
}

func exerciseBlocks(s worked.Section) (blocks []doc.Block) {
	for _, p := range s.Paragraphs {
		blocks = append(blocks, doc.Para(doc.Plain(p)))
	}
	if len(s.Table.Rows) == 0 {
		return blocks
	}
	cells := func(row []string) []doc.Text { return display.Convert(row, doc.Plain) }
	table := doc.Table{Rows: display.Convert(s.Table.Rows, cells)}
	if s.Table.Head != nil {
		table.Head = cells(s.Table.Head)
	}
	return append(blocks, table)
}
