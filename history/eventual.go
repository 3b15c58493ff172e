package history

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
)

// eventual says whether an object comes to rest in a state that all clients know: the last answers to their questions are right
// in it, and its updates lead there in some order, whatever their own answers were. Questions count if they were asked after
// all updates had ended. If others are free, calls that are not given may have happened any number of times, or never.
func (t *trial) eventual(calls []*call, free bool) Verdict {
	var pending *call
	var ended []*call
	var updates, certain []int32 // steps of all updates, and of those that are given
	for _, c := range t.calls {
		if t.idle(c) {
			continue
		}
		step := t.open(c).steps[0].step
		updates = append(updates, step)
		if !c.Answered() {
			pending = c
			continue
		}
		if ended = append(ended, c); slices.Contains(calls, c) {
			certain = append(certain, step)
		}
	}
	last := t.lastQuestions(ended)
	if len(last) == 0 {
		return t.unknown(errors.New("no client reads after the last update"))
	}
	if !t.explore(t.limits, 3_000_000) {
		return t.unknown(errors.New("the object has too many states"))
	}
	r := &rest{trial: t}
	for _, questions := range last {
		if !slices.ContainsFunc(questions, func(c *call) bool { return !slices.Contains(calls, c) }) {
			r.asked = append(r.asked, questions)
		}
	}
	switch r.findHope(updates); {
	case r.hope[0] && !slices.ContainsFunc(certain, r.isFatal) && (free || slices.ContainsFunc(certain, r.isRight) || r.order(0, certain)):
		return Holds
	case t.limits.Err() != nil:
		return Unknown
	case pending != nil:
		const text = "%s (client %s) has no response and may have taken effect between the final reads"
		return t.unknown(fmt.Errorf(text, pending, pending.Client))
	}
	return Violated
}

// lastQuestions returns what each client asked last, after all updates had ended. What it asked before, if in other words, may have
// been answered by a system that was not at rest yet. Of several questions at the same time any may be the last.
func (t *trial) lastQuestions(updates []*call) (last [][]*call) {
	end := -1
	for _, u := range updates {
		end = max(end, u.Return)
	}
	updates = slices.DeleteFunc(updates, func(u *call) bool { return u.Return < end })
	atRest := func(c *call) bool { return !slices.ContainsFunc(updates, func(u *call) bool { return !u.before(c) }) }
	numbers := map[int]int{} // of the clients that ask
	for _, c := range t.calls {
		if !t.idle(c) || !t.tells(c.steps[0].step) || !c.Answered() || c.Refused || !atRest(c) {
			continue
		}
		k, known := numbers[c.client]
		if !known {
			k, numbers[c.client] = len(last), len(last)
			last = append(last, nil)
		}
		last[k] = append(slices.DeleteFunc(last[k], func(earlier *call) bool { return earlier.before(c) }), c)
	}
	return last
}

// tells reports whether a step has an answer.
func (o *objects) tells(step int32) bool {
	return slices.ContainsFunc(o.steps[step].args[1:], func(v reflect.Value) bool {
		_, ok := v.Addr().Interface().(observer)
		return ok
	})
}

func (t *trial) unknown(why error) Verdict {
	t.limits.why = why
	return Unknown
}

// rest looks for an order of updates that leads to the last answers.
type rest struct {
	*trial
	asked  [][]*call       // the last questions of each client
	hope   []bool          // whether updates can lead from a state to one in which the answers are right
	failed map[string]bool // states with updates that are still to come
}

// right reports whether each client can have had its last answer in a state.
func (r *rest) right(state int32) bool {
	possible := func(c *call) bool { return r.step(state, c.steps[0].step) != impossible }
	return !slices.ContainsFunc(r.asked, func(questions []*call) bool { return !slices.ContainsFunc(questions, possible) })
}

// after returns the state after an update, which has no effect where it is not possible.
func (r *rest) after(state, update int32) int32 {
	if to := r.step(state, update); to != impossible {
		return to
	}
	return state
}

func (r *rest) findHope(updates []int32) {
	r.hope, r.failed = make([]bool, len(r.states)), map[string]bool{}
	for found := true; found; {
		found = false
		for k := len(r.hope) - 1; k >= 0; k-- { // later states tend to have higher numbers
			state := int32(k)
			if !r.hope[k] && (r.right(state) || slices.ContainsFunc(updates, func(u int32) bool { return r.hope[r.after(state, u)] })) {
				r.hope[k], found = true, true
			}
		}
	}
}

// isFatal reports whether there is no hope after an update, whatever the state was before it.
func (r *rest) isFatal(update int32) bool {
	for state := range r.states {
		if r.hope[r.after(int32(state), update)] {
			return false
		}
	}
	return true
}

// isRight reports whether the answers are right after an update, whatever the state was before it: it can be the last.
func (r *rest) isRight(update int32) bool {
	for state := range r.states {
		if !r.right(r.after(int32(state), update)) {
			return false
		}
	}
	return true
}

// order reports whether there is an order of updates that leads from a state to one in which the answers are right.
func (r *rest) order(state int32, updates []int32) bool {
	if len(updates) == 0 {
		return r.right(state)
	}
	id := fmt.Sprint(state, updates)
	if r.failed[id] || r.limits.over() {
		return false
	}
	for k, u := range updates {
		if to := r.after(state, u); r.hope[to] && r.order(to, slices.Delete(slices.Clone(updates), k, k+1)) {
			return true
		}
	}
	r.failed[id] = true
	return false
}
