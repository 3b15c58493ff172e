package report

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/plan"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// ownProof reports whether the report presents a proof that the user wrote, or had a solver find. Its reader may have
// nothing but the PDF.
func (d *document) ownProof() bool {
	return d.proves() && d.writeUp.SelfContained() || d.subject.Solved.proved() != nil
}

const tlaLegend = "A behaviour begins in an initial state, and each step satisfies an action, in which x′ is the " +
	"value of x after the step. [f EXCEPT ![a] = v] is the function f with the value v at a, and @ is the old value " +
	"there."

// protocol states the protocol and its properties.
func (d *document) protocol() {
	if tlafiles.Of(d.subject.Entry) == nil {
		d.add("modules", "The specification and its lemmas", d.ownModules()...) // a proof cites these
		d.add("protocol", "The protocol", d.goProtocol()...)
		return
	}
	model, err := build(d.subject.Entry, d.subject.Constants)
	d.check(err)
	module, ok := model.(tlafiles.Outliner)
	if !ok {
		return
	}
	req := solverRequest(d.subject.Entry)
	if r := d.subject.Solved.proved(); r != nil {
		req.Lemmas = append(req.Lemmas, r.Lemmas...)
	}
	o, err := module.Outline(append(req.Lemmas, req.Type))
	if d.check(err); err != nil {
		return
	}
	blocks := []doc.Block{sentence("The protocol is written in TLA+. %s", tlaLegend)}
	if o.Constants != nil {
		blocks = append(blocks, labelled("Constants:", period(strings.Join(o.Constants, ", "))))
	}
	blocks = append(blocks, labelled("Variables:", period(strings.Join(o.Variables, ", "))))
	blocks = slices.Concat(blocks, definitions("Assumptions", o.Assumptions), definitions("Definitions", o.Helpers),
		definitions("Initial state", o.Initial), definitions("Actions", o.Actions),
		definitions("Properties and lemmas", o.Properties))
	d.add("protocol", "The protocol", blocks...)
}

// definitions returns a heading and formulas, each after its comment.
func definitions(title string, list []tlafiles.Definition) (blocks []doc.Block) {
	for _, def := range list {
		formula, comment := doc.TLA(def.Text), strings.TrimSpace(def.Comment)
		if comment != "" {
			// The colon keeps the comment on the page of its formula.
			blocks = append(blocks, doc.Para(doc.Plain(doc.WithSymbols(strings.TrimRight(comment, ".:")+":"))))
		} else if last := len(blocks) - 1; last >= 0 {
			blocks[last] = blocks[last].(doc.Code) + "\n" + formula
			continue
		}
		blocks = append(blocks, formula)
	}
	if blocks == nil {
		return nil
	}
	return slices.Insert(blocks, 0, doc.Block(doc.Heading{Level: 1, Text: doc.Plain(title)}))
}

// maxListing is the length, in lines, of the longest Go model that a report prints.
const maxListing = 600

// goProtocol prints the declarations of a Go model, without those that only present it.
func (d *document) goProtocol() []doc.Block {
	sources := d.subject.Entry.Sources
	if sources == nil {
		return []doc.Block{sentence("This report does not include the source code of the model.")}
	}
	var parts []string
	names, _ := fs.Glob(sources, "*.go") // the pattern is well-formed
	for _, name := range names {
		text, err := fs.ReadFile(sources, name)
		first, _, _ := strings.Cut(string(text), "\n")
		if err == nil && !strings.HasSuffix(name, "_test.go") && !strings.Contains(first, plan.FoundBy) {
			parts = append(parts, declarations(string(text))...)
		}
	}
	listing := strings.Join(parts, "\n\n")
	if parts == nil || strings.Count(listing, "\n") > maxListing {
		return nil
	}
	const legend = "The protocol is written in Go. Init gives the initial states; a field that it omits is " +
		"zero or empty. Each step is one of the Actions, which either returns false and is not enabled, or changes the " +
		"state and returns true. ForAll applies an action to any one element of a set. Receive applies it to any one " +
		"message in the network, which the step removes unless the network may repeat it. An Invariant is true of a " +
		"state if it returns no error."
	return []doc.Block{sentence("%s", legend+vocabulary(listing)), doc.Code(listing)}
}

// vocabulary explains the names of package spec that a listing uses, and that a reader cannot guess.
func vocabulary(listing string) (text string) {
	for _, term := range [][2]string{
		{"spec.MessageBag[", "A MessageBag may hold copies of a message, and delivers each at most once, in any order."},
		{"spec.None(", "None tests for the zero value, which is no process."},
		{"spec.Reachable(", "A Reachable property only asks for an example."},
		{"bug", "The proof is about the model without a bug."},
	} {
		if strings.Contains(listing, term[0]) {
			text += " " + term[1]
		}
	}
	return text
}

// declarations returns the types, constants and functions of a Go file, with their comments.
func declarations(text string) (parts []string) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	for _, decl := range file.Decls {
		var comment *ast.CommentGroup
		shown := false
		switch decl := decl.(type) {
		case *ast.GenDecl:
			body := text[decl.Pos()-1 : decl.End()-1]
			comment = decl.Doc
			shown = decl.Tok != token.IMPORT && !strings.Contains(body, "catalog.Entry") && !strings.Contains(body, "embed.FS")
		case *ast.FuncDecl:
			comment, shown = decl.Doc, !slices.Contains([]string{"main", "String", "Ends"}, decl.Name.Name)
		}
		from := decl.Pos()
		if comment != nil {
			from = comment.Pos()
		}
		if shown {
			parts = append(parts, strings.ReplaceAll(withoutPresentation(text, from, decl), "\r", ""))
		}
	}
	return parts
}

// withoutPresentation returns the text of a declaration, less the lines of a model that give its lemmas, which the
// proof states, and the words for its traces.
func withoutPresentation(text string, from token.Pos, decl ast.Decl) string {
	var b strings.Builder
	done := int(from) - 1
	ast.Inspect(decl, func(n ast.Node) bool {
		field, ok := n.(*ast.KeyValueExpr)
		if !ok {
			return true
		}
		key, _ := field.Key.(*ast.Ident)
		before := strings.TrimRight(text[:field.Pos()-1], " \t")
		after, _, _ := strings.Cut(text[field.End()-1:], "\n")
		if key == nil || key.Name != "Induction" && key.Name != "Sentences" ||
			!strings.HasSuffix(before, "\n") || strings.TrimSpace(after) != "," {
			return true
		}
		b.WriteString(text[done:len(before)])
		done = int(field.End()) + len(after)
		return false
	})
	return b.String() + text[done:decl.End()-1]
}
