package invariants

import "fmt"

// Errorf is fmt.Errorf for lemmas: it formats the text when Error is called. A proof by induction makes millions of states that
// fail a lemma, and shows the errors of a few. The arguments should be values, and no pointers into the state or slices of it, which
// the engine overwrites. The result wraps no error.
func Errorf(format string, args ...any) error {
	return lazyError(func() string { return fmt.Errorf(format, args...).Error() })
}

type lazyError func() string

func (e lazyError) Error() string { return e() }
