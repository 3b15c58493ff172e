// Package question changes a Go model so that an ordinary check answers a user's question about it. A goal becomes a
// witness, a given state the initial one, and a restriction a bound. Expressions are TLA+, over the variables and
// values that traces print.
//
// Reductions stay sound. A question that tells the elements of a domain apart removes that domain's symmetry, unless it
// can be made symmetric (symmetric.go). One that reads a network does so through its seal, which ends the reductions of
// messages. A given state or a restricted handler needs a certificate of its own.
package question

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Ask returns an entry whose models answer q. The expressions are read when a model is built, since the names that they
// may use depend on the constants.
func Ask(e *catalog.Entry, q asking.Question) (*catalog.Entry, error) {
	switch {
	case q.Empty():
		return e, nil
	case q.Method < asking.Assigned || q.Method > asking.Latest:
		return nil, fmt.Errorf("unknown method %d of answering a question; use a later release", q.Method)
	case tlafiles.Of(e) != nil:
		return nil, errors.New("this kind of question needs a Go model; for a module, write it into the configuration")
	case q.Story != "" && len(q.Given)+len(q.After) > 0:
		return nil, errTwoStarts
	case q.Progress && !IsOnlyPartition(q):
		return nil, errNotOnlyProgress
	case q.Replays() && q.Partition != "":
		return nil, errors.New("--partition begins after the story, so it needs --reach or --invariant; " +
			"to cut the network earlier, add a line such as 'partition a b | c'")
	case q.Situation != "" && (e.Questions == nil || e.Questions.Notation == nil):
		return nil, fmt.Errorf("model %s has no notation for situations; use --given", e.Name)
	}
	out := derive(inheriting(e.Stable()), q)
	if e != e.Stable() {
		out = out.Current()
	}
	return out, nil
}

// fit returns the constants that suit the situation of q, if it has one. Ask must have accepted q.
func fit(e *catalog.Entry, q asking.Question, given map[string]int) (map[string]int, error) {
	s, err := situation(e, q, given)
	if s == nil {
		return nil, err
	}
	return s.Constants, nil
}

func situation(e *catalog.Entry, q asking.Question, given map[string]int) (*catalog.Situation, error) {
	if q.Situation == "" {
		return nil, nil
	}
	s, err := e.Questions.Notation.Read(q.Situation, given, q.Assumes())
	if err != nil {
		return nil, fmt.Errorf("--%s: %w", e.Questions.Notation.Flag, err)
	}
	return s, nil
}

func derive(e *catalog.Entry, q asking.Question) *catalog.Entry {
	return new(lifetime).derive(recording(e, q), q, nil)
}

// Omitting returns an entry that answers the same question as e, about the model without the named properties.
func Omitting(e *catalog.Entry, properties []string) *catalog.Entry {
	if len(properties) == 0 {
		return e
	}
	asked := catalog.AskedOf(e)
	out := new(lifetime).derive(asked.Base, asked.Question, properties)
	if e != e.Stable() {
		out = out.Current()
	}
	return out
}

// lifetime has the context of the last [Begin]. A constructor takes none, but that of a question searches for the
// given state: at each size, without the bug, and in the original of a copy. These searches end with that context.
type lifetime struct {
	begun atomic.Pointer[context.Context]
}

func (l *lifetime) context() context.Context {
	if ctx := l.begun.Load(); ctx != nil {
		return *ctx
	}
	return context.Background()
}

// derive returns the entry that answers q about e without the omitted properties.
func (l *lifetime) derive(e *catalog.Entry, q asking.Question, omitted []string) *catalog.Entry {
	asked := &catalog.Asked{Question: q, Base: e}
	asked.Situation = within(l, remembered(func(_ context.Context, c catalog.Constants) (*catalog.Situation, error) {
		return situation(e, q, c.Values)
	}))
	wrap := func(build func(catalog.Constants) (catalog.Checkable, error)) builder[catalog.Checkable] {
		return remembered(func(ctx context.Context, c catalog.Constants) (catalog.Checkable, error) {
			base, err := build(c)
			if err != nil {
				return nil, err
			}
			return questioned(ctx, asked, without(base, omitted), c)
		})
	}
	build := wrap(e.New)
	asked.Build = func(ctx context.Context, c catalog.Constants) (catalog.Checkable, error) {
		l.begun.Store(new(limit.Whole(ctx)))
		return build(ctx, c)
	}
	out := *e
	catalog.SetAsked(&out, asked)
	out.New, out.Simplifications = within(l, build), attributed(e)
	if e.Correct != nil {
		out.Correct = within(l, wrap(e.Correct))
	}
	if q.Progress && e.Liveness.BreaksLinks() {
		out.TLA, out.Simplifications = nil, nil // no module mirrors this form, and it states its own assumptions
		out.Liveness = new(*e.Liveness)
		if e.Liveness.Unranked != nil {
			out.Liveness.Unranked = within(l, wrap(e.Liveness.Unranked))
		}
	}
	if e.Original != nil {
		out.Original = l.derive(recording(originalOf(e), q), q, nil)
	}
	// These describe the model without the question.
	out.Proof, out.States, out.Lesson, out.Log = nil, nil, nil, nil
	out.Bugs = slices.Clone(e.Bugs)
	for k := range out.Bugs {
		out.Bugs[k].Lesson = nil
	}
	return &out
}

// without returns a model that lacks the named properties.
func without(model catalog.Checkable, properties []string) catalog.Checkable {
	if len(properties) == 0 {
		return model
	}
	m := *model.Untyped()
	named := func(p *machine.Property) bool { return p != nil && slices.Contains(properties, p.Name) }
	m.Properties = slices.DeleteFunc(slices.Clone(m.Properties), named)
	return untyped{&m}
}

// Begin is the phase that searches for the given state of an entry's question, if there is one. It returns an error
// only if ctx ends that search or the model panics; the entry's constructor reports any other. Later searches
// for a given state, which any constructor of the entry may make, end with the command that ctx belongs to.
func Begin(ctx context.Context, e *catalog.Entry, c catalog.Constants) (err error) {
	defer search.Caught(e, "its constructor", &err)
	if asked := catalog.AskedOf(e); asked != nil && asked.Question.Given != nil {
		if _, err := asked.Build(ctx, c); errors.As(err, new(*limit.Error)) {
			return err
		}
	}
	return nil
}

type builder[T any] = func(context.Context, catalog.Constants) (T, error)

// within returns f as a constructor.
func within[T any](l *lifetime, f builder[T]) func(catalog.Constants) (T, error) {
	return func(c catalog.Constants) (T, error) { return f(l.context(), c) }
}

// remembered keeps the results of f, since a report builds its model many times.
func remembered[T any](f builder[T]) builder[T] {
	var lock sync.Mutex
	known := map[string]func() (T, error){}
	return func(ctx context.Context, c catalog.Constants) (T, error) {
		lock.Lock()
		defer lock.Unlock()
		key := fmt.Sprint(c)
		if known[key] == nil {
			known[key] = sync.OnceValues(func() (T, error) { return f(ctx, c) })
		}
		result, err := known[key]()
		if errors.As(err, new(*limit.Error)) { // a later request has its own time
			delete(known, key)
		}
		return result, err
	}
}
