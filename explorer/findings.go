package explorer

// This file keeps the violations and witnesses that a worker finds.

import (
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// finding is a violation or a witness, addressed by the step that shows it.
type finding struct {
	parent   uint32 // or parents.None: an initial state
	depth    int    // of the state that shows it
	step     uint32
	property int // or deadlock
	witness  bool
}

func (f finding) before(g finding) bool {
	switch {
	case f.depth != g.depth:
		return f.depth < g.depth
	case f.parent != g.parent:
		return f.parent < g.parent
	case f.step != g.step:
		return f.step < g.step
	}
	return f.property < g.property
}

// Violated implements machine.Sink.
func (w *worker) Violated(step machine.Instance, property int, _ error) {
	w.found(step, property, false)
}

// Seen implements machine.Sink.
func (w *worker) Seen(step machine.Instance, property int) { w.found(step, property, true) }

func (w *worker) found(step machine.Instance, property int, witness bool) {
	w.lanes.hasFound = true
	if w.measured != nil && !witness {
		w.measured.meet(w.parent)
	}
	w.keep(finding{parent: w.parent, depth: w.depth + 1, step: uint32(step), property: property, witness: witness})
}

// foundInParent records a finding about the state that is being expanded.
func (w *worker) foundInParent(property int) { w.keep(w.findingInParent(property)) }

func (w *worker) findingInParent(property int) finding {
	parent, step := w.parent, uint32(0) // in a distributed search another rank may know how it was reached
	if w.search.share == nil {
		parent, step = w.search.parents.Get(w.parent)
	}
	return finding{parent: parent, depth: w.depth, step: step, property: property}
}

func (w *worker) keep(f finding) { w.findings = keepLeast(w.findings, f) }

// keepLeast adds f to the findings, of which there is one a property: the least.
func keepLeast(findings []finding, f finding) []finding {
	for i := range findings {
		if g := &findings[i]; g.property == f.property {
			if f.before(*g) {
				*g = f
			}
			return findings
		}
	}
	return append(findings, f)
}
