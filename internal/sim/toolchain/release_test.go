package toolchain

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// standIn answers go env as the release OWN does. Asked for another release, it answers as OTHER, or fails without one.
const standIn = `#!/bin/sh
case $GOTOOLCHAIN in %s+*) OWN=$OTHER; esac
if [ -z "$OWN" ]; then
	printf 'go: downloading go\ngo: toolchain not available\n' >&2
	exit 1
fi
printf '{"GOVERSION": "%%s", "GOTOOLCHAIN": "%%s"}' "$OWN" "$GOTOOLCHAIN"
`

func TestReleaseIsSelected(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the stand-in for go is a shell script")
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "go"), fmt.Appendf(nil, standIn, preferred), 0o777); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir+string(filepath.ListSeparator)+os.Getenv("PATH"))
	for _, c := range []struct {
		own, setting, other string
		selected            string // the GOTOOLCHAIN of the build, or "" if there is none
		reason              string // why no supported release is used
	}{
		{"go1.26.0 X:jsonv2", "auto", preferred, "auto", ""},
		{"go1.27rc1", "local", preferred, "local", ""},
		{"go1.22.5", "auto", preferred, preferred + "+auto", ""},
		{"go1.25.1", "go1.25.1+auto", preferred, preferred + "+auto", ""},
		{"go1.28.0", "path", preferred, preferred + "+path", ""},
		{"go1.25.1", "local", preferred, "local", "GOTOOLCHAIN=local forbids"},
		{"go1.28.0", "auto", "", "auto", "go: toolchain not available"},
		{"go1.28.0", "auto", "go1.28.0", "auto", "go.mod or go.work selects go1.28.0"},
		{"go1.22.5", "go1.22.5", preferred, "", "GOTOOLCHAIN=go1.22.5 forbids"},
		{"go1.24.9", "auto", "", "", "go: toolchain not available"},
		{"go1.19.8", "", preferred, "", "releases before 1.21"},
	} {
		env := []string{"OWN=" + c.own, "GOTOOLCHAIN=" + c.setting, "OTHER=" + c.other}
		s, err := Prepare(t.Context(), Options{Env: env})
		advice := needed + " (" + c.reason
		switch {
		case c.selected == "":
			if err == nil || !strings.HasPrefix(err.Error(), c.own+" is too old: "+advice) {
				t.Errorf("%+v: got the error %v", c, err)
			}
		case err != nil:
			t.Errorf("%+v: %v", c, err)
		case !slices.Contains(s.Command(t.Context()).Environ(), "GOTOOLCHAIN="+c.selected):
			t.Errorf("%+v: the build has %q", c, s.Release.Env)
		case strings.Contains(s.Warning, advice) != (c.reason != ""):
			t.Errorf("%+v: got the warning %q", c, s.Warning)
		}
	}
}
