package unnamed

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

const library = "github.com/mcheck/mcheck/"

// learned maps the type of a state to its *sync.Once.
var learned sync.Map

// Learn makes traces show the names of a model's constants that are declared with iota. Only the source tells those
// from numbers. It reads the embedded sources, if any, the packages in home and of the actions, and the packages of the
// same module that these import. Constants whose source is not found remain numbers.
func Learn(m *machine.Model, embedded fs.FS, home string) {
	if m == nil || m.Interpreted != nil || strings.HasPrefix(m.State.PkgPath(), library+"models/") {
		return
	}
	once, _ := learned.LoadOrStore(m.State, new(sync.Once))
	once.(*sync.Once).Do(func() {
		r := reader{embedded: map[string]bool{}, imports: map[string][]string{}}
		if embedded != nil { // first, since the files on disk may have changed
			positions, packages := parse(embedded)
			for name, files := range packages {
				r.embedded[name] = true
				record(positions, files)
			}
		}
		dirs := []string{home}
		for _, a := range m.Actions {
			if a != nil { // compiling reports it
				dirs = append(dirs, DirectoryOf(a.Code()))
			}
		}
		for _, dir := range dirs {
			for _, imported := range r.readDirectory(dir) {
				r.readDirectory(imported)
			}
		}
	})
}

// DirectoryOf returns the directory in which a function was compiled, or "" if that is not known.
func DirectoryOf(function any) string {
	f := reflect.ValueOf(function)
	if f.Kind() != reflect.Func || f.IsNil() {
		return ""
	}
	if file, _ := runtime.FuncForPC(f.Pointer()).FileLine(f.Pointer()); filepath.IsAbs(file) {
		return filepath.Dir(file)
	}
	return ""
}

// reader finds constants in source files.
type reader struct {
	embedded map[string]bool     // by the name of a package
	imports  map[string][]string // for each directory that has been read, the directories that it imports
}

// readDirectory reads a package, and returns the directories of the same module that it imports.
func (r reader) readDirectory(dir string) (imported []string) {
	if known, ok := r.imports[dir]; ok || dir == "" {
		return known
	}
	root, module := moduleOf(dir)
	positions, packages := parse(os.DirFS(dir))
	for name, files := range packages {
		if !r.embedded[name] {
			record(positions, files)
		}
		for _, file := range files {
			for _, i := range file.Imports {
				within, ok := strings.CutPrefix(strings.Trim(i.Path.Value, `"`)+"/", module+"/")
				if ok && module+"/" != library {
					imported = append(imported, filepath.Join(root, within))
				}
			}
		}
	}
	r.imports[dir] = imported
	return imported
}

var moduleLine = regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`)

// moduleOf returns the directory and the path of the module that contains dir. They are empty if there is none.
func moduleOf(dir string) (root, path string) {
	root = userfile.ModuleDir(dir)
	text, _ := fs.ReadFile(os.DirFS(root), "go.mod") // there may be none
	if line := moduleLine.FindSubmatch(text); line != nil {
		return root, string(line[1])
	}
	return "", ""
}

// parse returns the well-formed files of a directory by package, since tests may have their own.
func parse(dir fs.FS) (*token.FileSet, map[string][]*ast.File) {
	positions, packages := token.NewFileSet(), map[string][]*ast.File{}
	names, _ := fs.Glob(dir, "*.go") // the pattern is well-formed
	for _, name := range names {
		text, err := fs.ReadFile(dir, name)
		if err != nil {
			continue
		}
		if file, err := parser.ParseFile(positions, name, text, parser.SkipObjectResolution); err == nil {
			packages[file.Name.Name] = append(packages[file.Name.Name], file)
		}
	}
	return positions, packages
}

// record passes the constants of a package to the printer.
func record(positions *token.FileSet, files []*ast.File) {
	var declared []ast.Node
	for _, file := range files {
		for n := range ast.Preorder(file) {
			if decl, ok := n.(*ast.GenDecl); ok && decl.Tok == token.CONST && usesIota(decl) {
				declared = slices.AppendSeq(declared, ast.Preorder(decl))
			}
		}
	}
	if declared == nil {
		return
	}
	// The imports are missing, but that leaves only the constants unknown that depend on them.
	info := &types.Info{Defs: map[*ast.Ident]types.Object{}}
	_, _ = (&types.Config{Error: func(error) {}}).Check(files[0].Name.Name, positions, files, info)
	numbers := map[types.Type][]string{}
	for _, n := range declared {
		name, _ := n.(*ast.Ident)
		c, ok := info.Defs[name].(*types.Const)
		if !ok || c.Name() == "_" || c.Val().Kind() != constant.Int {
			continue
		}
		if number := c.Val().String(); !slices.Contains(numbers[c.Type()], number) { // later names are aliases
			numbers[c.Type()] = append(numbers[c.Type()], number)
			codec.NameConstant(c.Type().String(), number, c.Name())
		}
	}
}

func usesIota(decl *ast.GenDecl) bool {
	for n := range ast.Preorder(decl) {
		if name, ok := n.(*ast.Ident); ok && name.Name == "iota" {
			return true
		}
	}
	return false
}
