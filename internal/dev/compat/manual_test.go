package compat

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

const modulePath = "github.com/mcheck/mcheck/"

// upgrades has the steps of CHANGELOG.md that the programs of a release need, as pairs of an old and a new text.
var upgrades = map[string][]string{
	"aa94685f": {
		"checktest.RunStrict(", "checktest.Run(", ", checktest.NoReservations)", ")",
		"checktest RunStrict\n", "", "checktest NoReservations\n", "", // lines of names.txt
	},
}

// TestDocumentedProgramsCompile type-checks what each release has shown its users: its templates, a copy of every
// model, and the examples of its manual. It also looks up each name that the documentation shows. It links nothing.
func TestDocumentedProgramsCompile(t *testing.T) {
	slowtest.Skip(t)
	for _, release := range released.Since("aa94685f") {
		fset, upgrade := token.NewFileSet(), strings.NewReplacer(upgrades[release]...)
		programs := parsePrograms(t, fset, released.Files(t, release), upgrade)
		names := slices.Collect(strings.Lines(upgrade.Replace(string(released.Read(t, release+"/manual/names.txt")))))
		var needed []string
		for _, line := range names {
			needed = append(needed, modulePath+strings.Fields(line)[0])
		}
		for _, files := range programs {
			needed = append(needed, importsOf(files)...)
		}
		today := compiled(t, fset, needed)
		for name, files := range programs {
			config := types.Config{Importer: today, Error: func(err error) { t.Errorf("%s: %v", release, err) }}
			_, _ = config.Check(name, fset, files, nil) // Error has reported everything
		}
		for _, line := range names {
			dir, name, _ := strings.Cut(strings.TrimSpace(line), " ")
			if p, err := today.Import(modulePath + dir); err != nil || !declares(p, name) {
				t.Errorf("%s documents %s of package %s, which is gone (%v)", release, name, dir, err)
			}
		}
	}
}

// parsePrograms returns the upgraded Go files of an archive, with one entry for each package.
func parsePrograms(t *testing.T, fset *token.FileSet, archive fs.FS, upgrade *strings.Replacer) map[string][]*ast.File {
	programs := map[string][]*ast.File{}
	must(t, fs.WalkDir(archive, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".go" {
			return err
		}
		text, err := fs.ReadFile(archive, name)
		must(t, err)
		file, err := parser.ParseFile(fset, name, upgrade.Replace(string(text)), parser.SkipObjectResolution)
		must(t, err)
		program := path.Join(path.Dir(name), file.Name.Name)
		programs[program] = append(programs[program], file)
		return nil
	}))
	if len(programs) == 0 {
		t.Fatal("the archive has no programs")
	}
	return programs
}

func importsOf(files []*ast.File) (paths []string) {
	for _, file := range files {
		for _, imported := range file.Imports {
			paths = append(paths, strings.Trim(imported.Path.Value, `"`))
		}
	}
	return paths
}

// compiled returns an importer of these packages as they are in this tree. Most are in the build cache.
func compiled(t *testing.T, fset *token.FileSet, paths []string) types.Importer {
	slices.Sort(paths)
	args := append([]string{"list", "-export", "-f", "{{.ImportPath}} {{.Export}}"}, slices.Compact(paths)...)
	list := exec.CommandContext(t.Context(), "go", args...)
	list.Stderr = t.Output()
	out, err := list.Output()
	must(t, err)
	exports := map[string]string{}
	for line := range strings.Lines(string(out)) {
		name, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[name] = file
	}
	return importer.ForCompiler(fset, "gc", func(name string) (io.ReadCloser, error) { return os.Open(exports[name]) })
}

// declares reports whether a package has a name such as Model, or a field or method such as Model.Init.
func declares(p *types.Package, name string) bool {
	top, member, hasMember := strings.Cut(name, ".")
	found := p.Scope().Lookup(top)
	if found != nil && hasMember {
		found, _, _ = types.LookupFieldOrMethod(found.Type(), true, p, member)
	}
	return found != nil
}
