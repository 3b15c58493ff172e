package mirror

import (
	"cmp"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Kind is a kind of difference.
type Kind string

// The kinds of differences. Each describes what Difference.Side has, and the other side lacks.
const (
	KindStep      Kind = "step"          // a step from the last state
	KindInvariant Kind = "invariant"     // a violation in the last state
	KindStepCheck Kind = "step property" // a violation by the last step, or by an initial state as such
	KindStates    Kind = "states"        // two states where the other side has one
)

// Difference is a behaviour of both sides, at the end of which they differ.
type Difference struct {
	Kind Kind `json:"kind"`
	Side Side `json:"side"`
	// Behaviour starts with the initial state. Except for KindStates, no difference shows after fewer steps.
	Behaviour   []Step        `json:"behaviour"`
	ModelState  machine.Value `json:"model_state"`
	ModuleState machine.Value `json:"module_state"`
	// Ambiguous reports that a step of the behaviour has several counterparts. None of them removes the difference,
	// and the behaviour has the one that agrees longest, and then the one that has the most similar steps.
	Ambiguous bool `json:"ambiguous"`

	// Step is the step that the other side lacks, and Enabled lists the steps of the other side.
	Step    string   `json:"step,omitempty"`
	Enabled []string `json:"enabled,omitempty"`
	// AtBound reports that a bound or a constraint excludes some step of the other side there, which may be this one.
	AtBound bool `json:"-"`
	// Property is the property that is violated, with its message.
	Property string `json:"property,omitempty"`
	Message  string `json:"message,omitempty"`
	// Second is another behaviour. It leads Side to SecondState, and the other side to the same state as Behaviour.
	Second      []Step         `json:"second_behaviour,omitempty"`
	SecondState *machine.Value `json:"second_state,omitempty"`

	// ByName, if not empty, lists actions such that the sides agree if the arguments of these are ignored.
	ByName []string `json:"agree_by_name,omitempty"`

	initial [2]int            // the numbers of initial states of the model and of the module
	names   map[string]string // of the model's steps: see graph.names
}

func (d *Difference) name(label string) string { return cmp.Or(d.names[label], label) }

// Step is a step as each side labels it.
type Step struct {
	Model  string `json:"model"`
	Module string `json:"module"`

	name string // Model for people; empty for an initial state
}

// pair is a step of both graphs.
type pair [2]edge

func (p pair) nodes() [2]int32 { return [2]int32{p[0].to, p[1].to} }

func (p *partition) step(both pair) Step {
	label := p.graphs[0].text(both[0].label)
	return Step{label, p.graphs[1].text(both[1].label), p.graphs[0].names[label]}
}

// answers returns the edges of the other side's node that have the same move as an edge of one side.
func (p *partition) answers(at [2]int32, side int, e edge) (all []pair) {
	for _, f := range p.graphs[1-side].from(at[1-side]) {
		if p.move[1-side][f.label] == p.move[side][e.label] {
			var both pair
			both[side], both[1-side] = e, f
			all = append(all, both)
		}
	}
	return all
}

// attack returns an edge for which each answer leads to nodes that were separated earlier than the given ones, and the
// answers. If possible, that is an edge without answers, or else with only one.
func (p *partition) attack(at [2]int32) (side int, e edge, answers []pair) {
	round, found := p.separation(at), false
	holds := func(both pair) bool { return p.separation(both.nodes()) >= round }
	for s, g := range p.graphs {
		for _, f := range g.from(at[s]) {
			if all := p.answers(at, s, f); !slices.ContainsFunc(all, holds) && (!found || len(all) < len(answers)) {
				side, e, answers, found = s, f, all, true
			}
		}
	}
	return side, e, answers
}

// behavioural returns a shortest behaviour that tells the sides apart, or nil if they are bisimilar.
func (p *partition) behavioural() *Difference {
	if p.bisimilar() {
		return nil
	}
	d := new(Difference)
	var at [2]int32
	for d.Kind == "" {
		if p.separation(at) == 0 {
			side, k := p.differing(p.graphs[0].nodes[at[0]].violated, p.graphs[1].nodes[at[1]].violated)
			p.violation(d, KindInvariant, side, k, at[side], 0)
			break
		}
		side, e, answers := p.attack(at)
		if answers == nil {
			at = p.unanswered(d, at, side, e)
			break
		}
		best := answers[0]
		for _, both := range answers {
			d.Ambiguous = d.Ambiguous || both.nodes() != answers[0].nodes()
			later := cmp.Compare(p.separation(both.nodes()), p.separation(best.nodes()))
			if later > 0 || later == 0 && p.unshared(both.nodes()) < p.unshared(best.nodes()) {
				best = both
			}
		}
		d.Behaviour, at = append(d.Behaviour, p.step(best)), best.nodes()
	}
	d.ModelState, d.ModuleState = p.graphs[0].view(at[0]), p.graphs[1].view(at[1])
	return d
}

// unshared counts the moves that only one of two nodes has. Of the counterparts that agree equally long, the one with
// the fewest is most likely the intended one; any other would put the blame on an action that is correct.
func (p *partition) unshared(at [2]int32) (count int) {
	sides := map[int32]int{}
	for side, g := range p.graphs {
		if at[side] >= g.expanded() {
			return 0
		}
		for _, e := range g.from(at[side]) {
			sides[p.move[side][e.label]] |= 1 << side
		}
	}
	for _, has := range sides {
		if has != 1<<0|1<<1 {
			count++
		}
	}
	return count
}

// unanswered describes an edge that the other side lacks, or has only with other violations. It returns the nodes at
// the end of the behaviour.
func (p *partition) unanswered(d *Difference, at [2]int32, side int, e edge) [2]int32 {
	ours, other := p.moves[p.move[side][e.label]], p.graphs[1-side]
	var enabled []string
	for _, f := range other.from(at[1-side]) {
		if theirs := p.moves[p.move[1-side][f.label]]; theirs.group == ours.group && theirs.args == ours.args {
			var both pair
			both[side], both[1-side] = e, f
			side, k := p.differing(p.moves[p.move[0][both[0].label]].violated, p.moves[p.move[1][both[1].label]].violated)
			p.violation(d, KindStepCheck, side, k, at[side], both[side].to)
			d.Behaviour = append(d.Behaviour, p.step(both))
			return both.nodes()
		}
		if text := other.text(f.label); !slices.Contains(enabled, text) {
			enabled = append(enabled, text)
		}
	}
	d.Kind, d.Side, d.Step, d.Enabled = KindStep, p.graphs[side].side, p.graphs[side].text(e.label), enabled
	d.names = p.graphs[0].names
	d.AtBound = other.nodes[at[1-side]].bounded
	return at
}

// differing returns the first property that only one side violates, and that side.
func (p *partition) differing(model, module violations) (side, property int) {
	for model.has(property) == module.has(property) {
		property++
	}
	if model.has(property) {
		return 0, property
	}
	return 1, property
}

func (p *partition) violation(d *Difference, kind Kind, side, property int, n, to int32) {
	g := p.graphs[side]
	d.Kind, d.Side, d.Property, d.Message = kind, g.side, p.properties.names[property], g.whyFalse(property, n, to)
}

// split returns two states of one side that correspond to one state of the other, or nil if the bisimilar graphs have
// the same numbers of states at all depths.
func (p *partition) split() *Difference {
	model, module := p.graphs[0], p.graphs[1]
	if slices.Equal(model.levels, module.levels) || slices.Equal(model.mirroredLevels(), module.levels) {
		return nil
	}
	for level, end := range model.levels {
		if other := module.levels[level]; end > other {
			return p.collision(0, end)
		} else if end < other {
			return p.collision(1, other)
		}
	}
	return nil
}

// mirroredLevels returns the levels that the model would have if the states with the same mirror were one. They may
// differ in which objects they share, or in a key whose value is zero.
func (g *graph) mirroredLevels() (levels []int32) {
	if !codec.IsGraph(g.model.State) {
		return g.levels
	}
	seen, f, n := map[uint64]bool{}, newForm(), int32(1)
	for _, end := range g.levels {
		for ; n < end; n++ {
			seen[codec.Hash([]byte(f.normal(g.contents(n), Model).Key()))] = true
		}
		levels = append(levels, int32(len(seen))+1) // and the root
	}
	return levels
}

// collision follows on the other side the shortest behaviour to each node of one side before end. The other side has
// fewer nodes within that depth, so two behaviours lead it to the same one.
func (p *partition) collision(side int, end int32) *Difference {
	g := p.graphs[side]
	last := make([]pair, end)  // step to each node
	left := make([]int32, end) // the rounds in which each node and its partner must be equivalent
	if left[0] = never; !p.complete() {
		left[0] = int32(len(g.levels))
	}
	owners := map[int32]int32{}
	behaviour := func(n int32) (steps []Step) {
		for ; n != 0; n = g.nodes[n].via.to {
			steps = append(steps, p.step(last[n]))
		}
		slices.Reverse(steps)
		return steps
	}
	for n := int32(1); ; n++ {
		via := g.nodes[n].via
		if left[n] = left[via.to]; left[n] != never {
			left[n]--
		}
		answers := slices.DeleteFunc(p.answers(last[via.to].nodes(), side, edge{via.label, n}),
			func(both pair) bool { return p.separation(both.nodes()) < left[n] })
		last[n] = answers[max(0, slices.IndexFunc(answers, func(both pair) bool { return owners[both[1-side].to] == 0 }))]
		partner := last[n][1-side].to
		if first := owners[partner]; first != 0 {
			at := last[first].nodes()
			return &Difference{
				Kind: KindStates, Side: g.side, Behaviour: behaviour(first), Second: behaviour(n),
				ModelState: p.graphs[0].view(at[0]), ModuleState: p.graphs[1].view(at[1]), SecondState: new(g.view(n)),
			}
		}
		owners[partner] = n
	}
}
