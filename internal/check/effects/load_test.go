package effects

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFailureOfGoListIsQuoted(t *testing.T) {
	const requires = "require example.com/other v0.0.0\nreplace example.com/other => ./other\n"
	for name, c := range map[string]struct {
		variable, value string // DIR stands for the module's directory
		want            string
	}{
		"vendor":     {"GOFLAGS", "-mod=vendor", "inconsistent vendoring"},
		"workspace":  {"GOWORK", "DIR/other.work", "go.work"},
		"no modules": {"GO111MODULE", "off", "cannot import absolute path"},
		"no cache":   {"GOCACHE", "DIR/main.go/cache", "build cache"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := must(filepath.EvalSymlinks(t.TempDir()))(t)
			must(0, os.Mkdir(filepath.Join(dir, "other"), 0o700))(t)
			for file, text := range map[string]string{
				"go.mod": "module example.com/user\ngo 1.22\n" + requires, "main.go": "package main\nfunc main() {}\n",
				"other.work": "go 1.22\nuse ./other\n", "other/go.mod": "module example.com/other\ngo 1.22\n",
			} {
				must(0, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600))(t)
			}
			t.Chdir(dir)
			roots := []root{{Name: "main.step", File: filepath.ToSlash(filepath.Join(dir, "main.go"))}}
			must(load(t.Context(), roots))(t)

			t.Setenv(c.variable, strings.ReplaceAll(c.value, "DIR", dir))
			_, err := load(t.Context(), roots)
			if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "\n") {
				t.Errorf("got %v, want one line with %q", err, c.want)
			}
			_, err = load(t.Context(), []root{{Name: "main.step", File: "example.com/user/main.go"}})
			if err == nil || !strings.Contains(err.Error(), "go list says") || !strings.Contains(err.Error(), "-trimpath") {
				t.Errorf("with a trimmed path: got %v", err)
			}
		})
	}
}

// The second go run starts the program from the cache.
func TestGoRunIsRecognisedInAnyCache(t *testing.T) {
	entry := "/3f/3f" + strings.Repeat("0a", 31) + "-d/clock"
	for program, want := range map[string]bool{
		"/tmp/go-build123/b001/exe/clock": true, "/home/ada/.cache/go-build" + entry: true, "/ci/cache" + entry: true,
		`C:\cache` + strings.ReplaceAll(entry, "/", `\`): true, "/usr/bin/clock": false, "/src/go-builder/clock": false,
	} {
		if RunByGo(program) != want {
			t.Errorf("RunByGo(%s) = %t", program, !want)
		}
	}
}
