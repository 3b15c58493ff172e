package toolchain

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// An edit changes one declaration in the standard library. No edit adds a line, so tracebacks keep their line numbers.
type edit struct {
	// file is relative to GOROOT/src. If it lists several, separated by spaces, the first with the declaration is used.
	file string

	// in names a function, a method as Type.Name, or a struct type. A function that Go has renamed is Old|New. If in
	// is empty, text is inserted after the package clause.
	in string

	// anchor is text that must occur in the declaration, and is replaced wherever it does outside comments. If it is
	// empty, text is inserted at the start of the function or the end of the struct.
	anchor string

	// text is what is inserted. $0 stands for the anchor.
	text string
}

// wholeFile as edit.in replaces the anchor anywhere after the package clause, even in comments. It also suits assembly.
const wholeFile = "*"

// A source is a parsed file with the changes that are to be made to it.
type source struct {
	text    string
	syntax  *ast.File
	splices []splice
}

type splice struct {
	from, to int
	text     string
}

// A tree reads files from a GOROOT/src directory.
type tree struct {
	dir   string
	files map[string]*source
}

func newTree(goroot string) *tree {
	return &tree{dir: filepath.Join(goroot, "src"), files: map[string]*source{}}
}

// find returns the first of the files that has the declaration.
func (t *tree) find(files, name string) (*source, ast.Node) {
	for file := range strings.FieldsSeq(files) {
		s := t.files[file]
		if s == nil {
			text, err := os.ReadFile(filepath.Join(t.dir, filepath.FromSlash(file)))
			if err != nil {
				continue
			}
			// A newer Go may have syntax that this parser rejects. It still returns the declarations that it understands.
			const mode = parser.ParseComments | parser.SkipObjectResolution | parser.AllErrors
			syntax, _ := parser.ParseFile(token.NewFileSet(), file, text, mode)
			if filepath.Ext(file) == ".s" {
				syntax = &ast.File{Package: 1, FileStart: 1, Name: &ast.Ident{NamePos: 1, Name: string(text)}} // spans it
			} else if syntax == nil || !syntax.Package.IsValid() {
				continue
			}
			s = &source{text: string(text), syntax: syntax}
			t.files[file] = s
		}
		if node := s.declaration(name); node != nil {
			return s, node
		}
	}
	return nil, nil
}

// declaration returns the body of a function, the fields of a struct, or the name of the package.
func (s *source) declaration(name string) ast.Node {
	if name == "" {
		return s.syntax.Name
	} else if name == wholeFile {
		return s.syntax
	}
	for _, decl := range s.syntax.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			if d.Body != nil && slices.Contains(strings.Split(name, "|"), receiver(d)+d.Name.Name) {
				return d.Body
			}
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				if t, ok := spec.(*ast.TypeSpec); ok && t.Name.Name == name {
					if fields, ok := t.Type.(*ast.StructType); ok {
						return fields.Fields
					}
				}
			}
		}
	}
	return nil
}

// receiver returns "Type." for a method.
func receiver(d *ast.FuncDecl) (name string) {
	if d.Recv != nil && len(d.Recv.List) > 0 {
		ast.Inspect(d.Recv.List[0].Type, func(n ast.Node) bool {
			if id, ok := n.(*ast.Ident); ok && name == "" {
				name = id.Name + "."
			}
			return name == ""
		})
	}
	return name
}

func (s *source) offset(p token.Pos) int { return int(p - s.syntax.FileStart) }

func (s *source) inComment(at int) bool {
	return slices.ContainsFunc(s.syntax.Comments, func(c *ast.CommentGroup) bool {
		return s.offset(c.Pos()) <= at && at < s.offset(c.End())
	})
}

// plan records an edit, or reports what is missing.
func (t *tree) plan(e edit) error {
	s, node := t.find(e.file, e.in)
	if s == nil {
		return fmt.Errorf("%s has no %s", strings.Fields(e.file)[0], cmp.Or(e.in, "package clause"))
	}
	from, to := s.offset(node.Pos()), s.offset(node.End())
	if e.anchor == "" {
		switch node.(type) {
		case *ast.BlockStmt:
			s.splices = append(s.splices, splice{from + 1, from + 1, e.text + ";"})
		case *ast.FieldList:
			s.splices = append(s.splices, splice{to - 1, to - 1, e.text})
		default:
			s.splices = append(s.splices, splice{to, to, ";" + e.text})
		}
		return nil
	}
	before := len(s.splices)
	for at := from; at < to; at++ {
		if strings.HasPrefix(s.text[at:to], e.anchor) && (e.in == wholeFile || !s.inComment(at)) {
			s.splices = append(s.splices, splice{at, at + len(e.anchor), strings.ReplaceAll(e.text, "$0", e.anchor)})
			at += len(e.anchor) - 1
		}
	}
	if len(s.splices) == before {
		return fmt.Errorf("%s in %s has no %q", e.in, strings.Fields(e.file)[0], e.anchor)
	}
	return nil
}

// apply makes all edits or none, and returns the changed files by their path in GOROOT/src.
func (t *tree) apply(edits []edit) (map[string]string, error) {
	for _, e := range edits {
		if err := t.plan(e); err != nil {
			return nil, err
		}
	}
	changed := map[string]string{}
	for _, file := range slices.Sorted(maps.Keys(t.files)) {
		s := t.files[file]
		if len(s.splices) == 0 {
			continue
		}
		slices.SortStableFunc(s.splices, func(a, b splice) int { return cmp.Or(a.from-b.from, a.to-b.to) })
		var b strings.Builder
		done := 0
		for _, sp := range s.splices {
			if sp.from < done {
				return nil, fmt.Errorf("two anchors overlap in %s", file)
			}
			b.WriteString(s.text[done:sp.from] + sp.text)
			done = sp.to
		}
		changed[file] = b.String() + s.text[done:]
	}
	return changed, nil
}
