package house

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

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
