package lab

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
	"github.com/mcheck/mcheck/internal/sim/mrlab"
)

//lint:file-ignore SA1019 The resolution of go/parser is enough here, and go/types would add much to each program.

// The processes of a MapReduce lab run in one. Its source is rewritten so that each has its own package variables,
// and reaches the system only through package world. No line moves.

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

// An isolation is the rewriting of a lab.
type isolation struct {
	*Target
	replaced  map[string]bool            // the names that package world declares
	variables map[string]map[string]bool // by directory
	types     map[string]ast.Expr        // of the present package
}

// A sourceFile is a file that is being rewritten.
type sourceFile struct {
	*isolation
	*ast.File
	pkg     goPackage
	name    string
	source  string
	changes []insertion
}

var declared = regexp.MustCompile(`(?m)^(?:func |type |\t)([A-Z]\w+)(?:\(| struct| = )`)

// isolate rewrites all packages of the lab, or says why it cannot.
func (o *overlay) isolate(t *Target) error {
	is := &isolation{Target: t, replaced: map[string]bool{}, variables: map[string]map[string]bool{}}
	names, _ := fs.Glob(mrlab.Sources, "world/*.go") // embedded files can be read
	for _, name := range names {
		source, _ := fs.ReadFile(mrlab.Sources, name)
		for _, m := range declared.FindAllSubmatch(source, -1) {
			is.replaced[string(m[1])] = true
		}
	}
	for _, p := range t.module {
		files, err := is.parse(p)
		if err != nil {
			return err
		}
		for _, f := range files {
			text, err := f.rewritten()
			if err == nil {
				err = o.add(f.name, []byte(text))
			}
			if err != nil {
				return err
			}
		}
		loops := fmt.Sprintf(paced, p.Name, t.ours(worldPath))
		if err := o.add(filepath.Join(p.Dir, "mcheck_loops.go"), forModule(loops)); err != nil {
			return err
		}
	}
	return nil
}

// parse reads the files of a package, and notes its variables and types.
func (is *isolation) parse(p goPackage) (files []*sourceFile, err error) {
	for _, name := range p.Imports {
		first, _, _ := strings.Cut(name, "/")
		known := slices.ContainsFunc(libraries, func(l string) bool { _, ok := below(l, name); return ok })
		if name == "C" || name == "embed" || p.local[name] == "" && strings.Contains(first, ".") && !known {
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
			return nil, is.syntaxError(err)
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
	f.changes = append(f.changes, insertion{at(n.Pos()), at(n.End()), text})
}

func (f *sourceFile) insert(p token.Pos, text string) {
	f.changes = append(f.changes, insertion{at(p), at(p), text})
}

func (f *sourceFile) line(p token.Pos) int { return 1 + strings.Count(f.source[:at(p)], "\n") }

// text returns the source from start to end with the changes, which are in order.
func (f *sourceFile) text(start, end int) string {
	var b strings.Builder
	for _, c := range f.changes {
		if c.start >= start && c.end <= end {
			b.WriteString(f.source[start:c.start] + c.text)
			start = c.end
		}
	}
	return b.String() + f.source[start:end]
}

// rewritten returns the new source of the file.
func (f *sourceFile) rewritten() (string, error) {
	f.insert(f.Name.End(), fmt.Sprintf("; import mcheckworld %q", f.ours(worldPath)))
	f.guard()
	if err := f.redirect(); err != nil {
		return "", err
	}
	f.changes = append(f.changes, pacing(f.File)...)
	sorting.StableFunc(f.changes, func(a, b insertion) int { return cmp.Or(a.start-b.start, a.end-b.end) })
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
			if (n.Init != nil || n.Post != nil) && (n.Cond == nil || n.Post == nil && !counts(n)) {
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
				f.text(at(v.Values[0].Pos()), at(v.End())), addresses)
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
	f.changes = append(f.changes, f.importing(f.pkg, f.File)...)
	for _, i := range f.Imports {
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
	use, from := lastName(n.X)+"."+n.Sel.Name, importPath(i)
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
func (t *Target) usesGenerator(member string) bool {
	return drawing.MatchString(member) || member == "Seed" && version.Compare("go"+t.layout.mod.Go, "go1.24") < 0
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
