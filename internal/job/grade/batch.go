package grade

import (
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/lab"
)

// submissionTime is the default time limit for each of several submissions, in addition to Job.Time.
const submissionTime = 10 * time.Minute

// A Batch is the grades of several submissions.
type Batch struct {
	Grades []Grade
	Share  Share
}

// Outcome returns the most serious class, and a suite for each submission.
func (b Batch) Outcome() (o outcome.Outcome) {
	for i, g := range b.Grades {
		if i == 0 {
			o.Class = g.Class()
		}
		o.Class, o.Suites = outcome.OfPrograms.Worse(o.Class, g.Class()), append(o.Suites, g.suite())
	}
	return o
}

// JSON writes the grades as an array.
func (b Batch) JSON(w io.Writer) error { return writeJSON(w, b.Grades) }

// RunMany grades submissions one after another, each within its own limits. It writes a row of CSV to table as soon
// as a grade is known, and returns the grades so far if that fails. With Lab.Tests the table comes at the end, because
// it has a column for each test of any submission.
func (l Lab) RunMany(ctx context.Context, args []string, table io.Writer) (b Batch, err error) {
	gradeOf := func(i int) Grade { return l.runAt(ctx, args, i).Grade }
	if l.isShard() {
		return Batch{Share: l.shareOf(ctx, args)}, nil
	} else if l.Merged != nil {
		rows, err := l.mergedRows(ctx, args)
		if err != nil {
			return b, err
		}
		gradeOf = func(i int) Grade { return rows[i].Grade }
	}
	if l.Tests != "" {
		for i := range args {
			b.Grades = append(b.Grades, gradeOf(i))
		}
		return b, b.writeTable(table)
	}
	// The columns of tests would move if this one preceded them, and a MapReduce lab has none.
	err = writeRow(table, append(header(nil), "faults")...)
	for i := 0; i < len(args) && err == nil; i++ {
		b.Grades = append(b.Grades, gradeOf(i))
		err = writeRow(table, append(b.Grades[i].row(nil), string(b.Grades[i].Faults))...)
	}
	return b, err
}

// header returns the names of the columns. New ones are appended, since programs read them by position.
func header(tests []string) []string {
	return append([]string{
		"submission", "verdict", "status", "property", "seed", "runs", "tests passed", "tests", "deviations",
		"not checked", "message", "file", "line",
	}, tests...)
}

// writeTable writes all grades, with the tests in the order in which they first occur.
func (b Batch) writeTable(w io.Writer) error {
	var tests []string
	for _, g := range b.Grades {
		for _, t := range g.Tests {
			if !slices.Contains(tests, t.Name) {
				tests = append(tests, t.Name)
			}
		}
	}
	err := writeRow(w, header(tests)...)
	for i := 0; i < len(b.Grades) && err == nil; i++ {
		err = writeRow(w, b.Grades[i].row(tests)...)
	}
	return err
}

// runAt runs submission i of args, unless ctx has ended.
func (l Lab) runAt(ctx context.Context, args []string, i int) (r LabResult) {
	if ctx.Err() != nil {
		r.Submission = args[i]
		r.set(Incomplete, outcome.Incomplete, "not run")
		return r
	}
	l.Progress.Note(fmt.Sprintf("submission %d of %d: %s", i+1, len(args), args[i]))
	r, _ = l.runInBatch(ctx, args[i]) // the error is in the grade
	return r
}

// runInBatch runs a submission with default limits, so that it cannot hold up the others.
func (l Lab) runInBatch(ctx context.Context, arg string) (LabResult, error) {
	s := &submission{Lab: l, inBatch: true}
	s.o.Workers, s.o.Memory = l.processes()
	if l.Memory == 0 && l.Tests == "" { // tests have this default for each test
		s.o.Memory, s.Memory = lab.DefaultMemory, lab.DefaultMemory
	}
	return s.run(ctx, arg, cmp.Or(l.Timeout, cmp.Or(l.Time, defaultTime)+submissionTime))
}

func writeRow(w io.Writer, cells ...string) error {
	for i := range cells {
		cells[i] = spreadsheetCell(cells[i])
	}
	return csv.NewWriter(w).WriteAll([][]string{cells})
}

func (g Grade) row(tests []string) []string {
	seed, line, passed, verdicts := "", "", 0, make([]string, len(tests))
	if g.Line > 0 {
		line = strconv.Itoa(g.Line)
	}
	if g.Seed != nil {
		seed = fmt.Sprint(*g.Seed)
	}
	for _, t := range g.Tests {
		if t.Verdict == Passed {
			passed++
		}
		if i := slices.Index(tests, t.Name); i >= 0 {
			verdicts[i] = t.Verdict
		}
	}
	return append([]string{
		g.Submission, g.Verdict, strconv.Itoa(g.Status), g.Property, seed, strconv.Itoa(g.Runs), strconv.Itoa(passed),
		strconv.Itoa(len(g.Tests)), strings.Join(g.Deviations, "; "), strings.Join(g.NotChecked, "; "), g.Message,
		g.File, line,
	}, verdicts...)
}

// maxCell is the length in characters at which a cell is cut.
const maxCell = 1000

// spreadsheetCell returns text as one line in which a spreadsheet finds no formula. Where the list separator is a
// semicolon, a spreadsheet starts a new cell after each one.
func spreadsheetCell(text string) string {
	if runes := []rune(text); len(runes) > maxCell {
		text = string(runes[:maxCell]) + "..."
	}
	parts := strings.Split(safe.Line(text), ";")
	for i, part := range parts {
		if strings.IndexAny(strings.TrimLeft(part, ` "`), "=+-@") == 0 {
			parts[i] = "'" + part
		}
	}
	return strings.Join(parts, ";")
}
