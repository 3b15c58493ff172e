package house

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestSuiteSelection(t *testing.T) {
	const all = "sim lab follow mpi"
	for _, c := range []struct{ changed, base, argument, want string }{
		{changed: "explorer/search.go"},
		{changed: "internal/lab/inside/new.go", want: "lab"},
		{changed: "internal/sim/README.md"},
		{changed: "internal/conform/follow/README.md", want: "follow"},
		{changed: "simnet/net.go", want: "sim lab"},
		{changed: "cmd/mcheck/testdata/simverdicts/sim.txt", want: "sim"},
		{changed: "cli/follow.go", want: "follow"},
		{changed: "mpi/go.mod", want: "mpi"},
		{changed: "go.mod"},
		{changed: "go.mod", argument: "due", want: "go.mod"},
		{changed: "internal/lab/new.go", argument: "due"},
		{changed: "README.md", argument: "all", want: all},
		{changed: "internal/lab/new.go", base: "$(git rev-parse HEAD) go1.0", want: "lab"},
		{changed: "README.md", base: "$(git rev-parse HEAD) go1.0", argument: "due", want: "Go's version"},
		{changed: "README.md", base: "0123456789 $(go env GOVERSION)", want: all},
	} {
		dir := t.TempDir()
		if err := os.Mkdir(filepath.Join(dir, ".ci"), 0o777); err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{".ci/select", ".ci/suites"} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(read(t, filepath.Join(root, name))), 0o777); err != nil {
				t.Fatal(err)
			}
		}
		if c.base == "" {
			c.base = "$(git rev-parse HEAD) $(go env GOVERSION)"
		}
		// The selection is the same before and after the change is committed.
		cmd := exec.CommandContext(t.Context(), "bash", "-ec", `
			commit() { git add . && git -c user.name=test -c user.email=test@example.com commit -qm change; }
			git init -q -b main && commit
			echo "`+c.base+`" >.ci/base
			mkdir -p "$(dirname "$1")" && echo 'module m' >"$1"
			.ci/select $2 && commit && .ci/select $2`, "bash", c.changed, c.argument)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		got := strings.Join(strings.Fields(string(out)), " ")
		if err != nil || got != strings.TrimSpace(c.want+" "+c.want) {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}

func TestChangedPackages(t *testing.T) {
	script, err := filepath.Abs(filepath.Join(root, ".ci/changed"))
	if err != nil {
		t.Fatal(err)
	}
	const setUp = `
		commit() { git add . && git -c user.name=test -c user.email=test@example.com commit -qm change; }
		edit() { for file; do mkdir -p "$(dirname "$file")" && echo x >>"$file"; done; }
		git init -q -b main origin && cd origin && mkdir .ci && cp "$1" .ci
		edit go.mod a/a.go a/a_test.go a/b/b_test.go untested/u.go nested/go.mod nested/n_test.go && commit
		git clone -q . ../clone && cd ../clone
	`
	for _, c := range []struct{ change, since, want string }{
		{change: "true"},
		{change: "edit a/a.go a/b/new.go", want: "./a ./a/b"},
		{change: "edit a/a.go && commit", want: "./a"},
		{change: "edit a/a.go && commit", since: "HEAD"},
		{change: "git switch -qc topic && edit a/a.go && commit", want: "./a"},
		{change: "(cd ../origin && edit a/a.go && commit) && git fetch -q"},
		{change: "edit a/testdata/p/p_test.go a/b/page/page.js", want: "./a ./a/b"},
		{change: "rm a/a.go", want: "./a"},
		{change: "edit untested/u.go nested/n_test.go"},
		{change: "edit docs/guide.md", want: "./internal/dev/house"},
		{change: "edit a/a.go && rm -rf .git"},
	} {
		cmd := exec.CommandContext(t.Context(), "bash", "-ec", setUp+c.change+"\n.ci/changed "+c.since, "bash", script)
		cmd.Dir = t.TempDir()
		out, err := cmd.CombinedOutput()
		if got := strings.Join(strings.Fields(string(out)), " "); err != nil || got != c.want {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}

// A path that was renamed would no longer select its suite.
func TestSuitePathsExist(t *testing.T) {
	for line := range strings.Lines(read(t, filepath.Join(root, ".ci/suites"))) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		for _, path := range strings.Fields(line)[1:] {
			if found, _ := filepath.Glob(filepath.Join(root, path)); found == nil {
				t.Errorf("no file matches %s", path)
			}
		}
	}
}
