package counters

import (
	"bytes"
	"errors"
	"fmt"
	"math/bits"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// A loop is replayed leastTurns times, and then up to mostSweep times while that takes fewer than mostSteps steps.
const (
	leastTurns = 3
	mostSteps  = 1 << 13
	mostLaps   = 8 // of the stored loop in one turn
)

// Lasso is a lasso of the stored states that violates a formula.
type Lasso struct {
	Start   []byte   // the initial state, with real values
	States  [][]byte // the representatives; equal neighbours are a stuttering step
	Loop    int
	Formula *ltl.Formula
	// Takes reports whether the step from the state at a position may be one of an action.
	Takes func(position, action int) bool
	// Strong has the conjuncts of fairness that are assumed, and whether each is strong. CutEnables is as in live.Query.
	Strong     map[int]bool
	CutEnables bool
	Stop       func() error
}

// Move is a step with real values, from the state From.
type Move struct {
	From     []byte
	Stutters bool
	Instance machine.Instance
	Letter   ltl.Letter // the atoms that are true of the state and the step
	// The events that are possible in the state, within the bounds or at all, and those that the step is.
	Allowed, Enabled, Taken []Event

	node string // that takes the step
}

// Replayed is a lasso with real values.
type Replayed struct {
	Moves []Move // to the loop, and one turn of it
	End   []byte // the state after them
	Turns int    // how many were replayed; 0 if a state recurs with the same values
	// Counter names a counter whose greatest value grows, and Raised says by how much in each turn.
	Counter string
	Raised  int
	Slow    bool // very large values were not replayed, because the model is slow with them
}

// Confirm replays a lasso with real values. It returns an error unless every turn is possible, is fair, and shows the
// formula the same word, which violates it.
func Confirm(m *machine.Machine, l *Lasso) (*Replayed, error) {
	r := &runner{observer: newObserver(m), Lasso: l}
	for _, s := range l.States {
		r.narrowed = append(r.narrowed, r.gauge.Narrowed(s))
	}
	// A stored step may stand for several real ones, which fairness needs in turn.
	for r.laps = 1; ; r.laps++ {
		out, err := r.replay()
		if !errors.Is(err, errUnfair) || r.laps == mostLaps {
			return out, err
		}
	}
}

var errUnfair = errors.New("it is not fair")

type runner struct {
	*observer
	*Lasso
	narrowed [][]byte
	laps     int
	at       []byte // the current state
}

func (r *runner) replay() (*Replayed, error) {
	r.at = r.Start
	stem, err := r.walk(0, r.Loop, 1, nil)
	if err != nil {
		return nil, fmt.Errorf("before the loop, %w", err)
	}
	out := &Replayed{}
	var first []Move
	for turn := 1; ; turn++ {
		before := r.at
		moves, err := r.turn(first)
		if err != nil {
			return nil, fmt.Errorf("in turn %d of the loop, %w", turn, err)
		}
		if turn == 1 {
			first, out.Moves, out.End = moves, slices.Concat(stem, moves), r.at
			if r.Formula.Holds(Word(out.Moves), r.Loop) {
				return nil, errors.New("the behaviour satisfies the property")
			}
		}
		if bytes.Equal(before, r.at) {
			return out, nil
		}
		if err := r.wraps(before); err != nil {
			return nil, err
		}
		out.Turns = turn
		enough := turn == mostSweep || turn*len(moves) >= mostSteps || !r.gauge.Fits(r.gauge.Gaps(r.at))
		if turn >= leastTurns && enough {
			r.growth(out, before)
			out.Slow, err = r.extrapolate(before, first)
			return out, err
		}
		if err := r.Stop(); err != nil {
			return nil, err
		}
	}
}

// Word returns the letters of moves.
func Word(moves []Move) (word []ltl.Letter) {
	for _, m := range moves {
		word = append(word, m.Letter)
	}
	return word
}

// growth notes what has grown in the last turn, which began in the given state.
func (r *runner) growth(out *Replayed, before []byte) {
	greatest := func(raw []byte, counter int) uint64 {
		r.gauge.Gaps(raw)
		return slices.Max(r.gauge.Values(counter))
	}
	for k, c := range slices.Backward(r.m.Counters) {
		if from, to := greatest(before, k), greatest(r.at, k); to > from {
			out.Counter, out.Raised = c.Name(), int(to-from)
		}
	}
}

// wraps returns an error if the last turn, which began in the given state, has raised a counter of a narrow type.
func (r *runner) wraps(before []byte) error {
	was := r.gauge.Gaps(before)
	for k, g := range r.gauge.Gaps(r.at) {
		if err := tooNarrow(r.m.Counters[g.Counter]); err != nil && g.Width > was[k].Width {
			return err
		}
	}
	return nil
}

// extrapolate skips turns like the last one, which began in the given state, and replays those in which a value passes
// a landmark. It stops early, and says so, if the model is slow with large values.
func (r *runner) extrapolate(before []byte, first []Move) (slow bool, err error) {
	base, was, now := r.at, r.gauge.Gaps(before), r.gauge.Gaps(r.at)
	for k, g := range now {
		if g.Width < was[k].Width {
			return false, fmt.Errorf("each turn of the loop narrows a gap in %s, so it cannot repeat forever",
				r.m.Counters[g.Counter].Name())
		}
	}
	for _, skipped := range skips(r.m, was, now) {
		later := slices.Clone(now)
		for k := range later {
			over, growth := bits.Mul64(skipped, now[k].Width-was[k].Width)
			if over != 0 || growth > top(r.m.Counters[now[k].Counter]) {
				return false, nil
			}
			later[k].Width += growth
		}
		if !r.gauge.Fits(later) {
			break
		}
		r.at = r.gauge.With(base, later)
		for turn := range uint64(2 * (approach + 1)) {
			moves, err := r.turn(first)
			if err != nil {
				return false, fmt.Errorf("after %d more turns of the loop, %w; %s", skipped+turn, err, special)
			}
			if turn == 0 && slices.Max(distances(later)) > far &&
				slices.ContainsFunc(moves, func(m Move) bool { return r.slow(m.From) }) {
				return true, nil
			}
		}
		if err := r.Stop(); err != nil {
			return false, err
		}
	}
	return false, nil
}

// turn replays the loop once, and compares it with the first turn unless that is nil.
func (r *runner) turn(first []Move) ([]Move, error) {
	moves, err := r.walk(r.Loop, len(r.States), r.laps, first)
	if err != nil {
		return nil, err
	}
	if first != nil && !slices.Equal(Word(moves), Word(first)) {
		return nil, errors.New("a predicate of a temporal property has another value than in the first turn")
	}
	for _, e := range Events(moves) {
		if strong, assumed := r.Strong[e.Conjunct]; assumed && Meets(moves, e, strong, r.CutEnables).Unfair {
			return nil, fmt.Errorf("%w to %s", errUnfair, r.m.Condition(&r.m.Fairness[e.Conjunct], e.Value))
		}
	}
	return moves, nil
}

// walk follows the steps from the stored states in a range, several times. If first is not nil, each step has the
// action and the node that it has there, so that the loop which is shown is the one that repeats.
func (r *runner) walk(from, to, times int, first []Move) (moves []Move, err error) {
	var taken []Event
	for i := range (to - from) * times {
		k := from + i%(to-from)
		next := k + 1
		if next == len(r.States) {
			next = r.Loop
		}
		v, err := r.observe(r.at)
		if err != nil {
			return nil, err
		}
		move := Move{From: r.at, Letter: v.atoms, Stutters: bytes.Equal(r.States[k], r.States[next])}
		for _, s := range v.steps {
			move.Enabled = union(move.Enabled, s.events)
			if s.stored != nil {
				move.Allowed = union(move.Allowed, s.events)
			}
		}
		if !move.Stutters {
			s := choose(v, r.narrowed[next], taken, func(id machine.Instance) bool {
				if first == nil {
					return r.Takes(k, id.Action())
				}
				return id.Action() == first[i].Instance.Action() && r.w.Node(id) == first[i].node
			})
			if s == nil {
				return nil, r.missing(v, k, next)
			}
			move.Instance, move.Letter, move.Taken = s.instance, v.atoms.Union(s.atoms), s.events
			move.node = r.w.Node(s.instance)
			r.at, taken = s.raw, union(taken, s.events)
		}
		moves = append(moves, move)
	}
	return moves, nil
}

// choose returns the eligible step to a stored state with the most events that are not yet taken, or nil.
func choose(v *view, to []byte, taken []Event, eligible func(machine.Instance) bool) (best *step) {
	for i := range v.steps {
		s := &v.steps[i]
		if s.moves && bytes.Equal(s.stored, to) && eligible(s.instance) &&
			(best == nil || len(union(taken, s.events)) > len(union(taken, best.events))) {
			best = s
		}
	}
	return best
}

// missing says why a real state lacks the step between two stored ones.
func (r *runner) missing(v *view, from, to int) error {
	stored, err := r.observe(r.States[from])
	if err != nil {
		return err
	}
	s := choose(stored, r.narrowed[to], nil, func(machine.Instance) bool { return true })
	if s == nil {
		return errors.New("a step is not possible")
	}
	k := slices.IndexFunc(v.steps, func(t step) bool { return t.instance == s.instance })
	switch {
	case k < 0:
		return fmt.Errorf("%s is not enabled", r.m.Actions[s.instance.Action()].Name)
	case v.steps[k].excluded != "":
		return fmt.Errorf("%s excludes %s", v.steps[k].excluded, r.label(v, &v.steps[k]))
	}
	return fmt.Errorf("%s leads to another state", r.label(v, &v.steps[k]))
}

// Events lists the events that are possible somewhere on a loop.
func Events(loop []Move) (all []Event) {
	for _, m := range loop {
		all = union(all, m.Enabled)
	}
	return all
}

// Fulfilment says how a loop meets a fairness condition. If no field is true, the event is possible nowhere on it.
type Fulfilment struct {
	Taken, Disabled, Unfair bool
	At                      int // the position on the loop where it is taken or disabled
}

// Meets says how a loop meets the fairness of an event. cutEnables says whether excluded steps count as possible.
func Meets(loop []Move, e Event, strong, cutEnables bool) Fulfilment {
	possible := func(m Move) bool { return slices.Contains(m.Allowed, e) || cutEnables && slices.Contains(m.Enabled, e) }
	if k := slices.IndexFunc(loop, func(m Move) bool { return slices.Contains(m.Taken, e) }); k >= 0 {
		return Fulfilment{Taken: true, At: k}
	}
	if !slices.ContainsFunc(loop, possible) {
		return Fulfilment{}
	}
	if k := slices.IndexFunc(loop, func(m Move) bool { return !possible(m) }); k >= 0 && !strong {
		return Fulfilment{Disabled: true, At: k}
	}
	return Fulfilment{Unfair: true}
}
