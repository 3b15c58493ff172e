package allsizes

import (
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Covering returns the related proofs, without those about another module or another choice than the constants select.
// A proof that differs only in a switch stays, since a write-up may treat both settings; its marks name its Conflicts.
func Covering(e *catalog.Entry, c catalog.Constants) []Declaration {
	if specifiedElsewhere(e.Module(), c) {
		return nil
	}
	choice := func(k tlafiles.Constant) bool { return k.Value != "TRUE" && k.Value != "FALSE" }
	return slices.DeleteFunc(Related(e), func(d Declaration) bool {
		return d.entry == e && slices.ContainsFunc(d.Conflicts(c), choice)
	})
}

// specifiedElsewhere reports whether the constants select a variant that has a module of its own.
func specifiedElsewhere(m *catalog.TLAModule, c catalog.Constants) bool {
	if m == nil {
		return false
	}
	onlyLive := m.Live != nil && m.Live.Alone != nil && m.Live.Alone(c)
	return onlyLive || m.At(c).Module != m.Module
}

// fixedConstant matches a comment of a configuration, or a string or Boolean constant. A proof keeps the values of
// these, whereas it leaves numbers and sets free.
var fixedConstant = regexp.MustCompile(`\\\*.*|(?s:\(\*.*?\*\))|(\w+)\s*=\s*("[^"]*"|TRUE\b|FALSE\b)`)

// Conflicts returns the constants, other than the bug, that the proof fixes at another value.
func (d Declaration) Conflicts(c catalog.Constants) (all []tlafiles.Constant) {
	config, _ := fs.ReadFile(d.owner.Files, d.Module+tlafiles.ConfigExt) // Load reports a failure
	values, _ := d.owner.Values(d.entry, c)                              // none if a parameter has no constant
	for _, m := range fixedConstant.FindAllStringSubmatch(string(config), -1) {
		name, fixed := m[1], m[2]
		if value, mapped := values[name]; mapped && name != d.owner.Bug && value != fixed {
			all = append(all, tlafiles.Constant{Name: name, Value: fixed})
		}
	}
	return all
}

// admits reports whether the model has the bug in the variant that the proof is about. The module may accept the name
// of a bug that changes only other variants, and would then be proved as if it were correct.
func (d Declaration) admits(bug string) bool {
	c, err := d.entry.Constants(nil, bug)
	if err != nil {
		return false
	}
	for _, p := range d.entry.Params {
		if p.Choices == nil && !p.Switch {
			continue
		}
		for v, last := p.Range(); v <= last; v++ {
			if other := c.With(p.Name, v); len(d.Conflicts(other)) < len(d.Conflicts(c)) {
				c = other
			}
		}
	}
	_, err = d.entry.New(c)
	return err == nil
}

// bugList matches the definition in which a module lists the names of all bugs, including those of other modules.
var bugList = regexp.MustCompile(`(?m)^Bugs\s*==\s*\{[^}]*\}`)

// specifies reports whether one of the loaded modules does more with a bug than list it.
func specifies(loaded *catalog.Entry, files map[string]string, bug string) bool {
	return slices.ContainsFunc(tlafiles.Of(loaded).Names, func(name string) bool {
		rules := bugList.ReplaceAllString(files[name], "")
		return strings.HasSuffix(name, tlafiles.ModuleExt) && strings.Contains(rules, strconv.Quote(bug))
	})
}
