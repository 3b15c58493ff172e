package wasmcache_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	_ "github.com/mcheck/mcheck/internal/show/draw"
)

// TestMain is the program that the test starts: it prints where temporary files go.
func TestMain(m *testing.M) {
	if os.Getenv("MCHECK_STARTED") != "" {
		_, _ = os.Stdout.WriteString(os.TempDir())
		return
	}
	os.Exit(m.Run())
}

// TestStart: a program that draws leaves the directory for temporary files alone, keeps
// what it compiles in a directory of the user's own, or nowhere, and starts in any case.
func TestStart(t *testing.T) {
	slowtest.Skip(t)
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	home, temporary := t.TempDir(), t.TempDir()
	for _, c := range []struct{ home, cache string }{
		{home, filepath.Join(home, ".cache")},
		{home, filepath.Join(home, ".cache")}, // where it is already
		{home, filepath.Join(home, "elsewhere")},
		{home, file},
		{"", ""},
	} {
		cmd := exec.Command(os.Args[0])
		cmd.Env = []string{"MCHECK_STARTED=1", "HOME=" + c.home, "XDG_CACHE_HOME=" + c.cache, "TMPDIR=" + temporary}
		out, err := cmd.CombinedOutput()
		if err != nil || !bytes.Equal(out, []byte(temporary)) {
			t.Fatalf("%+v: %v, printed %q, want %s", c, err, out, temporary)
		}
		if c.cache == "" || c.cache == file {
			continue
		}
		keptIn(t, c.cache)
	}
	if left, err := os.ReadDir(temporary); err != nil || len(left) > 0 {
		t.Errorf("%v, %v in the directory for temporary files, want nothing", err, left)
	}
}

// keptIn returns the only file of machine code in a cache.
func keptIn(t *testing.T, cache string) string {
	t.Helper()
	kept, _ := filepath.Glob(filepath.Join(cache, "mcheck", "drawing", "*", "*", "go-graphviz", "wazero-*", "*"))
	if len(kept) != 1 {
		t.Fatalf("%s has %q, want one file", cache, kept)
	}
	return kept[0]
}

func TestStartWithDamagedCache(t *testing.T) {
	slowtest.Skip(t)
	if runtime.GOOS != "linux" {
		t.Skip("it sets XDG_CACHE_HOME, and needs ulimit")
	}
	cache := t.TempDir()
	start := func(state, limits string) {
		t.Helper()
		cmd := exec.Command("/bin/sh", "-c", limits+`exec "$0"`, os.Args[0])
		cmd.Env = []string{"MCHECK_STARTED=1", "XDG_CACHE_HOME=" + cache}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", state, err, out)
		}
	}
	start("new", "")
	first := keptIn(t, cache)
	if start("intact", ""); keptIn(t, cache) != first {
		t.Error("an intact file was replaced")
	}
	if err := os.Truncate(first, 0); err != nil {
		t.Fatal(err)
	}
	start("empty", "")
	// The limit on the size of files stands for a full or read-only disk. Unlike a mode, it applies to root too.
	if err := os.Rename(keptIn(t, cache), keptIn(t, cache)+"0"); err != nil {
		t.Fatal(err)
	}
	start("full, with the file of another processor", "ulimit -f 0; ")
}
