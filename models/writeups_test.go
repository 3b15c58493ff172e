package models_test

import (
	"bytes"
	"io/fs"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/excerpt"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// TestWriteUps checks what a report takes from each write-up. It runs no search.
func TestWriteUps(t *testing.T) {
	each(t, func(t *testing.T, e *catalog.Entry) {
		if e.Proof == nil {
			return
		}
		d, err := proof.Open(e)
		if err != nil {
			t.Fatal(err)
		}
		for _, defect := range append(d.Defects(), d.Disagreements(e)...) {
			t.Error(defect)
		}
		const pageWords = 320
		if d.Sketch == nil || d.Sketch.Caption == "" && !sketched(e) || len(strings.Fields(d.Sketch.Text)) > pageWords {
			t.Errorf("expected a sketch of at most %d words with a figure; got %+v", pageWords, d.Sketch)
		}
		if d.Sketch != nil && excerpt.Headline(d.Sketch) == "" {
			t.Error("expected a sketch that begins with **Claim: WORDS.**, which is the title of its report")
		}
		for _, bug := range e.Bugs {
			b := d.Broken(e, bug.Name)
			if b == nil || b.Why == "" || b.Step.Text == "" || b.Step.Argument == "" && len(b.Step.Steps) == 0 {
				t.Errorf("%s: expected the step that it breaks, with its text and an explanation; got %+v", bug.Name, b)
			}
		}
		source, err := fs.ReadFile(e.Proof.Files, e.Proof.File)
		if err != nil || !bytes.Equal(d.Compose(nil), source) {
			t.Errorf("the marks or the appendix are not in generated form (read error: %v); run make golden", err)
		}
	})
}
