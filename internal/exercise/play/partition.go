package play

// This file cuts and heals the network in a story of arrows.

import (
	"errors"
	"slices"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

// Partition returns the one that is in force at the end of the story, in the model's names.
func (a *Account) Partition() (last partition.Partition) {
	for _, e := range a.Outcome.Ways[0] {
		if e.Cut != nil {
			last = *e.Cut
		}
	}
	return last
}

// resolveRolesInChanges lets a side name a node by its role, such as "coordinator", as an arrow can.
func (p *player) resolveRolesInChanges() {
	if !p.textbook {
		return
	}
	for k, change := range p.changes {
		p.changes[k].Text = nameOrWord().ReplaceAllStringFunc(change.Text, p.arrowEnd)
	}
}

// insertChanges adds a cue for each change.
func (p *player) insertChanges() error {
	for _, change := range p.changes {
		var nodes []string
		for _, node := range slices.Concat(p.stage.network.Nodes, p.stage.network.Roaming) {
			nodes = append(nodes, p.script.ToUser(node))
		}
		cut, err := change.Read(nodes, nil)
		if err == nil {
			err = change.Locate(p.stage.network.Admits(cut))
		}
		if errors.Is(err, partition.ErrUnknownNode) {
			return &roomError{error: err, nodes: true}
		} else if err != nil {
			return err
		}
		k := slices.IndexFunc(p.cues, func(c cue) bool { return change.Precedes(c.line) })
		if k < 0 {
			k = len(p.cues)
		}
		c := cue{line: rowtext.Line{Number: change.Line}, cut: new(cut.Renamed(p.script.ToModel))}
		p.cues = slices.Insert(p.cues, k, c)
	}
	for k := range p.cues {
		p.cues[k].index = k
	}
	return nil
}

// split begins or heals a partition. The messages in flight stay there.
func split(r run, c cue) ([]run, error) {
	r.cut = *c.cut
	return []run{r.record(story.Event{After: r.at(), Cut: c.cut})}, nil
}

// crossing returns the messages that a step would receive from another side.
func (r run) crossing(q *position) []spec.Envelope {
	if r.cut.Whole() || !q.stage.network.Restricts(q.stage.model.Actions[q.place.Action]) {
		return nil
	}
	return filter(q.step().Received, func(m spec.Envelope) bool { return r.cut.Blocks(m) && !r.mayHaveTallied(m) })
}

// mayHaveTallied reports whether a reply that has no step of its own can have arrived while no partition blocked it.
func (r run) mayHaveTallied(m spec.Envelope) bool {
	if r.tallied == nil || r.tallied(m) == "" {
		return false
	}
	var cut partition.Partition
	for _, e := range r.way {
		if e.Cut != nil {
			cut = *e.Cut
		}
		if !cut.Blocks(m) && slices.Contains(e.After.(*position).step().InFlight, m) {
			return true
		}
	}
	return false
}

// allows reports whether neither a partition nor a crash prevents a step.
func (r run) allows(q *position) bool {
	return len(r.crossing(q)) == 0 && (len(r.down) == 0 || !r.isDown(q.step().Node))
}

// isStepless reports whether a story of arrows only changes the network.
func isStepless(q asking.Question) bool {
	sheet, err := rowtext.Read(q.Story, arrowNotation(nil, isTextbook(q)))
	return err == nil && len(sheet.Lines) == 0
}

// NeedsSenders reports whether a question has a partition or an arrow.
func NeedsSenders(q asking.Question) bool {
	sheet, err := rowtext.Read(q.Story, arrowNotation(nil, isTextbook(q)))
	return partition.In(q) || err == nil && len(sheet.Of(rowtext.Arrow)) > 0
}
