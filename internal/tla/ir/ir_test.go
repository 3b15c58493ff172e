package ir_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/resolve"
)

// define resolves a module with the variables x, y and z, which have the indexes 0, 1 and 2.
func define(t *testing.T, definitions string) *ir.Spec {
	t.Helper()
	const head = "---- MODULE M ----\nCONSTANT c\nVARIABLES x, y, z\n"
	file := &source.File{Name: "M.tla", Text: head + definitions + "\n===="}
	spec, err := resolve.Load(file, func(string) (*source.File, bool, error) { return nil, false, nil })
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

func TestAnalysis(t *testing.T) {
	const helpers = `First(a, b) == a
Later(a) == a'
RECURSIVE Even(_), Odd(_)
Even(n) == IF n THEN x ELSE Odd(n)
Odd(n) == IF n THEN y ELSE Even(n)
`
	for _, c := range []struct {
		body          string
		level         ir.Level
		reads, primed string
	}{
		{`{c}`, ir.ConstantLevel, "[]", "[]"},
		{`c'`, ir.ActionLevel, "[]", "[]"},
		{`x' = y`, ir.ActionLevel, "[1]", "[0]"},
		{`UNCHANGED <<x, z>>`, ir.ActionLevel, "[0 2]", "[0 2]"},
		{`First(x, y')`, ir.StateLevel, "[0]", "[]"},
		{`Later(<<y, z>>)`, ir.ActionLevel, "[]", "[1 2]"},
		{`LET unused == z IN x`, ir.StateLevel, "[0]", "[]"},
		{`ENABLED (x' = y)`, ir.StateLevel, "[1]", "[]"},
		{`\E a \in z : a = c`, ir.StateLevel, "[2]", "[]"},
		{`Even(c)`, ir.StateLevel, "[0 1]", "[]"},
		{`[](x = c)`, ir.TemporalLevel, "[0]", "[]"},
	} {
		n := new(ir.Analysis).Info(define(t, helpers+"E == "+c.body).Names["E"].Body)
		if n.Level != c.level || fmt.Sprint(n.Reads.Indexes()) != c.reads || fmt.Sprint(n.Primed.Indexes()) != c.primed ||
			n.Constant() != (c.level == ir.ConstantLevel) {
			t.Errorf("%s: got %v that reads %v and primes %v", c.body, n.Level, n.Reads.Indexes(), n.Primed.Indexes())
		}
	}
}

func TestWalkStaysInTheTextAndReachFollowsUses(t *testing.T) {
	e := define(t, "D == y\nE == LET unused == z IN <<x, D, D>>").Names["E"].Body
	variables := func(traverse func(ir.Expr, func(ir.Expr) bool)) (names []string) {
		traverse(e, func(e ir.Expr) bool {
			if v, ok := e.(*ir.VarRef); ok {
				names = append(names, v.Var.Name)
			}
			return true
		})
		return names
	}
	if got := variables(ir.Walk); !slices.Equal(got, []string{"z", "x"}) {
		t.Errorf("Walk visits %v", got)
	}
	if got := variables(ir.Reach); !slices.Equal(got, []string{"x", "y"}) {
		t.Errorf("Reach visits %v", got)
	}
}

// The argument is the identifier that the operator's own body binds, which only a copy of the binder keeps apart.
func TestExpandCapturesNothing(t *testing.T) {
	d := define(t, `Other(p) == \E a \in c : a # p`).Names["Other"]
	bound := d.Body.(*ir.Binder).Bounds[0].Params[0]
	expanded := ir.Expand(&ir.Apply{Def: d, Args: []ir.Expr{&ir.ParamRef{Param: bound}}})
	var a ir.Analysis
	if free := a.Info(expanded).Free; len(free) != 1 || free[0].Param != bound {
		t.Errorf("the expansion has the free identifiers %v", free)
	}
	if free := a.Info(d.Body).Free; len(free) != 1 || free[0].Param != d.Params[0] {
		t.Errorf("the definition now has the free identifiers %v", free)
	}
}
