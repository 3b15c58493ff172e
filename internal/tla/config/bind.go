package config

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
)

// Lookup returns the operator in the scope of the root module that a name refers to.
func Lookup(spec *ir.Spec, n Name) (*ir.Def, error) {
	if d := spec.Names[n.Text]; d != nil {
		return d, nil
	}
	if slices.ContainsFunc(spec.Variables, func(v *ir.Var) bool { return v.Name == n.Text }) {
		return nil, source.Errorf(n.At, "%s is a variable; expected the name of a definition", n.Text)
	}
	hint := source.Suggest(n.Text, slices.Collect(maps.Keys(spec.Names)))
	if hint == "" {
		hint = SuggestKeyword(n.Text)
	}
	return nil, source.Errorf(n.At, "module %s does not define %s%s", spec.Name, n.Text, hint)
}

type binder struct {
	spec     *ir.Spec
	cases    map[*ir.Def]*ir.Case // of operators that are given point by point
	warnings []*source.Error
	unknown  []Name // names that are given a value, but are not in the specification
}

// Bind gives the constants of a specification their values, and replaces the definitions that are overridden. It
// returns warnings about bindings without effect. Its errors are of type *source.Error.
func (c *Config) Bind(spec *ir.Spec) (warnings []*source.Error, err error) {
	b := &binder{spec: spec, cases: map[*ir.Def]*ir.Case{}}
	b.doubt(c.Constants)
	var overridden []func() error
	for _, overrides := range []bool{false, true} { // as in TLC, an override takes precedence over a value
		for _, binding := range c.Constants {
			if overrides != (binding.Value == nil) {
				continue
			}
			defs, err := b.bind(binding)
			if err != nil {
				return nil, err
			}
			if overrides {
				overridden = append(overridden, func() error { return b.circular(defs, binding) })
			}
		}
	}
	for _, check := range overridden {
		if err := check(); err != nil {
			return nil, err
		}
	}
	return b.warnings, b.complete(c)
}

// doubt warns of values that TLC accepts, but that are rarely meant.
func (b *binder) doubt(bindings []Binding) {
	warn := func(at source.Pos, format string, args ...any) {
		b.warnings = append(b.warnings, source.Errorf(at, format, args...))
	}
	for k, binding := range bindings {
		if binding.Value == nil {
			continue
		}
		if Replaced(bindings, k) {
			warn(binding.Name.At, "this value is not used: the configuration sets %s again", binding.Name.Text)
		}
	}
}

// Replaced reports whether an override or a later value takes the place of the value bindings[k].
func Replaced(bindings []Binding, k int) bool {
	own := bindings[k]
	for j, other := range bindings {
		same := other.Name.Text == own.Name.Text && other.Module.Text == own.Module.Text
		if same && (other.Value == nil || j > k && len(own.Args) == 0) {
			return true
		}
	}
	return false
}

// complete returns an error if a constant has no value.
func (b *binder) complete(c *Config) error {
	for _, d := range b.spec.Constants {
		if d.Body != nil {
			continue
		}
		for _, n := range b.unknown {
			if hint := source.Suggest(n.Text, []string{d.Name}); hint != "" {
				return source.Errorf(n.At, "module %s has no constant %s%s", b.spec.Name, n.Text, hint)
			}
		}
		how := "= VALUE"
		if len(d.Params) > 0 {
			how = "<- OPERATOR"
		}
		return source.Errorf(d.At, "constant %s has no value; add CONSTANT %[1]s %s to %s", d.Name, how, c.File.Name)
	}
	return nil
}

// targets returns the definition that a binding names, followed by its copies in instances.
func (b *binder) targets(binding Binding) ([]*ir.Def, error) {
	named, err := Lookup(b.spec, binding.Name)
	if binding.Module.Text != "" {
		named, err = b.inModule(binding)
	}
	if err != nil {
		return nil, err
	}
	defs := []*ir.Def{named}
	if named.Prefix != "" && binding.Module.Text == "" || slices.Contains(b.spec.Constants, named) {
		return defs, nil
	}
	// As in TLC, replacing Op leaves I!Op alone, so that a replacement can use the original; and replacing an Op that
	// comes from an instance does not affect the instantiated module.
	everywhere := binding.Module.Text != "" || isUnboundedChoice(named.Body)
	for _, d := range b.spec.Defs {
		if d != named && d.At == named.At && d.Name == named.Name && (everywhere || d.Via == named.Via) {
			defs = append(defs, d)
		}
	}
	return defs, nil
}

// inModule finds the Op of Op <- [M] X. M defines it, or else inherits it from the only module that does.
func (b *binder) inModule(binding Binding) (*ir.Def, error) {
	name, module := binding.Name, binding.Module
	var modules, names []string
	var others []*ir.Def
	for _, f := range b.spec.Files {
		modules = append(modules, strings.TrimSuffix(filepath.Base(f.Name), ".tla"))
	}
	for _, d := range slices.Concat(b.spec.Constants, b.spec.Defs) {
		modules, names = append(modules, d.Module), append(names, d.Name)
		switch {
		case d.Name != name.Text:
		case d.Module == module.Text:
			return d, nil
		case !slices.ContainsFunc(others, func(o *ir.Def) bool { return o.At == d.At }):
			others = append(others, d)
		}
	}
	switch {
	case !slices.Contains(modules, module.Text):
		return nil, source.Errorf(module.At, "the specification has no module %s%s",
			module.Text, source.Suggest(module.Text, modules))
	case len(others) == 0:
		return nil, source.Errorf(name.At, "module %s does not define %s%s",
			module.Text, name.Text, source.Suggest(name.Text, names))
	case len(others) > 1:
		return nil, source.Errorf(module.At, "modules %s and %s both define %s; name one of them instead of %s",
			others[0].Module, others[1].Module, name.Text, module.Text)
	}
	return others[0], nil
}

func (b *binder) bind(binding Binding) ([]*ir.Def, error) {
	defs, err := b.targets(binding)
	if err != nil && binding.Value != nil && binding.Module.Text == "" {
		b.ignore(binding, err)
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	// As in TLC, a value replaces an operator with any number of parameters, so Action <- FALSE disables an action.
	if constant := cmp.Or(binding.Value, predefined(binding.By)); constant != nil && binding.Args == nil {
		for _, d := range defs {
			d.Body, d.Library = constant, false
		}
		return defs, nil
	}
	var by *ir.Def
	arity := len(binding.Args)
	if binding.Value == nil {
		if by, err = Lookup(b.spec, binding.By); err != nil {
			return nil, err
		}
		arity = len(by.Params)
	}
	if own := len(defs[0].Params) - defs[0].InstanceParams; own != arity {
		return nil, source.Errorf(binding.Name.At, "%s and its replacement have different numbers of parameters: %d and %d",
			binding.Name.Text, own, arity)
	}
	for _, d := range defs {
		params := d.Params[len(d.Params)-arity:]
		if by != nil {
			d.Body, err = forward(by, params, binding.By.At)
		} else {
			d.Body = b.point(d, params, binding)
		}
		if d.Library = false; err != nil {
			return nil, err
		}
	}
	return defs, nil
}

// predefined returns the value of TRUE, FALSE or BOOLEAN, and nil for any other name.
func predefined(n Name) ir.Expr {
	node := ir.Node{At: n.At}
	truth := func(b bool) ir.Expr { return &ir.Literal{Node: node, Value: b} }
	switch n.Text {
	case "TRUE", "FALSE":
		return truth(n.Text == "TRUE")
	case "BOOLEAN":
		return &ir.Builtin{Node: node, Op: ir.Set, Args: []ir.Expr{truth(false), truth(true)}}
	}
	return nil
}

// isUnboundedChoice reports whether e is CHOOSE x : P, which has no value unless the configuration gives it one.
func isUnboundedChoice(e ir.Expr) bool {
	b, ok := e.(*ir.Binder)
	return ok && b.Kind == ir.Choose && b.Bounds[0].Set == nil
}

// ignore accepts a value for a name that the specification does not have, as TLC does. It warns of it, unless it
// only declares a model value.
func (b *binder) ignore(binding Binding, cause error) {
	b.unknown = append(b.unknown, binding.Name)
	if e, ok := cause.(*source.Error); ok && binding.Text != binding.Name.Text {
		b.warnings = append(b.warnings, source.Errorf(e.Pos, "this value is not used: %s", e.Message))
	}
}

// forward returns the application of an operator to parameters.
func forward(to *ir.Def, params []*ir.Param, at source.Pos) (ir.Expr, error) {
	node := ir.Node{At: at}
	apply := &ir.Apply{Node: node, Def: to}
	for k, p := range params {
		if p.Arity != to.Params[k].Arity {
			return nil, source.Errorf(at, "parameter %d of %s has arity %d; expected %d",
				k+1, to.Name, to.Params[k].Arity, p.Arity)
		}
		ref := &ir.ParamRef{Node: node, Param: p}
		if p.Arity == 0 {
			apply.Args = append(apply.Args, ref)
			continue
		}
		lambda := &ir.Def{Name: ir.Lambda, Module: to.Module, At: at, Nested: true, Body: ref}
		for range p.Arity {
			arg := &ir.Param{Name: "_", At: at}
			lambda.Params, ref.Args = append(lambda.Params, arg), append(ref.Args, &ir.ParamRef{Node: node, Param: arg})
		}
		apply.Args = append(apply.Args, &ir.Operator{Node: node, Def: lambda})
	}
	return apply, nil
}

// point adds Op(args) = value to the body of an operator.
func (b *binder) point(d *ir.Def, params []*ir.Param, binding Binding) ir.Expr {
	node := ir.Node{At: binding.Name.At}
	if b.cases[d] == nil {
		b.cases[d] = &ir.Case{Node: node}
	}
	guard := &ir.Builtin{Node: node, Op: ir.And}
	for k, p := range params {
		operands := []ir.Expr{&ir.ParamRef{Node: node, Param: p}, binding.Args[k]}
		guard.Args = append(guard.Args, &ir.Builtin{Node: node, Op: ir.Eq, Args: operands})
	}
	c := b.cases[d]
	c.Guards, c.Values = append(c.Guards, guard), append(c.Values, binding.Value)
	return c
}

// circular returns an error if an override depends on the definition that it replaces. A constant operator has no
// definition that could be meant, so it becomes recursive.
func (b *binder) circular(defs []*ir.Def, binding Binding) error {
	for _, d := range defs {
		switch {
		case d.Recursive || !uses(d, map[*ir.Def]bool{})[d]:
		case len(d.Params) > 0 && slices.Contains(b.spec.Constants, d):
			for other := range uses(d, map[*ir.Def]bool{}) {
				other.Recursive = other.Recursive || uses(other, map[*ir.Def]bool{})[d]
			}
		default:
			return source.Errorf(binding.By.At, "%s cannot replace %s, because it is defined in terms of %[2]s; "+
				"use the original through an instance of its module, as I!%[2]s", binding.By.Text, binding.Name.Text)
		}
	}
	return nil
}

// uses adds the operators that evaluating d may apply to a set, and returns the set.
func uses(d *ir.Def, used map[*ir.Def]bool) map[*ir.Def]bool {
	if d.Body == nil || d.Library && library.Native(d.Module, d.Name) != nil {
		return used
	}
	var visit func(ir.Expr) bool
	visit = func(e ir.Expr) bool {
		var next *ir.Def
		switch e := e.(type) {
		case *ir.Let: // not all of its definitions are used
			ir.Walk(e.Body, visit)
			return false
		case *ir.Apply:
			next = e.Def
		case *ir.Operator:
			next = e.Def
		}
		if next != nil && !used[next] {
			used[next] = true
			uses(next, used)
		}
		return true
	}
	ir.Walk(d.Body, visit)
	return used
}
