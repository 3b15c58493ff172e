package mirror_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/spec"
)

type counter struct{ N, Extra int }

func compare(t *testing.T, model, module spec.Checkable, opts mirror.Options) *mirror.Result {
	t.Helper()
	r, err := mirror.Compare(t.Context(), model, module, opts)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
