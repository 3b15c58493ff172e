package models_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/spec"
)

// asEdited returns the entry as an edited copy has it.
func asEdited(e *catalog.Entry) *catalog.Entry {
	edited := *e
	edited.New = func(c catalog.Constants) (spec.Checkable, error) { return e.New(catalog.AsEdited(c)) }
	catalog.SetCopy(&edited, &catalog.Copy{NoShortcuts: true})
	return &edited
}

// neighbours returns the smallest valid sizes: the least constants, and those with one other value.
func neighbours(e *catalog.Entry) (all []catalog.Constants) {
	sizes := []map[string]int{nil, leastConstants(e)}
	for _, p := range e.Params {
		low, high := p.Range()
		for v := low + 1; v <= min(high, low+2); v++ {
			size := maps.Clone(sizes[1])
			size[p.Name] = v
			sizes = append(sizes, size)
		}
	}
	for _, size := range sizes {
		if c, err := e.Current().Constants(size, ""); err == nil && variant.Build(e, c) != nil {
			all = append(all, c)
		}
	}
	return all
}

// addedAt returns the properties that only an edited copy has.
func addedAt(e *catalog.Entry, c catalog.Constants) []*machine.Property {
	plain := variant.Build(e, c)
	isUsual := func(p *machine.Property) bool { return variant.Property(plain, p.Name) != nil }
	return slices.DeleteFunc(slices.Clone(variant.Build(asEdited(e), c).Properties), isUsual)
}

func TestDeclaredSpecifications(t *testing.T) {
	const shortLine = 60 // characters, so that a verdict names a clause in one line
	each(t, func(t *testing.T, e *catalog.Entry) {
		var added, onRequest []string
		for _, c := range neighbours(e) {
			for _, p := range addedAt(e, c) {
				added = append(added, p.Name)
			}
			for _, p := range variant.Build(e, c).Properties {
				if p.OnRequest {
					onRequest = append(onRequest, p.Name)
				}
			}
		}
		declared := e.Specification
		for _, name := range added {
			// Shortcut accounts for the properties that are older than Added, or that need other rules.
			if !slices.Contains(declared.Added, name) && e.Shortcut == nil {
				t.Errorf("Added lacks %s, so a released copy would seem to have deleted it", name)
			}
		}
		for _, name := range declared.Added {
			if !slices.Contains(added, name) {
				t.Errorf("Added names %s, which is not added for an edited copy", name)
			}
		}
		for _, name := range slices.Concat(declared.Promises, declared.OnRequest) {
			if !slices.Contains(onRequest, name) {
				t.Errorf("%s is not a property on request", name)
			}
		}
		if text := strings.Join(declared.Abstracted, "; "); len(text) > shortLine {
			t.Errorf("%q has more than %d characters", text, shortLine)
		}
	})
}

// A property that an edited copy checks by default must not accuse the unedited rules, where those are correct.
func TestOriginalsHaveWhatCopiesCheck(t *testing.T) {
	slowtest.Skip(t)
	each(t, func(t *testing.T, e *catalog.Entry) {
		for _, c := range neighbours(e) {
			var opts explorer.CheckOptions
			opts.MaxStates, opts.Workers = 1000, 1
			further := addedAt(e, c)
			for _, p := range variant.Build(e, c).Properties {
				if p.OnRequest && !slices.Contains(e.Specification.OnRequest, p.Name) {
					further = append(further, p)
				}
			}
			for _, p := range further {
				if p.Kind != machine.KindReachable && !p.Kind.Temporal() {
					opts.Properties = append(opts.Properties, p.Name)
				}
			}
			if opts.Properties == nil {
				continue
			}
			r := modeltest.Check(t, asEdited(e), c, opts)
			if v := r.Violation(); v != nil && v.Kind == explorer.Safety {
				t.Errorf("with %v: %s", c.Values, modeltest.Found(r))
			}
		}
	})
}

// TestAddedPropertiesInTLA compares the properties of edited copies with their definitions in the modules, whose
// configurations do not list them. The bugs lead to states in which some of them are false.
func TestAddedPropertiesInTLA(t *testing.T) {
	slowtest.Skip(t)
	const states = 300
	onlyInGo := []string{"ChosenStays", "ExecutedStays", "DecisionsStable"} // these came before Added
	each(t, func(t *testing.T, e *catalog.Entry) {
		for _, row := range mirrorRows(t, e) {
			if variant.Build(e, row.constants.WithBug("")) == nil {
				continue
			}
			var names []string
			listed := "\n"
			for _, p := range addedAt(e, row.constants.WithBug("")) {
				switch {
				case p.Kind == machine.KindReachable || slices.Contains(onlyInGo, p.Name):
					continue
				case p.Kind == machine.KindStepInvariant:
					listed += "PROPERTY " + p.Name + "Prop\n"
				default:
					listed += "INVARIANT " + p.Name + "\n"
				}
				names = append(names, p.Name)
			}
			if names == nil {
				continue
			}
			row.entry = asEdited(e)
			row.entry.TLA = withConfigured(t, e.Module().At(row.constants), listed)
			r, err := row.compare(t, row.constants.Bug, mirror.Options{MaxStates: states})
			if err != nil || r.Verdict == mirror.Differ {
				t.Fatalf("%s: %v, %+v", row, err, r)
			}
			for _, name := range names {
				if !slices.Contains(r.Properties, name) {
					t.Errorf("%s: %s was not compared", row, name)
				}
			}
		}
	})
}

// withConfigured returns the module with further lines in its configuration.
func withConfigured(t *testing.T, module *catalog.TLAModule, lines string) *catalog.TLAModule {
	t.Helper()
	names, err := fs.Glob(module.Files, "*")
	if err != nil {
		t.Fatal(err)
	}
	files := fstest.MapFS{}
	for _, name := range names {
		text, _ := fs.ReadFile(module.Files, name) // a directory becomes an empty file
		if name == module.Module+".cfg" {
			text = append(text, lines...)
		}
		files[name] = &fstest.MapFile{Data: text}
	}
	extended := *module
	extended.Files, extended.Variant = files, nil
	return &extended
}

// If a property called these rules, an edit would change both, and the copy would still hold.
func TestPropertiesCallNoRule(t *testing.T) {
	for _, test := range []struct{ model, property, rule string }{
		{"percolator", "sameSnapshot", "newest"},
		{"spanner", "sameSnapshot", "saw"},
		{"crdt", "counting", "amount"},
	} {
		calls := callsIn(t, test.model)
		if calls[test.property] == nil || calls[test.rule] == nil {
			t.Fatalf("%s lacks %s or %s", test.model, test.property, test.rule)
		}
		reached := []string{test.property}
		for k := 0; k < len(reached); k++ {
			for _, name := range calls[reached[k]] {
				if !slices.Contains(reached, name) {
					reached = append(reached, name)
				}
			}
		}
		if slices.Contains(reached, test.rule) {
			t.Errorf("%s: %s calls %s", test.model, test.property, test.rule)
		}
	}
}

// callsIn returns, by the name of a function in a directory, that name and those of the functions that it
// calls.
func callsIn(t *testing.T, dir string) map[string][]string {
	t.Helper()
	calls := map[string][]string{}
	names, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the pattern is valid
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			f, ok := d.(*ast.FuncDecl)
			if !ok {
				continue
			}
			calls[f.Name.Name] = append(calls[f.Name.Name], f.Name.Name)
			for n := range ast.Preorder(f.Body) {
				if call, ok := n.(*ast.CallExpr); ok {
					path := strings.Split(types.ExprString(call.Fun), ".")
					calls[f.Name.Name] = append(calls[f.Name.Name], path[len(path)-1])
				}
			}
		}
	}
	return calls
}
