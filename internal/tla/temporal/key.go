package temporal

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

// keyOf returns a string that two expressions share only if they are the same but for their positions and the names
// of the identifiers that they bind.
func keyOf(e ir.Expr) string {
	k := &keyer{numbers: map[any]int{}}
	k.expr(e)
	return k.String()
}

type keyer struct {
	strings.Builder
	numbers map[any]int // of parameters and nested definitions
}

func (k *keyer) add(parts ...any) { _, _ = fmt.Fprintln(k, parts...) }

// number writes the number of a parameter or a nested definition, and reports whether it is new.
func (k *keyer) number(of any) bool {
	n, known := k.numbers[of]
	if !known {
		n = len(k.numbers)
		k.numbers[of] = n
	}
	k.add(n)
	return !known
}

func (k *keyer) params(params ...*ir.Param) {
	k.add(len(params))
	for _, p := range params {
		k.number(p)
	}
}

func (k *keyer) def(d *ir.Def) {
	if !d.Nested {
		k.add(fmt.Sprintf("%p", d))
	} else if k.number(d) {
		k.params(d.Params...)
		k.expr(d.Body)
	}
}

func (k *keyer) expr(e ir.Expr) {
	if let, ok := e.(*ir.Let); ok {
		k.expr(let.Body)
		return
	}
	k.add(fmt.Sprintf("(%T", e))
	switch e := e.(type) {
	case *ir.Literal:
		k.add(fmt.Sprintf("%T %q", e.Value, fmt.Sprint(e.Value)))
	case *ir.VarRef:
		k.add(e.Var.Index)
	case *ir.Mapped:
		k.add(fmt.Sprintf("%p", e.Var))
	case *ir.ParamRef:
		k.number(e.Param)
	case *ir.Apply:
		k.def(e.Def)
	case *ir.Operator:
		k.def(e.Def)
	case *ir.Builtin:
		k.add(e.Op)
	case *ir.Binder:
		k.add(e.Kind)
		for _, b := range e.Bounds {
			k.add(b.Tuple, b.Set == nil)
			k.params(b.Params...)
		}
	case *ir.Record:
		k.add(e.Set, e.Fields)
	case *ir.Except:
		for _, u := range e.Updates {
			k.add(len(u.Path))
			k.params(u.Old)
		}
	case *ir.Enabled:
		k.add(e.Over)
	case *ir.Case:
	default:
		k.add(fmt.Sprintf("%p", e))
	}
	ir.Children(e, k.expr)
	k.add(")")
}
