package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// command returns the command line that repeats the run, without the program's name.
func (s *Subject) command() string { return s.commandWith(s.Constants.Values) }

// repeatCommand is the command of the subject, but that of a question has only the constants that the user typed. The
// others must stay free, since the answer may rest on searches with larger ones.
func (d *document) repeatCommand() string {
	s, basis := d.subject, d.run.Result.Basis
	if d.run.Result.BeforeReplay > 0 { // only the replay was without reductions
		s.Options.NoReduction = false
	}
	if s.Live != nil { // the other constants differ between its two searches
		live := s.Live.Result.Options
		s.Options.Liveness = live.Liveness
		if !live.Liveness {
			s.Options.Properties = including(slices.Clone(s.Options.Properties), live.Properties...)
		}
		return s.commandWith(s.Live.Typed)
	}
	if basis == nil || basis.Typed == nil {
		return s.command()
	}
	if basis.Moved != nil { // the limit is that of a further search, and might stop the first
		s.Options.MaxStates = 0
	}
	return s.commandWith(basis.Typed)
}

// declinesLiveness reports whether the run has left out temporal properties that the model checks by default.
func (s *Subject) declinesLiveness() bool {
	selects := s.Options.Properties != nil || s.Options.Show != "" || catalog.AskedOf(s.Entry) != nil
	if !builtin.ChecksProgress(s.Entry) || tlafiles.Of(s.Entry) != nil || s.Options.Liveness || selects {
		return false
	}
	model, err := build(s.Entry, s.Constants)
	temporal := func(p *machine.Property) bool { return p.Kind.Temporal() }
	return err == nil && slices.ContainsFunc(model.Untyped().Properties, temporal)
}

// commandWith is command with only some constants.
func (s *Subject) commandWith(constants map[string]int) string {
	words := []string{s.Entry.Name}
	files := tlafiles.Of(s.Entry)
	if files != nil {
		words = moduleArguments(files)
	}
	for _, p := range entries.Stated(s.Entry, catalog.Constants{Values: constants}) {
		if v, ok := constants[p.Name]; ok {
			words = append(words, p.Flag(v))
		}
	}
	if s.Constants.Bug != "" {
		words = append(words, "--bug "+s.Constants.Bug)
	}
	o := s.Options
	if s.declinesLiveness() {
		words = append(words, "--liveness=false")
	}
	o.Liveness = o.Liveness && (files == nil || o.Properties != nil) // it is the default for a module
	words = append(words, story.Plain(catalog.AskedOf(s.Entry)).Flags()...)
	if a := catalog.AskedOf(s.Entry); a != nil && a.Question.After != nil {
		words = append(words, "--from FILE_WITH_THE_FIRST_STEPS")
	}
	if files != nil && len(files.Asked.Reach) == 1 && o.Show == tlafiles.GoalStem+"1" {
		words = append(words, "--reach "+safe.ShellWord(files.Asked.Reach[0]))
	} else if o.Show != "" && o.Show != asking.Goal {
		words = append(words, "--show "+safe.ShellWord(o.Show))
	}
	for _, p := range o.Properties {
		words = append(words, "--property "+safe.ShellWord(p))
	}
	for _, f := range []struct {
		given bool
		flag  string
	}{
		{o.Order != "" && o.Order != "bfs" && o.Order != "simulate", "--order " + string(o.Order)},
		{o.Order == "simulate", "--simulate"},
		{o.Walks > 0, fmt.Sprintf("--walks %d", o.Walks)},
		{o.Seed > 0, fmt.Sprintf("--seed %d", o.Seed)},
		{o.MaxStates > 0, fmt.Sprintf("--max-states %d", o.MaxStates)},
		{o.MaxDepth > 0, fmt.Sprintf("--max-depth %d", o.MaxDepth)},
		{o.Continue, "--continue"}, {o.Exact, "--exact"}, {o.Bitstate > 0, fmt.Sprintf("--bitstate --mem %dMiB", o.Bitstate>>19)}, {o.NoReduction, "--no-reduction"}, {o.Certify, "--certify"}, {o.Liveness, "--liveness"},
	} {
		if f.given {
			words = append(words, f.flag)
		}
	}
	return strings.Join(words, " ")
}

const longest = 60 // characters of a value in a finding

func shorten(text string) string {
	if r := []rune(text); len(r) > longest {
		return string(r[:longest-1]) + "…"
	}
	return text
}
