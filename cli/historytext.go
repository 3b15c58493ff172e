package cli

// This file answers a history that is written as in an exercise.

import (
	"bytes"
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/consistency"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/report"
)

// historyReport is the flags that ask for a report on a history.
type historyReport struct {
	dir, title, author, writeUp *option[string]
	short                       *option[bool]
}

func (r *historyReport) add(f *pflag.FlagSet) {
	*r = historyReport{dir: file(), title: name(), author: name(), writeUp: inputPath(), short: boolean()}
	f.Var(r.dir, "out", "write a report on a history in text to `DIR`, with a PDF")
	addSwitch(f, r.short, "short", "omit the input and further pictures from the report")
	f.Var(r.title, "title", "use `TEXT` as the heading of the report")
	f.Var(r.author, "author", "show `NAME` below the heading")
	f.Var(r.writeUp, "write-up", "include your reasoning from the Markdown `FILE`")
}

func (r *historyReport) validate() error {
	if styled := r.title.given || r.author.given || r.short.given || r.writeUp.given; styled && !r.dir.given {
		return usagef("missing --out DIR, the directory for the report")
	}
	return nil
}

// inputHead keeps the start of an input, since standard input cannot be read again. It keeps one byte more than a text
// may have, so that a longer one is rejected.
type inputHead struct{ bytes []byte }

// Write implements io.Writer.
func (h *inputHead) Write(b []byte) (int, error) {
	room := rowtext.MaxBytes + 1 - len(h.bytes)
	h.bytes = append(h.bytes, b[:min(len(b), room)]...)
	return len(b), nil
}

// rejectTextFlags returns an error if a flag does not apply to a recorded history.
func (h *histories) rejectTextFlags(title string) error {
	const text = `%s: %s needs a history in text, with rows such as "P1: W(x)1 R(x)1"`
	switch {
	case h.report.dir.given:
		return usagef(text, title, "--out")
	case h.consistency.value == consistency.FIFO:
		return usagef(text, title, "--consistency fifo")
	}
	return nil
}

func (h *histories) answerText(ctx context.Context, title string, content []byte) error {
	if spec, ok := h.chosen(); ok {
		if _, notRegister := spec.WithInitial("nil"); notRegister != nil {
			return usagef("%s: a history in text has registers, so specification %s does not apply", title, spec.Name)
		}
	}
	text, err := rowtext.Load(bytes.NewReader(content))
	if err != nil {
		return usagef("%s: %w", title, err)
	}
	in := worked.Input{Subject: consistency.Subject, Text: text, Options: map[string]string{}}
	if h.consistency.given {
		in.Options[consistency.OptionModel] = h.consistency.value
	}
	if h.initialGiven {
		in.Options[consistency.OptionInitial] = cmp.Or(h.initial, "nil")
	}
	answer, err := consistency.Solve(ctx, in)
	if err != nil {
		return usagef("%s: %w", title, err)
	}
	r := h.report
	heading := report.Subject{Title: r.title.value, Author: r.author.value, Short: r.short.value, Warn: h.app.warn}
	if r.writeUp.value != "" {
		if _, heading.WriteUp, err = reportedWriteUp(nil, r.writeUp.value); err != nil {
			return err
		}
	}
	to := handIn{drawings: &h.drawings, dir: r.dir.value, heading: heading}
	if ctx.Err() != nil && to.dir != "" { // verify could not repeat this answer
		_, _ = fmt.Fprintln(h.app.err, "the check stopped early, so no report was written")
		to.dir = ""
	}
	return h.app.deliverExercise(context.WithoutCancel(ctx), worked.Exercise{Input: in, Answer: answer}, to)
}
