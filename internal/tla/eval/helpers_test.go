package eval_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/resolve"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// module is a test's module T, whose text starts on line 2.
type module struct {
	*eval.Program
	*eval.Context
	t    *testing.T
	spec *ir.Spec
}

func load(t *testing.T, text string, opts eval.Options) *module {
	t.Helper()
	root := &source.File{
		Name: "T.tla",
		Text: "---- MODULE T ---- EXTENDS Integers, Sequences, FiniteSets, TLC\n" + text + "\n====",
	}
	spec, err := resolve.Load(root, func(name string) (*source.File, bool, error) {
		text, _, _ := library.Module(name)
		return &source.File{Name: name + ".tla", Text: text}, true, nil
	})
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	p := eval.New(spec, opts)
	return &module{p, p.NewContext(), t, spec}
}

func (m *module) ref(name string) ir.Expr { return &ir.Apply{Def: m.spec.Names[name]} }

func (m *module) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatalf("%v in\n%s", err, m.spec.Files[0].Text)
	}
}

func (m *module) expr(name string) *eval.Expr {
	m.t.Helper()
	e, err := m.Compile(m.ref(name))
	m.must(err)
	return e
}

func (m *module) actions() []*eval.Action {
	m.t.Helper()
	actions, err := m.CompileNext(m.ref("Next"))
	m.must(err)
	return actions
}

func (m *module) initial() (states []eval.State, err error) {
	m.t.Helper()
	init, err := m.CompileInit(m.ref("Init"))
	m.must(err)
	err = m.Initial(init, func(s eval.State) bool {
		states = append(states, slices.Clone(s))
		return true
	})
	return states, err
}

func ints(list ...int64) (s eval.State) {
	for _, i := range list {
		s = append(s, value.Int(i))
	}
	return s
}

func after(cur eval.State, step eval.Successor) eval.State {
	next := slices.Clone(cur)
	for _, c := range step.Changes {
		next[c.Var] = c.Value
	}
	return next
}

func show(s eval.State) string {
	var parts []string
	for _, v := range s {
		parts = append(parts, v.String())
	}
	return strings.Join(parts, ",")
}

// successors returns the states that follow cur, sorted and with duplicates.
func (m *module) successors(actions []*eval.Action, cur eval.State) (string, error) {
	var all []string
	for _, a := range actions {
		steps, err := m.Successors(a, cur)
		if err != nil {
			return "", err
		}
		for _, s := range steps {
			all = append(all, show(after(cur, s)))
		}
	}
	slices.Sort(all)
	return strings.Join(all, " "), nil
}
