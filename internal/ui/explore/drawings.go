package explore

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/figure"
)

// Drawings are SVG documents that show a view.
type Drawings struct {
	State     string `json:"state,omitempty"`     // the last state, if the model draws its states
	SpaceTime string `json:"spaceTime,omitempty"` // the path as a space-time diagram, unless it is too long
	Panels    string `json:"panels,omitempty"`    // selected states of the path, unless it is too long
}

// maxDrawnSteps is the length of the longest path that is drawn.
const maxDrawnSteps = 200

// drawings draws the walk, of which v is the view.
func (w *walk) drawings(v *View, faults Faults) (*Drawings, error) {
	if len(w.path) == 0 {
		return nil, nil
	}
	trace, err := w.realTrace()
	if err != nil {
		return nil, err
	}
	network := faults.Mark(trace)
	svg := func(f figure.Figure) string {
		var b strings.Builder
		_ = f.SVG(&b) // a Builder does not fail
		return b.String()
	}
	last, d := len(trace)-1, &Drawings{}
	if trace[last].Picture != nil {
		d.State = svg(figure.State(trace[last:], 190))
	}
	if last > maxDrawnSteps {
		return d, nil
	}
	faulty := slices.IndexFunc(v.Steps, func(s Step) bool { return s.Wrong != "" })
	b, options := &explorer.Behaviour{Trace: trace}, figure.Options{Faulty: faulty, Unfinished: true}
	options.Network, options.Rename = network, w.entry.Rename
	if violated := v.Steps[last].Violated; len(violated) > 0 {
		b.Property, b.Message, options.Unfinished = violated[0].Property, violated[0].Message, false
	}
	d.SpaceTime, d.Panels = svg(figure.SpaceTime(b, options)[0]), svg(figure.Panels(b, options)[0])
	return d, nil
}
