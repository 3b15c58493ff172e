// Package stretch turns a run of a small cluster into a run of a larger one. It takes the same steps in the same order.
// Where one is not enabled, as for lack of a quorum, the nodes that the run does not name take steps until it is.
//
// Its choices are guesses. A wrong one can lose the run, but every step of a result is a step of the unreduced model.
package stretch

import (
	"slices"
	"strings"
	"unicode"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/spec"
)

const (
	mostWays    = 24     // positions that are kept after each step of the small run
	aloneStates = 1_500  // expanded to enable one such step with one spare node
	jointStates = 10_000 // and with all of them
	unusualCost = 4      // of an added step that is the environment's, or whose action the small run lacks
)

// Run returns a run of the model that violates or reaches the property of small, or nil if it finds none. It calls
// proceed before it expands a state, and gives up if that returns false.
func Run(model spec.Checkable, small *explorer.Behaviour, proceed func() bool) (trace []explorer.Step) {
	_ = limit.Call(func() { // an error of the model is left to a search, which reports it with a trace
		if s := newStretcher(model.Untyped(), small, proceed); s != nil {
			s.follow(small.Trace[1:])
			trace = s.trace()
		}
	})
	return trace
}

type stretcher struct {
	nav     *explorer.Navigator
	merger  machine.Worker // gives equivalent states one fingerprint
	costs   []int          // of an added step, by action
	spare   []string       // the nodes that the small run does not name
	proceed func() bool
	end     *explorer.Place // where the property is violated or reached
}

// newStretcher returns nil if the model lacks the property.
func newStretcher(model *machine.Model, small *explorer.Behaviour, proceed func() bool) *stretcher {
	opts := machine.CompileOptions{Properties: []string{small.Property}}
	plain, err := model.Compile(opts)
	if err != nil {
		return nil
	}
	opts.Symmetry = true
	opts.Reduce = true
	opts.Without = []string{reduction.ConfluentSends}
	reduced, err := model.Compile(opts)
	if err != nil {
		return nil
	}
	s := &stretcher{
		nav: explorer.NewNavigator(plain), merger: reduced.NewWorker(), spare: plain.ProcessNames(), proceed: proceed,
	}
	taken := map[string]bool{}
	for _, step := range small.Trace[1:] {
		taken[step.Action] = true
		s.spare = slices.DeleteFunc(s.spare, func(node string) bool { return slices.Contains(words(step.Label), node) })
	}
	for _, a := range plain.Actions {
		if taken[a.Name] && a.Environment == "" {
			s.costs = append(s.costs, 1)
		} else {
			s.costs = append(s.costs, unusualCost)
		}
	}
	return s
}

// follow takes the steps, and sets s.end if they lead to the property.
func (s *stretcher) follow(steps []explorer.Step) {
	ways, _ := s.nav.Initial() // there are none after an error
	for _, step := range steps {
		ways = s.take(ways, words(step.Label))
	}
	s.take(ways, nil) // the property may need a quorum too
}

// take returns the positions after a step. One spare node is usually enough, and has far fewer interleavings.
func (s *stretcher) take(from []*explorer.Place, step []string) []*explorer.Place {
	after := s.enable(from, step, 1, aloneStates)
	if after == nil && len(s.spare) > 1 {
		return s.enable(from, step, len(s.spare), jointStates)
	}
	return after
}

// detour is a position to which only steps of spare nodes have led since the last step of the small run.
type detour struct {
	at, initial *explorer.Place
	helpers     []string // those nodes
}

// class identifies equivalent detours. Initial states that are renamings of each other give the named nodes different
// roles, so their runs are kept separate.
type class struct {
	initial     *explorer.Place
	fingerprint uint64
}

// enable returns the positions after a step that the cheapest detours enable, within limits on helpers and states.
func (s *stretcher) enable(from []*explorer.Place, step []string, helpers, states int) (after []*explorer.Place) {
	byCost := map[int][]detour{}
	for _, at := range from {
		byCost[0] = append(byCost[0], detour{at: at, initial: at.Path()[0]})
	}
	seen := map[class]bool{}
	for cost := 0; len(byCost) > 0 && after == nil; cost++ {
		for _, d := range byCost[cost] {
			s.merger.Restore([]byte(d.at.Key()))
			key := class{d.initial, s.merger.Fingerprint()}
			if seen[key] {
				continue
			}
			seen[key] = true
			enough := s.end != nil || len(after) >= mostWays || len(seen) > states
			if enough || !s.proceed() {
				return after
			}
			ahead, err := s.nav.Ahead(d.at)
			if err != nil {
				return nil
			}
			for _, p := range ahead.Places {
				switch rest, named := s.split(p.Label); {
				case len(p.Violated)+len(p.Shown) > 0:
					s.end = p
					return nil
				case slices.Equal(rest, step): // a label may list a quorum, which now has spare nodes
					after = append(after, p)
				case named != nil && p.Key() != d.at.Key():
					if all := union(d.helpers, named); len(all) <= helpers {
						total := cost + s.costs[p.Action]
						byCost[total] = append(byCost[total], detour{p, d.initial, all})
					}
				}
			}
		}
		delete(byCost, cost)
	}
	return after
}

// split separates the spare nodes in a label from its other words.
func (s *stretcher) split(label string) (rest, spare []string) {
	for _, word := range words(label) {
		if slices.Contains(s.spare, word) {
			spare = append(spare, word)
		} else {
			rest = append(rest, word)
		}
	}
	return rest, spare
}

// trace returns the run to s.end, or nil.
func (s *stretcher) trace() (steps []explorer.Step) {
	for _, p := range s.end.Path() {
		step, err := s.nav.Show(p, nil)
		if err != nil {
			return nil
		}
		steps = append(steps, step)
	}
	return steps
}

func words(label string) []string {
	return strings.FieldsFunc(label, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' })
}

func union(a, b []string) []string {
	all := slices.Concat(a, b)
	slices.Sort(all)
	return slices.Compact(all)
}
