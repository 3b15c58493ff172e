package unbounded

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/smt"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// cover records in r whether the proof of a module as it is written covers the configured instance.
//
// The instance differs from the module in the values of its constants, and in the definitions that it overrides. If
// the proof depends on such a definition, it is repeated with the overrides. Those that only bound Nat, Int and Seq
// need no proof if a search of the instance finishes. The premises of the last proof are then evaluated on the
// constants. Loading the module has done the same for its ASSUME statements.
func cover(
	ctx context.Context, m *tla.Module, req allsizes.Request, opts smt.Options, spec *ir.Spec, proof *smt.Result,
	r *allsizes.Result,
) error {
	changed, err := overridden(m)
	if err != nil {
		return err
	}
	list, onlyBounds := changed.overrides(m.Config, r)
	if list != nil && onlyBounds && (searcher{module: m, req: req}).confirms(ctx, r) {
		r.Searched = list
	} else if r.Overrides = list; list != nil {
		var fault string
		if proof, fault, err = repeat(ctx, changed.spec, changed.replaced, m, req, opts); err != nil {
			return err
		}
		if spec = changed.spec; fault != "" {
			r.Uncovered = []string{"with " + strings.Join(r.Overrides, " and ") + ", " + fault}
			return nil
		}
	}
	fit := proof.Premises.Test(&instance{Module: m, unbound: spec, context: m.Program.NewContext()})
	r.Uncovered, r.Renamed = fit.Broken, fit.Renamed
	return nil
}

// A variant is a module with the definitions that the configuration replaces. Its declared constants have no values.
type variant struct {
	spec     *ir.Spec
	replaced map[*ir.Def]bool
	infinite map[*ir.Def]bool // Nat, Int and Seq, which no longer look like those of the standard modules
}

func overridden(m *tla.Module) (*variant, error) {
	spec, err := unbound(m)
	if err != nil {
		return nil, err
	}
	v := &variant{spec: spec, replaced: map[*ir.Def]bool{}, infinite: map[*ir.Def]bool{}}
	written := map[*ir.Def]ir.Expr{}
	for _, d := range spec.Defs {
		written[d] = d.Body
	}
	for _, d := range spec.Names {
		written[d] = d.Body
	}
	for d := range written {
		v.infinite[d] = isInfinite(d)
	}
	if _, err := m.Config.Bind(spec); err != nil {
		return nil, err
	}
	for _, d := range spec.Constants {
		d.Body = nil
	}
	for d, body := range written {
		v.replaced[d] = d.Body != body
	}
	return v, nil
}

// overrides returns the statements that replace a definition on which a proof depends, unless it has fixed that value.
// It also reports whether all of them replace the infinite sets of the standard modules.
func (v *variant) overrides(c *config.Config, r *allsizes.Result) (list []string, onlyBounds bool) {
	spec, onlyBounds := v.spec, true
	roots := &ir.Builtin{Op: ir.And}
	for _, a := range spec.Assumes {
		roots.Args = append(roots.Args, a.Body)
	}
	behaviours := []string{c.Specification.Text, r.Init, r.Next}
	for _, name := range slices.Concat(behaviours, r.Properties, r.Lemmas, r.Steps, r.Conjunctions, r.ActionProperties) {
		if d := spec.Names[name]; d != nil {
			roots.Args = append(roots.Args, &ir.Apply{Def: d})
		}
	}
	ir.Reach(roots, func(e ir.Expr) bool {
		var d *ir.Def
		switch e := e.(type) {
		case *ir.Apply:
			d = e.Def
		case *ir.Operator:
			d = e.Def
		}
		if !v.replaced[d] {
			return true
		}
		for k, b := range c.Constants {
			text, name := statement(b), b.Name.Text
			fixed := spec.Names[name] == d && slices.Contains(r.Fixed, text)
			unused := b.Value != nil && config.Replaced(c.Constants, k)
			// This includes every binding that can affect d: Op, I!Op and Op in a module all end in the name of d.
			named := name == d.Name || strings.HasSuffix(name, "!"+d.Name)
			if !named || fixed || unused {
				continue
			}
			onlyBounds = onlyBounds && v.infinite[d]
			if !slices.Contains(list, text) {
				list = append(list, text)
			}
		}
		return true
	})
	return list, onlyBounds
}

// isInfinite reports whether d is Nat, Int or Seq of a standard module.
func isInfinite(d *ir.Def) bool {
	return slices.Contains([]string{"Naturals!Nat", "Integers!Int", "Sequences!Seq"}, d.Module+"!"+d.Name) && d.Library
}

// repeat runs a proof on the module with its overrides, or says why that fails.
func repeat(
	ctx context.Context, spec *ir.Spec, replaced map[*ir.Def]bool, m *tla.Module, req allsizes.Request, opts smt.Options,
) (proof *smt.Result, fault string, err error) {
	opts.StopAtFailure = true
	if opts.Dir, err = below(opts.Dir, "overrides"); err != nil {
		return nil, "", err
	}
	problem, _, err := deriveFrom(spec, m.Config, req)
	problem.Bounds = replaced
	n, _ := readNotes(m) // the first proof has read them
	n.apply(&problem)
	if err == nil {
		proof, err = smt.Prove(ctx, problem, opts)
	}
	_, refused := errors.AsType[*source.Error](err)
	if _, unfit := errors.AsType[*allsizes.RequestError](err); refused || unfit {
		return nil, fmt.Sprintf("the module cannot be translated (%v)", err), nil
	} else if err != nil {
		return nil, "", err
	}
	if proof.Consistent == smt.Refuted {
		return nil, "there is no initial state", nil
	}
	if n.history != "" {
		if _, err := smt.AddsOnlyHistory(problem, n.history); err != nil {
			return nil, err.Error(), nil
		}
	}
	for _, o := range slices.Concat(proof.Obligations, proof.Evaluations) {
		if o.Status != smt.Proved {
			return nil, fmt.Sprintf("the obligation %q is %s", obligation(o).Statement(), o.Status), nil
		}
	}
	return proof, "", nil
}

// below creates a subdirectory for queries, if these are saved.
func below(dir, name string) (string, error) {
	if dir == "" {
		return "", nil
	}
	dir = filepath.Join(dir, name)
	return dir, os.MkdirAll(dir, 0o777)
}

// examine records in r whether the constraints and the view can be evaluated in the configured instance, which the
// proof covers. It also tests that Init does not rule this instance out.
func examine(
	ctx context.Context, m *tla.Module, problem smt.Problem, opts smt.Options, r *allsizes.Result,
) (err error) {
	c := m.Config
	problem.Spec, problem.Fixed = m.Spec, nil
	lookup := func(names ...config.Name) (defs []*ir.Def) {
		for _, n := range names {
			if n.Text != "" {
				d, failed := config.Lookup(m.Spec, n)
				defs, err = append(defs, d), cmp.Or(err, failed)
			}
		}
		return defs
	}
	extras := smt.Extras{
		Constraints: lookup(c.Constraints...), ActionConstraints: lookup(c.ActionConstraints...), View: lookup(c.View),
	}
	if err != nil {
		return err
	}
	if opts.Dir, err = below(opts.Dir, "instance"); err != nil {
		return err
	}
	found, err := smt.Examine(ctx, problem, extras, opts)
	if err != nil {
		return err
	}
	if found.Consistent == smt.Refuted {
		r.Uncovered = []string{"it has no initial state"}
	}
	for _, o := range found.Evaluations {
		if o.Status == smt.Unknown {
			r.Unexamined = append(r.Unexamined, o.Lemma)
		} else if r.Undefined() == nil {
			r.Evaluations = append(r.Evaluations, obligation(o))
		}
	}
	for _, name := range r.NotCovered {
		r.Unexamined = append(r.Unexamined, "PROPERTY "+name)
	}
	return nil
}

// instance implements smt.Instance.
type instance struct {
	*tla.Module
	unbound *ir.Spec // the same files, whose definitions are in the same order
	context *eval.Context
}

func (in *instance) Constant(d *ir.Def) (value.Value, error) {
	all := slices.Concat(in.Spec.Constants, in.Spec.Defs)
	k := slices.Index(slices.Concat(in.unbound.Constants, in.unbound.Defs), d)
	if k < 0 || k >= len(all) || all[k].Name != d.Name || all[k].Prefix != d.Prefix {
		return value.Value{}, errors.New("the configured module does not define it")
	}
	e := &ir.Apply{Node: ir.Node{At: d.At}, Def: all[k]}
	if new(ir.Analysis).Level(e) != ir.ConstantLevel {
		return value.Value{}, errors.New("it depends on variables")
	}
	return in.Literal(e)
}

func (in *instance) Literal(e ir.Expr) (value.Value, error) {
	compiled, err := in.Program.Compile(e)
	if err != nil {
		return value.Value{}, err
	}
	return in.context.Value(compiled, nil, nil)
}
