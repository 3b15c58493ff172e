package lockstep

import (
	"errors"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
)

const (
	walkLength = 100
	favour     = 4 // multiplies the weight of a favoured action
	// auditions is the number of walks of which one is compared. The model alone is much faster than the comparison.
	auditions = 8
)

// walk is a behaviour of the model. States are in their raw encoding.
type walk struct {
	start string
	steps []step
}

type step struct {
	id       machine.Instance
	to       string
	siblings []step // other steps from the same state that must be compared too
}

// walker generates the walks of a model, without reductions.
type walker struct {
	machine.Ignore
	opts    Options
	model   *machine.Model
	machine *machine.Machine
	worker  machine.Worker
	random  *rand.Rand
	starts  []string
	walks   int
	seen    map[feature]int // how many walks have had it

	parent  string
	enabled []step // from the parent, without those that change nothing
	buf     []byte
}

func newWalker(m *machine.Model, opts Options) (*walker, error) {
	compiled, err := mirror.WithLinks(viewingOnce(m)).Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, err
	}
	w := &walker{
		opts: opts, model: m, machine: compiled, worker: compiled.NewWorker(),
		random: rand.New(rand.NewPCG(opts.Seed, 1)), seen: map[feature]int{},
	}
	w.worker.Keep(true)
	w.worker.Initial(func() { w.starts = append(w.starts, string(w.worker.EncodeRaw(nil))) })
	if w.starts == nil {
		return nil, errors.New("the model has no initial state")
	}
	return w, nil
}

func (w *walker) expand(state string) {
	w.parent, w.enabled = state, w.enabled[:0]
	w.worker.LoadRaw([]byte(state))
	w.worker.Expand(w, false)
}

// Successor implements machine.Sink.
func (w *walker) Successor(id machine.Instance, _ uint64) {
	w.buf = w.worker.EncodeRaw(w.buf[:0])
	if string(w.buf) != w.parent {
		w.enabled = append(w.enabled, step{id: id, to: string(w.buf)})
	}
}

func (w *walker) action(s step) string { return w.machine.Actions[s.id.Action()].Name }

func (w *walker) view(state string) machine.Value {
	w.worker.LoadRaw([]byte(state))
	return mirror.Contents(w.model, w.worker.State())
}

func (w *walker) labels(state string, steps []step) (all []string) {
	for _, s := range steps {
		w.expand(state)
		all = append(all, machine.StepName(w.worker, s.id))
		state = s.to
	}
	return all
}

// next returns the walk to compare next: one for each script, and then the most unusual of a few.
func (w *walker) next() (best walk) {
	w.walks++
	if w.walks <= len(w.opts.Scripts) {
		return w.extend(w.scripted(w.opts.Scripts[w.walks-1]), true)
	}
	var shown []feature
	highest := -1.0
	for range auditions {
		candidate := w.extend(walk{start: w.starts[w.random.IntN(len(w.starts))]}, false)
		features, rarity := w.features(candidate), 0.0
		for _, f := range features {
			rarity += 1 / float64((1+w.seen[f])*(1+w.seen[f]))
		}
		if rarity > highest {
			best, shown, highest = candidate, features, rarity
		}
	}
	for _, f := range shown {
		w.seen[f]++
	}
	return best
}

// feature is a kind of step: its action, the variables that it changes, and how often the walk has had such a step.
type feature struct {
	action, earlier int
	changed         uint64
}

func (w *walker) features(of walk) (all []feature) {
	variables := func(state string) []uint64 {
		w.worker.LoadRaw([]byte(state))
		return w.worker.VariableValues(nil)
	}
	before, counts := variables(of.start), map[feature]int{}
	for _, s := range of.steps {
		after, kind := variables(s.to), feature{action: s.id.Action()}
		for k := range after {
			if after[k] != before[k] {
				kind.changed |= 1 << (k % 64)
			}
		}
		all = append(all, feature{kind.action, counts[kind], kind.changed})
		counts[kind]++
		before = after
	}
	return all
}

// scripted returns the walk that follows the most labels of a script.
func (w *walker) scripted(script []string) walk {
	longest := walk{start: w.starts[0]}
	for _, state := range w.starts {
		candidate := walk{start: state}
		for _, label := range script {
			w.expand(state)
			k := slices.IndexFunc(w.enabled, func(s step) bool { return w.worker.Label(s.id) == label })
			if k < 0 {
				break
			}
			candidate.steps = append(candidate.steps, w.enabled[k])
			state = w.enabled[k].to
		}
		if len(candidate.steps) > len(longest.steps) {
			longest = candidate
		}
	}
	return longest
}

// extend continues a walk at random. If withSiblings is set, the first new step has all its siblings.
func (w *walker) extend(begun walk, withSiblings bool) walk {
	state, weights := begun.start, w.weights()
	if n := len(begun.steps); n > 0 {
		state = begun.steps[n-1].to
	}
	for k := range walkLength {
		w.expand(state)
		if len(w.enabled) == 0 {
			break
		}
		s := w.choose(weights)
		if k == 0 && withSiblings {
			s.siblings = slices.Clone(w.enabled)
		}
		begun.steps = append(begun.steps, s)
		state = s.to
	}
	return begun
}

// weights draws the weights of the actions for one walk. With equal ones, time-outs and crashes would use up their
// bounds before the protocol gets anywhere.
func (w *walker) weights() (all []int) {
	for _, a := range w.machine.Actions {
		weight := 1 << w.random.IntN(5)
		if disturbs := a.Environment != "" && a.Environment != machine.Request; !disturbs {
			weight *= 16
		}
		if slices.Contains(w.opts.Favoured, a.Name) && w.random.IntN(2) == 0 {
			weight *= favour
		}
		all = append(all, weight)
	}
	return all
}

func (w *walker) choose(weights []int) (chosen step) {
	total := 0
	for _, s := range w.enabled {
		weight := weights[s.id.Action()]
		total += weight
		if w.random.IntN(total) < weight {
			chosen = s
		}
	}
	return chosen
}
