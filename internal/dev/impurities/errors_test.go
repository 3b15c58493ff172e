package impurities

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type codeError struct {
	code  int
	cause error
}

func (e *codeError) Error() string { return fmt.Sprint("code ", e.code) }
func (e *codeError) Unwrap() error { return e.cause }

var (
	errWrapped   = fmt.Errorf("wrapped: %w", io.EOF)
	errFormatted = fmt.Errorf("number %d", 1)
	errJoined    = errors.Join(io.EOF, io.ErrClosedPipe)
	errCode      = &codeError{code: 1}
	errModified  = &codeError{code: 2}
)

type failures struct{ A, B error }

func TestErrorsBuiltInActions(t *testing.T) {
	captured := errors.New("captured")
	all := []error{io.EOF, errWrapped, errFormatted, errJoined, errCode, captured}
	builders := []func() error{
		func() error { return errors.New("EOF") },
		func() error { return fmt.Errorf("number %d", 1) },
		func() error { return fmt.Errorf("wrapped: %w", io.EOF) },
		func() error { return &codeError{code: 1} },
	}
	for _, cause := range all {
		builders = append(builders,
			func() error { return cause },
			func() error { return fmt.Errorf("step: %w", cause) },
			func() error { return fmt.Errorf("%w, %w", errors.New("first"), cause) },
			func() error { return errors.Join(errors.New("first"), cause) },
			func() error { return &codeError{3, cause} })
	}
	for _, build := range builders {
		m := modelOf(failures{}, func(s *failures) bool { s.A = build(); return true })
		m.Properties = []spec.Property[failures]{spec.Invariant("Same", func(s *failures) error {
			for _, target := range all {
				if s.A != nil && (errors.Is(s.A, target) != errors.Is(build(), target) ||
					(s.A == target) != (build() == target)) {
					return target
				}
			}
			return nil
		})}
		if r := search(t, m, explorer.CheckOptions{}); r.Verdict != explorer.Holds || r.Distinct != 2 {
			t.Errorf("%q: %s with %d states, expected 2", build(), r.Verdict, r.Distinct)
		}
	}
}

func TestErrorsWithOneTextRemainDifferent(t *testing.T) {
	m := modelOf(failures{},
		func(s *failures) bool { s.A = errors.New("x"); return true },
		func(s *failures) bool { s.B = errors.New("x"); return true },
		func(s *failures) bool { s.B = s.A; return true })
	// Neither, only A, only B, two errors, and one error in both.
	if r := search(t, m, fourWorkers); r.Verdict != explorer.Holds || r.Distinct != 5 {
		t.Errorf("%s with %d states, expected 5", r.Verdict, r.Distinct)
	}
}

func TestErrorsThatCannotBeKept(t *testing.T) {
	local, one, other := fmt.Errorf("local: %w", io.EOF), errors.New("twin"), errors.New("twin")
	for want, m := range map[string]spec.Model[failures]{
		"Step1 is enabled on the original": modelOf(failures{},
			func(s *failures) bool { s.A = local; return true }, func(s *failures) bool { return s.A == local }),
		"on the original": modelOf(failures{A: one},
			func(s *failures) bool { s.A = other; return true }, func(s *failures) bool { return s.A == other }),
		"has been modified": modelOf(failures{A: errModified},
			func(s *failures) bool { s.A.(*codeError).code++; return true }),
	} {
		if verdict, err := check(t, m, explorer.CheckOptions{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("verdict %q, error %v; expected %q", verdict, err, want)
		}
	}
}

func TestErrorsAreShownAsMessages(t *testing.T) {
	m := modelOf(failures{}, func(s *failures) bool { s.A = errors.Join(errWrapped, errCode); return true })
	m.Properties = []spec.Property[failures]{spec.Invariant("None", func(s *failures) error { return s.A })}
	trace := search(t, m, explorer.CheckOptions{}).Violation().Trace
	if got, want := trace[len(trace)-1].State.String(), "[a: wrapped: EOF; code 1, b: nil]"; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}
