package fork

import (
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

// entryExtras are the fields of an entry that describe the original, and would be wrong for an edited copy.
var entryExtras = strings.Fields("Symbol Topic Bugs Correct TLA Twin Log Sources States")

// dropExtras removes those fields, and the explanations of guards, which repeat an action's
// conditions and so would contradict an edit.
func dropExtras(f *file, n, parent ast.Node) {
	switch n := n.(type) {
	case *ast.KeyValueExpr:
		if f.isLiteralOf(parent, "catalog.Entry") && slices.Contains(entryExtras, nameOf(n.Key)) {
			f.remove(n)
		}
	case *ast.CallExpr:
		if s, ok := n.Fun.(*ast.SelectorExpr); ok && (s.Sel.Name == "Guards" || s.Sel.Name == "Accepts") {
			f.splice(s.X.End(), n.End(), "")
		}
	}
}

// declaration is a part of a file that is kept or removed as a whole.
type declaration struct {
	file     *file
	node     ast.Node
	names    []string
	receiver string // of a method
	kept     bool
}

func (p *program) declarations() (all []*declaration) {
	for _, f := range p.files {
		for _, d := range f.tree.Decls {
			switch d := d.(type) {
			case *ast.FuncDecl:
				all = append(all, &declaration{file: f, node: d, names: []string{d.Name.Name}})
				if d.Recv != nil {
					all[len(all)-1].receiver = nameOf(d.Recv.List[0].Type)
				}
			case *ast.GenDecl:
				if d.Tok == token.IMPORT {
					continue
				}
				if len(d.Specs) <= 1 || strings.Contains(f.of(d), "iota") { // whose values depend on their positions
					all = append(all, &declaration{file: f, node: d, names: namesOf(d.Specs...)})
					continue
				}
				for _, s := range d.Specs {
					all = append(all, &declaration{file: f, node: s, names: namesOf(s)})
				}
			}
		}
	}
	return all
}

func namesOf(specs ...ast.Spec) (names []string) {
	for _, s := range specs {
		switch s := s.(type) {
		case *ast.TypeSpec:
			names = append(names, s.Name.Name)
		case *ast.ValueSpec:
			for _, id := range s.Names {
				names = append(names, id.Name)
			}
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "_" })
}

// references holds the names that the kept declarations mention.
type references struct{ globals, members map[string]bool }

func (r references) add(d *declaration) {
	ast.PreorderStack(d.node, nil, func(n ast.Node, stack []ast.Node) bool {
		id, ok := n.(*ast.Ident)
		if !ok {
			return true
		}
		switch parent := stack[len(stack)-1].(type) {
		case *ast.SelectorExpr:
			if parent.Sel == id {
				r.members[id.Name] = true
				return true
			}
		case *ast.FuncDecl:
			return true
		case *ast.Field:
			if slices.Contains(parent.Names, id) {
				_, isMethod := parent.Type.(*ast.FuncType) // of an interface
				r.members[id.Name] = r.members[id.Name] || isMethod
				return true
			}
		}
		if id.Obj == nil || id.Obj == d.file.tree.Scope.Lookup(id.Name) {
			r.globals[id.Name] = true
		}
		return true
	})
}

// need reports whether the kept declarations need d. Other packages may call the exported methods of values, such as
// String.
func (r references) need(d *declaration) bool {
	if d.receiver == "" {
		return slices.ContainsFunc(d.names, func(name string) bool { return r.globals[name] })
	}
	implicit := token.IsExported(d.names[0]) && !strings.HasSuffix(d.receiver, "Config")
	return r.globals[d.receiver] && (implicit || r.members[d.names[0]])
}

// dropDeclarations removes the declarations that the entry does not need.
func dropDeclarations(p *program) {
	all := p.declarations()
	r := references{globals: map[string]bool{p.root: true}, members: map[string]bool{}}
	for more := true; more; {
		more = false
		for _, d := range all {
			if !d.kept && r.need(d) {
				d.kept, more = true, true
				r.add(d)
			}
		}
	}
	for _, d := range all {
		if !d.kept {
			d.file.remove(d.node)
		}
	}
}

// dropImports removes the imports that are no longer used.
func dropImports(p *program) {
	for _, f := range p.files {
		used := map[string]bool{}
		for n := range ast.Preorder(f.tree) {
			if s, ok := n.(*ast.SelectorExpr); ok {
				if id, ok := s.X.(*ast.Ident); ok && id.Obj == nil {
					used[id.Name] = true
				}
			}
		}
		for _, d := range f.tree.Decls {
			d, ok := d.(*ast.GenDecl)
			if !ok || d.Tok != token.IMPORT {
				continue
			}
			if len(d.Specs) == 0 {
				f.remove(d)
			}
			for _, s := range d.Specs {
				s := s.(*ast.ImportSpec)
				switch {
				case s.Name != nil && used[s.Name.Name], used[path.Base(strings.Trim(s.Path.Value, `"`))]:
				case len(d.Specs) == 1:
					f.remove(d)
				default:
					f.remove(s)
				}
			}
		}
	}
}

// dropStrayComments removes the comments that belong to no declaration from files that have lost most of their code.
func dropStrayComments(p *program) {
	for _, f := range p.files {
		for _, group := range f.tree.Comments {
			from, to := f.offset(group.Pos()), f.offset(group.End())
			alone := from > 0 && f.text[from-1] == '\n' && strings.HasPrefix(f.text[to:]+"\n", "\n\n")
			if alone && len(f.text) < f.size/2 {
				f.remove(group)
			}
		}
	}
}

var (
	sentenceEnd = regexp.MustCompile(`(?s).*?(?:\.\s|\.?$)`)
	andTheBug   = regexp.MustCompile(`(?s),? and the (?:injected )?bug\b.*`)
)

// dropComments removes the sentences about injected bugs from comments.
func dropComments(e *catalog.Entry) pass {
	words := []string{"bugs?"}
	for _, b := range e.Bugs {
		if strings.Contains(b.Name, "-") { // other names are ordinary words
			words = append(words, regexp.QuoteMeta(b.Name))
		}
	}
	aboutBugs := regexp.MustCompile(`(?i)\b(` + strings.Join(words, "|") + `)\b`)
	return func(p *program) {
		for _, f := range p.files {
			for _, group := range f.tree.Comments {
				if group.Pos() < f.tree.Package || !aboutBugs.MatchString(group.Text()) {
					continue
				}
				var kept string
				for _, sentence := range sentenceEnd.FindAllString(group.Text(), -1) {
					if sentence = andTheBug.ReplaceAllString(sentence, ". "); !aboutBugs.MatchString(sentence) {
						kept += sentence
					}
				}
				if kept = strings.TrimSpace(kept); kept == "" {
					f.remove(group)
				} else {
					f.replace(group, "// "+strings.ReplaceAll(kept, "\n", "\n// "))
				}
			}
		}
	}
}
