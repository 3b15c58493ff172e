package house

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	neededPackage = regexp.MustCompile("(?m)^\\| `([a-z/]+)`")
	useInstead    = regexp.MustCompile(`^Package \w+ implements part of the mcheck command; [^.]*, use \[` +
		regexp.QuoteMeta(module) + `/([a-z/]+)\]\.`)
)

// TestCommandPackages: an importable package that docs/api.md does not list begins its documentation by saying that it
// implements the command, and names a listed package to use instead.
func TestCommandPackages(t *testing.T) {
	needed := map[string]bool{}
	for _, m := range neededPackage.FindAllStringSubmatch(read(t, filepath.Join(root, "docs/api.md")), -1) {
		needed[m[1]] = true
	}
	for name, doc := range packageComments(t) {
		if name == "." || needed[name] || strings.HasPrefix(name, "models/") {
			continue
		}
		if m := useInstead.FindStringSubmatch(doc); m == nil {
			t.Errorf("docs/api.md does not list %s, so its documentation must match %s", name, useInstead)
		} else if !needed[m[1]] {
			t.Errorf("%s recommends %s, which docs/api.md does not list", name, m[1])
		}
	}
}

// packageComments returns the documentation of the module's importable packages by directory, each on one line.
// It ignores build constraints.
func packageComments(t *testing.T) map[string]string {
	t.Helper()
	comments := map[string]string{}
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil || path == root {
			return err
		}
		if d.IsDir() {
			otherModule, _ := filepath.Glob(filepath.Join(path, "go.mod"))
			if otherModule != nil || matches("internal testdata .* _*", d.Name()) {
				return fs.SkipDir
			}
			return nil
		}
		if filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.PackageClauseOnly|parser.ParseComments)
		if err != nil || file.Name.Name == "main" {
			return err
		}
		dir, err := filepath.Rel(root, filepath.Dir(path))
		comments[filepath.ToSlash(dir)] += strings.Join(strings.Fields(file.Doc.Text()), " ")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return comments
}
