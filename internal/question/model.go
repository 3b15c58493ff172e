package question

// This file builds the model that answers a question.

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// alwaysTrue is TRUE, in words that no story can rename.
const alwaysTrue = "{} = {}"

// untyped is a model whose users each get a copy, as those of a spec.Model do.
type untyped struct{ model *machine.Model }

func (u untyped) Untyped() *machine.Model {
	m := *u.model
	m.Lineage.Question = true
	m.Actions, m.Properties = slices.Clone(m.Actions), slices.Clone(m.Properties)
	for k, a := range m.Actions {
		m.Actions[k] = new(*a)
	}
	return &m
}

// answering is the model that answers a question at some constants. It implements answer.Model.
type answering struct {
	untyped
	asked      *catalog.Asked
	constants  catalog.Constants
	vocabulary *vocabulary
	symmetry   []codec.Domain // of the restricted model, before the goals and invariants are added

	parts     map[string]part // by the name of their property
	condition string          // the given values as one expression
	given     *predicate      // the given values as a condition; nil if there are none, or they are only assigned
	story     *play.Account   // nil if there is none
	start     answer.Start
	cut       severance
	keptDown  bool // see KeepDown

	// named maps each invariant of the question that is a property of the model to the name of that property.
	named map[string]string

	perNodeWork atomic.Uint64 // of the latest SolvePerNode, in states of a search
}

// part is a goal or an invariant of a question.
type part struct {
	predicate *predicate
	goal      bool
	text      string
}

func (a *answering) Start() answer.Start { return a.start }

func (a *answering) Unchanged(property string) []string {
	return a.parts[property].predicate.constancy.unchanged()
}

func (a *answering) OutOfRange(property string) []answer.Number {
	return a.parts[property].predicate.gauges.outOfRange()
}

// own returns the model with only the properties of the protocol.
func (a *answering) own() catalog.Checkable {
	m := a.Untyped()
	m.Properties = m.Properties[len(a.parts):]
	return untyped{m}
}

// answeringAt returns the model of an entry that Ask has returned.
func answeringAt(e *catalog.Entry, c catalog.Constants) (*answering, error) {
	model, err := search.Make(e, c)
	if err != nil {
		return nil, err
	}
	return model.(entries.Questioned).Checkable.(*answering), nil
}

// questioned returns the model that answers a question about base.
func questioned(
	ctx context.Context, asked *catalog.Asked, base catalog.Checkable, c catalog.Constants,
) (catalog.Checkable, error) {
	q := asked.Question
	s, err := asked.Situation(c)
	if err != nil {
		return nil, err
	}
	v, err := newVocabulary(asked.Base, base)
	if err != nil {
		return nil, err
	}
	v.method, v.help.Definitions = q.Method, catalog.Definitions(asked.Base, c, q.Method)
	m := base.Untyped()
	m.Properties, m.Induction = relevant(m.Properties, q), nil
	a := &answering{untyped: untyped{m}, asked: asked, constants: c, vocabulary: v, parts: map[string]part{}}
	a.named = map[string]string{}
	goals := q.Reach
	if q.Occurs() {
		goals = []string{s.Expr}
	}
	if q.Replays() {
		goals = []string{alwaysTrue}
	}
	if q.Story != "" {
		if err := a.replay(ctx, base, s); err != nil {
			return nil, err
		}
		q.Only, q.Never = a.inModelNames(q.Only...), a.inModelNames(q.Never...)
		q.Never = append(q.Never, a.story.Script.Excluded...)
	}
	if err := a.readPartition(); err != nil {
		return nil, err
	}
	if q.Story == "" {
		q.Only, q.Never = a.inModelNames(q.Only...), a.inModelNames(q.Never...)
	}
	// A typing error should not have to wait for the search for the given state.
	if err := a.addProperties(goals, q.Invariants); err != nil {
		return nil, err
	}
	restricted := base.Untyped()
	if _, err := v.restrict(restricted, q); err != nil {
		return nil, err
	}
	a.symmetry = restricted.Symmetry
	if q.Assumes() && q.Story == "" { // a story has already begun there
		if err := a.begin(ctx, s); err != nil {
			return nil, err
		}
	}
	if len(q.After) > 0 {
		if err := advance(m, q.After); err != nil {
			return nil, err
		}
	}
	a.countRounds()
	handlers, err := v.restrict(m, q)
	if err != nil {
		return nil, err
	}
	if !a.cut.Whole() && !a.hasOwnForm() {
		a.symmetry = nil
		handlers = a.cut.apply(m) || handlers
	}
	if a.story != nil && a.story.Stops && a.story.Down() != nil {
		a.symmetry, handlers = nil, true
		stop(m, a.story.Down())
	}
	if q.Occurs() {
		m.Properties[0].Doc = story.Words(asked, s)
	}
	return entries.Questioned{Checkable: a, Base: base, Uncertified: q.Assumes() || handlers}, nil
}

// relevant returns what can still be expected of a model. Its witnesses need not be reached in a part of its
// behaviours, and a refinement must begin in an initial state.
func relevant(properties []*machine.Property, q asking.Question) (kept []*machine.Property) {
	for _, p := range properties {
		if p.Kind == machine.KindRefinement && q.Moves() {
			continue
		}
		if p.Kind == machine.KindReachable && (q.Moves() || q.Restricts()) {
			p = p.Copy()
			p.Unmet = true
		}
		kept = append(kept, p)
	}
	return kept
}

func (a *answering) predicate(flag, text string) (*predicate, error) {
	x, err := a.vocabulary.parse(flag, text)
	if err != nil {
		return nil, err
	}
	return newPredicate(x)
}

// addProperties puts the goals and invariants before the model's own properties.
func (a *answering) addProperties(goals, invariants []string) error {
	m, names := a.model, a.asked.Question.Properties()
	var added []*machine.Property
	for k, text := range slices.Concat(goals, invariants) {
		goal, flag := k < len(goals), "--invariant"
		if goal {
			flag = "--reach"
		}
		p, err := a.predicate(flag, a.inModelNames(text)[0])
		var own *machine.Property
		if err != nil && !goal && a.story != nil {
			own, p, err = a.ownProperty(text, err)
			a.named[names[k]] = text
		}
		if err != nil {
			return err
		}
		if a.fitsNumbers() {
			p.excused = !goal
			p.gauges.watch(p.x)
		}
		m.Symmetry = slices.DeleteFunc(slices.Clone(m.Symmetry), p.x.distinguishes)
		a.parts[names[k]] = part{p, goal, text}
		property := cmp.Or(own, a.property(names[k], a.parts[names[k]]))
		property.Name = names[k]
		added = append(added, property)
	}
	m.Properties = append(added, m.Properties...)
	return nil
}

// fitsNumbers reports whether the numbers in the goals and invariants are values of the model. A situation has fitted
// the constants to its own, and a story may have renumbered its rounds.
func (a *answering) fitsNumbers() bool {
	q := a.asked.Question
	return q.Method >= asking.Sought && !q.Occurs() && q.Story == ""
}

func (a *answering) property(name string, p part) *machine.Property {
	property := invariantOf(p.predicate.holds, p.predicate.ofSteps, errors.New(p.text+" is false"))
	if p.goal {
		property = p.predicate.witness()
		property.Doc = p.text
	}
	property.Name, property.ReadsHistory = name, a.vocabulary.readsHistory(p.predicate.x)
	return property
}

func (p *predicate) witness() *machine.Property {
	out := &machine.Property{Kind: machine.KindReachable}
	if p.ofSteps {
		out.SeenStep = func(old, new unsafe.Pointer, _ machine.Step) bool { return p.holds(old, new) }
	} else {
		out.Seen = func(s unsafe.Pointer) bool { return p.holds(s, nil) }
	}
	return out
}

func invariantOf(holds func(old, new unsafe.Pointer) bool, ofSteps bool, violated error) *machine.Property {
	check := func(old, new unsafe.Pointer, _ machine.Step) error {
		if holds(old, new) {
			return nil
		}
		return violated
	}
	return checking(check, ofSteps)
}

// checking returns an invariant of steps, or one of states, whose check then gets no second state.
func checking(check func(before, after unsafe.Pointer, step machine.Step) error, ofSteps bool) *machine.Property {
	if ofSteps {
		return &machine.Property{Kind: machine.KindStepInvariant, Step: check}
	}
	return &machine.Property{State: func(s unsafe.Pointer) error { return check(s, nil, machine.Step{}) }}
}
