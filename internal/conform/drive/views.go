package drive

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
)

// views compares what the driver reads with the states of the model.
type views struct {
	model  *model
	of     reflect.Type
	expect reflect.Value // the driver's function, or invalid
	sets   *positions
}

func newViews(m *model, c *Config) (*views, error) {
	v := &views{model: m, of: c.View, expect: reflect.ValueOf(c.Expect)}
	v.sets = &positions{unordered: map[position]bool{}, meanings: map[stored]string{}}
	if t := reflect.TypeOf(c.Expect); t != nil && (t.Kind() != reflect.Func || v.expect.IsNil() ||
		t.NumIn() != 1 || t.NumOut() != 1 || t.Out(0) != c.View) {
		return nil, fmt.Errorf("the driver's Expect is %v; expected a function from the model's state to %v", t, c.View)
	}
	return v, nil
}

// want returns what the driver should read in a state.
func (v *views) want(n *node) any {
	if n.want.IsValid() {
		return n.want.Interface()
	}
	t, sets := v.of, v.sets
	if v.expect.IsValid() {
		t, sets = v.expect.Type().In(0), nil
	}
	want, err := v.model.state(n.state, t, sets)
	if err != nil {
		abort("cannot convert the model's state to %v: %w", t, err)
	}
	if v.expect.IsValid() {
		defer func() {
			if cause := recover(); cause != nil {
				abort("the driver's Expect panics in the state %v: %v", v.model.shown(n.state), cause)
			}
		}()
		want = v.expect.Call([]reflect.Value{want})[0]
	}
	n.want = want
	return want.Interface()
}

func (v *views) agrees(n *node, got any) bool {
	want := v.want(n)
	return reflect.DeepEqual(want, got) || cmp.Equal(want, got, v.options("", false))
}

func (v *views) diff(n *node, got any) string {
	want := v.want(n)
	return cmp.Diff(want, got, v.options("", true))
}

func empty(a, b any) bool {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	return (x.Kind() == reflect.Slice || x.Kind() == reflect.Map) && x.Kind() == y.Kind() && x.Len()+y.Len() == 0
}

// options compare the values at a path: with their unexported fields, nil equal to empty, and sets in any order.
// For a diff, sets become sorted lists, so that it marks only the members that differ.
func (v *views) options(path string, diff bool) cmp.Options {
	all := cmp.Options{cmp.Exporter(func(reflect.Type) bool { return true }), cmp.FilterValues(empty, cmp.Ignore())}
	for set, unordered := range v.sets.unordered {
		if k := set.of.Kind(); !unordered || k != reflect.Slice && k != reflect.Array && k != reflect.Map {
			continue
		}
		here := func(p cmp.Path) bool {
			return p.Last().Type() == set.of && strings.TrimSuffix(path+"."+p.String(), ".") == set.path
		}
		option := cmp.Comparer(func(a, b any) bool { return sameMembers(a, b, v.options(set.path, false)) })
		if diff {
			option = cmp.Transformer("set", sortedMembers)
		}
		all = append(all, cmp.FilterPath(here, option))
	}
	return all
}

func sameMembers(a, b any, options cmp.Options) bool {
	left := members(b)
	for _, x := range members(a) {
		k := slices.IndexFunc(left, func(y any) bool { return cmp.Equal(x, y, options) })
		if k < 0 {
			return false
		}
		left = slices.Delete(left, k, k+1)
	}
	return len(left) == 0
}

func sortedMembers(set any) []any {
	return slices.SortedFunc(slices.Values(members(set)), func(a, b any) int {
		return strings.Compare(identity(reflect.ValueOf(a), nil), identity(reflect.ValueOf(b), nil))
	})
}

// members lists the elements of a slice or an array, or the keys of a map whose values are not false.
func members(set any) (all []any) {
	v := reflect.ValueOf(set)
	for key, value := range v.Seq2() {
		if v.Kind() != reflect.Map {
			all = append(all, value.Interface())
		} else if value.Kind() != reflect.Bool || value.Bool() {
			all = append(all, key.Interface())
		}
	}
	return all
}
