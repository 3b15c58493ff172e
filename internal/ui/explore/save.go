package explore

import (
	"encoding/json"
	"errors"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/engine/machine"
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

// SavedFaults returns the faults of a run that the page has saved.
func SavedFaults(s *display.Saved) (f Faults, err error) {
	if text, _ := display.SavedByPage(s); text != nil && json.Unmarshal(text, &f) != nil {
		return f, errors.New(`field faults: expected lists "cut", "down" and "dropped" of nodes and numbers of states`)
	}
	return f, nil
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
