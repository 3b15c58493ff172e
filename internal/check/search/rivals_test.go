package search

import (
	"context"
	"errors"
	"testing"

	"github.com/mcheck/mcheck/explorer"
)

func TestRace(t *testing.T) {
	first, second, failure := &Result{}, &Result{}, errors.New("the model has failed")
	winsAt := func(depth int, answer *Result) rival {
		return rival{
			when:   afterLevel,
			wins:   func(_ context.Context, now event) bool { return now.level.Depth == depth },
			answer: func(context.Context, *Result) *Result { return answer },
		}
	}
	searched := &Result{}
	for name, c := range map[string]struct {
		rivals       []rival
		err, wantErr error
		want         *Result
		levels       int
	}{
		"no winner":             {rivals: []rival{winsAt(9, first)}, want: searched, levels: 3},
		"the sooner one":        {rivals: []rival{winsAt(2, first), winsAt(1, second)}, want: second, levels: 1},
		"a tie":                 {rivals: []rival{winsAt(2, first), winsAt(2, second)}, want: first, levels: 2},
		"an error is not lost":  {rivals: []rival{winsAt(1, nil)}, err: failure, wantErr: failure, levels: 1},
		"a run beside an error": {rivals: []rival{winsAt(1, first)}, err: failure, want: first, levels: 1},
	} {
		var req Request
		levels := 0
		req.Options.Level = func(explorer.Level) { levels++ }
		got, _, err := req.race(t.Context(), c.rivals, func(ctx context.Context, req Request) (*Result, error) {
			for depth := 1; depth <= 3 && ctx.Err() == nil; depth++ {
				req.Options.Level(explorer.Level{Depth: depth})
			}
			if c.err != nil {
				return nil, c.err
			}
			return searched, nil
		})
		if got != c.want || !errors.Is(err, c.wantErr) || levels != c.levels {
			t.Errorf("%s: got %p, %v after %d levels; want %p, %v after %d", name, got, err, levels, c.want, c.wantErr, c.levels)
		}
	}
}
