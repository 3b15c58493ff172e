package house

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A caller that runs a single search gives another answer than those that call search.Decide.
func TestVerdictsComeFromDecide(t *testing.T) {
	single := regexp.MustCompile(`\b(search\.(Run|Once)|explorer\.Check)\(`)
	var callers []string
	for _, pattern := range []string{"cli/*.go", "internal/ui/*/*.go", "mcp/*.go"} {
		names, _ := filepath.Glob(filepath.Join(root, pattern))
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			if !strings.HasSuffix(name, "_test.go") && single.Match(text) {
				callers = append(callers, strings.TrimPrefix(filepath.ToSlash(name), root+"/"))
			}
		}
	}
	if want := []string{"cli/estimate.go", "cli/seeds.go", "internal/ui/explore/onward.go"}; !slices.Equal(callers, want) {
		t.Errorf("single searches are run by %v, expected only %v", callers, want)
	}
}
