package lab

import (
	"embed"
	"errors"
	"fmt"
	"go/ast"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
	"github.com/mcheck/mcheck/internal/sim/toolchain"
	"github.com/mcheck/mcheck/simnet"
)

//go:embed figure2/*.go inside/*.go labrpc/*.go locks/*.go task/*.go
var sources embed.FS

const (
	module    = "github.com/mcheck/mcheck/"
	directory = "mcheck" // where our packages are, seen from the student's module
)

// An overlay is what go build -overlay takes: which file to read in the place of
// another, which need not exist.
type overlay struct {
	dir     string // of the files that are read
	files   int
	Replace map[string]string
}

// add lets the compiler read content at a path of the student's module.
func (o *overlay) add(at string, content []byte) error {
	file := filepath.Join(o.dir, fmt.Sprintf("%d-%s", o.files, filepath.Base(at)))
	o.files++
	o.Replace[at] = file
	return os.WriteFile(file, content, 0o666)
}

// forModule marks a file with the Go version that our packages need: the go.mod of the lab may name an older one.
func forModule(source string) []byte {
	if tagged, ok := strings.CutPrefix(source, "//go:build "); ok {
		return []byte("//go:build go1.25 && " + tagged)
	}
	return []byte("//go:build go1.25\n\n" + source)
}

// addPackages puts our packages into the student's module, labrpc in the place of the
// course's.
func (o *overlay) addPackages(t *Target) error {
	for _, name := range append(t.labrpc.GoFiles, t.labrpc.TestGoFiles...) {
		o.Replace[filepath.Join(t.labrpc.Dir, name)] = "" // as if it were not there
	}
	imports := strings.NewReplacer(
		module+"internal/lab/labrpc", t.ours("lab/labrpc"),
		module+"internal/lab/", t.ours("lab/"), // the student's packages could not import one below internal
		module, t.ours(""),
	)
	place := func(from fs.FS, at func(name string) string) error { return o.place(from, imports, at) }
	root := filepath.Join(t.Package.Module.Dir, directory)
	if err := place(simnet.Sources, func(name string) string { return filepath.Join(root, "simnet", name) }); err != nil {
		return err
	}
	return place(sources, func(name string) string {
		if path.Dir(name) == "labrpc" {
			return filepath.Join(t.labrpc.Dir, path.Base(name))
		}
		return filepath.Join(root, "lab", filepath.FromSlash(name))
	})
}

// place adds the sources of packages of ours, with their imports replaced.
func (o *overlay) place(from fs.FS, imports *strings.Replacer, at func(name string) string) error {
	return fs.WalkDir(from, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasSuffix(name, "_test.go") || path.Base(name) == "sources.go" {
			return err
		}
		content, err := fs.ReadFile(from, name)
		if err != nil {
			return err
		}
		return o.add(at(name), forModule(imports.Replace(string(content))))
	})
}

// The files that we add to packages of the student's: to those that print, to those that check histories, to that with
// the Persister, to that whose tests are run, and to that with Make.
const (
	output = `package %[1]s

import inside %[2]q

var mcheckOutput = inside.Output
`
	judged = `package %[1]s

import (
	inside %[2]q
	checker %[3]q
)

var mcheckHistory = inside.%[4]s(checker.%[5]s)
`
	saved = `package %[1]s

import inside %[2]q

func mcheckSaved(p interface{}) { inside.Wrote(p) }
`
	constructor = `package %[1]s

import inside %[2]q

func init() { inside.NewPersister = func() interface{} { return MakePersister() } }
`
	test = `//go:debug asynctimerchan=0
//go:debug randseednop=0

package %[1]s

import (
	"testing"

	inside %[2]q
	%[4]s
)

func TestMcheckLab(t *testing.T) {
	inside.Main(t, %[5]s, map[string]func(*testing.T){%[3]s})
}
`
	watched = `package %[1]s

import inside %[2]q

var McheckMake = inside.Watch(%[3]s)
`
)

// addHarness puts the files that call ours into the student's packages, and lets the
// others call them.
func (o *overlay) addHarness(t *Target) error {
	add := func(p goPackage, name, file string, more ...any) error {
		return o.add(filepath.Join(p.Dir, name), forModule(fmt.Sprintf(file, append([]any{p.Name, t.ours("lab/inside")}, more...)...)))
	}
	isStore := t.IsStore()
	for _, p := range t.module {
		if p.Dir == t.labrpc.Dir {
			continue
		}
		prints, loops, clients, draws, stores, checks := false, false, false, false, false, ""
		begins, catches := goroutines{names: map[string]bool{}}, false
		if err := o.rewrite(p, begins.survey); err != nil {
			return err
		}
		if err := o.rewrite(p, func(file *ast.File) []splice.Change {
			changes := printing(file)
			prints = prints || len(changes) > 0
			if guards := begins.catching(file); len(guards) > 0 && mayPoll(p) {
				changes, catches = append(changes, guards...), true
			}
			if calls, path := checking(file); len(calls) > 0 {
				changes, checks = append(changes, calls...), path
			}
			changes = slices.Concat(changes, subtests(file), t.locking(file), t.importing(p, file))
			if p.Dir == t.persister.Dir {
				changes = append(changes, saving(file)...)
			}
			if p.Dir == t.Raft.Dir {
				changes = append(changes, tracking(file)...)
			}
			if calls := storing(file); len(calls) > 0 && isStore && p.Dir != t.Raft.Dir && mayPoll(p) {
				changes, stores = append(changes, calls...), true
			}
			if pauses := splice.Pacing(file); len(pauses) > 0 && mayPoll(p) {
				changes, loops = append(changes, pauses...), true
			}
			if pauses := throttling(file); len(pauses) > 0 {
				changes, clients = append(changes, pauses...), true
			}
			if sources := seeding(file); len(sources) > 0 {
				changes, draws = append(changes, sources...), true
			}
			return append(changes, t.making(p, file)...)
		}); err != nil {
			return err
		}
		if prints {
			if err := add(p, "mcheck_output.go", output); err != nil {
				return err
			}
		}
		if catches {
			if err := add(p, "mcheck_catch.go", caught); err != nil {
				return err
			}
		}
		if loops {
			if err := add(p, "mcheck_loops.go", paced); err != nil {
				return err
			}
		}
		if clients {
			if err := add(p, "mcheck_clients.go", throttled); err != nil {
				return err
			}
		}
		if draws {
			if err := add(p, "mcheck_random.go", seeded); err != nil {
				return err
			}
		}
		if stores {
			if err := add(p, "mcheck_stored.go", storedFile); err != nil {
				return err
			}
		}
		if checks != "" {
			c := historyChecks[path.Base(checks)]
			if i := slices.IndexFunc(t.module, func(q goPackage) bool { return q.Dir == p.local[checks] }); i >= 0 {
				checks = t.module[i].ImportPath // it differs in a layout without a module
			}
			if err := add(p, "mcheck_history.go", judged, checks, c.wrapper, c.function); err != nil {
				return err
			}
		}
	}
	if t.Raft.Dir != "" {
		err := errors.Join(add(t.persister, "mcheck_saved.go", saved), add(t.Raft, "mcheck_make.go", watched, t.makeExpr("")),
			add(t.Raft, "mcheck_assigned.go", assigned))
		if err != nil {
			return err
		}
	}
	if t.hasMakeDisk {
		if err := add(t.persister, "mcheck_disk.go", constructor); err != nil {
			return err
		}
	}
	var table strings.Builder
	for _, name := range t.Tests {
		fmt.Fprintf(&table, "%q: %s, ", name, name)
	}
	imports, raft := "", t.makeExpr("")
	if t.Raft.Dir == "" {
		raft = "inside.NoRaft"
	} else if t.Raft.Dir != t.Package.Dir {
		imports, raft = fmt.Sprintf("mcheckraft %q", t.Raft.ImportPath), t.makeExpr("mcheckraft.")
	}
	return add(t.Package, "mcheck_lab_test.go", test, table.String(), imports, raft)
}

// flags are those of go test that our packages need.
func (t *Target) flags(overlay string) []string {
	return append(t.setup.Flags(), "-vet=off", "-overlay="+overlay)
}

// write writes the overlay, with the edits of the toolchain, to a file beside those that it names.
func (o *overlay) write(edits *toolchain.Setup) (string, error) {
	file := filepath.Join(o.dir, "overlay.json")
	return file, edits.WriteOverlay(file, o.Replace)
}
