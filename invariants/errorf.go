package invariants

import "fmt"

// Errorf is fmt.Errorf for lemmas: it formats the text when Error is called. A proof by induction makes millions of states that
// fail a lemma, and shows the errors of a few. The arguments should be values, and no pointers into the state or slices of it, which
// the engine overwrites. The result wraps no error.
func Errorf(format string, args ...any) error {
	if false {
		_ = fmt.Errorf(format, args...) // makes go vet check the formats of callers
	}
	return &lazyError{format, args}
}

type lazyError struct {
	format string
	args   []any
}

func (e *lazyError) Error() string { return fmt.Errorf(e.format, e.args...).Error() }
