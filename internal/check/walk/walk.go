// Package walk looks for violations on random walks, at sizes that are far too large for a complete search.
//
// A walk that picks its steps uniformly uses up its timeouts and crashes before the protocol gets anywhere. So each
// walk draws a weight for every action, and lets some nodes rest for a while, as if the network were partitioned. The
// seed is fixed, so the same model always has the same walks.
package walk

import (
	"bytes"
	"context"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

const (
	length        = 100 // of a walk, in steps
	branches      = 8   // the walks that go on from a state in which a lemma is false
	phaseLength   = 12  // the mean number of steps after which other nodes rest, and the weights may change
	handlerWeight = 4   // a message is usually delivered before anything else happens
	wakeUps       = 10  // a node that rests takes one in so many of its steps
	staleWork     = 300
	mostStarts    = 1_000
	bytesPerWork  = 2_048 // of successors
)

// Run is a behaviour whose last step violates a property.
type Run struct {
	Property string
	Labels   []string
}

// Walker takes the walks of one model.
type Walker struct {
	machine.Ignore

	// FalseLemma is the first run that has violated a lemma, or nil.
	FalseLemma *Run
	// Work counts the steps of all walks so far. One that had to be chosen among many large states counts several times.
	Work float64

	machine *machine.Machine
	worker  machine.Worker
	random  *rand.Rand
	lemmas  []string
	starts  [][]byte
	seen    map[string]bool // the states of all walks
	lastNew float64         // the work at which the last of them was first reached

	weights []float64       // by action
	counts  []float64       // of the enabled steps, by action
	rest    float64         // the probability that a node rests in a phase
	resting map[string]bool // by node

	enabled []machine.Instance // in the state that was expanded last
	faults  []fault            // of those steps, and of the state after the one that was taken
}

// fault is a step that violates a property.
type fault struct {
	step     machine.Instance
	property string
}

// position is the end of a walk so far.
type position struct {
	start, state []byte
	steps        []machine.Instance
}

// New returns a walker that looks for a violation of the guarantees. A false lemma only tells it where to look.
func New(model *machine.Model, guarantees, lemmas []string) (*Walker, error) {
	m, err := model.Compile(machine.CompileOptions{Properties: slices.Concat(guarantees, lemmas)})
	if err != nil {
		return nil, err
	}
	k := &Walker{machine: m, worker: m.NewWorker(), random: rand.New(rand.NewPCG(1, 7)), lemmas: lemmas}
	k.counts, k.seen = make([]float64, len(m.Actions)), map[string]bool{}
	keep := func() {
		if k.starts = append(k.starts, k.worker.EncodeRaw(nil)); len(k.starts) == mostStarts {
			k.worker.Enough()
		}
	}
	if failure := limit.Call(func() { k.worker.Initial(keep) }); failure != nil {
		return nil, failure
	}
	return k, nil
}

// Stale reports whether the walks have long reached no new state, as soon happens in a small model.
func (k *Walker) Stale() bool { return k.Work-k.lastNew > staleWork }

// Wants implements [machine.ChoosingSink].
func (k *Walker) Wants() bool { return false }

// Successor implements [machine.Sink].
func (k *Walker) Successor(step machine.Instance, _ uint64) { k.enabled = append(k.enabled, step) }

// Violated implements [machine.Sink].
func (k *Walker) Violated(step machine.Instance, property int, _ error) {
	k.faults = append(k.faults, fault{step, k.machine.Properties[property].Name})
}

// Walk takes one walk, and more from the first state in which a lemma is false. It returns a run that violates a
// guarantee, or nil. It reports false if the model's code has panicked.
func (k *Walker) Walk() (harm *Run, ok bool) {
	failure := limit.Call(func() {
		start := k.starts[k.random.IntN(len(k.starts))]
		at := position{start: start, state: start}
		var lemma string
		if harm, lemma = k.extend(&at, true); lemma == "" {
			return
		}
		if k.FalseLemma == nil {
			k.FalseLemma = k.run(at, lemma)
		}
		for n := 0; n < branches && harm == nil; n++ {
			harm, _ = k.extend(&position{start, at.state, slices.Clone(at.steps)}, false)
		}
	})
	return harm, failure == nil
}

// extend walks on from a position until a guarantee is violated, or a lemma if stopAtLemma is set.
func (k *Walker) extend(at *position, stopAtLemma bool) (harm *Run, lemma string) {
	k.rest = k.random.Float64() / 2
	isChangeable := k.random.IntN(2) == 0
	for n := range length {
		if n == 0 || k.random.IntN(phaseLength) == 0 {
			if k.resting = map[string]bool{}; n == 0 || isChangeable {
				k.drawWeights()
			}
		}
		k.enabled, k.faults = k.enabled[:0], k.faults[:0]
		k.worker.LoadRaw(at.state)
		k.worker.Expand(k, false)
		k.Work += 1 + float64(len(k.enabled)*len(at.state))/bytesPerWork
		step, next := k.take(at.state)
		if next != nil {
			k.worker.CheckState(false, func(property int, err error) { k.Violated(step, property, err) }, func(int) {})
		}
		for _, f := range k.faults {
			if !slices.Contains(k.lemmas, f.property) {
				at.steps = append(at.steps, f.step)
				return k.run(*at, f.property), ""
			}
		}
		if next == nil {
			break
		}
		at.state, at.steps = next, append(at.steps, step)
		if !k.seen[string(next)] {
			k.seen[string(next)], k.lastNew = true, k.Work
		}
		if n := slices.IndexFunc(k.faults, func(f fault) bool { return f.step == step }); n >= 0 && stopAtLemma {
			return nil, k.faults[n].property
		}
	}
	return nil, ""
}

func (k *Walker) drawWeights() {
	k.weights = k.weights[:0]
	for _, a := range k.machine.Actions {
		weight := float64(int(1) << k.random.IntN(4))
		switch {
		case a.Environment != "" && a.Environment != machine.Request:
			weight /= float64(int(1) << k.random.IntN(4))
		case a.Handler:
			weight *= handlerWeight
		}
		k.weights = append(k.weights, weight)
	}
}

// take applies one of the enabled steps that change the state, and returns it with its result. The result is nil if
// there is no such step. A node that rests seldom takes a step, unless no other node can.
func (k *Walker) take(state []byte) (step machine.Instance, next []byte) {
	var postponed []machine.Instance
	for len(k.enabled) > 0 || len(postponed) > 0 {
		if len(k.enabled) == 0 {
			step, postponed = postponed[0], postponed[1:]
		} else if step = k.pick(); k.rests(k.worker.Node(step)) && k.random.IntN(wakeUps) > 0 {
			postponed = append(postponed, step)
			continue
		}
		k.worker.Apply(step)
		if next = k.worker.EncodeRaw(nil); !bytes.Equal(next, state) {
			return step, next
		}
	}
	return step, nil
}

// pick removes one of the enabled steps, with a probability that is proportional to its weight. The steps of an action
// share its weight, since there may be one for each quorum. Each message has the full weight of its handler.
func (k *Walker) pick() machine.Instance {
	clear(k.counts)
	for _, step := range k.enabled {
		k.counts[step.Action()]++
	}
	total, chosen := 0.0, 0
	for n, step := range k.enabled {
		weight := k.weights[step.Action()]
		if !k.machine.Actions[step.Action()].Handler {
			weight /= k.counts[step.Action()]
		}
		if total += weight; k.random.Float64()*total < weight {
			chosen = n
		}
	}
	step := k.enabled[chosen]
	k.enabled = slices.Delete(k.enabled, chosen, chosen+1)
	return step
}

// rests reports whether a node rests in this phase.
func (k *Walker) rests(node string) bool {
	if _, drawn := k.resting[node]; !drawn {
		k.resting[node] = node != "" && k.random.Float64() < k.rest
	}
	return k.resting[node]
}

// run takes the steps to a position again, to read their labels.
func (k *Walker) run(at position, property string) *Run {
	r, state := &Run{Property: property}, at.start
	for _, step := range at.steps {
		k.worker.LoadRaw(state)
		k.worker.Expand(machine.Ignore{}, false)
		r.Labels = append(r.Labels, k.worker.Label(step))
		k.worker.Apply(step)
		state = k.worker.EncodeRaw(nil)
	}
	return r
}

// follow returns the run as a path of a model, which may be nil. The path is nil if the model does not have the run, or
// if it does not end in the violation.
func (r *Run) follow(model *machine.Model) (*behaviour.Guide, behaviour.Goal, behaviour.Path) {
	if model == nil {
		return nil, nil, nil
	}
	m, err := model.Compile(machine.CompileOptions{Properties: []string{r.Property}})
	if err != nil {
		return nil, nil, nil
	}
	guide := behaviour.NewGuide(m)
	goal := guide.GoalOf(&explorer.Behaviour{Kind: explorer.Safety, Property: r.Property})
	path, _, err := guide.Follow(r.Labels, nil, goal)
	if err != nil {
		return nil, nil, nil
	}
	return guide, goal, path
}

// Fits reports whether a model has the run, and violates the property at its end. The model may be nil.
func (r *Run) Fits(model *machine.Model) bool {
	_, _, path := r.follow(model)
	return path != nil
}

// Shorten drops the steps that the violation does not need in a model, and returns the others as a trace. It returns
// nil if the run does not fit the model.
func (r *Run) Shorten(ctx context.Context, model *machine.Model) []explorer.Step {
	guide, goal, path := r.follow(model)
	if path == nil {
		return nil
	}
	path, err := guide.Minimize(ctx, path, goal)
	if err != nil {
		return nil
	}
	trace, err := guide.Trace(path)
	if err != nil {
		return nil
	}
	r.Labels = behaviour.Labels(trace[1:])
	return trace
}
