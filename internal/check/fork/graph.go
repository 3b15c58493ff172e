package fork

// This file reads from the sources of a copy where its actions are declared, and which functions each can call.

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
)

// unit is a function, a variable or a type of a package, or a site. Units are compared across versions by their keys.
type unit struct {
	key    string // "name" or "Receiver.name"; that of a site is "function/action"
	name   string // of the declaration, or of the function that has the site
	file   string
	text   string // the tokens, without comments and layout
	isType bool
	uses   []*unit // the types that a type consists of; the functions and variables that any other unit mentions
}

// site is the expression that gives a model an action, a witness or its initial states. It excludes the methods that
// describe or bound an action.
type site struct {
	*unit
	action string  // "Init" for the initial states
	lister *unit   // the function that has the expression
	update []*unit // what the last argument mentions, as in wrapper(rule)
}

// rule returns the function that takes the step, or nil if the site has none by name.
func (s *site) rule() *unit {
	if len(s.update) == 0 {
		return nil
	}
	return s.update[len(s.update)-1]
}

// graph holds the units of one version of a copy.
type graph struct {
	units map[string]*unit
	sites []*site

	sources map[string]string
	fset    *token.FileSet
	info    types.Info
	defined map[token.Pos]*unit // by the position of its name
	methods map[string][]*unit  // by name
}

// newGraph analyses the Go files among the sources. Imported packages are not available, so the types of some
// expressions stay unknown; a method of such an expression stands for all methods of that name.
func newGraph(sources map[string]string) (*graph, error) {
	g := &graph{
		units: map[string]*unit{}, sources: sources, fset: token.NewFileSet(),
		info:    types.Info{Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{}},
		defined: map[token.Pos]*unit{}, methods: map[string][]*unit{},
	}
	var files []*ast.File
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		if isCode(name) {
			f, err := parser.ParseFile(g.fset, name, sources[name], parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			files = append(files, f)
		}
	}
	lenient := types.Config{Error: func(error) {}}
	_, _ = lenient.Check("main", g.fset, files, &g.info) // every import is an error
	nodes := map[*unit]ast.Node{}
	var declared []*unit
	for _, f := range files {
		eachDeclaration(f, func(id *ast.Ident, n ast.Node) {
			u := g.declare(id, n)
			declared, nodes[u] = append(declared, u), n
		})
	}
	for _, u := range declared {
		u.uses = g.mentions(nodes[u], u.isType)
		g.addSites(u, nodes[u])
	}
	return g, nil
}

func isCode(name string) bool { return path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") }

// eachDeclaration visits the functions, variables and types of a file. Constants are limits and names, not rules.
func eachDeclaration(f *ast.File, visit func(*ast.Ident, ast.Node)) {
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File:
			return true
		case *ast.GenDecl:
			return n.Tok != token.CONST
		case *ast.FuncDecl:
			visit(n.Name, n)
		case *ast.TypeSpec:
			visit(n.Name, n)
		case *ast.ValueSpec:
			for _, id := range n.Names {
				visit(id, n)
			}
		}
		return false
	})
}

func (g *graph) declare(id *ast.Ident, n ast.Node) *unit {
	u := &unit{key: id.Name, name: id.Name, file: g.fset.File(n.Pos()).Name(), text: g.tokens(n)}
	_, u.isType = n.(*ast.TypeSpec)
	if d, ok := n.(*ast.FuncDecl); ok && d.Recv.NumFields() > 0 {
		u.key = nameOf(d.Recv.List[0].Type) + "." + id.Name
		g.methods[id.Name] = append(g.methods[id.Name], u)
	}
	g.units[u.key], g.defined[id.Pos()] = u, u
	return u
}

// tokens returns the code of n without what gofmt, a comment or another name of a local variable can change.
func (g *graph) tokens(n ast.Node) string {
	numbers := map[types.Object]int{} // of the local variables that n declares
	renamed := map[int]string{}
	for child := range ast.Preorder(n) {
		id, ok := child.(*ast.Ident)
		if !ok {
			continue
		}
		v, ok := g.info.ObjectOf(id).(*types.Var)
		isLocal := ok && !v.IsField() && v.Kind() != types.PackageVar
		if !isLocal || v.Pos() < n.Pos() || v.Pos() >= n.End() {
			continue
		}
		if numbers[v] == 0 {
			numbers[v] = len(numbers) + 1
		}
		renamed[int(id.Pos()-n.Pos())] = "#" + strconv.Itoa(numbers[v])
	}
	f := g.fset.File(n.Pos())
	return tokensOf(g.sources[f.Name()][f.Offset(n.Pos()):f.Offset(n.End())], renamed)
}

// tokensOf returns Go code without its comments and layout. The names at some offsets are replaced as renamed says.
func tokensOf(code string, renamed map[int]string) string {
	file := token.NewFileSet().AddFile("", -1, len(code))
	var s scanner.Scanner
	s.Init(file, []byte(code), nil, 0)
	var all []string
	for at, tok, literal := s.Scan(); tok != token.EOF; at, tok, literal = s.Scan() {
		if tok != token.SEMICOLON && tok != token.COMMA {
			all = append(all, tok.String()+cmp.Or(renamed[file.Offset(at)], literal))
		}
	}
	return strings.Join(all, " ")
}

// mentions returns the types, or else the other units, that n names, in source order.
func (g *graph) mentions(n ast.Node, ofTypes bool) (found []*unit) {
	for n := range ast.Preorder(n) {
		switch n := n.(type) {
		case *ast.Ident:
			if object := g.info.Uses[n]; object != nil && g.defined[object.Pos()] != nil {
				found = append(found, g.defined[object.Pos()])
			}
		case *ast.SelectorExpr:
			if x, _ := n.X.(*ast.Ident); g.info.Uses[n.Sel] == nil && !isPackage(g.info.Uses[x]) {
				found = append(found, g.methods[n.Sel.Name]...)
			}
		}
	}
	return slices.DeleteFunc(found, func(u *unit) bool { return u.isType != ofTypes })
}

func isPackage(object types.Object) bool {
	_, ok := object.(*types.PkgName)
	return ok
}

func (g *graph) addSites(lister *unit, body ast.Node) {
	add := func(action string, whole, last ast.Node) {
		u := &unit{key: lister.key + "/" + action, name: lister.name, file: lister.file}
		u.text, u.uses = g.tokens(whole), g.mentions(whole, false)
		for _, closure := range g.closuresOf(whole, body) {
			u.text += " " + g.tokens(closure)
			u.uses = append(u.uses, g.mentions(closure, false)...)
		}
		s := &site{unit: u, action: action, lister: lister, update: g.mentions(last, false)}
		g.units[u.key], g.sites = u, append(g.sites, s)
	}
	for n := range ast.Preorder(body) {
		if field, ok := n.(*ast.KeyValueExpr); ok && is(field.Key, "Init") {
			add("Init", field.Value, field.Value)
		} else if call, ok := n.(*ast.CallExpr); ok && declaresRule(call) {
			name := types.ExprString(call.Args[0]) // it need not be a literal
			if literal, err := strconv.Unquote(name); err == nil {
				name = literal
			}
			add(name, call, call.Args[len(call.Args)-1])
		}
	}
}

// closuresOf returns the function literals that body assigns to the local variables which n mentions.
func (g *graph) closuresOf(n, body ast.Node) (found []*ast.FuncLit) {
	mentioned := map[types.Object]bool{}
	for child := range ast.Preorder(n) {
		if id, ok := child.(*ast.Ident); ok && g.info.Uses[id] != nil {
			mentioned[g.info.Uses[id]] = true
		}
	}
	for child := range ast.Preorder(body) {
		assignment, ok := child.(*ast.AssignStmt)
		if !ok || len(assignment.Lhs) != len(assignment.Rhs) {
			continue
		}
		for k, value := range assignment.Rhs {
			id, _ := assignment.Lhs[k].(*ast.Ident)
			if closure, ok := value.(*ast.FuncLit); ok && mentioned[g.info.Defs[id]] {
				found = append(found, closure)
			}
		}
	}
	return found
}

// declaresRule reports whether a call declares an action or a witness. A witness may be all that uses a learner's rule.
func declaresRule(call *ast.CallExpr) bool {
	f, ok := call.Fun.(*ast.SelectorExpr)
	return ok && is(f.X, "spec") && len(call.Args) > 1 &&
		(slices.Contains(actionConstructors, f.Sel.Name) || f.Sel.Name == "Reachable")
}

// reach returns the roots and all that they use, directly or not, the nearest first.
func reach(roots ...*unit) []*unit {
	all := slices.Clone(roots)
	for k := 0; k < len(all); k++ {
		for _, u := range all[k].uses {
			if !slices.Contains(all, u) {
				all = append(all, u)
			}
		}
	}
	return all
}
