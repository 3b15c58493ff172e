package fork

import (
	"embed"
	"io/fs"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
)

func TestOnlyAProgramThatReadsNothingIsClosed(t *testing.T) {
	for _, test := range []struct {
		name, text string
		want       bool
	}{
		{"a.go", `package main; import ("slices"; "github.com/mcheck/mcheck/spec")`, true},
		{"a_test.go", `package main; import "os"`, true},
		{"a.go", `package main; import slices "os"`, false},
		{"a.go", `package main; import "math/rand"`, false},
		{"a.go", `package main; import "mine/settings"`, false},
		{"a.go", `package main; import "fmt"; func init() { fmt.Scanln(&quorum) }`, false},
		{"a.go", `package mine`, false},
		{"tla/M.tla", `Quorum == IOEnv.QUORUM`, false},
		{"main.go", "package main\n//go:embed main.go a.go *.tla\n", false},
		{"main.go", "package main\n//go:embed unedited.txt [^.]*.go\n", true},
	} {
		sources := map[string]string{"main.go": "package main\n//go:embed *.go\n", test.name: test.text}
		if got := closed(sources); got != test.want {
			t.Errorf("%s with %s: got %t", test.name, test.text, got)
		}
	}
}

//go:embed outside.go
var readsFiles embed.FS

func TestAnOwnModelThatMayReadItsSurroundingsIsNotHermetic(t *testing.T) {
	for why, files := range map[string]fs.FS{
		"its files can change after the build": fstest.MapFS{"main.go": {Data: []byte("package main")}},
		"it imports os":                        readsFiles,
	} {
		if Hermetic(&catalog.Entry{Sources: files, TLA: &catalog.TLAModule{Files: files}}) {
			t.Errorf("a model is hermetic although %s", why)
		}
	}
}
