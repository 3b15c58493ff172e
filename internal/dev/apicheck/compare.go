package main

import (
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// apiBreaks returns the incompatible changes to the importable packages of a baseline.
func apiBreaks(baseline []byte, current *tree) (breaks []string, err error) {
	old, err := readBaseline(baseline, current, nil)
	if err != nil {
		return nil, err
	}
	// Read both sides again, with the same paths for packages between which types have moved.
	paths := sharedPaths(old, current)
	if old, err = readBaseline(baseline, current, paths); err != nil {
		return nil, err
	}
	today, err := writeBaseline(current)
	if err != nil {
		return nil, err
	}
	now, err := readBaseline(today, current, paths)
	if err != nil {
		return nil, err
	}
	for path, before := range old.packages {
		if !importable(path, before) {
			continue
		}
		changes := []string{"package removed"}
		if after, ok := now.packages[path]; ok {
			changes = append(incompatible(before, after), behindAliases(old, before, after)...)
			changes = append(changes, retyped(before, after)...)
		}
		for _, change := range changes {
			breaks = append(breaks, strings.ReplaceAll(path+": "+change, current.module+"/", ""))
		}
	}
	slices.Sort(breaks)
	return slices.Compact(breaks), nil
}

// sharedPaths assigns one path to each group of packages between which a type has moved, leaving an alias behind.
// Such a move breaks no program, but apidiff identifies a type of another package by its path and name.
func sharedPaths(old, current *tree) map[string]string {
	paths := map[string]string{}
	for _, pkg := range slices.Concat(old.own, current.own) {
		paths[pkg.Path()] = pkg.Path()
	}
	for _, before := range old.own {
		after, ok := current.packages[before.Path()]
		if !ok {
			continue
		}
		for _, name := range before.Scope().Names() {
			was, is := definition(before, name), definition(after, name)
			if was == nil || is == nil || !old.owns(was.Pkg()) || !current.owns(is.Pkg()) {
				continue
			}
			from, to := paths[is.Pkg().Path()], paths[was.Pkg().Path()]
			for path := range paths {
				if paths[path] == from {
					paths[path] = to
				}
			}
		}
	}
	return paths
}

func incompatible(before, after *types.Package) (messages []string) {
	for _, change := range apidiff.Changes(before, after).Changes {
		if !change.Compatible {
			messages = append(messages, change.Message)
		}
	}
	return messages
}

// behindAliases compares the fields and methods of types that a package exports as aliases of types in other
// packages of the module. For such a type, apidiff compares only the name.
func behindAliases(old *tree, before, after *types.Package) (messages []string) {
	compared := map[[2]*types.Package][]string{}
	for _, name := range before.Scope().Names() {
		was, is := definition(before, name), definition(after, name)
		if was == nil || is == nil || !old.owns(was.Pkg()) || was.Pkg() == before && is.Pkg() == after {
			continue
		}
		about := regexp.MustCompile(`^(\(\*?)?` + was.Name() + `\b|method set of \*?` + was.Name() + `\b`)
		pair := [2]*types.Package{was.Pkg(), is.Pkg()}
		if _, ok := compared[pair]; !ok {
			compared[pair] = incompatible(was.Pkg(), is.Pkg())
		}
		for _, message := range compared[pair] {
			if about.MatchString(message) {
				messages = append(messages, message)
			}
		}
	}
	return messages
}

// definition returns the defined type that an exported name of pkg stands for, or nil.
func definition(pkg *types.Package, name string) *types.TypeName {
	if obj, ok := pkg.Scope().Lookup(name).(*types.TypeName); ok && obj.Exported() {
		if named, ok := types.Unalias(obj.Type()).(*types.Named); ok {
			return named.Obj()
		}
	}
	return nil
}
