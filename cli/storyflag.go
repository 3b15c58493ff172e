package cli

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/report"
)

// storyFlag is --story, which gives a run. A model with a diagram reader answers it directly. For any other, its text
// becomes a part of the question.
type storyFlag struct {
	app  *app
	file *option[string] // nil if the command has no such flag
	// deliver presents the answer to a diagram. It is nil if the command cannot.
	deliver func(context.Context, worked.Exercise) error
}

func (s *subject) addStory(a *app, f *pflag.FlagSet) {
	s.story.app = a
	s.story.file = inputPath()
	help := "replay the run in `FILE`, written as rows or arrows"
	if reader := s.entry.Diagrams; reader != nil {
		help = "find " + reader.Computes() + " in the diagram in `FILE`"
	}
	f.Var(s.story.file, "story", help)
}

// readStoryFirst makes a command read the file of --story before it runs.
func (s *subject) readStoryFirst(cmd *cobra.Command) {
	if s.story.file == nil {
		return
	}
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if !s.story.file.given {
			return run(cmd, args)
		}
		if first := s.story.file.lost; first != "" {
			err := usagef("--story is given twice, as %q and %q; expected one file", first, s.story.file.value)
			return s.story.failed(cmd, err)
		}
		text, err := s.story.read()
		if err != nil {
			return s.story.failed(cmd, usagef("--story: %w", err))
		}
		reader := cmp.Or(s.entry.Original, s.entry).Diagrams
		if solver, ok := reader.(*worked.Solver); ok {
			return s.story.failed(cmd, s.answerDiagram(cmd, solver, text))
		}
		if s.story.deliver == nil { // it would show only what follows the story, and in the model's names
			return usagef("--story: this command cannot show a story: use %s", s.story.app.line("", s.entry, "--story"))
		}
		s.question.Story = text
		s.question.StoryFile = s.story.file.value
		if cmd.Flags().Lookup("out") != nil && !filepath.IsLocal(s.story.file.value) {
			s.question.StoryFile = filepath.Base(s.story.file.value) // others get the output, but not the directory
		}
		return run(cmd, args)
	}
}

func (f *storyFlag) read() (string, error) {
	in, err := f.app.openInput(f.file.value, maxWriteUp) // Load has a lower limit
	if err != nil {
		return "", err
	}
	defer in.close()
	text, err := rowtext.Load(in)
	if err == nil && strings.TrimSpace(text) == "" {
		err = errors.New("the file is empty: expected a run")
	}
	return text, err
}

// failed records an error in the file of --junit, which could otherwise keep an earlier success.
func (f *storyFlag) failed(cmd *cobra.Command, err error) error {
	if flag := cmd.Flags().Lookup("junit"); err != nil && flag != nil {
		if junit, ok := flag.Value.(resultFile); ok {
			return errors.Join(err, junit.fail(err))
		}
	}
	return err
}

// diagramFlags are the flags that need no search.
var diagramFlags = strings.Fields(
	"story json junit quiet timeout mem workers svg png dot out title author short write-up no-cache")

func (s *subject) answerDiagram(cmd *cobra.Command, solver *worked.Solver, text string) error {
	if original := s.entry.Original; original != nil {
		return usagef("--story computes from the diagram alone, so an edit has no effect: use mcheck %s --story",
			original.Name)
	}
	if s.story.deliver == nil {
		return usagef("--story: a diagram has no steps of the model: use %s", s.story.app.line("", s.entry, "--story"))
	}
	var err error
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(diagramFlags, f.Name) {
			err = usagef("--%s cannot be used with --story, which computes from the diagram alone", f.Name)
		}
	})
	if err != nil {
		return err
	}
	x := worked.Exercise{Input: worked.Input{Subject: s.entry.Name, Text: text}}
	if x.Answer, err = solver.Solve(x.Input); err != nil {
		return usagef("%s: %w", s.story.file.value, err)
	}
	return s.story.deliver(cmd.Context(), x)
}

func (c *check) deliverDiagram(ctx context.Context, x worked.Exercise) error {
	return c.app.deliverExercise(ctx, x, handIn{drawings: &c.drawings})
}

func (b *bundle) deliverDiagram(ctx context.Context, x worked.Exercise) error {
	if !b.dir.given {
		return usagef("missing --out DIR, the directory for the report")
	}
	_, own, err := reportedWriteUp(b.check.entry, b.writeUp.value)
	if err != nil {
		return err
	}
	heading := report.Subject{
		Title: b.title.value, Author: b.author.value, Short: b.short.value, WriteUp: own, Warn: b.check.app.warn,
	}
	return b.check.app.deliverExercise(ctx, x, handIn{drawings: &b.check.drawings, dir: b.dir.value, heading: heading})
}
