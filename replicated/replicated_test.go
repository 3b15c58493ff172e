package replicated_test

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/replicated"
	"github.com/mcheck/mcheck/spec"
)

type (
	update          = replicated.Update
	ops[T any]      = map[string]func(*T, update) bool
	sends[T, M any] = map[string]func(*T, update) (M, bool)
)

func zero[T any](string) *T { return new(T) }
func whole[T any](x *T) T   { return *x }

func always[T any](op func(*T)) func(*T, update) bool {
	return func(x *T, _ update) bool { op(x); return true }
}

func sending[T, M any](op func(*T) M) func(*T, update) (M, bool) {
	return func(x *T, _ update) (M, bool) { return op(x), true }
}

func models(updates int) map[string]spec.Checkable {
	return map[string]spec.Checkable{
		"set": replicated.States[Set, []string]{
			New: NewSet, Merge: (*Set).Merge, Read: (*Set).Elements, Updates: updates,
			Ops: ops[Set]{"add": always(func(s *Set) { s.Add("x") }), "remove": always(func(s *Set) { s.Remove("x") })},
		}.Model(),
		"note": replicated.States[Note, Note]{
			New: zero[Note], Merge: (*Note).Merge, Read: whole[Note], Updates: updates,
			Ops: ops[Note]{"rename": always(func(n *Note) { n.Rename("x") }), "toggle": always((*Note).Toggle)},
		}.Model(),
		"key": replicated.Messages[Key, Change, Put]{
			New: NewKey, Apply: (*Key).Apply, Read: (*Key).Get, Updates: updates,
			Ops: sends[Key, Change]{"put": sending((*Key).Write), "delete": sending((*Key).Delete)},
		}.Model(),
		"bindings": replicated.Messages[Bindings, Change, []Put]{
			New: NewBindings, Apply: (*Bindings).Apply, Read: (*Bindings).Values, Updates: updates,
			Ops:      sends[Bindings, Change]{"bind": sending((*Bindings).Bind), "remove": sending((*Bindings).RemoveKey)},
			Delivery: replicated.Causal,
		}.Model(),
		"row": replicated.Messages[Row, Edit, Put]{
			New: func(id string) *Row { return &Row{ID: id} }, Apply: (*Row).Apply, Read: (*Row).Get, Updates: updates,
			Ops: sends[Row, Edit]{
				"write":  sending(func(r *Row) Edit { return r.Do(false) }),
				"delete": sending(func(r *Row) Edit { return r.Do(true) }),
			},
			Delivery: replicated.Causal,
		}.Model(),
	}
}

func TestCorrectTypesHold(t *testing.T) {
	slowtest.Skip(t)
	for name, model := range models(2) {
		t.Run(name, func(t *testing.T) { checktest.Run(t, model) })
	}
}

func TestDefaultsExposeMistakes(t *testing.T) {
	slowtest.Skip(t)
	defer func() { Bug = "" }()
	for bug, name := range map[string]string{
		"skip-older": "set", "keep-common": "set", "partial-order": "note",
		"stale-winner": "key", "key-only": "bindings", "stays-deleted": "row",
	} {
		Bug = bug
		t.Run(bug, func(t *testing.T) { checktest.Refute(t, models(0)[name], "StrongConvergence") })
	}
}

// BenchmarkDefaults checks each correct type, which should take at most five times the CPU time of "mcheck raft".
func BenchmarkDefaults(b *testing.B) {
	updates := 0
	if testing.Short() {
		updates = 2
	}
	for name := range models(updates) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				b.ReportMetric(float64(checktest.Run(b, models(updates)[name]).Distinct), "states")
			}
		})
	}
}
