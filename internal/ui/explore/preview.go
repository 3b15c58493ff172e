package explore

import (
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// previews describes the possible steps of a stage without formatting the state after each, which for five Raft
// servers takes most of the time of an answer.
type previews struct {
	machine.Ignore
	machine *machine.Machine
	worker  machine.Worker
	from    []byte             // the state before the steps
	steps   []machine.Instance // in the order of Ahead.Places
}

func (p *previews) Successor(step machine.Instance, _ uint64) { p.steps = append(p.steps, step) }
func (p *previews) Cut(step machine.Instance, _ int)          { p.steps = append(p.steps, step) }

// previews returns those of the steps from the end of the walk, or nil if the steps need their states.
func (w *walk) previews(ahead *explorer.Ahead) *previews {
	if !w.staged || w.last() == nil || w.real != nil {
		return nil
	}
	return w.previewsAt(w.last(), ahead)
}

// previewsAt is previews for any place.
func (w *walks) previewsAt(at *explorer.Place, ahead *explorer.Ahead) *previews {
	if len(ahead.Places) == 0 || w.machine.Interpreted != nil {
		return nil
	}
	if w.worker == nil {
		w.worker = w.machine.NewWorker()
	}
	p := &previews{machine: w.machine, worker: w.worker, from: []byte(at.Key())}
	p.worker.LoadRaw(p.from)
	p.worker.Keep(true)
	p.worker.Expand(p, false)
	if len(p.steps) != len(ahead.Places) {
		return nil
	}
	return p
}

// needs describes as much of the k-th step as decides whether a fault forbids it.
func (p *previews) needs(k int, to *explorer.Place) explorer.Step {
	step := p.steps[k]
	p.worker.LoadRaw(p.from)
	return explorer.Step{
		Node: p.worker.Node(step), Received: p.worker.Received(step),
		Learned: machine.Learned(p.worker, step, []byte(to.Key())),
	}
}

// step describes the k-th step, which leads to the given place. It reports false if only the step's changes can
// describe it, or if the model's code panics; the navigator turns that into an error.
func (p *previews) step(k int, to *explorer.Place, before explorer.Step) (s Step, ok bool) {
	if p == nil {
		return s, false
	}
	defer func() { ok = recover() == nil && ok }()
	step, after, action := p.steps[k], []byte(to.Key()), p.machine.Actions[to.Action]
	told := p.needs(k, to)
	told.Action, told.Label, told.Rule, told.Event = action.Name, to.Label, action.Rule, action.Environment
	told.Bookkeeping, told.Sentence = p.machine.IsBookkeeping(action.Name), p.worker.Sentence(step, after)
	if name := machine.StepName(p.worker, step); name != to.Label {
		told.Named = name
	}
	if len(told.Received) == 0 { // a page has no use for the replies that a step would send
		p.worker.LoadRaw(after)
		told.InFlight = p.worker.InFlight()
	}
	s = outline(told, to)
	s.Traffic = traffic(before, told)
	return s, told.Sentence != ""
}
