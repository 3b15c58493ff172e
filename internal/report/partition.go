package report

// This file composes the answer to whether a protocol makes progress under a partition. The first page has the network,
// the cases and a summary of the run, so that it can be handed in alone.

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/draw"
	"github.com/mcheck/mcheck/internal/show/figure"
)

// cutModel is the model of a question about a partition.
type cutModel interface {
	Partition() partition.Partition
	Rounds(*explorer.Behaviour) []catalog.Round
}

// cutModelOf returns nil unless the entry, which may be nil, breaks links itself to answer a question about progress.
func (d *document) cutModelOf(e *catalog.Entry) cutModel {
	if !search.AsksProgress(e) || !e.Liveness.BreaksLinks() {
		return nil
	}
	model, err := search.Make(e, d.subject.Constants)
	d.check(err)
	questioned, _ := model.(entries.Questioned)
	m, _ := questioned.Checkable.(cutModel)
	return m
}

// network draws the links that work, if the question is about progress in spite of the others.
func (d *document) network(ctx context.Context) []doc.Block {
	m := d.cutModelOf(d.subject.Entry)
	if m == nil {
		return nil
	}
	nodes := d.subject.Entry.Liveness.Partition.Nodes(d.subject.Constants)
	n := figure.Network{
		Nodes:   display.Convert(nodes, d.inUserNames),
		Reaches: func(from, to int) bool { return !m.Partition().Separates(nodes[from], nodes[to]) },
	}
	var dot []byte
	var drawing figure.Figure
	for _, layout := range []string{"circo", "neato"} { // the first is more regular, but may squash a cycle
		positions, err := draw.Positions(ctx, n.DOT(layout))
		if d.check(err); err != nil {
			return nil
		}
		f, isClear := n.Draw(positions)
		if dot == nil || isClear {
			dot, drawing = n.DOT(layout), f
		}
		if isClear {
			break
		}
	}
	blocks := d.drawn("network", "The links that still work. Messages pass only in the direction of an arrow.", drawing)
	d.file(figureDir+"/network.dot", func(w io.Writer) error { // the graph is easier to edit than its shapes
		_, err := w.Write(dot)
		return err
	})
	return blocks
}

func (d *document) inUserNames(text string) string {
	if rename := d.subject.Entry.Rename; rename != nil {
		return rename(text)
	}
	return text
}

// The two tables share the lines that the first page has for them. The widths are in characters.
const tableLines, caseWidth, roundWidth = 22.0, 80, 92

// linesOf estimates the height of a table's row, with its rule.
func linesOf(text string, width int) float64 { return float64(len(text)/width) + 1.5 }

// outlook composes the report of a question about progress, from the model's cases.
func (d *document) outlook(ctx context.Context, q *display.Posed, o *catalog.Outlook) {
	short, why := display.Answer(d.run)
	reason := display.PartitionCause(d.run, nil)
	rows := [][]string{{"When the links fail", "Progress", "Why, and what helps"}}
	room := tableLines
	for _, c := range o.Cases {
		text := c.Why
		if c.Remedy != "" {
			text += " Remedy: " + c.Remedy
		}
		room -= linesOf(text, caseWidth)
		row := []string{c.When, display.InCase(c.Progress), text}
		rows = append(rows, display.Convert(row, d.inUserNames))
	}
	d.add("question", "Question and answer", slices.Concat(
		[]doc.Block{labelled("Question.", q.ProgressQuestion())},
		d.network(ctx),
		[]doc.Block{labelled("Answer.", capital(short)+": "+period(why)+" "+reason+" "+o.Premise), tableOf(rows)},
	)...)
	assumptions := display.Convert(q.Assumes(), func(c display.Caveat) string { return capital(c.Label) })
	assumed := append([]doc.Block{sentence("%s", sentences(assumptions))}, d.qualifications(q)...)
	if d.violation == nil {
		d.add("assumed", "Assumptions", assumed...)
		result := len(d.Sections)
		d.conclude("again", d.verdict())
		d.Sections[result].Overleaf = !d.subject.Short // or the pages would be balanced at the cost of the first
		d.detail("ledger", "Scope and assumptions", d.ledger())
		return
	}

	shown := d.picture(ctx)
	d.shown = &shown
	d.add("why", "A run without progress", d.rounds(shown, room)...)
	d.add("assumed", "Assumptions", assumed...)
	steps := sentence("The steps have the same numbers as in the terminal, where %s. %s", display.Repeats(d.violation),
		sentences(shown.fairness()))
	diagram := d.spaceTime(shown.Behaviour, shown.options, "Each node has a line.")
	d.add("messages", "The run, step by step", append([]doc.Block{steps}, diagram...)...)
	d.Sections[len(d.Sections)-1].Overleaf, d.Sections[len(d.Sections)-1].Detail = true, d.subject.Short
	d.conclude("again", slices.Concat(d.provenance(shown), d.told().verdict()))
	d.tracesBeside(ctx, shown)
	d.detail("ledger", "Scope and assumptions", d.ledger())
	d.coverage()
}

// rounds tells a run in one line for each round, up to the end of the loop's first turn. It ends early if it has used
// up the room, in lines, and has shown two rounds of the loop.
func (d *document) rounds(shown pictured, room float64) []doc.Block {
	var rounds []catalog.Round
	if m := d.cutModelOf(display.Unranked(d.subject.Entry)); m != nil {
		rounds = m.Rounds(shown.Behaviour)
	}
	if rounds == nil { // the run cannot be replayed with real numbers
		return shown.narrative(false)
	}
	loop, last := d.violation.Lasso.Loop, len(d.violation.Trace)-1
	rounds = slices.DeleteFunc(rounds, func(r catalog.Round) bool { return r.Step > max(last, loop+1) })
	rows := [][]string{{"", "Step", "What happens"}}
	repeating := 0
	for _, r := range rounds {
		if room -= linesOf(r.Text, roundWidth); room < 0 && repeating >= 2 {
			break
		}
		step := fmt.Sprint(r.Step)
		if r.Repeats {
			step, repeating = step+" (loop)", repeating+1
		}
		rows = append(rows, []string{r.Name, step, d.inUserNames(r.Text)})
	}
	ending := fmt.Sprintf("After step %d, everything is as after step %d", last, loop)
	if shown.Turn > 0 {
		ending += ", but with higher " + shown.Behaviour.Lasso.Ranks
	}
	if last == loop {
		ending = fmt.Sprintf("Nothing changes after step %d", last)
	}
	if len(rounds) >= len(rows) {
		ending = "It continues in the same way. " + ending
	}
	return []doc.Block{tableOf(rows), sentence("%s. So the run goes on like this forever.", ending)}
}
