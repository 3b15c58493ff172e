package question_test

import (
	"context"
	"errors"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/question"
)

func TestSearchForTheGivenStateIsCancelled(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	q := from("counted = TRUE", "left")
	q.Method = asking.Latest
	if _, _, err := question.Pose(ended, pollEntry, q, question.Setting{}); !errors.As(err, new(*limit.Error)) {
		t.Errorf("Pose: got %v, want an interruption", err)
	}
	asked, err := question.Ask(pollEntry, q)
	if err != nil {
		t.Fatal(err)
	}
	c, err := asked.Constants(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	if err := question.Begin(ended, asked, c); !errors.As(err, new(*limit.Error)) {
		t.Errorf("Begin: got %v, want an interruption", err)
	}
	if err := question.Begin(t.Context(), asked, c); err != nil {
		t.Errorf("the interruption was remembered: %v", err)
	}
	if err := question.Begin(ended, asked, c); err != nil {
		t.Errorf("a finished search was repeated: %v", err)
	}
}

// A constructor takes no context, so its search for the given state ends with the command of the last Begin.
func TestConstructorsEndWithTheCommand(t *testing.T) {
	copied := *pollEntry
	copied.Original, copied.Correct = pollEntry, pollEntry.New
	q := from("counted = TRUE", "left")
	q.Method = asking.Latest
	asked, err := question.Ask(&copied, q)
	if err != nil {
		t.Fatal(err)
	}
	c, err := asked.Constants(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	command, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	err = (&limit.Guard{Grace: limit.WhileSaving}).Run(command, func(ctx context.Context) error {
		phase := func(ctx context.Context) error { return question.Begin(ctx, asked, c) }
		if err := new(limit.Guard).Run(ctx, phase); err != nil {
			return err
		}
		if _, err := asked.New(c.WithBug("any")); errors.As(err, new(*limit.Error)) {
			t.Errorf("the end of a phase has stopped a later search: %v", err)
		}
		interrupt()
		for name, build := range map[string]func(catalog.Constants) (catalog.Checkable, error){
			"the original": asked.Original.New, "without the bug": asked.WithoutBug,
			"other constants": func(c catalog.Constants) (catalog.Checkable, error) { return asked.New(c.WithBug("other")) },
		} {
			if _, err := build(c); !errors.As(err, new(*limit.Error)) {
				t.Errorf("%s: got %v, want an interruption", name, err)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
