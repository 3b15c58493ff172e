// Package house tests the conventions of the repository that the compiler does not enforce.
package house

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	module = "github.com/mcheck/mcheck"
	root   = "../../.."
)

// A place is a directory in the table of layers of docs/design.md. It has the packages below it that no longer
// entry has.
type place struct {
	directory, layer string
	height           int
}

var (
	tableOfLayers = regexp.MustCompile(`(?s)\n\| Layer \|.*?\n\n`)
	directoryName = regexp.MustCompile("`([a-z/]+)\\*?`")
)

func readPlaces(t *testing.T) (places []place) {
	t.Helper()
	rows := strings.Split(strings.TrimSpace(tableOfLayers.FindString(read(t, path.Join(root, "docs/design.md")))), "\n")
	for k, row := range rows {
		cells := strings.Split(row, "|")
		for _, name := range directoryName.FindAllStringSubmatch(cells[2], -1) {
			places = append(places, place{directory: name[1], layer: strings.TrimSpace(cells[1]), height: len(rows) - k})
		}
	}
	return places
}

// placeOf returns the zero place for a package that is in no layer.
func placeOf(places []place, name string) (found place) {
	for _, p := range places {
		contains := name == p.directory || strings.HasPrefix(name, strings.TrimSuffix(p.directory, "/")+"/")
		if contains && len(p.directory) > len(found.directory) {
			found = p
		}
	}
	return found
}

// Only commands, programs and the parts of a lab that run inside a test may print, exit or read flags.
const commandLine = "flag log log/slog os/signal github.com/spf13/*"

// notInTests are dependencies that would slow down the build of a user's go test.
const notInTests = "internal/lab internal/lab/* simnet github.com/yuin/goldmark"

// withoutTLA are the packages that a user's model and its tests import. They must not depend on the TLA+ front
// end.
const withoutTLA = "spec spec/* catalog checktest replicated internal/ui/web"

// besideTLA is the package in internal/tla that does not depend on the front end.
const besideTLA = "internal/tla/dropin"

// standalone packages are compiled into other people's programs. They use only the standard library and each other.
const standalone = "trace simnet simnet/disk simnet/internal/* internal/lab/figure2 internal/lab/labrpc " +
	"internal/lab/locks internal/lab/task internal/lab/inside"

// A node is a package in the import graph. Our own packages are named relative to the module.
type node struct {
	ImportPath    string
	Imports, Deps []string
	Standard      bool
	own           bool
}

func matches(patterns, name string) bool {
	return slices.ContainsFunc(strings.Fields(patterns), func(pattern string) bool {
		ok, _ := path.Match(pattern, name)
		return ok
	})
}

func importGraph(t *testing.T) map[string]*node {
	list := exec.CommandContext(t.Context(), "go", "list", "-deps", "-json=ImportPath,Imports,Deps,Standard", "./...")
	list.Dir, list.Stderr = root, os.Stderr
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	// The standard library has internal packages too.
	out = bytes.ReplaceAll(out, []byte(`"internal/`), []byte(`"std/internal/`))
	graph := map[string]*node{}
	for dec := json.NewDecoder(bytes.NewReader(out)); dec.More(); {
		p := new(node)
		if err := dec.Decode(p); err != nil {
			t.Fatal(err)
		}
		p.ImportPath, p.own = strings.CutPrefix(p.ImportPath, module+"/")
		for _, names := range [][]string{p.Imports, p.Deps} {
			for k := range names {
				names[k] = strings.TrimPrefix(names[k], module+"/")
			}
		}
		graph[p.ImportPath] = p
	}
	return graph
}

// reaches reports whether a chain of imports leads from one directory to another.
func reaches(imports map[string]map[string]bool, from, to string, seen map[string]bool) bool {
	seen[from] = true
	for next := range imports[from] {
		if next == to || !seen[next] && reaches(imports, next, to, seen) {
			return true
		}
	}
	return false
}

func importViolations(places []place, graph map[string]*node) (found []string) {
	report := func(format string, args ...any) { found = append(found, fmt.Sprintf(format, args...)) }
	between := map[string]map[string]bool{} // the imports between directories
	for _, p := range places {
		between[p.directory] = map[string]bool{}
	}
	for name, p := range graph {
		at := placeOf(places, name)
		if !p.own {
			continue
		} else if at.layer == "" {
			report("%s is in no layer", name)
			continue
		}
		mayPrint := at.layer == "programs" || matches("cli mcp internal/lab/inside internal/lab/mrlab/world", name)
		for _, i := range p.Imports {
			q, there := graph[i], placeOf(places, i)
			if q == nil { // "C"
				continue
			}
			if q.own && there != at {
				between[at.directory][there.directory] = true
			}
			switch {
			case q.own && there.height > at.height:
				report("%s (%s) imports %s (%s), a higher layer", name, at.layer, i, there.layer)
			case matches("models models/*", i) && at.directory != "models" && at.layer != "programs":
				report("%s imports %s: only programs and models may import a model", name, i)
			case !mayPrint && matches(commandLine, i):
				report("%s imports %s: a library must not print, exit or read flags", name, i)
			case matches(standalone, name) && !q.Standard && !matches(standalone, i):
				report("%s imports %s: it may use only the standard library", name, i)
			case matches("models/*", name) && strings.HasPrefix(i, "internal/"):
				report("%s imports %s: a model may use only the public API", name, i)
			}
		}
	}
	for directory := range between {
		if reaches(between, directory, directory, map[string]bool{}) {
			report("%s is on a cycle of imports between directories", directory)
		}
	}
	for _, dep := range graph["checktest"].Deps {
		if matches(notInTests, dep) {
			report("checktest depends on %s, which every user's test would have to compile", dep)
		}
	}
	for name, p := range graph {
		for _, dep := range p.Deps {
			frontEnd := matches("tla internal/tla internal/tla/*", dep) && !matches(besideTLA, dep)
			if frontEnd && p.own && matches(withoutTLA, name) {
				report("%s depends on %s, which a program without TLA+ modules must not link", name, dep)
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func TestImportsRunDownwards(t *testing.T) {
	places, graph := readPlaces(t), importGraph(t)
	for _, violation := range importViolations(places, graph) {
		t.Error(violation)
	}

	// Each rule rejects an import that breaks it.
	graph["internal/helper"] = &node{own: true}
	for _, c := range []struct{ from, to, want string }{
		{"spec", "explorer", "a higher layer"},
		{"explorer", "internal/helper", "internal/helper is in no layer"},
		{"cli", "models/raft", "only programs and models"},
		{"internal/ui/render", "flag", "must not print"},
		{"trace", "spec", "only the standard library"},
		{"models/raft", "internal/engine/machine", "only the public API"},
		{"checktest", "simnet", "checktest depends on simnet"},
		{"checktest", "internal/tla", "must not link"},
		{"spec", "internal/model/answer", "spec is on a cycle"},
	} {
		p := graph[c.from]
		saved := *p
		p.Imports, p.Deps = append(slices.Clip(p.Imports), c.to), append(slices.Clip(p.Deps), c.to)
		if got := strings.Join(importViolations(places, graph), "\n"); !strings.Contains(got, c.want) {
			t.Errorf("%s imports %s: got %q, want %q", c.from, c.to, got, c.want)
		}
		*p = saved
	}
}

// Each directory of internal says what lives there, in a README or in its package comment.
func TestInternalDirectoriesAreDescribed(t *testing.T) {
	internal := os.DirFS(path.Join(root, "internal"))
	directories, err := fs.ReadDir(internal, ".")
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range directories {
		files, _ := fs.Glob(internal, d.Name()+"/*.*") // the pattern is valid
		describes := func(file string) bool {
			return path.Base(file) == "README.md" ||
				strings.Contains(read(t, path.Join(root, "internal", file)), "// Package "+d.Name()+" ")
		}
		if !slices.ContainsFunc(files, describes) {
			t.Errorf("internal/%s has neither a README nor a package comment", d.Name())
		}
	}
}
