package display

import "io"

// Summary writes the verdict, and what it rests on in a few lines.
func Summary(w io.Writer, run Run) error {
	run = WithModuleQuestion(run)
	p := NewPrinter(w)
	p.summary(run)
	return p.Err
}
