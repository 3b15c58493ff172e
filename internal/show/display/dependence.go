package display

// This file words what makes an answer one about the model, and not about its protocol.

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/entries"
)

func (p *Posed) addDependence(model catalog.Checkable, r *explorer.Result) {
	questioned, _ := model.(entries.Questioned)
	if m, ok := questioned.Checkable.(answer.Model); ok {
		p.dependence = m.Dependence()
	}
	if p.dependence.InStorage && search.Unrefuted(p.Question, r) == nil { // nothing is claimed about all runs
		p.dependence.Renumbered = ""
	}
}

// inModel continues an answer that depends on the size of the model's steps, on its renumbering, or on behaviour that
// it adds.
func (p *Posed) inModel() string {
	switch d := p.dependence; {
	case d.Steps && d.Renumbered != "":
		return ", in this model's steps, which renumber " + d.Renumbered
	case d.Steps:
		return ", in this model's steps"
	case d.Renumbered != "":
		return ", in a model that renumbers " + d.Renumbered
	case p.Added != nil:
		return ", in this model"
	}
	return ""
}

// dependenceCaveats explains the words of inModel.
func (r Run) dependenceCaveats() (all []Caveat) {
	d := r.posed.dependence
	if d.Steps {
		all = append(all, Caveat{"steps", "a prime looks one step of this model ahead; an implementation may do more " +
			"or less in one step, and so have another answer"})
	}
	if d.Renumbered != "" {
		all = append(all, Caveat{"renumbered", r.renumbering()})
	}
	return all
}

// renumbering says how to ask about the real numbers.
func (r Run) renumbering() string {
	d := r.posed.dependence
	remedy := "ask a model without Ranks or Counters"
	if d.Unranked != nil {
		remedy = "use " + search.Flags(r.entry, d.Unranked)
	}
	return "the stored " + d.Renumbered + " keep their order within a state, but not their values; for the real " +
		d.Renumbered + ", " + remedy
}
