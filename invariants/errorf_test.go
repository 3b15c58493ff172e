package invariants_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/invariants"
)

// counted counts how often it is formatted.
type counted struct{ calls *int }

func (c counted) String() string { *c.calls++; return "s1" }

func TestErrorf(t *testing.T) {
	calls := 0
	err := invariants.Errorf("%v leads term %d", counted{&calls}, 2)
	if calls != 0 {
		t.Error("formatted before Error was called")
	}
	if !errors.Is(fmt.Errorf("%w", err), err) {
		t.Error("errors.Is does not find it")
	}
	if got, want := err.Error(), "s1 leads term 2"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
