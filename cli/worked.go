package cli

// This file delivers an answer that was computed without a search.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/consistency"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/internal/show/solution"
)

// handIn says which files to write for an exercise.
type handIn struct {
	drawings *drawings
	dir      string         // of the report; empty for none
	heading  report.Subject // its Title, Author and Short
}

// deliverExercise writes the files and prints the answer.
func (a *app) deliverExercise(ctx context.Context, x worked.Exercise, to handIn) error {
	if x.Answer.Ignored != "" {
		return &usageError{rowtext.NotApplied(x.Answer.Ignored)}
	}
	r := workedResult{answer: x.Answer}
	err := to.drawings.creatable()
	if err == nil && to.dir != "" {
		r.files, err = a.saveExercise(ctx, x, to)
	}
	if err != nil {
		return err
	}
	if len(x.Answer.Pictures) == 0 {
		to.drawings.skip(a.err)
	} else if len(to.drawings.wanted()) > 0 {
		err = to.drawings.write(ctx, nil, solution.Draw(x.Answer.Pictures[0]))
	}
	return errors.Join(err, a.deliver(r))
}

func (a *app) saveExercise(ctx context.Context, x worked.Exercise, to handIn) ([]string, error) {
	if err := a.declareReport(to.dir, &catalog.Entry{}); err != nil {
		return nil, err
	}
	a.warnUnprintable("--title", to.heading.Title)
	a.warnUnprintable("--author", to.heading.Author)
	to.heading.Version = ownVersion()
	paths, err := report.SaveExercise(context.WithoutCancel(ctx), to.dir, to.heading, x)
	a.warnUnwritten(paths)
	return a.noteCopies(paths), err
}

// workedResult is an answer, and the files of its report.
type workedResult struct {
	answer *worked.Answer
	files  []string
}

func (r workedResult) Outcome() outcome.Outcome {
	if r.answer.Class == outcome.Success {
		return outcome.Outcome{Class: outcome.Success}
	}
	return outcome.Outcome{Class: r.answer.Class, Reason: r.answer.Headline}
}

func (r workedResult) Text(w io.Writer) error {
	errs := []error{solution.Text(w, consistency.ForTerminal(r.answer))}
	for _, line := range fileLines(r.files) {
		_, err := fmt.Fprintf(w, "wrote %s\n", safe.Line(line))
		errs = append(errs, err)
	}
	return cmp.Or(errs...)
}

func (r workedResult) JSON(w io.Writer) error {
	return writeJSON(w, struct {
		worked.Record
		Files []string `json:"files,omitempty"`
	}{r.answer.Record(), r.files})
}
