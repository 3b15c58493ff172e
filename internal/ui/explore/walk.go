package explore

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// walks keeps what was computed about the states of a model, so that paths that share a state compute it once.
type walks struct {
	*subject
	nav     *explorer.Navigator
	most    int                                 // steps that a view lists
	choices map[*explorer.Place]*explorer.Ahead // by state: what can happen next; by nil: the initial states
	shown   map[*explorer.Place]explorer.Step   // by state: the step that led there
	told    map[*explorer.Place]Step            // the same in words
	wrong   map[*explorer.Place]int             // by state: the first step on the way there that the protocol without the bug does not take, or none
	needs   map[*explorer.Place]int             // by violating state: the faulty step

	worker   machine.Worker      // for previews; nil until it is needed
	staged   bool                // see Request.Stage
	protocol *explorer.Navigator // without the bug; nil if there is none, or if it has other variables

	real  *explorer.Navigator                 // of subject.unranked; may be nil
	twins map[*explorer.Place]*explorer.Place // see twin
}

const none = -1

func (s *Service) walks(of *subject) *walks {
	w := &walks{
		subject: of, nav: explorer.NewNavigator(of.machine), most: s.Steps, choices: map[*explorer.Place]*explorer.Ahead{},
		shown: map[*explorer.Place]explorer.Step{}, told: map[*explorer.Place]Step{}, wrong: map[*explorer.Place]int{},
	}
	w.needs = map[*explorer.Place]int{}
	if of.unranked != nil {
		w.real, w.twins = explorer.NewNavigator(of.unranked), map[*explorer.Place]*explorer.Place{}
	}
	if of.correct != nil {
		w.protocol = explorer.NewNavigator(of.correct)
	}
	return w
}

// show describes the step to a place, and the state.
func (w *walks) show(p *explorer.Place) (explorer.Step, error) {
	if s, known := w.shown[p]; known {
		return s, nil
	}
	s, err := w.nav.Show(p, nil)
	if err == nil {
		w.shown[p] = s
	}
	return s, err
}

// walk is a path through the model that begins in an initial state.
type walk struct {
	*walks
	path    behaviour.Path
	numbers []string // of the places of the path, among those that could be chosen
}

// trace describes the steps of the walk, with their states.
func (w *walk) trace() ([]explorer.Step, error) { return w.traceBy(w.show) }

// realTrace is trace with real numbers, for people.
func (w *walk) realTrace() ([]explorer.Step, error) { return w.traceBy(w.showReal) }

func (w *walk) traceBy(show func(*explorer.Place) (explorer.Step, error)) (trace []explorer.Step, err error) {
	for _, p := range w.path {
		step, err := show(p)
		if err != nil {
			return nil, err
		}
		trace = append(trace, step)
	}
	return trace, nil
}

// A path is written as the numbers of the places that were chosen, the initial state first, and a sum of the last
// state's encoding: 0.3.1-5fc. The sum tells when the model has changed since.
const dot, sum = ".", "-"

// text writes the path up to the k-th place, and from there to next if that is not nil.
func (w *walk) text(k int, number int, next *explorer.Place) string {
	numbers, last := w.numbers[:k+1], next
	if next == nil {
		last = w.path[k]
	} else {
		numbers = append(slices.Clone(numbers), strconv.Itoa(number))
	}
	return strings.Join(numbers, dot) + sum + checksum(last)
}

func checksum(p *explorer.Place) string {
	return fmt.Sprintf("%03x", crc32.ChecksumIEEE([]byte(p.Key()))&0xfff)
}

// follow takes the steps of a path that was given as text. If it is empty, and the model has one initial state, it goes there.
func (w *walk) follow(ctx context.Context, path string) error {
	numbers, want, checked := strings.Cut(path, sum)
	if path == "" {
		ahead, err := w.ahead()
		if err == nil && len(ahead.Places) == 1 {
			w.step(ahead.Places, 0)
		}
		return err
	}
	for word := range strings.SplitSeq(numbers, dot) {
		if err := ctx.Err(); err != nil { // a path can be long
			return err
		}
		ahead, err := w.ahead()
		if err != nil {
			return err
		}
		k, err := strconv.Atoi(word)
		if err != nil || k < 0 || k >= len(ahead.Places) {
			return fmt.Errorf("invalid path: step %d is choice %.20q, but there are %d choices, numbered from 0",
				len(w.path), word, len(ahead.Places))
		}
		w.step(ahead.Places, k)
	}
	if checked && want != checksum(w.last()) {
		return errors.New("the path no longer leads to the same state: the model has changed")
	}
	return nil
}

// step goes to the k-th of the places.
func (w *walk) step(places []*explorer.Place, k int) {
	w.path, w.numbers = append(w.path, places[k]), append(w.numbers, strconv.Itoa(k))
}

// ahead lists what there is to choose from: first the initial states, then what steps lead to.
func (w *walk) ahead() (ahead *explorer.Ahead, err error) {
	here := w.last()
	if ahead = w.choices[here]; ahead != nil {
		return ahead, nil
	}
	if here == nil {
		ahead = &explorer.Ahead{}
		ahead.Places, err = w.nav.Initial()
	} else {
		ahead, err = w.nav.Ahead(here)
	}
	if err == nil {
		w.choices[here] = ahead
	}
	return ahead, err
}

// last returns the last state of the walk, or nil if an initial state is still to be chosen.
func (w *walk) last() *explorer.Place {
	if len(w.path) == 0 {
		return nil
	}
	return w.path[len(w.path)-1]
}

// along takes the steps of a behaviour that was found otherwise.
func (w *walk) along(found behaviour.Path) error {
	for _, p := range found {
		if p.Label == explorer.Stutters {
			continue
		}
		ahead, err := w.ahead()
		if err != nil {
			return err
		}
		w.step(ahead.Places, slices.IndexFunc(ahead.Places, func(q *explorer.Place) bool { return q.Label == p.Label && q.Key() == p.Key() }))
	}
	return nil
}
