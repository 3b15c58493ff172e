package tla

// This file finds out which of TLC's run-time features a specification uses, and gives it its inputs.

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
)

// randomSamples is the number of ways in which a simulation makes the random choices in a state at a level.
const randomSamples = 8

// features lists what the definitions that a configuration names may evaluate.
type features struct {
	level    bool // TLCGet("level") in a state
	random   bool
	ordered  bool // something whose result depends on the order of the search
	stateful bool // any TLCGet or TLCSet in a state
	settings bool // TLCGet("config")
	describe bool // TLCGet("spec")
	env      bool
	reads    bool
	asserts  bool     // an Assert in a state or a step
	prints   bool     // a Print or PrintT there
	sampled  ir.Expr  // a random choice in a state or a step, as opposed to one that defines a constant
	strings  []string // the literals, and the names of fields
	roots    []ir.Expr
	refused  error
}

// definitionOf returns the operator that e applies or passes on, or nil.
func definitionOf(e ir.Expr) *ir.Def {
	switch e := e.(type) {
	case *ir.Apply:
		return e.Def
	case *ir.Operator:
		return e.Def
	}
	return nil
}

func nativeOf(e ir.Expr) (*ir.Def, *library.Operator) {
	d := definitionOf(e)
	if d == nil || !d.Library {
		return nil, nil
	}
	return d, library.Native(d.Module, d.Name)
}

// keyOf returns the first argument of an application, if it is a string literal.
func keyOf(e ir.Expr) string {
	if a, ok := e.(*ir.Apply); ok && len(a.Args) > 0 {
		if literal, ok := a.Args[0].(*ir.Literal); ok {
			key, _ := literal.Value.(string)
			return key
		}
	}
	return ""
}

func featuresOf(spec *ir.Spec, c *config.Config) *features {
	f := &features{ordered: len(c.Postconditions) > 0, strings: slices.Clone(c.Strings)}
	named := func(names []config.Name, searched bool) {
		for _, n := range names {
			if d := spec.Names[n.Text]; d != nil {
				f.add(reference(d), searched)
			}
		}
	}
	named(slices.Concat([]config.Name{c.Specification, c.Init, c.Next, c.View},
		c.Invariants, c.Properties, c.Constraints, c.ActionConstraints, c.Possible), true)
	named(append([]config.Name{c.Symmetry}, c.Postconditions...), false)
	for _, a := range spec.Assumes {
		f.add(a.Body, false)
	}
	if f.env && f.refused == nil {
		f.refused = checkEnvironment(f.roots)
	}
	return f
}

func (f *features) add(root ir.Expr, searched bool) {
	if f.roots = append(f.roots, root); searched {
		f.findSample(root)
	}
	ir.Reach(root, func(e ir.Expr) bool {
		if literal, ok := e.(*ir.Literal); ok {
			if text, ok := literal.Value.(string); ok {
				f.strings = append(f.strings, text)
			}
		}
		d, op := nativeOf(e)
		if d != nil && d.Name == "TLCCache" {
			ir.Reach(e, func(part ir.Expr) bool {
				if d, _ := nativeOf(part); d != nil && d.Name == "TLCSet" {
					f.refused = source.Unsupported(e.Pos(), "TLCSet inside TLCCache")
				}
				return true
			})
		}
		if op == nil {
			return true
		}
		key := keyOf(e)
		f.asserts = f.asserts || searched && d.Name == "Assert"
		f.prints = f.prints || searched && op.Effect && d.Name != "Assert"
		f.random, f.reads, f.env = f.random || op.Random, f.reads || op.Reads, f.env || d.Name == "IOEnv"
		f.settings = f.settings || op.Stateful && key == "config"
		f.describe = f.describe || op.Stateful && key == "spec"
		if op.Stateful && searched {
			f.stateful = true
			f.level = f.level || key == "level"
			f.ordered = f.ordered || d.Name == "TLCSet" || slices.Contains(library.Counters, key)
		}
		return true
	})
}

// findSample sets sampled. A constant that is drawn at random only chooses the instance, which is searched in full.
func (f *features) findSample(root ir.Expr) {
	var levels ir.Analysis
	ir.Reach(root, func(e ir.Expr) bool {
		if _, op := nativeOf(e); op != nil && op.Random {
			f.sampled = e
		}
		d := definitionOf(e)
		isConstant := d != nil && len(d.Params) == 0 && !d.Nested && levels.Def(d).Level == ir.ConstantLevel
		return !isConstant
	})
}

// declarations returns the fields of TLCGet("spec") that do not depend on how TLC splits formulas.
func declarations(spec *ir.Spec, c *config.Config) map[string][]library.Declaration {
	all := map[string][]library.Declaration{"variables": nil}
	add := func(field, name string, at source.Pos) {
		all[field] = append(all[field], library.Declaration{Name: name, At: tlafiles.LocationOf(at)})
	}
	for _, v := range spec.Variables {
		add("variables", v.Name, v.At)
	}
	named := map[string][]config.Name{"constraints": c.Constraints, "actionconstraints": c.ActionConstraints}
	if len(c.Properties) == 0 { // parts of which TLC takes for invariants
		named["invariants"] = c.Invariants
	}
	for field, names := range named {
		all[field] = nil
		for _, n := range names {
			if d := spec.Names[n.Text]; d != nil { // or else the configuration is refused
				at := placeOf(d).Body
				if field != "invariants" && at.File == d.At.File {
					at.Start = d.At.Start
				}
				add(field, n.Text, at)
			}
		}
	}
	return all
}

// inputs returns those that are stored, or else those of this process. Of the environment, a specification sees only
// the variables that it names, so that evidence holds no others.
func (f *features) inputs(opts Options) (*library.Inputs, error) {
	in := &library.Inputs{Files: map[string]string{}, Env: map[string]string{}, Failed: map[string]error{}}
	if f.refused != nil {
		return nil, f.refused
	}
	if opts.stored != nil {
		in.Read = func(string) (string, error) { return "", fmt.Errorf("it is not in %s", opts.stored.Name) }
		if err := json.Unmarshal([]byte(opts.stored.Text), in); err != nil {
			return nil, source.Errorf(source.Pos{File: opts.stored}, "%v", err)
		}
		return in, nil
	}
	if f.random || f.settings {
		in.Seed = opts.Seed
	}
	if f.random || f.settings || f.ordered {
		in.Walks, in.Depth = opts.Walks, opts.Depth
	}
	in.Read = func(path string) (string, error) {
		if opts.open == nil {
			return "", os.ErrNotExist
		}
		file, err := opts.open(path)
		if err != nil {
			return "", err
		}
		if !utf8.ValidString(file.Text) {
			return "", fmt.Errorf("%s is not UTF-8", path)
		}
		return file.Text, nil
	}
	for _, name := range f.strings {
		if text, set := os.LookupEnv(name); set && f.env && opts.environment {
			in.Env[name] = text
		}
	}
	return in, nil
}

// readFiles evaluates the constant expressions that read files, so that all inputs are known before the search.
// An error is reported when, and if, the search evaluates the expression.
func (b *builder) readFiles() {
	reads := func(e ir.Expr) (found bool) {
		ir.Reach(e, func(e ir.Expr) bool {
			_, op := nativeOf(e)
			found = found || op != nil && op.Reads
			return !found
		})
		return found
	}
	levels, done := library.Analysis(), map[ir.Expr]bool{}
	for _, root := range b.features.roots {
		ir.Reach(root, func(e ir.Expr) bool {
			a, applies := e.(*ir.Apply)
			if done[e] || !applies || a.Def.Nested || !levels.Info(e).Constant() {
				return !done[e]
			}
			if done[e] = true; reads(e) {
				_, _ = b.value(e, nil, nil)
			}
			return false
		})
	}
}

// sealInputs ends the reading of inputs, and stores them in the module if there are any.
func (b *builder) sealInputs(name string) error {
	if b.features.reads {
		b.readFiles()
	}
	in := b.run.Inputs
	in.Read, b.run.Phase = nil, library.Unordered
	if b.features.random {
		b.Doubts = append(b.Doubts,
			fmt.Sprintf("the specification makes random choices; only those of seed %d were checked", in.Seed))
	}
	text, err := json.MarshalIndent(in, "", " ")
	if string(text) != "{}" {
		b.Inputs = &source.File{Name: name, Text: string(text) + "\n"}
	}
	return err
}
