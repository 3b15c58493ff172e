package render

import (
	"io"

	"github.com/mcheck/mcheck/internal/lab"
)

// LabQuotes writes excerpts of a lab's source.
func LabQuotes(w io.Writer, quotes []lab.Quote) error {
	p := newPrinter(w)
	p.labQuotes(quotes)
	return p.Err
}
