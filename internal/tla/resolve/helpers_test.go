package resolve

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/pluscal"
)

var testLibrary = map[string]string{
	"Naturals":  "Nat == {} a + b == 0",
	"Integers":  "EXTENDS Naturals -. a == 0",
	"Functions": "Range(f) == 0",
}

// loadText loads module M. The text is its body, followed by those of other modules, each after a line "# Name".
func loadText(text string, limit int) (*ir.Spec, error) {
	file := func(name, body string) *source.File {
		return &source.File{Name: name + ".tla", Text: "---- MODULE " + name + " ----\n" + body + "\n===="}
	}
	parts := strings.Split(text, "\n# ")
	return load(new(pluscal.Reader), file("M", parts[0]), func(module string) (*source.File, bool, error) {
		if body, ok := testLibrary[module]; ok {
			return file(module, body), true, nil
		}
		for _, part := range parts[1:] {
			if name, body, _ := strings.Cut(part, "\n"); name == module {
				return file(name, body), false, nil
			}
		}
		return nil, false, nil
	}, limit)
}

func mustLoad(t *testing.T, text string) *ir.Spec {
	t.Helper()
	spec, err := loadText(text, MaxSize)
	if err != nil {
		t.Fatalf("%s\n%v", text, err)
	}
	return spec
}

// inline prints e in prefix form, with the definitions of the user in the place of their names.
func inline(e ir.Expr) string {
	head := strings.TrimPrefix(fmt.Sprintf("%T", e), "*ir.")
	switch e := e.(type) {
	case *ir.Literal:
		return fmt.Sprint(e.Value)
	case *ir.VarRef:
		return e.Var.Name
	case *ir.Refused:
		return e.Err.Message
	case *ir.Let:
		return inline(e.Body)
	case *ir.Mapped:
		return e.Var.Name + "<-" + inline(e.Expr)
	case *ir.ParamRef:
		head = e.Param.Name
	case *ir.Apply:
		if d := e.Def; d.Body != nil && !d.Library && !d.Recursive {
			return inline(ir.Expand(e))
		}
		head = e.Def.Name
	case *ir.Builtin:
		head = map[ir.Op]string{ir.And: "and", ir.Eq: "eq", ir.Prime: "prime", ir.Set: "set", ir.Index: "at"}[e.Op]
	case *ir.Enabled:
		for _, v := range e.Over {
			head += ":" + v.Name
		}
	}
	var parts []string
	ir.Children(e, func(x ir.Expr) { parts = append(parts, inline(x)) })
	if len(parts) == 0 {
		return head
	}
	return head + "(" + strings.Join(parts, " ") + ")"
}

// checkWellFormed checks what users of the result rely on: each parameter and nested definition is in scope, and each
// operator has as many arguments as parameters, of the right kinds.
func checkWellFormed(t *testing.T, spec *ir.Spec) {
	t.Helper()
	var expr func(e ir.Expr, scope []any)
	with := func(scope []any, params []*ir.Param) []any {
		scope = slices.Clip(scope)
		for _, p := range params {
			scope = append(scope, p)
		}
		return scope
	}
	seen := map[*ir.Def]bool{}
	refer := func(d *ir.Def, scope []any) {
		if d.Nested && !slices.Contains(scope, any(d)) {
			t.Errorf("definition %s is not in scope", d.Name)
		} else if !d.Nested && !seen[d] {
			seen[d] = true
			expr(d.Body, with(nil, d.Params))
		}
	}
	expr = func(e ir.Expr, scope []any) {
		switch e := e.(type) {
		case *ir.ParamRef:
			if !slices.Contains(scope, any(e.Param)) || len(e.Args) != e.Param.Arity {
				t.Errorf("%s: parameter %s is not in scope, or has the wrong arity", e.At, e.Param.Name)
			}
		case *ir.Apply:
			refer(e.Def, scope)
			if !slices.EqualFunc(e.Args, e.Def.Params, func(x ir.Expr, p *ir.Param) bool {
				op, ok := x.(*ir.Operator)
				return !ok && p.Arity == 0 || ok && len(op.Def.Params) == p.Arity
			}) {
				t.Errorf("%s: the arguments of %s do not fit", e.At, e.Def.Name)
			}
		case *ir.Operator:
			if e.Def.Name != ir.Lambda {
				refer(e.Def, scope)
			}
			scope = with(scope, e.Def.Params)
		case *ir.Binder:
			scope = with(scope, boundBy(e))
		case *ir.Except:
			for _, u := range e.Updates {
				scope = with(scope, []*ir.Param{u.Old})
			}
		case *ir.Let:
			scope = slices.Clip(scope)
			for _, d := range e.Defs {
				scope = append(scope, d)
			}
			for _, d := range e.Defs {
				expr(d.Body, with(scope, d.Params))
			}
			expr(e.Body, scope)
			return
		}
		ir.Children(e, func(x ir.Expr) { expr(x, scope) })
	}
	for _, d := range spec.Defs {
		if !d.Nested {
			refer(d, nil)
		}
	}
	for _, a := range spec.Assumes {
		expr(a.Body, nil)
	}
}
