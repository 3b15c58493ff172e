package spec

import (
	"reflect"

	"github.com/mcheck/mcheck/internal/engine/gaps"
)

// Counter declares a type of tokens, epochs or versions that grow without limit: see [NewCounter].
type Counter struct{ is gaps.Counter }

// Integer is satisfied by the types that can be counters.
type Integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64
}

// NewCounter declares, in Model.Counters, that values of type T are only copied, compared and incremented:
//
//	type Token int
//	Counters: []spec.Counter{spec.NewCounter[Token](2)}
//
// A search then stores the order of all Tokens in a state, and the gaps between them and zero up to gapCap, instead
// of their values. So the counter needs no bound, and a behaviour in which it grows forever becomes a lasso.
// A cap of 1 suffices for a < b and a == b; a == b+1 needs 2; in general, use one more than the largest difference or
// constant that the model tests for.
//
// The model's code sees ordinary integers, and counterexamples have real values. If the model is found to depend on
// more than what is stored, the verdict is INCOMPLETE with the reason. See docs/guides/liveness.md.
func NewCounter[T Integer](gapCap int) Counter {
	return Counter{gaps.Counter{Type: reflect.TypeFor[T](), Cap: gapCap}}
}
