package question

// This file starts a question where its story ends.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/engine/typedstep"
	"github.com/mcheck/mcheck/internal/exercise/play"
)

var errTwoStarts = errors.New("--story begins in the initial state or in given logs, so it cannot have another start")

// Story returns the replayed story, or nil. play.Of calls it.
func (a *answering) Story() *play.Account { return a.story }

// replay makes all states in which the story can end the initial ones. The story's account names the properties that it
// violates, so the search checks only the question.
func (a *answering) replay(ctx context.Context, base catalog.Checkable, s *catalog.Situation) (err error) {
	if s != nil {
		if err := a.begin(ctx, s); err != nil {
			return err
		}
		moved := base.Untyped()
		moved.Init, moved.Symmetry = a.model.Init, nil
		base = untyped{moved}
	}
	if a.story, err = play.Replay(a.asked.Base, a.constants, base, a.asked.Question); err != nil {
		return fmt.Errorf("--story: %w", err)
	}
	startIn(a.model, a.story.Ends)
	a.model.Properties = nil
	a.model.AllowDeadlock = true
	return nil
}

// stop forbids the steps of some nodes, in a model with a network.
func stop(m *machine.Model, nodes []string) {
	m.Symmetry = nil
	for k, a := range m.Actions {
		net := m.Network
		if types := a.Types(); a.Receives == nil && len(types) > 0 && types[0] == net.Name {
			var r restriction
			for _, node := range nodes {
				own, _ := typedstep.Parse(a.Name + "(" + node + ")") // both are names
				r.never = append(r.never, own)
			}
			m.Actions[k] = r.bounded(*a)
		} else if net = a.Receives; net != nil {
			var isDown [codec.MaxIndex + 1]bool
			for i := 1; i < len(isDown); i++ {
				isDown[i] = slices.Contains(nodes, codec.Name(net.NameOf(i)))
			}
			deaf := *a
			deaf.Handler = func(node, message unsafe.Pointer, out *steps.Outbox) bool {
				return !isDown[net.To(message)] && a.Handler(node, message, out)
			}
			m.Actions[k] = deaf.Receive(net)
		}
	}
}

// ignoredProse quotes the skipped words of a story or a situation that may change the answer, or returns "".
func ignoredProse(e *catalog.Entry, c catalog.Constants) string {
	var quotes []string
	if s, _ := catalog.AskedOf(e).Situation(c); s != nil && s.Ignored != "" { // the search reports any error
		quotes = append(quotes, s.Ignored)
	}
	if catalog.AskedOf(e).Question.Story != "" {
		if a, err := answeringAt(e, c); err == nil && a.story != nil && a.story.Ignored != "" {
			quotes = append(quotes, a.story.Ignored)
		}
	}
	return strings.Join(quotes, " and ")
}

// reserveForProse records the skipped words of a stored question. [Pose] refuses a new one that has any.
func reserveForProse(e *catalog.Entry, r *search.Result) {
	if quotes := ignoredProse(e, r.Constants); quotes != "" {
		r.Reserve(explorer.Reservation{Kind: reservation.IgnoredProse, Text: "the answer ignores " + quotes}, nil)
	}
}

// ownProperty returns a copy of the model's property that an invariant after a story names, in the story's names. Its
// predicate reads nothing, since the property is Go code. It is given the error of reading the name as TLA+.
func (a *answering) ownProperty(name string, unreadable error) (*machine.Property, *predicate, error) {
	all := a.vocabulary.model.Properties
	k := slices.IndexFunc(all, func(p *machine.Property) bool { return p.Name == name && isInvariant(p) })
	if k < 0 {
		return nil, nil, noProperty(name, all, unreadable)
	}
	p := all[k].Copy()
	p.OnRequest, p.Supporting, p.PartOf = false, false, ""
	renamed := func(err error) error {
		if err == nil {
			return nil
		}
		return errors.New(a.story.Script.ToUser(err.Error()))
	}
	if p.Kind == machine.KindInvariant {
		p.State = func(s unsafe.Pointer) error { return renamed(all[k].State(s)) }
	} else {
		p.Step = func(old, new unsafe.Pointer, step machine.Step) error { return renamed(all[k].Step(old, new, step)) }
	}
	nothing, err := a.predicate("--property", alwaysTrue)
	return p, nothing, err
}

// NamedProperties returns the names of the model's properties among the invariants. Package display calls it.
func (a *answering) NamedProperties() map[string]string { return a.named }

func isInvariant(p *machine.Property) bool {
	return p.Kind == machine.KindInvariant || p.Kind == machine.KindStepInvariant
}

// noProperty replaces the error about an invariant that is only a name by one that lists the properties.
func noProperty(name string, all []*machine.Property, unreadable error) error {
	var known []string
	for _, p := range all {
		if isInvariant(p) {
			known = append(known, p.Name)
		}
	}
	if identifier.FindString(name) != name || known == nil {
		return unreadable
	}
	return fmt.Errorf("%s cannot be checked after a story; expected an expression, or one of the safety properties %s; "+
		"to ask whether a node can go on, use --reach",
		name, strings.Join(known, ", "))
}

// inModelNames rewrites parts of the question, which has the names of its story, or else those of its partition.
func (a *answering) inModelNames(texts ...string) (all []string) {
	rename := a.cut.ToModel
	if a.story != nil {
		rename = a.story.Script.ToModel
	}
	for _, text := range texts {
		all = append(all, rename(text))
	}
	return all
}

// fitStory returns the constants that suit the story of an entry that Ask has returned. If the question goes on from
// there, they leave room for one more term, ballot or view.
func fitStory(e *catalog.Entry, given map[string]int, bug string) (map[string]int, error) {
	asked := catalog.AskedOf(e)
	start := asked.Base
	if q := asked.Question; q.Situation != "" {
		if _, err := situation(e, q, given); err != nil {
			return nil, err
		}
		start = derive(start, asking.Question{Situation: q.Situation, Reach: []string{"TRUE"}, Method: q.Method})
	}
	build := func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := search.Make(start, c)
		if err != nil {
			return nil, err
		}
		return model, search.Assumes(start, model)
	}
	fitted, err := play.Fit(asked.Base, asked.Question, given, bug, build)
	if err != nil {
		return nil, fmt.Errorf("--story: %w", err)
	}
	p, ok := roundsParam(e, asked.Question)
	if _, isGiven := given[p.Name]; !ok || isGiven {
		return fitted, nil
	}
	c, err := e.Constants(fitted, bug)
	if err != nil {
		return nil, err
	}
	// An error may go away with the bounds that suit raises. If not, the search reports it.
	if a, err := answeringAt(e, c); err == nil && a.start.Rounds == c.Int(p.Name) && a.start.Rounds < p.Max {
		if roomy := c.With(p.Name, a.start.Rounds+1); suits(e, roomy) {
			return roomy.Values, nil
		}
	}
	return fitted, nil
}
