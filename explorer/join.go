package explorer

// This file ends a distributed search: every rank learns what the others have found, with the paths to it, and then
// makes the result as a search on one machine does.

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/overflow"
	"github.com/mcheck/mcheck/internal/engine/parents"
	"github.com/mcheck/mcheck/internal/engine/reduction"
)

// summary is what only one rank knows at the end of a search.
type summary struct {
	findings             []located[finding]
	failures             []located[sentFailure] // at most one
	moves                []located[overflow.Move]
	tooDeep, historyOnly uint64
	receipts             []receipt
	effective            []bool
	abstractStates       [][]uint64 // by refinement
	abstractSteps        [][][2]uint64
	usage                RankUsage
}

// located is a value with the serial number of the state that it calls its parent.
type located[T any] struct {
	serial uint64
	value  T
}

func (s *search) summary() summary {
	c := s.share
	own := summary{tooDeep: s.tooDeep, receipts: s.receipts(), usage: s.usage(), historyOnly: s.historyOnly()}
	for _, f := range s.findings {
		own.findings = append(own.findings, located[finding]{c.expanded.serial(f.parent), f})
	}
	if f := s.failure; f != nil && f != failedElsewhere {
		own.failures = append(own.failures, located[sentFailure]{c.expanded.serial(f.parent), f.sent(c)})
	}
	for _, m := range s.totals.hazards.moves {
		own.moves = append(own.moves, located[overflow.Move]{c.expanded.serial(m.Parent), m})
	}
	for a := range s.machine.Actions {
		own.effective = append(own.effective, s.effective(a))
	}
	for _, seen := range s.abstract() {
		own.abstractStates = append(own.abstractStates, slices.Collect(maps.Keys(seen.states)))
		own.abstractSteps = append(own.abstractSteps, slices.Collect(maps.Keys(seen.steps)))
	}
	return own
}

func (s *search) usage() RankUsage {
	c := s.share
	u := RankUsage{
		Expanded: uint64(c.expanded.len()), StateBytes: 8*uint64(c.made.len()) + c.peakFrontier,
		SentBytes: c.sent - c.sentBefore, PeakRSS: memory.PeakResident(),
	}
	for _, slots := range slices.Concat(s.tables.Sizes(), s.historyFree.Sizes()) {
		u.StateBytes += 8 * uint64(slots)
	}
	for p := range s.tables {
		u.States += uint64(s.tables[p].Len())
	}
	return u
}

// join combines what the ranks know.
func (s *search) join() {
	c := s.share
	if c == nil {
		return
	}
	var all summary
	c.effective = make([]bool, len(s.machine.Actions))
	for _, other := range gather(c.peers, s.summary()) {
		all.findings = append(all.findings, other.findings...)
		all.failures = append(all.failures, other.failures...)
		all.moves = append(all.moves, other.moves...)
		all.receipts = append(all.receipts, other.receipts...)
		all.tooDeep += other.tooDeep
		c.historyOnly += other.historyOnly
		c.usage = append(c.usage, other.usage)
		for a, effective := range other.effective {
			c.effective[a] = c.effective[a] || effective
		}
		for k, seen := range s.refined {
			for _, fp := range other.abstractStates[k] {
				seen.states[fp] = true
			}
			for _, step := range other.abstractSteps[k] {
				seen.steps[step] = true
			}
		}
	}
	s.tooDeep, s.resumedReceipts, c.paths = all.tooDeep, nil, map[uint32][]uint32{}
	for _, p := range s.machine.Properties {
		for _, a := range s.machine.Actions {
			if r := (receipt{handler: a.Name, property: p.Name}); slices.Contains(all.receipts, r) {
				s.resumedReceipts = append(s.resumedReceipts, r)
			}
		}
	}
	// From here on, the parents of moves, findings and the failure are keys of c.paths, in the order of the states.
	next := s.joinMoves(all.moves)
	next = s.joinFindings(all.findings, next)
	s.joinFailure(all.failures, next)
	if s.reason != "" && !s.overBudget && !c.hung {
		serials := latestOrdinals(c.numbered - firstSerial)
		for k := range serials {
			serials[k] += firstSerial
		}
		for _, hops := range s.retrace(serials) {
			c.latest = append(c.latest, pathOf(hops))
		}
	}
	c.joined = true
}

// joinMoves merges the samples of moves, and returns the first key that it has not used.
func (s *search) joinMoves(all []located[overflow.Move]) (next uint32) {
	var serials []uint64
	for _, m := range all {
		serials = append(serials, m.serial)
	}
	slices.Sort(serials)
	var moves []overflow.Move
	for _, m := range all {
		key, _ := slices.BinarySearch(serials, m.serial)
		m.value.Parent = uint32(key)
		moves = append(moves, m.value)
	}
	s.totals.hazards.moves = overflow.Sample(moves)
	for _, o := range s.machine.Overflows(s.totals.hazards.moves) {
		if o.Certain { // see judgeOverflows
			s.share.paths[o.Parent] = pathOf(s.retrace(serials[o.Parent:][:1])[0])
			break
		}
	}
	return uint32(len(serials))
}

// joinFindings keeps the least finding of each property. It uses keys from next on, and returns the first unused one.
func (s *search) joinFindings(all []located[finding], next uint32) uint32 {
	sorting.Func(all, func(a, b located[finding]) int {
		return cmp.Or(cmp.Compare(a.value.property, b.value.property), cmp.Compare(a.value.depth, b.value.depth),
			cmp.Compare(a.serial, b.serial), cmp.Compare(a.value.step, b.value.step))
	})
	all = slices.CompactFunc(all, func(a, b located[finding]) bool { return a.value.property == b.value.property })
	var serials []uint64
	for _, f := range all {
		serials = append(serials, f.serial)
	}
	trails := s.retrace(serials)
	for k := range all {
		f := &all[k]
		if slices.Contains([]int{deadlock, hangs, assertInStep}, f.value.property) { // see findingInParent
			f.serial, f.value.step, trails[k] = trails[k][0].parent, trails[k][0].step, trails[k][1:]
			serials[k] = f.serial
		}
	}
	slices.Sort(serials)
	s.findings = nil
	for k, f := range all {
		key, _ := slices.BinarySearch(serials, f.serial)
		f.value.parent = s.share.keepPath(next+uint32(key), trails[k])
		s.findings = append(s.findings, f.value)
	}
	return next + uint32(len(serials))
}

// joinFailure keeps the failure that comes first in the order of the work.
func (s *search) joinFailure(all []located[sentFailure], key uint32) {
	if len(all) == 0 {
		return
	}
	c := s.share
	first := slices.MinFunc(all, func(a, b located[sentFailure]) int {
		return cmp.Or(cmp.Compare(a.value.phase, b.value.phase), cmp.Compare(a.serial, b.serial))
	})
	f := first.value
	cause := s.failure.cause
	if c.remoteCause = f.rank != c.rank; c.remoteCause {
		cause = f.cause()
	}
	s.failure = &failure{
		parent: c.keepPath(key, s.retrace([]uint64{first.serial})[0]),
		step:   f.step, reached: f.reached, where: f.where, cause: cause, stack: f.stack,
	}
}

// keepPath stores the path to a state, and returns the parent by which pathTo finds it.
func (c *share) keepPath(key uint32, hops []hop) uint32 {
	if len(hops) == 0 {
		return parents.None
	}
	c.paths[key] = pathOf(hops)
	return key
}

// hop is how a state was first reached.
type hop struct {
	parent uint64
	step   uint32
}

func pathOf(hops []hop) (path []uint32) {
	for _, h := range slices.Backward(hops) {
		path = append(path, h.step)
	}
	return path
}

// retrace returns the hops from each of the states back to an initial one. Each hop is known to the rank that made
// the state.
func (s *search) retrace(serials []uint64) [][]hop {
	c := s.share
	trails, at := make([][]hop, len(serials)), slices.Clone(serials)
	for progress := len(at) > 0; progress; {
		own := make([][]hop, len(at))
		for k, serial := range at {
			for ordinal, here := c.made.ordinal(serial); here; ordinal, here = c.made.ordinal(serial) {
				parent, step := s.parents.Get(ordinal)
				serial = c.expanded.serial(parent)
				own[k] = append(own[k], hop{serial, step})
			}
		}
		progress = false
		for _, other := range gather(c.peers, own) {
			for k, hops := range other {
				if len(hops) > 0 {
					trails[k], at[k], progress = append(trails[k], hops...), hops[len(hops)-1].parent, true
				}
			}
		}
	}
	return trails
}

// agreeOnReason is called after each rank has tested the renaming of counters, which a limit may have ended on some.
func (s *search) agreeOnReason() {
	if s.share != nil && s.machine.CapsGaps {
		s.reason = cmp.Or(gather(s.share.peers, s.reason)...)
	}
}

// sentFailure is a failure on its way to other ranks.
type sentFailure struct {
	rank, phase int
	step        machine.Instance
	reached     bool
	where       string
	stack       []byte
	kind        int // index into causes, or -1
	text        string
}

// causes lists the kinds of causes that the engine tells apart, and how to make one again from its text.
var causes = []struct {
	is   func(error) bool
	make func(text string) error
}{
	{machine.IsNetworkRead, func(string) error { return machine.NetworkReadError }},
	{wraps[*asymmetryError], func(text string) error { return &asymmetryError{text} }},
	{wraps[cacheMismatch], func(string) error { return cacheMismatch{} }},
	{wraps[*reduction.EndlessSends], func(string) error { return &reduction.EndlessSends{} }},
	{wraps[*machine.EvaluationError], func(text string) error { return &machine.EvaluationError{Err: errors.New(text)} }},
	{wraps[*reduction.ImpureError], func(text string) error { return &reduction.ImpureError{What: text} }},
	{wraps[*machine.MappingError], func(text string) error { return &reduction.ImpureError{What: text} }},
	{func(err error) bool { return errors.Is(err, limit.ErrGoexit) }, func(string) error { return limit.ErrGoexit }},
}

func wraps[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

func (f *failure) sent(c *share) sentFailure {
	out := sentFailure{
		rank: c.rank, step: f.step, reached: f.reached, where: f.where, stack: f.stack, kind: -1,
		text: fmt.Sprint(f.cause),
	}
	if !c.expandFailed {
		out.phase = 1
	}
	err, _ := f.cause.(error)
	for k, kind := range slices.Backward(causes) {
		if kind.is(err) {
			out.kind = k
		}
	}
	return out
}

func (f sentFailure) cause() any {
	if f.kind < 0 {
		return f.text
	}
	return causes[f.kind].make(f.text)
}

// recoverCause runs the model's code again if it has failed on another rank, since only the text of the cause was sent.
// The cause itself may have more, such as a position in a TLA+ module.
func (s *search) recoverCause(e *ModelError) {
	if s.share == nil || !s.share.remoteCause || len(e.Trace) == 0 {
		return
	}
	limit.Exits(func() {
		if again := NewNavigator(s.machine).fail(e.Trace); again != nil && fmt.Sprint(again.Cause) == fmt.Sprint(e.Cause) {
			e.Cause = again.Cause
		}
	})
}
