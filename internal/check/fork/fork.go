// Package fork turns the sources of a built-in model into those of an editable copy, for mcheck new --from.
//
// The copy is derived from the sources that the model embeds, so it cannot drift from the model. It is the same code
// specialised to the correct protocol: every test for an injected bug is evaluated, and what only trace validation
// needs is removed. The declarations of the proof and of the TLA+ module are the original's: see [Adopt].
//
// The rewriting is syntactic, because an installed program has no type information for the packages that a model
// imports. It relies on the conventions of the built-in models: the injected bug is a field named Bug, and conditions
// that test it have no side effects. TestCopies compares each copy with its original.
package fork

import (
	"fmt"
	"go/ast"
	"go/format"
	"io/fs"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/model/builtin"
)

var blankBeforeBrace = regexp.MustCompile(`\n\n+(\t*})`)

// BuiltIn reports whether e is a model of mcheck's own catalogue.
func BuiltIn(e *catalog.Entry) bool { return builtin.Is(e) && e.Sources != nil }

// Copy holds the sources of a copy.
type Copy struct {
	Files map[string]string // by path; the Go files form a package main
	Rules []string          // the files that hold the actions and the rules of the protocol
}

// New returns a copy of a built-in model under another name, with the given TLA+ files.
func New(e *catalog.Entry, name string, modules map[string]string) (*Copy, error) {
	if !BuiltIn(e) {
		return nil, fmt.Errorf("model %s is not built into mcheck, so it cannot be copied", e.Name)
	}
	dot := strings.LastIndex(e.Symbol, ".")
	path, variable := e.Symbol[:dot], e.Symbol[dot+1:]
	p, err := load(e.Sources, variable)
	if err != nil {
		return nil, fmt.Errorf("sources of %s: %w", e.Name, err)
	}
	rules, err := p.specialise(e, name)
	if err != nil {
		return nil, fmt.Errorf("copying %s: %w", e.Name, err)
	}
	c := &Copy{Files: map[string]string{}, Rules: rules}
	for _, f := range p.files {
		body := blankBeforeBrace.ReplaceAllString(f.text[f.offset(f.tree.Name.End()):], "\n$1")
		text, err := format.Source([]byte("package main" + body))
		if err != nil {
			return nil, fmt.Errorf("copying %s: %s: %w", e.Name, f.name, err)
		}
		c.Files[f.name] = string(text)
	}
	if err := c.addProof(e, modules); err != nil {
		return nil, err
	}
	fill := strings.NewReplacer("NAME", name, "MODEL", e.Name, "PATH", path, "ENTRY", variable,
		"RULES", strings.Join(rules, ", "), "EMBEDDED", c.embedded())
	c.Files["main.go"], c.Files["main_test.go"] = fill.Replace(mainFile), fill.Replace(testFile)
	return c, c.seal()
}

func load(sources fs.FS, root string) (*program, error) {
	names, err := fs.Glob(sources, "*.go")
	if err != nil {
		return nil, err
	}
	p := &program{root: root}
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := fs.ReadFile(sources, name)
		if err != nil {
			return nil, err
		}
		f := &file{name: name, text: strings.ReplaceAll(string(text), "\r\n", "\n")}
		if err := f.parse(); err != nil {
			return nil, err
		}
		f.size = len(f.text)
		p.files = append(p.files, f)
	}
	return p, nil
}

// specialise rewrites the program, and returns the files that hold its rules.
func (p *program) specialise(e *catalog.Entry, name string) ([]string, error) {
	rename := eachNode(func(f *file, n, _ ast.Node) {
		kv, ok := n.(*ast.KeyValueExpr)
		if ok && is(kv.Key, "Name") && f.of(kv.Value) == strconv.Quote(e.Name) && name != e.Name {
			f.replace(kv.Value, strconv.Quote(name))
		}
	})
	if err := p.keepLemmas(); err != nil {
		return nil, err
	}
	if err := p.rewrite(rename, eachNode(dropExtras), dropDeclarations); err != nil {
		return nil, err
	}
	bare, err := p.withoutProof()
	if err != nil {
		return nil, err
	}
	rules := bare.ruleFiles()
	for k, f := range bare.files {
		if len(f.tree.Decls) == 0 {
			p.files[k].name = proofPrefix + strings.Replace(f.name, "proof.go", "model.go", 1)
		}
	}
	if err := p.rewrite(eachNode(foldBug)); err != nil {
		return nil, err
	}
	err = p.rewrite(eachNode(dropBug), eachNode(foldExpression), eachNode(foldStatement), eachNode(foldLocals),
		dropDeclarations, foldFields, foldParameters, foldCalls)
	if err != nil {
		return nil, err
	}
	if err := p.rewrite(dropImports, dropStrayComments, dropComments(e), eachNode(joinLines)); err != nil {
		return nil, err
	}
	p.files = slices.DeleteFunc(p.files, func(f *file) bool { return len(f.tree.Decls) == 0 })
	return slices.DeleteFunc(rules, func(name string) bool {
		return !slices.ContainsFunc(p.files, func(f *file) bool { return f.name == name })
	}), nil
}

// actionConstructors are the functions of package spec whose last argument is an action's update.
var actionConstructors = strings.Fields("Do ForAll ForAll2 ForAll3 ForEach ForEach2 Handle Receive")

// mainActions is the file that, by convention, holds the actions that a model uses at its default constants.
const mainActions = "actions.go"

// ruleFiles lists the files that define an update or test for more than one bug: mainActions, then those with the most.
func (p *program) ruleFiles() []string {
	updates, score := map[string]bool{}, map[string]int{}
	p.walk(func(f *file, n, _ ast.Node) {
		call, ok := n.(*ast.CallExpr)
		if ok && len(call.Args) > 0 && slices.Contains(actionConstructors, strings.TrimPrefix(f.of(call.Fun), "spec.")) {
			update := call.Args[len(call.Args)-1]
			if updates[nameOf(update)] = true; nameOf(update) == "" {
				score[f.name] += 2
			}
		}
	})
	p.walk(func(f *file, n, parent ast.Node) {
		if d, ok := n.(*ast.FuncDecl); ok && updates[d.Name.Name] && isUpdate(d.Type) {
			score[f.name] += 2
		}
		if test, ok := parent.(*ast.BinaryExpr); ok && isBug(n) && f.of(test.Y) != `""` {
			score[f.name]++
		} else if cases, ok := parent.(*ast.SwitchStmt); ok && isBug(n) {
			score[f.name] += len(cases.Body.List)
		}
	})
	maps.DeleteFunc(score, func(name string, n int) bool { return n < 2 || name == "entry.go" || name == "sentences.go" })
	if score[mainActions] > 0 {
		score[mainActions] = math.MaxInt32
	}
	names := slices.Sorted(maps.Keys(score))
	sorting.StableFunc(names, func(a, b string) int { return score[b] - score[a] })
	return names
}

// isUpdate reports whether a function takes a pointer first, and returns a bool.
func isUpdate(t *ast.FuncType) bool {
	if t.Params.NumFields() == 0 || t.Results.NumFields() != 1 {
		return false
	}
	_, pointer := t.Params.List[0].Type.(*ast.StarExpr)
	return pointer && is(t.Results.List[0].Type, "bool")
}

const mainFile = `// Command NAME checks an editable copy of mcheck's model MODEL.
//
// The rules of the protocol are in RULES.
// Change one and run "go run .". A counterexample marks a faulty step, which the original does not take.
// Only "go run . prove" and reports need the files proof_*.go and the directories.
// "go doc PATH" describes the model.
package main

import (
	"embed"

	"github.com/mcheck/mcheck/cli"
	original "PATH"
)

// Reports show how these files differ from the unedited ones.
//
//go:embed EMBEDDED
var sources embed.FS

func init() {
	ENTRY.Original = &original.ENTRY
	ENTRY.Sources = sources
}

func main() { cli.Main(ENTRY) }
`

const testFile = `package main

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/cli"
)

// TestHolds checks the model at its default constants. It fails if an edit violates a property.
func TestHolds(t *testing.T) {
	var out strings.Builder
	if status := cli.Run(t.Context(), []string{"NAME", "--quiet"}, nil, &out, &out, ENTRY); status != 0 {
		t.Errorf("exit status %d\n%s", status, &out)
	}
}
`
