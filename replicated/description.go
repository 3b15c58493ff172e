package replicated

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/model/datatype"
	"github.com/mcheck/mcheck/spec"
)

const (
	minReplicas, defaultReplicas, maxReplicas = 2, 3, 4
	minUpdates, defaultUpdates, maxUpdates    = 1, 4, 6
)

// description is States or Messages without the type parameters.
type description struct {
	name              string
	replicas, updates int
	merges            bool // whole states are sent
	delivery          Delivery
	clock             Clock
	ops               []string
	missing           []string // the required functions that are nil, apart from Merge or Apply
	code              datatype.Code

	create func(id string) any
	do     func(x any, u Update) (message any, ok bool)
	apply  func(x, message any)
	read   func(x any) any
	want   func([]Update) any // may be nil
}

func (t States[T, V]) describe() description {
	ops := map[string]func(*T, Update) (*T, bool){}
	for name, op := range t.Ops {
		ops[name] = nil
		if op != nil {
			ops[name] = func(x *T, u Update) (*T, bool) { return nil, op(x, u) }
		}
	}
	d := Messages[T, *T, V]{
		Name: t.Name, New: t.New, Ops: ops, Apply: t.Merge, Read: t.Read, Want: t.Want,
		Clock: t.Clock, Replicas: t.Replicas, Updates: t.Updates,
	}.describe()
	d.merges, d.code.Ops = true, codeOfOps(t.Ops)
	return d
}

func (t Messages[T, M, V]) describe() description {
	ops := maps.Clone(t.Ops)
	d := description{
		name:     cmp.Or(t.Name, strings.ToLower(typeName[T]()), "replicated"),
		replicas: cmp.Or(t.Replicas, defaultReplicas), updates: cmp.Or(t.Updates, defaultUpdates),
		delivery: t.Delivery, clock: t.Clock, ops: slices.Sorted(maps.Keys(ops)),
		code: datatype.Code{
			Type: typeName[T](), New: codeOf(t.New), Ops: codeOfOps(ops),
			Merge: codeOf(t.Apply), Read: codeOf(t.Read), Want: codeOf(t.Want),
		},

		create: func(id string) any { return t.New(id) },
		do:     func(x any, u Update) (any, bool) { return ops[u.Op](x.(*T), u) },
		read:   func(x any) any { return new(t.Read(x.(*T))) }, // the pointer keeps V, which may be an interface
		apply: func(x, message any) {
			m, _ := message.(M) // it may be a nil interface
			t.Apply(x.(*T), m)
		},
	}
	if t.Want != nil {
		d.want = func(seen []Update) any { return new(t.Want(seen)) }
	}
	need := func(field string, set bool) {
		if !set {
			d.missing = append(d.missing, field)
		}
	}
	need("New", t.New != nil)
	need("Read", t.Read != nil)
	need("Ops", len(ops) > 0)
	for _, op := range d.ops {
		need(opName(op), ops[op] != nil)
	}
	return d
}

// typeName returns the name of T without its package and type arguments.
func typeName[T any]() string {
	name, _, _ := strings.Cut(reflect.TypeFor[T]().Name(), "[")
	return name
}

// codeOf returns the address of a function's code, or 0 if the function is nil.
func codeOf(function any) uintptr { return reflect.ValueOf(function).Pointer() }

func codeOfOps[F any](ops map[string]F) (code []uintptr) {
	for _, name := range slices.Sorted(maps.Keys(ops)) {
		code = append(code, codeOf(ops[name]))
	}
	return code
}

func opName(op string) string { return fmt.Sprintf("Ops[%q]", op) }

func (d description) applyName() string {
	if d.merges {
		return "Merge"
	}
	return "Apply"
}

var guarantees = map[Delivery]string{
	Unreliable: "in any order, any number of times",
	Once:       "in any order, at most once",
	FIFO:       "in their sender's order, at most once",
	Causal:     "in causal order, at most once",
}

func (d description) validate() error {
	switch {
	case d.missing != nil:
		return errors.New("the description lacks " + strings.Join(d.missing, ", "))
	case d.code.Merge == 0:
		return errors.New("the description lacks " + d.applyName())
	case d.replicas < minReplicas || d.replicas > maxReplicas:
		return fmt.Errorf("invalid Replicas %d: expected %d to %d", d.replicas, minReplicas, maxReplicas)
	case d.updates < minUpdates || d.updates > maxUpdates:
		return fmt.Errorf("invalid Updates %d: expected %d to %d", d.updates, minUpdates, maxUpdates)
	case len(d.ops) > math.MaxUint8:
		return fmt.Errorf("the description has %d Ops; expected at most %d", len(d.ops), math.MaxUint8)
	case guarantees[d.delivery] == "":
		return fmt.Errorf("invalid Delivery %d: expected Unreliable, Once, FIFO or Causal", d.delivery)
	case d.clock < 0 || d.clock > WallClock:
		return fmt.Errorf("invalid Clock %d: expected LamportClock or WallClock", d.clock)
	}
	return nil
}

func (d description) model() spec.Checkable {
	if d.validate() != nil {
		return spec.Model[state]{Name: d.name, Assume: d.validate}
	}
	s := newSystem(d)
	return &datatype.Model{
		Checkable: s.spec(), Code: d.code,
		Size:  text.Count(uint64(d.replicas), "replica") + " and " + text.Count(uint64(d.updates), "update"),
		Idle:  func() []string { return s.idle(s.ops) },
		Notes: s.notes, Setting: s.setting, Stricter: d.stricter, WithWallClock: s.withWallClock,
	}
}

func (d description) entry() catalog.Entry {
	return catalog.Entry{
		Name: d.name, Doc: "a replicated data type", Nodes: catalog.NodeCount{Param: datatype.Replicas},
		Params: []catalog.Param{
			{
				Name: datatype.Replicas, Doc: "number of replicas", Counts: "replica",
				Min: minReplicas, Max: maxReplicas, Default: d.replicas,
			},
			{
				Name: datatype.Updates, Doc: "largest number of updates in a run", Counts: "update", Bound: true,
				Min: minUpdates, Max: maxUpdates, Default: d.updates,
			},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			sized := d
			sized.replicas, sized.updates = c.Int(datatype.Replicas), c.Int(datatype.Updates)
			return sized.model(), sized.validate()
		},
		Failures: maps.Clone(failures),
		Lesson:   &catalog.Lesson{Property: convergence},
	}
}
