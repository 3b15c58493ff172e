package report

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/display"
	"github.com/mcheck/mcheck/render"
	"github.com/mcheck/mcheck/render/draw"
)

const figureDir = "figures"

// document is what all pages show.
type document struct {
	subject   Subject
	run       render.Run
	Title     string
	Sections  []section
	Figures   []*figure
	violation *explorer.Behaviour // the first with a trace; nil if there is none
}

// section is a part of the document, in Markdown.
type section struct {
	ID, Title, Text string
	Figures         []*figure
	// Trace says that the page shows the trace here, to step through; the Markdown
	// text of it stays out of the page.
	Trace bool
	// Folded says that the page shows the title only, until it is asked for more; a short
	// report leaves the section out.
	Folded bool
}

// figure is a drawing with what it shows in words.
type figure struct {
	Name, Caption string
	dot           []byte            // in the DOT language
	files         map[string][]byte // by suffix
}

func newDocument(s Subject, result *explorer.Result) (*document, error) {
	run, err := s.run(result)
	if err != nil {
		return nil, err
	}
	d := &document{subject: s, run: run, Title: run.Title()}
	for _, v := range result.Behaviours() {
		if len(v.Trace) > 0 && d.violation == nil {
			d.violation = v
		}
	}
	if err := d.write(); err != nil {
		return nil, err
	}
	for _, sec := range d.Sections {
		d.Figures = append(d.Figures, sec.Figures...)
	}
	return d, nil
}

// write composes the sections: first why something is wrong, or what was found, and then
// what only some readers ask for.
func (d *document) write() error {
	if d.violation != nil {
		if err := d.wrong(); err != nil {
			return err
		}
	} else {
		found, err := written(func(b *bytes.Buffer) error { return render.Summary(b, d.run) })
		if err != nil {
			return err
		}
		d.add(section{ID: "answer", Title: "Result", Text: code(found)})
	}
	if err := d.counterexamples(); err != nil {
		return err
	}
	ledger, err := written(func(b *bytes.Buffer) error { return render.Ledger(b, d.run) })
	if err != nil {
		return err
	}
	_, ledger, _ = strings.Cut(ledger, "\n") // its heading is that of the section
	d.fold(section{ID: "ledger", Title: "Scope and assumptions", Text: code(ledger)})
	d.coverage()
	if err := d.proofSection(); err != nil {
		return err
	}
	d.add(section{ID: "again", Title: "Verifying this report", Text: d.again()})
	return nil
}

func (d *document) add(s section) { d.Sections = append(d.Sections, s) }

// fold adds a section that a short report leaves out.
func (d *document) fold(s section) {
	if s.Folded = true; !d.subject.Short {
		d.add(s)
	}
}

// Headline says in a few words what was found.
func (d *document) Headline() string {
	switch all := d.run.Result.Behaviours(); {
	case len(all) > 0:
		return render.Headline(all[0])
	case display.ChecksNoProperty(d.run):
		return "No property was checked"
	case d.run.Result.Verdict == explorer.Holds:
		return "All checked properties hold"
	}
	if d.run.Result.Verdict == explorer.NotShown {
		return "The witness is unreachable"
	}
	return "Incomplete: no property is established"
}

// coverage shows what the run counted, in charts and in numbers.
func (d *document) coverage() {
	of := d.run.Result.Coverage
	sec := section{ID: "coverage", Title: "Coverage"}
	if len(of.Levels) > 0 {
		sec.Text = fmt.Sprintf("New states at each depth from 1 to %d: %s.\n\n", len(of.Levels), enumerated(of.Levels))
		sec.Figures = append(sec.Figures, &figure{Name: "levels", dot: barsDOT(levelBars(of.Levels)), Caption: "New states at each depth."})
	}
	if len(of.Actions) > 0 {
		sec.Text += actionTable(of.Actions)
		sec.Figures = append(sec.Figures, &figure{
			Name: "actions", dot: barsDOT(actionBars(of.Actions)),
			Caption: "Steps per action. The dark part counts the steps that reached a new state.",
		})
	}
	d.fold(sec)
}

func enumerated(counts []uint64) string {
	var parts []string
	for _, n := range counts {
		parts = append(parts, humanize.Comma(int64(n)))
	}
	return strings.Join(parts, "; ")
}

func actionTable(actions []explorer.ActionCount) string {
	rows := [][]string{{"action", "steps", "new states"}}
	for _, a := range actions {
		rows = append(rows, []string{a.Name, humanize.Comma(int64(a.Enabled)), humanize.Comma(int64(a.New))})
	}
	return tableOf(rows)
}

func (d *document) again() string {
	var b strings.Builder
	commands, what := "mcheck verify .", "verify the report"
	if !d.subject.Blind {
		commands, what = commands+"\nmcheck "+d.subject.command(), "verify the report and repeat the run"
	}
	fmt.Fprintf(&b, "This report was written by %s. To %s, run this in its directory:\n\n%s",
		plain("mcheck "+d.subject.Version), what, code(commands))
	b.WriteString("\nTo try other steps from these states, open [" + exploreFile + "](" + exploreFile + ").\n")
	b.WriteString("\nVerification covers only " + EvidenceFile + ", not the pages or figures.\n")
	return b.String()
}

// draw lays the figures out.
func (d *document) draw(ctx context.Context) (err error) {
	for _, f := range d.Figures {
		if f.files, err = f.drawn(ctx); err != nil {
			return fmt.Errorf("figure %s: %w", f.Name, err)
		}
	}
	return nil
}

func (f *figure) drawn(ctx context.Context) (map[string][]byte, error) {
	files := map[string][]byte{"dot": f.dot}
	for _, as := range []draw.Format{draw.SVG, draw.PNG} {
		var b bytes.Buffer
		if err := draw.Render(ctx, &b, f.dot, as); err != nil {
			return nil, err
		}
		files[string(as)] = b.Bytes()
	}
	return files, nil
}

// markdown puts the sections one after the other.
func (d *document) markdown() string {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n\nModel: %s\n", plain(d.Headline()), plain(d.Title))
	for _, s := range d.Sections {
		fmt.Fprintf(&b, "\n## %s\n\n%s", s.Title, s.Text)
		for _, f := range s.Figures {
			fmt.Fprintf(&b, "![%s](%s)\n", f.Caption, link(f.Name))
		}
	}
	return b.String()
}
