package fork

// This file is about what a copy reads when it runs: its argument, and perhaps other inputs.

import (
	"embed"
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// built has the files of an adopted copy, without their directories, and says where they came from.
type built struct {
	fs.FS
	texts    map[string]string // by their paths
	unedited map[string]string
	embedded bool
	dir      string // in which the program was compiled; it need not exist
	// graphs is readGraphs, which it calls only once.
	graphs func() (before, after *graph)
}

func newBuilt(e *catalog.Entry, flat fstest.MapFS, unedited, texts map[string]string) *built {
	_, embedded := e.Sources.(embed.FS)
	constructor := runtime.FuncForPC(reflect.ValueOf(e.New).Pointer())
	file, _ := constructor.FileLine(constructor.Entry())
	b := &built{FS: flat, texts: texts, unedited: unedited, embedded: embedded, dir: filepath.Dir(file)}
	b.graphs = sync.OnceValues(b.readGraphs)
	return b
}

// builtOf returns nil unless [Adopt] has read the entry's files.
func builtOf(e *catalog.Entry) *built {
	if variant.Of(e) == nil {
		return nil
	}
	b, _ := variant.Of(e).FS.(*built)
	return b
}

// Argument returns the reasoning of a copy's author, and the directory of its pictures. Only copies of releases up to
// b825f81d embed it. In later ones, writing it leaves the executable as it is, and so its kept results.
func Argument(e *catalog.Entry) (markdown, dir string, err error) {
	b := builtOf(e)
	if b == nil || b.texts[variant.ArgumentFile] != "" {
		return variant.Of(e).Argument, variant.ProofDir, nil
	}
	program, _ := os.Executable() // without it, the working directory is tried again
	err = fmt.Errorf("%s was not found beside the sources from which this program was built", variant.ArgumentFile)
	for _, home := range []string{".", filepath.Dir(program), b.dir} {
		if !b.isIn(os.DirFS(home)) {
			continue
		}
		if markdown, err = readText(os.DirFS(home), variant.ArgumentFile); err == nil {
			return withoutComments(markdown), filepath.Join(home, variant.ProofDir), nil
		}
	}
	return "", "", err
}

// isIn reports whether a directory has the copy's sources. Any other has the argument for another edit.
func (b *built) isIn(dir fs.FS) bool {
	for name, want := range b.texts {
		if text, err := readText(dir, name); err != nil || text != want {
			return false
		}
	}
	return true
}

var (
	// closedImport matches the packages through which a model cannot read files, the environment or the clock.
	closedImport = regexp.MustCompile(`^"(bytes|cmp|container/\w+|embed|errors|fmt|iter|maps|math|math/big|math/bits|` +
		`regexp|slices|sort|strconv|strings|sync|unicode|unicode/utf8|` +
		`github\.com/mcheck/mcheck/(catalog|cli|docs/proofs|invariants|models/.+|picture|quorum|spec))"$`)
	// embedsAll matches a directive that leaves out no Go file of its package.
	embedsAll = regexp.MustCompile(`(?m)^//go:embed (.*[ \t])?(\[\^\.\])?\*\.go(\s|$)`)
	// readsInput matches the exceptions in fmt and in TLA+.
	readsInput = regexp.MustCompile(`\b(fmt\.Scan|IOEnv|IOUtils)`)
)

// Hermetic reports whether the behaviour of a copy, or of a user's model with a module, is known to depend only on its
// executable.
func Hermetic(e *catalog.Entry) bool {
	if b := builtOf(e); b != nil {
		return b.embedded && closed(b.texts)
	}
	if e.Module() == nil || e.Original != nil {
		return false
	}
	texts := map[string]string{}
	for _, files := range []fs.FS{e.Sources, e.Module().Files} {
		if _, embedded := files.(embed.FS); !embedded {
			return false
		}
		_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error { // it is in memory
			text, _ := fs.ReadFile(files, name) // a directory has none
			texts[name] = string(text)
			return nil
		})
	}
	return closed(texts)
}

// closed reports whether some sources are a whole program that reads nothing.
func closed(sources map[string]string) bool {
	isWhole := false // otherwise the program may have files that are not among these
	for name, text := range sources {
		if strings.HasSuffix(name, "_test.go") || path.Ext(name) == ".md" {
			continue
		}
		if readsInput.MatchString(text) || path.Ext(name) == ".go" && !closedGo(text) {
			return false
		}
		isWhole = isWhole || path.Ext(name) == ".go" && embedsAll.MatchString(text)
	}
	return isWhole && sources["main.go"] != ""
}

func closedGo(text string) bool {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.ImportsOnly)
	if err != nil || file.Name.Name != "main" { // a package that imports this one could set its variables
		return false
	}
	for _, imported := range file.Imports {
		if !closedImport.MatchString(imported.Path.Value) {
			return false
		}
	}
	return true
}
