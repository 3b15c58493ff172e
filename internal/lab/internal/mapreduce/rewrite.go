// Package mapreduce rewrites a MapReduce lab, whose processes run in one. Each then has its own package variables, and
// reaches the system only through package world. No line moves.
package mapreduce

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/version"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/lab/internal/splice"
	"github.com/mcheck/mcheck/internal/lab/mrlab"
)

//lint:file-ignore SA1019 The resolution of go/parser is enough here, and go/types would add much to each program.

// harmless has the packages that act on the process or the machine, and a pattern for their members that do not.
// The other members are replaced if package world has a replacement, and are unsupported if not.
var harmless = map[string]string{
	"os": `O_\w+|Mode\w+|Err\w+|Is\w+|SEEK_\w+|File(Mode|Info)|DirEntry|(Path|Link|Syscall)Error|Path\w*Separator|` +
		`DevNull|Get(e?[ug]id|pagesize)|Hostname|User\w+Dir|Signal|Interrupt|Kill`,
	"io/ioutil":       `ReadAll|Discard|NopCloser`,
	"log":             `L[a-z]+|LUTC|LstdFlags|Panic\w*`,
	"net":             `Conn|Listener|Addr|(TCP|Unix)Addr|\w*Error|ErrClosed|(Join|Split)HostPort|IP`,
	"net/http":        `ErrServerClosed`,
	"net/rpc":         `Client|Call|ServerError|ErrShutdown|Default\w+Path`,
	"os/exec":         `Cmd`, // the helpers of the course's tests are in the package
	"syscall":         `SIG\w+|E[A-Z]+|O_\w+|LOCK_\w+|Errno|Signal`,
	"path/filepath":   `Base|Clean|Dir|Ext|Join|Split|Match|Rel|IsAbs|\w+Slash|Separator|Skip\w+|WalkFunc|ErrBadPattern`,
	"os/signal":       `Stop`,
	"net/rpc/jsonrpc": ``, "flag": ``, "plugin": ``, "embed": ``,
}

// libraries are the modules of others that a lab may import. They keep no state that matters, and use no files.
var libraries = []string{
	"github.com/google/uuid", "github.com/satori/go.uuid", "github.com/gofrs/uuid", "github.com/pkg/errors",
	"github.com/emirpasic/gods", "golang.org/x/exp/slices", "golang.org/x/exp/maps", "golang.org/x/exp/constraints",
}

// A Lab is the source of a solution.
type Lab struct {
	Packages  []Package // each after those that it imports
	World     string    // the import path of package world
	Go        string    // the language version in go.mod, if any
	Relocated bool      // its packages import each other by other paths than their ImportPath
}

// A Package is one of a lab.
type Package struct {
	Dir, ImportPath, Name string
	GoFiles, Imports      []string
	Local                 map[string]string // the directories of the imports that belong to the lab, by import path
}

// A Refusal says why a lab cannot be simulated faithfully.
type Refusal string

func (r Refusal) Error() string { return string(r) }

func refusal(format string, args ...any) error { return Refusal(fmt.Sprintf(format, args...)) }

// An isolation is the rewriting of a lab.
type isolation struct {
	Lab
	replaced  map[string]bool            // the names that package world declares
	variables map[string]map[string]bool // by directory
	types     map[string]ast.Expr        // of the present package
}

// A sourceFile is a file that is being rewritten.
type sourceFile struct {
	*isolation
	*ast.File
	pkg     Package
	name    string
	source  string
	changes []splice.Change
}

var declared = regexp.MustCompile(`(?m)^(?:func |type |\t)([A-Z]\w+)(?:\(| struct| = )`)

// Rewrite passes the new source of each file to add.
func Rewrite(l Lab, add func(file string, source []byte) error) error {
	is := &isolation{Lab: l, replaced: map[string]bool{}, variables: map[string]map[string]bool{}}
	names, _ := fs.Glob(mrlab.Sources, "world/*.go") // embedded files can be read
	for _, name := range names {
		source, _ := fs.ReadFile(mrlab.Sources, name)
		for _, m := range declared.FindAllSubmatch(source, -1) {
			is.replaced[string(m[1])] = true
		}
	}
	for _, p := range l.Packages {
		files, err := is.parse(p)
		if err != nil {
			return err
		}
		for _, f := range files {
			text, err := f.rewritten()
			if err == nil {
				err = add(f.name, []byte(text))
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// parse reads the files of a package, and notes its variables and types.
func (is *isolation) parse(p Package) (files []*sourceFile, err error) {
	for _, name := range p.Imports {
		first, _, _ := strings.Cut(name, "/")
		known := slices.ContainsFunc(libraries, func(l string) bool { return strings.HasPrefix(name+"/", l+"/") })
		if name == "C" || name == "embed" || p.Local[name] == "" && strings.Contains(first, ".") && !known {
			return nil, refusal("%s imports %s, which mcheck cannot run as several processes", p.ImportPath, name)
		}
	}
	is.variables[p.Dir], is.types = map[string]bool{}, map[string]ast.Expr{}
	for _, name := range p.GoFiles {
		f := &sourceFile{isolation: is, pkg: p, name: filepath.Join(p.Dir, name)}
		source, err := os.ReadFile(f.name)
		if err != nil {
			return nil, err
		}
		f.source = strings.TrimPrefix(string(source), "\uFEFF")
		if f.File, err = parser.ParseFile(token.NewFileSet(), f.name, f.source, 0); err != nil {
			return nil, err
		}
		for name, object := range f.Scope.Objects {
			is.variables[p.Dir][name] = object.Kind == ast.Var
			if spec, ok := object.Decl.(*ast.TypeSpec); ok {
				is.types[name] = spec.Type
			}
		}
		files = append(files, f)
	}
	return files, nil
}

func (f *sourceFile) replace(n ast.Node, text string) {
	f.changes = append(f.changes, splice.Node(n, text))
}

func (f *sourceFile) insert(p token.Pos, text string) {
	f.changes = append(f.changes, splice.Insert(p, text))
}

func (f *sourceFile) line(p token.Pos) int { return 1 + strings.Count(f.source[:splice.At(p)], "\n") }

// text returns the source from start to end with the changes, which are in order.
func (f *sourceFile) text(start, end int) string {
	var b strings.Builder
	for _, c := range f.changes {
		if c.Start >= start && c.End <= end {
			b.WriteString(f.source[start:c.Start] + c.Text)
			start = c.End
		}
	}
	return b.String() + f.source[start:end]
}

// rewritten returns the new source of the file.
func (f *sourceFile) rewritten() (string, error) {
	f.insert(f.Name.End(), fmt.Sprintf("; import mcheckworld %q", f.World))
	f.guard()
	if err := f.redirect(); err != nil {
		return "", err
	}
	f.changes = append(f.changes, splice.Pacing(f.File)...)
	sorting.StableFunc(f.changes, func(a, b splice.Change) int { return cmp.Or(a.Start-b.Start, a.End-b.End) })
	text := f.text(0, len(f.source))
	if prefix := f.withGenerics(f.name); prefix != "" {
		text = prefix + strings.Replace(text, "//go:build ", "// go:build ", 1)
	}
	return text + "\nvar _ mcheckworld.Loop\n" + f.initializers(), nil
}

// guard registers each function init instead of running it, lets a panic in a goroutine end only its process, and
// pauses loops that may spin.
func (f *sourceFile) guard() {
	for n := range ast.Preorder(f.File) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if n.Name.Name == "init" && n.Recv == nil && n.Body != nil {
				f.insert(n.Body.Lbrace, fmt.Sprintf("{ mcheckworld.Init(%q, func() ", f.pkg.ImportPath))
				f.insert(n.Body.End(), ") }")
			}
		case *ast.ForStmt: // that pacing leaves alone
			if (n.Init != nil || n.Post != nil) && (n.Cond == nil || n.Post == nil && !splice.Counts(n)) {
				f.insert(n.Body.Lbrace+1, "mcheckworld.Spin();")
			}
		case *ast.GoStmt:
			name, ok := n.Call.Fun.(*ast.Ident)
			if !ok || !slices.Contains([]string{"close", "delete", "panic", "print", "println"}, name.Name) {
				f.insert(n.Call.Pos(), "mcheckworld.Guard(")
				f.insert(n.Call.Fun.End(), ")")
			}
		}
	}
}

// initializers returns functions that register the initializers of the file's variables. The declarations stay, since
// they give the variables their types.
func (f *sourceFile) initializers() (text string) {
	for _, d := range f.Decls {
		g, ok := d.(*ast.GenDecl)
		if !ok || g.Tok != token.VAR {
			continue
		}
		for _, spec := range g.Specs {
			v := spec.(*ast.ValueSpec)
			if len(v.Values) == 0 || v.Type != nil && len(v.Names) == 1 && v.Names[0].Name == "_" {
				continue
			}
			targets, addresses := make([]string, len(v.Names)), ""
			for i, name := range v.Names {
				if targets[i] = "_"; name.Name != "_" {
					targets[i], addresses = ownCopy(name.Name), addresses+", &"+name.Name
				}
			}
			text += fmt.Sprintf("//line %s:%d\nfunc init() { mcheckworld.Declare(%q, func() { %s = %s }%s) }\n",
				f.name, f.line(v.Pos()), f.pkg.ImportPath, strings.Join(targets, ", "),
				f.text(splice.At(v.Values[0].Pos()), splice.At(v.End())), addresses)
		}
	}
	return text
}

func ownCopy(variable string) string { return "(*mcheckworld.At(&" + variable + "))" }

// redirect replaces the uses of package variables and of the system.
func (f *sourceFile) redirect() (err error) {
	imports, kept := map[string]*ast.ImportSpec{}, map[*ast.ImportSpec]bool{}
	for _, i := range f.Imports {
		name := path.Base(importPath(i))
		q, local := f.imported(f.pkg, i)
		if local {
			name = q.Name
		}
		if i.Name != nil {
			name = i.Name.Name
		}
		_, guarded := harmless[importPath(i)]
		if name == "." && (guarded || importPath(i) == "time") {
			return refusal("%s has a dot import of %s", filepath.Base(f.name), importPath(i))
		}
		for variable, is := range f.variables[q.Dir] {
			if name == "." && is && token.IsExported(variable) {
				f.variables[f.pkg.Dir][variable] = true
			}
		}
		imports[name] = i
	}
	free, called, fields := map[*ast.Ident]bool{}, map[ast.Expr]bool{}, map[*ast.Ident]bool{}
	for _, name := range f.Unresolved {
		free[name] = true
	}
	replaced := map[*ast.ImportSpec]bool{}
	ast.Inspect(f.File, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			called[n.Fun] = true
		case *ast.CompositeLit:
			f.classifyKeys(n, n.Type, free, fields)
		case *ast.Ident:
			global := free[n] || n.Obj != nil && n.Obj == f.Scope.Lookup(n.Name) && n.Obj.Pos() != n.Pos()
			if global && !fields[n] && f.variables[f.pkg.Dir][n.Name] {
				f.replace(n, ownCopy(n.Name))
			}
		case *ast.SelectorExpr:
			if x, ok := n.X.(*ast.Ident); ok && free[x] && imports[x.Name] != nil {
				gone, problem := f.member(n, imports[x.Name], called[n])
				err = cmp.Or(err, problem)
				replaced[imports[x.Name]], kept[imports[x.Name]] = true, kept[imports[x.Name]] || !gone
				return false
			}
		}
		return true
	})
	for _, i := range f.Imports {
		if q, local := f.imported(f.pkg, i); local && f.Relocated {
			f.replace(i.Path, strconv.Quote(q.ImportPath))
		}
		if replaced[i] && !kept[i] {
			f.replace(i, "_ "+i.Path.Value)
		}
	}
	return err
}

func importPath(i *ast.ImportSpec) string {
	name, _ := strconv.Unquote(i.Path.Value) // the parser has checked it
	return name
}

// member rewrites the use of a member of another package, and reports whether that no longer needs the import.
func (f *sourceFile) member(n *ast.SelectorExpr, i *ast.ImportSpec, called bool) (gone bool, err error) {
	use, from := splice.LastName(n.X)+"."+n.Sel.Name, importPath(i)
	if q, ok := f.imported(f.pkg, i); ok {
		if f.variables[q.Dir][n.Sel.Name] {
			f.replace(n, ownCopy(use))
		}
		return false, nil
	}
	if from == "math/rand" && f.usesGenerator(n.Sel.Name) {
		f.replace(n, "mcheckworld.Random()."+n.Sel.Name)
		return true, nil
	}
	base := path.Base(from)
	name := strings.ToUpper(base[:1]) + base[1:] + n.Sel.Name
	if from == "syscall" && (n.Sel.Name == "Getpid" || n.Sel.Name == "Exit") {
		name = "Os" + n.Sel.Name
	}
	if f.replaced[name] && !strings.Contains(from, ".") {
		f.replace(n, "mcheckworld."+name)
		return true, nil
	}
	pattern, guarded := harmless[from]
	if !guarded || regexp.MustCompile("^("+pattern+")$").MatchString(n.Sel.Name) {
		return false, nil
	}
	what := fmt.Sprintf("%s:%d uses %s.%s", filepath.Base(f.name), f.line(n.Pos()), base, n.Sel.Name)
	if !called {
		return false, refusal("%s, which mcheck does not simulate", what)
	}
	f.replace(n, fmt.Sprintf("mcheckworld.Unsupported(%q, %s)", what, use))
	return false, nil
}

var drawing = regexp.MustCompile(`^((Int|Uint|\w*Float)\d*n?|Perm|Shuffle|Read)$`)

// usesGenerator reports whether a member of math/rand uses the global generator. Seed does nothing from Go 1.24 on.
func (l Lab) usesGenerator(member string) bool {
	return drawing.MatchString(member) || member == "Seed" && version.Compare("go"+l.Go, "go1.24") < 0
}

// classifyKeys decides which keys of a literal of some type are variables, and which are fields. The parser cannot.
func (f *sourceFile) classifyKeys(literal *ast.CompositeLit, typ ast.Expr, free, fields map[*ast.Ident]bool) {
	if typ == nil && literal.Type == nil {
		return // see the literal around it
	}
	for range len(f.types) + 1 {
		if name, ok := typ.(*ast.Ident); ok && f.types[name.Name] != nil {
			typ = f.types[name.Name]
		} else if pointer, ok := typ.(*ast.StarExpr); ok {
			typ = pointer.X
		}
	}
	var keyType, elementType ast.Expr = &ast.StructType{}, &ast.StructType{}
	m, isMap := typ.(*ast.MapType)
	if isMap {
		keyType, elementType = m.Key, m.Value
	} else if a, ok := typ.(*ast.ArrayType); ok {
		elementType = a.Elt
	}
	nested := func(x, typ ast.Expr) {
		if inner, ok := x.(*ast.CompositeLit); ok && inner.Type == nil {
			f.classifyKeys(inner, typ, free, fields)
		}
	}
	for _, element := range literal.Elts {
		if pair, ok := element.(*ast.KeyValueExpr); ok {
			if name, ok := pair.Key.(*ast.Ident); ok {
				free[name], fields[name] = isMap && name.Obj == nil, !isMap
			}
			nested(pair.Key, keyType)
			element = pair.Value
		}
		nested(element, elementType)
	}
}

// withGenerics returns what must precede a file of the lab so that it can call generic functions. Go 1.21 is the last
// version in which the iterations of a loop share their variables.
func (l Lab) withGenerics(name string) string {
	if v := l.Go; v != "" && version.Compare("go"+v, "go1.18") >= 0 {
		return ""
	}
	return fmt.Sprintf("//go:build go1.21\n\n//line %s:1:1\n", name)
}

// imported returns the package of the lab that an import of p names, if it is one.
func (l Lab) imported(p Package, i *ast.ImportSpec) (Package, bool) {
	for _, q := range l.Packages {
		if q.Dir == p.Local[importPath(i)] {
			return q, true
		}
	}
	return Package{}, false
}
