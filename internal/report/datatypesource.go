package report

// This file divides the source code of a data type into the pieces that a report can quote.

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// pieceKind says what a piece of Go source is.
type pieceKind int

const (
	typePiece        pieceKind = iota // the declaration of a type
	functionPiece                     // that of a function or a method
	descriptionPiece                  // a literal of replicated.States or replicated.Messages
	innerPiece                        // a function literal, or a field that is set to a function
)

// piece is a range of whole lines in a Go file.
type piece struct {
	kind           pieceKind
	receiver, name string // a description has the name of its type, and an inner piece has none
	file           string
	first, last    int
	lines          []string
	returns        bool     // it is a function with a result
	calls          []string // the names of the functions that it calls or passes on
	types          []string // the names that may be those of types that it contains
}

func (p *piece) contains(other *piece) bool {
	return p.file == other.file && p.first <= other.first && other.last <= p.last
}

func (p *piece) String() string { return strings.TrimPrefix(p.receiver+"."+p.name, ".") }

func isGoSource(name string) bool {
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
}

// piecesOfFiles returns the pieces of the named files, which are in the directory dir. It skips what it cannot read.
func piecesOfFiles(sources fs.FS, dir string, names []string) (all []*piece) {
	for _, name := range names {
		text, _ := fs.ReadFile(sources, name)
		positions := token.NewFileSet()
		tree, err := parser.ParseFile(positions, name, string(text), parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		lines := strings.Split(strings.NewReplacer("\r", "", "\t", "    ").Replace(string(text)), "\n")
		lineOf := func(at token.Pos) int { return positions.PositionFor(at, false).Line }
		for node := range ast.Preorder(tree) {
			if p := pieceOf(node); p != nil {
				p.file, p.first, p.last = path.Join(dir, name), lineOf(node.Pos()), lineOf(node.End())
				p.lines = unindented(lines[p.first-1 : p.last])
				all = append(all, p)
			}
		}
	}
	return all
}

// unindented removes the indentation of the first line from all lines.
func unindented(lines []string) (shifted []string) {
	indent := strings.TrimSuffix(lines[0], strings.TrimLeft(lines[0], " "))
	for _, line := range lines {
		shifted = append(shifted, strings.TrimPrefix(line, indent))
	}
	return shifted
}

func pieceOf(node ast.Node) *piece {
	switch node := node.(type) {
	case *ast.TypeSpec:
		return &piece{kind: typePiece, name: node.Name.Name, types: namesIn(node.Type)}
	case *ast.FuncDecl:
		p := &piece{kind: functionPiece, name: node.Name.Name, calls: calledNames(node, false)}
		p.returns = node.Type.Results.NumFields() > 0
		if node.Recv.NumFields() > 0 {
			p.receiver = lastName(node.Recv.List[0].Type)
		}
		return p
	case *ast.FuncLit:
		return &piece{kind: innerPiece, calls: calledNames(node, false)}
	case *ast.CompositeLit:
		generic, ok := node.Type.(*ast.IndexListExpr)
		if ok && (lastName(generic) == "States" || lastName(generic) == "Messages") {
			described := lastName(generic.Indices[0])
			return &piece{kind: descriptionPiece, name: described, calls: calledNames(node, true), types: namesIn(generic)}
		}
	case *ast.KeyValueExpr: // the code of a generic function is attributed to the line that instantiates it
		if slices.Contains([]string{"New", "Merge", "Apply", "Read", "Want"}, lastName(node.Key)) {
			return &piece{kind: innerPiece, calls: calledNames(node, true)}
		}
	}
	return nil
}

func namesIn(e ast.Expr) (names []string) {
	for node := range ast.Preorder(e) {
		if name, ok := node.(*ast.Ident); ok {
			names = append(names, name.Name)
		}
	}
	return names
}

// calledNames returns the names of the functions that some code calls. With values, it adds what the code assigns to
// fields, which in a description are functions too.
func calledNames(code ast.Node, values bool) (names []string) {
	for node := range ast.Preorder(code) {
		if call, ok := node.(*ast.CallExpr); ok {
			names = append(names, lastName(call.Fun))
		}
		if field, ok := node.(*ast.KeyValueExpr); ok && values {
			names = append(names, lastName(field.Value))
			if adapter, ok := field.Value.(*ast.CallExpr); ok && len(adapter.Args) > 0 {
				names = append(names, lastName(adapter.Args[0])) // as in "add": always((*Set).Add)
			}
		}
	}
	return names
}

// lastName returns the name that an expression such as *pkg.Set[T] refers to, or "_".
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.StarExpr:
		return lastName(e.X)
	case *ast.IndexExpr:
		return lastName(e.X)
	case *ast.IndexListExpr:
		return lastName(e.X)
	}
	return "_"
}
