package modeltest

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/play"
)

// Story replays a story at the constants that fit it. It returns the sentences of its outcome, joined by semicolons, or
// else the reason why it cannot happen.
func Story(t *testing.T, entry *catalog.Entry, given map[string]int, bug, text string) string {
	t.Helper()
	a := replayed(t, entry, given, bug, text)
	return a.Outcome.Impossible + strings.Join(a.Results, "; ")
}

// StoryReasons is like Story, but returns the sentences that explain the outcome.
func StoryReasons(t *testing.T, entry *catalog.Entry, bug, text string) string {
	t.Helper()
	return strings.Join(replayed(t, entry, nil, bug, text).Outcome.Reasons, "; ")
}

func replayed(t *testing.T, entry *catalog.Entry, given map[string]int, bug, text string) *play.Account {
	t.Helper()
	q, construct := asking.Question{Story: text, Method: asking.Latest}, entry.New
	if links := entry.Questions.Links; links != nil && links.New != nil {
		construct = links.New
	}
	build := func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := construct(c)
		if err == nil && model.Untyped().Assume != nil {
			err = model.Untyped().Assume()
		}
		return model, err
	}
	fitted, err := play.Fit(entry, q, given, bug, build)
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	c := Constants(t, entry, fitted, bug)
	model, err := build(c)
	if err != nil {
		t.Fatal(err)
	}
	a, err := play.Replay(entry, c, model, q)
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	return a
}
