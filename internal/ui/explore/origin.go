package explore

// This file keeps a question to the state on the screen. A Poser only takes the labels of the steps that led there, and
// the same labels may lead to other states too, above all from another initial state.

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// origin is where the search for an answer begins. The zero value stands for all initial states.
type origin struct {
	taken []explorer.Step // the initial state and the steps after it
	// state is the last of them as the question sees it. It is nil unless their labels also lead to other states.
	state *machine.Value
	// ranked is the user's walk, if its model stores ranks and the question is about the real numbers on the screen.
	ranked *walk
}

// originOf returns the origin of a question that is asked at the end of a walk.
func (s *Service) originOf(r Request, w *walk) (from origin, err error) {
	if r.Question.Situation != "" { // it describes its own cluster, whatever the page shows
		return from, nil
	}
	if s.readsRanks(r, w.subject) {
		if from.ranked = w; w.last() == nil {
			return from, errors.New("choose an initial state before you ask about numbers")
		}
	}
	if from.taken, err = w.trace(); err != nil || len(from.taken) == 0 {
		return from, err
	}
	followed, err := w.nav.Find(behaviour.Labels(from.taken[1:]), nil)
	if err != nil || len(followed.Ends) == 1 {
		return from, err
	}
	last := []explorer.Step{from.taken[from.steps()]}
	if from.ranked != nil {
		last[0], err = w.showReal(w.last())
	}
	explorer.HideUnusedHistory(w.machine, last) // a question can make the model record it
	from.state = &last[0].State
	return from, err
}

// readsRanks reports whether a question may read a number that the model stores as a rank. A question that cannot be
// posed reads none, and its error is reported when it is posed again.
func (s *Service) readsRanks(r Request, of *subject) bool {
	if of.unranked == nil {
		return false
	}
	asked, _, err := s.pose(r, of, origin{}, withheld{})
	if err != nil {
		return false
	}
	model, _ := search.Make(asked, of.constants)
	questioned, _ := model.(entries.Questioned)
	answering, ok := questioned.Checkable.(answer.Model)
	return ok && answering.Dependence().Renumbered != ""
}

func (o origin) steps() int { return max(0, len(o.taken)-1) }

// isStart reports whether the search covers all runs of the model.
func (o origin) isStart() bool { return o.steps() == 0 && o.state == nil }

// choice selects the state among those that the labels lead to, as explorer.Options.States does.
func (o origin) choice() ([]json.RawMessage, error) {
	if o.state == nil {
		return nil, nil
	}
	state, err := o.state.MarshalJSON()
	return []json.RawMessage{state}, err
}

// begins reports whether a run begins here. The checker searches from all states if none is the chosen one.
func (o origin) begins(run []explorer.Step) bool {
	differs := func(f machine.Field) bool {
		found, isShown := run[0].State.At(f.Name)
		return isShown && !found.Equal(f.Value)
	}
	return o.state == nil || !slices.ContainsFunc(o.state.Fields, differs)
}

// showable returns a test of the steps of a search with real numbers: does the page's model take them too? It has
// tighter bounds, so the page could not show other runs.
func (o origin) showable() func(here, next *explorer.Place) bool {
	twins := map[*explorer.Place]string{} // the encodings of the same states with ranks
	return func(here, next *explorer.Place) bool {
		state := cmp.Or(twins[here], o.ranked.last().Key()) // only the first state was not reached by a step
		followed, err := o.ranked.nav.After([]byte(state), []string{next.Label})
		if err != nil || followed.Steps == 0 {
			return false
		}
		twins[next] = followed.Ends[0].Key()
		return true
	}
}

// scope says where the search for an answer began.
func (o origin) scope() string {
	switch {
	case o.isStart():
		return "Asked of the runs from the start."
	case o.steps() == 0:
		return "Asked of the runs from this initial state, not of those from the others."
	}
	return fmt.Sprintf("Asked of what can follow state %d, not of the runs from the start.", o.steps())
}
