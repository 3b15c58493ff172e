package question

// This file chooses constants at which a question makes sense.

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// suit returns the bounds to raise before the question of e is first asked: so that its names exist, and its given
// state can occur. The constants in fixed do not change.
func suit(ctx context.Context, e *catalog.Entry, c catalog.Constants, fixed map[string]int) map[string]int {
	suited := withRoom(ctx, e, c, fixed)
	if Begin(ctx, e, suited) == nil && !suits(e, suited) {
		for _, p := range freeBounds(e, fixed) {
			if v := suited.Int(p.Name); v < p.Max && improves(ctx, e, suited.With(p.Name, v+1)) {
				suited = suited.With(p.Name, v+1)
				break
			}
		}
	}
	return changed(c, suited)
}

// suits reports whether the question can be read, and its given state is not known to be out of reach.
func suits(e *catalog.Entry, c catalog.Constants) bool {
	a, err := answeringAt(e, c)
	return err == nil && search.Assumes(e, a) == nil && a.start.Origin != answer.Hypothetical
}

// improves is like suits, but also rejects a given state for which a limited search found no run.
func improves(ctx context.Context, e *catalog.Entry, c catalog.Constants) bool {
	if Begin(ctx, e, c) != nil {
		return false
	}
	a, _ := answeringAt(e, c)
	return suits(e, c) && !a.start.Origin.Doubtful()
}

// changed returns the values of to that differ from those of from.
func changed(from, to catalog.Constants) map[string]int {
	values := maps.Clone(to.Values)
	maps.DeleteFunc(values, func(name string, v int) bool { return v == from.Values[name] })
	return values
}

func freeBounds(e *catalog.Entry, fixed map[string]int) []catalog.Param {
	return slices.DeleteFunc(slices.Clone(e.Params), func(p catalog.Param) bool {
		_, isFixed := fixed[p.Name]
		return !p.Bound || isFixed
	})
}

// roundsParam returns the constant that bounds the rounds, if the question of e needs room for one more.
func roundsParam(e *catalog.Entry, q asking.Question) (p catalog.Param, ok bool) {
	asksOnwards := q.Method != asking.Assigned && q.Moves() && !q.Replays() && len(q.Properties()) > 0
	if !asksOnwards || e.Questions == nil || e.Questions.Rounds == nil {
		return p, false
	}
	k := slices.IndexFunc(e.Params, func(p catalog.Param) bool { return p.Name == e.Questions.Rounds.Param })
	if k < 0 {
		return p, false
	}
	return e.Params[k], true
}

// withRoom raises the bound on rounds to those of the starting state. inquiry adds one more.
func withRoom(ctx context.Context, e *catalog.Entry, c catalog.Constants, fixed map[string]int) catalog.Constants {
	p, ok := roundsParam(e, catalog.AskedOf(e).Question)
	if _, isFixed := fixed[p.Name]; !ok || isFixed {
		return c
	}
	first := c.Int(p.Name)
	for v := first; v <= p.Max && Begin(ctx, e, c.With(p.Name, v)) == nil; v++ {
		a, err := answeringAt(e, c.With(p.Name, v))
		if v > first && errors.As(err, new(*unreachedError)) { // each further attempt would cost a search
			break
		}
		if err != nil || search.Assumes(e, a) != nil { // a given round may not exist yet
			continue
		}
		c = c.With(p.Name, v)
		if a.start.Rounds <= v {
			break
		}
		v = a.start.Rounds - 1
	}
	return c
}

// countRounds notes how many rounds the starting states have used.
func (a *answering) countRounds() {
	p, ok := roundsParam(a.asked.Base, a.asked.Question)
	if !ok {
		return
	}
	states := slices.Collect(a.model.Init)
	for ; a.start.Rounds < p.Max; a.start.Rounds++ {
		text := fmt.Sprintf(`\E _n \in (%s) : _n > %d`, a.vocabulary.help.Rounds.Used, a.start.Rounds)
		more, err := a.predicate("--given", text)
		// An error means that this form of the model keeps its rounds elsewhere. The answer still names the bound.
		if err != nil || !slices.ContainsFunc(states, more.satisfied) {
			return
		}
	}
	a.start.Full = p.Name
}

// WithdrawWithoutRoom withdraws a claim about all runs if the starting state has used the last round, and the model
// rejects one more at the other constants. That may be so below the constant's maximum: Raft has fewer terms with
// crashes than without. The search does not do this itself, because it must repeat the reports of earlier releases.
func WithdrawWithoutRoom(e *catalog.Entry, c catalog.Constants, r *explorer.Result) {
	if r.Basis == nil || r.Verdict == explorer.Incomplete {
		return
	}
	q, used := catalog.AskedOf(e).Question, r.Basis.Start.Rounds
	p, ok := roundsParam(e, q)
	if !ok || used < c.Int(p.Name) || !search.DependsOnStart(q, r) {
		return
	}
	if !accepts(e, c.With(p.Name, used+1)) {
		r.Basis.Start.Full = p.Name
		search.WithdrawUnsupported(r)
	}
}

// accepts reports whether the model without the question of e is meant for some constants.
func accepts(e *catalog.Entry, c catalog.Constants) bool {
	base := catalog.AskedOf(e).Base
	model, err := search.Make(base, c)
	return err == nil && search.Assumes(base, model) == nil
}
