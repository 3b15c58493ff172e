package fork

import (
	"archive/zip"
	"go/ast"
	"io"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
)

const (
	// proofPrefix begins the names of the Go files that only proofs need.
	proofPrefix = "proof_"
	// uneditedFile keeps the files as they were written. It is an archive, so that no search and replace changes it.
	uneditedFile = "unedited.zip"
)

const argumentText = `<!--
Write below, in Markdown, what you changed and why the variant is safe, or why it is not.
"go run . report --out DIR" prints it after the changed lines. This comment is left out.
-->
`

// dropProof removes the written proof and the inductive invariants.
func dropProof(f *file, n, _ ast.Node) {
	switch n := n.(type) {
	case *ast.KeyValueExpr:
		if is(n.Key, "Induction") || is(n.Key, "Proof") {
			f.remove(n)
		}
	case *ast.AssignStmt:
		if k := slices.IndexFunc(n.Lhs, func(x ast.Expr) bool { return nameOf(x) == "Induction" }); k >= 0 {
			f.removePair(n, k)
		}
	}
}

// keepLemmas reduces the entry's proof to the function that adds its lemmas to the model. Adopt supplies the rest.
func (p *program) keepLemmas() error {
	field := ""
	p.walk(func(f *file, n, parent ast.Node) {
		if kv, ok := n.(*ast.KeyValueExpr); ok && is(kv.Key, "New") && f.isLiteralOf(parent, "catalog.Proof") {
			field = "Proof: &catalog.Proof{New: " + f.of(kv.Value) + "}"
		}
	})
	return p.rewrite(eachNode(func(f *file, n, parent ast.Node) {
		kv, ok := n.(*ast.KeyValueExpr)
		switch {
		case !ok || !is(kv.Key, "Proof") || !f.isLiteralOf(parent, "catalog.Entry"):
		case field == "":
			f.remove(kv)
		default:
			f.replace(kv, field)
		}
	}))
}

func (f *file) isLiteralOf(n ast.Node, typeName string) bool {
	literal, ok := n.(*ast.CompositeLit)
	return ok && literal.Type != nil && f.of(literal.Type) == typeName
}

// withoutProof returns the program that a check needs.
func (p *program) withoutProof() (*program, error) {
	bare := &program{root: p.root}
	for _, f := range p.files {
		bare.files = append(bare.files, new(*f))
	}
	return bare, bare.rewrite(eachNode(dropProof), dropDeclarations, dropImports)
}

var (
	// bugSections matches the sections on bugs and the stored results, which end a written proof, and links to them.
	bugSections = regexp.MustCompile(
		`(?ms)^## (Where each bug|Appendix: machine).*|^- \[(Where each bug|Appendix: machine)[^\n]*\n`)
	// citation matches a CHECKED paragraph, with the instances on which the original was checked.
	citation = regexp.MustCompile("(?m)^( *CHECKED: `([^`]+)`)(?:.+\n)+\n?")
)

// writtenProof returns the text of an entry's proof, without what is about its bugs.
func writtenProof(e *catalog.Entry) (string, error) {
	source, err := fs.ReadFile(e.Proof.Files, e.Proof.File)
	text := bugSections.ReplaceAllString(strings.ReplaceAll(string(source), "\r\n", "\n"), "")
	return citation.ReplaceAllStringFunc(text, func(paragraph string) string {
		m := citation.FindStringSubmatch(paragraph)
		injects := func(o catalog.Obligation) bool { return o.Name() == m[2] && o.Scopes[0].Bug != "" }
		if slices.ContainsFunc(e.Proof.Obligations, injects) {
			return ""
		}
		return m[1] + ".\n\n"
	}), err
}

// addProof adds the modules, the written proof and a place for the author's argument.
func (c *Copy) addProof(e *catalog.Entry, modules map[string]string) (err error) {
	for name, text := range modules {
		c.Files[path.Join(variant.ModuleDir, name)] = text
	}
	c.Files[variant.ArgumentFile] = argumentText
	if e.Proof != nil {
		c.Files[path.Join(variant.ProofDir, e.Proof.File)], err = writtenProof(e)
	}
	return err
}

// seal adds the archive of all files so far.
func (c *Copy) seal() error {
	var b strings.Builder
	archive := zip.NewWriter(&b)
	if err := archive.SetComment(checksMoreMark); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(c.Files)) {
		w, err := archive.Create(name)
		if err != nil {
			return err
		}
		if _, err := io.WriteString(w, c.Files[name]); err != nil {
			return err
		}
	}
	err := archive.Close()
	c.Files[uneditedFile] = b.String()
	return err
}

// Sources returns the files without their archive.
func (c *Copy) Sources() map[string]string {
	files := maps.Clone(c.Files)
	delete(files, uneditedFile)
	return files
}
