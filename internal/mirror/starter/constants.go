package starter

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/codec"
)

// nodeSet is the constant that stands for an index type.
type nodeSet struct {
	name     string
	elements []string
}

func (w *writer) setOf(element string) *nodeSet {
	for _, set := range w.sets {
		if slices.Contains(set.elements, element) {
			return set
		}
	}
	return nil
}

// declare gives the module a constant for each index type and parameter, and the assumptions that a solver needs. It
// returns the Go code by which the entry names the module. A constant that the entry has named keeps its name.
func (w *writer) declare(e *catalog.Entry, at catalog.Constants) (code string, err error) {
	for _, d := range w.model.Domains {
		set := &nodeSet{name: capital(d.Type.Name())}
		for k := range d.Size {
			set.elements = append(set.elements, w.model.View(codec.IndexOf(d.Type, k+1)).String())
		}
		w.sets = append(w.sets, set)
	}
	module := *cmp.Or(e.Module(), new(catalog.TLAModule))
	declared := module.Constants
	module.Constants = map[string]catalog.TLAConstant{}
	for _, p := range e.Params {
		constant, call := catalog.AsValue(capital(p.Name)), fmt.Sprintf("AsValue(%q)", capital(p.Name))
		set := w.sizedBy(e, at, p.Name)
		if set != nil {
			letter := strings.TrimSuffix(set.elements[0], "1")
			constant, call = catalog.AsSet(set.name, letter), fmt.Sprintf("AsSet(%q, %q)", set.name, letter)
		}
		if given, ok := declared[p.Name]; ok {
			constant = given
		}
		module.Constants[p.Name], code = constant, code+fmt.Sprintf("\t%q: catalog.%s,\n", p.Name, call)
		switch name := catalog.NameOf(constant); {
		case slices.Contains(module.Sets(), name) && set != nil:
			set.name = name
		case name != "" && p.Choices == nil && !p.Switch && !slices.Contains(module.Sets(), name):
			w.assumptions = append(w.assumptions, fmt.Sprintf(`%s \in Int /\ %[1]s >= %d`, name, p.Min))
		}
	}
	if w.constants, err = module.Values(e, at); err != nil {
		return "", err
	}
	for _, set := range w.sets {
		w.constants[set.name] = "{" + strings.Join(set.elements, ", ") + "}"
		w.assumptions = append(w.assumptions, none+` \notin `+set.name)
	}
	w.constants[none] = none
	if code != "" {
		code = ", Constants: map[string]catalog.TLAConstant{\n" + code + "}"
	}
	code = fmt.Sprintf("TLA: &catalog.TLAModule{Module: %q, Files: sources%s},", w.name, code)
	if e.Sources == nil {
		code += "\nSources: sources,"
	}
	return code, nil
}

// sizedBy returns the set whose size is a parameter, or nil. Another value tells that from a coincidence.
func (w *writer) sizedBy(e *catalog.Entry, at catalog.Constants, param string) *nodeSet {
	for _, other := range []int{at.Int(param) + 1, at.Int(param) - 1} {
		resized := variant.Build(e, at.With(param, other))
		for k, d := range w.model.Domains {
			if resized != nil && k < len(resized.Domains) && d.Size == at.Int(param) && resized.Domains[k].Size == other {
				return w.sets[k]
			}
		}
	}
	return nil
}
