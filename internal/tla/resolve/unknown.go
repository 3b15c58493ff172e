package resolve

import (
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// wellKnown lists the modules that are searched for an unknown name, the standard ones first.
var wellKnown = []string{
	"Naturals", "Integers", "Sequences", "FiniteSets", "TLC", "Bags", "Reals", "Randomization",
	"Functions", "Folds", "FiniteSetsExt", "SequencesExt", "BagsExt", "TLCExt",
}

func count(n int, noun string) string {
	switch n {
	case 0:
		return "no " + noun + "s"
	case 1:
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// shown returns a name as the user spelled it.
func shown(id syntax.Ident) string {
	if text := id.At.Text(); syntax.Canonical(text) == id.Name || id.Name == "-." {
		return text
	}
	return id.Name
}

// unknown reports a name that is not in scope, with the most likely cause.
func (v env) unknown(id syntax.Ident) {
	name := shown(id)
	if v.tentative {
		fail(id.At, "unknown name %s", name)
	}
	if id.Name == "@" {
		fail(id.At, "@ is allowed only in the new value of an EXCEPT clause")
	}
	v.checkTranslated()
	if v.binding != nil {
		for _, b := range v.binding.Bounds {
			if slices.ContainsFunc(b.Names, func(n syntax.Ident) bool { return n.Name == id.Name }) {
				fail(id.At, "%s cannot be used in the sets of the expression that binds it; nest two expressions", name)
			}
		}
	}
	later, ok := declaration(v.module.Module, id.Name)
	if u := v.defining; u != nil && u.Name == id.Name || ok && later.Start < id.At.Start {
		fail(id.At, "%s is used in its own definition; declare it first with RECURSIVE", name)
	} else if ok {
		line, _ := later.LineColumn()
		fail(id.At, "%s is used before its definition on line %d; move the definition up", name, line)
	}
	for _, extended := range v.scope.extends {
		if s := extended.names[id.Name]; s != nil && s.def != nil && !s.def.Library {
			fail(id.At, "%s is LOCAL to the module that defines or instantiates it; see %s", name, s.at)
		}
	}
	if module := v.definingModule(id.Name); module != "" {
		if id.Name == "/" {
			fail(id.At, `/ divides real numbers, which are not supported; use \div for integers`)
		}
		if id.Name == "-." {
			name = "unary minus"
		}
		fail(id.At, "%s is defined in module %s; add %[2]s to EXTENDS", name, module)
	}
	if advice := map[string]string{"&&": `/\`, "||": `\/`, ":=": "x' = e", "=|": "="}[id.Name]; advice != "" {
		fail(id.At, "operator %s is not defined; did you mean %s?", name, advice)
	}
	names := append(slices.Collect(maps.Keys(v.scope.names)), "TRUE", "FALSE", "BOOLEAN", "STRING")
	for b := v.locals; b != nil; b = b.next {
		names = append(names, b.name)
	}
	fail(id.At, "unknown name %s%s", name, source.Suggest(id.Name, names))
}

// declaration returns where m itself introduces a name.
func declaration(m *syntax.Module, name string) (source.Pos, bool) {
	for _, u := range m.Units {
		if u.Name == name {
			return u.At, true
		}
		for _, d := range u.Decls {
			if d.Name == name && (u.Kind == syntax.Constants || u.Kind == syntax.Variables) {
				return d.At, true
			}
		}
	}
	return source.Pos{}, false
}

// definingModule returns the built-in module that exports a name, or "".
func (r *resolver) definingModule(name string) string {
	for _, module := range wellKnown {
		file, library, err := r.find(module)
		if err != nil || file == nil || !library {
			continue
		}
		m, err := syntax.Parse(file)
		if err == nil && slices.ContainsFunc(m.Units, func(u *syntax.Unit) bool { return u.Name == name && !u.Local }) {
			return module
		}
	}
	return ""
}

// member returns a definition of an instance.
func (v env) member(instance *symbol, name string, id syntax.Ident) *symbol {
	s := instance.members[id.Name]
	if s == nil {
		fail(id.At, "instance %s has no definition %s%s", name, shown(id),
			source.Suggest(id.Name, slices.Collect(maps.Keys(instance.members))))
	}
	return s
}
