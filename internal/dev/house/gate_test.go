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
	var callers []string
	err := fs.WalkDir(os.DirFS(root), ".", func(name string, _ fs.DirEntry, err error) error {
		isCode := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		if isCode && strings.Contains(read(t, filepath.Join(root, name)), "allsizes.Model(") {
			callers = append(callers, name)
		}
		return err
	})
	if want := []string{"internal/tla/gate/gate.go"}; err != nil || !slices.Equal(callers, want) {
		t.Errorf("allsizes.Model is called in %v, want only %v; %v", callers, want, err)
	}
}
