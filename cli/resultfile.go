package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/render"
	"github.com/mcheck/mcheck/report"
)

// resultFile is a flag for a file with the result, for continuous integration and graders' tools.
type resultFile struct {
	*option[string]
	flag, format string
	// failed writes the result of a run that came to no answer, and why.
	failed func(w io.Writer, why string) error
}

func newJUnit() resultFile {
	return resultFile{file(), "junit", "JUnit XML", func(w io.Writer, why string) error {
		s := render.Suite{Name: "mcheck"}
		s.Err("the run", why)
		return render.JUnit(w, s)
	}}
}

func newSARIF() resultFile {
	return resultFile{file(), "sarif", "SARIF", func(w io.Writer, why string) error {
		return report.SARIF(w, ownVersion(), []report.Finding{{What: "run", Wrong: []string{why}}})
	}}
}

func (r resultFile) add(f *pflag.FlagSet) { f.Var(r, r.flag, "write the result as "+r.format) }

// begin writes that the run has not ended, which stands if it is killed. An error is better now than after hours, and
// what an earlier run has written would be taken for the result of this one.
func (r resultFile) begin() error { return r.fail(errors.New("the run did not finish")) }

// fail writes that the run has ended with an error.
func (r resultFile) fail(err error) error {
	return r.write(func(w io.Writer) error { return r.failed(w, oneLine(err)) })
}

// write writes the file, if it was asked for.
func (r resultFile) write(fill func(io.Writer) error) error {
	if !r.given {
		return nil
	}
	var b bytes.Buffer
	err := fill(&b)
	if err == nil {
		err = os.WriteFile(r.value, b.Bytes(), 0o666)
	}
	if err != nil {
		return fmt.Errorf("--%s: %w", r.flag, err)
	}
	return nil
}
