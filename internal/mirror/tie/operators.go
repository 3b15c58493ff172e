package tie

import (
	"context"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror/tlatext"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

var definition = regexp.MustCompile(`^(\w+)(?:\(.*\))? *==`)

// Operators locates the definitions that have the name of an edited function, or of an action that the edit changes.
func Operators(ctx context.Context, e *catalog.Entry) (found []string) {
	var names []string
	for _, c := range variant.Of(e).In(variant.Rules) {
		names = append(names, c.Within, strings.TrimSuffix(c.Within, "s")) // TLA+ names a set in the singular
	}
	effects := variant.Survey(ctx, e)
	for _, f := range effects {
		for _, x := range f.Examples {
			names = slices.Concat(names, []string{x.Action}, e.Module().Actions[x.Action], e.Module().Rules[x.Action])
		}
	}
	texts := modules(e)
	proved := provedModules(e, effects, texts)
	if form := onlyForm(e, effects); form != "" {
		maps.DeleteFunc(texts, func(name, _ string) bool { return name != form+".tla" })
	}
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		file := path.Join(variant.ModuleDir, name)
		if fork.PartOf(file) != variant.Module || strings.HasSuffix(name, "Live.tla") {
			continue
		}
		for k, line := range strings.Split(texts[name], "\n") {
			m := definition.FindStringSubmatch(line)
			if m == nil || strings.Contains(texts[name], "!"+m[1]) { // it only applies that of another module
				continue
			}
			defines := func(other string) bool { return slices.Contains(defined(texts[other]), m[1]) }
			ofOtherForm := func() bool { return !slices.Contains(proved, name) && slices.ContainsFunc(proved, defines) }
			if slices.ContainsFunc(names, func(n string) bool { return strings.EqualFold(n, m[1]) }) && !ofOtherForm() {
				found = append(found, fmt.Sprintf("%s (%s:%d)", m[1], file, k+1))
			}
		}
	}
	return found
}

// onlyForm returns the module of the form that has all the effects, if that form has one of its own.
func onlyForm(e *catalog.Entry, effects []*variant.Effect) (module string) {
	for _, f := range effects {
		own := variant.Specified(e, f.Constants).Module().Module
		if own == e.Module().Module || module != "" && own != module {
			return ""
		}
		module = own
	}
	return module
}

// provedModules returns the files of rules that the proofs about the effects import, directly or not. It omits those
// that only restate the rules of another file.
func provedModules(e *catalog.Entry, effects []*variant.Effect, texts map[string]string) (files []string) {
	var restating []string
	for _, d := range allsizes.Declared(e) {
		if !slices.ContainsFunc(effects, func(f *variant.Effect) bool { return About(e, d, f.Constants) }) {
			continue
		}
		restating = append(restating, e.Module().Proofs[d.Module].Restated+".tla")
		files = append(files, d.Module+".tla")
	}
	return slices.DeleteFunc(tlatext.Imported(texts, files...), func(file string) bool {
		return slices.Contains(restating, file) || fork.PartOf(path.Join(variant.ModuleDir, file)) != variant.Module
	})
}

// defined returns the names that a module defines.
func defined(module string) (names []string) {
	for line := range strings.Lines(module) {
		if m := definition.FindStringSubmatch(line); m != nil {
			names = append(names, m[1])
		}
	}
	return names
}
