package lockstep

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// prefix begins the name of the definition that gives the value of a field: GoRole is that of Role.
const prefix = "Go"

// conversionModule extends the model's module with the declared definitions of its fields.
const conversionModule = "GoFields"

// Module is a model's TLA+ module at some constants, with the conversion of its states.
type Module struct {
	Model *machine.Model // the module as the engine runs it
	// TypeInvariant returns the name of the definition that gives the variables their types, or "".
	TypeInvariant func() string

	names     *value.Names
	next      ir.Expr
	spec      *ir.Spec
	program   *eval.Program
	context   *eval.Context
	initial   []eval.State
	actions   []*eval.Action
	operators map[string][]string // of the model's actions, where their names differ
}

// ConversionError reports that a module's state cannot be converted, as when an edit has renamed a variable.
type ConversionError struct{ Err error }

func (e *ConversionError) Error() string {
	cause, _, _ := strings.Cut(e.Err.Error(), "\n")
	return fmt.Sprintf("the module's state cannot be converted to the Go model's (%s); %s", cause, Advice)
}

// Advice says how to replace the conversion of a field.
const Advice = "if the module stores a field X of the Go state in another form, define `" + prefix +
	"X == ...` in it, with the value that X has in Go"

// relation is implemented by a loaded module.
type relation interface {
	Relation() (spec *ir.Spec, init, next ir.Expr)
	TypeInvariant() string
}

// loadedModule is a module that has a next-state relation.
type loadedModule struct {
	relation
	model *machine.Model
}

// Load loads the module that an entry declares. A module's own definition of a field replaces the declared one.
func Load(load tlafiles.Loader, e *catalog.Entry, c catalog.Constants) (*Module, error) {
	return LoadExtending(load, e, c, "")
}

// LoadExtending is Load with the definitions of a further module among the entry's files, unless its name is empty.
func LoadExtending(load tlafiles.Loader, e *catalog.Entry, c catalog.Constants, further string) (*Module, error) {
	plain, err := relationOf(mirror.Load(load, e, c))
	if err != nil {
		return nil, err
	}
	declared, _ := e.Module().For(c, nil)
	spec, _, _ := plain.Relation()
	var text strings.Builder
	fmt.Fprintf(&text, "---- MODULE %s ----\nEXTENDS %s, Integers, Sequences, TLC\n%s\n",
		conversionModule, strings.TrimSuffix(declared.Module+", "+further, ", "), declared.Definitions)
	for _, name := range slices.Sorted(maps.Keys(declared.Fields)) {
		if definition(spec, prefix+name) == nil {
			fmt.Fprintf(&text, "%s%s ==\n%s\n", prefix, name, declared.Fields[name])
		}
	}
	extended, err := relationOf(mirror.LoadExtension(load, e, c, conversionModule, text.String()+"====\n"))
	if err != nil {
		return nil, &ConversionError{err}
	}
	return compile(extended, declared.Actions)
}

// Of returns a loaded module, with only its own definitions of fields. See mirror.Options.Actions for operators.
func Of(loaded *catalog.Entry, operators map[string][]string) (*Module, error) {
	r, err := relationOf(loaded, nil)
	if err != nil {
		return nil, err
	}
	return compile(r, operators)
}

// relationOf takes the results of a loader.
func relationOf(loaded *catalog.Entry, err error) (*loadedModule, error) {
	if err != nil {
		return nil, err
	}
	model, err := loaded.New(catalog.Constants{})
	if err != nil {
		return nil, err
	}
	if holder, ok := model.(interface{ Module() any }); ok && model.Untyped().Init != nil {
		return &loadedModule{holder.Module().(relation), model.Untyped()}, nil
	}
	return nil, fmt.Errorf("module %s has no next-state relation", loaded.Name)
}

func compile(r *loadedModule, operators map[string][]string) (*Module, error) {
	spec, init, next := r.Relation()
	names := value.NewNames(spec.Strings)
	program := eval.New(spec, eval.Options{Names: names, Table: value.NewTable(), Lenient: true})
	m := &Module{
		Model: r.model, TypeInvariant: r.TypeInvariant, names: names, next: next,
		spec: spec, program: program, context: program.NewContext(), operators: operators,
	}
	initial, err := program.CompileInit(init)
	if err != nil {
		return nil, err
	}
	if m.actions, err = program.CompileNext(next); err != nil {
		return nil, err
	}
	return m, m.context.Initial(initial, func(s eval.State) bool {
		m.initial = append(m.initial, slices.Clone(s))
		return true
	})
}

// definition returns the state function of a name, in any letter case, or nil. That of an instance comes last.
func definition(spec *ir.Spec, name string) (found *ir.Def) {
	var levels ir.Analysis
	for _, d := range spec.Defs {
		if !strings.EqualFold(d.Name, name) || len(d.Params) > 0 || d.Body == nil {
			continue
		}
		if levels.Def(d).Level <= ir.StateLevel && (found == nil || d.Prefix == "") {
			found = d
		}
	}
	return found
}

// source computes a value from a state of the module.
type source func(eval.State) (value.Value, error)

// defined returns the source of a definition, or nil if there is none.
func (m *Module) defined(name string) source {
	d := definition(m.spec, name)
	if d == nil {
		return nil
	}
	compiled, compileErr := m.program.Compile(d.Body)
	return func(s eval.State) (value.Value, error) {
		if compileErr != nil {
			return value.Value{}, compileErr
		}
		v, err := m.context.Value(compiled, s, nil)
		if err == nil {
			err = value.Try(func() { v = v.Norm() })
		}
		return v, err
	}
}

// Converts reports whether the module has a definition for a field of the model.
func (m *Module) Converts(field string) bool { return definition(m.spec, prefix+field) != nil }

// field returns the source of a field of the model: its definition, or else the variable of its name, or else nil.
func (m *Module) field(name string) source {
	if defined := m.defined(prefix + name); defined != nil {
		return defined
	}
	if v := m.variable(name); v != nil {
		return func(s eval.State) (value.Value, error) { return s[v.Index], nil }
	}
	return nil
}

// variable returns the variable of a name, in any letter case, or nil.
func (m *Module) variable(name string) *ir.Var {
	for _, v := range m.spec.Variables {
		if strings.EqualFold(v.Name, name) {
			return v
		}
	}
	return nil
}

// actionsFor splits Next into the actions that are named like one of the model, which are tried first, and the rest.
func (m *Module) actionsFor(action string) (own, others []*eval.Action) {
	names := append(slices.Clip(m.operators[action]), action)
	for _, a := range m.actions {
		if slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(a.Name, name) }) {
			own = append(own, a)
		} else {
			others = append(others, a)
		}
	}
	return own, others
}

// successors returns the distinct other states to which the actions lead.
func (m *Module) successors(from []eval.State, actions []*eval.Action) (all []eval.State, _ error) {
	for _, state := range from {
		for _, a := range actions {
			steps, err := m.context.Successors(a, state)
			if err != nil {
				return nil, err
			}
			for _, s := range steps {
				next := slices.Clone(state)
				for _, c := range s.Changes {
					next[c.Var] = c.Value
				}
				same := func(other eval.State) bool { return slices.EqualFunc(next, other, value.Same) }
				if !same(state) && !slices.ContainsFunc(all, same) {
					all = append(all, next)
				}
			}
		}
	}
	return all, nil
}
