package lockstep

// This file compares invariants in states in which the model's is false. In the reachable states of a correct model
// both are true, whatever the module's says.

import (
	"context"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"time"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

const (
	baseSteps   = 300 // of the walks whose states are changed
	tries       = 600 // states to change, for each govalue.Reach
	mostChanges = 6   // of one state
	// patience ends the changes if the model's invariant hangs, as one may that follows a cycle of links between nodes.
	patience = 5 * time.Second
)

// Claim is an invariant that both sides have, with what is known of it.
type Claim struct {
	Name      string
	BothFalse int            // the number of states in which both sides are false
	Weaker    *mirror.Weaker // a state in which only the model's is false, or nil
}

// Violation is the last state of a bug's counterexample.
type Violation struct {
	Bug   string
	State unsafe.Pointer
}

// base is a reachable state of both sides.
type base struct {
	ours   string
	theirs eval.State
}

type falsifier struct {
	model   *machine.Model
	matcher *matcher
	claims  []*twin
	typeOK  source // or nil
	hung    bool
}

// twin is a claim whose truth in the module depends only on the fields of the model.
type twin struct {
	*Claim
	ours   *machine.Property
	theirs source
}

// Falsify adds to the claims what the violations show, and reachable states with changed fields. It adds nothing if the
// two sides store their states differently.
func Falsify(ctx context.Context, model *machine.Model, module *Module, claims []*Claim, violations []Violation) {
	var bases []base
	r, err := Run(ctx, model, module, Options{Steps: baseSteps, visit: func(b base) { bases = append(bases, b) }})
	if err != nil || r.Mismatch != nil {
		return
	}
	_ = limit.Call(func() { // what was found before a failure still counts
		w, _ := newWalker(model, Options{}) // Run has made the same
		f := &falsifier{model: mirror.WithLinks(model), matcher: newMatcher(model, nil, module)}
		f.typeOK = module.defined(module.TypeInvariant())
		states := f.learn(w.machine, bases, claims)
		for _, v := range violations {
			f.compare(v.State, bases[0].theirs, mirror.Weaker{Bug: v.Bug, Certain: true})
		}
		random := rand.New(rand.NewPCG(1, 2))
		variations := govalue.Vary(model, states, random)
		for _, reach := range []govalue.Reach{govalue.Seen, govalue.Above, govalue.Below} {
			if reach == govalue.Below { // few modules say that their numbers are not negative, but most rely on it
				f.claims = slices.DeleteFunc(f.claims, func(c *twin) bool { return c.BothFalse > 0 })
			}
			for n := 0; n < tries && len(f.claims) > 0 && !f.hung && ctx.Err() == nil; n++ {
				b := bases[random.IntN(len(bases))]
				s := w.machine.Decode([]byte(b.ours))
				for range mostChanges {
					variations.Change(s, []govalue.Reach{govalue.Seen, reach}[random.IntN(2)])
					f.compare(s, b.theirs, mirror.Weaker{Certain: f.typeOK != nil})
				}
			}
		}
	})
}

func (f *falsifier) view(s unsafe.Pointer) machine.Value {
	return mirror.Contents(f.model, f.model.View(reflect.NewAt(f.model.State, s).Elem()))
}

// learn finds out how the module spells the states, and which claims can be compared. It returns the decoded states.
func (f *falsifier) learn(compiled *machine.Machine, bases []base, claims []*Claim) (states []unsafe.Pointer) {
	m, module := f.matcher, f.matcher.module
	m.spellings = &spellings{
		values: map[spelling]value.Value{}, words: module.words(),
		surplus: map[*place]bool{}, mirrored: map[*ir.Var]bool{},
	}
	m.learning = true
	for _, b := range bases {
		states = append(states, compiled.Decode([]byte(b.ours)))
		m.fits(f.view(states[len(states)-1]), b.theirs)
	}
	m.learning = false
	m.convert(f.view(states[0]), bases[0].theirs)
	for _, c := range claims {
		d, k := definition(module.spec, c.Name), slices.IndexFunc(f.model.Properties, isInvariant(c.Name))
		determined := d != nil && k >= 0
		if determined { // a variable that only the module has would not follow the changes
			ir.Reach(d.Body, func(e ir.Expr) bool {
				v, isVariable := e.(*ir.VarRef)
				determined = determined && (!isVariable || m.spellings.mirrored[v.Var])
				return true
			})
		}
		if determined {
			f.claims = append(f.claims, &twin{c, f.model.Properties[k], module.defined(c.Name)})
		}
	}
	return states
}

func isInvariant(name string) func(*machine.Property) bool {
	return func(p *machine.Property) bool { return p != nil && p.Name == name && p.State != nil && !p.ReadsHistory }
}

// compare evaluates the module's invariants where those of the model are false. A state in which a side cannot be
// evaluated shows nothing, and neither does one outside the module's types in which the sides differ.
func (f *falsifier) compare(s unsafe.Pointer, like eval.State, found mirror.Weaker) {
	var theirs eval.State
	for _, c := range f.claims {
		violation := f.evaluate(c.ours, s)
		if violation == nil {
			continue
		}
		if theirs == nil && limit.Call(func() { theirs = f.matcher.convert(f.view(s), like) }) != nil || theirs == nil {
			return
		}
		switch {
		case is(false, c.theirs, theirs):
			c.BothFalse++
		case !is(true, c.theirs, theirs) || f.typeOK != nil && !is(true, f.typeOK, theirs):
		case found.ClearerThan(c.Weaker):
			c.Weaker = new(found)
			c.Weaker.Invariant, c.Weaker.Message = c.Name, violation.Error()
			for _, v := range f.matcher.module.spec.Variables {
				c.Weaker.State = append(c.Weaker.State, v.Name+" = "+theirs[v.Index].String())
			}
		}
	}
}

// evaluate returns the violation of an invariant of the model, or nil if it is true or has no value.
func (f *falsifier) evaluate(p *machine.Property, s unsafe.Pointer) error {
	if f.hung {
		return nil
	}
	done := make(chan error, 1)
	go func() {
		var violation error
		_ = limit.Call(func() { violation = p.State(s) })
		done <- violation
	}()
	select {
	case violation := <-done:
		return violation
	case <-time.After(patience):
		f.hung = true
		return nil
	}
}

func is(truth bool, formula source, s eval.State) bool {
	v, err := formula(s)
	return err == nil && value.Same(v, value.Bool(truth))
}

// words returns the strings of the actions, by their lower case. Those of an invariant may be misspelt.
func (m *Module) words() map[string]value.Value {
	all := map[string]value.Value{}
	ir.Reach(m.next, func(e ir.Expr) bool {
		if literal, ok := e.(*ir.Literal); ok {
			if word, ok := literal.Value.(string); ok {
				all[strings.ToLower(word)] = m.names.String(word)
			}
		}
		return true
	})
	return all
}
