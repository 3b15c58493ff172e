package explore

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/show/display"
)

// savedRun has those fields of a JSON result that --from reads.
type savedRun struct {
	Model     string            `json:"model"`
	Params    map[string]string `json:"params"`
	Bug       string            `json:"bug,omitempty"`
	Question  *asking.Question  `json:"question,omitempty"`
	Faults    Faults            `json:"faults,omitzero"`
	Behaviour struct {
		Trace []savedStep `json:"trace"`
	} `json:"behaviour"`
}

type savedStep struct {
	Action string        `json:"action"`
	State  machine.Value `json:"state"`
}

// SavedFaults returns the faults of a run that the page has saved. It refuses faults that contradict the run.
func SavedFaults(s *display.Saved, e *catalog.Entry, c catalog.Constants) (f Faults, err error) {
	if text, _ := display.SavedByPage(s); text != nil && json.Unmarshal(text, &f) != nil {
		return f, errors.New(`field faults: expected lists "cut", "down" and "dropped" of nodes and numbers of states`)
	}
	if f.Empty() {
		return f, nil
	}
	trace := retraced(s, e, c)
	for k := 1; k < len(trace); k++ {
		if f.at(k - 1).forbids(trace[k]) {
			return f, fmt.Errorf("field faults: they rule out step %d, %s", k, trace[k].Label)
		}
	}
	return f, f.rejectStrangers(e, c, trace)
}

// SavedFaults is the function SavedFaults for the model of a request.
func (s *Service) SavedFaults(r Request, saved *display.Saved) (Faults, error) {
	of, err := s.subject(r)
	if err != nil {
		return Faults{}, err
	}
	return SavedFaults(saved, of.entry, of.constants)
}

// retraced returns the steps of a saved run, or nil if the model cannot take them. Its reader reports that.
func retraced(s *display.Saved, e *catalog.Entry, c catalog.Constants) []explorer.Step {
	g := display.Guide(e, c)
	if g == nil {
		return nil
	}
	path, _, err := g.Follow(s.Labels, s.States, nil)
	if err != nil {
		return nil
	}
	trace, _ := g.Trace(path) // nil after an error
	return display.RealTrace(e, c, trace)
}

// rejectStrangers finds a fault of a node that the model does not have.
func (f Faults) rejectStrangers(e *catalog.Entry, c catalog.Constants, trace []explorer.Step) error {
	model, err := search.Make(e, c)
	if err != nil {
		return err
	}
	nodes := nodesIn(trace)
	network, _ := partition.NetworkOf(e, c, model.Untyped())
	if network == nil || network.Nodes == nil { // the model does not list its nodes, and one may have no part in the run
		return nil
	}
	nodes = slices.Concat(nodes, network.Nodes, network.Roaming)
	for _, o := range slices.Concat(f.Cut, f.Down) {
		if !slices.Contains(nodes, o.Node) {
			return fmt.Errorf("field faults: the model has no node %.60q", o.Node)
		}
	}
	return nil
}

// saved returns the walk as the content of a file.
func (w *walk) saved(faults Faults) (string, error) {
	if len(w.path) == 0 {
		return "", errors.New("there is no run to save; choose an initial state")
	}
	trace, err := w.realTrace()
	if err != nil {
		return "", err
	}
	run := savedRun{Model: w.entry.Name, Params: w.values(), Bug: w.constants.Bug}
	run.Faults = faults.UpTo(len(trace)-1, false)
	if asked := catalog.AskedOf(w.entry); asked != nil {
		run.Question = &asked.Question
	}
	for _, step := range trace {
		run.Behaviour.Trace = append(run.Behaviour.Trace, savedStep{step.Label, step.State})
	}
	text, err := json.Marshal(run)
	return string(text) + "\n", err
}
