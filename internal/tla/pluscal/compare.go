package pluscal

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// outline is a translation without what differs between versions of the translator.
type outline struct {
	definitions []string // but not Spec
	spec        string
	hasPC       bool
}

// outlineOf returns the zero outline for a text that is not TLA+.
func outlineOf(translation string) (o outline) {
	m, err := syntax.Parse(&source.File{Text: "---- MODULE M ----\n" + translation + "\n====\n"})
	if err != nil {
		return o
	}
	for _, u := range m.Units {
		switch {
		case u.Kind == syntax.Variables:
			o.hasPC = o.hasPC || slices.ContainsFunc(u.Decls, func(d syntax.Decl) bool { return d.Name == "pc" })
		case u.Name == "Spec":
			o.spec = unitForm(u)
		case u.Kind != syntax.Constants && !among(u.Name, "vars Terminating Termination"):
			o.definitions = append(o.definitions, unitForm(u))
		}
	}
	slices.Sort(o.definitions)
	return o
}

func unitForm(u *syntax.Unit) string {
	parts := []string{u.Name, u.Target.Name, form(u.Body)}
	for _, d := range u.Decls {
		parts = append(parts, fmt.Sprint(d.Name, "/", d.Arity))
	}
	for _, s := range u.With {
		parts = append(parts, s.Name, form(s.Value))
	}
	return group(parts)
}

func group(parts []string) string { return "(" + strings.Join(parts, " ") + ")" }

// applied returns the operator of an expression, and its operands. It looks through parentheses.
func applied(e *syntax.Expr) (string, []*syntax.Expr) {
	switch {
	case e.Kind == syntax.Paren:
		return applied(e.Args[0])
	case e.Kind == syntax.Junction:
		return syntax.Canonical(e.Text), e.Args
	case e.Kind == syntax.Name && len(e.Path) == 1:
		return e.Path[0].Name, e.Path[0].Args
	}
	return "", nil
}

// form returns a text that two expressions share if they differ only in layout, parentheses, the spelling of operators,
// the way in which they keep variables, the order of disjuncts, and the positions in the messages of assertions.
func form(e *syntax.Expr) string {
	if e == nil {
		return ""
	}
	op, args := applied(e)
	switch {
	case op == `\lor`:
		parts := slices.DeleteFunc(disjuncts(e, nil), func(part string) bool {
			return part == "(Terminating)" || strings.HasSuffix(part, "UNCHANGED (vars))") // as it was before it had a name
		})
		slices.Sort(parts)
		return junction(op, parts)
	case op == `\land` || op == "TRUE" || kept(e) != nil:
		parts, same := conjuncts(e, nil, nil)
		slices.Sort(same)
		return junction(`\land`, append(parts, same...))
	case e.Kind == syntax.Paren:
		return form(e.Args[0])
	case op != "":
		return group(forms([]string{op}, args))
	case e.Kind == syntax.String && strings.HasPrefix(e.Text, assertionFailed):
		return assertionFailed
	}
	parts := forms([]string{fmt.Sprintf("%d%q", e.Kind, e.Text)}, e.Args)
	for _, step := range e.Path {
		parts = append(parts, group(forms([]string{step.Name}, step.Args)))
	}
	for _, b := range append([]syntax.Bound{{Names: e.Names}}, e.Bounds...) {
		for _, name := range b.Names {
			parts = append(parts, name.Name)
		}
		parts = append(parts, fmt.Sprint(b.Tuple, form(b.Set)))
	}
	for _, u := range e.Units {
		parts = append(parts, unitForm(u))
	}
	return group(parts)
}

func forms(parts []string, list []*syntax.Expr) []string {
	for _, e := range list {
		parts = append(parts, form(e))
	}
	return parts
}

func junction(op string, parts []string) string {
	if len(parts) == 1 {
		return parts[0]
	}
	return group(append([]string{op}, parts...))
}

func disjuncts(e *syntax.Expr, parts []string) []string {
	op, args := applied(e)
	if op != `\lor` {
		return append(parts, form(e))
	}
	for _, arg := range args {
		parts = disjuncts(arg, parts)
	}
	return parts
}

// conjuncts appends the forms of the conjuncts other than TRUE: to same those that keep a variable, else to parts.
func conjuncts(e *syntax.Expr, parts, same []string) (_, _ []string) {
	op, args := applied(e)
	switch variables := kept(e); {
	case op == `\land` || op == `\lor` && len(args) == 1:
		for _, arg := range args {
			parts, same = conjuncts(arg, parts, same)
		}
	case variables != nil:
		for _, v := range variables {
			same = append(same, "UNCHANGED "+form(v))
		}
	case op != "TRUE":
		parts = append(parts, form(e))
	}
	return parts, same
}

// kept returns the variables of UNCHANGED x, UNCHANGED <<x, y>> or x' = x.
func kept(e *syntax.Expr) []*syntax.Expr {
	switch op, args := applied(e); {
	case op == "UNCHANGED" && len(args) == 1 && args[0].Kind == syntax.Tuple:
		return args[0].Args
	case op == "UNCHANGED":
		return args
	case op == "=" && len(args) == 2:
		prime, left := applied(args[0])
		if name, operands := applied(args[1]); prime == "'" && len(left) == 1 && name != "" && len(operands) == 0 {
			if v, ok := left[0].Bare(); ok && v.Name == name {
				return left
			}
		}
	}
	return nil
}
