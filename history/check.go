package history

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/limit"
)

// Consistency says in which order operations may have taken effect.
type Consistency string

// The consistency models. Operations take effect one after the other in the first three, and transactions as a
// whole in all of them.
const (
	// Linearizable: each operation takes effect between its call and its return. For transactions that is strict
	// serializability.
	Linearizable Consistency = "linearizable"
	// Sequential: the operations of a client take effect in the order in which it called them.
	Sequential Consistency = "sequential"
	// Serializable: in any order.
	Serializable Consistency = "serializable"
	// Snapshot is snapshot isolation: a transaction reads from a state that was there at some moment before it
	// takes effect, and nothing that it writes has been written since then. The moment may be long ago.
	Snapshot Consistency = "snapshot"
	// Causal is causal memory: an operation sees all that its client has done and seen, and all that went before
	// that at other clients. Clients may see the rest in different orders.
	Causal Consistency = "causal"
	// Eventual: each object comes to rest in a state that all clients know, and to which all updates lead in some order. It is
	// judged by the last answers that clients had after all updates of the object had ended.
	Eventual Consistency = "eventual"
	// ReadCommitted is Adya's PL-2: transactions read only final, committed writes, and information does not flow in a
	// cycle. It is decided for lists and registers to which each value is written once.
	ReadCommitted Consistency = "read-committed"
	// ReadUncommitted is Adya's PL-1: the writes of transactions are ordered consistently. It is decided for the same
	// histories as ReadCommitted.
	ReadUncommitted Consistency = "read-uncommitted"
	// SessionSnapshot is Snapshot in which a transaction sees the earlier ones of its client.
	SessionSnapshot Consistency = "strong-session-snapshot-isolation"
	// StrongSnapshot is Snapshot in which a transaction sees all that completed before its call.
	StrongSnapshot Consistency = "strong-snapshot-isolation"
	// SessionReadCommitted is ReadCommitted in which the order of a client's transactions is a dependency too.
	SessionReadCommitted Consistency = "strong-session-read-committed"
	// SessionReadUncommitted is ReadUncommitted in which the order of a client's transactions is a dependency too.
	SessionReadUncommitted Consistency = "strong-session-read-uncommitted"
)

// Consistencies lists them.
var Consistencies = []Consistency{
	Linearizable, Sequential, Serializable, Snapshot, Causal, Eventual, ReadCommitted, ReadUncommitted,
	SessionSnapshot, StrongSnapshot, SessionReadCommitted, SessionReadUncommitted,
}

// stronger lists, for each consistency, those that imply it and are decided sooner.
var stronger = map[Consistency][]Consistency{
	Sequential:   {Linearizable},
	Serializable: {Linearizable, Sequential},
	Snapshot:     {Linearizable, Sequential, Serializable},
	Causal:       {Linearizable, Sequential},

	ReadCommitted:   {Linearizable, Serializable, Snapshot},
	ReadUncommitted: {Linearizable, Serializable, Snapshot},

	SessionSnapshot:        {Linearizable},
	StrongSnapshot:         {Linearizable},
	SessionReadCommitted:   {Linearizable, SessionSnapshot},
	SessionReadUncommitted: {Linearizable, SessionSnapshot},
}

// graphOnly reports whether the model is defined by the dependency graph, and has no search of its own.
func (c Consistency) graphOnly() bool {
	return c.base() == ReadCommitted || c.base() == ReadUncommitted
}

// inTurn reports whether the operations of each client keep their order.
func (c Consistency) inTurn() bool { return c == Sequential || c == Causal }

// forgetLate forgets answers that came after their clients had called another operation: no order of what a client
// did has a place for them. What was refused had no effect all the same. Porcupine's operations have no late answers:
// if they overlap, their ClientId, which is optional, does not tell clients apart.
func forgetLate(operations []Operation) error {
	last := map[string]*Operation{}
	for k := range operations {
		o := &operations[k]
		if before := last[o.Client]; before != nil && !before.precedes(o) {
			if before.whole && before.Answered() {
				const text = "client %s: %s and %s overlap or touch, but this model needs the order of each client; " +
					"check ClientId, Call and Return"
				return fmt.Errorf(text, o.Client, before, o)
			}
			before.Return = Never
		}
		last[o.Client] = o
	}
	return nil
}

// inPlaces returns the operations with their events in the order in which they were read, so that no two are at the
// same time. An order that explains these explains the given ones, too, and is found much sooner. It returns nil if
// nothing would change, or if some operations were not read.
func inPlaces(operations []Operation) []Operation {
	changed := false
	for k := range operations {
		o := &operations[k]
		if o.called < o.Call || o.Answered() && o.answered < max(o.Return, 1) {
			return nil
		}
		changed = changed || o.called != o.Call || o.Answered() && o.answered != o.Return
	}
	if !changed {
		return nil
	}
	placed := slices.Clone(operations)
	for k := range placed {
		o := &placed[k]
		if o.Call = o.called; o.Answered() {
			o.Return = o.answered
		}
	}
	sortByCall(placed)
	return placed
}

func sortByCall(operations []Operation) {
	less := func(i, j int) bool { return operations[i].Call < operations[j].Call }
	if !sort.SliceIsSorted(operations, less) {
		sort.SliceStable(operations, less)
	}
}

// maxDetour is how long the search may try an easier question whose answer can only make it shorter.
const maxDetour = 10 * time.Second

// Options say what is asked, and how long the search may take.
type Options struct {
	Consistency Consistency   // Linearizable if empty
	Timeout     time.Duration // none if 0
	Memory      uint64        // of the process, in bytes; unlimited if 0
	Progress    *Progress     // updated during the check, if not nil
}

// Verdict is an answer.
type Verdict string

// The verdicts.
const (
	Holds    Verdict = "holds"
	Violated Verdict = "violated"
	Unknown  Verdict = "unknown" // a limit was reached, or there is nothing to judge
)

// Result says whether a history can be explained.
type Result struct {
	Verdict     Verdict
	Consistency Consistency
	Operations  int       // in the history
	Limit       string    // that ended the search, if the verdict is Unknown
	Conflict    *Conflict // of a violation
	Anomaly     *Anomaly  // of a violation that the dependency graph shows; Conflict then lists its transactions
	Note        string    // what a violation assumes about the way in which the history was recorded
}

// Check decides whether the operations can be explained by the specification. The error says that an operation
// is none of the specification's, that its code panics, or that the verdict depends on a field that Read ignores.
func Check(ctx context.Context, s Specification, operations []Operation, o Options) (*Result, error) {
	if o.Timeout > 0 { // for all readings together
		var cancel func()
		ctx, cancel = limit.Start(ctx, o.Timeout, 0)
		defer cancel()
	}
	if len(operations) > 0 && operations[0].whole {
		r, err := checkRecorded(ctx, s, operations, o)
		return r, input.Printable(err)
	}
	r, err := checkHistory(ctx, s, operations, o, true)
	if err == nil && r.Verdict != Unknown {
		r, err = confirm(ctx, s, operations, o, r)
	}
	return r, input.Printable(err)
}

// checkHistory is Check. It looks for the conflict in a violation only if why is set.
func checkHistory(ctx context.Context, s Specification, operations []Operation, o Options, why bool) (*Result, error) {
	limits := newLimits(ctx, o)
	defer limits.stop()
	o.Consistency = cmp.Or(o.Consistency.Canonical(), Linearizable)
	if !slices.Contains(Consistencies, o.Consistency) {
		return nil, fmt.Errorf("unknown consistency model %q; expected one of %v", o.Consistency, Consistencies)
	}
	operations, err := s.normalize(operations)
	if err == nil {
		err = s.rejectSets(operations, o.Consistency)
	}
	if err != nil {
		return nil, err
	}
	for _, o := range operations {
		if err := o.valid(); err != nil {
			return nil, err
		}
	}
	sortByCall(operations)
	if o.Consistency.inTurn() {
		if err := forgetLate(operations); err != nil {
			return nil, err
		}
	}
	if !slices.ContainsFunc(operations, func(o Operation) bool { return o.Answered() }) {
		r, err := check(limits, &s, operations, Linearizable, false)
		r.Verdict, r.Consistency, r.Limit = Unknown, o.Consistency, "no operation has a response"
		return r, err
	}
	if !suitsGraph(&s, operations, o.Consistency) {
		return search(limits, &s, operations, o.Consistency, why)
	}
	graph := checkGraph(limits, &s, operations, o.Consistency)
	if graph.Verdict == Unknown && limits.Err() != nil {
		graph.Limit = limits.reached()
	}
	if graph.Verdict != Unknown || limits.Err() != nil {
		return graph, nil
	}
	r, err := search(limits, &s, operations, o.Consistency, why)
	if err == nil && r.Verdict == Unknown {
		r.Limit = strings.TrimPrefix(r.Limit+"; "+graph.Limit, "; ")
	}
	return r, err
}

// search decides by looking for an order of the operations. It tries easier questions first.
func search(limits *limits, s *Specification, operations []Operation, c Consistency, why bool) (*Result, error) {
	if placed := inPlaces(operations); placed != nil && c != Eventual {
		r, err := check(limits.share(maxDetour), s, placed, Linearizable, false)
		if r.Consistency = c; err != nil || r.Verdict == Holds {
			return r, err
		}
	}
	for _, stronger := range stronger[c] {
		r, err := check(limits.share(maxDetour), s, operations, stronger, false)
		if r.Consistency = c; err != nil || r.Verdict == Holds {
			return r, err
		}
	}
	if c.graphOnly() {
		return &Result{Verdict: Unknown, Consistency: c, Operations: len(operations)}, nil
	}
	return check(limits, s, operations, c, why)
}

// check decides about a history. If it is told to, it looks for the conflict in a violation.
func check(l *limits, s *Specification, operations []Operation, c Consistency, why bool) (*Result, error) {
	r := &Result{Verdict: Holds, Consistency: c, Operations: len(operations)}
	objects, whole := parts(operations, c)
	l.progress.keys.Store(int64(len(objects)))
	for k, part := range objects {
		if l.progress.keysDone.Store(int64(k)); k > 0 && l.Err() != nil {
			r.Verdict, r.Limit = Unknown, l.reached()
			return r, nil
		}
		of := l
		if whole != nil {
			of = l.share(maxDetour)
		}
		if c != Linearizable && (c != Eventual || !s.accumulates()) {
			if v, _, err := judge(l.share(maxDetour), s, part, Linearizable, false); err != nil || v == Holds {
				continue // it has no violation, or the same error again
			}
		}
		v, conflict, err := judge(of, s, part, c, why)
		if err != nil {
			return r, err
		}
		if v == Violated {
			r.Verdict, r.Conflict, r.Limit = v, conflict, ""
			return r, nil
		}
		if v == Unknown {
			r.Verdict, r.Limit = v, of.reached()
		}
	}
	l.progress.keysDone.Store(int64(len(objects)))
	if whole == nil {
		return r, nil
	}
	l.progress.keys.Store(0)
	var err error
	if r.Verdict, r.Conflict, err = judge(l, s, whole, c, why); r.Verdict == Unknown {
		r.Limit = l.reached()
	}
	return r, err
}

// parts returns what of a history is judged by itself, the shortest first. A history is linearizable, eventually consistent,
// or serializable without transactions of several steps, if that of each object is. Others have to be judged as a whole, too; but what
// is true of the whole is true of each object, so that a violation is looked for there first.
func parts(operations []Operation, c Consistency) (objects [][]Operation, whole []Operation) {
	sizes := map[string]int{}
	for _, o := range operations {
		if len(o.Steps) != 1 {
			return nil, operations
		}
		sizes[o.Steps[0].Key]++
	}
	if len(sizes) == 1 {
		return [][]Operation{operations}, nil
	}
	byKey := map[string][]Operation{}
	for _, o := range operations {
		key := o.Steps[0].Key
		if byKey[key] == nil {
			byKey[key] = make([]Operation, 0, sizes[key])
		}
		byKey[key] = append(byKey[key], o)
	}
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		objects = append(objects, byKey[key])
	}
	sort.SliceStable(objects, func(i, j int) bool { return len(objects[i]) < len(objects[j]) })
	if (c.inTurn() || c.base() == Snapshot || c == Linearizable && entangled(operations)) && len(objects) > 1 {
		whole = operations
	}
	return objects, whole
}

// The search also tells which responses would have been valid. It gets a little work for that where a direct method has
// found a violation among few operations.
const (
	maxRefined   = 50
	refiningWork = 1_000_000
)

// judge decides about operations that belong together, in a goroutine that is left alone if the code of the
// specification does not end in time. A violation that was found by then remains one.
func judge(l *limits, s *Specification, operations []Operation, c Consistency, why bool) (Verdict, *Conflict, error) {
	type answer struct {
		verdict  Verdict
		conflict *Conflict
		err      error
	}
	answers := make(chan answer, 2) // each better than the one before
	go func() {
		var a answer
		defer func() {
			if p := recover(); p != nil {
				a = answer{err: fmt.Errorf("specification %s panicked: %v", s.Name, p)}
			}
			answers <- a
			close(answers)
		}()
		if l.over() {
			a.verdict = Unknown
			return
		}
		f := direct(s, operations, c)
		if f.limit != nil {
			l.why = f.limit
		}
		a.verdict, a.conflict = f.verdict, f.conflict
		final := f.verdict == Violated && (!why || f.conflict.Cause != "" && !f.refinable)
		if f.limit != nil || f.verdict == Holds || final {
			return
		}
		operations := prune(s, operations, c)
		switch {
		case f.verdict == Violated && (len(operations) > maxRefined || c != Linearizable):
			return
		case f.verdict == Violated:
			answers <- a
		case len(operations) == 0:
			a.verdict = Holds
			return
		}
		t, err := newTrial(l, s, operations, c)
		if a.err = err; err != nil {
			return
		}
		if f.verdict == Violated {
			refined := t.conflict(refiningWork)
			larger := f.refinable && len(refined.Operations) > len(f.conflict.Operations)
			if !refined.Longer && !larger {
				a.conflict = refined
			}
		} else if a.verdict = t.decide(t.calls, nil); a.verdict == Violated && why {
			a.conflict = &Conflict{Operations: operations, Impossible: -1, Longer: true}
			answers <- a
			a.conflict = t.conflict(shorteningWork)
		}
		a.err = l.failure
	}()
	best, limit, end := answer{verdict: Unknown}, l.Done(), (<-chan time.Time)(nil)
	for {
		select {
		case a, more := <-answers:
			if !more {
				return best.verdict, best.conflict, best.err
			}
			best = a
		case <-limit: // the search notices it at its next step
			limit, end = nil, time.After(grace)
		case <-end:
			return best.verdict, best.conflict, best.err
		}
	}
}
