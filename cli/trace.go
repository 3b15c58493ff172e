package cli

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/internal/show/display"
)

// origin reads the trace that --from says to start after, which is empty if it is not given.
func (s *subject) origin(in io.Reader, from *option[string]) (*display.Saved, error) {
	if !from.given {
		return &display.Saved{}, nil
	}
	return s.saved(in, from.value)
}

// saved reads the trace in the file with the given name, or from in if that is -.
func (s *subject) saved(in io.Reader, name string) (*display.Saved, error) {
	title := name
	if s.source != name {
		title = s.source + " " + name
	}
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, s.about(err)
		}
		defer func() { _ = f.Close() }()
		in = f
	}
	failing := &reader{r: in}
	saved, err := display.ReadTrace(failing)
	switch {
	case failing.err != nil:
		return nil, s.about(failing.err)
	case err != nil:
		return nil, usagef("%s: %w", title, err)
	case saved.Model != "" && saved.Model != s.entry.Name:
		return nil, usagef("%s is a trace of model %q, not of %s", title, saved.Model, s.entry.Name)
	case len(saved.Labels) == 0 && saved.Model == "" && len(saved.Constants) == 0 && saved.Bug == "":
		return nil, usagef("%s contains no steps", title)
	}
	if files := tlafiles.Of(s.entry); files != nil {
		if difference := constantsDiffer(files, saved.Constants); difference != "" {
			return nil, usagef("%s is a trace of another configuration: %s", title, difference)
		}
		saved.Constants = nil // they are not flags
	}
	s.entry = s.entry.Stable().Of(saved.Constants)
	if s.typed().Empty() {
		if err := s.ask(display.SavedQuestion(saved)); err != nil {
			return nil, err
		}
	}
	if saved.Hidden != "" {
		if saved.Bug, err = report.Unhide(s.entry, saved.Hidden); err != nil {
			return nil, usagef("%s: %w", title, err)
		}
	}
	if current := s.entry.Current(); len(saved.Constants) == 0 && current != s.entry && !s.takes(saved) {
		s.entry = current // bare steps that were written for today's defaults
	}
	return saved, nil
}

// takes reports whether the model can take the steps of a trace.
func (s *subject) takes(saved *display.Saved) bool {
	given, constants, err := s.resolve(saved)
	if err != nil {
		return false
	}
	model, _, err := search.Build(s.entry, constants, given)
	if err != nil {
		return false
	}
	m, err := s.compile(model)
	if err == nil {
		_, err = explorer.NewNavigator(m).Find(saved.Labels, saved.States)
	}
	return err == nil
}

// about says that an error is about the trace.
func (s *subject) about(err error) error { return fmt.Errorf("%s: %w", s.source, err) }

// reader tells a file that cannot be read from one that holds no trace.
type reader struct {
	r   io.Reader
	err error
}

// Read implements io.Reader.
func (r *reader) Read(b []byte) (int, error) {
	n, err := r.r.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		r.err = err
	}
	return n, err
}
