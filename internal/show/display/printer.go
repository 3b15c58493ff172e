package display

import (
	"io"

	"github.com/mcheck/mcheck/internal/base/text"
)

// Printer extends text.Printer with states, steps and verdicts.
type Printer struct {
	text.Printer
	cites bool // steps name the rules that their actions cite
}

// NewPrinter returns a printer that writes to w.
func NewPrinter(w io.Writer) *Printer { return &Printer{Printer: text.Printer{W: w}} }

func citingPrinter(w io.Writer) *Printer { return &Printer{text.Printer{W: w}, true} }

// Command is text.Command.
type Command = text.Command

// Width is text.Width.
const Width = text.Width

// width is the number of columns at which p wraps.
func (p *Printer) width() int { return text.WidthOf(p.W) }

// The functions of package text, for code in which text is the name of a variable.
var (
	Count   = text.Count
	Group   = text.Group
	LineUp  = text.LineUp
	Lines   = text.Lines
	OneLine = text.OneLine
	Verdict = text.Verdict
	colored = text.Colored
	series  = text.Series
)

const (
	highlight    = text.Highlight
	ledgerIndent = text.EntryIndent
)
