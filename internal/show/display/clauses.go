package display

import (
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// Clauses are the parts of its protocol's specification against which an edited copy was not checked. The exported
// fields are those of the JSON result.
type Clauses struct {
	// Abstracted lists the clauses that the model cannot state.
	Abstracted []string `json:"not_modelled,omitempty"`
	// Lacking names the properties that a new copy has and this one has not, since an earlier release wrote it.
	Lacking []string `json:"lacking_properties,omitempty"`
}

func clausesOf(e *catalog.Entry, unedited bool) Clauses {
	if unedited {
		return Clauses{}
	}
	return Clauses{Abstracted: entries.Abstracted(e), Lacking: entries.Lacking(e)}
}

// omittedClauses says what the verdict on an edit, which may be nil, says nothing about.
func (e *Edit) omittedClauses() (all []Caveat) {
	if e == nil {
		return nil
	}
	if len(e.Abstracted) > 0 {
		all = append(all, Caveat{"Not modelled", strings.Join(e.Abstracted, "; ")})
	}
	if len(e.Lacking) > 0 {
		text := strings.Join(e.Lacking, ", ") + ", which a new copy of " + e.Original + " checks"
		all = append(all, Caveat{"Not in copy", text})
	}
	return all
}

func (p *Printer) clauses(edit *Edit) {
	for _, c := range edit.omittedClauses() {
		p.Entry(strings.ToLower(c.Label), c.Text)
	}
}
