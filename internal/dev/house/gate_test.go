package house

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The solver's answer about a Go model must pass the gate.
func TestOnlyTheGateProvesGoModels(t *testing.T) {
	for call, want := range map[string][]string{
		"allsizes.Model(": {"internal/mirror/gate/gate.go"},
		"proof.Derive(":   {"internal/mirror/gate/claim.go"},
		"answer.Proof{":   {"internal/mirror/gate/claim.go"},
	} {
		if callers := filesWith(t, call); !slices.Equal(callers, want) {
			t.Errorf("%s is in %v, want only %v", call, callers, want)
		}
	}
}

// filesWith lists the Go files, other than tests, that contain a text.
func filesWith(t *testing.T, call string) (callers []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(root), ".", func(name string, _ fs.DirEntry, err error) error {
		isCode := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		if isCode && strings.Contains(read(t, filepath.Join(root, name)), call) {
			callers = append(callers, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return callers
}
