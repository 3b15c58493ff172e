package sketch

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/figure"
)

const writeUps = "../../../docs/proofs"

// TestCurrentGolden verifies that each write-up refers to a figure of this package, and that its SVG file is current.
func TestCurrentGolden(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(writeUps, "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	used := map[string]bool{}
	for _, file := range files {
		if strings.HasSuffix(file, "README.md") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(file, "-properties.md") {
			for _, m := range regexp.MustCompile(`\]\((img/.*)\)`).FindAllStringSubmatch(string(source), -1) {
				used[m[1]] = true
				compareSVG(t, m[1])
			}
			continue
		}
		d, err := proof.Parse(source)
		if err == nil && strings.HasSuffix(d.Title, "proof sketch") {
			continue // only a full proof has a figure
		}
		if err != nil || d.Sketch == nil || Figure(d.Sketch.Figure) == nil {
			t.Fatalf("%s: no sketch with a known figure (parse error: %v)", file, err)
		}
		used[d.Sketch.Figure] = true
		compareSVG(t, d.Sketch.Figure)
	}
	if len(used) != len(figures) {
		t.Errorf("the write-ups use %d of %d figures", len(used), len(figures))
	}
	if Figure("img/mine.svg") != nil {
		t.Error("got a figure for a user's image")
	}
}

func compareSVG(t *testing.T, path string) {
	t.Helper()
	var svg bytes.Buffer
	if err := Figure(path).SVG(&svg); err != nil {
		t.Fatal(err)
	}
	golden.Compare(t, filepath.Join(writeUps, path), svg.String())
}

// TestLegible verifies that no text is cut off or overlaps other text.
func TestLegible(t *testing.T) {
	for path := range figures {
		f := Figure(path)
		var earlier []figure.Text
		for _, shape := range f.Shapes {
			text, ok := shape.(figure.Text)
			if !ok {
				continue
			}
			r := text.Bounds()
			if r.X < 0 || r.Y < 0 || r.X+r.W > f.Width || r.Y+r.H > f.Height {
				t.Errorf("%s: %q is cut off", path, text.Text)
			}
			for _, other := range earlier {
				if r.Overlaps(other.Bounds()) {
					t.Errorf("%s: %q overlaps %q", path, text.Text, other.Text)
				}
			}
			earlier = append(earlier, text)
		}
	}
}
