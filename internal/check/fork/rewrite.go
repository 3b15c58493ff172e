package fork

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"sort"
	"strings"
)

// program is a package that is being rewritten.
type program struct {
	files []*file
	root  string // the variable that holds the entry
}

// file is a source file. Edits change its text and not its tree, which preserves comments and line breaks.
type file struct {
	name, text string
	size       int // of the text before any edit
	tree       *ast.File
	edits      []edit // pending
}

// edit replaces the bytes in [from, to).
type edit struct {
	from, to int
	text     string
}

// A pass records edits. Those that overlap an earlier one are discarded, so each must be correct by itself.
type pass func(*program)

// A visitor is called for a node and its parent.
type visitor func(f *file, n, parent ast.Node)

func eachNode(visit visitor) pass { return func(p *program) { p.walk(visit) } }

func (p *program) walk(visit visitor) {
	for _, f := range p.files {
		ast.PreorderStack(f.tree, nil, func(n ast.Node, stack []ast.Node) bool {
			if len(stack) > 0 {
				visit(f, n, stack[len(stack)-1])
			}
			return true
		})
	}
}

// rewrite runs the passes until none changes anything. A pass runs only when those before it have nothing left to do.
func (p *program) rewrite(passes ...pass) error {
	for k := 0; k < len(passes); {
		passes[k](p)
		k++
		for _, f := range p.files {
			if f.apply() {
				if err := f.parse(); err != nil {
					return err
				}
				k = 0
			}
		}
	}
	return nil
}

func (f *file) parse() (err error) {
	f.tree, err = parser.ParseFile(token.NewFileSet(), f.name, f.text, parser.ParseComments)
	return err
}

// apply makes the pending edits, and reports whether the text changed.
func (f *file) apply() bool {
	sort.SliceStable(f.edits, func(i, j int) bool { return f.edits[i].from < f.edits[j].from })
	var b strings.Builder
	done := 0
	for _, e := range f.edits {
		// Neighbours on a line wait too: the last one to go takes the line with it.
		if e.from < done || e.from == done && done > 0 && f.text[done-1] != '\n' {
			continue
		}
		b.WriteString(f.text[done:e.from] + e.text)
		done = e.to
	}
	before := f.text
	f.text, f.edits = b.String()+f.text[done:], nil
	return f.text != before
}

func (f *file) offset(pos token.Pos) int { return int(pos - f.tree.FileStart) }

func (f *file) between(from, to token.Pos) string { return f.text[f.offset(from):f.offset(to)] }

func (f *file) of(n ast.Node) string { return f.between(n.Pos(), n.End()) }

func (f *file) splice(from, to token.Pos, text string) {
	f.edits = append(f.edits, edit{f.offset(from), f.offset(to), text})
}

func (f *file) replace(n ast.Node, text string) { f.splice(n.Pos(), n.End(), text) }

var (
	restOfLine = regexp.MustCompile(`^,?[ \t]*(//.*)?\n`)
	nextComma  = regexp.MustCompile(`^, *`)
)

// remove deletes a declaration, a statement or an element of a list. If it has its lines to itself, they go too, with
// the comments above and beside it.
func (f *file) remove(n ast.Node) {
	from, to := f.offset(n.Pos()), f.offset(n.End())
	lineStart := func(at int) int { return strings.LastIndexByte(f.text[:at], '\n') + 1 }
	rest := restOfLine.FindString(f.text[to:])
	switch comma := nextComma.FindString(f.text[to:]); {
	case rest != "" && strings.TrimSpace(f.text[lineStart(from):from]) == "":
		from, to = lineStart(from), to+len(rest)
		for from > 0 && strings.HasPrefix(strings.TrimSpace(f.text[lineStart(from-1):from]), "//") {
			from = lineStart(from - 1)
		}
	case comma != "":
		to += len(comma)
	default:
		from = len(strings.TrimSuffix(strings.TrimRight(f.text[:from], " \t\n"), ","))
	}
	f.edits = append(f.edits, edit{from, to, ""})
}

// removePair deletes one assignment of a, b = x, y.
func (f *file) removePair(s *ast.AssignStmt, k int) {
	if len(s.Lhs) == 1 {
		f.remove(s)
		return
	}
	f.replace(s, f.without(s.Lhs, k)+" "+s.Tok.String()+" "+f.without(s.Rhs, k))
}

// without formats a list without its k-th element.
func (f *file) without(list []ast.Expr, k int) string {
	var parts []string
	for i, x := range list {
		if i != k {
			parts = append(parts, f.of(x))
		}
	}
	return strings.Join(parts, ", ")
}

// is reports whether n is the identifier name.
func is(n ast.Node, name string) bool {
	id, ok := n.(*ast.Ident)
	return ok && id.Name == name
}

// isLiteral reports whether n is true or false.
func isLiteral(n ast.Node) bool { return is(n, "true") || is(n, "false") }

// nameOf returns the last name in x, a.x, *x or x[T], and "" for other nodes.
func nameOf(n ast.Node) string {
	switch n := n.(type) {
	case *ast.Ident:
		return n.Name
	case *ast.SelectorExpr:
		return n.Sel.Name
	case *ast.StarExpr:
		return nameOf(n.X)
	case *ast.IndexExpr:
		return nameOf(n.X)
	case *ast.IndexListExpr:
		return nameOf(n.X)
	}
	return ""
}
