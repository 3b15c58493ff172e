package job

import (
	"context"
	"testing"

	"github.com/mcheck/mcheck/internal/base/outcome"
)

func TestNoResultIsNoSuccess(t *testing.T) {
	empty, _ := Sweep(t.Context(), 0, nil)
	for name, class := range map[string]outcome.Class{
		"follow": Followed{}.Outcome().Class, "verify": Verification{}.Outcome().Class,
		"tlc": Compared{}.Class(), "sweep": empty,
	} {
		if class == outcome.Success {
			t.Errorf("%s: the zero result is a success", name)
		}
	}
}

func TestStoppedSweep(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for first, want := range map[outcome.Class]outcome.Class{
		outcome.Success: outcome.Incomplete, outcome.Safety: outcome.Safety,
	} {
		got, err := Sweep(ctx, 2, func(int) (outcome.Class, error) { return first, nil })
		if got != want || err != nil {
			t.Errorf("after %v: got %v, %v; want %v", first, got, err, want)
		}
	}
}
