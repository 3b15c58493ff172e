package job

import (
	"context"

	"github.com/mcheck/mcheck/internal/base/outcome"
)

// Sweep does the runs of a sweep in order, until one returns an error or ctx ends. It returns their worst class.
func Sweep(ctx context.Context, runs int, run func(k int) (outcome.Class, error)) (worst outcome.Class, err error) {
	for k := range runs {
		if k > 0 && ctx.Err() != nil {
			return outcome.OfModels.Worse(worst, outcome.Incomplete), nil // the remaining runs are skipped
		}
		class, err := run(k)
		if err != nil {
			return outcome.Invalid, err
		}
		if k == 0 {
			worst = class
		}
		worst = outcome.OfModels.Worse(worst, class)
	}
	return worst, nil
}

// HasFinding reports whether a run of a sweep has found a fault in the model.
func HasFinding(class outcome.Class) bool {
	return outcome.OfModels.Worse(class, outcome.Incomplete) != outcome.Incomplete
}
