package unbounded

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/smt"
)

// derivation reads a configuration against a module to which it is not bound.
type derivation struct {
	config  *config.Config
	problem smt.Problem
	result  *allsizes.Result
	levels  ir.Analysis
}

// nameOf returns the name by which the root module knows a definition without parameters, if e is one.
func (d *derivation) nameOf(e ir.Expr) (string, bool) {
	a, ok := e.(*ir.Apply)
	if !ok || len(a.Args) > 0 || a.Def.Body == nil {
		return "", false
	}
	name := a.Def.Prefix + a.Def.Name
	// A value for a name that an instance provides does not affect the uses inside the instantiated module.
	known := d.problem.Spec.Names[name]
	return name, known == a.Def || known != nil && known.Body == a.Def.Body && d.problem.Fixed[name] == nil
}

func operands(e ir.Expr, op ir.Op) []ir.Expr {
	if b, ok := e.(*ir.Builtin); ok && b.Op == op {
		return b.Args
	}
	return nil
}

func conjuncts(e ir.Expr) (all []ir.Expr) {
	for _, part := range operands(e, ir.And) {
		all = append(all, conjuncts(part)...)
	}
	if all == nil {
		return []ir.Expr{e}
	}
	return all
}

// behaviours finds the initial predicate and the next-state action. Leaving out fairness only adds behaviours.
func (d *derivation) behaviours() error {
	p, c := &d.problem, d.config
	p.Init, p.Next = c.Init.Text, c.Next.Text
	if c.Specification.Text != "" {
		def, err := config.Lookup(p.Spec, c.Specification)
		if err != nil {
			return err
		}
		var inits, nexts []ir.Expr
		if def.Body != nil {
			d.split(def.Body, &inits, &nexts)
		}
		named := len(inits) == 1 && len(nexts) == 1
		if named {
			p.Init, named = d.nameOf(inits[0])
		}
		if named {
			p.Next, named = d.nameOf(nexts[0])
		}
		if !named {
			return source.Errorf(c.Specification.At, "%s is not of the form Init /\\ [][Next]_vars, in which Init and "+
				"Next are names; use INIT and NEXT in the configuration", c.Specification.Text)
		}
	}
	d.result.Init, d.result.Next = p.Init, p.Next
	return nil
}

// split collects the state predicates of a specification, and the actions A of its conjuncts [][A]_v.
func (d *derivation) split(formula ir.Expr, inits, nexts *[]ir.Expr) {
	for _, e := range conjuncts(formula) {
		always := operands(e, ir.Always)
		a, applied := e.(*ir.Apply)
		switch {
		case d.levels.Level(e) <= ir.StateLevel:
			*inits = append(*inits, e)
		case always != nil && operands(always[0], ir.Square) != nil:
			*nexts = append(*nexts, operands(always[0], ir.Square)[0])
			d.subscript(operands(always[0], ir.Square)[1])
		case applied && len(a.Args) == 0 && a.Def.Body != nil && !a.Def.Recursive:
			d.split(a.Def.Body, inits, nexts)
		}
	}
}

// subscript notes the variables that [][A]_v leaves free in a stuttering step. A search does not change them either.
func (d *derivation) subscript(v ir.Expr) {
	reads := d.levels.Info(v).Reads.Indexes()
	for k, variable := range d.problem.Spec.Variables {
		if !slices.Contains(reads, k) {
			d.result.Assumptions = append(d.result.Assumptions, fmt.Sprintf(
				"Stuttering steps leave %s unchanged, although the subscript %s omits it.", variable.Name, v.Pos().Text()))
		}
	}
}

// invariants selects the lemmas, the intermediate steps and the goals.
func (d *derivation) invariants(req allsizes.Request) (err error) {
	p, r := &d.problem, d.result
	defined := func(name string) bool { return p.Spec.Names[name] != nil }
	if p.TypeOK = req.Type; p.TypeOK != smt.InferredTypes && !d.isPredicate(p.TypeOK) {
		return d.notAPredicate(p.TypeOK)
	}
	for _, n := range d.config.Invariants {
		if !slices.Contains(r.Properties, n.Text) {
			r.Properties = append(r.Properties, n.Text)
		}
	}
	lemmas, steps := req.Lemmas, req.Steps
	if req.Declared && lemmas == nil && defined("Inv") {
		lemmas = []string{"Inv"}
	}
	if req.Declared && req.Lemmas == nil && steps == nil && defined("Steps") {
		steps = []string{"Steps"}
	}
	if lemmas == nil {
		lemmas = r.Properties
		if d.isPredicate(allsizes.FoundInvariant) {
			lemmas = append(slices.Clone(lemmas), allsizes.FoundInvariant)
		}
	}
	if len(lemmas) == 0 {
		return &allsizes.RequestError{Message: "nothing to prove: the configuration has no INVARIANT; use --lemma NAME"}
	}
	if r.Lemmas, err = d.expand([]string{p.TypeOK}, lemmas); err != nil {
		return err
	}
	all, err := d.expand(slices.Clone(r.Lemmas), steps)
	if err != nil {
		return err
	}
	r.Steps = all[len(r.Lemmas):]
	p.Lemmas, p.Steps, p.Properties = r.Lemmas[1:], r.Steps, r.Properties
	for _, name := range r.Properties {
		if !slices.Contains(all, name) && !slices.Contains(r.Conjunctions, name) {
			p.Goals = append(p.Goals, name)
		}
	}
	return nil
}

// expand adds state predicates to a list, each once. In place of a conjunction of definitions it adds these.
func (d *derivation) expand(list, names []string) (_ []string, err error) {
	for _, name := range names {
		if slices.Contains(list, name) || slices.Contains(d.result.Conjunctions, name) {
			continue
		}
		if !d.isPredicate(name) {
			return nil, d.notAPredicate(name)
		}
		def := d.problem.Spec.Names[name]
		var parts []string
		for _, e := range conjuncts(def.Body) {
			part, ok := d.nameOf(e)
			if !ok {
				parts = nil
				break
			}
			parts = append(parts, part)
		}
		if parts == nil || def.Recursive || d.problem.Fixed[name] != nil {
			list = append(list, name)
			continue
		}
		d.result.Conjunctions = append(d.result.Conjunctions, name)
		if list, err = d.expand(list, parts); err != nil {
			return nil, err
		}
	}
	return list, nil
}

func (d *derivation) isPredicate(name string) bool {
	def := d.problem.Spec.Names[name]
	return def != nil && def.Body != nil && len(def.Params) == 0 && d.levels.Level(def.Body) <= ir.StateLevel
}

func (d *derivation) notAPredicate(name string) error {
	spec := d.problem.Spec
	if spec.Names[name] != nil {
		return &allsizes.RequestError{Message: name + " is not a state predicate without parameters"}
	}
	e := &allsizes.RequestError{Message: fmt.Sprintf("module %s does not define %s", spec.Name, name), Name: name}
	for known, def := range spec.Names {
		if def.Body != nil && !def.Library && len(def.Params) == 0 && d.levels.Level(def.Body) == ir.StateLevel {
			e.Known = append(e.Known, known)
		}
	}
	slices.Sort(e.Known)
	return e
}

// constants fixes the constants that select a variant of the protocol, and lists what else the configuration says.
func (d *derivation) constants() {
	c, r := d.config, d.result
	d.problem.Fixed = map[string]ir.Expr{}
	for k, b := range c.Constants {
		switch def := d.problem.Spec.Names[b.Name.Text]; {
		case b.Value != nil && config.Replaced(c.Constants, k):
		case def != nil && len(def.Params) == 0 && b.Module.Text == "" && d.isVariant(b.Value):
			d.problem.Fixed[b.Name.Text] = b.Value
			r.Fixed = append(r.Fixed, statement(b))
		default:
			r.Ignored = append(r.Ignored, statement(b))
		}
	}
	for _, n := range c.Constraints {
		r.Ignored = append(r.Ignored, "CONSTRAINT "+n.Text)
	}
	for _, n := range c.ActionConstraints {
		r.Ignored = append(r.Ignored, "ACTION_CONSTRAINT "+n.Text)
	}
	for _, n := range c.Properties {
		r.NotCovered = append(r.NotCovered, n.Text)
	}
}

// statement returns a binding as the configuration has it.
func statement(b config.Binding) string {
	switch {
	case b.Value == nil:
		return b.Name.Text + " <- " + b.Text
	case b.Args != nil:
		var args []string
		for _, a := range b.Args {
			args = append(args, a.Pos().Text())
		}
		return b.Name.Text + "(" + strings.Join(args, ", ") + ") = " + b.Text
	}
	return b.Name.Text + " = " + b.Text
}

// isVariant reports whether a value is a Boolean, or a string or model value that no other constant mentions. In
// Leader = n1 with Node = {n1, n2}, the leader is one of the nodes, and must not be made to differ from all of them.
func (d *derivation) isVariant(e ir.Expr) bool {
	literal, ok := e.(*ir.Literal)
	if !ok {
		return false
	}
	switch literal.Value.(type) {
	case bool:
		return true
	case string, ir.ModelValue:
		return d.mentions(literal.Value) == 1
	}
	return false
}

func (d *derivation) mentions(value any) (n int) {
	for k, b := range d.config.Constants {
		if b.Value == nil || config.Replaced(d.config.Constants, k) {
			continue
		}
		ir.Walk(b.Value, func(e ir.Expr) bool {
			if literal, ok := e.(*ir.Literal); ok && literal.Value == value {
				n++
			}
			return true
		})
	}
	return n
}
