package report

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/inherit"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// document is the content of a report, from which all formats are written.
type document struct {
	doc.Document
	subject   Subject
	run       display.Run
	violation *explorer.Behaviour // the first with a trace; nil if there is none
	shown     *pictured           // the run that is drawn, which may violate another property; nil if there is none
	given     *explorer.Behaviour // the steps after which the search began; nil unless they identify a run
	stepped   pictured            // the run of the section with the trace; its Behaviour may be nil
	writeUp   *proof.Document     // nil if the model has none, and in a blind report
	files     map[string][]byte   // by path in the report's directory
	err       error               // the first error in composing the document
	blocked   bool                // the search holds, but the document tells a run in which the copy blocks
	assumed   []string            // the simplifications that the first page has stated; see limits
}

// tellsRun reports whether the document has the layout of a counterexample.
func (d *document) tellsRun() bool { return d.violation != nil || d.blocked }

func newDocument(ctx context.Context, s Subject, result *explorer.Result) (*document, error) {
	run, err := s.run(ctx, result)
	if err != nil {
		return nil, err
	}
	run = display.WithModuleQuestion(run)
	d := &document{subject: s, run: run, files: map[string][]byte{}}
	if s.Blind {
		d.run.Divergences = nil // finding the faulty step is the exercise
	} else if s.Entry.Proof != nil {
		if d.writeUp, err = proof.Open(s.Entry); err != nil {
			return nil, err
		}
	}
	for _, v := range run.Result.Behaviours() {
		if len(v.Trace) > 0 && d.violation == nil {
			d.violation = v
		}
	}
	d.Author = s.Author
	d.creditGiven()
	holds, q := result.Verdict == explorer.Holds, display.QuestionOf(run)
	switch {
	case q != nil:
		d.answer(ctx, q)
	case d.decidesLaws():
		d.laws(ctx)
	case d.violation != nil:
		d.counterexample(ctx)
	case holds && s.ofVariant():
		d.heldVariant(ctx)
	case d.stalledRun() != nil:
		d.stalledVariant(ctx)
	default:
		d.entitle(nil, run)
		d.result(ctx)
	}
	if q != nil && s.ofVariant() {
		d.presentVariant()
	} else if !holds && s.ofVariant() && !d.blocked {
		d.refutedVariant()
	}
	d.specification()
	return d, d.err
}

// check records the first error.
func (d *document) check(err error) { d.err = cmp.Or(d.err, err) }

// printed returns what write prints for a terminal.
func (d *document) printed(write func(*bytes.Buffer) error) string {
	var b bytes.Buffer
	d.check(write(&b))
	return withoutHome(b.String())
}

// add adds a section, unless it is empty.
func (d *document) add(id, title string, blocks ...doc.Block) {
	if len(blocks) > 0 {
		d.Sections = append(d.Sections, doc.Section{ID: id, Title: title, Blocks: blocks})
	}
}

// addUnbroken is add for a section that stays on one page.
func (d *document) addUnbroken(id, title string, blocks []doc.Block) {
	if len(blocks) > 0 {
		d.Sections = append(d.Sections, doc.Section{ID: id, Title: title, Blocks: blocks, Unbroken: true})
	}
}

// detail adds a section of reference material, which a short report omits.
func (d *document) detail(id, title string, blocks ...doc.Block) {
	if len(blocks) > 0 && !d.subject.Short {
		d.Sections = append(d.Sections, doc.Section{ID: id, Title: title, Blocks: blocks, Detail: true})
	}
}

// reference adds a section that refers to other files of the report. The PDF of a user's own proof omits it.
func (d *document) reference(id, title string, blocks ...doc.Block) {
	if d.add(id, title, blocks...); len(blocks) > 0 {
		d.Sections[len(d.Sections)-1].Detail = d.proves() && d.writeUp.SelfContained()
	}
}

// headline says in a few words what was found.
func (d *document) headline() string {
	reservations := display.Reservations(d.run)
	switch all := d.run.Result.Behaviours(); {
	case len(all) > 0:
		return display.Headline(all[0])
	case reservations.Has(reservation.NoProperty):
		return "No property was checked"
	case d.run.Result.Verdict == explorer.Holds && d.subject.Blind: // the same with and without a bug
		return "This check exposed no bug"
	case reservations.Has(reservation.BugNotExposed):
		return "The injected bug was not exposed by this check"
	case reservations.Has(reservation.FailsWithWallClock):
		return "Holds only if clocks never tie or lag"
	case reservations.Has(reservation.WallClockUndecided):
		return "Holds if clocks never tie or lag"
	case reservations.Has(reservation.LivelockBeyondBounds) && !reservations.Has(reservation.OnlyProgress):
		return "All checked properties hold within the bounds"
	case reservations.Has(reservation.OnlyProgress):
		return "Progress holds, but safety was not checked"
	case reservations.Has(reservation.OnlySafety) || reservations.Has(reservation.ProgressUnchecked):
		return "Safety holds, but liveness was not checked"
	case d.run.Result.Verdict == explorer.Holds:
		return "All checked properties hold"
	case d.run.Result.Verdict == explorer.NotShown:
		return "The witness is unreachable"
	}
	return "Incomplete: no property is established"
}

// titleReservations continues the title of a result that holds with those reservations for which no title has words of
// its own. The title of a question has them in its answer.
func (d *document) titleReservations() string {
	if d.run.Result == nil || d.run.Result.Verdict != explorer.Holds || display.QuestionOf(d.run) != nil {
		return ""
	}
	all := display.Reservations(d.run).Unrequested().Without(reservation.OnlySafety, reservation.OnlyProgress,
		reservation.LivelockBeyondBounds, reservation.FailsWithWallClock)
	if found := d.subject.assessed; found != nil {
		if found.Answer == inherit.Unsafe || found.Answer == inherit.Proved { // neither rests on this search
			return ""
		}
		if found.Blocks != nil {
			all = all.Without(reservation.EditBlocks)
		} else if found.Answer == inherit.ProofBreaks {
			all = all.Without(reservation.ProofNeedsRepair, reservation.PropertyNeedsUpdate)
		}
	}
	return display.But("; ", all)
}

// verdict states the verdict, with its warnings and caveats.
func (d *document) verdict() []doc.Block {
	blocks := []doc.Block{sentence("%s", display.Conclusion(d.run))}
	for _, w := range d.run.Result.Warnings {
		blocks = append(blocks, labelled("Warning:", period(w)))
	}
	var caveats doc.Text
	for _, c := range display.Caveats(withoutAdvice(d.run)) {
		caveats = append(caveats, doc.Span{Text: c.Label + ": ", Style: doc.Italic}, doc.Span{Text: period(c.Text) + " "})
	}
	if caveats != nil {
		blocks = append(blocks, doc.Para(caveats))
	}
	return blocks
}

// ledger lists the scope and assumptions of the run.
func (d *document) ledger() doc.Block {
	text := d.printed(func(b *bytes.Buffer) error { return display.Ledger(b, d.run) })
	_, text, _ = strings.Cut(text, "\n") // its heading is that of the section
	return doc.Code(text)
}

// verification says how to verify the report.
func (d *document) verification() doc.Block {
	text := doc.Plain("Written by " + strings.TrimSpace("mcheck "+d.subject.Version) + ". To verify it, run ")
	text = append(text, doc.WithCode("`mcheck verify .` in its directory, which checks only "+EvidenceFile+". ")...)
	if !d.subject.Blind {
		text = append(text, doc.Span{Text: "To repeat the run: "},
			doc.Span{Text: "mcheck " + d.repeatCommand(), Style: doc.Mono}, doc.Span{Text: ". "})
	}
	if p := d.subject.program(); p != nil {
		text = append(text, doc.WithCode("In place of `mcheck`, use `go run "+p.Package+
			"` in the Go module that defines this model, and give `verify` the path of this report. ")...)
	} else if e := d.subject.Entry; !builtin.Is(e) && tlafiles.Of(e) == nil {
		text = append(text, doc.WithCode("In place of `mcheck`, use the program that defines this model. ")...)
	}
	return doc.Para(text, doc.Plain("To try other steps, open "),
		doc.Text{{Text: exploreFile, Link: exploreFile}, {Text: "."}})
}

func sentence(format string, args ...any) doc.Paragraph {
	return doc.Para(doc.Plain(fmt.Sprintf(format, args...)))
}

// labelled returns a paragraph that begins with a label in bold.
func labelled(label, text string) doc.Paragraph {
	return doc.Para(doc.Styled(doc.Bold, label), doc.Plain(" "+text))
}

// period ends text with a full stop.
func period(text string) string { return strings.TrimSuffix(text, ".") + "." }

// tableOf returns a table whose first row is the head. Text between backquotes is code.
func tableOf(rows [][]string) doc.Table {
	var cells [][]doc.Text
	for k, row := range rows {
		cells = append(cells, nil)
		for _, text := range row {
			cells[k] = append(cells[k], doc.WithCode(text))
		}
	}
	return doc.Table{Head: cells[0], Rows: cells[1:]}
}
