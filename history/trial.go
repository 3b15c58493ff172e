package history

import (
	"fmt"
	"slices"
)

// trial judges operations that belong together.
type trial struct {
	*objects
	spec        *Specification
	limits      *limits
	consistency Consistency
	calls       []*call

	selfContradicting bool // some client is: a conflict is looked for in its answers only, which is faster
	unsure            bool // whether each operation of a conflict is needed
}

func newTrial(l *limits, s *Specification, operations []Operation, c Consistency) (*trial, error) {
	o, err := newObjects(s)
	if err != nil {
		return nil, err
	}
	t := &trial{objects: o, spec: s, limits: l, consistency: c}
	o.see(operations)
	clients := map[string]int{}
	for k := range operations {
		one, err := o.prepare(&operations[k])
		if err == nil && c == Eventual && len(one.steps) > 1 {
			err = fmt.Errorf("client %s: operation %s: eventual consistency does not support transactions", one.Client, one)
		}
		if err != nil {
			return nil, err
		}
		if _, known := clients[one.Client]; !known {
			clients[one.Client] = len(clients)
		}
		one.client, one.number = clients[one.Client], k
		t.calls = append(t.calls, one)
	}
	if c != Linearizable || slices.ContainsFunc(operations, func(o Operation) bool { return !o.Answered() }) {
		o.explore(l, 200_000) // idle will be asked
	}
	return t, nil
}

// decide says whether the calls can be explained, each once, while others take effect any number of times.
//
// Calls without an answer are left out at first. That is right if there is an explanation, and also if there
// is none and they change no state that the search has seen.
func (t *trial) decide(calls, others []*call) Verdict {
	if t.consistency == Eventual {
		return t.eventual(calls, len(others) > 0)
	}
	var asked, left []*call
	if t.consistency.base() == Snapshot || t.consistency == Causal { // where nothing takes effect twice
		for _, o := range others {
			left = append(left, t.heardOf(o))
		}
		others = nil
	}
	for _, c := range calls {
		if c.Answered() {
			asked = append(asked, c)
		} else {
			left = append(left, c)
		}
	}
	for {
		v := t.explain(asked, others)
		if v != Violated {
			return v
		}
		matter := slices.DeleteFunc(slices.Clone(left), t.idle)
		if len(matter) == 0 {
			return Violated
		}
		asked = append(asked, matter...)
		left = slices.DeleteFunc(left, func(c *call) bool { return slices.Contains(matter, c) })
	}
}

func byCall(a, b *call) int { return a.number - b.number }

// explain says whether there is an order for the calls that the consistency allows.
func (t *trial) explain(calls, others []*call) Verdict {
	t.limits.spend(stepWork * (len(calls) + len(others)))
	slices.SortStableFunc(calls, byCall)
	switch t.consistency.base() {
	case Snapshot:
		return t.isolated(calls)
	case Causal:
		return t.causal(calls)
	}
	return newTotal(t, calls, others).explain()
}

// open returns a call without its answer: it may have taken effect or not, with any.
// The effect of a Judge follows from its answer, so that stays.
func (t *trial) open(c *call) *call {
	if !c.Answered() {
		return c
	}
	o := *c.Operation
	o.Return, o.Refused, o.Steps = Never, false, slices.Clone(o.Steps)
	for k := range o.Steps {
		if c.Refused || !t.judges(o.Steps[k].Name) {
			o.Steps[k].Answer = nil
		}
	}
	unanswered, err := t.prepare(&o)
	if err != nil {
		panic(err) // the same arguments were read before
	}
	unanswered.client, unanswered.number, unanswered.whole = c.client, c.number, c.whole
	return unanswered
}

// heardOf returns a call as other clients know it: without its answer, unless that says that it had no effect.
func (t *trial) heardOf(c *call) *call {
	if c.Refused {
		return c
	}
	return t.open(c)
}

// ask looks for an order of the spans in which step is possible for each. States are comparable. Step returns nil
// where it is not possible.
func (t *trial) ask(spans []span, initial any, step func(state, call any) any) (v Verdict) {
	defer func() {
		if p := recover(); p != nil {
			t.limits.failure, v = fmt.Errorf("specification %s panicked: %v", t.name, p), Unknown
		}
	}()
	return findOrder(spans, initial, t.limits.over, func(state, call any) any {
		next := step(state, call)
		t.limits.spend(t.work)
		t.work = 0
		return next
	})
}

// inRealTime lets each operation take effect between its call and its return.
func inRealTime(calls []*call) (spans []span) {
	for _, c := range calls {
		spans = append(spans, span{call: c, from: c.Call, to: c.Return})
	}
	return spans
}

// anyTime lets all operations be under way at the same time.
func anyTime(calls []*call) (spans []span) {
	for _, c := range calls {
		spans = append(spans, span{call: c})
	}
	return spans
}
