package house

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// userProgram has one small model and the command line, like a program that mcheck new writes.
const userProgram = "./examples/counter"

// linkedModules are the modules that every user's program downloads and links. Add one only if users gain from it.
var linkedModules = strings.Fields(`
	codeberg.org/go-fonts/dejavu codeberg.org/go-pdf/fpdf github.com/VividCortex/ewma github.com/acarl005/stripansi
	github.com/clipperhouse/displaywidth github.com/clipperhouse/uax29/v2 github.com/disintegration/imaging
	github.com/dustin/go-humanize github.com/emirpasic/gods/v2 github.com/flopp/go-findfont github.com/fogleman/gg
	github.com/gdamore/encoding github.com/gdamore/tcell/v3 github.com/goccy/go-graphviz github.com/golang/freetype
	github.com/hbollon/go-edlib github.com/lucasb-eyer/go-colorful github.com/mattn/go-runewidth
	github.com/mcheck/mcheck github.com/spf13/cobra github.com/spf13/pflag github.com/tetratelabs/wazero
	github.com/vbauerster/cupwriter github.com/vbauerster/mpb/v8 github.com/yuin/goldmark golang.org/x/image
	golang.org/x/sync golang.org/x/sys golang.org/x/term golang.org/x/text`)

// notInPrograms are our own packages that would make a user's program large, and that it does not need.
const notInPrograms = "models models/* mcp internal/dev/*"

func TestUserProgramHasKnownDependencies(t *testing.T) {
	documents(t) // visits every directory, so that Go's test cache notices a new import
	t.Setenv("GOOS", "linux")
	const format = "{{with .Module}}{{.Path}} {{$.ImportPath}}{{end}}"
	var modules []string
	for line := range strings.Lines(run(t, root, "go", "list", "-deps", "-f", format, userProgram)) {
		path, name, _ := strings.Cut(strings.TrimSpace(line), " ")
		modules = append(modules, path)
		if matches(notInPrograms, strings.TrimPrefix(name, module+"/")) {
			t.Errorf("%s links %s", userProgram, name)
		}
	}
	slices.Sort(modules)
	if diff := cmp.Diff(linkedModules, slices.Compact(modules)); diff != "" {
		t.Errorf("%s links other modules (-listed +linked):\n%s", userProgram, diff)
	}
}

// If any reachable function looks up a method by reflection, as text/template does, the linker keeps every exported
// method of every reachable type.
func TestLinkerDropsUnusedMethods(t *testing.T) {
	slowtest.Skip(t)
	documents(t)
	reached := run(t, root, "go", "build", "-ldflags=-dumpdep -w", "-o", os.DevNull, userProgram)
	if !strings.Contains(reached, " -> main.main") {
		t.Fatalf("the linker has not listed what it keeps:\n%.500s", reached)
	}
	for line := range strings.Lines(reached) {
		if strings.Contains(line, "<ReflectMethod>") {
			t.Fatalf("%s looks up methods by reflection: %s", userProgram, line)
		}
	}
}
