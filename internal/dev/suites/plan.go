package main

// This file derives the tests to run from the files that have changed.

import (
	"path"
	"slices"
	"strings"
)

// tier says which tests of a package are to run.
type tier int

const (
	quick tier = iota + 1
	slow       // includes the quick tests
)

const (
	// pages is the suite that tests every Markdown file.
	pages = "manual"
	// editTests has a table of edits, of which a run takes only a sample unless the table itself may have changed.
	editTests = "internal/dev/edits"
	// sharedCode stands among the changed models for anything else that they depend on. See package slowtest.
	sharedCode = "shared"
)

// plan lists what is to be checked.
type plan struct {
	suites  map[string]bool
	tiers   map[string]tier // by package
	changed map[string]bool // the packages with a changed file
	// models has the names of the changed models. It is ignored if everyRow is set.
	models   map[string]bool
	everyRow bool
}

func newPlan() *plan {
	return &plan{
		suites: map[string]bool{}, tiers: map[string]tier{}, changed: map[string]bool{}, models: map[string]bool{},
	}
}

// wholePlan selects everything.
func (t *tree) wholePlan() *plan {
	p := newPlan()
	p.everyRow = true
	for _, r := range t.rules {
		t.addSuites(p, r.suite)
	}
	for dir := range t.packages {
		p.changed[dir] = true
	}
	return p
}

// planFor selects what a change of the files can break, or everything if that is not known of one of them.
func (t *tree) planFor(files []string) *plan {
	p := newPlan()
	for _, file := range files {
		if known := t.addFile(p, file); !known {
			return t.wholePlan()
		}
	}
	return p
}

// addFile selects what a change of one file can break. It reports false if no package or rule has the file.
func (t *tree) addFile(p *plan, file string) (known bool) {
	dir, inPackage := t.packageOf(file)
	isEmbedded := inPackage && slices.Contains(t.packages[dir].embedded, file)
	isTestInput := !isEmbedded && (strings.HasSuffix(file, "_test.go") || strings.Contains(file, "/testdata/"))
	isPage := path.Ext(file) == ".md" && !isEmbedded && !isTestInput
	t.addReaders(p, file, isPage)

	suites := t.suitesWith(alone, file)
	if isPage {
		suites = append(suites, pages)
	}
	if suites != nil {
		t.addSuites(p, suites...)
		return true
	}

	suites = slices.Concat(t.suitesWith(after, file), t.suitesWith(only, file))
	t.addSuites(p, suites...)
	if !inPackage {
		return suites != nil
	}
	p.changed[dir] = true
	p.everyRow = p.everyRow || dir == editTests
	t.add(p, dir, slow)
	if !isTestInput {
		t.addImporters(p, dir)
		t.addModels(p, dir)
	}
	return true
}

// add selects the tests of a package, if there is one and it has tests.
func (t *tree) add(p *plan, dir string, tests tier) {
	if found := t.packages[dir]; found == nil || !found.hasTests {
		return
	}
	p.tiers[dir] = max(p.tiers[dir], tests)
	if tests == slow {
		p.suites[t.suiteOf(dir)] = true
	}
}

func (t *tree) addSuites(p *plan, suites ...string) {
	for _, suite := range suites {
		p.suites[suite] = true
	}
	for dir := range t.packages {
		if slices.Contains(suites, t.suiteOf(dir)) {
			t.add(p, dir, slow)
		}
	}
}

// addReaders selects the packages whose tests name a file or a directory above it. Only quick tests may depend on a
// page. A test that names the root is there to check conventions, or to build a program whose packages it imports.
func (t *tree) addReaders(p *plan, file string, isPage bool) {
	for dir, reader := range t.packages {
		for _, beginning := range reader.reads {
			switch isNamed := beginning != "." && strings.HasPrefix(file, beginning); {
			case isNamed && !isPage:
				t.add(p, dir, t.tierAfterOthers(dir))
			case isNamed || beginning == ".":
				t.add(p, dir, quick)
			}
		}
	}
}

// addImporters selects the packages whose tests depend on a changed package.
func (t *tree) addImporters(p *plan, changed string) {
	isShallow := t.suitesWith(shallow, changed) != nil
	for dir, importer := range t.packages {
		if slices.Contains(importer.imports, changed) || !isShallow && slices.Contains(importer.linked, changed) {
			t.add(p, dir, t.tierAfterOthers(dir))
		}
	}
}

// tierAfterOthers returns the tests of a package that are to run after a change of something that it uses.
func (t *tree) tierAfterOthers(dir string) tier {
	suite := t.suiteOf(dir)
	if slices.ContainsFunc(t.rules, func(r rule) bool { return r.suite == suite && r.kind == only }) {
		return quick
	}
	return slow
}

// addModels notes the models that a change of a package concerns: its own and those that import it, or else all.
func (t *tree) addModels(p *plan, changed string) {
	own := modelOf(changed)
	if own == "" {
		if t.suitesWith(shallow, changed) == nil {
			p.models[sharedCode] = true
		}
		return
	}
	p.models[own] = true
	for dir, importer := range t.packages {
		if model := modelOf(dir); model != "" && slices.Contains(importer.linked, changed) {
			p.models[model] = true
		}
	}
}

// modelOf returns the name of the model that a package belongs to, or "".
func modelOf(dir string) string {
	below, isModel := strings.CutPrefix(dir, "models/")
	if !isModel {
		return ""
	}
	name, _, _ := strings.Cut(below, "/")
	return name
}
