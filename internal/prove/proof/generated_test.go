package proof

import (
	"os"
	"path/filepath"
	"testing"
)

// The built-in proofs have results of every kind, and an update must recognise them all.
func TestStoredResultsAreGenerated(t *testing.T) {
	paths, err := filepath.Glob("../../../docs/proofs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	citations := 0
	for _, path := range paths {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		d, err := Parse(source)
		if err != nil {
			t.Fatal(err)
		}
		citations += len(d.citations())
		if err := (&Result{document: d}).authorsText(); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
	if citations == 0 {
		t.Error("found no results")
	}
}
