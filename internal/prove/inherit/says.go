package inherit

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// Says returns what a theorem or lemma of an unedited model says, as a sentence without its period. It is empty if
// neither a property of that name nor a comment in a module has one.
func Says(e *catalog.Entry, at catalog.Constants, name string) string {
	model, sizes := withLemmas(e), []catalog.Constants{at}
	for _, o := range e.Proof.Obligations { // another form of the protocol has other lemmas
		if c, err := model.Constants(o.Scopes[0].Values, ""); err == nil && o.Property == name {
			sizes = append(sizes, c)
		}
	}
	for _, c := range sizes {
		m := variant.Build(model, c)
		if m == nil {
			continue
		}
		if p := variant.Property(m, name); p != nil && p.Doc != "" {
			return p.Doc
		}
	}
	if e.Module() == nil {
		return ""
	}
	return commented(e.Module().Files, name)
}
