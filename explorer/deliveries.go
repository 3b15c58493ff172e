package explorer

// This file tracks no-op deliveries. Message abstraction preserves only steps that change the state, so it can hide
// a delivery on which a step property depends: see internal/engine/reduction/README.md.

import "slices"

// receipt is the step of a handler that changes nothing.
type receipt struct {
	handler, property string
	found             bool // the search has found a violation of the property, or the witness, elsewhere
}

// receipts lists the no-op deliveries that would violate a property, or show a witness, in some expanded state.
// The model need not have such steps.
func (s *search) receipts() []receipt {
	all := slices.Clone(s.resumedReceipts)
	for k, p := range s.machine.Properties {
		for a := range s.machine.Actions {
			r := receipt{handler: s.machine.Actions[a].Name, property: p.Name}
			missed := slices.ContainsFunc(s.workers, func(w *worker) bool { return w.Missed(a, k) })
			if missed && !slices.Contains(all, r) {
				all = append(all, r)
			}
		}
	}
	return all
}

// missed lists the no-op deliveries that may show something that the search did not find, or found later.
func (s *search) missed() []receipt {
	if !abstractsMessages(s.machine) {
		return nil
	}
	all := s.receipts()
	for k := range all {
		all[k].found = slices.ContainsFunc(s.findings, func(f finding) bool {
			return f.property >= 0 && s.machine.Properties[f.property].Name == all[k].property
		})
	}
	return slices.DeleteFunc(all, func(r receipt) bool { return !r.found && !s.finished })
}

// hiddenDelivery returns a no-op delivery that the abstraction removes and that could change the verdict, or nil.
func (k *checker) hiddenDelivery(out outcome) *receipt {
	for _, r := range out.missed {
		if k.certified.idle[r.handler] && !r.found {
			return &r
		}
	}
	return nil
}
