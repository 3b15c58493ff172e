package tla

import (
	"cmp"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/temporal"
)

// builder makes the model of a module whose configuration is bound.
type builder struct {
	*Module
	*evaluator
	notes    reservation.Notes // for the ledger
	asserts  bool              // some module mentions Assert
	trusting bool              // see Options.trusting
	levels   ir.Analysis
	in       *machine.Interpretation
}

func (b *builder) build() (*machine.Model, error) {
	if err := b.assume(); err != nil {
		return nil, err
	}
	if err := b.sealInputs(inputsOf(b.Config.File.Name)); err != nil {
		return nil, err
	}
	spec, err := b.specification()
	if spec == nil {
		return &machine.Model{Name: b.Spec.Name}, err
	}
	b.in = &machine.Interpretation{
		Words: max(1, b.variables), Save: b.table.Save, Load: func(r io.Reader) error { return b.table.Load(r, b.Names) },
		Notes: b.notes, Asserts: b.asserts, ChecksAssertions: b.features.asserts, Prints: b.features.prints,
	}
	for _, w := range b.Warnings {
		b.in.Notes.Add(reservation.Method, w.Error())
	}
	for _, e := range spec.Initial {
		b.noteIfFalse(e, e.Pos())
	}
	b.init, b.next, b.in.Space = spec.Init, spec.Next, b.space
	if f := b.features; f.stateful || f.random {
		b.in.Space = func(machine.SpaceRequest) (*machine.Space, []*machine.Lemma, error) {
			at := source.Pos{File: b.Config.File}
			return nil, nil, source.Unsupported(at, "induction with TLCGet, TLCSet or random choices")
		}
	}
	model, err := b.behaviours(spec)
	if err != nil {
		return nil, err
	}
	if err := b.invariants(model); err != nil {
		return nil, err
	}
	if err := b.constraints(model); err != nil {
		return nil, err
	}
	if err := b.possible(model); err != nil {
		return nil, err
	}
	spec.InOrder = b.features.ordered && b.run.Inputs.Walks == 0 || b.run.Exit // an assumption may end the run
	b.in.Unrepeatable = spec.InOrder || b.levelled || b.features.ordered || b.features.random
	if err := b.properties(model, spec); err != nil {
		return nil, err
	}
	if spec.InOrder {
		b.order = &order{run: b.run, post: func() []tlafiles.Conclusion { return b.evaluatePost() }}
		b.order.impose(model, spec.Ordered)
		b.Doubts = append(b.Doubts, "evaluated by one worker, in TLC's order, because of TLCGet, TLCSet or POSTCONDITION")
	}
	return model, b.postconditions(model)
}

// assume checks that the constants are constant, and evaluates the assumptions.
func (b *builder) assume() error {
	for _, d := range b.Spec.Constants {
		if len(d.Params) == 0 && b.levels.Level(d.Body) != ir.ConstantLevel {
			return source.Errorf(d.Body.Pos(), "%s cannot replace the constant %s, because it depends on variables",
				d.Body.Pos().Text(), d.Name)
		}
	}
	for _, a := range b.Spec.Assumes {
		if level := b.levels.Level(a.Body); level != ir.ConstantLevel {
			return source.Errorf(a.Body.Pos(), "the assumption is %v; expected %v", level, ir.ConstantLevel)
		}
		holds, err := b.Truth(a.Body)
		if err != nil {
			return err
		}
		if !holds {
			return &machine.AssumptionError{Err: b.falseAssumption(a.Body)}
		}
	}
	return nil
}

// falseAssumption names the false part of an assumption, and the values of the constants in that part.
func (b *builder) falseAssumption(e ir.Expr) error {
	part, err := (&falsehood{ev: b.evaluator, predicate: e}).find()
	var values []string
	ir.Walk(part, func(e ir.Expr) bool {
		if a, ok := e.(*ir.Apply); ok && len(a.Args) == 0 && slices.Contains(b.Spec.Constants, a.Def) {
			v, failed := b.value(a, nil, nil)
			if text := a.Def.Name + " = " + v.Brief(); failed == nil && !slices.Contains(values, text) {
				values = append(values, text)
			}
		}
		return true
	})
	if values != nil {
		err.Message += " with " + strings.Join(values, ", ")
	}
	return err
}

// definition returns the operator that a statement names. It has no parameters, and at most the given level.
func (b *builder) definition(keyword string, n config.Name, most ir.Level) (*ir.Def, error) {
	d, err := config.Lookup(b.Spec, n)
	if err != nil {
		return nil, err
	}
	if len(d.Params) > 0 {
		return nil, source.Errorf(n.At, "%s has parameters; %s needs a definition without any", n.Text, keyword)
	}
	level := b.levels.Level(reference(d))
	if level <= most {
		return d, nil
	}
	e := source.Errorf(n.At, "%s is %v; %s needs %v", n.Text, level, keyword, most)
	switch {
	case keyword == "INVARIANT" && level == ir.TemporalLevel:
		e.Message += "; list it under PROPERTY"
	case keyword == "INVARIANT":
		e.Message += fmt.Sprintf("; list a definition of [][%s]_vars under PROPERTY", n.Text)
	case keyword == "CONSTRAINT" && level == ir.ActionLevel:
		e.Message += "; list it under ACTION_CONSTRAINT"
	case keyword == "INIT" && level == ir.TemporalLevel:
		e.Message += "; use SPECIFICATION"
	}
	return nil, e
}

func reference(d *ir.Def) ir.Expr { return &ir.Apply{Node: ir.Node{At: d.At}, Def: d} }

// expression is like definition, but returns a reference to the operator.
func (b *builder) expression(keyword string, n config.Name, most ir.Level) (ir.Expr, error) {
	d, err := b.definition(keyword, n, most)
	if err != nil {
		return nil, err
	}
	switch keyword {
	case "INIT", "NEXT", "CONSTRAINT", "ACTION_CONSTRAINT":
		b.noteIfFalse(reference(d), d.At)
	}
	return reference(d), nil
}

// noteIfFalse sets Trivial if a formula that restricts the behaviours is constantly false.
func (b *builder) noteIfFalse(e ir.Expr, at source.Pos) {
	if effects := library.Analysis(); b.Trivial != nil || !effects.Info(e).Constant() {
		return
	}
	if holds, err := b.Truth(e); err == nil && !holds { // the search reports an error
		b.Trivial = source.Errorf(at, "the specification is trivial, because %s is always false", at.Text())
	}
}

// specification returns the behaviours that the configuration selects, or nil if there are only assumptions.
func (b *builder) specification() (spec *temporal.Spec, err error) {
	c := b.Config
	switch start := (source.Pos{File: c.File}); {
	case c.Specification.Text != "" && c.Init.Text+c.Next.Text != "":
		return nil, source.Errorf(c.Specification.At, "SPECIFICATION cannot be combined with INIT or NEXT")
	case c.Specification.Text != "":
		d, err := b.definition("SPECIFICATION", c.Specification, ir.TemporalLevel)
		if err != nil {
			return nil, err
		}
		return temporal.Split(d, b.evaluator)
	case c.Init.Text != "" && c.Next.Text == "":
		return nil, source.Errorf(c.Init.At, "the configuration has INIT but no NEXT")
	case c.Init.Text == "" && c.Next.Text != "":
		return nil, source.Errorf(c.Next.At, "the configuration has NEXT but no INIT")
	case c.Init.Text == "" && b.variables+len(c.Invariants)+len(c.Properties) > 0:
		return nil, source.Errorf(start, "the configuration selects no behaviours; add SPECIFICATION, or INIT and NEXT")
	case c.Init.Text == "":
		return nil, nil
	}
	spec = new(temporal.Spec)
	if spec.Init, err = b.expression("INIT", c.Init, ir.StateLevel); err != nil {
		return nil, err
	}
	if spec.Next, err = b.expression("NEXT", c.Next, ir.ActionLevel); err != nil {
		return nil, err
	}
	return spec, nil
}

// behaviours returns the model with its initial states, its actions and their reductions.
func (b *builder) behaviours(spec *temporal.Spec) (*machine.Model, error) {
	init, err := b.Program.CompileInit(spec.Init)
	if err != nil {
		return nil, err
	}
	actions, err := b.Program.CompileNext(spec.Next)
	if err != nil {
		return nil, err
	}
	reductions, err := b.reductions(spec.Next, actions)
	if err != nil {
		return nil, err
	}
	ev := b.evaluator
	shown, err := b.display()
	if err != nil {
		return nil, err
	}
	shown.nodes = sync.OnceValue(func() *nodes { return guessNodes(ev, init, shown.variables, b.Config.Strings) })
	once := b.features.stateful && b.features.ordered
	b.in.NewSession = func() machine.Session {
		s := session{ev: ev, actions: actions, reductions: reductions}
		return &narrator{session: s, nodes: shown.nodes, owner: b.ownerOf, once: once}
	}
	b.in.Nodes = func() []string { return shown.nodes().names() }
	b.in.NodesAmong = func(args []any) []string { return shown.nodes().among(args) }
	var names []string
	for _, a := range actions {
		names = append(names, unique(a.Name, names))
		if b.Places[names[len(names)-1]] = (tlafiles.Place{Name: a.At, Body: a.At}); a.Def != nil {
			b.Places[names[len(names)-1]] = placeOf(a.Def)
		}
	}
	model := b.in.NewModel(shown.variables, names, shown.state, shown.variable)
	model.Name, model.Init, model.AllowDeadlock = b.Spec.Name, ev.initial(init), !b.Config.CheckDeadlock
	b.findEndings(actions)
	b.findTimers(actions, model)
	return model, nil
}

// unique returns a name that is not taken. Local definitions of different modules may have the same name.
func unique(name string, taken []string) string {
	free := name
	for n := 2; slices.Contains(taken, free); n++ {
		free = fmt.Sprintf("%s_%d", name, n)
	}
	return free
}

func (ev *evaluator) initial(init *eval.Init) iter.Seq[unsafe.Pointer] {
	return func(yield func(unsafe.Pointer) bool) {
		hashes, f := make([]uint64, max(1, ev.variables)), ev.frame()
		fail(f.Initial(init, func(s eval.State) bool {
			for k, v := range s {
				hashes[k] = v.Hash()
			}
			if ev.levelled {
				hashes[len(s)] = ev.level(1)
			}
			return yield(unsafe.Pointer(&hashes[0]))
		}))
		ev.frames.Put(f)
	}
}

func (b *builder) invariants(model *machine.Model) error {
	ev := b.evaluator
	for _, n := range b.Config.Invariants {
		e, err := b.expression("INVARIANT", n, ir.StateLevel)
		if err != nil {
			return err
		}
		holds, err := ev.State(e)
		if err != nil {
			return err
		}
		check := func(s unsafe.Pointer) error {
			if holds(s) {
				return nil
			}
			return ev.Explain(e, s, nil)
		}
		model.Properties = append(model.Properties, &machine.Property{Name: n.Text, State: check})
	}
	return nil
}

func (b *builder) constraints(model *machine.Model) error {
	for _, n := range b.Config.Constraints {
		e, err := b.expression("CONSTRAINT", n, ir.StateLevel)
		if err != nil {
			return err
		}
		holds, err := b.State(e)
		if err != nil {
			return err
		}
		model.Constraints = append(model.Constraints, machine.Constraint{Name: n.Text, Holds: holds})
	}
	for _, n := range b.Config.ActionConstraints {
		e, err := b.expression("ACTION_CONSTRAINT", n, ir.ActionLevel)
		if err != nil {
			return err
		}
		holds, err := b.Step(e)
		if err != nil {
			return err
		}
		b.in.StepConstraints = append(b.in.StepConstraints, machine.StepConstraint{Name: n.Text, Holds: holds})
	}
	return nil
}

func (b *builder) properties(model *machine.Model, spec *temporal.Spec) error {
	var defs []*ir.Def
	for _, n := range b.Config.Properties {
		d, err := b.definition("PROPERTY", n, ir.TemporalLevel)
		if err != nil {
			return err
		}
		if b.levels.Level(reference(d)) == ir.StateLevel {
			onlyInitial := source.Errorf(n.At, "PROPERTY %s is not temporal, so it is checked only in the initial states; "+
				"to check it in all states, list it under INVARIANT", n.Text)
			if !b.trusting {
				onlyInitial.Message += "; for the initial states alone, list a definition of Init => " + n.Text + " there"
				b.Unjustified = cmp.Or(b.Unjustified, error(&tlafiles.DoubtError{Err: onlyInitial}))
			} else {
				b.in.Notes.Add(reservation.Method, onlyInitial.Message)
			}
		}
		defs = append(defs, d)
	}
	notes, err := spec.Add(model, defs, b.evaluator)
	b.in.Notes.Add(reservation.Assumption, notes...)
	var names []string
	for _, p := range model.Properties { // one definition may be both an INVARIANT and a PROPERTY
		p.Name = unique(p.Name, names)
		names = append(names, p.Name)
	}
	return err
}

func placeOf(d *ir.Def) tlafiles.Place {
	if d.Body == nil {
		return tlafiles.Place{Name: d.At, Body: d.At}
	}
	return tlafiles.Place{Name: d.At, Body: d.Body.Pos()}
}
