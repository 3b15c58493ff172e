package render

import (
	"io"

	"github.com/mcheck/mcheck/internal/show/display"
)

// printer extends the shared printer with the results of lab, induct, prove and estimate.
type printer struct{ display.Printer }

func newPrinter(w io.Writer) *printer { return &printer{*display.NewPrinter(w)} }

// warnings writes findings that may invalidate the verdict above them.
func (p *printer) warnings(all []string) {
	for _, warning := range all {
		p.Hanging("warning: ", warning, 9)
	}
}
