package checktest

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// Linearizable fails the test unless the history is linearizable: the results that clients saw are those of operations
// that take effect one after the other, each between its call and its return. The model says what an operation on the
// object does; package history has such models, and functions to read or record a history. A test that fails shows the
// operations that contradict each other.
func Linearizable[S any](t testing.TB, model spec.Model[S], operations []history.Operation) *history.Result {
	t.Helper()
	s := history.Of(model)
	r, err := history.Check(t.Context(), s, operations, history.Options{Timeout: timeLeft(t)})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	if err := display.HistoryText(&text, display.History{File: "the history", Spec: s, Result: r}); err != nil {
		t.Error(err)
	}
	if r.Verdict == history.Violated {
		t.Attr(violatedAttribute, "Linearizability")
	}
	if r.Verdict != history.Holds {
		t.Fatalf("verdict is %q; expected %q\n%s", r.Verdict, history.Holds, &text)
	}
	t.Logf("%s", &text)
	return r
}
