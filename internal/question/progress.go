package question

// This file asks whether a model makes progress under a partition. A model either has a form for that, which breaks
// the links itself at any time, or else the steps that receive a blocked message are disabled from the start.

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/spec"
)

// NamesProgress reports whether one of the properties is a temporal one of the model, with or without a partition.
func NamesProgress(e *catalog.Entry, properties ...string) bool {
	at := variant.Defaults(e)
	if len(properties) == 0 || at.Values == nil {
		return false
	}
	sizes := []catalog.Constants{at}
	if live, ok := search.LiveSize(e, at); ok {
		sizes = append(sizes, live)
	}
	if e.Liveness.BreaksLinks() {
		if c, err := e.Constants(search.SizeUnderPartition(e, nil, ""), ""); err == nil {
			sizes = append(sizes, catalog.WithBrokenLinks(c, func(string, string) bool { return false }))
		}
	}
	isNamed := func(p *machine.Property) bool { return p.Kind.Temporal() && slices.Contains(properties, p.Name) }
	return slices.ContainsFunc(sizes, func(c catalog.Constants) bool {
		m := variant.Build(e, c)
		return m != nil && slices.ContainsFunc(m.Properties, isNamed)
	})
}

// errNotOnlyProgress rejects the other parts of a question, which are about the model for safety.
var errNotOnlyProgress = errors.New("progress under a partition cannot be checked with a story, a given state, " +
	"--from, --reach or --invariant; use only --partition and --liveness")

// IsOnlyPartition reports whether a question has nothing but a partition and restrictions of steps.
func IsOnlyPartition(q asking.Question) bool {
	return q.Partition != "" && !q.Moves() && q.Properties() == nil
}

// selectsForm reports whether some typed constants select a form for progress.
func selectsForm(e *catalog.Entry, typed map[string]int) bool {
	c, err := e.Constants(typed, "")
	return err == nil && search.InProgressForm(e, c)
}

// fitProgress returns the constants at which a model with a form for progress is checked under a partition.
func fitProgress(e *catalog.Entry, q asking.Question, s Setting) (map[string]int, error) {
	l := e.Liveness
	if !l.BreaksLinks() {
		return nil, withoutForm(e, q, s)
	}
	for _, name := range l.Form {
		if v, typed := s.Typed[name]; typed && v != search.SizeUnderPartition(e, nil, s.Bug)[name] {
			return nil, partition.NotForProgress(e, "--"+name)
		}
	}
	typed := merged(s.Saved, s.Typed)
	if c, err := e.Constants(typed, ""); err == nil { // the other constants depend on the number of nodes
		typed = merged(typed, fitPartition(e, search.WithoutForm(e, c), q, typed))
	}
	return search.SizeUnderPartition(e, typed, s.Bug), nil
}

// boundsWithSenders returns lower bounds for a model that records the senders of its messages only for a partition.
// That multiplies its states, and a search for progress has no reductions. An edit may need the usual bounds.
func boundsWithSenders(e *catalog.Entry, typed map[string]int) map[string]int {
	if e.Feasible == nil || e.Original != nil || e.Questions == nil || e.Questions.Links == nil ||
		e.Questions.Links.New == nil {
		return nil
	}
	feasible, bounds := e.Feasible(typed), map[string]int{}
	for _, p := range e.Params {
		if _, isTyped := typed[p.Name]; p.Bound && !isTyped && feasible[p.Name] > 0 {
			bounds[p.Name] = min(feasible[p.Name], p.Default)
		}
	}
	return bounds
}

// withoutForm rejects a model whose form for progress knows nothing of partitions. If one side has a majority of the
// nodes, the error gives the command in which the others stop, since the majority cannot tell the difference.
func withoutForm(e *catalog.Entry, q asking.Question, s Setting) error {
	c, err := e.Constants(s.Typed, "")
	if err != nil {
		return err
	}
	c = search.WithoutForm(e, c)
	for name, n := range fitPartition(e, c, q, s.Typed) {
		c = c.With(name, n)
	}
	model, err := search.Make(e, c)
	if err != nil {
		return err
	}
	network, err := partition.NetworkOf(e, c, model.Untyped())
	if err != nil {
		return err
	}
	cut, err := partition.Flag(q).Read(network.Nodes, network.Roaming)
	if err != nil {
		return err
	}
	const refusal = "the progress of %s cannot be checked under a partition"
	largest := 0
	for _, side := range cut.Sides {
		isRoaming := func(node string) bool { return slices.Contains(network.Roaming, node) }
		largest = max(largest, len(slices.DeleteFunc(slices.Clone(side), isRoaming)))
	}
	if e.Liveness.Down == "" || cut.Partial() || largest == len(network.Nodes) {
		return fmt.Errorf(refusal+"; ask with --reach what a side can do", e.Name)
	}
	flags := search.Flags(e, merged(variant.Given(e, c), map[string]int{e.Liveness.Down: len(network.Nodes) - largest}))
	if s.Bug != "" {
		flags += " --bug " + s.Bug
	}
	return fmt.Errorf(refusal+"; to the largest side, the other nodes look stopped, so replace --partition with: "+
		"%s --liveness", e.Name, flags)
}

// breakingLinks returns the entry whose form for progress has the partition of a question, if it has such a form.
func breakingLinks(e *catalog.Entry, q asking.Question) *catalog.Entry {
	if !q.Progress || !e.Liveness.BreaksLinks() {
		return e
	}
	under := func(build constructor) constructor {
		if build == nil {
			return nil
		}
		return func(c catalog.Constants) (catalog.Checkable, error) {
			if !search.InProgressForm(e, c) { // the model for safety, with which an edit is compared
				return build(c)
			}
			cut, err := cutOfForm(e, q, c)
			if err != nil {
				return nil, err
			}
			return build(catalog.WithBrokenLinks(c, cut.Separates))
		}
	}
	out := *e
	out.New, out.Liveness = under(e.New), new(*e.Liveness)
	out.Liveness.Unranked = under(e.Liveness.Unranked)
	// With a bug, the form takes no shortcuts. Nor may the model that it is compared with, or every step would differ.
	out.Correct = under(func(c catalog.Constants) (catalog.Checkable, error) { return e.WithoutBug(catalog.AsEdited(c)) })
	return &out
}

func cutOfForm(e *catalog.Entry, q asking.Question, c catalog.Constants) (partition.Partition, error) {
	return partition.Flag(q).Read(e.Liveness.Partition.Nodes(c), nil)
}

// hasOwnForm reports whether the model has applied the partition itself.
func (a *answering) hasOwnForm() bool {
	return a.asked.Question.Progress && a.asked.Base.Liveness.BreaksLinks()
}

// withLinks returns the constants with the partition.
func (a *answering) withLinks() catalog.Constants {
	return catalog.WithBrokenLinks(a.constants, a.cut.Separates)
}

// admitProgress returns an error unless the model gives a true answer about progress under the partition. A timer that
// waits for a failure, for example, would in reality also fire for a node that is cut off.
func (a *answering) admitProgress() error {
	e, m := a.asked.Base, a.model
	var declared *catalog.Partitioned
	if e.Liveness != nil {
		declared = e.Liveness.Partition
	}
	if declared != nil && declared.Unsupported != nil {
		if why := declared.Unsupported(a.withLinks()); why != "" {
			return errors.New("progress cannot be checked under this partition: " + why)
		}
	}
	if !slices.ContainsFunc(m.Properties, func(p *machine.Property) bool { return p.Kind.Temporal() }) {
		return errors.New("progress cannot be checked under a partition: " + search.NoTemporalProperty(e, a.constants) +
			"; ask with --reach what a side can do")
	}
	for _, action := range m.Actions {
		if declared == nil && m.Environment[action.Name] == spec.Timeout {
			return fmt.Errorf("progress cannot be checked under a partition, because the timeout %s may not notice it; "+
				"if it fires whatever the other nodes do, set Entry.Liveness.Partition to &catalog.Partitioned{}", action.Name)
		}
	}
	return nil
}

// Cause explains how the partition causes the loop of a behaviour, or returns "". If v is nil, it explains why there is
// no such loop.
func (a *answering) Cause(v *explorer.Behaviour) string {
	if !a.hasOwnForm() || a.asked.Base.Liveness.Partition.Why == nil {
		return ""
	}
	why := a.asked.Base.Liveness.Partition.Why
	if v == nil {
		return why(a.withLinks(), nil)
	}
	if v.Lasso == nil || v.Lasso.Bounded {
		return ""
	}
	run := lassoOf(a, v)
	if run == nil {
		return ""
	}
	return why(a.withLinks(), run.States[run.Loop:])
}

// lassoOf returns the states of a behaviour with a loop, or nil if the model does not have that behaviour.
func lassoOf(model catalog.Checkable, v *explorer.Behaviour) *catalog.Lasso {
	m, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil
	}
	path, err := behaviour.NewGuide(m).Along(v.Trace)
	if err != nil {
		return nil
	}
	run, stateType := &catalog.Lasso{Loop: v.Lasso.Loop}, model.Untyped().State
	for _, place := range path {
		state := m.NewInterpreter().Decode([]byte(place.Key())) // an interpreter reuses its state
		run.States = append(run.States, reflect.NewAt(stateType, state).Interface())
	}
	return run
}

// Rounds tells a behaviour with a loop in one line for each round. It returns nil if the model cannot.
func (a *answering) Rounds(v *explorer.Behaviour) []catalog.Round {
	if tell, run := a.asked.Base.Liveness.Partition.Rounds, lassoOf(a, v); tell != nil && run != nil {
		return tell(a.withLinks(), *run)
	}
	return nil
}

// Decisive returns the bounds that can change the answer about progress, or nil.
func (a *answering) Decisive() map[string]int {
	if !a.hasOwnForm() || a.asked.Base.Liveness.Partition.Decisive == nil {
		return nil
	}
	return a.asked.Base.Liveness.Partition.Decisive(a.withLinks())
}

// The budgets for the cases of an outlook, in states.
const (
	caseStates    = 300_000   // for one search
	outlookStates = 1_500_000 // after which no further search is begun
)

// Outlook says in which cases the protocol makes progress, given the result of its check. It returns nil if the model
// does not say, or if the question is not about the whole of the original protocol.
func Outlook(ctx context.Context, e *catalog.Entry, c catalog.Constants, r *explorer.Result) *catalog.Outlook {
	a, err := answeringAt(e, c)
	if err != nil || !a.hasOwnForm() || a.asked.Base.Liveness.Partition.Outlook == nil {
		return nil
	}
	if q := a.asked.Question; c.Bug != "" || e.Original != nil || len(q.Only)+len(q.Never) > 0 {
		return nil
	}
	isLoop := func(v *explorer.Behaviour) bool { return v != nil && v.Lasso != nil && !v.Lasso.Bounded }
	holds := func(r *explorer.Result) bool {
		return slices.ContainsFunc(r.Ledger.Temporal, func(t explorer.TemporalStatus) bool {
			return t.Verdict == explorer.Holds
		})
	}
	var stuck *catalog.Lasso
	if isLoop(r.Violation()) {
		stuck = lassoOf(a, r.Violation())
	}
	if stuck == nil && (r.Verdict != explorer.Holds || !holds(r)) {
		return nil
	}
	searched := uint64(0)
	find := func(model catalog.Checkable, property string) (*catalog.Lasso, bool) {
		if searched > outlookStates {
			return nil, false
		}
		o := explorer.CheckOptions{Properties: []string{property}}
		o.MaxStates, o.SparseLiveness = caseStates, true
		r, err := explorer.Check(ctx, model, o)
		if err != nil {
			return nil, false
		}
		if searched += r.Distinct; isLoop(r.Violation()) {
			run := lassoOf(model, r.Violation())
			return run, run != nil
		}
		isCut := slices.ContainsFunc(r.Ledger.Constraints, func(c explorer.Cut) bool { return c.Steps > 0 })
		return nil, holds(r) && !isCut
	}
	outlook := a.asked.Base.Liveness.Partition.Outlook(a.withLinks(), stuck, find)
	if ctx.Err() != nil { // verify could not repeat the cases that were stopped
		return nil
	}
	return outlook
}
