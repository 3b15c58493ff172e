package lab

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/internal/mapreduce"
	"github.com/mcheck/mcheck/internal/lab/internal/splice"
	"github.com/mcheck/mcheck/internal/lab/mrlab"
	"github.com/mcheck/mcheck/simnet"
)

// A mapReduce is the interface of a MapReduce lab.
type mapReduce struct {
	make   string // MakeCoordinator, or MakeMaster in 2020
	socket bool   // it and Worker take the name of the socket first, since 2026
}

// IsMapReduce reports whether the target is a MapReduce lab. Its Program is only good for Executable and Quote.
func (t *Target) IsMapReduce() bool { return t.mapReduce != nil }

// Executable returns the path of the test binary.
func (p *Program) Executable() string { return p.path }

// Quote returns the source at a site, or nothing if it cannot be read. A site has a line of the form file:line for the
// place and for each of its callers, relative to the module.
func (p *Program) Quote(what, site string) []Quote { return p.quote(what, site) }

func definesCoordinator(dir string) bool {
	files, _ := os.ReadDir(dir)
	return slices.ContainsFunc(files, func(f os.DirEntry) bool {
		if !strings.HasSuffix(f.Name(), ".go") || !f.Type().IsRegular() {
			return false
		}
		source, _ := os.ReadFile(filepath.Join(dir, f.Name()))
		return strings.Contains(string(source), "\nfunc MakeCoordinator(") ||
			strings.Contains(string(source), "\nfunc MakeMaster(")
	})
}

// LocateMapReduce returns the directory of the MapReduce lab that dir stands for, or "". That is dir itself, or the
// usual place in a checkout that has no Raft.
func LocateMapReduce(dir string) string {
	for _, below := range []string{"", "mr", "src/mr"} {
		if found := filepath.Join(dir, below); definesCoordinator(found) && len(raftsBelow(dir)) == 0 {
			return found
		}
	}
	return ""
}

// FindMapReduce loads the MapReduce lab in a directory.
func FindMapReduce(ctx context.Context, dir string) (*Target, error) {
	name, err := realPath(dir)
	if err != nil {
		return nil, err
	}
	l, err := readLayout(ctx, name)
	if err != nil {
		return nil, err
	}
	own := &l.packages[len(l.packages)-1]
	own.externalTests, own.TestGoFiles = slices.Concat(own.externalTests, own.TestGoFiles), nil // none is compiled
	t := &Target{layout: l, Package: *own}
	needed := map[string]bool{own.Dir: true} // without what only the tests import
	for _, p := range slices.Backward(l.packages) {
		if needed[p.Dir] {
			t.module = slices.Insert(t.module, 0, p)
			for _, name := range p.Imports {
				needed[p.local[name]] = true
			}
		}
	}
	for _, name := range own.GoFiles {
		if _, err := parser.ParseFile(token.NewFileSet(), filepath.Join(own.Dir, name), nil, 0); err != nil {
			return nil, t.syntaxError(err)
		}
	}
	has := func(name string, parameters int) bool {
		return declares(t.Package, storeFunction{name: name, parameters: parameters})
	}
	for _, name := range []string{"MakeCoordinator", "MakeMaster"} {
		if socket := has(name, 3) && has("Worker", 3); socket || has(name, 2) && has("Worker", 2) {
			t.mapReduce = &mapReduce{name, socket}
			return t, t.checkMains()
		}
	}
	return nil, refusal("%s does not have the course's MakeCoordinator(files, nReduce) and Worker(mapf, reducef)", dir)
}

func refusal(format string, args ...any) error {
	return fmt.Errorf("%s; %w", fmt.Sprintf(format, args...), ErrHarness)
}

// checkMains refuses a lab whose main programs call more of it than the course's do, since mcheck replaces them.
func (t *Target) checkMains() error {
	for _, name := range []string{"mrcoordinator.go", "mrmaster.go", "mrworker.go"} {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(t.Package.Dir, "..", "main", name), nil, 0)
		if err != nil {
			continue
		}
		receivers := []string{t.Package.Name}
		for n := range ast.Preorder(file) {
			if a, ok := n.(*ast.AssignStmt); ok {
				if call, ok := a.Rhs[0].(*ast.CallExpr); ok && splice.LastName(call.Fun) == t.mapReduce.make {
					receivers = append(receivers, splice.LastName(a.Lhs[0]))
				}
			}
			if call, ok := n.(*ast.CallExpr); ok {
				f, ok := call.Fun.(*ast.SelectorExpr)
				usual := []string{"MakeCoordinator", "MakeMaster", "Worker", "Done"}
				if ok && slices.Contains(receivers, splice.LastName(f.X)) && !slices.Contains(usual, f.Sel.Name) {
					return refusal("main/%s calls %s, which the course's program does not", name, f.Sel.Name)
				}
			}
		}
	}
	return nil
}

// mapReduceTest is the only test of the package. %[5]s is the argument with the name of the socket, if there is one.
const mapReduceTest = `//go:debug asynctimerchan=0

package %[1]s

import (
	mchecktesting "testing"

	mcheckworld %[2]q
)

func TestMcheckLab(t *mchecktesting.T) {
	mcheckworld.Main(t, mcheckworld.Lab{
		Root: %[3]q, Socket: %[6]t,
		Coordinator: func(socket string, files []string) mcheckworld.Coordinator {
			return %[4]s(%[5]sfiles, mcheckworld.ReduceTasks)
		},
		Worker: func(socket string) {
			Worker(%[5]sfunc(name, contents string) (pairs []KeyValue) {
				mcheckworld.Map(name, contents, func(k, v string) { pairs = append(pairs, KeyValue{Key: k, Value: v}) })
				return pairs
			}, mcheckworld.Reduce)
		},
	})
}
`

// buildMapReduce is Build for a MapReduce lab.
func (t *Target) buildMapReduce(ctx context.Context, dir, program string) (*Program, error) {
	if !t.setup.Scheduled {
		return nil, refusal("%s", t.setup.Warning)
	}
	o := &overlay{dir: dir, Replace: map[string]string{}}
	if err := errors.Join(o.addModule(t), o.addWorld(t)); err != nil {
		return nil, err
	}
	failure := o.isolate(t)
	if failure == nil {
		problems, err := t.compile(ctx, o, program)
		if problems == "" {
			return &Program{path: program, dir: dir, module: filepath.ToSlash(t.Package.Module.Dir)}, err
		}
		first, _, _ := strings.Cut(problems, "\n")
		failure = refusal("%s compiles with go build, but not with the simulator: %s", t.Package.ImportPath, first)
	}
	err := t.blame(ctx, dir, "")
	if errors.Is(err, ErrHarness) {
		return nil, failure
	}
	if e, ok := errors.AsType[*CompileError](err); ok && missingModule.MatchString(e.Lines[0]) {
		return nil, refusal("a library of the lab is not available: %s", e.Lines[0])
	}
	return nil, err
}

// missingModule matches errors of the go command that the author, who has the library installed, does not get.
var missingModule = regexp.MustCompile(`module provid|^go: downloading|module lookup disabled`)

// worldPath is where package world is in the module of a lab, below our directory.
const worldPath = "lab/mrlab/world"

// addWorld adds our packages and the test that calls them.
func (o *overlay) addWorld(t *Target) error {
	imports := strings.NewReplacer(module+"internal/lab/mrlab", t.ours(path.Dir(worldPath)), module, t.ours(""))
	root := filepath.Join(t.Package.Module.Dir, directory)
	for dir, from := range map[string]fs.FS{"simnet": simnet.Sources, path.Dir(worldPath): mrlab.Sources} {
		if err := o.place(from, imports, func(name string) string { return filepath.Join(root, dir, name) }); err != nil {
			return err
		}
	}
	socket := ""
	if t.mapReduce.socket {
		socket = "socket, "
	}
	text := fmt.Sprintf(mapReduceTest, t.Package.Name, t.ours(worldPath), filepath.ToSlash(t.Package.Module.Dir),
		t.mapReduce.make, socket, t.mapReduce.socket)
	return o.add(filepath.Join(t.Package.Dir, "mcheck_lab_test.go"), forModule(text))
}

// isolate rewrites all packages of the lab, or says why it cannot.
func (o *overlay) isolate(t *Target) error {
	l := mapreduce.Lab{World: t.ours(worldPath), Go: t.layout.mod.Go, Relocated: t.layout.synthetic}
	for _, p := range t.module {
		l.Packages = append(l.Packages, mapreduce.Package{
			Dir: p.Dir, ImportPath: p.ImportPath, Name: p.Name, GoFiles: p.GoFiles, Imports: p.Imports, Local: p.local,
		})
		if err := o.add(filepath.Join(p.Dir, "mcheck_loops.go"), forModule(fmt.Sprintf(paced, p.Name, l.World))); err != nil {
			return err
		}
	}
	err := mapreduce.Rewrite(l, o.add)
	if errors.As(err, new(mapreduce.Refusal)) {
		return refusal("%v", err)
	}
	return t.syntaxError(err)
}
