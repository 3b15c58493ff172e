package main

// This file reads what the selection depends on: the packages with their imports, and the table of suites.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// tree describes the repository. All its paths are relative to the root, and a package is named by its directory.
type tree struct {
	root     string
	packages map[string]*pkg
	rules    []rule
}

// pkg is a package of the main module.
type pkg struct {
	importPath string
	hasTests   bool
	// imports has the packages that it or its tests import themselves, and linked all that its tests depend on.
	imports, linked []string
	// embedded has the files that are compiled into it.
	embedded []string
	// reads has the beginnings of the paths outside its directory that its tests name, such as "docs/reference/".
	reads []string
}

// rule is a line of .ci/suites, which explains the kinds.
type rule struct {
	suite, kind string
	paths       []string
}

// The kinds of rule.
const (
	has     = "has"
	after   = "after"
	only    = "only"
	alone   = "alone"
	shallow = "shallow"
)

func loadTree(root string) (*tree, error) {
	t := &tree{root: root, packages: map[string]*pkg{}}
	table, err := os.ReadFile(filepath.Join(root, ".ci", "suites"))
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(string(table)) {
		switch words := strings.Fields(line); {
		case len(words) == 0 || strings.HasPrefix(line, "#"):
		case len(words) < 3 || !slices.Contains([]string{has, after, only, alone, shallow}, words[1]):
			return nil, fmt.Errorf(".ci/suites: invalid line %q: expected a suite, a kind and paths", line)
		default:
			t.rules = append(t.rules, rule{suite: words[0], kind: words[1], paths: words[2:]})
		}
	}
	return t, t.loadPackages()
}

// listed is a package as go list prints it.
type listed struct {
	ImportPath                               string
	Module                                   struct{ Path string }
	Imports, TestImports, XTestImports, Deps []string
	EmbedFiles, TestGoFiles, XTestGoFiles    []string
}

func (t *tree) loadPackages() error {
	const fields = "ImportPath,Module,Imports,TestImports,XTestImports,Deps,EmbedFiles,TestGoFiles,XTestGoFiles"
	list := exec.Command("go", "list", "-e", "-json="+fields, "./...")
	list.Dir, list.Stderr = t.root, os.Stderr
	out, err := list.Output()
	if err != nil {
		return fmt.Errorf("go list: %w", err)
	}
	deps := map[string][]string{}
	for dec := json.NewDecoder(bytes.NewReader(out)); dec.More(); {
		var l listed
		if err := dec.Decode(&l); err != nil {
			return err
		}
		dir, tests := l.directories(l.ImportPath)[0], slices.Concat(l.TestGoFiles, l.XTestGoFiles)
		p := &pkg{importPath: l.ImportPath, hasTests: tests != nil}
		p.imports = l.directories(slices.Concat(l.Imports, l.TestImports, l.XTestImports)...)
		for _, file := range l.EmbedFiles {
			p.embedded = append(p.embedded, path.Join(dir, file))
		}
		if p.reads, err = t.pathsNamedIn(dir, tests); err != nil {
			return err
		}
		t.packages[dir], deps[dir] = p, l.directories(l.Deps...)
	}
	for _, p := range t.packages {
		for _, dir := range p.imports {
			p.linked = append(append(p.linked, dir), deps[dir]...)
		}
	}
	return nil
}

// directories returns those of the import paths that are in the module.
func (l *listed) directories(importPaths ...string) (dirs []string) {
	for _, name := range importPaths {
		if dir, own := strings.CutPrefix(name+"/", l.Module.Path+"/"); own {
			dirs = append(dirs, path.Clean(dir))
		}
	}
	return dirs
}

// upwards matches the beginning of a string literal that leads out of its directory, up to the first wildcard.
var upwards = regexp.MustCompile(`"(\.\.(?:/[\w./-]*)?)["*%]`)

func (t *tree) pathsNamedIn(dir string, files []string) (paths []string, _ error) {
	for _, file := range files {
		text, err := os.ReadFile(filepath.Join(t.root, dir, file))
		if err != nil {
			return nil, err
		}
		for _, m := range upwards.FindAllSubmatch(text, -1) {
			paths = append(paths, path.Join(dir, string(m[1])))
		}
	}
	return paths, nil
}

// packageOf returns the nearest package above a file. It reports false for a file of another module, and for one that
// has only the root above it, unless that is a Go file of the root.
func (t *tree) packageOf(file string) (string, bool) {
	outside, _, _ := strings.Cut(file, "/testdata/")
	for dir := outside; dir != "."; dir = path.Dir(dir) {
		if t.packages[dir] != nil {
			return dir, true
		}
		if _, err := os.Stat(filepath.Join(t.root, dir, "go.mod")); err == nil {
			return "", false
		}
	}
	return ".", path.Dir(file) == "." && path.Ext(file) == ".go"
}

// suiteOf returns the suite of the first rule that has a package.
func (t *tree) suiteOf(dir string) string {
	return t.suitesWith(has, dir)[0] // the last rule has all packages
}

// suitesWith returns the suites that have a rule of the kind for a path.
func (t *tree) suitesWith(kind, name string) (suites []string) {
	for _, r := range t.rules {
		if r.kind == kind && slices.ContainsFunc(r.paths, func(pattern string) bool { return covers(pattern, name) }) {
			suites = append(suites, r.suite)
		}
	}
	return suites
}

// covers reports whether a pattern matches a path or a directory above it.
func covers(pattern, name string) bool {
	for ; ; name = path.Dir(name) {
		if ok, _ := path.Match(pattern, name); ok || name == "." {
			return ok
		}
	}
}
