package house

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// sampleTests appends the name of each test that does work to the file named ran.
const sampleTests = `package sample

import (
	"fmt"
	"os"
	"testing"
)

func work(t *testing.T) {
	f, _ := os.OpenFile("ran", os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o666)
	fmt.Fprintln(f, t.Name())
	f.Close()
}

func slow(t *testing.T) { Skip(t); work(t) }

func TestQuick(t *testing.T)     { work(t) }
func TestQuickSlow(t *testing.T) { slow(t) }
func TestMixed(t *testing.T)     { t.Run("quick", work); t.Run("slow", slow) }
func TestShortened(t *testing.T) { t.Run("row", func(t *testing.T) { Short(t); work(t) }) }
func TestExcluded(t *testing.T)  { slow(t) }
func TestScripts(t *testing.T)   { t.Run("whole", work); t.Run("stops", work); t.Run("wholeslow", slow) }

func TestFails(t *testing.T) {
	if os.Getenv("FAIL") != "" {
		t.Error("as requested")
	}
}
`

func TestQuickTestsRunOnce(t *testing.T) {
	slowtest.Skip(t)
	dir := t.TempDir()
	helpers := strings.Replace(read(t, "../slowtest/slowtest.go"), "package slowtest", "package sample", 1)
	err := os.CopyFS(dir, fstest.MapFS{
		"once":                 {Data: []byte(read(t, filepath.Join(root, ".ci/once"))), Mode: 0o777},
		"go.mod":               {Data: []byte("module sample\n")},
		"slowtest.go":          {Data: []byte(helpers)},
		"sample_test.go":       {Data: []byte(sampleTests)},
		"testdata/whole.txtar": {Data: []byte("exec true\n")},
		"testdata/stops.txtar": {Data: []byte("[short] stop\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	run := func(fail, flag string) (string, error) {
		cmd := exec.CommandContext(t.Context(), "go", "test", "-count=1", "-exec=./once", flag, ".")
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "PASSED="+dir, "FAIL="+fail)
		_ = os.Remove(filepath.Join(dir, "ran"))
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	if out, err := run("1", "-short"); err == nil || !strings.Contains(out, "as requested") {
		t.Errorf("a failing quick test gives %v:\n%s", err, out)
	}
	for _, flag := range []string{"-short", "-skip=Excluded"} {
		if out, err := run("", flag); err != nil {
			t.Fatalf("%s: %v\n%s", flag, err, out)
		}
	}
	want := []string{
		"TestQuickSlow", "TestMixed/quick", "TestMixed/slow", "TestShortened/row",
		"TestScripts/stops", "TestScripts/wholeslow",
	}
	if got := strings.Fields(read(t, filepath.Join(dir, "ran"))); !slices.Equal(got, want) {
		t.Errorf("after the quick tests, these ran: %v; want %v", got, want)
	}
}
