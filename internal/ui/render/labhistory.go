package render

import "github.com/mcheck/mcheck/internal/show/display"

// LabHistory returns the part of the failing test's history that is not linearizable. Its Result is nil if there is
// none.
func LabHistory(l LabTests) display.History {
	if l.Failure == nil {
		return display.History{}
	}
	return display.History{File: "the history of " + l.Failure.Test, Result: l.History}
}

// labHistory writes the operations that contradict each other, if the failure has any.
func (p *printer) labHistory(l LabTests) {
	if h := LabHistory(l); h.Result != nil {
		if p.Linef(""); p.Err == nil {
			p.Err = display.HistoryText(p.W, h)
		}
	}
}
