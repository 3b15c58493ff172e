package question

// This file prepares a new question for search.Decide.

import (
	"context"
	"fmt"
	"maps"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// Setting is what is known of the constants before a question is read.
type Setting struct {
	Typed map[string]int // those that the user has chosen, which never change
	Saved map[string]int // those of a trace or of the page, which may be raised
	Bug   string
	// Sought names the properties that the user asks about. One about progress makes a partition a question of progress.
	Sought []string
}

// With returns all constants of a question for which Pose has returned the fitted ones.
func (s Setting) With(fitted map[string]int) map[string]int { return merged(s.Saved, fitted, s.Typed) }

// Pose returns the entry that answers a new question, and the constants that the question needs. A stored question has
// its constants, and uses [Ask].
func Pose(
	ctx context.Context, e *catalog.Entry, q asking.Question, s Setting,
) (asked *catalog.Entry, fitted map[string]int, err error) {
	// The form for progress has a partition only in this question. A path of the explorer selects it by its constants.
	inFormForProgress := e.Liveness.BreaksLinks() && selectsForm(e, s.Typed)
	q.Progress = q.Progress || IsOnlyPartition(q) && (inFormForProgress || NamesProgress(e, s.Sought...))
	if asked, err = Ask(e, q); err != nil || q.Empty() {
		return asked, nil, err
	}
	if q.Progress && e.Liveness != nil && e.Liveness.Form != nil {
		fitted, err = fitProgress(e, q, s)
		return asked, fitted, err
	}
	switch {
	case q.Story != "":
		fitted, err = fitStory(asked, s.Typed, s.Bug)
	case q.Situation != "":
		fitted, err = fit(asked, q, s.Typed)
	case s.Bug != "" && len(s.Saved) == 0:
		fitted = roomy(e, s)
	case q.Progress && len(s.Saved) == 0:
		fitted = boundsWithSenders(e, s.Typed)
	}
	if err != nil {
		return nil, nil, err
	}
	c, err := asked.Constants(s.With(fitted), s.Bug)
	if err != nil {
		return nil, nil, err
	}
	if err := conflictWithDown(e, c, s.Typed); err != nil {
		return nil, nil, err
	}
	if q.Partition != "" && q.Story == "" && len(s.Saved) == 0 {
		for name, n := range fitPartition(e, c, q, fixed(asked, s.Typed)) {
			c = c.With(name, n)
			fitted = merged(fitted, map[string]int{name: n})
		}
	}
	fitted = merged(fitted, suit(ctx, asked, c, fixed(asked, s.Typed)))
	if q.Given != nil && ctx.Err() != nil { // the constants may not suit it yet
		return nil, nil, limit.Cause(ctx)
	}
	if c, err := asked.Constants(s.With(fitted), s.Bug); err == nil {
		if quotes := ignoredProse(asked, c); quotes != "" {
			return nil, nil, rowtext.NotApplied(quotes)
		}
	}
	return asked, fitted, nil
}

// conflictWithDown rejects a typed bound that the form in which nodes stop lacks. The model's own error would name the
// constants of that form, which nobody has typed.
func conflictWithDown(e *catalog.Entry, c catalog.Constants, typed map[string]int) error {
	builds := func(c catalog.Constants) bool {
		_, err := search.Make(e, c)
		return err == nil
	}
	if !e.Liveness.Stops(typed) || builds(c) {
		return nil
	}
	for _, p := range e.Params {
		if v := typed[p.Name]; p.Bound && v > 0 && p.Min == 0 && p.Name != e.Liveness.Down && builds(c.With(p.Name, 0)) {
			return fmt.Errorf("a question cannot combine --%s with %s; omit one of them", e.Liveness.Down, p.Flag(v))
		}
	}
	return nil
}

// fixed returns the constants that a question must not change: the user's, and those that fit a situation.
func fixed(e *catalog.Entry, typed map[string]int) map[string]int {
	fitted, _ := fit(e, catalog.AskedOf(e).Question, typed) // building the model reports the error
	return merged(typed, fitted)
}

// merged returns the union of the maps. A later one takes precedence.
func merged(all ...map[string]int) map[string]int {
	out := map[string]int{}
	for _, m := range all {
		maps.Copy(out, m)
	}
	return out
}

// roomy returns the defaults that are larger than the bug's constants, which are only just enough for its own
// counterexample. It returns nil if the model rejects them.
func roomy(e *catalog.Entry, s Setting) map[string]int {
	constants, err := e.Constants(s.Typed, s.Bug)
	if err != nil {
		return nil
	}
	raised := map[string]int{}
	for _, p := range e.Params {
		_, typed := s.Typed[p.Name]
		if p.Choices == nil && !p.Switch && !typed && p.Default > constants.Int(p.Name) {
			raised[p.Name] = p.Default
			constants = constants.With(p.Name, p.Default)
		}
	}
	if model, err := search.Make(e, constants); err != nil || search.Assumes(e, model) != nil {
		return nil
	}
	return raised
}
